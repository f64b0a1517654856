//! Recording what a student has done.

use std::rc::Rc;

use crate::browser;
use crate::model::{Advance, PageView, QuizAnswer};
use crate::session::learn::lesson_progress::Answers;
use crate::session::state::Session;
use crate::session::view::View;
use crate::storage::store_advance;

use super::shelf::RunKey;

/// The key in the tab's storage for the answers in the open lesson, with the key of its run.
const ANSWERS_KEY: &str = "glassraft.answers";

/// Notes the answers that the student has chosen in the open lesson, so that they survive a reload.
pub(super) fn note_answers(session: &Session, run: RunKey) {
    let note = serde_json::to_string(&(run, session.coursework.answers()))
        .expect("answers are plain data");
    browser::store_in_tab(ANSWERS_KEY, &note);
}

/// The answers that the student had chosen in the lesson of this run before a reload.
pub(super) fn noted_answers(run: RunKey) -> Option<Answers> {
    let (key, answers): (RunKey, Answers) =
        serde_json::from_str(&browser::stored_in_tab(ANSWERS_KEY)?).ok()?;
    (key == run).then_some(answers)
}

/// Stores what the student has done in a lesson or task since the last call. Returns whether there was anything.
pub(super) fn record_advances(session: &mut Session, view: &mut View) -> bool {
    let mut advances = session.coursework.take_advances();
    advances.extend(
        session
            .coursework
            .take_changed_work(&mut session.player, &view.progress),
    );
    let has_advanced = !advances.is_empty();
    for advance in advances {
        if let Advance::Answered { question, is_right } = advance {
            note_answers(session, view.run_key);
            if let Some(quiz) = &mut view.quiz
                && quiz.question() == Some(question)
            {
                let lesson = session.coursework.lesson();
                Rc::make_mut(quiz).answers.push(QuizAnswer {
                    question,
                    is_right,
                    remember: lesson.and_then(|lesson| lesson.played.remember.clone()),
                });
            } else if view.page == PageView::Presenting {
                // This is the answer of a class.
                continue;
            }
        }
        record(&advance, view);
    }
    has_advanced
}

pub(super) fn record(advance: &Advance, view: &mut View) {
    view.progress = Rc::new(store_advance(&view.progress, advance));
}
