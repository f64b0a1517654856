//! The catalogs as controls, in the Cluster and Logs views alike. A click on a value asks why its node has it, and puts its key and its
//! node into the client's form.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Key;
use glassraft_base::kubernetes::is_own_key;
use glassraft_reasons::Question;
use yew::prelude::*;

use crate::session::{View, WhyCommand, use_store, use_view};
use crate::ui::cluster::actions::open_form;

#[derive(Clone, Default, PartialEq)]
pub(super) struct Asking {
    /// The node and the key that the user has asked about, or else put into the form.
    chosen: Option<(NodeId, Vec<u8>)>,
    on_click: Callback<(NodeId, Option<Key>)>,
    on_history: Callback<Key>,
}

impl Asking {
    pub(super) fn is_chosen(&self, node: NodeId, key: Option<&[u8]>) -> bool {
        self.chosen
            .as_ref()
            .is_some_and(|(at, own)| *at == node && key == Some(own))
    }

    pub(super) fn onclick(&self, node: NodeId, key: Option<&[u8]>) -> Callback<MouseEvent> {
        let clicked = key.map(|bytes| Key(bytes.to_vec().into()));
        self.on_click.reform(move |_| (node, clicked.clone()))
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
        move |(node, clicked): (NodeId, Option<Key>), show| {
            let Some(key) = clicked else {
                return open_form(&store, node, None);
            };
            // Only `kubectl` should write an object, and a field cannot hold every key.
            let is_object = store.view().frame.has_kubernetes() && is_own_key(&key.0);
            match str::from_utf8(&key.0) {
                Ok(text) if !is_object && !text.contains(char::is_control) => {
                    let key = key.0.clone();
                    store.send(WhyCommand::Ask(Question::Value { key, node }).into());
                    open_form(&store, node, Some(text));
                }
                _ => show.emit(key),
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
    match view.why.answer().map(|answer| &answer.question) {
        Some(Question::Value { key, node }) => Some((*node, key.to_vec())),
        Some(_) => None,
        None => Some((view.draft().node?, view.draft().key.clone()?.into_bytes())),
    }
}
