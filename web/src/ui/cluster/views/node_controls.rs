//! What a node has in all views alike: its controls.

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{SessionCommand, Store};
use crate::ui::cluster::actions::open_form;

/// What the pointer and the keys do at a node, in every view.
pub(super) struct NodeControls {
    pub(super) onclick: Callback<MouseEvent>,
    pub(super) onkeydown: Callback<KeyboardEvent>,
    pub(super) oncontextmenu: Callback<MouseEvent>,
    /// The click handler of the button that opens the menu.
    pub(super) onmore: Callback<MouseEvent>,
}

impl NodeControls {
    pub(super) fn new(store: &Store, id: NodeId, open_menu: &Callback<MenuTarget>) -> Self {
        let asking = store.clone();
        let store = store.clone();
        let toggle = Callback::from(move |()| store.send(SessionCommand::ToggleNode(id)));
        let onclick = toggle.reform(|_: MouseEvent| ());
        let more = open_menu.reform(move |()| MenuTarget::Node(id));
        let oncontextmenu = more.reform(|event: MouseEvent| event.prevent_default());
        let onmore = more.reform(|event: MouseEvent| event.stop_propagation());
        let ask = Callback::from(move |()| open_form(&asking, id));
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            // A node handles no letter keys, so that they mean the same wherever the focus is.
            let action = match event.key().as_str() {
                "Enter" | " " if !event.shift_key() => &toggle,
                "Enter" | " " | "ContextMenu" => &more,
                "ArrowDown" => &ask,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if !event.repeat() {
                action.emit(());
            }
        });
        Self {
            onclick,
            onkeydown,
            oncontextmenu,
            onmore,
        }
    }
}
