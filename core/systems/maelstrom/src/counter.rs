//! The values that a counter can have.

use std::ops::RangeInclusive;

use glassraft_base::Micros;

/// The most separate ranges of sums that additions with an open outcome can make.
const MAX_RANGES: usize = 4_096;

/// The additions to a counter.
#[derive(Clone, Debug)]
pub(super) struct Counter {
    /// The sums of all additions that may have been executed.
    begun: Sums,
    /// The sums up to each confirmed addition, with its time.
    confirmed: Vec<(Micros, Sums)>,
    /// What the additions with an open outcome can add to the least value, in order. Empty beyond [`MAX_RANGES`].
    uncertain: Vec<(i128, i128)>,
}

impl Default for Counter {
    fn default() -> Self {
        Self {
            begun: Sums::default(),
            confirmed: Vec::new(),
            uncertain: vec![(0, 0)],
        }
    }
}

/// The sum of the negative additions, and that of the positive ones.
#[derive(Clone, Copy, Debug, Default)]
struct Sums {
    negative: i128,
    positive: i128,
}

impl Sums {
    fn add(&mut self, delta: i64) {
        if delta < 0 {
            self.negative += i128::from(delta);
        } else {
            self.positive += i128::from(delta);
        }
    }
}

impl Counter {
    pub(super) fn begin(&mut self, delta: i64) {
        self.begun.add(delta);
    }

    pub(super) fn undo(&mut self, delta: i64) {
        if delta < 0 {
            self.begun.negative -= i128::from(delta);
        } else {
            self.begun.positive -= i128::from(delta);
        }
    }

    pub(super) fn confirm(&mut self, delta: i64, at: Micros) {
        let mut sums = self
            .confirmed
            .last()
            .map_or(Sums::default(), |(_, sums)| *sums);
        sums.add(delta);
        self.confirmed.push((at, sums));
    }

    pub(super) fn confirmations(&self) -> usize {
        self.confirmed.len()
    }

    /// Allows all additions so far to be lost.
    pub(super) fn forget(&mut self) {
        self.confirmed.clear();
    }

    /// Notes that an addition may or may not count. Returns whether the possible sums are still known.
    pub(super) fn leave_open(&mut self, delta: i64) -> bool {
        let size = i128::from(delta).abs();
        let ranges = &mut self.uncertain;
        *ranges = ranges
            .iter()
            .flat_map(|&(low, high)| [(low, high), (low + size, high + size)])
            .collect();
        ranges.sort();
        ranges.dedup_by(|next, kept| {
            let touches = next.0 <= kept.1 + 1;
            if touches {
                kept.1 = kept.1.max(next.1);
            }
            touches
        });
        if ranges.len() > MAX_RANGES {
            ranges.clear();
        }
        !ranges.is_empty()
    }

    /// The possible parts of a range, if only the additions with an open outcome make it wide, or else all of it.
    pub(super) fn sums(&self, range: RangeInclusive<i128>) -> Vec<RangeInclusive<i128>> {
        let least = *range.start();
        if self
            .uncertain
            .last()
            .is_none_or(|(_, most)| least + most != *range.end())
        {
            return vec![range];
        }
        self.uncertain
            .iter()
            .map(|(low, high)| least + low..=least + high)
            .collect()
    }

    /// The values that a node can read. Each addition that the node need not know yet may or may not count.
    pub(super) fn range(&self, is_known: impl Fn(Micros) -> bool) -> RangeInclusive<i128> {
        let count = self.confirmed.partition_point(|(at, _)| is_known(*at));
        let known = count
            .checked_sub(1)
            .map_or(Sums::default(), |last| self.confirmed[last].1);
        self.begun.negative + known.positive..=self.begun.positive + known.negative
    }
}
