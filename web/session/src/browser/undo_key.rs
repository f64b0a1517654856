//! The shortcuts for undo and redo.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent};

const TEXT_FIELDS: &str = "textarea, input:not([type=range], [type=checkbox], [type=radio])";

/// `Undo` or `Redo` if the event is one of their shortcuts. These are also the names of such keys. A field that has text keeps the
/// shortcuts for itself.
pub fn undo_key(event: &KeyboardEvent) -> Option<&'static str> {
    let has_command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    let name = match (has_command, event.shift_key(), event.key().as_str()) {
        (true, false, "z" | "Z") | (_, _, "Undo") => "Undo",
        (true, true, "z" | "Z") | (true, false, "y" | "Y") | (_, _, "Redo") => "Redo",
        _ => return None,
    };
    // The elements of a second window fail a checked cast.
    let target: Element = event.target()?.unchecked_into();
    let has_text = target.matches(TEXT_FIELDS).unwrap_or(false)
        && !target
            .unchecked_ref::<HtmlInputElement>()
            .value()
            .is_empty();
    (!has_text).then_some(name)
}
