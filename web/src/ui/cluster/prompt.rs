//! What is asked in place of the sentence above the view, or below the picture.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Prompt;
use crate::session::use_view;
use crate::ui::cluster::client::ClientForm;
use crate::ui::cluster::paper_raft::{HandForm, ManualMode};

#[derive(PartialEq, Properties)]
pub(crate) struct PromptedProps {
    /// Whether the client's form is always in sight.
    #[prop_or_default]
    pub(crate) has_form: bool,
}

/// The open prompt, if there is one.
#[component]
pub(crate) fn Prompted(props: &PromptedProps) -> Html {
    let prompt = use_view(|view| view.prompt.clone());
    match prompt.as_deref() {
        Some(&Prompt::Hand(node)) => html! { <HandForm key={node.number()} {node} /> },
        Some(Prompt::Request) if !props.has_form => html! { <ClientForm is_prompt=true /> },
        // The questions have a dialog.
        _ => html! { <ManualMode /> },
    }
}
