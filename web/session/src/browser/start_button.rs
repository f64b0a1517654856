//! The button of a slide remote that starts a slide show.

use web_sys::KeyboardEvent;

/// Whether a key is `F5` or `Shift-F5`, which that button sends. A browser would reload the page, and so close the speaker view.
pub fn is_start_button(event: &KeyboardEvent) -> bool {
    event.key() == "F5" && !(event.ctrl_key() || event.alt_key() || event.meta_key())
}
