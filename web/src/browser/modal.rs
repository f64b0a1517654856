//! Modal dialogs.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// Shows the dialog with the returned reference while `open` is set. The browser keeps the
/// focus inside, and closes the dialog when the user presses Escape.
#[hook]
pub(crate) fn use_modal(open: bool) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((open, node.clone()), |(open, node)| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            match (open, dialog.open()) {
                (true, false) => drop(dialog.show_modal()),
                (false, true) => dialog.close(),
                _ => {}
            }
        }
    });
    node
}
