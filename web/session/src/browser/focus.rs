//! The focus that a browser drops when its element disappears.

use std::cell::RefCell;

use gloo::events::EventListener;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::dom::focus_in_place;

thread_local! {
    /// The element that got the focus last. A browser forgets it when it is removed.
    static FOCUSED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Remembers which element has the focus, until the listener is dropped.
pub fn follow_focus() -> EventListener {
    EventListener::new(&window(), "focusin", |event| {
        FOCUSED.set(event.target().and_then(|target| target.dyn_into().ok()));
    })
}

/// Focuses an element if the one that had the focus was removed or disabled.
pub fn take_lost_focus(heir: &HtmlElement) {
    let is_gone = |element: &Element| !element.is_connected() || element.has_attribute("disabled");
    let is_held = document()
        .active_element()
        .is_some_and(|now| now.tag_name() != "BODY" && !is_gone(&now));
    if is_held || !FOCUSED.with_borrow(|last| last.as_ref().is_some_and(is_gone)) {
        return;
    }
    // A frame must not take the focus from the page around it.
    let is_framed = window().parent().ok().flatten() != Some(window());
    if is_framed && document().has_focus() != Ok(true) {
        return;
    }
    if !heir.has_attribute("tabindex") {
        heir.set_tab_index(-1);
    }
    focus_in_place(heir);
}
