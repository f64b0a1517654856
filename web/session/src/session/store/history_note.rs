//! What a screen has beyond its address.
//!
//! A link is for anybody, so it says neither whose run it is nor what the user has answered. The entry of the browser's history notes
//! that, and so brings it back after a reload, after *Back* and, through the storage's bookmark, after a restart. To make a new part of a
//! screen survive all three, add it to the [`HistoryNote`].

use std::rc::Rc;

use glassraft_practice::Value;
use serde::{Deserialize, Serialize};

use crate::browser;
use crate::model::{CommandError, Quiz, Screen, TaskOwner, WayBack};
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_progress::Answers;
use crate::session::state::Session;
use crate::session::view::View;

use super::shelf::{KeptRun, RunKey};

/// The key under which a tab with an earlier release has noted the answers in its lesson, together with the key of the run.
const FORMER_ANSWERS_KEY: &str = "glassraft.answers";

/// What an entry of the browser's history notes about its screen. The browser stores this with its field names, so they must not change.
#[derive(Serialize, Deserialize)]
pub(super) struct HistoryNote {
    pub(super) run: RunKey,
    /// Whether the run is the user's attempt at a task. The link alone would open it as someone else's.
    pub(super) is_own_attempt: bool,
    /// Where the run leads back to; `None` if it is the user's own.
    way_back: Option<WayBack>,
    /// What the student has answered in the lesson.
    answers: Option<Answers>,
    /// The pause that the student has only looked up. The link alone would count as having come that far.
    looked_up: Option<usize>,
    /// The quiz that is under way, or the result of the last one.
    quiz: Option<Quiz>,
    exercise: Option<ExerciseNote>,
}

/// How far the student has come with a practice question.
#[derive(Serialize, Deserialize)]
struct ExerciseNote {
    given: Vec<Option<Value>>,
    is_checked: bool,
}

impl HistoryNote {
    pub(super) fn of(session: &Session, view: &View, way_back: Option<WayBack>) -> Self {
        let coursework = &session.coursework;
        Self {
            run: view.run_key,
            is_own_attempt: coursework
                .task()
                .is_some_and(|task| task.owner == TaskOwner::User),
            way_back,
            answers: Some(coursework.answers()),
            looked_up: coursework.looked_up(),
            quiz: view.quiz.as_deref().cloned(),
            exercise: view.exercise().map(|exercise| ExerciseNote {
                given: exercise.given.clone(),
                is_checked: exercise.feedback.is_some(),
            }),
        }
    }

    /// The note of the present entry; `None` after a link or a typed address.
    pub(super) fn read() -> Option<Self> {
        let mut note: Self = serde_json::from_str(&browser::history_state()?).ok()?;
        note.answers = note.answers.or_else(|| former_answers(note.run));
        Some(note)
    }

    /// The screen that owns the run, unless that has a lesson or a task.
    pub(super) fn screen(note: Option<&Self>) -> Screen {
        let way_back = note.and_then(|known| known.way_back.clone());
        way_back.map_or(Screen::OwnRun, |back| Screen::Example(Rc::new(back)))
    }

    /// Takes up what the student had done in the lesson that has just been opened again.
    pub(super) fn resume_lesson(&self, session: &mut Session) -> Result<(), CommandError> {
        if let Some(pause) = self.looked_up {
            session.coursework.look_up(pause);
        }
        if let Some(answers) = self.answers.as_ref().filter(|given| !given.is_empty()) {
            session.finish_opening()?;
            session.coursework.resume_answers(answers.clone());
        }
        Ok(())
    }

    pub(super) fn is_in_quiz(&self) -> bool {
        self.quiz
            .as_ref()
            .is_some_and(|quiz| quiz.present.is_some())
    }

    /// Opens the question that a quiz was asking; `None` if it asked none. The address has only the bare run of that question.
    pub(super) fn resume_quiz(&self) -> Result<Option<KeptRun>, CommandError> {
        let Some(quiz) = &self.quiz else {
            return Ok(None);
        };
        let Some(question) = quiz.question() else {
            return Ok(None);
        };
        let mut session = Session::from(Coursework::open_question(question, quiz.question_seed())?);
        session.finish_opening()?;
        self.resume_lesson(&mut session)?;
        session.coursework.return_to_question(&mut session.player)?;
        Ok(Some(KeptRun {
            key: self.run,
            playing: false,
            quiz: Some(Rc::new(quiz.clone())),
            ..KeptRun::new(session, Screen::Lesson)
        }))
    }

    /// The result of a quiz, if the student has not closed it.
    pub(super) fn quiz_result(&self) -> Option<Rc<Quiz>> {
        let ended = self.quiz.as_ref().filter(|quiz| quiz.present.is_none())?;
        Some(Rc::new(ended.clone()))
    }

    /// Puts the student's answer back into the practice question that has just been opened again. It has counted already if it was checked.
    pub(super) fn resume_exercise(&self, view: &mut View) {
        let (Some(noted), Screen::Practice(shown)) = (&self.exercise, &mut view.screen) else {
            return;
        };
        let exercise = Rc::make_mut(shown);
        exercise.resume(&noted.given);
        if noted.is_checked {
            exercise.feedback = exercise
                .answer()
                .map(|answer| exercise.question.judge(&answer));
        }
    }
}

fn former_answers(run: RunKey) -> Option<Answers> {
    let (key, answers): (RunKey, Answers) =
        serde_json::from_str(&browser::stored_in_tab(FORMER_ANSWERS_KEY)?).ok()?;
    (key == run).then_some(answers)
}
