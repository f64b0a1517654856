//! The states of each node over the whole run, and events that deserve a mark.

use std::collections::VecDeque;

use crate::{Frame, NodeState};
use glassraft_base::{HaltReason, Micros, NodeId, Role};
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, share_group};

/// The maximum number of spans of a node. The oldest are dropped.
const MAX_SPANS: usize = 4_000;

/// The maximum number of marks. The oldest are dropped.
const MAX_MARKS: usize = 4_000;

/// A period in which a node's state and term did not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineSpan {
    /// The start of the period. It ends where the node's next span starts.
    pub since: Micros,
    /// The state of the node. A removed node is shown as down.
    pub state: NodeState,
    /// The term of the node.
    pub term: u64,
}

/// A period in which the network was partitioned in the same way, or not at all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineCut {
    /// The start of the period. It ends where the next one starts.
    pub since: Micros,
    /// The nodes that are separated from the node with the next number.
    pub below: Vec<NodeId>,
}

/// The reason for a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The node won an election.
    Elected {
        /// The term that the node leads.
        term: u64,
    },
    /// The node crashed.
    Crashed,
    /// The node started again.
    Restarted,
    /// The highest commit index of the cluster rose. The node was the first to know.
    Committed {
        /// The new commit index.
        index: u64,
    },
    /// The node deleted entries that conflict with the leader's log.
    Overwritten {
        /// The index of the first deleted entry.
        from: u64,
    },
    /// The node stopped by itself.
    Halted(HaltReason),
    /// A user acted on the cluster.
    Action(MarkedAction),
}

/// The kind of an action that gets a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkedAction {
    /// A process was paused.
    Paused,
    /// A paused process was resumed.
    Resumed,
    /// The settings of a disk changed.
    Disk,
    /// A clock changed.
    Clock,
    /// The settings of a link changed.
    Link,
    /// The network was partitioned.
    Partition,
    /// All links were healed.
    Heal,
    /// A fault was injected into a message.
    Message,
    /// The workload changed.
    Workload,
}

impl MarkedAction {
    fn of(action: &Action) -> Option<Self> {
        match action {
            Action::Pause { .. } => Some(Self::Paused),
            Action::Resume { .. } => Some(Self::Resumed),
            Action::Disk { .. } => Some(Self::Disk),
            Action::Clock { .. } => Some(Self::Clock),
            Action::Link { .. } => Some(Self::Link),
            Action::Partition { .. } => Some(Self::Partition),
            Action::Heal => Some(Self::Heal),
            Action::Message { .. } => Some(Self::Message),
            Action::Workload { .. } => Some(Self::Workload),
            _ => None,
        }
    }
}

/// An event that deserves a mark on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineMark {
    pub event: EventId,
    /// The time of the event.
    pub at: Micros,
    /// The node of the event.
    pub node: NodeId,
    /// The reason for the mark.
    pub kind: MarkKind,
}

/// The history of a run at a glance.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The spans of each node, oldest first.
    pub spans: Vec<VecDeque<TimelineSpan>>,
    /// The marks of all nodes, oldest first.
    pub marks: VecDeque<TimelineMark>,
    /// The partitions of the network, oldest first.
    pub cuts: VecDeque<TimelineCut>,
    /// The highest commit index of any node.
    commit: u64,
}

impl Timeline {
    /// The timeline of a cluster that has not started.
    #[must_use]
    pub fn new(nodes: u8) -> Self {
        Self {
            spans: vec![VecDeque::new(); usize::from(nodes)],
            marks: VecDeque::new(),
            cuts: VecDeque::new(),
            commit: 0,
        }
    }

    /// Adds the next event. `before` is the state before it.
    pub fn apply(&mut self, event: &Event, before: &Frame) {
        let kind = match &event.kind {
            EventKind::Node { node, event: inner } => {
                self.apply_node_event(event.at, *node, inner, before)
            }
            EventKind::Acted { node, action } => self.apply_action(event.at, *node, action, before),
            _ => None,
        };
        // Nobody is elected and nothing crashes when the nodes start from a table.
        let is_loaded = before.loaded_at().is_some() && event.cause() == before.loaded_at();
        if !is_loaded && let Some(kind) = kind {
            if self.marks.len() == MAX_MARKS {
                self.marks.pop_front();
            }
            self.marks.push_back(TimelineMark {
                event: EventId(before.events),
                at: event.at,
                node: event.node(),
                kind,
            });
        }
    }

    /// Returns the mark that the event deserves.
    fn apply_node_event(
        &mut self,
        at: Micros,
        node: NodeId,
        event: &NodeEvent,
        before: &Frame,
    ) -> Option<MarkKind> {
        match event {
            NodeEvent::Started { term, .. } => {
                let is_restart = !self.spans_mut(node).is_empty();
                self.start_span(at, node, NodeState::Up(Role::Follower), *term);
                is_restart.then_some(MarkKind::Restarted)
            }
            NodeEvent::Crashed(durable) => {
                self.start_span(at, node, NodeState::Down, durable.term);
                // A node that halts crashes in the same instant. One mark is enough.
                let has_halted = self.marks.back().is_some_and(|mark| {
                    (mark.at, mark.node) == (at, node) && matches!(mark.kind, MarkKind::Halted(_))
                });
                (!has_halted).then_some(MarkKind::Crashed)
            }
            NodeEvent::Halted { reason } => {
                let term = self.spans_mut(node).back().map_or(0, |span| span.term);
                self.start_span(at, node, NodeState::Down, term);
                Some(MarkKind::Halted(*reason))
            }
            NodeEvent::Became { role, term, .. } => {
                let is_new = self.start_span(at, node, NodeState::Up(*role), *term);
                let is_elected = is_new && *role == Role::Leader;
                is_elected.then_some(MarkKind::Elected { term: *term })
            }
            NodeEvent::Committed { index } if *index > self.commit => {
                self.commit = *index;
                Some(MarkKind::Committed { index: *index })
            }
            NodeEvent::Appended { entries } => {
                let from = entries.first()?.index();
                let last = before.node(node)?.last_index();
                (from <= last).then_some(MarkKind::Overwritten { from })
            }
            NodeEvent::LogReset { before: kept } => {
                let last = before.node(node)?.last_index();
                let from = kept + 1;
                (from <= last).then_some(MarkKind::Overwritten { from })
            }
            _ => None,
        }
    }

    /// Returns the mark that the action deserves.
    fn apply_action(
        &mut self,
        at: Micros,
        node: NodeId,
        action: &Action,
        before: &Frame,
    ) -> Option<MarkKind> {
        match action {
            Action::Partition { groups } => {
                let nodes = u8::try_from(before.nodes.len()).unwrap_or(u8::MAX);
                self.start_cut(at, separated(nodes, groups));
            }
            Action::Heal => self.start_cut(at, Vec::new()),
            _ => {}
        }
        let action = MarkedAction::of(action)?;
        if let Some(&TimelineSpan { state, term, .. }) = self.spans_mut(node).back() {
            let state = match (action, state) {
                (MarkedAction::Paused, NodeState::Up(role)) => NodeState::Paused(role),
                (MarkedAction::Resumed, NodeState::Paused(role)) => NodeState::Up(role),
                _ => return Some(MarkKind::Action(action)),
            };
            self.start_span(at, node, state, term);
        }
        Some(MarkKind::Action(action))
    }

    fn start_cut(&mut self, since: Micros, below: Vec<NodeId>) {
        if self.cuts.len() == MAX_MARKS {
            self.cuts.pop_front();
        }
        self.cuts.push_back(TimelineCut { since, below });
    }

    /// The spans of a node, which may have joined just now.
    fn spans_mut(&mut self, node: NodeId) -> &mut VecDeque<TimelineSpan> {
        if node.index() >= self.spans.len() {
            self.spans.resize(node.index() + 1, VecDeque::new());
        }
        &mut self.spans[node.index()]
    }

    /// Starts a span, unless the last one has the same state and term. Returns whether it did.
    fn start_span(&mut self, since: Micros, node: NodeId, state: NodeState, term: u64) -> bool {
        let spans = self.spans_mut(node);
        // A span without duration is not visible.
        if spans.back().is_some_and(|span| span.since == since) {
            spans.pop_back();
        }
        let last = spans.back().map(|span| (span.state, span.term));
        if last == Some((state, term)) {
            return false;
        }
        if spans.len() == MAX_SPANS {
            spans.pop_front();
        }
        spans.push_back(TimelineSpan { since, state, term });
        true
    }
}

/// The nodes that share no group with the node of the next number.
fn separated(nodes: u8, groups: &[Vec<NodeId>]) -> Vec<NodeId> {
    let pairs = NodeId::first(nodes).zip(NodeId::first(nodes).skip(1));
    let is_apart = |(node, next): &(NodeId, NodeId)| !share_group(groups, *node, *next);
    pairs.filter(is_apart).map(|(node, _)| node).collect()
}
