//! How fast a run plays.
//!
//! Replication takes some ten milliseconds, and a timeout a second or more, so a class can follow neither in real time. The user
//! therefore chooses for how long a message flies on the screen (`flight_ms`). The run is that slow while a message tells its receiver
//! something new, and faster while all nodes wait.
//!
//! A *pace* is the virtual time that passes per unit of real time, so 1 is real time. [`of_frame`] derives it from the present state
//! of the cluster. For a run that is recorded already, [`Pace`] can look ahead instead.

use std::rc::Rc;

use glassraft_base::{Micros, Role, TimerKind};
use glassraft_explanation::quorum::{has_quorum, reaches};
use glassraft_run::{Frame, InFlightMessage, NodeFrame, Trace};
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Packet, Setup, SystemKind};

pub(crate) const US_PER_MS: f64 = 1_000.0;

/// The longest wait for a timer, in ms of real time.
const LONGEST_WAIT_MS: f64 = 2_000.0;

/// Heartbeats fly this much faster than other messages.
const HEARTBEAT_SPEEDUP: f64 = 3.0;

/// The pace at the default speed while a client, a lease or a command waits, or no node leads.
const PACE_WHILE_WAITING: f64 = 2.5;

/// The pace at the default speed while a node writes entries to its disk.
const PACE_DURING_DISK_WRITE: f64 = 0.4;

/// The pace at the default speed while only one node is shown and it notices nothing.
const PACE_WHILE_NODE_LISTENS: f64 = 0.25;

/// A request and its reply take about as long as this many messages, including a disk write.
const FLIGHTS_PER_ROUND_TRIP: f64 = 2.5;

/// The fraction of its election timeout after which a follower counts as waiting for a leader, because heartbeats come earlier.
const OVERDUE_TIMER_PROGRESS: f64 = 0.35;

/// Once its caption has been read, what is left of a wait shrinks to a third in about this much real time, in ms.
const END_OF_WAIT_MS: f64 = 400.0;

/// How often the pace doubles after a caption has been read, in the time that a message usually flies, and how far that goes.
const DOUBLINGS_PER_FLIGHT: f64 = 3.0;
const MAX_SPEEDUP: f64 = 100_000.0;

/// Notable events with at most this much time between them belong to the same busy period.
const MAX_BUSY_GAP_US: Micros = 120_000;

/// The pace at a moment of a run. `is_waited_for` says whether a command waits for time to pass.
pub(crate) fn of_frame(
    frame: &Frame,
    setup: &Setup,
    now: Micros,
    flight_ms: f64,
    is_waited_for: bool,
) -> f64 {
    if frame.workload.clients > 0 {
        // Under a workload, messages are always in flight, and no single one matters.
        return LONGEST_WAIT_MS / flight_ms;
    }
    if let Some(pace) = while_news_flies(frame, setup, now, flight_ms) {
        return pace;
    }
    let wait_speedup = LONGEST_WAIT_MS / longest_wait_ms(flight_ms);
    let running = || frame.nodes.iter().filter(|node| node.role().is_some());
    if running().any(|node| node.synced < node.last_index()) {
        return PACE_DURING_DISK_WRITE * wait_speedup;
    }
    let overdue_timeout = |node: &Rc<NodeFrame>| {
        let timer = frame.timer(node)?;
        (timer.progress(now) > OVERDUE_TIMER_PROGRESS).then(|| timer.duration())
    };
    if let Some(duration_us) = running().filter_map(overdue_timeout).min() {
        return duration_us as f64 / (longest_wait_ms(flight_ms) * US_PER_MS);
    }
    let is_leased = running().any(|node| node.lease_timers.iter().next().is_some());
    let has_leader = running().any(|node| node.role() == Some(Role::Leader));
    if is_waited_for || is_leased || !frame.requests.is_empty() || !has_leader {
        return PACE_WHILE_WAITING * wait_speedup;
    }
    // The cluster is at rest, and only heartbeats fly.
    while_flying(setup, flight_ms / HEARTBEAT_SPEEDUP)
}

/// The pace while a message in flight tells its receiver something new, or `None` if there is no such message.
pub(crate) fn while_news_flies(
    frame: &Frame,
    setup: &Setup,
    now: Micros,
    flight_ms: f64,
) -> Option<f64> {
    // The run does not slow down for a message that the user has delayed.
    let is_moving = |message: &&InFlightMessage| {
        !message.is_delayed && message.arrives_at.is_some_and(|at| at > now)
    };
    let moving = frame
        .in_flight
        .iter()
        .filter(is_moving)
        .filter(|message| !(setup.system.has_raft_log() && is_futile(frame, &message.packet)))
        .filter(|message| frame.news(&message.packet).is_some());
    let flight_us = |message: &InFlightMessage| message.arrives_at.unwrap_or(0) - message.sent_at;
    // On a slow link, a message takes no more real time than on another.
    let slowest_link = moving.map(flight_us).max()? as f64 / (flight_ms * US_PER_MS);
    Some(slowest_link.max(while_flying(setup, flight_ms)))
}

/// How long a message takes on the average link, in µs.
pub(crate) fn mean_flight_us(setup: &Setup) -> f64 {
    let latency = setup.network.latency;
    ((latency.min_us + latency.max_us) as f64 / 2.0).max(1.0)
}

/// The pace at which an average message flies for `flight_ms` of real time.
fn while_flying(setup: &Setup, flight_ms: f64) -> f64 {
    mean_flight_us(setup) / (flight_ms * US_PER_MS)
}

/// Whether a message is not worth slowing down for, because it will not arrive or belongs to an election that cannot be won.
fn is_futile(frame: &Frame, packet: &Packet) -> bool {
    !reaches(frame, packet.from, packet.to)
        || match packet.kind {
            MessageKind::VoteRequest | MessageKind::PreVoteRequest => {
                !has_quorum(frame, packet.from)
            }
            MessageKind::VoteResponse | MessageKind::PreVoteResponse => {
                !has_quorum(frame, packet.to)
            }
            _ => false,
        }
}

/// The real time that a wait for a timer may take. It shrinks if the user has chosen fast messages.
fn longest_wait_ms(flight_ms: f64) -> f64 {
    LONGEST_WAIT_MS.min(2.0 * flight_ms)
}

/// The pace in the view of one node, which last noticed something `since_us` ago. It stays slow for a round trip, so that the user
/// can follow the replies to what the node has sent.
pub(crate) fn after_observation(setup: &Setup, since_us: Micros, flight_ms: f64) -> f64 {
    if (since_us as f64) < FLIGHTS_PER_ROUND_TRIP * mean_flight_us(setup) {
        while_flying(setup, flight_ms)
    } else {
        PACE_WHILE_NODE_LISTENS * LONGEST_WAIT_MS / flight_ms
    }
}

/// The pace at which a wait of `span_us` ends together with its caption, or soon after it if that has been read. Waits last from
/// a fifth of a second in Raft to six minutes in Redis, and only the timers move meanwhile.
pub(crate) fn through_wait(span_us: Micros, unread_ms: f64, flight_ms: f64) -> f64 {
    let in_time = span_us as f64 / (unread_ms.max(END_OF_WAIT_MS) * US_PER_MS);
    in_time.max(PACE_WHILE_WAITING * LONGEST_WAIT_MS / longest_wait_ms(flight_ms))
}

/// How many times as fast messages fly in a phase whose caption was read `overtime_ms` ago. They gather speed, so that a phase with a
/// hundred round trips takes only a few seconds longer than one with a single message.
pub(crate) fn speedup_after_caption(overtime_ms: f64, flight_ms: f64) -> f64 {
    (DOUBLINGS_PER_FLIGHT * overtime_ms / flight_ms)
        .exp2()
        .min(MAX_SPEEDUP)
}

/// The pace of a recorded run, such as that of a lesson or a video: slow in its busy periods, and fast between them.
#[derive(Debug, Default)]
pub(crate) struct Pace {
    /// The start and the end of each busy period, in ascending order and with gaps of more than [`MAX_BUSY_GAP_US`].
    busy: Vec<(Micros, Micros)>,
    /// How long a message takes, in µs.
    flight_us: f64,
}

impl Pace {
    pub(crate) fn of(trace: &Trace, setup: &Setup) -> Self {
        let mut busy: Vec<(Micros, Micros)> = Vec::new();
        let events = trace.since(EventId(0)).map(|(_, event)| event);
        for event in events.filter(|event| is_notable(setup.system, &event.kind)) {
            match busy.last_mut() {
                Some((_, end)) if event.at <= *end + MAX_BUSY_GAP_US => *end = event.at,
                _ => busy.push((event.at, event.at)),
            }
        }
        debug_assert!(busy.is_sorted_by(|a, b| a.1 + MAX_BUSY_GAP_US < b.0));
        Self {
            busy,
            flight_us: mean_flight_us(setup),
        }
    }

    /// The virtual times to show between `from` and `to`, one for each `interval_ms` of real time. No step skips the start of a busy
    /// period, and the wait before `to` is as short as any other.
    pub(crate) fn times(
        &self,
        (from, to): (Micros, Micros),
        flight_ms: f64,
        interval_ms: f64,
    ) -> Vec<Micros> {
        let mut busy = self.busy.clone();
        busy.retain(|(start, end)| *end >= from && *start <= to);
        if busy.first().is_none_or(|(start, _)| *start > from) {
            busy.insert(0, (from, from));
        }
        if busy.last().is_some_and(|(_, end)| *end < to) {
            busy.push((to, to));
        }
        let part = Self { busy, ..*self };
        let next = |now: &Micros| {
            let step = whole_us(part.at(*now, flight_ms) * interval_ms * US_PER_MS).max(1);
            let mut starts = part.busy.iter().map(|(start, _)| *start);
            let start = starts.find(|start| start > now).unwrap_or(to);
            Some((now + step).min(start)).filter(|later| *later < to)
        };
        std::iter::successors(next(&from), next).collect()
    }

    /// The pace at the virtual time `now`.
    pub(crate) fn at(&self, now: Micros, flight_ms: f64) -> f64 {
        let slow = self.flight_us / (flight_ms * US_PER_MS);
        let next = self.busy.partition_point(|(_, end)| *end < now);
        let previous_end = next.checked_sub(1).map_or(0, |index| self.busy[index].1);
        match self.busy.get(next) {
            Some((start, _)) if *start <= now => slow,
            Some((start, _)) => {
                let wait_us = (start - previous_end) as f64;
                (wait_us / (longest_wait_ms(flight_ms) * US_PER_MS)).max(slow)
            }
            None => slow * HEARTBEAT_SPEEDUP,
        }
    }
}

/// Whether an event is more than a heartbeat or its timer.
pub(crate) fn is_notable(system: SystemKind, event: &EventKind) -> bool {
    match event {
        EventKind::Sent { packet, .. }
        | EventKind::Delivered { packet, .. }
        | EventKind::Lost { packet, .. } => !system.is_heartbeat(packet),
        EventKind::Node { event, .. } => !matches!(
            event,
            NodeEvent::TimedOut(TimerKind::Heartbeat)
                | NodeEvent::TimerReset { .. }
                | NodeEvent::LeasesTimed { .. }
        ),
        _ => true,
    }
}

/// Rounds a virtual duration to whole microseconds.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the time of a frame is small and not negative"
)]
pub(crate) fn whole_us(us: f64) -> Micros {
    us.round() as Micros
}
