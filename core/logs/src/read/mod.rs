//! Reads a table as people write it. `docs/tables.md` describes the forms.
//!
//! The text becomes [`tokens`], and these [`clauses`], each of which is a row or a setting. [`layout`] finds the cells
//! of each log, [`terms`] their meaning, and [`settings`] applies the rest. Configurations and snapshots have
//! [`phrases`] of their own, and the [`members`] are worked out last.
//!
//! Before that, [`entries`] with indexes or commands are reduced to their terms. If the text still cannot be read, it is
//! tried once more without the [`margins`] of its rows. Where it leaves [`doubts`], it is also read in the other ways.

mod clauses;
mod columns;
mod doubts;
mod entries;
mod layout;
mod margins;
mod members;
mod phrases;
mod rewrite;
mod rows;
mod settings;
mod signs;
mod source;
mod subjects;
mod terms;
mod tokens;

use std::ops::Range;
use std::str::FromStr;

use glassraft_base::{Wording, wording};

use self::clauses::Clause;
use self::columns::Columns;
use self::doubts::{Doubt, Doubts};
use self::entries::Entries;
use self::settings::Draft;
use self::source::Source;
use self::tokens::Token;
use crate::error::{Place, TableError};
use crate::row::Row;
use crate::table::Table;

/// The longest text, in bytes. The largest table needs a tenth of it, even in Markdown.
const MAX_TEXT: usize = 20_000;

/// A table, and how its text was understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    table: Table,
    remarks: Vec<Wording>,
    labels: Vec<Option<String>>,
    others: Vec<Table>,
}

impl Reading {
    /// The table.
    #[must_use]
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// The table, without the remarks on its text.
    #[must_use]
    pub fn into_table(self) -> Table {
        self.table
    }

    /// A sentence for each choice that was made because the text is ambiguous, and for what was skipped.
    #[must_use]
    pub fn remarks(&self) -> &[Wording] {
        &self.remarks
    }

    /// If the text has several readings, all of them in the plain notation, beginning with [`Self::table`].
    #[must_use]
    pub fn choices(&self) -> Vec<String> {
        let own = self.others.first().map(|_| &self.table);
        own.into_iter()
            .chain(&self.others)
            .map(Table::to_string)
            .collect()
    }

    /// What the text calls each node.
    #[must_use]
    pub fn labels(&self) -> &[Option<String>] {
        &self.labels
    }
}

impl FromStr for Table {
    type Err = TableError;

    fn from_str(text: &str) -> Result<Self, TableError> {
        Self::read_with(text, &Doubts::default()).map(Reading::into_table)
    }
}

impl Table {
    /// Reads a table that is typed on one line, or pasted from slides, Markdown or a spreadsheet.
    pub fn read(text: &str) -> Result<Reading, TableError> {
        let doubts = Doubts::default();
        let mut reading = Self::read_with(text, &doubts)?;
        // The plain notation has only one reading.
        if text.trim() != reading.table.to_string() {
            for other in doubts
                .reversals()
                .flat_map(|reversed| Self::read_with(text, &reversed))
            {
                if other.table != reading.table && !reading.others.contains(&other.table) {
                    reading.others.push(other.table);
                }
            }
        }
        Ok(reading)
    }

    fn read_with(text: &str, doubts: &Doubts) -> Result<Reading, TableError> {
        if text.len() > MAX_TEXT {
            return Err(TableError::new(wording!(
                "The text is too long for a table, which can have at most {most} bytes.",
                most = MAX_TEXT
            )));
        }
        let source = Source::new(text);
        let as_terms = Attempt::new(&source, &source, None, doubts);
        let as_entries = |entries: &Entries<'_>| {
            let reduced = entries.reduce()?;
            let mut reading = Attempt::new(&source, &reduced.source, reduced.first_index, doubts)
                .read_leniently()?;
            reading.remarks.splice(..0, reduced.remarks);
            Ok(reading)
        };
        match (
            Entries::find(&source).filter(|_| !as_terms.has_marks()),
            as_terms.read(),
        ) {
            (Some(entries), Ok(mut reading)) if !entries.are_certain(&reading.labels) => {
                let logs = reading.table.rows().iter().filter_map(Row::log);
                let remark = entries.doubt(logs.filter(|log| !log.is_empty()).count());
                if remark.is_some() && doubts.decide(Doubt::Pairs, false) {
                    return as_entries(&entries);
                }
                reading.remarks.extend(remark);
                Ok(reading)
            }
            (Some(entries), _) if entries.are_likely() => as_entries(&entries),
            (_, read) => read.or_else(|_| as_terms.read_leniently()),
        }
    }
}

/// Lines whose logs consist of terms.
struct Attempt<'a> {
    /// The text as it was given.
    original: &'a Source,
    lines: Vec<Vec<Token>>,
    /// The parts of the original text which the lines lack.
    skipped: Vec<Range<Place>>,
    /// Whether the logs had more than terms.
    has_entries: bool,
    /// The first index, if the entries had indexes.
    first_index: Option<u64>,
    doubts: &'a Doubts,
}

impl<'a> Attempt<'a> {
    fn new(
        original: &'a Source,
        terms: &Source,
        first_index: Option<u64>,
        doubts: &'a Doubts,
    ) -> Self {
        Self {
            original,
            doubts,
            lines: rewrite::settled(tokens::lines(terms), doubts),
            skipped: signs::stray_signs(terms),
            has_entries: terms.chars != original.chars,
            first_index,
        }
    }

    /// Whether a row has a snapshot or a configuration, as in `11(-n2)`, which must not pass for a command.
    fn has_marks(&self) -> bool {
        self.lines
            .iter()
            .flat_map(|line| clauses::clauses(line))
            .flatten()
            .any(|clause| !clause.marks.is_empty())
    }

    fn read_leniently(mut self) -> Result<Reading, TableError> {
        self.read().or_else(|error| {
            // In a table with columns of state, what looks like a margin is a cell.
            if self.lines.iter().any(|line| Columns::of(line).is_some()) {
                return Err(error);
            }
            self.lines = self
                .lines
                .iter()
                .flat_map(|line| margins::rows_in(line))
                .collect();
            let margins = margins::trim(&mut self.lines);
            self.skipped
                .retain(|sign| !margins.iter().any(|margin| margin.contains(&sign.start)));
            self.skipped.extend(margins);
            self.read()
        })
    }

    fn read(&self) -> Result<Reading, TableError> {
        let mut remarks = Vec::new();
        let (rows, mut settings) = rows::rows_and_settings(&self.lines, &mut remarks)?;
        let (mut strips, first_index) = match &rows[..] {
            [line] if line.names.is_empty() && (line.facts.is_empty() || !line.has_colon) => {
                settings.push(line.clone());
                let bare = Clause {
                    facts: Vec::new(),
                    has_colon: true,
                    ..line.clone()
                };
                let mut all = layout::of_line(&bare, self.doubts, &mut remarks);
                terms::drop_placeholders(&mut all, &mut remarks);
                (all, None)
            }
            _ => {
                let mut all = layout::of_rows(&rows, &mut remarks)?;
                terms::drop_placeholders(&mut all, &mut remarks);
                let first = match all.first() {
                    // These terms may count up, but they come from entries.
                    Some(head)
                        if self.has_entries
                            && head.clause.body.iter().any(|token| token.is_sign("[")) =>
                    {
                        None
                    }
                    _ => terms::take_indexes(&mut all, self.doubts, &mut remarks)?,
                };
                (all, first)
            }
        };
        let labels = rows::labels(&mut strips, &mut remarks)?;
        let mut skipped = self.skipped.clone();
        for strip in &strips {
            // Only the last word before a log is its label.
            if let [first, .., label] = &strip.clause.names[..]
                && !first.is_word("server node")
            {
                skipped.push(first.place..label.place);
            }
        }
        remarks.extend(self.original.remark_on(&skipped));
        let mut marked = Vec::new();
        let logs = terms::logs(&strips, self.doubts, &mut marked, &mut remarks)?;
        let mut draft = Draft {
            rows: logs.into_iter().map(Row::new).collect(),
            labels,
            first_index: first_index.or(self.first_index).unwrap_or(1),
            members: Vec::new(),
            doubts: self.doubts,
        };
        if !strips.is_empty() {
            let in_rows = strips
                .iter()
                .enumerate()
                .map(|(row, strip)| (Some(row), &strip.clause));
            let all: Vec<_> = in_rows
                .chain(settings.iter().map(|clause| (None, clause)))
                .collect();
            draft.apply(&all, &marked)?;
        }
        let table = members::apply(
            &draft,
            Table::of_rows(draft.rows.clone(), draft.first_index)?,
        )?;
        remarks.extend(members::repetitions(&table));
        remarks.dedup();
        Ok(Reading {
            table,
            others: Vec::new(),
            remarks,
            labels: draft.labels,
        })
    }
}
