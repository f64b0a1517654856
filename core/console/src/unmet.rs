//! The uses of `expect` that have failed, and that nothing has handled.
//!
//! A shell forgets a failure as soon as the next command succeeds. An assertion must not be forgotten, unless the script says so with
//! `||`, or tries again with `retry`.

use std::collections::BTreeMap;

/// A place in the order of all failures, since which a command may take them back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UnmetMark(u64);

/// The entry of each unmet expectation.
#[derive(Debug, Default)]
pub(crate) struct Unmet {
    entries: BTreeMap<UnmetMark, EntryNumber>,
    next: UnmetMark,
}

/// The number of a console's entry.
type EntryNumber = u64;

impl Unmet {
    pub(crate) fn mark(&self) -> UnmetMark {
        self.next
    }

    pub(crate) fn add(&mut self, entry: EntryNumber) {
        self.entries.insert(self.next, entry);
        self.next.0 += 1;
    }

    /// Takes back the failures of an entry since a mark.
    pub(crate) fn forgive(&mut self, entry: EntryNumber, since: UnmetMark) {
        self.entries
            .retain(|mark, owner| *owner != entry || *mark < since);
    }

    /// Forgets the failures of the entries that the console has dropped.
    pub(crate) fn retain(&mut self, is_kept: impl Fn(EntryNumber) -> bool) {
        self.entries.retain(|_, owner| is_kept(*owner));
    }

    pub(crate) fn has(&self, entry: EntryNumber) -> bool {
        self.entries.values().any(|owner| *owner == entry)
    }
}
