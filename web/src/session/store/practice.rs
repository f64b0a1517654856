//! Practice with generated questions. A question covers the run, and so do the lessons that it opens.

use std::rc::Rc;

use glassraft_core::practice::{Kind, LessonForm, QuestionId};

use crate::browser;
use crate::model::{Advance, CommandError, Exercise, Notice, PageView, PracticeLink, Screen};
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
                if let Some(asked) = view.exercise().cloned() {
                    let done = &view.progress.practice;
                    let id = done.another_like(asked.question.id(), browser::random());
                    self.open_exercise(id, asked.keeps_kind, view);
                }
            }
            PracticeCommand::Enter(part, value) => {
                if let Screen::Practice(exercise) = &mut view.screen {
                    Rc::make_mut(exercise).enter(part, value);
                }
            }
            PracticeCommand::Check => check(view),
            PracticeCommand::Play(form) => self.play_exercise(form, view)?,
        }
        Ok(())
    }

    fn ask_next(&self, kind: Option<Kind>, view: &mut View) {
        let done = &view.progress.practice;
        let id = done.next(browser::random(), kind.as_slice());
        self.open_exercise(id, kind.is_some(), view);
    }

    fn open_exercise(&self, id: QuestionId, keeps_kind: bool, view: &mut View) {
        self.show_screen(
            Screen::Practice(Rc::new(Exercise::new(id, keeps_kind))),
            view,
        );
        view.notice = None;
    }

    /// Opens the practice if the page's address asks for it, and returns whether it does.
    pub(super) fn open_practice_in_address(&self, view: &mut View) -> bool {
        match PracticeLink::read(&browser::fragment()) {
            None => return false,
            Some(Ok(PracticeLink::Next(kind))) => self.ask_next(kind, view),
            // *Back* from its lesson shows the question as the student left it.
            Some(Ok(PracticeLink::Question { id, .. }))
                if view
                    .exercise()
                    .is_some_and(|open| open.lesson.is_some() && open.question.id() == id) =>
            {
                return self.leave_scene(view).is_ok();
            }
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
        let Some(mut exercise) = view.exercise().cloned() else {
            return Ok(());
        };
        let opening = match form {
            LessonForm::AskFirst => SceneOpening::Start,
            // The first step repeats the question, which the student has just answered.
            LessonForm::Watch => SceneOpening::SecondPause,
        };
        let lesson = exercise.question.lesson(form, told);
        Rc::make_mut(&mut exercise).lesson = Some(form);
        self.open_lesson_as(lesson, Screen::Practice(exercise), opening, view)?;
        if form == LessonForm::AskFirst {
            self.open_class_if_possible(view);
        }
        Ok(())
    }
}

fn check(view: &mut View) {
    let Screen::Practice(shown) = &mut view.screen else {
        return;
    };
    let exercise = Rc::make_mut(shown);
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
