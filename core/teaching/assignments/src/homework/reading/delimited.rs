//! Recognises tables in plain text: CSV with any usual delimiter, and the tables of Markdown.

use std::collections::BTreeMap;

use super::grid::Record;
use super::wrapping::Unwrapped;
use super::{headings, links};

/// The delimiters that are tried. Of two that fit equally well, the later is taken, because names contain commas.
const DELIMITERS: [u8; 4] = *b"|,;\t";

/// The rows and their delimiter, or `None` if the text is more likely a list and the teacher has not said otherwise.
pub(super) fn table(source: &Unwrapped, is_certain: bool) -> Option<(Vec<Record>, u8)> {
    if source
        .lines()
        .take(headings::MAX_TITLE_ROWS)
        .any(|(_, line)| is_rule(line))
    {
        let rows = markdown(source);
        if has_link_column(&rows, true) && headings::find(&rows).is_some()
            || has_link_column(&rows, false)
        {
            return Some((rows, b','));
        }
    }
    let present = DELIMITERS
        .into_iter()
        .filter(|sign| source.text.contains(char::from(*sign)));
    let tables = present.filter_map(|delimiter| {
        let rows = records(source, delimiter);
        let has_headings = headings::find(&rows).is_some_and(|index| rows[index].cells.len() > 1);
        let has_links = rows.iter().any(|row| row.link_column().is_some());
        let is_table = has_link_column(&rows, has_headings || delimiter == b'\t')
            || has_headings && !has_links;
        (is_table || is_certain).then(|| {
            (
                (is_table, has_headings, regular_rows(&rows)),
                rows,
                delimiter,
            )
        })
    });
    let (_, rows, delimiter) = tables.max_by_key(|(fit, ..)| *fit)?;
    Some((rows, if delimiter == b'|' { b',' } else { delimiter }))
}

/// Whether most links have a cell of their own. In `Brandt, Ada https://…`, the comma is part of the name.
fn has_link_column(rows: &[Record], allows_prose: bool) -> bool {
    let is_apart = |row: &Record| {
        let (before, _) = links::around(row.text(row.link_column()?));
        Some(row.cells.len() > 1 && (allows_prose || before.is_empty() || before.starts_with('<')))
    };
    let votes: Vec<bool> = rows.iter().filter_map(is_apart).collect();
    !votes.is_empty() && 2 * votes.iter().filter(|vote| **vote).count() >= votes.len()
}

/// The greatest number of rows that have the same number of cells, and more than one.
fn regular_rows(rows: &[Record]) -> usize {
    let mut by_width = BTreeMap::<usize, usize>::new();
    for row in rows.iter().filter(|row| row.cells.len() > 1) {
        *by_width.entry(row.cells.len()).or_default() += 1;
    }
    by_width.into_values().max().unwrap_or(0)
}

/// Whether a line is the one below the headings of a Markdown table.
fn is_rule(line: &str) -> bool {
    line.contains('|') && line.contains('-') && line.chars().all(|sign| "|-:+ ".contains(sign))
}

fn markdown(source: &Unwrapped) -> Vec<Record> {
    let rows = source
        .lines()
        .filter(|(_, line)| !is_rule(line))
        .filter_map(|(number, line)| {
            // A line cannot contain a line break, so that can stand in for an escaped bar.
            let masked = line.strip_prefix('|').unwrap_or(line).replace("\\|", "\n");
            let cells: Vec<String> = masked
                .split_terminator('|')
                .map(|cell| cell.replace('\n', "|"))
                .collect();
            Record::new(number, &cells)
        });
    rows.collect()
}

fn records(source: &Unwrapped, delimiter: u8) -> Vec<Record> {
    let mut rows = Vec::new();
    let mut index = 0;
    for (raw, cells) in parse(&source.text, delimiter) {
        let own = raw.trim_start_matches('\n');
        let first = index + raw.len() - own.len();
        index += raw.matches('\n').count();
        if is_well_quoted(own, &cells) {
            rows.extend(Record::new(source.number(first), &cells));
            continue;
        }
        // A stray quotation mark must not swallow the students below it.
        for (place, line) in (first..).zip(own.lines()) {
            rows.extend(Record::new(
                source.number(place),
                &split_loosely(line, delimiter),
            ));
        }
    }
    rows
}

/// The source and the cells of each row.
fn parse(text: &str, delimiter: u8) -> Vec<(&str, Vec<String>)> {
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut rows = Vec::new();
    let mut row = csv::StringRecord::new();
    let mut start = 0;
    // There are no errors, because the text is UTF-8 and rows may have any length.
    while let Ok(true) = reader.read_record(&mut row) {
        let end = usize::try_from(reader.position().byte()).unwrap_or(text.len());
        rows.push((
            text.get(start..end).unwrap_or_default(),
            row.iter().map(str::to_owned).collect(),
        ));
        start = end;
    }
    rows
}

/// Whether writing the cells again gives their source, with no space before an opening quotation mark.
fn is_well_quoted(raw: &str, cells: &[String]) -> bool {
    let end = cells.iter().try_fold(raw, |rest, cell| {
        let is_quoted = rest.trim_start_matches(' ').starts_with('"');
        let written = if is_quoted {
            &format!("\"{}\"", cell.replace('"', "\"\""))
        } else {
            cell
        };
        Some(rest.strip_prefix(written)?.get(1..).unwrap_or_default())
    });
    end.is_some()
}

/// Splits a line that was typed by hand. Quotation marks count only if they enclose a whole cell.
fn split_loosely(line: &str, delimiter: u8) -> Vec<String> {
    let sign = char::from(delimiter);
    let mut cells = Vec::new();
    let mut unread = Some(line);
    while let Some(rest) = unread {
        let enclosed = rest
            .trim_start_matches(' ')
            .strip_prefix('"')
            .and_then(|it| it.split_once('"'));
        let (cell, after) = enclosed
            .map(|(inside, after)| (inside, after.trim_start_matches(' ')))
            .filter(|(_, after)| after.is_empty() || after.starts_with(sign))
            .unwrap_or_else(|| rest.split_at(rest.find(sign).unwrap_or(rest.len())));
        cells.push(cell.to_owned());
        unread = after.strip_prefix(sign);
    }
    cells
}
