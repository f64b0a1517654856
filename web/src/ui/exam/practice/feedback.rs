//! What follows an answer: the verdict, the student's misconception, and the rules that lead to the right answer.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_practice::{Feedback, Question, Reason};
use yew::prelude::*;

use crate::browser;
use crate::texts::{self, practice, told};

#[derive(PartialEq, Properties)]
pub(super) struct ExplainedProps {
    pub(super) question: Rc<Question>,
    pub(super) feedback: Feedback,
}

#[component]
pub(super) fn Explained(props: &ExplainedProps) -> Html {
    let ExplainedProps { question, feedback } = props;
    // Focusing the feedback scrolls it into view on a phone, and makes a screen reader say the verdict.
    use_effect_with((), |()| browser::focus_named("feedback"));
    let (class, verdict) = if feedback.is_right() {
        ("right", practice::right())
    } else {
        ("wrong", practice::wrong())
    };
    let reason = |reason: &Reason| {
        html! {
            <li class="rule decides">
                <i aria-hidden="true">{ "▶" }</i>
                <span>{ told(reason.rule()) }</span>
                if let Some(check) = reason.check() { <code>{ check }</code> }
            </li>
        }
    };
    html! {
        <section class="rules feedback" data-testid="feedback" data-right={feedback.is_right().to_string()}
            aria-labelledby="exercise-verdict" tabindex="-1">
            <p id="exercise-verdict">
                <b {class}>{ verdict }</b>{ texts::common::sentence_gap() }{ feedback.mistake().map(told) }
            </p>
            <ul>{ for question.reasons().iter().map(reason) }</ul>
        </section>
    }
}
