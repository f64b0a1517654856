//! Reads the students from the rows of a table.

use std::collections::BTreeSet;

use glassraft_base::wording;

use super::columns::{self, Columns};
use super::document::Overrides;
use super::grid::{Cell, Record};
use super::roster::{Roster, Student};
use super::{date, headings, links, vocabulary};

/// Reads the students of a table. There are none if it has neither links nor headings that identify anyone.
pub(super) fn read(all: &[Record], overrides: &Overrides) -> Result<Roster, String> {
    let mut roster = Roster::empty();
    let has_links = all.iter().any(|row| row.link_column().is_some());
    if !has_links && !lists_people(all) {
        return Ok(roster);
    }
    let place = match overrides.heading_row {
        None => headings::find(all),
        Some(0) => None,
        Some(line) => {
            let found = all.iter().position(|row| row.line == line);
            Some(found.ok_or_else(|| {
                format!("line {line} cannot hold the headings, because no row begins there")
            })?)
        }
    };
    let heading = place.map(|index| &all[index]);
    let columns = Columns::choose(
        heading,
        &all[place.map_or(0, |index| index + 1)..],
        overrides,
    )?;
    let title = |column: &usize| {
        heading.map_or_else(
            || columns::letters(*column),
            |row| row.text(*column).to_owned(),
        )
    };
    roster.headings = columns.identity.iter().map(title).collect();
    let dates = date::of_rows(&Vec::from_iter(
        all.iter().map(|row| row.filled().collect()),
    ));
    let mut with_names = BTreeSet::new();
    let mut with_links = BTreeSet::new();
    for (index, row) in all
        .iter()
        .enumerate()
        .filter(|(index, _)| Some(*index) != place)
    {
        if !row.has_work() && (Some(index) < place || is_remark(row, heading, &columns)) {
            roster.skip(row.line, &row.filled().collect::<Vec<_>>().join(", "));
            continue;
        }
        let counts = |column: &usize| {
            !row.cells[*column].links.is_empty()
                && (columns.links.is_empty() || columns.links.contains(column))
        };
        let linked = (0..row.cells.len()).filter(counts);
        with_links.extend(linked.clone());
        let found = links::distinct(linked.flat_map(|column| row.cells[column].links.clone()));
        let (name, sources) = name(row, &columns);
        with_names.extend(sources);
        roster.push(Student {
            identity: columns
                .identity
                .iter()
                .map(|column| row.text(*column).to_owned())
                .collect(),
            date: dates[index],
            ..Student::new(row.line, &name, found)
        })?;
    }
    let mut notes = vec![match heading {
        Some(row) => wording!("The headings were taken from line {line}.", line = row.line),
        None => wording!("The table was read without a heading row."),
    }];
    if !with_names.is_empty() {
        notes.push(wording!(
            "Columns used for names: {columns}",
            columns = columns::labels(with_names, heading)
        ));
    }
    if !with_links.is_empty() {
        notes.push(wording!(
            "Columns used for links: {columns}",
            columns = columns::labels(with_links, heading)
        ));
    }
    notes.append(&mut roster.notes);
    Ok(Roster { notes, ..roster })
}

fn lists_people(rows: &[Record]) -> bool {
    headings::find(rows).is_some_and(|index| {
        let mut known = rows[index]
            .filled()
            .take(headings::MAX_COLUMNS)
            .filter_map(vocabulary::meaning);
        known.any(|it| it.kind.identifies())
    })
}

/// Whether a row is a comment, a sum, a repetition of the headings, or a second row of headings above the marks.
fn is_remark(row: &Record, heading: Option<&Record>, columns: &Columns) -> bool {
    let first = row.filled().next().unwrap_or_default();
    let is_comment = row.cells.len() == 1 && first.starts_with('#') || first == "sep=";
    let mut identity = columns
        .identity
        .iter()
        .map(|column| row.text(*column))
        .filter(|text| !text.is_empty());
    let is_nobody =
        row.text(0).is_empty() && row.link_column().is_none() && identity.clone().next().is_none();
    // `Sum` is also a surname, but then the row has a link, a given name or a number as well.
    let is_sum = row.link_column().is_none()
        && vocabulary::is_summary(first)
        && identity.all(|text| text == first);
    is_comment || is_nobody || is_sum || heading.is_some_and(|it| it.filled().eq(row.filled()))
}

/// The name in a row, and the columns that it comes from.
fn name(row: &Record, columns: &Columns) -> (String, Vec<usize>) {
    fn own_text(cell: &Cell) -> &str {
        if cell.links.is_empty() {
            &cell.text
        } else {
            links::name_beside(&cell.text)
        }
    }
    let from = |set: &[usize]| {
        let parts = set
            .iter()
            .filter_map(|column| row.cells.get(*column))
            .map(own_text);
        let filled: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        (!filled.is_empty()).then(|| (filled.join(" "), set.to_vec()))
    };
    let named = columns.names.iter().find_map(|set| from(set));
    named.or_else(|| from(&[0])).unwrap_or_default()
}
