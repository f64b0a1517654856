//! The path: what to do next, and all topics.

use yew::prelude::*;

use crate::session::use_view;

use super::next::Next;
use super::result::QuizResult;
use super::topics::Topics;

#[component]
pub(crate) fn Path() -> Html {
    let quiz = use_view(|view| view.quiz.clone());
    html! {
        <div class="path" data-testid="path">
            if let Some(quiz) = quiz {
                <QuizResult {quiz} />
            } else {
                <Next />
                <Topics />
            }
        </div>
    }
}
