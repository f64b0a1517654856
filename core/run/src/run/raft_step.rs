//! What one node did in one step of Raft.

use std::ops::Range;
use std::rc::Rc;

use crate::events::{is_hand_made, is_notable, is_of_raft};
use crate::{Frame, NodeFrame};
use glassraft_base::{Micros, NodeId, Role, TimerKind};
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageKind, NodeEvent, Note, PeerProgress, RaftMessage,
    Ruling,
};

use super::Run;

/// For how many events a step remains the latest one, if no other follows. An idle cluster of five nodes needs about
/// 40 s for them.
pub const MAX_RAFT_LOOK_BACK: u64 = 8_192;

/// The input that a node has handled in a [`RaftStep`].
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum RaftTrigger {
    /// A message of Raft was delivered.
    Message(RaftMessage),
    /// A timer expired.
    Timeout(TimerKind),
    /// A disk write became durable.
    Synced,
    /// The leader appended entries for a client, or for its own purposes, such as an expired lease.
    Proposal,
    /// The user acted, for example by crashing the node or by starting an election.
    Action(Rc<Action>),
    /// Something outside of Raft happened. For example, Consul has learned that a connection is closed.
    Other,
}

/// What a node with a Raft log did in response to one input.
///
/// Only steps that change or decide something count:
/// - the node starts or stops, or its election or CheckQuorum timer expires;
/// - its term, role, leader, vote, log, commitIndex, lastApplied or configuration changes, or its progress for a peer;
/// - it sends or receives entries, a snapshot or the order to start an election;
/// - it receives a vote request, a vote or a rejection;
/// - it rejects a leader's message;
/// - in the paper's Raft, it works on a read-only query;
/// - it follows an order of the user, or receives a hand-made message.
///
/// So neither an idle heartbeat is a step, nor a sync that merely lets the [waiting](Self::waiting) messages leave.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RaftStep {
    /// The node that took the step.
    pub node: NodeId,
    /// The time, in µs since the run began.
    pub at: Micros,
    /// The numbers of the step's events. The end of the range is [`Frame::events`] after the step.
    pub events: Range<u64>,
    /// The input.
    pub trigger: RaftTrigger,
    /// The node before the step.
    pub before: Rc<NodeFrame>,
    /// The node after the step.
    pub after: Rc<NodeFrame>,
    /// The progress that the node tracked as a leader before the step ([`Frame::progress_of`]).
    pub progress_before: Vec<PeerProgress>,
    /// The progress that the node tracks as a leader after the step ([`Frame::progress_of`]).
    pub progress_after: Vec<PeerProgress>,
    /// The messages of Raft that left, by the order of their events. After a sync, they include those that earlier
    /// steps left waiting.
    pub sent: Vec<RaftMessage>,
    /// The messages that the step produced and that leave once the disk has synced, by ascending receiver. Responses
    /// to heartbeats are left out.
    pub waiting: Vec<RaftMessage>,
    /// The changes to the paper's Raft that were in force.
    pub changes: RuleChanges,
    /// The changes in force whose rules the node has reached, even if the correct rule would have had the same result.
    pub reached: RuleChanges,
    /// What a node of the paper's Raft has decided by sections 6 to 8.
    pub rulings: Vec<Ruling>,
    /// The entries that the node has written. A snapshot may have replaced them by the end of the step.
    pub written: Vec<LogEntry>,
}

impl RaftStep {
    /// The message that triggered the step.
    #[must_use]
    pub fn received(&self) -> Option<&RaftMessage> {
        match &self.trigger {
            RaftTrigger::Message(message) => Some(message),
            _ => None,
        }
    }

    /// The response to the message that triggered the step, whether it has left or waits for the disk; `None` if there is none.
    #[must_use]
    pub fn reply(&self) -> Option<&RaftMessage> {
        let request = self.received()?.packet;
        let answers = |kind: MessageKind| match request.kind {
            MessageKind::Append | MessageKind::Snapshot => kind == MessageKind::AppendResponse,
            // The raft crate tells the leader of an old term about the new one in a response to an append.
            MessageKind::Heartbeat => matches!(
                kind,
                MessageKind::HeartbeatResponse | MessageKind::AppendResponse
            ),
            MessageKind::VoteRequest => kind == MessageKind::VoteResponse,
            MessageKind::PreVoteRequest => kind == MessageKind::PreVoteResponse,
            _ => false,
        };
        let mut messages = self.sent.iter().chain(&self.waiting);
        messages.find(|message| message.packet.to == request.from && answers(message.packet.kind))
    }

    /// The node's progress for a peer before and after the step.
    #[must_use]
    pub fn progress(&self, peer: NodeId) -> (Option<PeerProgress>, Option<PeerProgress>) {
        let find = |all: &[PeerProgress]| all.iter().find(|one| one.peer() == peer).copied();
        (find(&self.progress_before), find(&self.progress_after))
    }
}

/// A step whose last event has not been seen.
#[derive(Clone, Debug)]
struct OpenStep {
    first: u64,
    before: Rc<NodeFrame>,
    progress_before: Vec<PeerProgress>,
    events: Vec<Event>,
}

impl OpenStep {
    fn new(node: NodeId, before: &Frame) -> Option<Self> {
        Some(Self {
            first: before.events,
            before: Rc::clone(before.node(node)?),
            progress_before: before.progress_of(node).to_vec(),
            events: Vec::new(),
        })
    }

    /// The step, if it matters and if all of its events were seen.
    fn finish(self, after: &Frame) -> Option<RaftStep> {
        let node = self.before.node;
        let is_complete = self.first + self.events.len() as u64 == after.events;
        if !is_complete || !is_notable(node, self.events.iter()) {
            return None;
        }
        Some(RaftStep {
            node,
            at: after.at,
            events: self.first..after.events,
            trigger: self.trigger(),
            after: Rc::clone(after.node(node)?),
            progress_after: after.progress_of(node).to_vec(),
            sent: self.sent(),
            waiting: self.waiting(),
            changes: after.raft_settings().broken(),
            reached: self.reached(),
            rulings: self.rulings(),
            written: self.written(),
            before: self.before,
            progress_before: self.progress_before,
        })
    }

    fn trigger(&self) -> RaftTrigger {
        let input = self.events.iter().find_map(|event| match &event.kind {
            EventKind::Delivered { packet, .. } if is_of_raft(packet) => {
                event.message().map(RaftTrigger::Message)
            }
            EventKind::Acted { action, .. } if is_hand_made(action) => None,
            EventKind::Acted { action, .. } => Some(RaftTrigger::Action(Rc::clone(action))),
            EventKind::Node { event: inner, .. } => match inner {
                NodeEvent::TimedOut(timer) => Some(RaftTrigger::Timeout(*timer)),
                NodeEvent::Synced { .. } => Some(RaftTrigger::Synced),
                // Every other input comes before the entries that it causes.
                NodeEvent::Appended { .. } if self.before.role() == Some(Role::Leader) => {
                    Some(RaftTrigger::Proposal)
                }
                NodeEvent::Became { .. } => Some(RaftTrigger::Other),
                _ => None,
            },
            _ => None,
        });
        input.unwrap_or(RaftTrigger::Other)
    }

    fn sent(&self) -> Vec<RaftMessage> {
        let mut sent = Vec::new();
        for (id, event) in (self.first..).zip(&self.events) {
            // A link that duplicates a message names the original as the cause of the copy.
            let original = event
                .cause()
                .filter(|cause| (self.first..id).contains(&cause.0));
            let cause = original.and_then(|cause| self.event(cause));
            let is_copy = cause.is_some_and(|cause| cause.message() == event.message());
            if let EventKind::Sent { packet, .. } = &event.kind
                && is_of_raft(packet)
                && packet.from == self.before.node
                && !is_copy
            {
                sent.extend(event.message());
            }
        }
        sent
    }

    fn reached(&self) -> RuleChanges {
        let notes = self.events.iter().flat_map(Event::notes);
        notes
            .filter_map(|note| match note {
                Note::Reached(position) => RuleChange::ALL.get(*position).copied(),
                _ => None,
            })
            .collect()
    }

    fn rulings(&self) -> Vec<Ruling> {
        let notes = self.events.iter().flat_map(Event::notes);
        notes
            .filter_map(|note| match note {
                Note::Ruled(_, ruling) => Some(*ruling),
                _ => None,
            })
            .collect()
    }

    fn written(&self) -> Vec<LogEntry> {
        let entries = self.events.iter().flat_map(|event| match &event.kind {
            EventKind::Node {
                event: NodeEvent::Appended { entries },
                ..
            } => &entries[..],
            _ => &[],
        });
        entries.cloned().collect()
    }

    fn event(&self, id: EventId) -> Option<&Event> {
        self.events.get(usize::try_from(id.0 - self.first).ok()?)
    }

    fn waiting(&self) -> Vec<RaftMessage> {
        let messages = self.events.iter().flat_map(Event::waiting_messages);
        let mut waiting: Vec<RaftMessage> = messages.collect();
        // The raft crate produces the messages in hash order.
        waiting.sort_by_key(|message| message.packet.to);
        waiting
    }
}

/// Follows the latest [`RaftStep`] from event to event, at a constant cost for each.
#[derive(Clone, Debug, Default)]
pub struct RaftStepTracker {
    open: Option<OpenStep>,
    latest: Option<Rc<RaftStep>>,
}

impl RaftStepTracker {
    /// The tracker after the first `events` events of a run, which may be in the middle of a step.
    #[must_use]
    pub fn at(run: &Run, events: u64) -> Self {
        Self {
            open: run.open_raft_step(events),
            latest: run.raft_step_at(events).map(Rc::new),
        }
    }

    /// Looks at the next event, with the frames before and after it. Returns whether a step has ended with it.
    pub fn observe(&mut self, event: &Event, before: &Frame, after: &Frame) -> bool {
        self.latest
            .take_if(|step| after.events.saturating_sub(step.events.end) >= MAX_RAFT_LOOK_BACK);
        if let Some(node) = event.begins_raft_step() {
            self.open = OpenStep::new(node, before);
        }
        if let Some(open) = &mut self.open {
            open.events.push(event.clone());
        }
        let ended = self.open.take_if(|_| event.ends_raft_step());
        let Some(step) = ended.and_then(|open| open.finish(after)) else {
            return false;
        };
        self.latest = Some(Rc::new(step));
        true
    }

    /// The step that [`Run::raft_step_at`] returns for this moment.
    #[must_use]
    pub fn latest(&self) -> Option<&Rc<RaftStep>> {
        self.latest.as_ref()
    }
}

impl Run {
    /// The latest [`RaftStep`] that has ended within the first `events` events; `None` if there is none among the last
    /// [`MAX_RAFT_LOOK_BACK`] of them, or if its events were dropped. It costs as much as [`Self::frame_after`], so a
    /// caller that sees every event should use a [`RaftStepTracker`].
    #[must_use]
    pub fn raft_step_at(&self, events: u64) -> Option<RaftStep> {
        let mut recent = (events.saturating_sub(MAX_RAFT_LOOK_BACK)..events).rev();
        let ids = recent.find_map(|id| self.trace.raft_step_ending(EventId(id)))?;
        let (open, mut frame) = self.raft_step_of(ids)?;
        for event in &open.events {
            frame.apply(event);
        }
        open.finish(&frame)
    }

    /// The step that has begun within the first `events` events, and has not ended.
    fn open_raft_step(&self, events: u64) -> Option<OpenStep> {
        let last = EventId(events.checked_sub(1)?);
        if self.trace.get(last)?.ends_raft_step() {
            return None;
        }
        let (first, _) = self.trace.raft_step_start(last)?;
        Some(self.raft_step_of(first.0..events)?.0)
    }

    /// The step that consists of the events `ids`, and the frame before it.
    fn raft_step_of(&self, ids: Range<u64>) -> Option<(OpenStep, Frame)> {
        let node = self.trace.get(EventId(ids.start))?.begins_raft_step()?;
        let frame = self.frame_after(ids.start).ok()?;
        let mut open = OpenStep::new(node, &frame)?;
        open.events.extend(self.trace.range(ids).cloned());
        Some((open, frame))
    }
}
