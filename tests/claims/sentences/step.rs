//! What the world has done at once, up to the moment of a caption.

use std::ops::RangeInclusive;

use glassraft_base::NodeId;
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, Packet};

use super::super::moment::{Moment, named_entry};

fn first(moment: &Moment<'_>) -> EventId {
    let mut ids = (0..=moment.id.0).rev().map(EventId);
    ids.find(|id| {
        moment
            .run
            .trace()
            .get(*id)
            .is_some_and(Event::is_first_of_step)
    })
    .expect("the run is recorded")
}

pub(super) fn stop<'m>(moment: &'m Moment<'_>) -> impl Iterator<Item = &'m Event> {
    moment
        .run
        .trace()
        .since(first(moment))
        .map_while(|(id, event)| (id <= moment.id).then_some(event))
}

pub(super) fn arrival<'m>(moment: &'m Moment<'_>) -> Option<&'m Packet> {
    stop(moment).find_map(|event| match &event.kind {
        EventKind::Delivered { packet, .. } => Some(packet),
        _ => None,
    })
}

/// The messages that have left, or wait for the disk.
pub(super) fn sent(moment: &Moment<'_>) -> Vec<Packet> {
    let messages = stop(moment).flat_map(|event| {
        event.waiting_messages().chain(
            event
                .message()
                .filter(|_| matches!(event.kind, EventKind::Sent { .. })),
        )
    });
    messages.map(|message| message.packet).collect()
}

/// The node that has acted.
pub(super) fn is<'m>(moment: &'m Moment<'_>) -> &'m NodeFrame {
    let stepping = stop(moment).filter_map(Event::begins_raft_step).last();
    moment.node(stepping.unwrap_or(stop(moment).next().expect("a stop has an event").node()))
}

/// The node that has acted, as it was before the stop.
pub(super) fn was(moment: &Moment<'_>) -> NodeFrame {
    let before = moment
        .run
        .frame_after(first(moment).0)
        .expect("it is recorded");
    before
        .node(is(moment).node)
        .map_or(is(moment), |node| node)
        .clone()
}

/// The last index of the node's entries that a text names, if all of them lie within a range.
pub(super) fn named(moment: &Moment<'_>, text: &str, within: RangeInclusive<u64>) -> Option<u64> {
    if text.starts_with("entr") && !text.contains("term") {
        let indexes: Vec<u64> = text
            .split(' ')
            .filter_map(|word| word.parse().ok())
            .collect();
        return if indexes.iter().all(|index| within.contains(index)) {
            indexes.last().copied()
        } else {
            None
        };
    }
    [is(moment), &was(moment)]
        .into_iter()
        .find_map(|node| Some(named_entry(text, node, within.clone())?.index()))
}

/// Whether the node reaches this many of its voters, and these are no majority.
pub(super) fn reaches_minority(moment: &Moment<'_>, count: u64, of: u64) -> bool {
    let own = is(moment);
    let links = &moment.after.links;
    let is_up = |voter: NodeId| {
        moment
            .after
            .node(voter)
            .is_some_and(|node| matches!(node.state, NodeState::Up(_)))
    };
    let voters = &own.configuration.voters;
    let reached = voters.iter().filter(|voter| {
        **voter == own.node
            || is_up(**voter)
                && !links.get(own.node, **voter).cut
                && !links.get(**voter, own.node).cut
    });
    (reached.count() as u64, voters.len() as u64) == (count, of) && 2 * count <= of
}

/// Whether a node has written these words to its log in this stop. The captions never read the log, so it is a second opinion.
pub(super) fn has_logged(moment: &Moment<'_>, by: NodeId, words: &str) -> bool {
    stop(moment).any(|event| match &event.kind {
        EventKind::Node {
            node,
            event: NodeEvent::Logged(line),
        } => *node == by && line.contains(words),
        _ => false,
    })
}
