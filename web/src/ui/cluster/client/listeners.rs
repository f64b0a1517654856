//! The keys and clicks in the client's form. The form also appears in the speaker's window, whose events do not reach Yew's listeners in
//! every browser, and whose elements are instances of that window's own DOM classes.

use glassraft_base::NodeId;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::browser;
use crate::model::PageView;
use crate::session::{FormCommand, Store};

use super::sending::{Request, close_form, send, write_in_new_run};

type Handler = fn(&Store, &Event, &Element);

pub(super) fn listen(store: &Store, form: &Element) -> [EventListener; 5] {
    let handlers: [(_, Handler); 5] = [
        ("input", edit),
        ("change", choose_node),
        ("focusin", select_text),
        ("click", click),
        ("keydown", press),
    ];
    handlers.map(|(name, handle)| {
        let own = store.clone();
        EventListener::new_with_options(
            form,
            name,
            EventListenerOptions::enable_prevent_default(),
            move |event| {
                handle(&own, event, &event.target_unchecked_into());
            },
        )
    })
}

/// Focuses a part of the form that contains an element.
pub(super) fn focus(inside: &Element, selector: &str) {
    let form = inside.closest(".client-form").ok().flatten();
    if let Some(part) = form.and_then(|it| it.query_selector(selector).ok()?) {
        browser::focus_in_place(part.unchecked_ref());
        if let Some(field) = as_field(&part) {
            field.select();
        }
    }
}

fn name(element: &Element) -> String {
    element.get_attribute("name").unwrap_or_default()
}

fn as_field(element: &Element) -> Option<&HtmlInputElement> {
    (element.tag_name() == "INPUT").then(|| element.unchecked_ref())
}

fn edit(store: &Store, _: &Event, target: &Element) {
    let mut draft = store.view().draft().clone();
    let text = as_field(target).map(HtmlInputElement::value);
    match &*name(target) {
        "key" => draft.key = text,
        "value" => draft.value = text,
        _ => return,
    }
    store.send(FormCommand::Edit(draft).into());
}

fn choose_node(store: &Store, _: &Event, target: &Element) {
    if name(target) == "node" {
        let mut draft = store.view().draft().clone();
        draft.node = target
            .unchecked_ref::<HtmlSelectElement>()
            .value()
            .parse()
            .ok()
            .and_then(NodeId::new);
        store.send(FormCommand::Edit(draft).into());
    }
}

/// Selects what a field holds, so that typing replaces it.
fn select_text(_: &Store, _: &Event, target: &Element) {
    if let Some(field) = as_field(target) {
        field.select();
    }
}

fn click(store: &Store, _: &Event, target: &Element) {
    let button = target
        .closest("button")
        .ok()
        .flatten()
        .as_ref()
        .map(name)
        .unwrap_or_default();
    if button == "close" {
        close_form(store);
    } else if let Some(request) = Request::ALL
        .into_iter()
        .find(|request| request.name() == button)
    {
        send(store, request);
    }
}

fn press(store: &Store, event: &Event, target: &Element) {
    let view = store.view();
    let pressed = event.unchecked_ref::<KeyboardEvent>();
    let is_prompt = view.asks_for_request();
    let is_field = as_field(target).is_some();
    let is_presented = view.page == PageView::Presenting;
    let written = view.form.written();
    let place = written.iter().position(|earlier| earlier == view.draft());
    let recall = |index: Option<usize>| {
        if let Some(earlier) = index.and_then(|at| written.get(at)) {
            store.send(FormCommand::Edit(earlier.clone()).into());
        }
    };
    match (&*pressed.key(), pressed.shift_key()) {
        _ if pressed.is_composing() => return,
        ("Escape", _) if is_prompt || is_field => {
            close_form(store);
            browser::blur();
        }
        // A slide remote has no `Esc`.
        (remote @ ("PageDown" | "PageUp"), _) => {
            if is_prompt {
                close_form(store);
            }
            browser::press(remote, false);
        }
        _ if !is_field => return,
        ("Enter", true) if is_presented => write_in_new_run(store),
        ("Enter", _) => send(store, Request::Write),
        ("ArrowUp", _) => recall(Some(place.map_or(0, |newer| newer + 1))),
        ("ArrowDown", _) => recall(place.and_then(|older| older.checked_sub(1))),
        // In the presenter mode, Tab switches between the key and the value, and Shift+Tab leads from the key to the buttons.
        ("Tab", false) if is_presented && name(target) == "value" => focus(target, "[name=key]"),
        ("Tab", true) if is_presented && name(target) == "key" => focus(target, "[name=close]"),
        _ => return,
    }
    event.prevent_default();
    event.stop_propagation();
}
