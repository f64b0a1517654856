//! Causes and effects of an event.

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_maelstrom::line::MessageLine;
use glassraft_world::{Action, Event, EventId, EventKind, MessageKind, NodeEvent, ProgramEvent};

use super::Trace;

/// The maximum number of events in a chain of causes.
const MAX_CHAIN: usize = 1_000;

/// Why a chain of causes ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChainEnd {
    /// The last event is a user's action or a client's request.
    Action,
    /// A timer expired, and the last event started it. The chain stops here because it would
    /// otherwise lead from timer to timer back to the start of the run.
    Timer,
    /// The last event has no cause: the run started with it.
    Beginning,
    /// The last event was dropped from the trace.
    Dropped,
    /// The chain is longer than 1 000 events and was cut.
    TooLong,
}

/// An event and the chain of events that led to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Causes {
    /// The event itself, its cause, the cause of that, and so on.
    pub events: Vec<EventId>,
    /// Why the chain ends.
    pub end: ChainEnd,
}

impl Trace {
    /// The causes of an event; `None` if the trace does not hold the event.
    ///
    /// An election timer expires because messages did *not* come. So the cause of its expiry is the
    /// event that silenced the leader, for example its crash, if there is one.
    #[must_use]
    pub fn causes(&self, id: EventId) -> Option<Causes> {
        let mut event = self.get(id)?;
        let mut events = vec![id];
        let end = loop {
            let heard = self.heard_before(events[events.len() - 1]);
            if heard.is_none() && is_external(event) {
                break ChainEnd::Action;
            }
            let Some(mut cause_id) = heard.or(event.cause()) else {
                break ChainEnd::Beginning;
            };
            if events.len() == MAX_CHAIN {
                break ChainEnd::TooLong;
            }
            // A timer can also expire because a user moved the node's clock forward. Then the
            // cause is that action.
            let has_expired = is_timeout(event) && self.get(cause_id).is_some_and(starts_timer);
            let reason = if has_expired {
                self.reason_of_timeout(events[events.len() - 1], cause_id)
            } else {
                Some(cause_id)
            };
            cause_id = reason.unwrap_or(cause_id);
            events.push(cause_id);
            let Some(cause) = self.get(cause_id) else {
                break ChainEnd::Dropped;
            };
            if reason.is_none() {
                break ChainEnd::Timer;
            }
            event = cause;
        };
        Some(Causes { events, end })
    }

    /// What a student's program had heard before it said something: the request that it answers, or else the last message.
    fn heard_before(&self, said: EventId) -> Option<EventId> {
        let EventKind::Acted { action, .. } = &self.get(said)?.kind else {
            return None;
        };
        let Action::Output { node, line, .. } = &**action else {
            return None;
        };
        let said_line = MessageLine::parse(line);
        let request = said_line.and_then(|reply| Some((reply.dest, reply.body.in_reply_to?)));
        let first = said.0.saturating_sub(MAX_SEARCHED as u64);
        let earlier = (first..said.0).rev().map(EventId);
        let mut last = None;
        for id in earlier {
            let heard = match &self.get(id).map(|event| &event.kind) {
                Some(EventKind::Node {
                    node: hearer,
                    event: NodeEvent::Heard(heard),
                }) if hearer == node => heard,
                _ => continue,
            };
            last = last.or(Some(id));
            if request.is_none() {
                break;
            }
            // Each sender has its own numbers.
            let heard = MessageLine::parse(heard);
            if heard.and_then(|asked| Some((asked.src, asked.body.msg_id?))) == request {
                return Some(id);
            }
        }
        last
    }

    /// Why a timer expired: the event that kept a leader's messages from this node, or that kept
    /// the followers' responses from this leader. If the node had no leader, why the timer started:
    /// an earlier election, or the start of the node. `None` if time alone is the reason.
    fn reason_of_timeout(&self, timeout: EventId, timer_start: EventId) -> Option<EventId> {
        let EventKind::Node {
            node,
            event: NodeEvent::TimedOut(timer),
        } = &self.get(timeout)?.kind
        else {
            return None;
        };
        let between = |from: EventId| self.since(from).take_while(move |(id, _)| *id < timeout);
        match timer {
            TimerKind::Heartbeat => None,
            TimerKind::Election => {
                let (sent, leader) = match &self.get(self.trigger(timer_start))?.kind {
                    EventKind::Delivered { sent, packet, .. } if packet.kind.is_from_leader() => {
                        (*sent, packet.from)
                    }
                    _ => return Some(timer_start),
                };
                let mut later = between(sent);
                let silencing = later.find(|(_, event)| silences(event, leader, *node));
                silencing.map(|(id, _)| id)
            }
            TimerKind::CheckQuorum => {
                let faults = between(timer_start).filter(|(_, event)| isolates(event, *node));
                faults.last().map(|(id, _)| id)
            }
        }
    }

    /// The event that set off another one at the same instant: a message that arrived, a timer
    /// that expired, a disk write that ended, a request or an action. It can be the event itself.
    #[must_use]
    pub fn trigger(&self, id: EventId) -> EventId {
        let mut trigger = id;
        while let Some(event) = self.get(trigger)
            && !matches!(event.kind, EventKind::Delivered { .. })
            && let Some(cause) = event.cause()
            && self.get(cause).is_some_and(|cause| cause.at == event.at)
        {
            trigger = cause;
        }
        trigger
    }

    /// The events directly caused by an event, oldest first, and whether there are more than
    /// `limit`. Scans all later events.
    #[must_use]
    pub fn effects(&self, id: EventId, limit: usize) -> (Vec<EventId>, bool) {
        let later = self.since(EventId(id.0.saturating_add(1)));
        let mut effects: Vec<EventId> = later
            .filter(|(_, event)| event.cause() == Some(id))
            .map(|(effect, _)| effect)
            .take(limit.saturating_add(1))
            .collect();
        let has_more = effects.len() > limit;
        effects.truncate(limit);
        (effects, has_more)
    }
}

/// How many events are searched for the acknowledgements of an entry.
const MAX_SEARCHED: usize = 10_000;

impl Trace {
    /// The nodes that a leader counted when it committed an entry: those whose acknowledgements had
    /// arrived, and the leader itself if its own disk had the entry. Empty if the event is no such commit.
    #[must_use]
    pub fn acknowledgements(&self, commit: EventId) -> Vec<NodeId> {
        let Some(EventKind::Node {
            node: leader,
            event: NodeEvent::Committed { index },
        }) = self.get(commit).map(|event| &event.kind)
        else {
            return Vec::new();
        };
        let first = EventId(commit.0.saturating_sub(MAX_SEARCHED as u64));
        let earlier = self.since(first).take_while(|(id, _)| *id < commit);
        let mut counted: Vec<NodeId> = Vec::new();
        for (_, event) in earlier {
            let from = match &event.kind {
                EventKind::Node { node, event } if node == leader => match event {
                    NodeEvent::Synced { through } if through >= index => *node,
                    // Earlier acknowledgements were about other entries.
                    NodeEvent::Appended { entries }
                        if entries.iter().any(|entry| entry.index() == *index) =>
                    {
                        counted.clear();
                        continue;
                    }
                    _ => continue,
                },
                EventKind::Delivered { packet, .. }
                    if packet.to == *leader
                        && packet.kind == MessageKind::AppendResponse
                        && !packet.reject
                        && u64::from(packet.index) >= *index =>
                {
                    packet.from
                }
                _ => continue,
            };
            if !counted.contains(&from) {
                counted.push(from);
            }
        }
        counted.sort();
        counted
    }
}

/// Whether a node hears no more from its leader because of this event.
fn silences(event: &Event, leader: NodeId, node: NodeId) -> bool {
    match &event.kind {
        EventKind::Node { node: at, event } => {
            let has_stopped = match event {
                NodeEvent::Crashed(_) | NodeEvent::Halted { .. } => true,
                NodeEvent::Became { role, .. } => *role != Role::Leader,
                _ => false,
            };
            *at == leader && has_stopped
        }
        EventKind::Acted { action, .. } => {
            **action == Action::Pause { node: leader } || action.cuts(leader, node)
        }
        EventKind::Lost { packet, .. } => (packet.from, packet.to) == (leader, node),
        _ => false,
    }
}

/// Whether a leader hears no more from another node because of this action.
fn isolates(event: &Event, leader: NodeId) -> bool {
    let EventKind::Acted { action, .. } = &event.kind else {
        return false;
    };
    match &**action {
        Action::Crash { node } | Action::Pause { node } => *node != leader,
        Action::Partition { groups } => {
            let mut nodes = groups.iter().flatten();
            nodes.any(|node| action.cuts(*node, leader))
        }
        Action::Link { from, to, .. } => action.cuts(*from, *to) && [*from, *to].contains(&leader),
        _ => false,
    }
}

/// Whether a user or a client caused the event. Stream events without a cause are theirs, too.
fn is_external(event: &Event) -> bool {
    match event.kind {
        EventKind::Acted { .. }
        | EventKind::Requested { .. }
        | EventKind::Program {
            event: ProgramEvent::Typed(_),
            ..
        } => true,
        EventKind::Stream { .. } | EventKind::Program { .. } => event.cause().is_none(),
        _ => false,
    }
}

fn is_timeout(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Node {
            event: NodeEvent::TimedOut(_),
            ..
        }
    )
}

fn starts_timer(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Node {
            event: NodeEvent::TimerReset { .. } | NodeEvent::Became { .. },
            ..
        }
    )
}
