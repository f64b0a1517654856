//! The keys of all catalogs in their order, and those on which the nodes differ.

use std::any::Any;
use std::rc::Rc;

use bytes::Bytes;
use glassraft_base::Contents;

use super::{Frame, NodeFrame};

/// From this number of changed keys on, merging two lists is cheaper than inserting the keys one by one.
const MIN_MERGED: usize = 32;

/// The keys of a frame. Moving on to a nearby frame costs about as much as the keys that have changed, however many there are.
#[derive(Debug, Default)]
pub struct KeyIndex {
    nodes: Vec<Rc<NodeFrame>>,
    all: Vec<Bytes>,
    differing: Vec<Bytes>,
}

impl KeyIndex {
    /// The keys that some node has.
    #[must_use]
    pub fn all(&self) -> &[Bytes] {
        &self.all
    }

    /// The keys for which some nodes have different values, or which some lack.
    #[must_use]
    pub fn differing(&self) -> &[Bytes] {
        &self.differing
    }

    /// Moves on to any other frame, even one of another run.
    pub fn update(&mut self, frame: &Frame) {
        let nodes = Vec::from_iter(
            frame
                .nodes
                .iter()
                .filter(|node| node.has_catalog())
                .cloned(),
        );
        let kind = |node: &Rc<NodeFrame>| (node.node, store(node).map(Any::type_id));
        if !nodes.iter().map(kind).eq(self.nodes.iter().map(kind)) {
            *self = Self::default();
        }
        let of_nodes = nodes
            .iter()
            .enumerate()
            .flat_map(|(place, node)| changed_keys(self.nodes.get(place), node));
        let mut changed = Vec::from_iter(of_nodes);
        changed.sort();
        changed.dedup();
        revise(&mut self.all, &changed, |key| {
            nodes.iter().any(|node| node.held(key).is_some())
        });
        revise(&mut self.differing, &changed, |key| {
            let first = nodes[0].held(key);
            nodes[1..].iter().any(|node| node.held(key) != first)
        });
        self.nodes = nodes;
    }
}

fn store(node: &NodeFrame) -> Option<&dyn Any> {
    Some(node.contents.as_ref()?.key_store()?)
}

fn changed_keys(earlier: Option<&Rc<NodeFrame>>, node: &NodeFrame) -> Vec<Bytes> {
    match node.contents.as_ref().and_then(Contents::key_store) {
        Some(keys) => keys.keys_changed_since(earlier.and_then(|before| store(before))),
        None => node
            .keyspace
            .keys_changed_since(earlier.map(|before| &before.keyspace)),
    }
}

/// Decides again for each of the `changed` keys whether it belongs in a list. Both are sorted.
fn revise(list: &mut Vec<Bytes>, changed: &[Bytes], belongs: impl Fn(&[u8]) -> bool) {
    let is_listed = |key: &Bytes| list.binary_search(key).is_ok();
    let moved = changed.iter().filter(|key| belongs(key) != is_listed(key));
    let (removed, added): (Vec<Bytes>, Vec<Bytes>) = moved.cloned().partition(is_listed);
    if removed.len() + added.len() >= MIN_MERGED {
        list.retain(|key| removed.binary_search(key).is_err());
        list.extend(added);
        return list.sort();
    }
    for key in removed.into_iter().chain(added) {
        match list.binary_search(&key) {
            Ok(place) => drop(list.remove(place)),
            Err(place) => list.insert(place, key),
        }
    }
}
