//! Finds the row of a table that holds its headings.

use std::cmp::Reverse;

use super::grid::Record;
use super::vocabulary::{self, Kind, Meaning};

/// The number of rows in which the headings are looked for.
pub(super) const MAX_TITLE_ROWS: usize = 30;

/// The number of columns whose headings are interpreted. Links are found in all columns.
pub(super) const MAX_COLUMNS: usize = 256;

/// The index of the row that holds the headings. Only strong evidence can turn the rows above it into a title, because they
/// could be students.
pub(super) fn find(rows: &[Record]) -> Option<usize> {
    let count = rows
        .iter()
        .take(MAX_TITLE_ROWS)
        .take_while(|row| !row.has_work())
        .count();
    let link_column = rows.iter().skip(count).find_map(Record::link_column);
    let is_full = |row: &Record| row.filled().count() > 1;
    let first_full = rows.iter().position(is_full).unwrap_or(0);
    let weighed = rows[..count].iter().enumerate().filter_map(|(index, row)| {
        let known: Vec<Meaning> = row
            .filled()
            .take(MAX_COLUMNS)
            .filter_map(vocabulary::meaning)
            .collect();
        let exact = known.iter().filter(|it| it.is_exact).count();
        let identifies = known.iter().any(|it| it.is_exact && it.kind.identifies());
        let has_data = row.filled().any(is_data);
        let is_strong = identifies && (exact > 1 || !has_data);
        let is_plausible = index == first_full
            && !has_data
            && link_column.is_none_or(|column| !row.text(column).is_empty())
            && (exact > 0
                || known.iter().filter(|it| it.kind != Kind::Person).count() > 1
                || stands_above_data(row, &rows[index + 1..]));
        (is_strong || is_plausible).then_some((
            is_strong && is_full(row),
            is_full(row),
            known.len(),
            Reverse(index),
        ))
    });
    weighed.max().map(|(.., Reverse(index))| index)
}

fn is_data(text: &str) -> bool {
    vocabulary::is_mail(text) || vocabulary::is_numeric(text) && !text.contains('=')
}

/// Whether a row has a word above a column of numbers or mail addresses, which reveals headings in any language.
fn stands_above_data(row: &Record, below: &[Record]) -> bool {
    let sample = &below[..below.len().min(MAX_TITLE_ROWS)];
    let is_heading = |column: usize| {
        row.text(column).contains(char::is_alphabetic)
            && sample.iter().all(|it| is_data(it.text(column)))
    };
    sample.len() > 1 && (0..row.cells.len().min(MAX_COLUMNS)).any(is_heading)
}
