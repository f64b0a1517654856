//! Recording what a student has done.

use std::rc::Rc;

use crate::model::{Advance, PageView, QuizAnswer};
use crate::session::learn::coursework::Coursework;
use crate::session::view::View;
use crate::storage::store_advance;

/// Stores what the student has done in a lesson or task.
pub(super) fn record_advances(advances: Vec<Advance>, coursework: &Coursework, view: &mut View) {
    for advance in advances {
        if let Advance::Answered { question, is_right } = advance {
            if let Some(quiz) = &mut view.quiz
                && quiz.question() == Some(question)
            {
                let scene = coursework.lesson();
                Rc::make_mut(quiz).answers.push(QuizAnswer {
                    question,
                    is_right,
                    remember: scene.and_then(|scene| scene.played.remember.clone()),
                });
            } else if view.page == PageView::Presenting {
                // This is the answer of a class.
                continue;
            }
        }
        record(&advance, view);
    }
}

pub(super) fn record(advance: &Advance, view: &mut View) {
    view.progress = Rc::new(store_advance(&view.progress, advance));
}
