//! The terms and votes that a node has told others.

use glassraft_base::NodeId;
use glassraft_world::promises::{Evidence, Promise, Reporter};
use glassraft_world::{EventId, MessageKind, Packet};

/// What a node has told others of its hard state. A crash must not change it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ToldVote {
    term: u64,
    /// The candidate that got the vote in this term, and the event in which the node sent it.
    vote: Option<(NodeId, EventId)>,
}

impl ToldVote {
    /// Checks a message that the node sent.
    pub(super) fn send(&mut self, packet: &Packet, report: &mut Reporter<'_>) {
        let vote = match packet.kind {
            // A candidate votes for itself.
            MessageKind::VoteRequest => Some(packet.from),
            MessageKind::VoteResponse if !packet.reject => Some(packet.to),
            MessageKind::VoteResponse
            | MessageKind::Append
            | MessageKind::AppendResponse
            | MessageKind::Heartbeat
            | MessageKind::HeartbeatResponse
            | MessageKind::Snapshot => None,
            // Other messages need not carry the sender's current term: a pre-vote has the next one, and some kinds have none.
            _ => return,
        };
        let node = packet.from;
        let term = u64::from(packet.term);
        if term < self.term {
            let before = self.term;
            let evidence = format!("{node} went back from term {before} to term {term}");
            report.violation(Promise::PersistentVote, evidence);
        }
        if term != self.term {
            *self = Self { term, vote: None };
        }
        let Some(candidate) = vote else {
            return;
        };
        let (first, first_at) = *self.vote.get_or_insert((candidate, report.event));
        if first != candidate {
            let evidence = Evidence::from(format!("{node} voted for {candidate} in term {term}, although it had already voted for {first}")).citing(first_at);
            report.violation(Promise::PersistentVote, evidence);
        }
    }
}
