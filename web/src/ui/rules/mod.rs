//! The rules of Raft, and which of them decided the current step.

use yew::prelude::*;

#[component]
pub(crate) fn RulesPanel() -> Html {
    html! {}
}

#[component]
pub(crate) fn RuleLine() -> Html {
    html! {}
}
