//! The entries that the leaders of a test have sent.
//!
//! By Log Matching, an index and a term determine all earlier entries. The entries therefore form a tree, and the last
//! entry of a log stands for the whole log.

use std::collections::BTreeMap;
use std::fmt;

/// A term as the lab numbers it. Some labs begin at −1.
pub type Term = i64;

/// A position in a log, where the first entry has index 1.
pub type Index = i64;

/// Equal commands have the same number.
pub(crate) type CommandId = u32;

/// The command of a dummy entry, and usually that of a no-op entry.
pub(crate) const NULL_COMMAND: CommandId = 0;

/// Names an entry, or the log that ends with it. The more up-to-date log is the greater one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    pub term: Term,
    pub index: Index,
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "entry {} of term {}", self.index, self.term)
    }
}

/// What the first request with an entry said about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Known {
    pub(crate) command: CommandId,
    /// The term of the previous entry; `None` at the start of a log, or if the request did not say.
    pub(crate) before: Option<Term>,
}

#[derive(Debug, Default)]
pub(crate) struct Entries {
    known: BTreeMap<EntryId, Known>,
    /// For each term, the lowest index that is known to have it.
    lowest: BTreeMap<Term, Index>,
    /// For each term, the longest log that its leader has revealed.
    longest: BTreeMap<Term, EntryId>,
}

impl Entries {
    /// Returns `false` if an earlier request has described the entry differently.
    pub(crate) fn add(&mut self, id: EntryId, stated: Known) -> bool {
        let lowest = self.lowest.entry(id.term).or_insert(id.index);
        *lowest = id.index.min(*lowest);
        let first = self.known.entry(id).or_insert(stated);
        first.before = first.before.or(stated.before);
        first.command == stated.command
            && stated.before.is_none_or(|_| first.before == stated.before)
    }

    pub(crate) fn reveal(&mut self, leader_term: Term, log: EntryId) {
        let longest = self.longest.entry(leader_term).or_insert(log);
        if log.index > longest.index {
            *longest = log;
        }
    }

    pub(crate) fn get(&self, id: EntryId) -> Option<Known> {
        self.known.get(&id).copied()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = (EntryId, Known)> {
        self.known.iter().map(|(id, known)| (*id, *known))
    }

    /// The known entries of one term, from an index up to `last`.
    pub(crate) fn between(
        &self,
        first: Index,
        last: EntryId,
    ) -> impl Iterator<Item = (EntryId, Known)> {
        let from = EntryId {
            index: first.min(last.index),
            ..last
        };
        self.known
            .range(from..=last)
            .map(|(id, known)| (*id, *known))
    }

    pub(crate) fn log_of_leader(&self, term: Term) -> Option<EntryId> {
        self.longest.get(&term).copied()
    }

    /// The stretches of equal terms in a log, from its end backwards and as far as they are known. Each is its first
    /// index and its last entry.
    pub(crate) fn stretches(&self, log: EntryId) -> impl Iterator<Item = (Index, EntryId)> {
        let stretch = |last: EntryId| {
            let lowest = self.lowest.get(&last.term).copied();
            (
                lowest.map_or(last.index, |index| index.min(last.index)),
                last,
            )
        };
        let first = Some(log).filter(|id| id.index > 0).map(stretch);
        std::iter::successors(first, move |&(index, last)| {
            let term = self.get(EntryId { index, ..last })?.before?;
            (index > 1).then(|| {
                stretch(EntryId {
                    term,
                    index: index - 1,
                })
            })
        })
    }

    /// The term at an index of a log; `None` if that is unknown or beyond its end.
    pub(crate) fn term_at(&self, log: EntryId, index: Index) -> Option<Term> {
        let (_, last) = self.stretches(log).find(|(first, _)| *first <= index)?;
        (index <= last.index).then_some(last.term)
    }

    /// Whether a log certainly lacks an entry.
    pub(crate) fn lacks(&self, log: EntryId, entry: EntryId) -> bool {
        let other_term = || {
            self.term_at(log, entry.index)
                .is_some_and(|term| term != entry.term)
        };
        log.index < entry.index || log.term < entry.term || other_term()
    }
}
