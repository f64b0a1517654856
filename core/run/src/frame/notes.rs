//! What a frame keeps of the notes of Redis, ZooKeeper and Consul.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_world::Packet;

use super::node::ElectionTimer;

/// The number of recent messages about entries whose index is kept. An older message counts as no news.
const MAX_MESSAGES: usize = 256;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Noted {
    pub(super) deadlines: Rc<BTreeMap<NodeId, Option<ElectionTimer>>>,
    /// The latest messages about entries, each with its entry's index, oldest first.
    pub(super) indexes: Rc<VecDeque<(Packet, u64)>>,
}

impl Noted {
    pub(super) fn set_deadline(&mut self, node: NodeId, wait: Option<(Micros, Micros)>) {
        let timer = wait.map(|(reset_at, expires_at)| ElectionTimer {
            reset_at,
            expires_at,
        });
        Rc::make_mut(&mut self.deadlines).insert(node, timer);
    }

    pub(super) fn add_index(&mut self, packet: Packet, index: u64) {
        let indexes = Rc::make_mut(&mut self.indexes);
        if indexes.len() == MAX_MESSAGES {
            indexes.pop_front();
        }
        indexes.push_back((packet, index));
    }
}
