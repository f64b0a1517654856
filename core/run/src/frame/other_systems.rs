//! What the notes of Redis, ZooKeeper and Consul add to a frame: how long a node waits, and which entry a message is about.

use glassraft_world::{MessageKind, Packet, SystemKind};

use super::{ElectionTimer, Frame, NodeFrame};

/// Whether a message belongs to Redis or ZooKeeper, whose packets do not count in log indexes.
pub(super) fn has_own_numbers(packet: &Packet) -> bool {
    SystemKind::of_message_label(packet.label).is_some_and(|(system, _)| {
        system == SystemKind::Redis as u8 || system == SystemKind::ZooKeeper as u8
    })
}

impl Frame {
    /// The wait after which a node tries to replace its leader. In etcd and the paper's Raft, that is its election timer.
    #[must_use]
    pub fn timer(&self, node: &NodeFrame) -> Option<ElectionTimer> {
        self.noted
            .deadlines
            .get(&node.node)
            .map_or(node.election_timer, |own| node.role().and(*own))
    }

    /// The index of the last entry that a message carries or acknowledges, if it is about one.
    #[must_use]
    pub fn last_entry_in(&self, packet: &Packet) -> Option<u64> {
        if has_own_numbers(packet) {
            return self
                .noted
                .indexes
                .iter()
                .rfind(|(known, _)| known == packet)
                .map(|(_, index)| *index);
        }
        let carried = if packet.kind == MessageKind::Append {
            packet.entries
        } else {
            0
        };
        Some(u64::from(packet.index) + u64::from(carried))
    }

    /// Whether a message brings its receiver the entry with this index.
    #[must_use]
    pub fn carries(&self, packet: &Packet, index: u64) -> bool {
        packet.kind == MessageKind::Append
            && self
                .last_entry_in(packet)
                .is_some_and(|last| index <= last && last < index + u64::from(packet.entries))
    }
}
