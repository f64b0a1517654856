//! Practice with generated questions. A question covers the run, and so do the lessons that it opens.

use std::rc::Rc;

use glassraft_core::practice::{Kind, LessonForm, QuestionId};

use crate::browser;
use crate::model::{
    Advance, CommandError, Exercise, Notice, PageView, PracticeLink, Tab, TableMode,
};
use crate::session::command::PracticeCommand;
use crate::session::view::View;
use crate::session::work::SceneOpening;
use crate::texts::told;

use super::Store;
use super::progress::record;

impl Store {
    pub(super) fn practise(
        &self,
        command: PracticeCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        match command {
            PracticeCommand::Next(kind) => self.ask_next(kind, view),
            PracticeCommand::AnotherLikeThis => {
                if let Some(asked) = view.exercise.clone() {
                    let done = &view.progress.practice;
                    let id = done.another_like(asked.question.id(), browser::random());
                    self.open_exercise(id, asked.keeps_kind, view);
                }
            }
            PracticeCommand::Enter(part, value) => {
                if let Some(exercise) = &mut view.exercise {
                    Rc::make_mut(exercise).enter(part, value);
                }
            }
            PracticeCommand::Check => check(view),
            PracticeCommand::Play(form) => self.play_exercise(form, view)?,
            PracticeCommand::Close => (view.exercise, view.tab) = (None, Tab::Learn),
        }
        Ok(())
    }

    fn ask_next(&self, kind: Option<Kind>, view: &mut View) {
        let done = &view.progress.practice;
        let id = done.next(browser::random(), kind.as_slice());
        self.open_exercise(id, kind.is_some(), view);
    }

    fn open_exercise(&self, id: QuestionId, keeps_kind: bool, view: &mut View) {
        self.uncover_run(view);
        view.exercise = Some(Rc::new(Exercise::new(id, keeps_kind)));
        view.table_mode = TableMode::Closed;
        (view.side_by_side, view.prompt, view.notice) = (None, None, None);
    }

    /// Opens the practice if the page's address asks for it, and returns whether it does.
    pub(super) fn open_practice_in_address(&self, view: &mut View) -> bool {
        match PracticeLink::read(&browser::fragment()) {
            None => return false,
            Some(Ok(PracticeLink::Next(kind))) => self.ask_next(kind, view),
            Some(Ok(PracticeLink::Question { id, keeps_kind })) => {
                self.open_exercise(id, keeps_kind, view);
            }
            Some(Err(error)) => {
                self.ask_next(None, view);
                view.notice = Some(Rc::new(Notice::UnknownQuestion(error)));
            }
        }
        true
    }

    fn play_exercise(&self, form: LessonForm, view: &mut View) -> Result<(), CommandError> {
        let Some(mut exercise) = view.exercise.clone() else {
            return Ok(());
        };
        let opening = match form {
            LessonForm::AskFirst => SceneOpening::Start,
            // The first step repeats the question, which the student has just answered.
            LessonForm::Watch => SceneOpening::SecondPause,
        };
        self.cover_run(exercise.question.lesson(form, told), opening, view)?;
        if form == LessonForm::AskFirst {
            self.open_class_if_possible(view);
        }
        Rc::make_mut(&mut exercise).lesson = Some(form);
        view.exercise = Some(exercise);
        Ok(())
    }

    /// Ends the lesson about a question, and shows the question as the student left it.
    pub(super) fn return_to_exercise(&self, view: &mut View) {
        let exercise = view.exercise.clone();
        self.uncover_run(view);
        view.exercise = exercise;
        if let Some(shown) = &mut view.exercise {
            Rc::make_mut(shown).lesson = None;
        }
    }
}

fn check(view: &mut View) {
    let Some(exercise) = view.exercise.as_mut().map(Rc::make_mut) else {
        return;
    };
    let Some(answer) = exercise.answer().filter(|_| exercise.feedback.is_none()) else {
        return;
    };
    let feedback = exercise.question.judge(&answer);
    exercise.feedback = Some(feedback.clone());
    let advance = Advance::Practised(Rc::clone(&exercise.question), feedback);
    // On a projector, this is the answer of a class.
    if view.page != PageView::Presenting {
        record(&advance, view);
    }
}

/// The fragment of the address while the page shows a question, or a vote on it.
pub(super) fn practice_fragment(view: &View) -> Option<String> {
    let exercise = view.exercise.as_ref()?;
    (exercise.lesson != Some(LessonForm::Watch)).then(|| exercise.to_fragment())
}
