//! Recording what a student has done.

use std::rc::Rc;

use crate::model::{Advance, PageView, QuizAnswer};
use crate::session::state::Session;
use crate::session::view::View;
use crate::storage::store_advance;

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
