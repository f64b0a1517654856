//! The focus stays on the page when its element disappears.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser;

/// The element with this reference takes the focus if, after its component has rendered, the focused element is gone or
/// disabled. Otherwise keyboard and screen reader would begin again at the top of the page.
#[hook]
pub(crate) fn use_lost_focus() -> NodeRef {
    let node = use_node_ref();
    let heir = node.clone();
    use_effect(move || {
        // The focused element can belong to a component that renders after this one.
        spawn_local(async move {
            if let Some(element) = heir.cast::<HtmlElement>() {
                browser::take_lost_focus(&element);
            }
        });
    });
    node
}
