//! Where logs begin to differ. Each search halves its range, so a long log costs hardly more than a short one.

use std::ops::Range;

use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

/// The first index at which some logs have different entries, or one has an entry and another has none.
#[must_use]
pub fn first_difference(frame: &Frame) -> Option<u64> {
    let longest = frame.nodes.iter().max_by_key(|node| node.last_index())?;
    let differences = frame.nodes.iter().filter_map(|node| {
        let missing = node.last_index() + 1;
        first_conflict(node, longest).or((missing <= longest.last_index()).then_some(missing))
    });
    // An entry that is only left in snapshots cannot be shown.
    let oldest = frame.nodes.iter().filter(|node| !node.log.is_empty());
    let first = oldest.map(|node| node.first_index).min()?;
    Some(differences.min()?.max(first))
}

/// The first index at which two logs have entries of different terms. By the Log Matching Property, they differ at every
/// later index too.
#[must_use]
pub fn first_conflict(one: &NodeFrame, other: &NodeFrame) -> Option<u64> {
    let term = |node: &NodeFrame, index| node.entry(index).map(LogEntry::term);
    let start = one.first_index.max(other.first_index);
    let end = one.last_index().min(other.last_index()) + 1;
    let found = first_where(start..end, |index| term(one, index) != term(other, index));
    (found < end).then_some(found)
}

/// The first index from which a condition holds up to the end of a range, or that end.
pub fn first_where(range: Range<u64>, holds: impl Fn(u64) -> bool) -> u64 {
    let Range { mut start, mut end } = range;
    while start < end {
        let middle = u64::midpoint(start, end);
        if holds(middle) {
            end = middle;
        } else {
            start = middle + 1;
        }
    }
    end
}
