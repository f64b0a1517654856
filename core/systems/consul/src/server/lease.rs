//! A leader's lease, which ends when the leader has had no contact with a quorum for 2.5 s.
//!
//! Between its heartbeats, a real leader sends each idle follower an empty AppendEntries every 50 to 100 ms (`CommitTimeout`).
//! These would crowd out all other events, so they are not sent here. Instead, a follower that has answered the last heartbeat
//! stays in contact until the next one, provided that its connection works.

use std::collections::BTreeMap;

use glassraft_base::NodeId;

/// The length of the lease, as `raft_multiplier` 5 makes it.
const LEASE_MS: u64 = 2_500;

/// The longest time between the answers to two heartbeats, which are sent at most 1 s apart.
const MAX_ANSWER_GAP_MS: u64 = 1_100;

/// When a leader last had contact with each other server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lease {
    contacts: BTreeMap<NodeId, Contact>,
}

#[derive(Clone, Debug)]
struct Contact {
    /// When the server's last message arrived.
    answered_ms: u64,
    /// The last contact, with or without a message.
    latest_ms: u64,
}

impl Lease {
    /// The lease of a new leader, which counts its election as contact with all others.
    pub(super) fn new(others: impl Iterator<Item = NodeId>, now_ms: u64) -> Self {
        let mut lease = Self::default();
        for node in others {
            lease.note_answer(node, now_ms);
        }
        lease
    }

    pub(super) fn note_answer(&mut self, from: NodeId, now_ms: u64) {
        let contact = Contact {
            answered_ms: now_ms,
            latest_ms: now_ms,
        };
        self.contacts.insert(from, contact);
    }

    /// Stands in for the messages between two heartbeats.
    pub(crate) fn keep_contact(&mut self, now_ms: u64, is_connected: impl Fn(NodeId) -> bool) {
        for (node, contact) in &mut self.contacts {
            if contact.is_recent(now_ms) && is_connected(*node) {
                contact.latest_ms = now_ms;
            }
        }
    }

    pub(super) fn is_in_contact(&self, node: NodeId, now_ms: u64) -> bool {
        self.contacts
            .get(&node)
            .is_some_and(|contact| contact.is_recent(now_ms))
    }

    /// When the leader steps down, unless it hears from the other voters.
    pub(super) fn ends_at_ms(&self, voters: &[NodeId]) -> u64 {
        let contacts = voters.iter().filter_map(|voter| self.contacts.get(voter));
        let mut times_ms = Vec::from_iter(contacts.map(|contact| contact.latest_ms));
        times_ms.sort_by(|one, other| other.cmp(one));
        // This many followers form a majority with the leader.
        let needed = voters.len() / 2;
        let oldest = needed.checked_sub(1).and_then(|last| times_ms.get(last));
        oldest.map_or(u64::MAX, |at_ms| at_ms + LEASE_MS + 1)
    }
}

impl Contact {
    fn is_recent(&self, now_ms: u64) -> bool {
        now_ms <= self.answered_ms + MAX_ANSWER_GAP_MS
    }
}
