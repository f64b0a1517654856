//! The events that belong together at one instant.

use std::ops::Range;

use glassraft_run::Trace;
use glassraft_world::orders::Order;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageFault, NodeEvent, Packet, RaftMessage,
};

/// How many events are searched for the one that has led to another.
const MAX_LOOK_BACK: u64 = 8_192;

pub(super) fn node_event(event: &Event) -> Option<&NodeEvent> {
    match &event.kind {
        EventKind::Node { event: inner, .. } => Some(inner),
        _ => None,
    }
}

pub(super) fn appended(event: &Event) -> &[LogEntry] {
    match node_event(event) {
        Some(NodeEvent::Appended { entries }) => entries,
        _ => &[],
    }
}

/// The last event of the Raft step to which an event belongs.
pub(super) fn step_end(trace: &Trace, id: EventId) -> Option<(EventId, &Event)> {
    let at = trace.get(id)?.at;
    let mut instant = trace.since(id).take_while(|(_, event)| event.at == at);
    instant.find(|(_, event)| event.ends_raft_step())
}

/// The message whose arrival has set off an event.
#[must_use]
pub fn arrival(trace: &Trace, id: EventId) -> Option<RaftMessage> {
    let trigger = trace.get(trace.trigger(id))?;
    let has_arrived = matches!(trigger.kind, EventKind::Delivered { .. });
    if !has_arrived {
        return None;
    }
    trigger.message()
}

pub(super) fn action(event: &Event) -> Option<&Action> {
    match &event.kind {
        EventKind::Acted { action, .. } => Some(action),
        _ => None,
    }
}

/// The recent events before one, the last first.
pub(super) fn earlier(trace: &Trace, id: EventId) -> impl Iterator<Item = (EventId, &Event)> {
    let ids = (id.0.saturating_sub(MAX_LOOK_BACK)..id.0)
        .rev()
        .map(EventId);
    ids.map_while(|each| Some((each, trace.get(each)?)))
}

/// An event, and the later ones that the same input has set off.
pub(super) fn effects(trace: &Trace, id: EventId) -> impl Iterator<Item = &Event> {
    trace.since(id).map_while(move |(each, event)| {
        let is_input =
            event.is_first_of_step() || matches!(event.kind, EventKind::Delivered { .. });
        (each == id || !is_input).then_some(event)
    })
}

/// The messages among these [`effects`], whether they leave at once or wait for the disk.
pub(crate) fn produced(trace: &Trace, id: EventId) -> impl Iterator<Item = Packet> {
    effects(trace, id).flat_map(|event| {
        let sent = if matches!(event.kind, EventKind::Sent { .. }) {
            event.message()
        } else {
            None
        };
        sent.into_iter()
            .chain(event.waiting_messages())
            .map(|message| message.packet)
    })
}

/// Whether a stop can lie before an event. One command may change many links or nodes, with an action for each, and these
/// stay together.
pub(super) fn is_boundary(trace: &Trace, id: EventId) -> bool {
    let Some(event) = trace.get(id) else {
        return true;
    };
    let continues = |next: &Action| {
        let previous = earlier(trace, id).find(|(_, other)| other.is_first_of_step());
        previous.is_some_and(|(_, first)| {
            first.at == event.at && action(first).is_some_and(|last| is_alike(last, next))
        })
    };
    event.is_first_of_step() && !action(event).is_some_and(continues)
}

/// Whether two actions make the same change, wherever they make it.
fn is_alike(one: &Action, other: &Action) -> bool {
    match (one, other) {
        (Action::Link { change: a, .. }, Action::Link { change: b, .. }) => a == b,
        (Action::Disk { change: a, .. }, Action::Disk { change: b, .. }) => a == b,
        (Action::Options { .. }, Action::Options { .. })
        | (
            Action::Message {
                fault: MessageFault::Drop,
                ..
            },
            Action::Message {
                fault: MessageFault::Drop,
                ..
            },
        ) => true,
        _ => {
            matches!((one.order(), other.order()), (Some(Order::Timeouts(a)), Some(Order::Timeouts(b))) if a == b)
        }
    }
}

/// The events between the boundaries around an event.
pub(super) fn span(trace: &Trace, id: EventId) -> Range<u64> {
    let is_edge = |each: &u64| is_boundary(trace, EventId(*each));
    let start = (trace.dropped()..=id.0).rev().find(is_edge);
    start.unwrap_or(trace.dropped())..(id.0 + 1..trace.len()).find(is_edge).unwrap_or(trace.len())
}
