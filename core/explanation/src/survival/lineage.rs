//! By Log Matching, the logs of a run form a tree, in which the last entry of a log determines all others.

use std::collections::BTreeMap;
use std::iter::successors;

use glassraft_base::Configuration;

/// An entry, or the log that ends with it. The more up-to-date of two logs is the greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tip {
    pub(super) term: u64,
    pub(super) index: u64,
    /// The term and the index of the last entry from an earlier term.
    base: (u64, u64),
}

impl Tip {
    /// The longest log that a node with this one can have as the leader of a term.
    pub(super) fn led_in(self, term: u64) -> Self {
        let base = if term == self.term {
            self.base
        } else {
            (self.term, self.index)
        };
        Self {
            term,
            index: u64::MAX,
            base,
        }
    }
}

/// The tree of a run's logs. It grows by one item for each leader and each configuration, and so more slowly than the logs.
#[derive(Clone, Debug, Default)]
pub(super) struct Lineage {
    /// [`Tip::base`] for each term that has had a leader.
    bases: BTreeMap<u64, (u64, u64)>,
    /// The configuration entries. The empty log stands for the initial configuration.
    pub(super) configurations: BTreeMap<Tip, Configuration>,
}

impl Lineage {
    /// Notes that the entries of a term continue a log; `None` if they are known to continue another.
    pub(super) fn branch(&mut self, log: Tip, term: u64) -> Option<()> {
        let base = log.led_in(term).base;
        (term >= log.term && *self.bases.entry(term).or_insert(base) == base).then_some(())
    }

    pub(super) fn tip(&self, term: u64, index: u64) -> Tip {
        let base = self.bases.get(&term).copied().unwrap_or_default();
        Tip { term, index, base }
    }

    /// The last entry of each term in a log, the newest first.
    fn ends(&self, log: Tip) -> impl Iterator<Item = Tip> {
        successors(Some(log), |end| {
            (end.term > 0).then(|| self.tip(end.base.0, end.base.1))
        })
    }

    /// A log without its entries after an index.
    pub(super) fn prefix(&self, log: Tip, index: u64) -> Tip {
        let end = self
            .ends(log)
            .find(|end| end.base.1 < index)
            .unwrap_or_default();
        Tip {
            index: index.min(end.index),
            ..end
        }
    }

    pub(super) fn contains(&self, log: Tip, entry: Tip) -> bool {
        entry <= log && self.prefix(log, entry.index) == entry
    }

    /// The number of entries that two logs share.
    pub(super) fn shared(&self, mut one: Tip, mut other: Tip) -> u64 {
        while (one.term, one.base) != (other.term, other.base) {
            let later = if one > other { &mut one } else { &mut other };
            *later = self.tip(later.base.0, later.base.1);
        }
        one.index.min(other.index)
    }

    /// The configurations in a log, the newest first.
    pub(super) fn configurations_in(
        &self,
        log: Tip,
    ) -> impl Iterator<Item = (&Tip, &Configuration)> {
        let earlier = self.configurations.range(..=log).rev();
        earlier.filter(move |(entry, _)| self.contains(log, **entry))
    }
}
