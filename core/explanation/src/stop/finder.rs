//! Where the app's steps stop.
//!
//! A step by [`StepKind::Change`] stops after every change that the picture shows, and after every decision
//! that a story tells, even one that changes nothing. The exception is a follower that receives a new entry, which shares the
//! stop at which it has stored that entry, unless the user has slowed its disk. A step by [`StepBy::Raft`] stops at the arrival instead,
//! and at every other step of Raft.

use std::iter::from_fn;
use std::mem::take;

use glassraft_base::Micros;
use glassraft_run::{
    Frame, NodeFrame, Run, SEARCH_LIMIT_US, SeekError, StepBy, StepKind, StepMatcher, Trace,
};
use glassraft_world::raft_log::Subject;
use glassraft_world::{
    Event, EventId, EventKind, LossReason, MessageKind, NodeEvent, Note, Packet, ProgramEvent,
    SystemKind,
};

use super::acknowledgements::beginning_with;
use super::instant::{arrival, earlier, effects, is_boundary, node_event, produced, span};
use super::other_systems::{is_repetition, is_told};
use super::reads::ReadStep;
use super::tampered_message::Tampered;
use crate::fact::{Fact, milestones};
use crate::quorum::reaches;

/// How far a step looks ahead for a timer or a message that is due, in µs.
pub const MAX_WAIT_US: Micros = 120_000_000;

/// The last event of the next step after the first `events` events; `None` if there is none yet.
///
/// # Errors
/// Events in between were dropped, or there are fewer than `events` events.
pub fn next_stop(run: &Run, by: StepBy, events: u64) -> Result<Option<EventId>, SeekError> {
    if !has_own_stops(run, by) || events < run.trace().dropped() {
        return run.next_step_end(by, events);
    }
    let frame = run.frame_after(span(run.trace(), EventId(events)).start)?;
    Ok(stops(run.trace(), by, frame, u64::MAX).find(|id| id.0 >= events))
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
        let cached = run.nearest_cached_frame(end - 1).events;
        if cached < run.trace().dropped() {
            return Err(SeekError::Dropped);
        }
        // A frame may have been cached in the middle of a step.
        let start = span(run.trace(), EventId(cached)).start;
        let frame = run.frame_after(start)?;
        if let Some(last) = stops(run.trace(), by, frame, end).last() {
            return Ok(Some(last));
        }
        end = start;
    }
    Ok(None)
}

/// The time up to which a step looks for a stop: beyond every timer that runs and every message that is under way.
#[must_use]
pub fn horizon(run: &Run) -> Micros {
    let frame = run.frame();
    let now = run.now();
    let elections = frame
        .nodes
        .iter()
        .filter_map(|node| Some(frame.timer(node)?.expires_at));
    let leases = frame
        .nodes
        .iter()
        .flat_map(|node| node.lease_timers.iter())
        .map(|(_, timer)| timer.expires_at);
    let arrivals = frame
        .in_flight
        .iter()
        .filter_map(|flight| flight.arrives_at);
    let due = elections
        .chain(leases)
        .chain(arrivals)
        .filter(|at| *at <= now + MAX_WAIT_US);
    due.fold(now, Micros::max) + SEARCH_LIMIT_US
}

/// The moment at which the default step shows an event, as a number of events.
#[must_use]
pub fn stop_of(run: &Run, id: EventId) -> u64 {
    if has_own_stops(run, StepKind::Change.into()) && id.0 >= run.trace().dropped() {
        return span(run.trace(), id).end;
    }
    let next = next_stop(run, StepKind::Change.into(), id.0).ok().flatten();
    let own = next.filter(|end| run.trace().trigger(*end) == run.trace().trigger(id));
    own.unwrap_or(id).0 + 1
}

/// Whether the app's stops differ from the steps of the console.
#[must_use]
pub fn has_own_stops(run: &Run, by: StepBy) -> bool {
    let system = run.setup().system;
    match by {
        StepBy::Kind(StepKind::Change) => system != SystemKind::Maelstrom,
        StepBy::Raft => system.has_raft_log(),
        _ => false,
    }
}

/// The stops after a frame and before the event `end`.
pub(super) fn stops(
    trace: &Trace,
    by: StepBy,
    frame: Frame,
    end: u64,
) -> impl Iterator<Item = EventId> {
    let mut finder = Finder::new(by, frame);
    from_fn(move || finder.next(trace, end))
}

/// Finds one stop after another in a trace, which may grow meanwhile.
pub struct Finder {
    by: StepBy,
    changes: StepMatcher,
    /// The state before the next event.
    frame: Frame,
    /// Whether the events since the last boundary need a stop.
    is_due: bool,
    /// Whether the events since the last boundary have begun with the end of a disk write.
    is_disk_write: bool,
}

impl Finder {
    /// Begins after this frame.
    #[must_use]
    pub fn new(by: StepBy, frame: Frame) -> Self {
        Self {
            by,
            changes: StepMatcher::new(StepKind::Change, &frame),
            frame,
            is_due: false,
            is_disk_write: false,
        }
    }

    /// The last event of the next stop before the event `end`.
    pub fn next(&mut self, trace: &Trace, end: u64) -> Option<EventId> {
        let mut later = trace
            .since(EventId(self.frame.events))
            .take_while(|(id, _)| id.0 < end);
        later.find_map(|(id, event)| self.stops_after(trace, id, event).then_some(id))
    }

    fn stops_after(&mut self, trace: &Trace, id: EventId, event: &Event) -> bool {
        let inner = node_event(event);
        if event.is_first_of_step() {
            self.is_disk_write = matches!(inner, Some(NodeEvent::Synced { .. }));
        }
        let is_change = !matches!(inner, Some(NodeEvent::ServesClients(true)))
            && self.changes.observe(trace, event)
            && !repeats_redirection(trace, id, event);
        let is_news = milestones(event).any(|(_, reached)| is_told(reached))
            || if trace.system().has_raft_log() {
                is_change || self.is_told(trace, id, event)
            } else {
                is_change && !is_repetition(event)
            };
        self.is_due |= match self.by {
            StepBy::Raft => is_news && !self.is_disk_write || trace.raft_step_ending(id).is_some(),
            _ => is_news,
        };
        self.frame.apply(event);
        self.is_due && is_boundary(trace, EventId(id.0 + 1)) && take(&mut self.is_due)
    }

    /// Whether an event needs a stop, although the console's steps pass over it.
    fn is_told(&self, trace: &Trace, id: EventId, event: &Event) -> bool {
        let frame = &self.frame;
        let Some(node) = frame.node(event.node()) else {
            return false;
        };
        let is_told = match &event.kind {
            EventKind::Node { event: inner, .. } => changes_node(trace, id, inner, node),
            EventKind::Delivered { packet, .. } => {
                packet.label == 0 && self.needs_decision(trace, id, packet)
            }
            EventKind::Sent { packet, .. } => {
                let is_vote = packet.kind == MessageKind::VoteResponse
                    && packet.label == 0
                    && !packet.reject
                    && frame.changed_rules().is_empty();
                (is_vote || packet.kind == MessageKind::Snapshot)
                    && reaches(frame, packet.from, packet.to)
            }
            EventKind::Lost {
                packet,
                reason: LossReason::Chance,
                ..
            } => packet.label == 0 && !frame.is_heartbeat(packet) && frame.news(packet).is_some(),
            _ => false,
        };
        let acknowledged = beginning_with(trace, event, frame)
            .into_iter()
            .flat_map(|ack| ack.entries);
        let mut entries = acknowledged.filter_map(|index| node.entry(index));
        is_told
            || Tampered::of(trace, event, frame).is_some()
            || entries.any(|entry| !frame.is_background(&Subject::of_entry(entry)))
            || !ReadStep::beginning_with(trace, event, frame).is_empty()
    }

    fn needs_decision(&self, trace: &Trace, id: EventId, packet: &Packet) -> bool {
        match packet.kind {
            MessageKind::VoteRequest | MessageKind::PreVoteRequest => true,
            MessageKind::PreVoteResponse => !packet.reject && self.frame.news(packet).is_some(),
            MessageKind::Append => is_new_rejection(trace, id, packet, &self.frame),
            MessageKind::AppendResponse => {
                packet.reject && backs_up(trace, id, packet, &self.frame).is_some()
            }
            _ => false,
        }
    }
}

/// Whether a node rejects the AppendEntries that arrives in an event. Several may have been under way, and only the first
/// rejection tells the leader anything.
pub(crate) fn is_new_rejection(
    trace: &Trace,
    id: EventId,
    request: &Packet,
    frame: &Frame,
) -> bool {
    let Some(reply) =
        produced(trace, id).find(|reply| reply.kind == MessageKind::AppendResponse && reply.reject)
    else {
        return false;
    };
    let known = frame.progress(request.from, request.to);
    let is_awaited = known.is_some_and(|progress| progress.next_index() > request.index.into());
    let says = |of: &Packet| (of.kind, of.from, of.to, of.reject, of.index);
    is_awaited
        && frame
            .in_flight
            .iter()
            .all(|flight| says(&flight.packet) != says(&reply))
}

/// The nextIndex to which a leader goes back because of the rejection that arrives in an event.
pub(crate) fn backs_up(
    trace: &Trace,
    id: EventId,
    rejection: &Packet,
    frame: &Frame,
) -> Option<u64> {
    let was = frame.progress(rejection.to, rejection.from)?;
    let is = effects(trace, id)
        .flat_map(Event::notes)
        .find_map(|note| match note {
            Note::Progress { leader, peers, .. } if *leader == rejection.to => {
                peers.iter().find(|peer| peer.peer() == rejection.from)
            }
            _ => None,
        })?;
    (*is != was).then(|| is.next_index())
}

/// Whether a client is redirected to the same node as the last time. It keeps asking until the nodes know a new leader.
fn repeats_redirection(trace: &Trace, id: EventId, event: &Event) -> bool {
    let printed = |of: &Event| match &of.kind {
        EventKind::Program {
            id: client,
            event: ProgramEvent::Printed(output),
            ..
        } => Some((*client, output.redirection())),
        _ => None,
    };
    let Some((client, leader @ Some(_))) = printed(event) else {
        return false;
    };
    let mut outputs = earlier(trace, id).filter_map(|(_, past)| printed(past));
    outputs.find(|(of, _)| *of == client) == Some((client, leader))
}

fn changes_node(trace: &Trace, id: EventId, event: &NodeEvent, was: &NodeFrame) -> bool {
    let arrived = || arrival(trace, id).map(|message| message.packet);
    match Fact::of_node(event, was) {
        Fact::Followed { term, leader, .. } => {
            let finds_leader = leader.is_some() && was.leader.is_none();
            term != was.term || finds_leader && arrived().is_some_and(|packet| packet.entries == 0)
        }
        Fact::Appended { leads: false, .. } if was.machine.sync_latency.is_some() => true,
        // The node catches up on what was committed without it.
        Fact::Appended { .. } => arrived().is_some_and(|packet| {
            packet.kind == MessageKind::Append && u64::from(packet.commit) > was.last_index()
        }),
        Fact::Committed { leads, .. } => leads && !was.has_kubernetes(),
        Fact::Configured(configuration) => *configuration != was.configuration,
        Fact::Compacted { first, .. } => first > was.first_index,
        Fact::TimedOut => true,
        other => other.term().is_some_and(|term| term != was.term),
    }
}
