//! Which log indexes have a row of their own in the Cluster view, and which are folded together.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use glassraft_run::{Frame, NodeFrame};

use super::difference::{first_conflict, first_difference};

/// Redis or a changed rule can let two logs agree again after a conflict, so this many of their last entries are compared one by one.
const MAX_COMPARED: u64 = 64;

/// The rows of all logs, which together cover every index from 1 to the end of the longest log.
#[derive(Clone, Debug)]
pub struct Folding {
    /// The last index of each row.
    ends: BTreeSet<u64>,
    last: u64,
}

impl Folding {
    /// The fewest rows in which each of these indexes has its own.
    #[must_use]
    pub fn around(frame: &Frame, kept: &[u64]) -> Self {
        let mut folding = Self {
            ends: BTreeSet::new(),
            last: newest_index(frame),
        };
        folding.split_after(&[folding.last], usize::MAX);
        for index in kept {
            folding.unfold(*index, usize::MAX);
        }
        folding
    }

    /// Unfolds further until there are `max_rows`: first the `wished` indexes, then the places where the logs begin to differ and
    /// where they end, and then the newest entries. What all nodes have long agreed on is thus the last to get its rows.
    pub fn fill(&mut self, frame: &Frame, wished: &[u64], max_rows: usize) {
        for index in wished {
            self.unfold(*index, max_rows);
        }
        let agreed = first_difference(frame).map(|index| index - 1);
        let ends = frame.nodes.iter().map(|node| node.last_index());
        let compacted = frame
            .nodes
            .iter()
            .map(|node| node.first_index.saturating_sub(1));
        let newest = (1..self.last).rev().take(max_rows);
        for index in agreed
            .into_iter()
            .chain(ends)
            .chain(compacted)
            .chain(newest)
        {
            self.split_after(&[index], max_rows);
        }
    }

    /// The indexes in each row, the oldest first.
    #[must_use]
    pub fn rows(&self) -> Vec<RangeInclusive<u64>> {
        let previous = [&0].into_iter().chain(self.ends.iter());
        previous
            .zip(self.ends.iter())
            .map(|(before, last)| before + 1..=*last)
            .collect()
    }

    fn unfold(&mut self, index: u64, max_rows: usize) {
        self.split_after(&[index.saturating_sub(1), index], max_rows);
    }

    /// Ends a row at each of these indexes, or at none of them if that would make too many rows.
    fn split_after(&mut self, indexes: &[u64], max_rows: usize) {
        let is_new = |index: &u64| (1..=self.last).contains(index) && !self.ends.contains(index);
        let added = Vec::from_iter(indexes.iter().copied().filter(is_new));
        if self.ends.len() + added.len() <= max_rows {
            self.ends.extend(added);
        }
    }
}

/// The last index of the longest log.
#[must_use]
pub fn newest_index(frame: &Frame) -> u64 {
    frame
        .nodes
        .iter()
        .map(|node| node.last_index())
        .max()
        .unwrap_or(0)
}

/// The first index of the conflict between each two logs that have one, in ascending order.
#[must_use]
pub fn conflicts(frame: &Frame) -> Vec<u64> {
    let mut found = Vec::new();
    for (place, one) in frame.nodes.iter().enumerate() {
        found.extend(
            frame.nodes[..place]
                .iter()
                .filter_map(|other| conflict(one, other)),
        );
    }
    found.sort();
    found.dedup();
    found
}

fn conflict(one: &NodeFrame, other: &NodeFrame) -> Option<u64> {
    let last = one.last_index().min(other.last_index());
    let recent = (last.saturating_sub(MAX_COMPARED) + 1..=last).find(|index| {
        let both = one.entry(*index).zip(other.entry(*index));
        both.is_some_and(|(own, theirs)| own.term() != theirs.term())
    });
    first_conflict(one, other).into_iter().chain(recent).min()
}
