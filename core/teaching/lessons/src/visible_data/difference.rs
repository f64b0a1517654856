//! Where logs begin to differ. Each search halves its range, so a long log costs hardly more than a short one.

use std::ops::Range;

use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

/// The first index at which some logs have different entries, or one has an entry and another has none.
#[must_use]
pub fn first_difference(frame: &Frame) -> Option<u64> {
    let nodes = || frame.nodes.iter();
    let longest = nodes().max_by_key(|node| node.last_index())?;
    // An entry that is only left in snapshots cannot be shown, but a shorter log may still have it.
    let references =
        nodes().filter(|node| node.node == longest.node || node.first_index < longest.first_index);
    let differences = references.flat_map(|reference| {
        nodes().filter_map(move |node| {
            let missing = reference.entry((node.last_index() + 1).max(reference.first_index));
            first_conflict(node, reference).or(missing.map(LogEntry::index))
        })
    });
    differences.min()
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
