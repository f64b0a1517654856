//! The events that belong together at one instant.

use glassraft_run::{RaftStep, Run, Trace};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, RaftMessage};

pub(super) fn node_event(event: &Event) -> Option<&NodeEvent> {
    match &event.kind {
        EventKind::Node { event: inner, .. } => Some(inner),
        _ => None,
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
    trigger.message().filter(|_| has_arrived)
}

/// The Raft step that explains an event, although it may end after it. A disk write that decides nothing is explained by
/// the step that began it.
#[must_use]
pub fn step_behind(run: &Run, id: EventId) -> Option<RaftStep> {
    let trace = run.trace();
    let around = |inner: EventId| {
        let events = trace.raft_step_ending(step_end(trace, inner)?.0)?;
        events.contains(&inner.0).then_some(events)
    };
    let events = around(id).or_else(|| {
        let trigger = trace.get(trace.trigger(id))?;
        let is_sync = matches!(node_event(trigger), Some(NodeEvent::Synced { .. }));
        around(trigger.cause().filter(|_| is_sync)?)
    })?;
    run.raft_step_at(events.end)
}
