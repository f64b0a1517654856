//! Reads one file, whose format is recognised from its content.

use glassraft_base::stdio::clean_text;
use glassraft_base::wording;
use glassraft_share::scenario::MAX_FILE_BYTES;

use crate::review::Name;

use super::document::{Content, Document, Overrides};
use super::grid::{self, Record};
use super::roster::{ENTRIES, Roster, Student, quoted};
use super::wrapping::Unwrapped;
use super::{delimited, html, json, links, list, table};

/// The maximum number of lines in a text.
const MAX_LINES: usize = 200_000;

/// The links in a file that belongs to one student.
pub(super) fn links_of(document: &Document) -> Vec<String> {
    match &document.content {
        Content::Text(text) => grid::links_in(&clean_text(text)),
        Content::Sheets(sheets) => {
            let cells = sheets
                .iter()
                .flat_map(|(_, rows)| rows)
                .flat_map(|(_, row)| row);
            links::distinct(cells.flat_map(|cell| grid::links_in(cell)))
        }
        Content::Unreadable(_) => Vec::new(),
    }
}

/// The students in a file that lists a class.
pub(super) fn read(document: &Document, overrides: &Overrides) -> Result<Roster, String> {
    let mut roster = match &document.content {
        Content::Text(text) => read_text(text, overrides)?,
        Content::Sheets(sheets) => {
            let tables = sheets.iter().map(|(name, rows)| {
                (
                    name.clone(),
                    rows.iter()
                        .filter_map(|(line, cells)| Record::new(*line, cells))
                        .collect(),
                )
            });
            read_tables(tables.collect(), overrides)?
        }
        Content::Unreadable(reason) => return Err(reason.clone()),
    };
    if let Some(encoding) = &document.guessed_encoding {
        let note = wording!(
            "The text is not Unicode, so it was read as {encoding}.",
            encoding = encoding.clone()
        );
        roster.notes.insert(0, note);
        roster.students.iter_mut().for_each(Student::distrust_name);
    }
    Ok(roster)
}

fn read_text(original: &str, overrides: &Overrides) -> Result<Roster, String> {
    if original.len() > MAX_FILE_BYTES {
        return Err(format!("it is larger than {MAX_FILE_BYTES} bytes"));
    }
    let mut text = without_fences(&clean_text(original));
    if text.lines().count() > MAX_LINES {
        return Err(format!("it has more than {MAX_LINES} lines"));
    }
    if let Some((rows, has_keys)) = json::table(&text) {
        let heading_row = overrides.heading_row.or(has_keys.then_some(1));
        return table::read(
            &rows,
            &Overrides {
                heading_row,
                ..overrides.clone()
            },
        );
    }
    if html::is_document(&text) {
        let numbered = (1..).zip(html::tables(&text));
        let tables: Vec<_> = numbered
            .map(|(number, rows)| (format!("#{number}"), grid::numbered(&rows)))
            .collect();
        if tables
            .iter()
            .flat_map(|(_, rows)| rows)
            .any(|row| row.link_column().is_some())
        {
            return read_tables(tables, overrides);
        }
        text = html::text(&text);
    }
    read_plain(&text, overrides)
}

fn read_plain(text: &str, overrides: &Overrides) -> Result<Roster, String> {
    let source = Unwrapped::new(text);
    let is_table = *overrides != Overrides::default();
    match delimited::table(&source, is_table) {
        Some((rows, delimiter)) => Ok(Roster {
            delimiter,
            ..table::read(&rows, overrides)?
        }),
        None if is_table => {
            let rows = source
                .lines()
                .filter_map(|(number, line)| Record::new(number, &[line.to_owned()]));
            table::read(&rows.collect::<Vec<_>>(), overrides)
        }
        None => list::read(&source),
    }
}

fn read_tables(
    mut tables: Vec<(String, Vec<Record>)>,
    overrides: &Overrides,
) -> Result<Roster, String> {
    tables.retain(|(_, rows)| !rows.is_empty());
    let mut roster = Roster::empty();
    for (name, rows) in &tables {
        if let Some(owner) = owner_of_sheet(name, rows, &roster) {
            let found = links::distinct(
                rows.iter()
                    .flat_map(|row| &row.cells)
                    .flat_map(|cell| cell.links.clone()),
            );
            let students = vec![Student {
                source: ENTRIES,
                ..Student::new(1, &owner, found)
            }];
            roster.append(
                Roster {
                    students,
                    ..Roster::empty()
                },
                None,
            )?;
            continue;
        }
        let part = match single_column(rows) {
            Some(text) => read_plain(&text, overrides)?,
            None => table::read(rows, overrides)?,
        };
        if part.students.is_empty() {
            roster.notes.push(wording!(
                "The table {name} was skipped because no students were found in it.",
                name = quoted(name)
            ));
        } else {
            roster.append(part, (tables.len() > 1).then_some(name))?;
        }
    }
    Ok(roster)
}

/// The student whose work a sheet holds. After its overview, ILIAS has a sheet for each participant, whose title ends with
/// the name. The name of the sheet itself may be shortened, or numbered if two participants share it.
fn owner_of_sheet(sheet: &str, rows: &[Record], overview: &Roster) -> Option<String> {
    let title = rows
        .first()
        .filter(|row| row.filled().count() == 1)
        .and_then(|row| row.filled().next())
        .unwrap_or_default();
    let listed = || {
        overview
            .students
            .iter()
            .filter(|student| student.source != ENTRIES && student.links.is_empty())
            .map(|student| &*student.name)
    };
    let stem = sheet.trim_end_matches(|sign: char| !sign.is_alphabetic());
    let in_title = if stem.is_empty() {
        None
    } else {
        title.find(stem).map(|start| &title[start..])
    };
    let is_listed = |name: &&str| {
        let wanted = Name::new(name).key();
        listed().any(|known| known == *name)
            || !wanted.is_empty() && listed().any(|known| Name::new(known).key() == wanted)
    };
    let ending = || {
        listed()
            .filter(|name| {
                name.contains(' ')
                    && title
                        .strip_suffix(name)
                        .is_some_and(|start| start.ends_with(' '))
            })
            .max_by_key(|name| name.len())
    };
    // A title such as `Results of pass 1 for Brandt, Ada` needs no overview.
    let alone = in_title.filter(|name| {
        name.contains(", ") && !name.contains(char::is_numeric) && title.contains(char::is_numeric)
    });
    in_title
        .into_iter()
        .chain([sheet])
        .find(is_listed)
        .or_else(ending)
        .or(alone)
        .map(str::to_owned)
}

/// The lines of a sheet into which a list was pasted, or a CSV file that the spreadsheet did not split.
fn single_column(rows: &[Record]) -> Option<String> {
    let is_line = |row: &Record| row.cells.len() == 1 && row.line <= MAX_LINES;
    if !rows.iter().all(is_line) || !rows.iter().any(Record::has_work) {
        return None;
    }
    let mut text = String::new();
    let mut line = 1;
    for row in rows {
        text.push_str(&"\n".repeat(row.line.saturating_sub(line)));
        text.push_str(&row.text(0).replace(['\n', '\r'], " "));
        line = row.line;
    }
    Some(text)
}

/// Empties the lines that open and close a block of code in Markdown.
fn without_fences(text: &str) -> String {
    let is_fence = |line: &str| {
        (line.starts_with("```") || line.starts_with("~~~"))
            && line
                .trim_start_matches(['`', '~', ' '])
                .chars()
                .all(char::is_alphanumeric)
    };
    text.lines()
        .flat_map(|line| [if is_fence(line.trim()) { "" } else { line }, "\n"])
        .collect()
}
