//! Reduces logs whose entries have indexes or commands to lists of their terms.
//!
//! [`syntax`] recognises one entry, [`series`] finds the logs, and [`fields`] decides what their numbers mean.

mod fields;
mod series;
mod syntax;

use glassraft_base::{Wording, wording};

use self::fields::Fields;
use self::series::Series;
use self::syntax::{Entry, Shape, Text, number};
use super::layout::looks_like_pairs;
use super::source::Source;
use super::terms::{counted_from_zero, indexes_out_of_step, placeholder_dropped};
use super::tokens::plain;
use crate::error::TableError;
use crate::table::{MAX_ENTRIES, MAX_FIRST_INDEX, first_index_out_of_range, too_many_entries};

/// The logs in a text whose entries have indexes or commands.
pub(super) struct Entries<'a> {
    source: &'a Source,
    /// The series of entries; never empty.
    all: Vec<Series>,
}

/// A text in which each log is a list of terms.
pub(super) struct Reduced {
    pub source: Source,
    pub first_index: Option<u64>,
    pub remarks: Vec<Wording>,
}

impl<'a> Entries<'a> {
    pub(super) fn find(source: &'a Source) -> Option<Self> {
        let chars = source.chars.iter().map(|&written| match written {
            _ if written.is_ascii() => written,
            '⟨' | '〈' => '<',
            '⟩' | '〉' => '>',
            '‘'..='„' => '"',
            _ => plain(written).unwrap_or(' '),
        });
        let all = series::find(Text(&Vec::from_iter(chars)));
        let found = Self { source, all };
        // All entries have the same number of fields, so lists of numbers that differ in length must be whole logs instead.
        let width = found.entries().next()?.fields.len();
        (!found.has_only_numbers() || found.entries().all(|entry| entry.fields.len() == width))
            .then_some(found)
    }

    fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.all.iter().flat_map(|series| &series.entries)
    }

    fn has_only_numbers(&self) -> bool {
        self.all.iter().all(Series::has_only_numbers)
    }

    /// Whether the series are worth reading as entries if the text makes no sense otherwise.
    pub(super) fn are_likely(&self) -> bool {
        self.all.iter().any(Series::is_telling)
    }

    /// Whether the series are entries even if the text can also be read as the terms of nodes with these labels.
    pub(super) fn are_certain(&self, labels: &[Option<String>]) -> bool {
        let has_several = self.all.iter().any(|series| series.entries.len() > 1);
        // On one line, `(1,1) (1,2)` are two logs, but no log has falling terms.
        let falls = |entry: &Entry| !entry.fields.iter().map(|field| number(field)).is_sorted();
        let is_pair = |entry: &Entry| entry.fields.len() == 2;
        let fills_line = self.all[0].entries.len() == labels.len() && self.entries().all(is_pair);
        let is_log = fills_line && self.have_indexes();
        let line = |series: &Series| self.source.places[series.span.start].0;
        let are_rows = labels.len() < self.entries().count()
            || labels.iter().any(Option::is_some)
            || self.all.iter().any(|series| {
                line(series) != line(&self.all[0])
                    || series.span != self.all[0].span && series.is_list
            });
        let is_from_go = |entry: &Entry| {
            entry.shape == Shape::Tuple('{')
                && !self.source.chars[entry.span.clone()].contains(&',')
        };
        self.are_likely()
            && match self.all[0].shape() {
                Shape::Named => true,
                Shape::Tuple('[') => {
                    self.all.len() > 1
                        && (self.all.iter().all(|series| series.is_list)
                            || are_rows && self.entries().all(is_pair) && self.reduce().is_ok())
                }
                Shape::Tuple(_)
                    if self.all[0].is_list
                        && (!self.has_only_numbers() || self.entries().all(is_from_go)) =>
                {
                    true
                }
                Shape::Tuple(_) => {
                    are_rows && (self.all[0].is_list || self.entries().all(is_pair))
                        || is_log && self.entries().any(falls)
                }
                Shape::Joined(_) if !self.has_only_numbers() || !has_several => false,
                Shape::Joined(',') => are_rows,
                Shape::Joined('-') => are_rows || is_log && self.entries().any(falls),
                Shape::Joined(_) => are_rows || self.have_indexes(),
            }
    }

    fn have_indexes(&self) -> bool {
        Fields::of(&self.all).is_some_and(|fields| fields.index(&self.all[0].entries[0]).is_some())
    }

    /// The remark for a text that was read as `logs` logs of two terms, although each could be one entry with an index and a term.
    pub(super) fn doubt(&self, logs: usize) -> Option<Wording> {
        let fields = Fields::of(&self.all)?;
        let first = &self.all[0].entries[0];
        let is_usual = matches!(first.shape, Shape::Tuple('[') | Shape::Joined(',' | ':'))
            && self.all[0].entries.len() == 1;
        let could_be = first.fields.len() == 2
            && self.entries().count() == logs
            && self
                .all
                .iter()
                .all(|series| fields.index(&series.entries[0]) == Some(1));
        (could_be && !is_usual).then(|| {
            wording!(
                "“{text}” was read as a log of two terms. For a pair of index and term, write “S1: 1:1 2:1”.",
                text = self.source.quote(first.span.clone())
            )
        })
    }

    fn error(&self, entry: &Entry, problem: Wording) -> TableError {
        TableError::at(self.source.places[entry.span.start], problem)
    }

    /// Whether a row mixes pairs with single numbers, as in `S1: 1 1:2` or `1.1 1.2 2`.
    fn has_term_beside(&self, series: &Series) -> bool {
        let before = &self.source.chars[..series.span.start];
        let after = &self.source.chars[series.span.end..];
        let label = before
            .iter()
            .rposition(|sign| !sign.is_ascii_digit() && !" ,".contains(*sign))
            .unwrap_or(0);
        before[label..].starts_with(&[':', ' ']) && before[label..].iter().any(char::is_ascii_digit)
            || after
                .iter()
                .find(|sign| !" ,".contains(**sign))
                .is_some_and(char::is_ascii_digit)
    }

    pub(super) fn reduce(&self) -> Result<Reduced, TableError> {
        let fields = Fields::of(&self.all)
            .ok_or_else(|| self.error(&self.all[0].entries[0], looks_like_pairs()))?;
        let mut source = Source::default();
        let mut copied = 0;
        let mut logs = Vec::new();
        for series in &self.all {
            if !series.is_list && series.has_only_numbers() && self.has_term_beside(series) {
                return Err(self.error(&series.entries[0], looks_like_pairs()));
            }
            let log = &series.entries[usize::from(fields.term(&series.entries[0]) == 0)..];
            if let Some(extra) = log.get(MAX_ENTRIES) {
                return Err(self.error(extra, too_many_entries()));
            }
            source.copy(self.source, copied..series.span.start);
            source.push(" [", self.source.places[series.span.start]);
            for (at, entry) in log.iter().enumerate() {
                let comma = if at > 0 { "," } else { "" };
                source.push(
                    &format!("{comma}{}", fields.term(entry)),
                    self.source.places[entry.span.start],
                );
            }
            source.push("]", self.source.places[series.span.end - 1]);
            copied = series.span.end;
            logs.push(log);
        }
        source.copy(self.source, copied..self.source.chars.len());
        let written = self.first_index(&logs, &fields)?;
        self.compare_commands(&logs, &fields)?;
        let first_index = written.map(|index| index.max(1));
        let mut remarks = Vec::new();
        if let Some(longest @ [.., last]) = logs.iter().max_by_key(|log| log.len()) {
            remarks.push(wording!(
                "“{text}” was read as entry {index} of term {term}, and the others in the same way. Only indexes and terms are used.",
                text = self.source.quote(last.span.clone()),
                index = first_index.unwrap_or(1) + longest.len() as u64 - 1,
                term = fields.term(last)
            ));
        }
        let mut kept = self.all.iter().zip(&logs);
        remarks.extend(
            kept.any(|(series, log)| series.has_placeholder || log.len() < series.entries.len())
                .then(placeholder_dropped),
        );
        remarks.extend((written == Some(0)).then(counted_from_zero));
        Ok(Reduced {
            source,
            first_index,
            remarks,
        })
    }

    /// The index with which all logs begin, if the entries have indexes.
    fn first_index(&self, logs: &[&[Entry]], fields: &Fields) -> Result<Option<u64>, TableError> {
        let Some(first) = logs.iter().find_map(|log| fields.index(log.first()?)) else {
            return Ok(None);
        };
        for (offset, entry) in logs.iter().flat_map(|log| (0..).zip(*log)) {
            let problem = match fields.index(entry) {
                _ if first > MAX_FIRST_INDEX => first_index_out_of_range(),
                Some(index) if index != first && offset == 0 => wording!(
                    "The logs begin at different indexes. For a compacted log, write only the terms, as in “snapshot(5,3) 3 4”."
                ),
                Some(index) if index != first + offset => indexes_out_of_step(),
                _ => continue,
            };
            return Err(self.error(entry, problem));
        }
        Ok(Some(first))
    }

    /// Refuses logs whose commands contradict each other. A table keeps no commands, so it would call such logs possible.
    fn compare_commands(&self, logs: &[&[Entry]], fields: &Fields) -> Result<(), TableError> {
        let mut seen: Vec<(usize, u64, &Entry)> = Vec::new();
        for (at, entry) in logs.iter().flat_map(|log| log.iter().enumerate()) {
            let term = fields.term(entry);
            let command = fields.command(entry);
            match seen.iter().find(|known| (known.0, known.1) == (at, term)) {
                _ if command.is_empty() => {}
                None => seen.push((at, term, entry)),
                Some((.., other)) if fields.command(other) == command => {}
                Some((.., other)) => {
                    let problem = wording!(
                        "“{one}” and “{other}” have the same index and term but different commands, which violates Log Matching.",
                        one = self.source.quote(other.span.clone()),
                        other = self.source.quote(entry.span.clone())
                    );
                    return Err(self.error(entry, problem));
                }
            }
        }
        Ok(())
    }
}
