//! The messages that no node has taken: those that were lost, and those that wait at a paused node.

use glassraft_run::{InFlightMessage, LOSS_SHOWN_US, LostMessage, NodeState};
use glassraft_world::{LossReason, Packet};

use crate::session::{Clock, View};

/// The recent losses whose cause persists, oldest first. A lesson shows only those since its previous pause.
pub(super) fn current_losses<'a>(
    view: &View,
    clock: &'a Clock,
) -> impl DoubleEndedIterator<Item = &'a LostMessage> + use<'a> {
    let frame = &clock.frame;
    let lesson = view.throttled.lesson.as_ref().filter(|lesson| !lesson.left);
    let previous_pause = lesson.and_then(|lesson| {
        let previous = lesson.pauses.get(lesson.current.checked_sub(1)?)?;
        (previous.run == lesson.pauses.get(lesson.current)?.run).then_some(previous.position.at)
    });
    // The frame removes old losses only with its next event.
    let since = clock
        .now
        .saturating_sub(LOSS_SHOWN_US)
        .max(previous_pause.unwrap_or(0));
    frame.lost_messages.iter().filter(move |loss| {
        let Packet { from, to, .. } = loss.packet;
        let persists = match loss.reason {
            LossReason::Cut => frame.links.get(from, to).cut,
            LossReason::ReceiverDown => frame.node(to).is_none_or(|node| node.role().is_none()),
            _ => true,
        };
        persists && loss.at >= since
    })
}

/// Whether a message has reached a paused node.
pub(super) fn waits(clock: &Clock, flight: &InFlightMessage) -> bool {
    let receiver = clock.frame.node(flight.packet.to);
    flight.arrives_at.is_some_and(|at| at <= clock.now)
        && receiver.is_some_and(|node| matches!(node.state, NodeState::Paused(_)))
}
