//! Closing something by Escape.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{KeyboardEvent, Node};
use yew::prelude::*;

/// Calls `on_escape` when the user presses Escape while the element `opened` is open, wherever the focus is. A click beside a
/// button, or a button that becomes disabled, takes the focus away without closing anything.
///
/// The key then has no other effect, unless a modal dialog covers the element.
#[hook]
pub(crate) fn use_escape(opened: &NodeRef, is_open: bool, on_escape: Callback<()>) {
    let latest = use_mut_ref(Callback::noop);
    latest.replace(on_escape);
    use_effect_with((opened.clone(), is_open), move |(element, is_wanted)| {
        let options = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: false,
        };
        let element = element.clone();
        let listener = is_wanted.then(|| {
            EventListener::new_with_options(&window(), "keydown", options, move |event| {
                if is_escape(event) && !is_covered(&element) {
                    event.prevent_default();
                    event.stop_propagation();
                    latest.borrow().emit(());
                }
            })
        });
        move || drop(listener)
    });
}

/// While a text is being composed, as in Japanese, Escape only cancels that.
fn is_escape(event: &Event) -> bool {
    let key = event.dyn_ref::<KeyboardEvent>();
    key.is_some_and(|it| it.key() == "Escape" && !it.is_composing())
}

fn is_covered(element: &NodeRef) -> bool {
    let dialog = document().query_selector("dialog:modal").ok().flatten();
    dialog.is_some_and(|it| !it.contains(element.cast::<Node>().as_ref()))
}
