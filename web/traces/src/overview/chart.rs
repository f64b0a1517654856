//! The overview as it passes to the app. Time is cut into equal slices, and each list has at most one item for each, so its size
//! does not depend on the length of the trace.

use serde::{Deserialize, Serialize};

use crate::moment::Role;

/// The unit, in slices, of the handicap with which a click avoids minor events and those in other lanes.
const PULL: usize = 4;

/// A whole test.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Overview {
    /// The duration of the test; 0 if the trace has no times, in which case its lines are spread evenly.
    pub duration_us: u64,
    /// For each slice, the last line up to its end.
    pub ends: Vec<u32>,
    /// The lane of each node, beginning with node 0.
    pub lanes: Vec<Lane>,
}

/// What one node has done. All lists are in the order of time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lane {
    /// The node's roles, each of which lasts from its slice until the next. A candidacy or a leadership fills its slice, however brief it
    /// was.
    pub roles: Vec<(usize, Role)>,
    /// The terms that the node enters.
    pub terms: Vec<Mark>,
    pub crashes: Vec<Mark>,
    /// Where the node sends a higher leaderCommit than any node before.
    pub commits: Vec<Mark>,
    /// The indexes that the node applies.
    pub applies: Vec<Mark>,
    /// Where the node refuses a vote or rejects entries.
    pub rejections: Vec<Mark>,
    /// The periods in which no request to or from the node arrives.
    pub unreachable: Vec<Period>,
    /// The periods in which one of the node's handlers stays open for unusually long.
    pub open_handlers: Vec<Period>,
    /// The event that best stands for each slice in which it has any.
    pub(super) targets: Vec<Target>,
}

/// The last event of its kind in a slice.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Mark {
    pub slice: usize,
    pub line: u32,
    /// A term or an index, if the kind has one.
    pub value: i64,
}

/// A stretch of time, or several that touch.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Period {
    /// The first and the last slice of the period.
    pub slices: (usize, usize),
    /// The line at which the longest of the stretches begins, and its length.
    pub line: u32,
    pub longest_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Target {
    pub(super) slice: usize,
    pub(super) line: u32,
    pub(super) weight: Weight,
}

/// How much an event tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Weight {
    /// Stepping skips the event.
    Skipped,
    Step,
    /// A commit, an apply or a rejection.
    Marked,
    /// A role, a term or a period begins.
    Change,
}

impl Overview {
    /// The slice that has a line of this test.
    #[must_use]
    pub fn slice_of(&self, line: u32) -> usize {
        let earlier = self.ends.partition_point(|end| *end < line);
        earlier.min(self.ends.len() - 1)
    }

    /// The line to which a click on a node's lane leads.
    #[must_use]
    pub fn line_near(&self, node: usize, slice: usize) -> Option<u32> {
        let distance = |(owner, target): &(usize, &Target)| {
            let handicap = match target.weight {
                _ if *owner != node => 4 * PULL,
                Weight::Skipped => 2 * PULL,
                Weight::Step => PULL,
                Weight::Marked => 1,
                Weight::Change => 0,
            };
            target.slice.abs_diff(slice) + handicap
        };
        Some(self.targets().min_by_key(distance)?.1.line)
    }

    /// The nearest line after or before another at which a role, a term or a period begins.
    #[must_use]
    pub fn next_change(&self, line: u32, is_forward: bool) -> Option<u32> {
        self.nearest(line, is_forward, &|it| it.weight == Weight::Change)
    }

    /// The nearest line that lies at least a tenth of the test after or before another.
    #[must_use]
    pub fn next_tenth(&self, line: u32, is_forward: bool) -> Option<u32> {
        let from = self.slice_of(line);
        let tenth = self.ends.len() / 10;
        self.nearest(line, is_forward, &|it| it.slice.abs_diff(from) >= tenth)
    }

    /// Round times for the axis after 0, of which there are at most `most`.
    #[must_use]
    pub fn ticks_us(&self, most: u64) -> Vec<u64> {
        let mut steps = (0..19).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
        let step = steps
            .find(|it| self.duration_us / it <= most)
            .unwrap_or(u64::MAX);
        (1..=self.duration_us / step).map(|it| it * step).collect()
    }

    fn nearest(&self, line: u32, is_forward: bool, fits: &dyn Fn(&Target) -> bool) -> Option<u32> {
        self.targets()
            .filter(|(_, it)| it.line != line && (it.line > line) == is_forward && fits(it))
            .map(|(_, it)| it.line)
            .min_by_key(|it| it.abs_diff(line))
    }

    fn targets(&self) -> impl Iterator<Item = (usize, &Target)> {
        let lanes = self.lanes.iter().enumerate();
        lanes.flat_map(|(node, lane)| lane.targets.iter().map(move |target| (node, target)))
    }
}
