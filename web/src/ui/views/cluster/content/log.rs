//! What each node has at the places of the logs.

use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use crate::ui::entries::is_doomed;

use super::places::{Places, Slot};

/// What a node has at a place.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) enum Cell {
    Missing,
    /// The entry is a part of the node's snapshot.
    Compacted,
    /// A stack of older entries, with the term of the last one.
    Stack {
        count: u64,
        term: u64,
        committed: bool,
    },
    Entry {
        entry: LogEntry,
        /// Empty for a bar.
        text: String,
        has_term: bool,
        committed: bool,
        synced: bool,
        /// Whether the leader is about to delete it.
        doomed: bool,
    },
}

pub(super) fn cells(frame: &Frame, node: &NodeFrame, places: &Places) -> Vec<Cell> {
    let leader = frame.leader();
    let commit = frame.known_commit(node);
    let cell = |slot: &Slot| {
        let held = slot.index.min(node.last_index());
        if slot.is_stack && held > 0 {
            return Cell::Stack {
                count: held,
                term: node.entry(held).map_or(0, LogEntry::term),
                committed: held <= commit || node.lacks_commit(),
            };
        }
        let Some(entry) = node.entry(slot.index) else {
            return if slot.index < node.first_index {
                Cell::Compacted
            } else {
                Cell::Missing
            };
        };
        let (text, has_term) = places.text(frame, entry, slot);
        Cell::Entry {
            entry: entry.clone(),
            text,
            has_term,
            committed: slot.index <= commit || node.lacks_commit(),
            synced: slot.index <= node.synced,
            doomed: leader.is_some_and(|leader| is_doomed(entry, node, leader, &frame.links)),
        }
    };
    places.slots.iter().map(cell).collect()
}

/// The place of the last applied entry. `None` if the node has applied nothing, or is down.
pub(super) fn applied(node: &NodeFrame, slots: &[Slot]) -> Option<usize> {
    let applied = node.applied_index();
    node.role().filter(|_| applied > 0)?;
    slots
        .iter()
        .rposition(|slot| slot.index <= applied || slot.is_stack)
}
