//! Decides which field of the entries is the term, and which the index.

use super::series::Series;
use super::syntax::{Entry, Shape, number};
use crate::read::tokens::counts_up;

/// A number of at least this size beside a smaller one is more likely a command than a term or a first index.
const LARGE: u64 = 100;

/// Few logs begin with a term as late as this.
const LATE: u64 = 10;

/// The number of fields at each end of an entry among which the term is looked for.
const MAX_FIELDS: usize = 4;

/// The place of a field. Go prints a command of several words without quotes, so what follows it is counted from the end.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    FromStart(usize),
    FromEnd(usize),
}

impl Field {
    fn position(self, entry: &Entry) -> Option<usize> {
        match self {
            Self::FromStart(offset) => Some(offset),
            Self::FromEnd(offset) => entry.fields.len().checked_sub(offset + 1),
        }
    }

    fn value(self, entry: &Entry) -> Option<u64> {
        number(entry.fields.get(self.position(entry)?)?)
    }
}

/// What the values of a field look like, if it is a number in every entry.
struct Column {
    field: Field,
    lowest: u64,
    highest: u64,
    rises: bool,
    counts: bool,
    /// Whether the field has the same value in the first entry of each log.
    starts_alike: bool,
    is_marked_as_term: bool,
    /// Whether the field may be the argument of a command, as in `{1 set x 5}`.
    follows_word: bool,
}

impl Column {
    fn of(all: &[Series], field: Field) -> Option<Self> {
        let mut logs: Vec<Vec<u64>> = Vec::new();
        for series in all {
            logs.push(
                series
                    .entries
                    .iter()
                    .map(|entry| field.value(entry))
                    .collect::<Option<_>>()?,
            );
        }
        let first = &all[0].entries[0];
        Some(Self {
            field,
            lowest: *logs.iter().flatten().min()?,
            highest: *logs.iter().flatten().max()?,
            rises: logs.iter().all(|log| log.is_sorted()),
            counts: logs.iter().all(|log| counts_up(log)),
            starts_alike: logs.iter().all(|log| log[0] == logs[0][0]),
            follows_word: first.fields[..field.position(first)?]
                .iter()
                .any(|earlier| number(earlier).is_none()),
            is_marked_as_term: first.fields[field.position(first)?].starts_with(['t', 'T']),
        })
    }

    /// A score for how much the field looks like an index; greater is more.
    fn as_index(&self) -> [bool; 3] {
        [true, self.starts_alike, self.lowest <= 1].map(|sign| sign && self.counts)
    }
}

pub(super) struct Fields {
    term: Field,
    index: Option<Field>,
}

impl Fields {
    /// Finds the fields for the term and the index. `None` if no field can be the term, or if mere pairs of numbers have no index.
    pub(super) fn of(all: &[Series]) -> Option<Self> {
        let shape = all[0].shape();
        let width = all[0].entries[0].fields.len();
        if shape == Shape::Named {
            return Some(Self {
                term: Field::FromStart(0),
                index: Some(Field::FromStart(1)),
            });
        }
        let is_even = all
            .iter()
            .flat_map(|series| &series.entries)
            .all(|entry| entry.fields.len() == width);
        let from_end = (0..MAX_FIELDS).filter(|_| !is_even).map(Field::FromEnd);
        let fields = (0..MAX_FIELDS).map(Field::FromStart).chain(from_end);
        let columns: Vec<Column> = fields.filter_map(|field| Column::of(all, field)).collect();
        // A struct of two fields in Go has a term and a command.
        let is_struct = shape == Shape::Tuple('{') && width == 2;
        let is_printed = shape == Shape::Tuple('{')
            || all[0].is_list && matches!(shape, Shape::Tuple(_) | Shape::Joined(':'));
        // A single list such as `{1:112, 2:11}` or `[(1,1,2), (1,1,3)]` is more likely a whole table.
        let is_table = all.len() == 1
            && (shape == Shape::Joined(':')
                || shape != Shape::Tuple('{')
                    && columns.iter().all(|column| column.highest < LATE));
        let has_commands = is_printed && !is_table || !all.iter().all(Series::has_only_numbers);
        let counter = columns
            .iter()
            .rev()
            .max_by_key(|column| (column.as_index(), column.highest))
            .filter(|column| column.counts && !is_struct);
        // The terms 1, 2, 3 count up too, so they pass for indexes only if another field looks like terms.
        let is_index = |column: &Column| {
            let is_rival = |other: &Column| {
                other.field != column.field
                    && other.rises
                    && other.follows_word == column.follows_word
                    && (other.lowest < LATE || column.lowest > 1)
            };
            counter.is_some_and(|best| best.field == column.field)
                && (!has_commands || columns.iter().any(is_rival))
        };
        let term = columns.iter().min_by_key(|column| {
            let is_unlikely = column.highest == 0 || has_commands && column.highest >= LARGE;
            (
                !column.is_marked_as_term,
                is_unlikely,
                is_index(column),
                column.lowest >= LATE,
                !column.rises,
                column.follows_word,
                column.highest,
            )
        })?;
        let may_be_index = |column: &&Column| {
            let may_be_command = is_printed && width == 2 && (is_struct || column.lowest >= LARGE);
            column.field != term.field
                && column.counts
                && (column.lowest <= 1 && column.starts_alike
                    || !may_be_command && column.follows_word == term.follows_word)
        };
        let index = columns
            .iter()
            .rev()
            .filter(may_be_index)
            .max_by_key(|column| column.as_index());
        (has_commands || index.is_some()).then(|| Self {
            term: term.field,
            index: index.map(|column| column.field),
        })
    }

    pub(super) fn term(&self, entry: &Entry) -> u64 {
        self.term.value(entry).unwrap_or(0)
    }

    pub(super) fn index(&self, entry: &Entry) -> Option<u64> {
        self.index?.value(entry)
    }

    /// The other fields, without the flags and addresses in which the replicas of an entry may differ.
    pub(super) fn command(&self, entry: &Entry) -> String {
        let used = [
            self.term.position(entry),
            self.index.and_then(|field| field.position(entry)),
        ];
        let others = entry.fields.iter().enumerate().filter(|(at, field)| {
            let is_flag = ["true", "false"].contains(&&*field.to_lowercase());
            !used.contains(&Some(*at)) && !is_flag && !field.contains("0x") && !field.contains('@')
        });
        others
            .map(|(_, field)| field.replace([' ', '"', '\''], ""))
            .collect()
    }
}
