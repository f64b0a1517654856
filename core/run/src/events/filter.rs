//! Classes of events, and lists of events that match a filter.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};

use crate::systems::{is_of_program, message_name};
use glassraft_base::{NodeId, TimerKind};
use glassraft_maelstrom::line::MessageLine;
use glassraft_world::orders::Order;
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent};

use super::Trace;

/// How many types of messages a list offers for its filter.
const MAX_TYPES: usize = 64;

impl Trace {
    /// The line that a program printed to send a message.
    #[must_use]
    pub fn message_line(&self, sent: EventId) -> Option<&str> {
        let EventKind::Acted { action, .. } = &self.get(self.get(sent)?.cause()?)?.kind else {
            return None;
        };
        match &**action {
            Action::Output { line, .. } => Some(line),
            _ => None,
        }
    }

    /// The type of the message that an event sends, delivers or loses, in the words of its system or program.
    #[must_use]
    pub fn message_type(&self, id: EventId) -> Option<Cow<'static, str>> {
        let (packet, sent) = match &self.get(id)?.kind {
            EventKind::Sent { packet, .. } => (packet, id),
            EventKind::Delivered { packet, sent, .. } | EventKind::Lost { packet, sent, .. } => {
                (packet, *sent)
            }
            _ => return None,
        };
        let line = is_of_program(packet).then(|| MessageLine::parse(self.message_line(sent)?));
        let own = line
            .flatten()
            .map(|known| known.body.kind)
            .filter(|kind| !kind.is_empty());
        Some(own.map_or(message_name(packet).into(), Cow::Owned))
    }
}

/// A class of events. An event can be in two classes: a lost message is a message and a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventClass {
    /// A user's action, a crash, or a lost or rescheduled message.
    Fault,
    /// A node starts, stops, votes, or changes its role, term or leader.
    Role,
    /// A node learns that an entry is committed, or applies it.
    Commit,
    /// A client's request starts or ends, or a stream event.
    Request,
    /// A message is sent, delivered, lost or rescheduled.
    Message,
    /// A timer expires or is reset.
    Timer,
    /// A node's log, snapshot or configuration changes.
    Log,
}

impl EventClass {
    /// All classes, the most important first.
    pub const ALL: [Self; 7] = [
        Self::Fault,
        Self::Role,
        Self::Commit,
        Self::Request,
        Self::Message,
        Self::Timer,
        Self::Log,
    ];

    /// The most important class of an event.
    #[must_use]
    pub fn of(event: &Event) -> Self {
        let mut all = Self::ALL.into_iter();
        let class = all.find(|class| class.includes(event));
        class.expect("every event is in a class")
    }

    /// Whether an event is in this class.
    #[must_use]
    pub fn includes(self, event: &Event) -> bool {
        match &event.kind {
            EventKind::Sent { .. } | EventKind::Delivered { .. } => self == Self::Message,
            EventKind::Lost { .. } | EventKind::Rerouted { .. } => {
                matches!(self, Self::Message | Self::Fault)
            }
            EventKind::Acted { action, .. } => match action.order() {
                Some(Order::Load(_)) => self == Self::Log,
                _ => self == Self::Fault,
            },
            EventKind::Requested { .. }
            | EventKind::Responded { .. }
            | EventKind::Stream { .. }
            | EventKind::Program { .. } => self == Self::Request,
            EventKind::Node { event, .. } => match event {
                NodeEvent::Crashed(_) | NodeEvent::Halted { .. } => {
                    matches!(self, Self::Role | Self::Fault)
                }
                NodeEvent::Started { .. }
                | NodeEvent::ServesClients(_)
                | NodeEvent::Became { .. }
                | NodeEvent::Voted { .. }
                | NodeEvent::Logged(_) => self == Self::Role,
                NodeEvent::TimedOut(_)
                | NodeEvent::TimerReset { .. }
                | NodeEvent::LeasesTimed { .. } => self == Self::Timer,
                NodeEvent::Committed { .. } | NodeEvent::Applied { .. } => self == Self::Commit,
                NodeEvent::Appended { .. }
                | NodeEvent::Synced { .. }
                | NodeEvent::Configured { .. }
                | NodeEvent::Compacted { .. }
                | NodeEvent::Restored(_)
                | NodeEvent::LogReset { .. }
                | NodeEvent::Updated(_) => self == Self::Log,
                NodeEvent::Heard(_) | NodeEvent::Service(_) => self == Self::Message,
            },
        }
    }
}

/// Criteria for events; an event has to meet all of them. `None` admits every event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventFilter {
    /// The node of the event. Of a message, its sender or its receiver.
    pub node: Option<NodeId>,
    /// The class of the event.
    pub class: Option<EventClass>,
    /// The type of the message, as [`Trace::message_type`] has it.
    pub message: Option<Cow<'static, str>>,
}

impl EventFilter {
    /// Whether every event matches.
    #[must_use]
    pub fn is_unrestricted(&self) -> bool {
        *self == Self::default()
    }

    /// Whether an event meets all criteria.
    #[must_use]
    pub fn matches(&self, trace: &Trace, id: EventId) -> bool {
        let Some(event) = trace.get(id) else {
            return false;
        };
        let packet = match &event.kind {
            EventKind::Sent { packet, .. }
            | EventKind::Delivered { packet, .. }
            | EventKind::Lost { packet, .. } => Some(packet),
            _ => None,
        };
        let is_at = |node: NodeId| match packet {
            Some(packet) => packet.from == node || packet.to == node,
            None => event.node() == node,
        };
        self.node.is_none_or(is_at)
            && self.class.is_none_or(|class| class.includes(event))
            && (self.message.is_none() || self.message == trace.message_type(id))
    }
}

/// The events of a growing trace that match a filter.
#[derive(Clone, Debug, Default)]
pub struct FilteredEvents {
    filter: EventFilter,
    hides_heartbeats: bool,
    /// The matching events that the trace still holds. Always empty if all events
    /// match: then they are those from `dropped` to `seen`.
    ids: VecDeque<u64>,
    /// [`Trace::dropped`] at the last update.
    dropped: u64,
    /// [`Trace::len`] at the last update.
    seen: u64,
    types: BTreeSet<Cow<'static, str>>,
}

impl FilteredEvents {
    /// An empty list, to be filled by [`Self::update`].
    #[must_use]
    pub fn new(filter: EventFilter) -> Self {
        Self {
            filter,
            ..Self::default()
        }
    }

    /// Leaves out heartbeats, their responses and the resets of timers, which are most of a run's events.
    #[must_use]
    pub fn without_heartbeats(filter: EventFilter) -> Self {
        Self {
            hides_heartbeats: true,
            ..Self::new(filter)
        }
    }

    fn is_unrestricted(&self) -> bool {
        self.filter.is_unrestricted() && !self.hides_heartbeats
    }

    /// The filter that the events match.
    #[must_use]
    pub fn filter(&self) -> &EventFilter {
        &self.filter
    }

    /// The types of the messages that were sent, whatever the filter is.
    #[must_use]
    pub fn types(&self) -> &BTreeSet<Cow<'static, str>> {
        &self.types
    }

    /// Adds new events of the trace and removes dropped ones. It has to be the trace of the same
    /// run each time.
    pub fn update(&mut self, trace: &Trace) {
        self.dropped = trace.dropped();
        let is_restricted = !self.is_unrestricted();
        for (id, event) in trace.since(EventId(self.seen)) {
            if matches!(event.kind, EventKind::Sent { .. }) && self.types.len() < MAX_TYPES {
                self.types.extend(trace.message_type(id));
            }
            let is_routine = match &event.kind {
                EventKind::Sent { packet, .. } | EventKind::Delivered { packet, .. } => {
                    trace.system().is_heartbeat(packet)
                }
                EventKind::Node {
                    event: NodeEvent::TimedOut(TimerKind::Heartbeat) | NodeEvent::TimerReset { .. },
                    ..
                } => true,
                _ => false,
            };
            if is_restricted
                && !(self.hides_heartbeats && is_routine)
                && self.filter.matches(trace, id)
            {
                self.ids.push_back(id.0);
            }
        }
        while self.ids.front().is_some_and(|id| *id < self.dropped) {
            self.ids.pop_front();
        }
        self.seen = trace.len();
    }

    /// The number of matching events.
    #[must_use]
    pub fn len(&self) -> usize {
        self.count_until(self.seen)
    }

    /// Whether no event matches.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The matching event at `index`, from 0 for the oldest.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<EventId> {
        if self.is_unrestricted() {
            return (index < self.len()).then(|| EventId(self.dropped + index as u64));
        }
        self.ids.get(index).copied().map(EventId)
    }

    /// The number of matching events among the first `events` events of the run.
    #[must_use]
    pub fn count_until(&self, events: u64) -> usize {
        if self.is_unrestricted() {
            let count = events.min(self.seen).saturating_sub(self.dropped);
            return usize::try_from(count).unwrap_or(usize::MAX);
        }
        self.ids.partition_point(|id| *id < events)
    }
}
