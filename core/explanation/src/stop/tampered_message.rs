//! What becomes of a message that the user has duplicated or delayed.

use glassraft_run::{Frame, Trace};
use glassraft_world::{Action, Event, EventId, EventKind, MessageKind, Note, Packet, SystemKind};

use super::acknowledgements::beginning_with;
use super::instant::{action, effects};
use super::reads::ReadStep;
use crate::fact::Fact;

/// The arrival or loss of a message that the user has duplicated or delayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tampered {
    pub packet: Packet,
    /// Whether the message is a duplicate. Otherwise it was delayed, or held and then released.
    pub is_copy: bool,
    pub effect: Effect,
}

/// What a message does at its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The message never arrives.
    Lost,
    /// TCP discards the message, because another copy of the same request has arrived.
    Discarded,
    /// The message changes no role, vote, log or count.
    Nothing,
    /// The message changes nothing, because it is a vote or an acknowledgement whose sender the receiver has already counted.
    AlreadyCounted,
    /// The message changes nothing, because the receiver is in a later term.
    Outdated,
    /// The message is handled like any other.
    Usual,
}

impl Tampered {
    /// The message that arrives or is lost in an event, which is the next one after `before`.
    #[must_use]
    pub fn of(trace: &Trace, event: &Event, before: &Frame) -> Option<Self> {
        let (EventKind::Delivered { sent, packet, .. } | EventKind::Lost { sent, packet, .. }) =
            event.kind
        else {
            return None;
        };
        // The other systems have connections, which hold up messages by themselves.
        if !matches!(trace.system(), SystemKind::Etcd | SystemKind::Raft) {
            return None;
        }
        let flight = before.in_flight.get(sent)?;
        let is_by_user = || {
            matches!(
                trace
                    .get(sent)
                    .and_then(|own| action(trace.get(own.cause()?)?)),
                Some(Action::Message { .. })
            )
        };
        // Of two copies, the later one is the duplicate, whichever was sent first.
        let is_copy = flight.is_copy && is_by_user() || is_discarded(event);
        (is_copy || flight.is_delayed || flight.arrives_at.is_none()).then(|| Self {
            packet,
            is_copy,
            effect: effect(trace, event, &packet, before),
        })
    }
}

fn is_discarded(event: &Event) -> bool {
    event
        .notes()
        .iter()
        .any(|note| matches!(note, Note::Discarded))
}

fn effect(trace: &Trace, event: &Event, packet: &Packet, before: &Frame) -> Effect {
    let (EventKind::Delivered { .. }, Some(receiver)) = (&event.kind, before.node(packet.to))
    else {
        return Effect::Lost;
    };
    if is_discarded(event) {
        return Effect::Discarded;
    }
    let mut after = before.clone();
    after.apply(event);
    let is_change = |later: &Event| {
        Fact::of(trace.system(), later, before).changes_node()
            || packet.reject
                && later
                    .notes()
                    .iter()
                    .any(|note| matches!(note, Note::Progress { .. }))
    };
    if effects(trace, EventId(before.events)).any(is_change)
        || after.nodes[packet.to.index()].votes != receiver.votes
        || !beginning_with(trace, event, before).is_empty()
        || !ReadStep::beginning_with(trace, event, before).is_empty()
    {
        return Effect::Usual;
    }
    if (1..receiver.term).contains(&packet.term.into()) {
        return Effect::Outdated;
    }
    let is_counted = match packet.kind {
        _ if packet.reject || u64::from(packet.term) != receiver.term => false,
        MessageKind::AppendResponse => before.progress(packet.to, packet.from).is_some(),
        MessageKind::VoteResponse => receiver.votes.contains(&packet.from),
        _ => false,
    };
    if is_counted {
        Effect::AlreadyCounted
    } else {
        Effect::Nothing
    }
}
