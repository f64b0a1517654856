//! What a node has saved: first as the unnamed values of the trace, and then as the state of Figure 2.

use crate::entries::{CommandId, EntryId, Index, Term};

/// The number of an item. Equal items have the same number.
pub(crate) type ItemId = u32;

/// How many of an item's numbers may be its index.
pub(crate) const MAX_ITEM_NUMBERS: usize = 3;

/// Saved values of other types are represented by numbers from this one upwards, because it matters whether they change.
pub(crate) const OTHER_VALUES: i64 = 1 << 60;

/// An element of a list, which is an entry if it has a term.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Item {
    pub(crate) term: Option<Term>,
    pub(crate) command: CommandId,
    /// The item's other numbers, in the order of its fields.
    pub(crate) numbers: [Option<i32>; MAX_ITEM_NUMBERS],
}

/// A list as its difference from the one in the previous save.
#[derive(Clone, Debug)]
pub(crate) struct ListChange {
    pub(crate) keep: usize,
    pub(crate) add: Vec<ItemId>,
}

/// The values of one save. Each has the same place in all saves of a trace.
#[derive(Clone, Debug, Default)]
pub(crate) struct Save {
    pub(crate) numbers: Vec<Option<i64>>,
    pub(crate) lists: Vec<Option<ListChange>>,
}

impl Save {
    pub(crate) fn number(&self, place: usize) -> Option<i64> {
        *self.numbers.get(place)?
    }

    /// Brings a list up to date, and returns the items that it has lost; `None` if the save does not fit it.
    pub(crate) fn change(
        &self,
        place: usize,
        list: &mut Vec<ItemId>,
    ) -> Option<(usize, Vec<ItemId>)> {
        let found = self.lists.get(place).and_then(Option::as_ref);
        let Some(change) = found.filter(|change| change.keep <= list.len()) else {
            list.clear();
            return None;
        };
        let dropped = list.split_off(change.keep);
        list.extend(&change.add);
        Some((change.keep, dropped))
    }
}

/// Where a lab saves votedFor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum VotePlace {
    /// The number at this place, less the offset, is the candidate.
    At { place: usize, offset: i64 },
    /// No saved value changes with the vote.
    Nowhere,
    #[default]
    Unknown,
}

/// One way to understand what a trace does not name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Interpretation {
    /// The place of currentTerm.
    pub(crate) term: Option<usize>,
    pub(crate) vote: VotePlace,
    /// What the lab adds to lastLogIndex, because it sends the length of a list.
    pub(crate) last_index_offset: Option<Index>,
}

/// What the user has said about a saved value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Told {
    Nothing,
    Absent,
    At(usize),
}

/// What need not be inferred.
#[derive(Debug)]
pub(crate) struct Givens {
    pub(crate) term: Told,
    pub(crate) vote: Told,
    pub(crate) log: Told,
    pub(crate) snapshot_index: Told,
    pub(crate) last_index_offset: Option<Index>,
    /// What `--field` calls each place of a number.
    pub(crate) names: Vec<String>,
}

/// What the values of a test's saves mean.
#[derive(Debug, Default)]
pub(crate) struct Layout {
    /// Every reading that fits the trace, beginning with the likeliest.
    pub(crate) readings: Vec<Interpretation>,
    /// What `--field` calls each place of a number.
    pub(crate) names: Vec<String>,
    /// The places of the likeliest reading, which are shown but not relied on.
    pub(crate) term: Option<usize>,
    pub(crate) vote: VotePlace,
    pub(crate) log: Option<usize>,
    /// For each save, the index of the first item of its log, if that is certain.
    pub(crate) first_indexes: Vec<Option<Index>>,
    /// Whether the first item of a log is a dummy entry.
    pub(crate) has_dummy: bool,
}

/// A node's log as it was saved last.
#[derive(Clone, Debug, Default)]
pub(crate) struct SavedLog {
    pub(crate) items: Vec<ItemId>,
    /// The index of the first item.
    pub(crate) first: Index,
    /// The entries up to this index are in a snapshot.
    pub(crate) covered: Index,
    pub(crate) is_known: bool,
}

impl SavedLog {
    pub(crate) fn last_index(&self) -> Index {
        self.first + self.items.len() as Index - 1
    }

    pub(crate) fn item(&self, index: Index, items: &[Item]) -> Option<Item> {
        let position = usize::try_from(index - self.first).ok()?;
        if index <= self.covered {
            return None;
        }
        let id = self.items.get(position)?;
        Some(items[*id as usize])
    }

    pub(crate) fn term_at(&self, index: Index, items: &[Item]) -> Option<Term> {
        self.item(index, items)?.term
    }

    /// Whether the log has the entry, or a snapshot that may contain it.
    pub(crate) fn may_hold(&self, id: EntryId, items: &[Item]) -> bool {
        id.index <= self.covered || self.term_at(id.index, items) == Some(id.term)
    }

    /// The last entry of the log, unless it has none beyond its snapshot.
    pub(crate) fn last(&self, items: &[Item]) -> Option<EntryId> {
        let index = self.last_index();
        if !self.is_known {
            return None;
        }
        let term = self.term_at(index, items)?;
        Some(EntryId { term, index })
    }
}
