//! The catalogs as controls, in the Cluster and Logs views alike. Keyboard users reach them from their nodes.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Key;
use glassraft_base::kubernetes::is_own_key;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::use_view;
use crate::ui::menu::OpenMenu;

#[derive(Clone, Default, PartialEq)]
pub(super) struct Asking {
    /// The node whose catalog has its menu open, and the key that was clicked there.
    node: Option<NodeId>,
    pub(super) clicked: Option<Key>,
    on_click: Callback<(NodeId, Option<Key>)>,
}

impl Asking {
    /// Whether a catalog, or the cell of one key in it, has its menu open.
    pub(super) fn is_open(&self, node: NodeId, key: Option<&[u8]>) -> bool {
        self.node == Some(node)
            && key.is_none_or(|own| self.clicked.as_ref().is_some_and(|it| it.0 == own))
    }

    pub(super) fn onclick(&self, node: NodeId, key: Option<&[u8]>) -> Callback<MouseEvent> {
        let clicked = key.map(|bytes| Key(bytes.to_vec().into()));
        self.on_click.reform(move |_| (node, clicked.clone()))
    }
}

#[hook]
pub(super) fn use_asking(
    menu: Option<OpenMenu>,
    open_menu: Callback<OpenMenu>,
    on_history: Option<Callback<Key>>,
) -> Asking {
    let clicked = use_state_eq(|| None::<Key>);
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let set = clicked.setter();
    // Only `kubectl` should write an object, so a click shows its fields.
    let on_object = on_history.filter(|_| has_kubernetes);
    let on_click = use_callback(
        (open_menu, on_object),
        move |(node, key): (NodeId, Option<Key>), (open, show)| match (key, show) {
            (Some(object), Some(fields)) if is_own_key(&object.0) => fields.emit(object),
            (other, _) => {
                set.set(other);
                open.emit(OpenMenu::new(MenuTarget::Catalog(node), (0.0, 0.0)));
            }
        },
    );
    let is_by_click = menu.is_some_and(|open| matches!(open.from, MenuTarget::Catalog(_)));
    Asking {
        node: menu.and_then(|open| match open.target {
            MenuTarget::Catalog(node) => Some(node),
            _ => None,
        }),
        clicked: (*clicked).clone().filter(|_| is_by_click),
        on_click,
    }
}
