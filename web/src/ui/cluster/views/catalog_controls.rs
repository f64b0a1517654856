//! The catalogs as controls, in the Cluster and Logs views alike. A click on a value asks why its node has it.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Key;
use glassraft_base::kubernetes::is_own_key;
use glassraft_reasons::Question;
use yew::prelude::*;

use crate::session::{View, WhyCommand, use_store, use_view};

#[derive(Clone, Default, PartialEq)]
pub(super) struct Asking {
    /// The node and the key that the user has asked about.
    chosen: Option<(NodeId, Vec<u8>)>,
    on_click: Callback<(NodeId, Key)>,
    on_history: Callback<Key>,
}

impl Asking {
    pub(super) fn is_chosen(&self, node: NodeId, key: Option<&[u8]>) -> bool {
        self.chosen
            .as_ref()
            .is_some_and(|(at, own)| *at == node && key == Some(own))
    }

    /// The handler for a click on a value; `None` if the catalog has no key in that place.
    pub(super) fn onclick(&self, node: NodeId, key: Option<&[u8]>) -> Option<Callback<MouseEvent>> {
        let clicked = Key(key?.to_vec().into());
        Some(self.on_click.reform(move |_| (node, clicked.clone())))
    }

    pub(super) fn open_history(&self, key: &[u8]) -> Callback<()> {
        let selected = Key(key.to_vec().into());
        self.on_history.reform(move |()| selected.clone())
    }
}

#[hook]
pub(super) fn use_asking(on_history: Callback<Key>) -> Asking {
    let store = use_store();
    let on_click = use_callback(
        on_history.clone(),
        move |(node, key): (NodeId, Key), show| {
            // The history explains an object of Kubernetes better than the entry that has written it does.
            if store.view().frame.has_kubernetes() && is_own_key(&key.0) {
                show.emit(key);
            } else {
                store.send(WhyCommand::Ask(Question::Value { key: key.0, node }).into());
            }
        },
    );
    let chosen = use_view(chosen);
    Asking {
        chosen,
        on_click,
        on_history,
    }
}

fn chosen(view: &View) -> Option<(NodeId, Vec<u8>)> {
    match &view.why.answer()?.question {
        Question::Value { key, node } => Some((*node, key.to_vec())),
        _ => None,
    }
}
