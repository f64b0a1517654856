//! The rows of the list of sessions.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::model::{MAX_SESSION_NAME_CHARS, SessionSummary};
use crate::texts::{self, phrase};
use crate::ui::shared::dates::when;
use crate::words;

use super::actions::SessionActions;

/// A row with its buttons. `renaming` is the id of the session that the user is renaming.
pub(super) fn row(
    summary: &SessionSummary,
    actions: &SessionActions,
    renaming: Option<&String>,
) -> Html {
    let saved_at = when(summary.saved_at);
    let title = summary.name.as_ref().unwrap_or(&saved_at);
    let button = |test_id: &'static str,
                  label: &'static str,
                  act: fn(&SessionActions, SessionSummary)| {
        let actions = actions.clone();
        let summary = summary.clone();
        let onclick = Callback::from(move |_: MouseEvent| act(&actions, summary.clone()));
        let hint = phrase!(texts::sessions::ButtonHint, button = label, session = title).text();
        html! {
            <button type="button" data-testid={test_id} aria-label={hint.clone()} title={hint} {onclick}>{ label }</button>
        }
    };
    let facts = phrase!(
        texts::sessions::Facts,
        nodes = summary.nodes,
        events = summary.events,
        actions = summary.actions,
        branches = summary.branches
    );
    let is_named = summary.name.is_some();
    let is_renaming = renaming == Some(&summary.id);
    let rename = if is_renaming {
        SessionActions::finish_renaming
    } else {
        SessionActions::begin_renaming
    };
    html! {
        <li key={summary.id.clone()} data-testid="kept-session" data-name={summary.name.clone().unwrap_or_default()}>
            <div class="session-name">
                if is_renaming {
                    { name_input(summary, actions) }
                } else {
                    <b>{ title.clone() }</b>
                }
            </div>
            <div class="session-facts">
                if is_named {
                    <span>{ saved_at.clone() }</span>
                }
                if let Some(item) = summary.item() { <span>{ words::lessons::title(item) }</span> }
                if !summary.is_link() { <span>{ facts.text() }</span> }
            </div>
            <div class="session-buttons">
                { button("session-open", texts::sessions::open(), SessionActions::open) }
                if is_named {
                    { button("session-rename", texts::sessions::rename(), rename) }
                }
                { button("session-export", texts::sessions::export(), SessionActions::export) }
                { button("session-delete", texts::sessions::delete(), SessionActions::delete) }
            </div>
        </li>
    }
}

/// The input for a new name.
fn name_input(summary: &SessionSummary, actions: &SessionActions) -> Html {
    let onkeydown = {
        let actions = actions.clone();
        let summary = summary.clone();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" => actions.finish_renaming(summary.clone()),
            "Escape" => {
                // Without this the browser closes the dialog, too.
                event.prevent_default();
                actions.renaming.set(None);
            }
            _ => {}
        })
    };
    html! {
        <input type="text" data-testid="session-new-name" aria-label={texts::sessions::new_name()} title={texts::sessions::new_name()}
            maxlength={MAX_SESSION_NAME_CHARS.to_string()} value={summary.name.clone()} autocomplete="off" {onkeydown} />
    }
}

/// The trimmed value of the input of an event, if it is not empty.
pub(super) fn typed_name(event: &Event) -> Option<String> {
    let input = event.target_dyn_into::<HtmlInputElement>()?;
    let name = input.value().trim().to_owned();
    (!name.is_empty()).then_some(name)
}
