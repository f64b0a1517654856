//! The kinds of events to step to.

use crate::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent, Packet};

use super::changes::{KnownNode, is_change};
use super::kubernetes_work::OwnWork;

/// The kind of event to step to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepKind {
    /// Any event.
    Event,
    /// A node sends messages or handles one, or one is lost. What the node does at once belongs to
    /// the same step, and so do all messages of a broadcast. Heartbeats do not count, nor do
    /// messages that repeat what was said: an idle cluster sends nothing else.
    #[default]
    Message,
    /// A node changes its role, starts or stops.
    Role,
    /// The highest commit index of the cluster rises.
    Commit,
    /// A client's request starts or ends, or a stream event.
    Request,
    /// Something that a picture of the cluster shows has changed: a log, a catalog, a role, a vote or a
    /// count. Messages that leave at that instant belong to the same step. What happens at one instant has
    /// several steps: the leader commits an entry, applies it, and its client hears OK. What Kubernetes does for itself
    /// does not count.
    Change,
}

/// What to step by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StepBy {
    /// Events of a kind.
    Kind(StepKind),
    /// The [steps of Raft](crate::RaftStep) that change or decide something. Only the systems with a Raft log have them.
    Raft,
}

impl StepBy {
    /// The kind of events to step by; `None` for the steps of Raft.
    #[must_use]
    pub fn kind(self) -> Option<StepKind> {
        match self {
            Self::Kind(kind) => Some(kind),
            Self::Raft => None,
        }
    }
}

impl From<StepKind> for StepBy {
    fn from(kind: StepKind) -> Self {
        Self::Kind(kind)
    }
}

/// Tells whether an event is of a kind. It has to be shown every event, because a change of role
/// or commit index depends on the state before.
#[derive(Clone, Debug)]
pub struct StepMatcher {
    kind: StepKind,
    /// What is known of each node, by [`NodeId::index`](glassraft_base::NodeId::index).
    nodes: Vec<KnownNode>,
    own_work: OwnWork,
    /// Whether a change was seen whose step has not ended.
    has_changed: bool,
}

impl StepMatcher {
    /// Begins to look for a step of this kind after a frame.
    pub fn new(kind: StepKind, frame: &Frame) -> Self {
        Self {
            kind,
            nodes: frame.nodes.iter().map(|node| KnownNode::of(node)).collect(),
            own_work: match kind {
                StepKind::Change => OwnWork::after(frame),
                _ => OwnWork::default(),
            },
            has_changed: false,
        }
    }

    /// Whether the next event is the last one of a step of this kind.
    pub fn matches(&mut self, trace: &Trace, id: EventId, event: &Event) -> bool {
        match self.kind {
            StepKind::Event => true,
            StepKind::Message => ends_message_step(trace, id),
            StepKind::Request => matches!(
                event.kind,
                EventKind::Requested { .. }
                    | EventKind::Responded { .. }
                    | EventKind::Stream { .. }
                    | EventKind::Program { .. }
            ),
            StepKind::Change => self.ends_change(trace, id, event),
            StepKind::Role | StepKind::Commit => {
                let EventKind::Node { node, event } = &event.kind else {
                    return false;
                };
                let max_commit = self.max_commit();
                let known = self.known_mut(node.index());
                let role_before = known.role;
                known.apply(event);
                let role = known.role;
                if self.kind == StepKind::Role {
                    return role != role_before;
                }
                matches!(event, NodeEvent::Committed { index } if *index > max_commit)
            }
        }
    }

    /// Whether this event ends the step that began with the last change. It does unless the next event has the same trigger and is not
    /// a change itself.
    fn ends_change(&mut self, trace: &Trace, id: EventId, event: &Event) -> bool {
        self.has_changed |= self.observe(trace, event);
        if !self.has_changed {
            return false;
        }
        let next = EventId(id.0 + 1);
        let belongs = trace.get(next).is_some_and(|following| {
            trace.trigger(next) == trace.trigger(id) && !self.is_change(trace, following)
        });
        self.has_changed = belongs;
        !belongs
    }

    /// Takes in the next event, and returns whether it is a change, wherever its step ends.
    pub fn observe(&mut self, trace: &Trace, event: &Event) -> bool {
        let has_changed = self.is_change(trace, event);
        self.own_work.observe(event);
        if let EventKind::Node { node, event } = &event.kind {
            self.known_mut(node.index()).apply(event);
        }
        has_changed
    }

    fn is_change(&self, trace: &Trace, event: &Event) -> bool {
        is_change(trace, event, &self.nodes) && !self.own_work.covers(event, &self.nodes)
    }

    fn max_commit(&self) -> u64 {
        let commits = self.nodes.iter().map(|node| node.commit);
        commits.max().unwrap_or(0)
    }

    fn known_mut(&mut self, node: usize) -> &mut KnownNode {
        if node >= self.nodes.len() {
            self.nodes.resize(node + 1, KnownNode::default());
        }
        &mut self.nodes[node]
    }
}

/// Whether an event is the last one that its trigger set off, and one of these is a message.
fn ends_message_step(trace: &Trace, id: EventId) -> bool {
    let trigger = trace.trigger(id);
    let next = EventId(id.0 + 1);
    if trace.get(next).is_some() && trace.trigger(next) == trigger {
        return false;
    }
    // The messages that a resumed node handles are steps of their own, between the events of its resumption.
    let earlier = (trigger.0..=id.0).rev().map(EventId);
    let mut step = earlier.take_while(|each| trace.trigger(*each) == trigger);
    step.any(|each| {
        trace
            .get(each)
            .is_some_and(|event| is_new_message(trace, each, event))
    })
}

/// Whether a message arrives, is lost, or is sent. Responses count when they arrive.
fn is_new_message(trace: &Trace, id: EventId, event: &Event) -> bool {
    match &event.kind {
        EventKind::Sent { packet, .. } => {
            !packet.kind.is_response() && !is_repetition(trace, id, packet)
        }
        EventKind::Delivered { sent, packet, .. } | EventKind::Lost { sent, packet, .. } => {
            !is_repetition(trace, *sent, packet)
        }
        _ => false,
    }
}

/// Whether a message tells its receiver nothing new: a heartbeat, the empty append with which a
/// leader answers the response to a heartbeat while entries are under way, or the response to an
/// empty append.
fn is_repetition(trace: &Trace, sent: EventId, packet: &Packet) -> bool {
    let before = sent.0.checked_sub(1).and_then(|id| trace.get(EventId(id)));
    let is_same = |event: &Event| matches!(&event.kind, EventKind::Sent { packet: other, .. } if other == packet);
    if trace.system().is_heartbeat(packet) || before.is_some_and(is_same) {
        return true;
    }
    let trigger = trace.get(trace.trigger(sent));
    let Some(EventKind::Delivered {
        packet: answered, ..
    }) = trigger.map(|event| &event.kind)
    else {
        return false;
    };
    match packet.kind {
        MessageKind::Append => packet.entries == 0 && answered.kind.is_heartbeat(),
        MessageKind::AppendResponse => !packet.reject && answered.entries == 0,
        _ => false,
    }
}
