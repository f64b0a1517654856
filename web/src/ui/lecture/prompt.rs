//! What is asked in place of the sentence above the view, or below the picture. Nothing covers the picture.

use yew::prelude::*;

use crate::model::{Prompt, WhatIf};
use crate::session::{View, use_view};
use crate::texts;
use crate::ui::actions::try_what_if;
use crate::ui::paper::{HandForm, ManualMode};
use crate::words;

use super::own_value::OwnValue;

/// The open prompt, if there is one.
#[component]
pub(crate) fn Prompted() -> Html {
    let prompt = use_view(|view| view.lecture.prompt().cloned());
    let buttons = use_view(what_if_buttons);
    match prompt.as_deref() {
        None => html! { <ManualMode /> },
        Some(&Prompt::Hand(node)) => html! { <HandForm key={node.number()} {node} /> },
        Some(Prompt::Write(draft)) => html! { <OwnValue draft={draft.clone()} /> },
        Some(Prompt::WhatIf) => html! {
            <div class="view-prompt what-if" data-testid="what-if" role="group" aria-label={texts::lecture::what_if()}>
                <b>{ texts::lecture::what_if() }</b>{ buttons }
            </div>
        },
    }
}

/// A button for each question, which stands for its key.
fn what_if_buttons(view: &View) -> Html {
    if view.lecture.prompt().map(AsRef::as_ref) != Some(&Prompt::WhatIf) {
        return html! {};
    }
    let button = |(number, question): (u8, WhatIf)| {
        let is_possible = try_what_if(view, question).is_some();
        html! {
            <button type="button" data-testid={format!("what-if-{number}")} data-key-of={number.to_string()} disabled={!is_possible}
                title={(!is_possible).then(texts::lecture::needs_leader)}>
                <kbd>{ number }</kbd>{ words::lecture::what_if(question, view.setup.system_kind()).text() }
            </button>
        }
    };
    (1..).zip(WhatIf::ALL).map(button).collect()
}
