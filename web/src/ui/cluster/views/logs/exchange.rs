//! Which message the Logs view draws as a piece of log, and what the comparison with its receiver's log yields.

use glassraft_lessons::visible_data::compared;
use glassraft_run::{Frame, InFlightMessage, News};
use glassraft_world::{MessageKind, Packet};

use crate::session::View;

use super::super::messages_in_flight::will_be_rejected;

/// An AppendEntries, a snapshot or a RequestVote that has just arrived or is under way.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Exchange {
    pub(super) packet: Packet,
    /// `None` once the message has arrived.
    pub(super) flight: Option<InFlightMessage>,
    pub(super) comparison: Option<Comparison>,
}

/// The check of an entry in the receiver's log.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Comparison {
    pub(super) index: u64,
    pub(super) passes: bool,
}

impl Exchange {
    pub(super) fn of(view: &View) -> Option<Self> {
        // Under a workload, the rows would never come to rest. A made-up message is no piece of its sender's log.
        let is_busy = view.playing && view.frame.workload.clients > 0;
        if is_busy || view.frame.has_broken_assumptions() || !view.setup.system.has_raft_log() {
            return None;
        }
        Self::arrived(view).or_else(|| Self::under_way(view))
    }

    fn arrived(view: &View) -> Option<Self> {
        if view.playing && view.throttled.lesson.is_none() {
            return None;
        }
        let step = view.present_step()?;
        let packet = step.received()?.packet;
        let cells = compared(&view.frame, step).unwrap_or_default();
        let own = cells.into_iter().find(|(node, index)| {
            *node == packet.to
                && *index >= step.before.first_index
                && packet.kind != MessageKind::Snapshot
        });
        let comparison = own.zip(step.reply()).map(|((_, index), reply)| Comparison {
            index,
            passes: !reply.packet.reject,
        });
        // An AppendEntries without entries matters only if it fails.
        let matters = packet.kind != MessageKind::Append
            || packet.entries > 0
            || comparison.is_some_and(|own| !own.passes);
        (matters && is_piece(&view.frame, &packet)).then_some(Self {
            packet,
            flight: None,
            comparison,
        })
    }

    /// Of several messages, it takes one whose receiver the caption names. It also prefers the last to arrive, so that the rows move once.
    fn under_way(view: &View) -> Option<Self> {
        let frame = &view.frame;
        let is_at_stop = !view.playing && view.throttled.lesson.is_none();
        let matters = |flight: &&InFlightMessage| {
            let packet = &flight.packet;
            let is_running = frame
                .node(packet.to)
                .is_some_and(|node| node.role().is_some());
            let has_news = match packet.kind {
                MessageKind::Append => {
                    frame.news(packet) == Some(News::Entries) || will_be_rejected(frame, flight)
                }
                _ => frame.news(packet).is_some(),
            };
            // A piece that is only just leaving would hide the entry that its sender has appended.
            let has_left = !is_at_stop || flight.sent_at < view.now;
            is_running && has_news && has_left && is_piece(frame, packet)
        };
        let mut flights = frame.in_flight.iter().filter(matters).peekable();
        flights.peek()?;
        let named = view.named_nodes();
        let flight = *flights.max_by_key(|flight| {
            (
                named.contains(&flight.packet.to),
                flight.packet.entries > 0,
                flight.arrives_at,
            )
        })?;
        let packet = flight.packet;
        let comparison = foreseen(frame, &flight);
        Some(Self {
            packet,
            flight: Some(flight),
            comparison,
        })
    }

    /// The indexes that need columns of their own.
    pub(super) fn indexes(&self) -> impl Iterator<Item = u64> {
        let index = u64::from(self.packet.index);
        let first_new = (self.packet.entries > 0).then_some(index + 1);
        self.comparison
            .map(|own| own.index)
            .into_iter()
            .chain([index])
            .chain(first_new)
    }
}

/// Whether a message describes a part of the log that its sender still has.
fn is_piece(frame: &Frame, packet: &Packet) -> bool {
    let Some(sender) = frame.node(packet.from) else {
        return false;
    };
    let index = u64::from(packet.index);
    let last = index + u64::from(packet.entries);
    let has_entries = sender.term == u64::from(packet.term)
        && sender.first_index <= index + 1
        && last <= sender.last_index();
    packet.label == 0
        && match packet.kind {
            MessageKind::Append => has_entries && last > 0,
            MessageKind::Snapshot | MessageKind::VoteRequest => {
                (1..=sender.last_index()).contains(&index)
            }
            _ => false,
        }
}

/// How the entry that an AppendEntries names compares with its receiver's; `None` if an earlier message has yet to bring that entry.
fn foreseen(frame: &Frame, flight: &InFlightMessage) -> Option<Comparison> {
    let packet = &flight.packet;
    let receiver = frame.node(packet.to)?;
    let index = u64::from(packet.index);
    let is_checked = packet.kind == MessageKind::Append
        && index >= receiver.first_index
        && u64::from(packet.term) >= receiver.term;
    let passes = receiver.term_at(index) == Some(packet.log_term.into());
    (is_checked && (passes || will_be_rejected(frame, flight)))
        .then_some(Comparison { index, passes })
}
