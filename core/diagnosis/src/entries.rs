//! The entries that the leaders of a test have sent.
//!
//! By Log Matching, an index and a term determine all earlier entries. The entries therefore form a tree, and the last
//! entry of a log stands for the whole log. A faulty leader can send entries that do not fit the tree, so each fact has
//! the line that revealed it, and a step is judged by what had been sent until then.

use std::collections::BTreeMap;
use std::fmt;

/// A term as the lab numbers it. Some labs begin at −1.
pub type Term = i64;

/// A position in a log, where the first entry has index 1.
pub type Index = i64;

/// The number of a command. Equal commands have the same number.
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

/// An entry with the lines that revealed it and the term before it.
#[derive(Clone, Copy, Debug)]
struct Dated {
    known: Known,
    line: u32,
    line_of_before: u32,
}

impl Dated {
    fn at(self, line: u32) -> Option<Known> {
        let before = if self.line_of_before <= line {
            self.known.before
        } else {
            None
        };
        (self.line <= line).then_some(Known {
            before,
            ..self.known
        })
    }
}

#[derive(Debug, Default)]
pub(crate) struct Entries {
    known: BTreeMap<EntryId, Dated>,
    /// For each term and from each line on, the lowest index that is known to have that term.
    lowest: BTreeMap<(Term, u32), Index>,
    /// The terms whose entries do not form one row, each with the line that first shows it.
    disputed: BTreeMap<Term, u32>,
    first_dispute: Option<u32>,
}

impl Entries {
    /// Records what a request says about an entry. Returns `false` if an earlier request has described it differently.
    pub(crate) fn add(&mut self, id: EntryId, stated: Known, line: u32) -> bool {
        let begins_term = |known: Known| known.before.is_some_and(|term| term != id.term);
        let lowest = self.at(line).lowest(id.term);
        let begins_twice = match lowest {
            Some(index) if id.index < index => {
                self.get(EntryId { index, ..id }).is_some_and(begins_term)
            }
            Some(index) => id.index > index && begins_term(stated),
            None => false,
        };
        if lowest.is_none_or(|index| id.index < index) {
            self.lowest.insert((id.term, line), id.index);
        }
        let first = self.known.entry(id).or_insert(Dated {
            known: stated,
            line,
            line_of_before: line,
        });
        if first.known.before.is_none() {
            first.known.before = stated.before;
            first.line_of_before = line;
        }
        let agrees = first.known.command == stated.command
            && stated
                .before
                .is_none_or(|_| first.known.before == stated.before);
        if begins_twice || !agrees {
            self.disputed.entry(id.term).or_insert(line);
            self.first_dispute.get_or_insert(line);
        }
        agrees
    }

    pub(crate) fn get(&self, id: EntryId) -> Option<Known> {
        Some(self.known.get(&id)?.known)
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = (EntryId, Known)> {
        self.known.iter().map(|(id, dated)| (*id, dated.known))
    }

    /// [`Tree::stretches`] with hindsight, which is good for showing a log but not for judging it.
    pub(crate) fn stretches(&self, log: EntryId) -> impl Iterator<Item = (Index, EntryId)> {
        let undisputed = Some(self.undisputed_from(0)).filter(|tree| tree.get(log).is_some());
        undisputed.unwrap_or(self.at(u32::MAX)).stretches(log)
    }

    /// What is known at a line, and all that later lines add before the first dispute.
    pub(crate) fn undisputed_from(&self, line: u32) -> Tree<'_> {
        self.at(self
            .first_dispute
            .map_or(u32::MAX, |first| line.max(first - 1)))
    }

    pub(crate) fn at(&self, line: u32) -> Tree<'_> {
        Tree {
            entries: self,
            line,
        }
    }
}

/// The entries that had been sent up to a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tree<'a> {
    entries: &'a Entries,
    line: u32,
}

impl Tree<'_> {
    pub(crate) fn get(self, id: EntryId) -> Option<Known> {
        self.entries.known.get(&id)?.at(self.line)
    }

    /// Whether an index with this term may name different entries.
    pub(crate) fn is_disputed(self, term: Term) -> bool {
        self.entries
            .disputed
            .get(&term)
            .is_some_and(|since| *since <= self.line)
    }

    fn lowest(self, term: Term) -> Option<Index> {
        let (&(of, _), &index) = self
            .entries
            .lowest
            .range(..=(term, self.line))
            .next_back()?;
        (of == term).then_some(index)
    }

    /// The known entries of one term, from an index up to `last`.
    pub(crate) fn between(
        self,
        first: Index,
        last: EntryId,
    ) -> impl Iterator<Item = (EntryId, Known)> {
        let from = EntryId {
            index: first.min(last.index),
            ..last
        };
        let all = self.entries.known.range(from..=last);
        all.filter_map(move |(id, dated)| Some((*id, dated.at(self.line)?)))
    }

    /// The stretches of equal terms in a log, from its end backwards and as far as they are certain. Each is its first
    /// index and its last entry.
    pub(crate) fn stretches(self, log: EntryId) -> impl Iterator<Item = (Index, EntryId)> {
        let stretch = move |last: EntryId| {
            let lowest = if self.is_disputed(last.term) {
                None
            } else {
                self.lowest(last.term)
            };
            (
                lowest.map_or(last.index, |index| index.min(last.index)),
                last,
            )
        };
        let first = Some(log).filter(|id| id.index > 0).map(stretch);
        std::iter::successors(first, move |&(index, last)| {
            let term = self.get(EntryId { index, ..last })?.before?;
            (index > 1 && !self.is_disputed(last.term)).then(|| {
                stretch(EntryId {
                    term,
                    index: index - 1,
                })
            })
        })
    }

    /// The term at an index of a log; `None` if that is unknown or beyond its end.
    pub(crate) fn term_at(self, log: EntryId, index: Index) -> Option<Term> {
        let (_, last) = self.stretches(log).find(|(first, _)| *first <= index)?;
        (index <= last.index).then_some(last.term)
    }

    /// Whether a log certainly lacks an entry.
    pub(crate) fn lacks(self, log: EntryId, entry: EntryId) -> bool {
        let other_term = || {
            self.term_at(log, entry.index)
                .is_some_and(|term| term != entry.term)
        };
        log.index < entry.index || log.term < entry.term || other_term()
    }
}
