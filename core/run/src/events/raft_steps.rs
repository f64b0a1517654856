//! Which events form a Raft step that changes or decides something.
//!
//! The world marks the first and the last event of everything that a node with a Raft log does in response to one
//! input. Whether such a step matters follows from its events alone, so a search for one needs no frame.

use std::ops::Range;

use glassraft_base::{NodeId, TimerKind};
use glassraft_world::orders::Order;
use glassraft_world::{Action, Event, EventId, EventKind, MessageKind, NodeEvent, Note, Packet};

use super::Trace;

impl Trace {
    /// The events of the [Raft step](crate::RaftStep) that ends with this event, if there is one that changes or decides
    /// something.
    #[must_use]
    pub fn raft_step_ending(&self, id: EventId) -> Option<Range<u64>> {
        if !self.get(id)?.ends_raft_step() {
            return None;
        }
        let (first, node) = self.raft_step_start(id)?;
        let events = self.range(first.0..id.0 + 1);
        is_notable(node, events).then_some(first.0..id.0 + 1)
    }

    /// The first event and the node of the Raft step to which an event belongs. All events of a step happen at one
    /// instant, which limits the search.
    pub(crate) fn raft_step_start(&self, id: EventId) -> Option<(EventId, NodeId)> {
        let at = self.get(id)?.at;
        let earlier = (0..=id.0).rev().map(EventId);
        earlier
            .map_while(|each| Some((each, self.get(each)?)))
            .take_while(|(each, event)| event.at == at && (*each == id || !event.ends_raft_step()))
            .find_map(|(each, event)| Some((each, event.begins_raft_step()?)))
    }

    /// The events with these numbers, without dropped ones.
    pub(crate) fn range(&self, ids: Range<u64>) -> impl Iterator<Item = &Event> {
        let later = self.since(EventId(ids.start));
        later.map_while(move |(id, event)| (id.0 < ids.end).then_some(event))
    }
}

/// Whether a message is one of Raft. Consul's gossip and calls have names of their own.
pub(crate) fn is_of_raft(packet: &Packet) -> bool {
    packet.label == 0
}

/// Whether an action hands a node a message.
pub(crate) fn is_hand_made(action: &Action) -> bool {
    matches!(action.order(), Some(Order::Hand { .. }))
}

/// Whether the events of a node's step change or decide something.
pub(crate) fn is_notable<'a>(node: NodeId, mut events: impl Iterator<Item = &'a Event>) -> bool {
    // The term of the leader whose message the node answers.
    let mut leader_term = None;
    events.any(|event| {
        if let EventKind::Delivered { packet, .. } = &event.kind {
            leader_term = packet.kind.is_from_leader().then_some(packet.term);
        }
        let is_refusal =
            |reply: &Packet| is_of_raft(reply) && leader_term.is_some_and(|term| reply.term > term);
        let is_noted = event.notes().iter().any(|note| match note {
            Note::Milestone(..)
            | Note::Deadline(..)
            | Note::AboutEntry(..)
            | Note::Asked { .. }
            | Note::Kept(..)
            | Note::Message(_)
            | Note::Discarded
            | Note::TimerRestarted(_)
            | Note::Reached(_)
            | Note::Confirmed { .. } => false,
            Note::Waiting(message) => is_refusal(&message.packet),
            Note::Rejected(by) | Note::Ruled(by, _) => *by == node,
            Note::Progress {
                leader,
                is_about_others,
                ..
            } => *leader == node && *is_about_others,
        });
        is_noted
            || match &event.kind {
                EventKind::Node { event: inner, .. } => is_change(inner),
                EventKind::Acted { action, .. } => action.steers_nodes(),
                EventKind::Sent { packet, .. } => is_order(packet) || is_refusal(packet),
                EventKind::Delivered { packet, .. } => is_order(packet) || is_decisive(packet),
                _ => false,
            }
    })
}

fn is_change(event: &NodeEvent) -> bool {
    matches!(
        event,
        NodeEvent::Started { .. }
            | NodeEvent::Crashed(_)
            | NodeEvent::TimedOut(TimerKind::Election | TimerKind::CheckQuorum)
            | NodeEvent::Became { .. }
            | NodeEvent::Voted { .. }
            | NodeEvent::Appended { .. }
            | NodeEvent::Committed { .. }
            | NodeEvent::Applied { .. }
            | NodeEvent::Configured { .. }
            | NodeEvent::Compacted { .. }
            | NodeEvent::Restored(_)
            | NodeEvent::LogReset { .. }
    )
}

/// Whether a leader's message asks more of its receiver than a heartbeat does.
fn is_order(packet: &Packet) -> bool {
    match packet.kind {
        MessageKind::Append => packet.entries > 0,
        MessageKind::Snapshot | MessageKind::TimeoutNow => true,
        _ => false,
    }
}

/// Whether the receiver of a message has to decide something, even if nothing changes as a result.
fn is_decisive(packet: &Packet) -> bool {
    match packet.kind {
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => true,
        MessageKind::AppendResponse => packet.reject,
        kind => kind.is_vote(),
    }
}
