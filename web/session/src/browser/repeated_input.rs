//! Lets a double click, or an Enter key that is held down, act only once.
//!
//! By the time of the second click, a form may have filled itself with the next proposal, or another button may have moved under the
//! pointer. The app therefore never sees a repetition, unless the user stays on a control that is meant to be pressed in quick
//! succession, such as *Step*. Such a control has `data-repeats="true"`.

use std::cell::RefCell;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, KeyboardEvent, MouseEvent, Window};

/// Stops repetitions in a window before they reach any other listener, until the result is dropped.
///
/// The casts are unchecked, because the events of the speaker's window belong to another realm of JavaScript.
pub fn ignore_repeated_input(window: &Window) -> [EventListener; 3] {
    let is_repeated_click = |event: &Event| Some(event.unchecked_ref::<MouseEvent>().detail() > 1);
    let is_repeated_enter = |event: &Event| {
        let key = event.unchecked_ref::<KeyboardEvent>();
        let activates = key.key() == "Enter" && closest(event, "textarea").is_none();
        activates.then(|| key.repeat())
    };
    [
        stop_repetitions(window, "click", is_repeated_click, repeatable_control),
        stop_repetitions(window, "keydown", is_repeated_enter, repeatable_control),
        stop_repetitions(window, "mousedown", is_repeated_click, selectable),
    ]
}

/// Lets a repeated event pass only if it has the same `subject` as the first of its series. `is_repeated` returns `None` for an event
/// that belongs to no series.
fn stop_repetitions<T: PartialEq + 'static>(
    window: &Window,
    kind: &'static str,
    is_repeated: fn(&Event) -> Option<bool>,
    subject: fn(&Event) -> Option<T>,
) -> EventListener {
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    let first = RefCell::new(None);
    EventListener::new_with_options(window, kind, options, move |event| {
        match is_repeated(event) {
            None => {}
            Some(false) => *first.borrow_mut() = subject(event),
            Some(true) => {
                let present = subject(event);
                if present.is_none() || present != *first.borrow() {
                    event.prevent_default();
                    event.stop_immediate_propagation();
                }
            }
        }
    })
}

/// The name of the control that an event is aimed at, if that may be repeated. Its element would not do, because Yew can give the same
/// element to another button.
fn repeatable_control(event: &Event) -> Option<String> {
    closest(event, "[data-repeats=true]")?.get_attribute("data-testid")
}

/// The element in which a second press may select a word. On a button, or on something that has just appeared, it would take back the
/// focus that the first click has moved, or close a dialog.
fn selectable(event: &Event) -> Option<EventTarget> {
    match closest(event, "button, [role=button], summary") {
        Some(_) => None,
        None => event.target(),
    }
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    let target: Element = event.target()?.unchecked_into();
    target.closest(selector).ok()?
}
