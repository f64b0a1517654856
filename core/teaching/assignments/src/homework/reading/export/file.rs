//! Reads the students and the columns of an exported gradebook.

use glassraft_base::{Wording, wording};
use glassraft_share::scenario::MAX_FILE_BYTES;

use crate::homework::reading::document::{Content, Document, Overrides};
use crate::homework::reading::grid::{self, Record};
use crate::homework::reading::roster::Roster;
use crate::homework::reading::{columns, headings, platforms, table, vocabulary};
use crate::review::Name;

use super::cells;

/// A gradebook as a learning platform has exported it.
pub struct Export {
    pub(super) bytes: Vec<u8>,
    pub(super) text: String,
    pub(super) delimiter: u8,
    /// The cells of each row. A student's line is the number of a row here, from 1.
    pub(super) rows: Vec<Vec<String>>,
    pub(super) class: Roster,
    headings: Record,
}

/// The hundredths in `2`, `2.50`, `2,5` or `85.00 %`.
pub(super) fn hundredths(cell: &str) -> Option<u32> {
    glassraft_base::text::parse_decimal(&cell.trim_end_matches('%').trim().replace(',', "."), 100)?
        .try_into()
        .ok()
}

impl Export {
    /// Reads the bytes of a file, and the document that they were decoded to.
    ///
    /// # Errors
    /// The file is not CSV, or lists no students.
    pub fn read(bytes: Vec<u8>, opened: &[Document]) -> Result<Self, Wording> {
        let refusal = || {
            wording!(
                "This is not a gradebook in CSV with headings and a row for each student. Export it from your learning platform as CSV."
            )
        };
        let text = match opened.first().map(|document| &document.content) {
            Some(Content::Text(text))
                if text.len() <= MAX_FILE_BYTES && !bytes.starts_with(b"PK") =>
            {
                text.trim_start_matches('\u{feff}')
            }
            Some(Content::Unreadable(reason)) => return Err(reason.as_str().into()),
            _ => return Err(refusal()),
        };
        let tables = b",;\t".iter().filter_map(|&delimiter| {
            let rows = Vec::from_iter(
                cells::rows(text.as_bytes(), delimiter)
                    .into_iter()
                    .map(|(_, row)| row),
            );
            let records = grid::numbered(&rows);
            Some((headings::find(&records)?, records, rows, delimiter))
        });
        let (place, mut records, rows, delimiter) = tables
            .max_by_key(|(place, records, ..)| records[*place].cells.len())
            .ok_or_else(refusal)?;
        let mut class = table::read(&records, &Overrides::default())?;
        class.check_size()?;
        // UTF-16 without a byte order mark is refused, because the file could not be written back in the same encoding.
        let is_unmarked = bytes.contains(&0) && !matches!(bytes[..], [0xfe | 0xff, ..]);
        if class.students.is_empty() || records[place].cells.len() < 2 || is_unmarked {
            return Err(refusal());
        }
        // Moodle's worksheet repeats the students' online texts.
        for student in &mut class.students {
            student.links.clear();
        }
        Ok(Self {
            bytes,
            text: text.to_owned(),
            delimiter,
            rows,
            class,
            headings: records.swap_remove(place),
        })
    }

    /// The heading of a column.
    #[must_use]
    pub fn heading(&self, column: usize) -> &str {
        self.headings.text(column)
    }

    pub(super) fn cell(&self, line: usize, column: usize) -> &str {
        self.rows[line - 1]
            .get(column)
            .map_or("", |cell| cell.trim())
    }

    /// The column of marks if this is Moodle's grading worksheet, which is about a single assignment.
    fn in_worksheet(&self) -> Option<usize> {
        self.class.students[0]
            .identity
            .iter()
            .find_map(|cell| platforms::participant(cell))?;
        (0..self.headings.cells.len()).find(|column| platforms::is_grade(self.heading(*column)))
    }

    /// The columns that can hold marks: those of assignments, or if none is recognised, all that identify nobody.
    #[must_use]
    pub fn columns(&self) -> Vec<usize> {
        let all = 0..self.headings.cells.len();
        let known = Vec::from_iter(
            all.clone()
                .filter(|column| platforms::item(self.heading(*column)).is_some())
                .chain(self.in_worksheet()),
        );
        if known.is_empty() {
            all.filter(|column| !self.identifies(*column)).collect()
        } else {
            known
        }
    }

    fn identifies(&self, column: usize) -> bool {
        self.class
            .headings
            .iter()
            .any(|heading| heading == self.heading(column))
    }

    /// The column of the assignment with this title, if there is no doubt about it.
    #[must_use]
    pub fn column_for(&self, title: &str) -> Option<usize> {
        let words = |text: &str| format!(" {} ", Name::new(text).words().join(" "));
        let only = |fits: &dyn Fn(String) -> bool| {
            let item =
                |column| platforms::item(self.heading(column)).unwrap_or(self.heading(column));
            let mut found = self
                .columns()
                .into_iter()
                .filter(|column| fits(words(item(*column))));
            found.next().filter(|_| found.next().is_none())
        };
        // `Week 3: Raft` will do for `Week 3`, unless it has marks already.
        let is_empty = |column: &usize| {
            self.class
                .students
                .iter()
                .all(|student| hundredths(self.cell(student.line, *column)).is_none())
        };
        let exact = only(&|item| item == words(title));
        let similar = only(&|item| item.contains(&words(title)));
        // Marks are replaced only if no other column could be meant.
        self.in_worksheet().or(exact
            .or(similar)
            .filter(|column| is_empty(column) || exact == similar))
    }

    /// The column with this heading, letter or number, or of the assignment with this title.
    #[must_use]
    pub fn column_named(&self, name: &str) -> Option<usize> {
        match columns::named(name, Some(&self.headings), self.headings.cells.len()).as_deref() {
            Ok(&[column]) if self.identifies(column) => None,
            Ok(&[column]) => Some(column),
            _ if self.in_worksheet().is_some() => None,
            _ => self.column_for(name),
        }
    }

    /// Describes [`Self::columns`] to the teacher.
    #[must_use]
    pub fn choices(&self) -> String {
        columns::labels(self.columns(), Some(&self.headings))
    }

    /// The most points in a column, as the file writes them: in the next column, in the heading, or in a row of their own.
    pub(super) fn maximum(&self, column: usize) -> Option<&str> {
        let first = self.class.students[0].line;
        let beside = (self.in_worksheet() == Some(column)).then(|| self.cell(first, column + 1));
        let above = (self.headings.line + 1..first)
            .find(|line| vocabulary::is_summary(self.cell(*line, 0)));
        beside
            .or(platforms::maximum(self.heading(column)))
            .or(above.map(|line| self.cell(line, column)))
            .filter(|text| !text.is_empty())
    }
}
