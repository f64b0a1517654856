//! The TCP connections that a full link has broken.

use std::collections::{BTreeMap, VecDeque};

use crate::Connection;
use glassraft_base::NodeId;

/// The maximum number of broken connections that a link remembers. Programs have long since replaced the older ones.
const MAX_BROKEN_PER_LINK: usize = 16;

/// The broken connections whose receivers have yet to be told, by sender and receiver, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct BrokenConnections(BTreeMap<(NodeId, NodeId), VecDeque<u32>>);

impl BrokenConnections {
    pub(crate) fn contains(&self, (from, to, number): Connection) -> bool {
        let broken = self.0.get(&(from, to));
        broken.is_some_and(|numbers| numbers.contains(&number))
    }

    pub(super) fn insert(&mut self, (from, to, number): Connection) {
        let numbers = self.0.entry((from, to)).or_default();
        if numbers.contains(&number) {
            return;
        }
        if numbers.len() == MAX_BROKEN_PER_LINK {
            numbers.pop_front();
        }
        numbers.push_back(number);
    }

    pub(super) fn remove(&mut self, (from, to, number): Connection) {
        if let Some(numbers) = self.0.get_mut(&(from, to)) {
            numbers.retain(|other| *other != number);
        }
    }
}
