//! What the nodes hold when a sentence appears. `tests/native/simulation/world.rs` checks that a frame has what they really hold.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Configuration, Micros, NodeId, Role};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, ClockChange, Event, EventId, EventKind, NodeEvent, Packet};

use super::named;

/// The moment of a sentence.
pub(super) struct Moment<'a> {
    pub(super) run: &'a Run,
    /// The event that the sentence is about, and its number.
    pub(super) event: &'a Event,
    pub(super) id: EventId,
    /// The state before the event, and after it.
    pub(super) before: Frame,
    pub(super) after: Frame,
    /// What the view shows; later than `after` if nothing that is worth a sentence has happened since.
    pub(super) shown: Frame,
}

impl Moment<'_> {
    /// A node after the event.
    pub(super) fn node(&self, node: NodeId) -> &Rc<NodeFrame> {
        self.after.node(node).expect("the node exists")
    }

    /// A node before the event.
    pub(super) fn was(&self, node: NodeId) -> &Rc<NodeFrame> {
        self.before.node(node).expect("the node exists")
    }

    pub(super) fn has_role(&self, node: NodeId, role: Role) -> bool {
        self.node(node).role() == Some(role)
    }

    /// Whether a node has an entry of this term at this index on its disk.
    pub(super) fn is_on_disk(&self, node: NodeId, index: u64, term: u64) -> bool {
        let node = self.node(node);
        // A server of another system can begin its log with a copy of the leader's data.
        let is_in_snapshot = index <= node.snapshot_index.max(node.first_index - 1);
        let entry = if index <= node.synced {
            node.entry(index)
        } else {
            None
        };
        is_in_snapshot || entry.is_some_and(|entry| entry.term() == term)
    }

    /// The time `span_us` ago by the clock of a node, which can be fast or have jumped.
    pub(super) fn back_by_clock(&self, node: &NodeFrame, span_us: Micros) -> Micros {
        let rate = u64::try_from(1_000_000 + i64::from(node.machine.clock_ppm));
        let span_us = span_us * 1_000_000 / rate.expect("clocks do not run backwards");
        let jumped = self.earlier().find(|(_, event)| {
            let EventKind::Acted { action, .. } = &event.kind else {
                return false;
            };
            match **action {
                Action::Clock { node: of, change } => {
                    of == node.node && matches!(change, ClockChange::Jump(_))
                }
                _ => false,
            }
        });
        let since = self.event.at.saturating_sub(span_us);
        since.max(jumped.map_or(0, |(_, event)| event.at))
    }

    /// How long it takes until the clock of a node has counted a number of ticks.
    pub(super) fn ticks(&self, node: NodeId, count: u32) -> Micros {
        let rate = 1_000_000 + i64::from(self.was(node).machine.clock_ppm);
        let rate = u64::try_from(rate).expect("clocks do not run backwards");
        self.run.setup().options.tick_us * u64::from(count) * 1_000_000 / rate
    }

    /// What a node has reported.
    pub(super) fn node_event(&self) -> Option<(NodeId, &NodeEvent)> {
        match &self.event.kind {
            EventKind::Node { node, event } => Some((*node, event)),
            _ => None,
        }
    }

    /// What the user has done.
    pub(super) fn action(&self) -> Option<&Action> {
        match &self.event.kind {
            EventKind::Acted { action, .. } => Some(action),
            _ => None,
        }
    }

    /// The events before this one, the last first.
    pub(super) fn earlier(&self) -> impl Iterator<Item = (EventId, &Event)> {
        let events = self.run.trace().since(EventId(0)).rev();
        events.skip_while(|(id, _)| *id >= self.id)
    }

    /// The messages that have arrived before this event, the last first.
    pub(super) fn arrived(&self) -> impl Iterator<Item = (EventId, &Event, &Packet)> {
        self.earlier().filter_map(|(id, event)| match &event.kind {
            EventKind::Delivered { packet, .. } => Some((id, event, packet)),
            _ => None,
        })
    }

    /// The events that follow at the same time.
    pub(super) fn at_once(&self) -> impl Iterator<Item = &Event> {
        let events = self.run.trace().since(EventId(self.id.0 + 1));
        let now = self.event.at;
        events
            .map(|(_, event)| event)
            .take_while(move |event| event.at == now)
    }
}

/// An entry that a text names, at one of these indexes of a log.
pub(super) fn named_entry<'n>(
    text: &str,
    node: &'n NodeFrame,
    mut indexes: RangeInclusive<u64>,
) -> Option<&'n LogEntry> {
    indexes.find_map(|index| {
        node.entry(index)
            .filter(|entry| named::is_entry(text, entry))
    })
}

/// Whether the nodes with a property are a majority; of both configurations during a joint consensus.
pub(super) fn is_majority(configuration: &Configuration, has: impl Fn(NodeId) -> bool) -> bool {
    let is_majority_of =
        |voters: &[NodeId]| 2 * voters.iter().filter(|voter| has(**voter)).count() > voters.len();
    is_majority_of(&configuration.voters)
        && (configuration.outgoing.is_empty() || is_majority_of(&configuration.outgoing))
}
