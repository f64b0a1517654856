//! Modal dialogs.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::failure::has_failed;

/// The return value of a dialog that the app has closed, until its `close` event arrives.
const BY_APP: &str = "app";

/// Shows the dialog with the returned reference while `open` is set. The browser keeps the
/// focus inside, and closes the dialog when the user presses Escape.
#[hook]
pub fn use_modal(open: bool) -> NodeRef {
    let node = use_node_ref();
    // A busy page can render a dialog as closed and then as open before an effect runs. `open` alone would look
    // unchanged then, although the browser has closed the dialog.
    let changes = use_mut_ref(|| (open, 0_u64));
    changes.replace_with(|(was_open, count)| (open, *count + u64::from(*was_open != open)));
    let state = *changes.borrow();
    use_effect_with((state, node.clone()), move |(_, node)| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            match (open, dialog.open()) {
                // It would cover the notice of the failure.
                (true, false) if has_failed() => {}
                (true, false) => drop(dialog.show_modal()),
                (false, true) => dialog.close_with_return_value(BY_APP),
                _ => {}
            }
        }
    });
    node
}

/// Whether a `close` event is news. The app's own closing is reported late, when a dialog may already be open again.
pub fn is_closed_by_user(event: &Event) -> bool {
    let dialog = event.target_unchecked_into::<HtmlDialogElement>();
    let value = dialog.return_value();
    dialog.set_return_value("");
    value != BY_APP
}
