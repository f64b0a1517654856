//! The phases that the followers share when they answer a leader: the copies of an entry, and their acknowledgements.

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeState};
use glassraft_world::{EventId, MessageKind};

use super::phase::{Content, Phase, Rank, arriving, quorum_of};
use super::step::Offer;
use crate::narration::Subject;
use crate::story::stage::Stage;

/// A leader sends an entry in the very step in which it appends it. To give the appending a moment of its own, the first copy covers this
/// part of its way under that caption, in per cent, which takes it just out of the leader.
const HEAD_START_PERCENT: u64 = 8;

/// The replication of one entry, until its acknowledgements have been told.
#[derive(Clone, Debug)]
pub(super) struct Replication {
    pub(super) leader: NodeId,
    pub(super) index: u64,
    pub(super) subject: Subject,
    /// The last event in which a node has appended or stored the entry.
    pub(super) event: EventId,
    pub(super) has_told_copies: bool,
    /// Whether the write waits for a majority. If not, as in Redis, the round ends with the copies.
    pub(super) needs_majority: bool,
}

impl Replication {
    /// Whether this round has ended, because its leader no longer runs or has committed the entry. In Redis, it ends with the copies.
    pub(super) fn is_over(&self, frame: &Frame) -> bool {
        let leader = &frame.nodes[self.leader.index()];
        leader.state != NodeState::Up(Role::Leader)
            || if self.needs_majority {
                leader.commit >= self.index
            } else {
                self.has_told_copies
            }
    }

    /// Whether no follower has the entry and no message carries it, so that the leader has to send it again.
    pub(super) fn has_lost_all_copies(&self, frame: &Frame) -> bool {
        let term = frame.nodes[self.leader.index()].term_at(self.index);
        let holders = frame
            .nodes
            .iter()
            .filter(|node| node.term_at(self.index) == term);
        holders.count() == 1
            && !frame
                .in_flight
                .iter()
                .any(|flight| frame.carries(&flight.packet, self.index))
    }

    /// The phase in which the entry travels to the followers; `None` once it has been told, and while no message carries the entry.
    pub(super) fn copies(&self, frame: &Frame) -> Option<Phase> {
        if self.has_told_copies {
            return None;
        }
        let copies = arriving(frame).filter(|(_, flight)| {
            let packet = &flight.packet;
            packet.from == self.leader
                && frame.carries(packet, self.index)
                && (packet.label == 0 || frame.nodes[packet.to.index()].leader == Some(self.leader))
        });
        let (arrival, first) = copies.min_by_key(|(arrival, _)| *arrival)?;
        let at = first.sent_at + (arrival - first.sent_at) * HEAD_START_PERCENT / 100;
        let content = Content::Copies {
            leader: self.leader,
            subject: self.subject.clone(),
        };
        Some(Phase {
            event: Some(self.event),
            ..Phase::scheduled(Stage::Copies, content, at, frame)
        })
    }

    /// The phase of the acknowledgements, as soon as the first one is under way.
    pub(super) fn acknowledgements(&self, frame: &Frame) -> Option<Offer> {
        let is_under_way = arriving(frame).any(|(_, flight)| {
            let packet = &flight.packet;
            packet.kind == MessageKind::AppendResponse
                && packet.to == self.leader
                && !packet.reject
                && frame.last_entry_in(packet) >= Some(self.index)
        });
        let content = Content::Acknowledgements {
            leader: self.leader,
            quorum: quorum_of(frame.node(self.leader)?),
        };
        (self.has_told_copies && is_under_way)
            .then(|| Offer::new(Stage::Majority, Rank::Detail, self.event).saying(content))
    }
}
