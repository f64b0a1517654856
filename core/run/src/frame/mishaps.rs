//! The crashes and the overwritten entries that have just happened. A picture shows each with a brief movement.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::EventId;
use glassraft_world::raft_log::LogEntry;

use super::{Frame, LOSS_SHOWN_US, Mishap};

/// The most deleted entries whose terms are kept, counted from the first.
const MAX_OVERWRITTEN: usize = 64;

impl Frame {
    /// The mishaps within the last [`LOSS_SHOWN_US`], at most one for each node.
    pub fn mishaps(&self) -> impl Iterator<Item = &Mishap> {
        let all = self.mishaps.values();
        all.filter(|mishap| self.at < mishap.at + LOSS_SHOWN_US)
    }

    /// Notes the entries of a node that are about to give way to `entries`, if there are any.
    pub(super) fn note_overwritten(&mut self, event: EventId, node: NodeId, entries: &[LogEntry]) {
        let Some(own) = self.node(node) else {
            return;
        };
        let mut pairs = entries
            .iter()
            .map_while(|new| Some((own.entry(new.index())?, new)));
        let Some((conflict, _)) = pairs.find(|(old, new)| old.term() != new.term()) else {
            return;
        };
        let deleted =
            (conflict.index()..).map_while(|index| Some((index, own.entry(index)?.term())));
        let overwritten = deleted.take(MAX_OVERWRITTEN).collect();
        self.note_mishap(event, node, overwritten);
    }

    pub(super) fn note_mishap(
        &mut self,
        event: EventId,
        node: NodeId,
        overwritten: Rc<[(u64, u64)]>,
    ) {
        let mishap = Mishap {
            event,
            node,
            overwritten,
            at: self.at,
        };
        Rc::make_mut(&mut self.mishaps).insert(node, mishap);
    }
}
