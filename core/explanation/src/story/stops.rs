//! Where the app's steps stop.
//!
//! With a Raft log, a step by [`StepKind::Change`] also stops when an acknowledgement arrives or a vote is refused. A cause
//! shares its stop with its immediate effect, except that a leader commits a write at one stop and applies it at the next.

use std::mem::take;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, Run, SeekError, StepBy, StepKind, StepMatcher, Trace};
use glassraft_world::raft_log::Subject;
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent};

use super::acknowledgements::beginning_with;
use super::instant::node_event;

/// The last event of the next step after the first `events` events; `None` if there is none yet.
///
/// # Errors
/// Events in between were dropped, or there are fewer than `events` events.
pub fn next_stop(run: &Run, by: StepBy, events: u64) -> Result<Option<EventId>, SeekError> {
    if !has_own_stops(run, by) || events < run.trace().dropped() {
        return run.next_step_end(by, events);
    }
    let frame = run.frame_after(run.trace().trigger(EventId(events)).0)?;
    Ok(stops(run.trace(), frame, u64::MAX).find(|id| id.0 >= events))
}

/// The last event of the latest step that has ended among the first `events - 1` events; `None` if there is none.
///
/// # Errors
/// Events in between were dropped, or there are fewer than `events` events.
pub fn previous_stop(run: &Run, by: StepBy, events: u64) -> Result<Option<EventId>, SeekError> {
    if !has_own_stops(run, by) || events > run.trace().len() {
        return run.previous_step_end(by, events);
    }
    let mut end = events.saturating_sub(1);
    while end > 0 {
        let frame = run.nearest_cached_frame(end - 1);
        let start = frame.events;
        if start < run.trace().dropped() {
            return Err(SeekError::Dropped);
        }
        if let Some(last) = stops(run.trace(), frame, end).last() {
            return Ok(Some(last));
        }
        end = start;
    }
    Ok(None)
}

/// The moment at which the default step shows an event, as a number of events.
#[must_use]
pub fn stop_of(run: &Run, id: EventId) -> u64 {
    let next = next_stop(run, StepKind::Change.into(), id.0).ok().flatten();
    let own = next.filter(|end| run.trace().trigger(*end) == run.trace().trigger(id));
    own.unwrap_or(id).0 + 1
}

fn has_own_stops(run: &Run, by: StepBy) -> bool {
    by == StepKind::Change.into() && run.setup().system_kind().has_raft_log()
}

/// The stops after a frame and before the event `end`.
fn stops(trace: &Trace, frame: Frame, end: u64) -> impl Iterator<Item = EventId> {
    let later = trace.since(EventId(frame.events));
    let mut finder = Finder {
        trace,
        changes: StepMatcher::new(StepKind::Change, &frame),
        frame,
        is_due: false,
        stands_alone: false,
    };
    later
        .take_while(move |(id, _)| id.0 < end)
        .filter_map(move |(id, event)| finder.stops_after(id, event).then_some(id))
}

struct Finder<'a> {
    trace: &'a Trace,
    changes: StepMatcher,
    /// The state before the next event.
    frame: Frame,
    /// Whether something has happened since the last stop that needs one.
    is_due: bool,
    /// Whether that must not share its stop with the next change.
    stands_alone: bool,
}

impl Finder<'_> {
    fn stops_after(&mut self, id: EventId, event: &Event) -> bool {
        let trace = self.trace;
        let ends_change = self.changes.matches(trace, id, event);
        let commits = self.commits_request(event);
        self.is_due |= ends_change || commits || self.is_counted(event);
        self.stands_alone |= self.is_upheaval(event);
        self.frame.apply(event);
        if !self.is_due {
            return false;
        }
        let trigger = trace.trigger(id);
        let mut effects = trace
            .since(EventId(id.0 + 1))
            .map_while(|(each, later)| (trace.trigger(each) == trigger).then_some(later));
        let is_stop = if commits {
            let rest: Vec<_> = effects.map(node_event).collect();
            if rest
                .iter()
                .any(|later| matches!(later, Some(NodeEvent::Applied { .. })))
            {
                // Another stop is due when the entry has been applied.
                return true;
            }
            rest.is_empty()
        } else {
            effects.next().is_none_or(|next| {
                ends_change && (self.stands_alone || matches!(next.kind, EventKind::Stream { .. }))
            })
        };
        self.stands_alone &= !is_stop;
        is_stop && take(&mut self.is_due)
    }

    /// Whether an event matters to a count of votes or acknowledgements.
    fn is_counted(&self, event: &Event) -> bool {
        match &event.kind {
            EventKind::Sent { packet, .. } if packet.kind == MessageKind::VoteResponse => {
                packet.reject
            }
            EventKind::Delivered { packet, .. } if packet.kind.is_vote() => {
                self.frame.news(packet).is_some()
            }
            _ => beginning_with(self.trace, event, &self.frame)
                .into_iter()
                .any(|ack| self.subjects(ack.leader, ack.entries).next().is_some()),
        }
    }

    /// Whether a leader commits more than a no-op entry.
    fn commits_request(&self, event: &Event) -> bool {
        let (Some(NodeEvent::Committed { index }), Some(node)) =
            (node_event(event), self.frame.node(event.node()))
        else {
            return false;
        };
        let mut subjects = self.subjects(node.node, node.commit + 1..=*index);
        node.role() == Some(Role::Leader)
            && subjects.any(|subject| !matches!(subject, Subject::Empty(_)))
    }

    /// Whether a node starts, stops, changes its role or loses entries.
    fn is_upheaval(&self, event: &Event) -> bool {
        let (Some(inner), Some(node)) = (node_event(event), self.frame.node(event.node())) else {
            return false;
        };
        match inner {
            NodeEvent::Started { .. }
            | NodeEvent::Crashed(_)
            | NodeEvent::Halted { .. }
            | NodeEvent::Restored(_) => true,
            NodeEvent::Became { role, .. } => node.role() != Some(*role),
            NodeEvent::Appended { entries } => entries
                .first()
                .is_some_and(|first| first.index() <= node.last_index()),
            _ => false,
        }
    }

    /// The subjects of a node's entries, without those that Kubernetes writes for itself.
    fn subjects(
        &self,
        node: NodeId,
        indexes: impl Iterator<Item = u64>,
    ) -> impl Iterator<Item = Subject> {
        indexes
            .filter_map(move |index| self.frame.node(node)?.entry(index))
            .map(Subject::of_entry)
            .filter(|subject| !self.frame.is_background(subject))
    }
}
