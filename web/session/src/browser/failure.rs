//! The notice that replaces the app after a panic.
//!
//! A panic leaves the session and the components in an undefined state, so the notice uses neither, and ignores errors of the DOM.

use std::cell::Cell;

use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlDialogElement};

use crate::texts;

use super::environment::{error_text, random_seed, set_fragment};

thread_local! {
    static HAS_FAILED: Cell<bool> = const { Cell::new(false) };
}

/// Shows the notice after a panic, and after any exception that has broken off Rust's code, such as one for a lack of memory.
pub fn show_failures() {
    // Yew would replace a hook that was set directly.
    yew::set_custom_panic_hook(Box::new(|panic| {
        let cause = panic.to_string();
        web_sys::console::error_1(&JsValue::from_str(&cause));
        fail(&cause);
    }));
    EventListener::new(&window(), "error", |event| {
        let error = Reflect::get(event, &"error".into()).unwrap_or_default();
        let stack = Reflect::get(&error, &"stack".into()).unwrap_or_default();
        // Chromium, Firefox and Safari all write this for a frame of WebAssembly.
        if stack
            .as_string()
            .is_some_and(|it| it.contains("wasm-function"))
        {
            fail(&error_text(&error));
        }
    })
    .forget();
}

/// Whether the app has failed. Its run must then stay where the user has last seen it.
pub(crate) fn has_failed() -> bool {
    HAS_FAILED.get()
}

/// Only the first failure is shown, because later ones follow from it.
fn fail(cause: &str) {
    if !HAS_FAILED.replace(true) {
        let _refused = show_notice(cause);
    }
}

/// The notice is a modal dialog, because nothing else could be clicked while another one is open.
fn show_notice(cause: &str) -> Result<(), JsValue> {
    let body = document().body().ok_or(JsValue::NULL)?;
    let dialog: HtmlDialogElement = append(&body, "dialog", "")?.unchecked_into();
    dialog.set_class_name("failure");
    for (name, value) in [
        ("data-testid", "failure"),
        ("role", "alertdialog"),
        ("aria-labelledby", "failure-title"),
        ("aria-describedby", "failure-advice"),
    ] {
        dialog.set_attribute(name, value)?;
    }
    append(&dialog, "h2", texts::common::failed())?.set_id("failure-title");
    append(&dialog, "p", texts::common::failed_advice())?.set_id("failure-advice");
    let buttons = append(&dialog, "div", "")?;
    append_button(&buttons, "failure-reload", texts::common::reload(), reload)?
        .set_class_name("primary");
    append_button(
        &buttons,
        "failure-new-run",
        texts::sessions::start_new_run(),
        reload_with_new_run,
    )?;
    append(&dialog, "code", cause)?;
    // No key may act on the run behind the notice.
    EventListener::new(&dialog, "keydown", Event::stop_propagation).forget();
    // Escape would leave the user with an app that does not respond.
    EventListener::new(&dialog, "close", |_| reload()).forget();
    dialog.show_modal()
}

fn append(parent: &Element, tag: &str, text: &str) -> Result<Element, JsValue> {
    let element = document().create_element(tag)?;
    element.set_text_content(Some(text));
    parent.append_child(&element)?;
    Ok(element)
}

fn append_button(
    parent: &Element,
    test_id: &str,
    label: &str,
    action: fn(),
) -> Result<Element, JsValue> {
    let button = append(parent, "button", label)?;
    button.set_attribute("data-testid", test_id)?;
    EventListener::new(&button, "click", move |_| action()).forget();
    Ok(button)
}

/// Returns to the same run, which the address and the tab's saved session hold.
fn reload() {
    // The store writes its last action to the address at this event, which the browser sends only once it has read the address.
    if let Ok(leaving) = Event::new("pagehide") {
        let _never_fails = window().dispatch_event(&leaving);
    }
    let _refused = window().location().reload();
}

/// The way out if the run itself leads to the failure. It stays among the saved sessions.
fn reload_with_new_run() {
    set_fragment(&format!("seed={}", random_seed()), "");
    reload();
}
