//! The sentence as a form: "Write … to …".

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::model::{Draft, DraftError, Prompt};
use crate::session::{LectureCommand, SessionCommand, Store, use_store, use_view};
use crate::texts::lecture;
use crate::ui::actions::own_line;
use crate::ui::widgets::phrase_html;
use crate::words;

/// The maximum length of a key and of a value. The console takes longer ones.
const MAX_CHARS: &str = "60";

#[derive(PartialEq, Properties)]
pub(super) struct OwnValueProps {
    pub(super) draft: Draft,
}

#[component]
pub(super) fn OwnValue(props: &OwnValueProps) -> Html {
    let store = use_store();
    let line = use_view(|view| view.draft().map(|draft| own_line(view, draft)));
    let (value, key) = (use_node_ref(), use_node_ref());
    // The form is also in the speaker's window, whose events do not reach the listeners of Yew in every browser.
    use_effect_with((value.clone(), key.clone()), move |(value, key)| {
        let inputs = value.get().zip(key.get());
        let listeners =
            inputs.map(|(value, key)| listen(&store, &[value, key].map(JsCast::unchecked_into)));
        move || drop(listeners)
    });
    let below = match line {
        Some(Ok((_, line))) => html! { <code>{ line }</code> },
        Some(Err(error @ DraftError::NoValue)) => phrase_html(&words::lecture::error(error)),
        Some(Err(error)) => {
            html! { <span class="problem">{ phrase_html(&words::lecture::error(error)) }</span> }
        }
        None => html! {},
    };
    let input = |name: &'static str, label: &'static str, node: NodeRef, text: &str| {
        html! {
            <label>
                { label }
                <input type="text" class={name} data-testid={format!("own-{name}")} ref={node} value={text.to_owned()} maxlength={MAX_CHARS}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
            </label>
        }
    };
    html! {
        <div class="view-prompt own-value">
            { input("value", lecture::write(), value, &props.draft.value) }
            { input("key", lecture::to_key(), key, &props.draft.key) }
            <p data-testid="own-line" role="status">{ below }</p>
        </div>
    }
}

/// Focuses the first of the inputs for the value and the key, and listens to both.
fn listen(store: &Store, inputs: &[HtmlInputElement; 2]) -> Vec<EventListener> {
    browser::focus_in_place(&inputs[0]);
    let mut listeners = Vec::new();
    for (input, other) in [(&inputs[0], &inputs[1]), (&inputs[1], &inputs[0])] {
        let (typing, [value, key]) = (store.clone(), inputs.clone());
        listeners.push(EventListener::new(input, "input", move |_| {
            let (key, value) = (key.value(), value.value());
            ask(&typing, Some(Draft { key, value }));
        }));
        let (pressing, next) = (store.clone(), other.clone());
        let options = EventListenerOptions::enable_prevent_default();
        listeners.push(EventListener::new_with_options(
            input,
            "keydown",
            options,
            move |event| {
                if press(&pressing, event.unchecked_ref(), &next) {
                    event.prevent_default();
                    event.stop_propagation();
                }
            },
        ));
    }
    listeners
}

fn ask(store: &Store, draft: Option<Draft>) {
    let command = LectureCommand::Ask(draft.map(Prompt::Write));
    store.send(SessionCommand::Lecture(command));
}

/// Returns whether the key is one of the form.
fn press(store: &Store, event: &KeyboardEvent, other: &HtmlInputElement) -> bool {
    let view = store.view();
    let Some(draft) = view.draft().filter(|_| !event.is_composing()) else {
        return false;
    };
    let place = view
        .lecture
        .written()
        .iter()
        .position(|earlier| earlier == draft);
    let recall = |index: Option<usize>| {
        if let Some(earlier) = index.and_then(|index| view.lecture.written().get(index)) {
            ask(store, Some(earlier.clone()));
        }
    };
    match &*event.key() {
        "Escape" => ask(store, None),
        // A slide remote has no `Esc`.
        remote @ ("PageDown" | "PageUp") => {
            ask(store, None);
            browser::press(remote, false);
        }
        "Enter" => write_draft(store, draft, event.shift_key()),
        "ArrowUp" => recall(Some(place.map_or(0, |newer| newer + 1))),
        "ArrowDown" => recall(place.and_then(|older| older.checked_sub(1))),
        "Tab" => {
            browser::focus_in_place(other);
            other.select();
        }
        _ => return false,
    }
    true
}

/// Writes a draft if that is possible, with `is_anew` after a clean start.
pub(crate) fn write_draft(store: &Store, draft: &Draft, is_anew: bool) {
    let is_valid = matches!(
        own_line(&store.view(), draft),
        Ok(_) | Err(DraftError::NoNode)
    );
    if is_anew && is_valid && !browser::is_served_live() {
        store.send(SessionCommand::StartFresh);
    }
    if let Ok((node, line)) = own_line(&store.view(), draft) {
        store.send(SessionCommand::Lecture(LectureCommand::Remember(
            draft.clone(),
        )));
        store.send(SessionCommand::RunLine(node, line));
    }
}
