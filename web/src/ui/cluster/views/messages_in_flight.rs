//! Which messages are drawn.
//!
//! A leader says most things several times, so a message is drawn only if it has news. Heartbeats are drawn while no other
//! message is under way.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::stop::Highlight;
use glassraft_explanation::story::Stage;

use glassraft_run::{Frame, InFlightMessage, LostMessage, News};
use glassraft_world::{EventId, LossReason, MessageKind, Packet, SystemKind};

use crate::model::MessageFlag;
use crate::session::{Clock, View};

use super::movement::Passage;
use super::still::Still;
use super::undelivered::{current_losses, waits};

/// The maximum number of drawn messages.
const MAX_DRAWN: usize = 150;

/// A message that is lost at its receiver disappears at this part of its way.
const LOST_AT: f64 = 0.93;

/// A message that is drawn. Nothing in it changes as time passes.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct MovingMessage {
    pub(super) sent: EventId,
    pub(super) packet: Packet,
    pub(super) passage: Passage,
    pub(super) news: Option<News>,
    pub(super) flag: Option<MessageFlag>,
    pub(super) lost: Option<LossReason>,
    /// Whether the message has reached a paused node, and waits for it to resume.
    pub(super) is_waiting: bool,
    /// Whether the message would distract from the shown step, because it no longer matters or does not matter yet.
    pub(super) is_aside: bool,
}

impl MovingMessage {
    /// A message that has just reached its receiver.
    pub(super) fn arrived(sent: EventId, packet: Packet) -> Self {
        Self {
            sent,
            packet,
            passage: Passage::Still(1.0),
            news: Some(News::Other),
            flag: None,
            lost: None,
            is_waiting: false,
            is_aside: false,
        }
    }

    /// Whether the message is drawn even if not all are.
    pub(super) fn is_notable(&self) -> bool {
        self.news.is_some() || self.is_tampered_with()
    }

    /// Whether the user has held, delayed or copied the message.
    pub(super) fn is_tampered_with(&self) -> bool {
        self.flag.is_some_and(|flag| flag != MessageFlag::Doomed)
    }
}

/// Whether a message is one of the hundreds that TCP keeps back at a cut link, and delivers once that has healed. Only those with
/// new entries are worth drawing.
fn is_backlog(view: &View, clock: &Clock, flight: &InFlightMessage) -> bool {
    let frame = &clock.frame;
    let packet = &flight.packet;
    view.setup.system.is_alternative()
        && (flight.arrives_at.is_none() || flight.is_delayed)
        && frame
            .news(packet)
            .is_none_or(|news| news != News::Entries && frame.links.get(packet.from, packet.to).cut)
}

/// Whether no message with news is under way.
pub(super) fn is_quiet(view: &View, clock: &Clock) -> bool {
    let mut flights = clock.frame.in_flight.iter();
    flights
        .all(|flight| is_backlog(view, clock, flight) || clock.frame.news(&flight.packet).is_none())
}

/// The messages to draw. `is_obvious` tells the losses that need no mark.
pub(super) fn moving(
    view: &View,
    clock: &Clock,
    shows_all: bool,
    is_obvious: impl Fn(&LostMessage) -> bool,
) -> Vec<MovingMessage> {
    let still = Still::of(view, clock);
    let heartbeats = shows_all || is_quiet(view, clock);
    let flights = clock
        .frame
        .in_flight
        .by_age()
        .into_iter()
        .filter(|flight| shows_all || !is_backlog(view, clock, flight))
        .map(|flight| MovingMessage {
            sent: flight.sent,
            packet: flight.packet,
            passage: if view.reduced_motion {
                Passage::InSteps(*flight)
            } else {
                Passage::Even(*flight)
            },
            news: news(view, clock, flight),
            flag: MessageFlag::of(&clock.frame, flight),
            lost: None,
            is_waiting: waits(clock, flight),
            is_aside: is_moot(view, clock, flight)
                || is_early_commit(view, clock, &flight.packet)
                || still
                    .as_ref()
                    .is_some_and(|own| !own.mentions(clock, flight))
                || is_late_acknowledgement(view, clock, &flight.packet),
        })
        .filter(|message| {
            if message.is_waiting {
                return message.news.is_some();
            }
            let is_heartbeat = view.setup.system.is_heartbeat(&message.packet);
            shows_all || message.is_notable() || heartbeats && is_heartbeat
        });
    let shown = current_losses(view, clock).filter(|loss| {
        let is_routine = loss.reason == LossReason::ReceiverDown && !loss.packet.kind.is_vote()
            || view.setup.system.is_heartbeat(&loss.packet)
            || loss.packet.kind == MessageKind::Append && loss.packet.entries == 0;
        // Beside the acknowledgement of a later copy, a lost one would seem to have arrived.
        let is_made_good = loss.packet.entries > 0
            && loss.at < clock.now
            && clock.frame.news(&loss.packet) != Some(News::Entries);
        (shows_all || !is_routine && !is_made_good) && !is_obvious(loss)
    });
    // One loss in each direction of a link says all there is to say.
    let mut ways = BTreeSet::new();
    let newest = shown
        .rev()
        .filter(|loss| ways.insert((loss.packet.from, loss.packet.to)));
    let lost = newest.map(|loss| MovingMessage {
        sent: loss.sent,
        packet: loss.packet,
        passage: Passage::Still(match loss.reason {
            // A cut loses a message as soon as it is sent, but the class expects it at the cut.
            LossReason::Cut => 1.0,
            _ => loss.progress.min(LOST_AT),
        }),
        news: None,
        flag: None,
        lost: Some(loss.reason),
        is_waiting: false,
        is_aside: false,
    });
    flights.chain(lost).take(MAX_DRAWN).collect()
}

/// The events whose brief movements a picture of this moment has: crashes, overwritten entries and lost messages. The element that
/// moves names its event in the attribute `data-movement`.
pub(crate) fn brief_movements(view: &View, clock: &Clock) -> Vec<EventId> {
    let messages = moving(view, clock, false, |_| false).into_iter();
    let losses = messages
        .filter(|message| message.lost.is_some())
        .map(|message| message.sent);
    view.frame
        .mishaps()
        .map(|mishap| mishap.event)
        .chain(losses)
        .collect()
}

/// What a message tells its receiver that is worth seeing.
fn news(view: &View, clock: &Clock, flight: &InFlightMessage) -> Option<News> {
    let frame = &clock.frame;
    let packet = &flight.packet;
    let system = view.setup.system;
    // A member that has restarted reads for itself, which is no news to a class.
    let is_read = matches!(
        packet.kind,
        MessageKind::ReadIndex | MessageKind::ReadIndexResponse
    );
    if is_read && system == SystemKind::Etcd && frame.requests.is_empty() {
        return None;
    }
    // An acknowledgement fills a box of the meter even after the commit.
    if is_acknowledgement(view, clock, packet) {
        let known = view.acknowledged_in(frame, packet.to, packet.index.into());
        let is_first = !known.contains(&packet.from) && !is_repeated(&clock.frame, flight);
        return (is_first || flight.is_copy).then_some(News::Other);
    }
    match frame.news(packet) {
        // A follower that rejects an AppendEntries does not take the commit index from it.
        Some(News::Commit) | None if will_be_rejected(frame, flight) => Some(News::Other),
        Some(News::Commit) if is_repeated(&clock.frame, flight) => None,
        None if is_in_vain(view, clock, packet) => Some(News::Other),
        news => news,
    }
}

/// Whether a message changes nothing only because it comes too late: it belongs to an election that is over, or its receiver has
/// crashed. It travels on, because a class would otherwise think that it had been taken back.
fn is_in_vain(view: &View, clock: &Clock, packet: &Packet) -> bool {
    is_of_election(packet)
        || is_down(&clock.frame, packet.to) && !view.setup.system.is_heartbeat(packet)
}

fn is_of_election(packet: &Packet) -> bool {
    packet.kind.is_vote() || packet.kind == MessageKind::VoteRequest
}

fn is_down(frame: &Frame, node: NodeId) -> bool {
    frame.node(node).is_none_or(|own| own.role().is_none())
}

/// Whether a message's receiver has crashed, its election is over or the vote that it asks for is taken, unless the caption is about
/// sending it.
fn is_moot(view: &View, clock: &Clock, flight: &InFlightMessage) -> bool {
    let packet = &flight.packet;
    let is_too_late = is_of_election(packet) && clock.frame.news(packet).is_none();
    // A node with a changed rule may vote twice.
    let is_taken = (packet.kind, packet.label) == (MessageKind::VoteRequest, 0)
        && clock.frame.changed_rules().is_empty()
        && clock.frame.node(packet.to).is_some_and(|voter| {
            voter.term == u64::from(packet.term)
                && voter.vote.is_some_and(|vote| vote != packet.from)
        });
    let is_just_sent = || {
        view.stop()
            .is_some_and(|stop| stop.events.contains(&flight.sent.0))
    };
    (is_too_late || is_taken || is_down(&clock.frame, packet.to)) && !is_just_sent()
}

/// Whether a message only tells a follower of a commit, while the caption is still about the leader's count of acknowledgements.
fn is_early_commit(view: &View, clock: &Clock, packet: &Packet) -> bool {
    let is_counting = match view.stop() {
        Some(stop) => {
            stop.node() == packet.from && matches!(stop.highlights[0], Highlight::Counted(_))
        }
        None => view
            .phase()
            .is_some_and(|phase| phase.stage == Stage::Majority),
    };
    is_counting && clock.frame.news(packet) == Some(News::Commit)
}

/// Whether a message acknowledges what its leader has already committed, while the caption is about that write. Steps that go message
/// by message have a stop for it.
fn is_late_acknowledgement(view: &View, clock: &Clock, packet: &Packet) -> bool {
    let is_about_write = view.phase().is_some_and(|phase| {
        matches!(
            phase.stage,
            Stage::Majority | Stage::Answer | Stage::Catalogs
        )
    });
    let is_committed = clock
        .frame
        .node(packet.to)
        .is_some_and(|leader| leader.commit >= packet.index.into());
    is_about_write && is_committed && is_acknowledgement(view, clock, packet)
}

/// Whether an AppendEntries follows an entry that its receiver lacks, and that no message will bring before it arrives.
pub(super) fn will_be_rejected(frame: &Frame, flight: &InFlightMessage) -> bool {
    let packet = &flight.packet;
    let brings_it = |other: &InFlightMessage| {
        let is_earlier = other.arrives_at.is_some() && other.arrives_at <= flight.arrives_at;
        is_earlier
            && other.packet.to == packet.to
            && frame.carries(&other.packet, packet.index.into())
    };
    frame.lacks_previous_entry(packet) && !frame.in_flight.iter().any(brings_it)
}

/// Whether a message acknowledges entries to a leader that counts such replies.
pub(super) fn is_acknowledgement(view: &View, clock: &Clock, packet: &Packet) -> bool {
    let is_counted = clock.frame.node(packet.to).is_some_and(|receiver| {
        receiver.role() == Some(Role::Leader) && receiver.term <= packet.term.into()
    });
    let is_success = packet.kind == MessageKind::AppendResponse && !packet.reject;
    view.setup.system.has_raft_log() && is_counted && is_success && packet.index > 0
}

/// Whether another message on the same link says the same, and arrives earlier.
fn is_repeated(frame: &Frame, flight: &InFlightMessage) -> bool {
    let arrival = |of: &InFlightMessage| (of.arrives_at.unwrap_or(u64::MAX), of.sent);
    let says = |of: &Packet| match of.kind {
        MessageKind::AppendResponse => (of.from, of.to, Some(of.reject), of.index),
        _ => (of.from, of.to, None, of.commit),
    };
    let mut others = frame.in_flight.iter();
    others.any(|other| {
        says(&other.packet) == says(&flight.packet) && arrival(other) < arrival(flight)
    })
}
