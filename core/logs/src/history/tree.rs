//! The logs that matter in a history, as a tree of prefixes, and sets of them as bits.

use crate::rank::rank;

/// Logs by their numbers in a [`Tree`].
pub(super) type Set = u128;

/// The numbers in a set, lowest first.
pub(super) fn members(mut set: Set) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let lowest = (set != 0).then(|| set.trailing_zeros() as usize);
        set &= set.wrapping_sub(1);
        lowest
    })
}

/// The logs that are at most as up-to-date as the log with this number.
pub(super) fn up_to(log: usize) -> Set {
    Set::MAX >> (Set::BITS as usize - 1 - log)
}

/// Some logs, and those of their prefixes that end with the first or the last entry of a term.
///
/// Any other prefix could be shortened to one of these without changing an election. The logs are numbered by their
/// ranks, which differ because each term has one leader. So the empty log has the number 0.
pub(super) struct Tree<'a> {
    pub logs: Vec<&'a [u64]>,
    /// For each log, itself and its prefixes.
    pub prefixes: Vec<Set>,
    /// For each log, itself and those that continue it.
    pub extensions: Vec<Set>,
}

impl<'a> Tree<'a> {
    /// Builds the tree; `None` if a set cannot hold so many logs.
    pub(super) fn new(ends: &[&'a [u64]]) -> Option<Self> {
        let mut logs: Vec<&[u64]> = vec![&[]];
        for log in ends {
            let begins_term = |at: usize| at == 0 || log.get(at) != log.get(at - 1);
            let lengths =
                (1..=log.len()).filter(|&length| begins_term(length - 1) || begins_term(length));
            logs.extend(lengths.map(|length| &log[..length]));
        }
        logs.sort_by_key(|log| rank(log));
        logs.dedup_by_key(|log| rank(log));
        if logs.len() > Set::BITS as usize {
            return None;
        }
        let mut prefixes = vec![0; logs.len()];
        let mut extensions = vec![0; logs.len()];
        for (long, log) in logs.iter().enumerate() {
            for (short, prefix) in logs[..=long].iter().enumerate() {
                // By Log Matching, the last entry decides.
                if log
                    .get(..prefix.len())
                    .is_some_and(|own| own.last() == prefix.last())
                {
                    prefixes[long] |= 1 << short;
                    extensions[short] |= 1 << long;
                }
            }
        }
        Some(Self {
            logs,
            prefixes,
            extensions,
        })
    }

    pub(super) fn number(&self, log: &[u64]) -> usize {
        self.logs.partition_point(|other| rank(other) < rank(log))
    }

    pub(super) fn such_that(&self, fits: impl Fn(&[u64]) -> bool) -> Set {
        let numbers = (0..self.logs.len()).filter(|&log| fits(self.logs[log]));
        numbers.fold(0, |set, log| set | 1 << log)
    }

    /// The longest log that ends with an entry of a term.
    pub(super) fn written_in(&self, term: u64) -> Option<usize> {
        Some(self.older_than(term + 1).ilog2() as usize)
            .filter(|&log| rank(self.logs[log]).0 == term)
    }

    /// The logs that can exist before a term.
    pub(super) fn older_than(&self, term: u64) -> Set {
        up_to(self.logs.partition_point(|log| rank(log).0 < term) - 1)
    }

    /// The logs from which a follower can get to one of `wanted`, while the leader's log is `tip`.
    pub(super) fn sources(&self, wanted: Set, tip: usize) -> Set {
        // A prefix of the leader's log replaces every log that does not contain it.
        let longest = (wanted & self.prefixes[tip]).checked_ilog2();
        wanted | longest.map_or(0, |log| !self.extensions[log as usize])
    }
}
