//! Votes that a node has cast, but may not send until they are on its disk.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::{MessageKind, Packet};

use super::Frame;

impl Frame {
    /// Whether a node's vote in its present term waits for its disk. A candidate's RequestVotes wait for its own vote.
    #[must_use]
    pub fn is_storing_vote(&self, node: NodeId) -> bool {
        let term = self.node(node).map(|own| own.term);
        let mut waiting = self.unsent_votes.iter();
        waiting.any(|packet| packet.from == node && Some(packet.term.into()) == term)
    }

    /// Notes a message that waits for the disk, if it announces a vote.
    pub(super) fn hold_vote(&mut self, packet: Packet) {
        let is_vote = matches!(
            packet.kind,
            MessageKind::VoteRequest | MessageKind::VoteResponse
        );
        if is_vote && !packet.reject {
            let waiting = Rc::make_mut(&mut self.unsent_votes);
            // One message for each node is enough, because a disk write releases all that wait for it.
            waiting.retain(|other| other.from != packet.from);
            waiting.push(packet);
        }
    }

    /// Forgets the waiting votes that have left, or that a crash has lost.
    #[inline]
    pub(super) fn release_votes(&mut self, is_over: impl Fn(&Packet) -> bool) {
        if self.unsent_votes.iter().any(&is_over) {
            Rc::make_mut(&mut self.unsent_votes).retain(|packet| !is_over(packet));
        }
    }
}
