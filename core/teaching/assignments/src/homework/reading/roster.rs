//! The result of reading: the students of a class with their links.

use glassraft_base::{Wording, shorten, wording};

use crate::review::MAX_STUDENT_CHARS;

use super::date::Date;

/// The maximum number of students.
const MAX_STUDENTS: usize = 2_000;

/// The maximum number of rows in all files, before those of each student are joined.
const MAX_ROWS: usize = 4 * MAX_STUDENTS;

/// The source of the students who have a file or a folder of their own.
pub(super) const ENTRIES: usize = usize::MAX;

/// The maximum number of identifying columns. Later ones are left out.
pub(super) const MAX_HEADINGS: usize = 64;

/// The longest quotation in a note.
const MAX_QUOTED_CHARS: usize = 60;

/// The students of a class, in the order of the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    /// The headings of the columns that identify a student, as the input spells and orders them.
    pub headings: Vec<String>,
    pub students: Vec<Student>,
    /// What was guessed or skipped.
    pub notes: Vec<Wording>,
    /// The delimiter of the input's table, or a comma if it has none.
    pub delimiter: u8,
    /// Whether a name may be garbled, because its encoding had to be guessed.
    pub has_guessed_names: bool,
}

/// The rows, files and folders of one person. Someone whose rows cannot be joined with certainty appears twice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    /// The line in the file. Further files continue the count, so no two students share a line.
    pub line: usize,
    /// The name as it was typed, except that control characters have become spaces.
    pub name: String,
    /// One cell for each of [`Roster::headings`].
    pub identity: Vec<String>,
    /// The fragments of the links, without parameters that do not affect the verdict.
    pub links: Vec<String>,
    /// Why a file could not be read, if the student has no link.
    pub problem: Option<String>,
    /// The lines of the hand-ins that may be this student's, too.
    pub(super) may_be: Vec<usize>,
    /// How far the name can be trusted.
    pub(crate) naming: Naming,
    /// Whether a hand-in that has found no row, because its name is unclear, may be this student's.
    pub(super) may_be_misread: bool,
    /// Whether the input has a class list that lacks this student.
    pub is_unlisted: bool,
    /// When the work was handed in, if the platform says so.
    pub(crate) date: Option<Date>,
    /// The table that has the row, as the number of rows before that table, or else [`ENTRIES`].
    pub(super) source: usize,
}

/// Where a student's name comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Naming {
    /// A table or the name of a file gives it.
    Given,
    /// It is not ASCII, and was read in an encoding that had to be guessed.
    MayBeGarbled,
    /// The student has typed it into the link, because the input has none that can be used.
    FromLink,
    /// It is the name that the app gives everybody's file.
    Missing,
}

impl Student {
    pub(super) fn new(line: usize, name: &str, links: Vec<String>) -> Self {
        Self {
            line,
            name: shorten(&printable(name), MAX_STUDENT_CHARS),
            identity: Vec::new(),
            links,
            problem: None,
            may_be: Vec::new(),
            naming: Naming::Given,
            may_be_misread: false,
            is_unlisted: false,
            date: None,
            source: 0,
        }
    }

    /// For a student without a link: why the teacher has to decide whether it is missing.
    #[must_use]
    pub fn doubt(&self) -> Option<String> {
        let lines = Vec::from_iter(self.may_be.iter().map(usize::to_string)).join(" or ");
        if !lines.is_empty() {
            return Some(format!(
                "no link was found, but the one on line {lines} may be this student's"
            ));
        }
        let misread =
            "no link was found, but one with a garbled or missing name may be this student's";
        self.may_be_misread.then(|| misread.to_owned())
    }

    /// Notes that the name was read in an encoding that had to be guessed.
    pub(super) fn distrust_name(&mut self) {
        if self.naming == Naming::Given && !self.name.is_ascii() {
            self.naming = Naming::MayBeGarbled;
        }
    }

    pub(super) fn label(&self) -> Wording {
        wording!(
            "{name} (line {line})",
            name = quoted(&self.name),
            line = self.line
        )
    }
}

impl Roster {
    pub(super) fn empty() -> Self {
        Self {
            headings: Vec::new(),
            students: Vec::new(),
            notes: Vec::new(),
            delimiter: b',',
            has_guessed_names: false,
        }
    }

    pub(super) fn push(&mut self, student: Student) -> Result<(), String> {
        if self.students.len() == MAX_ROWS {
            return self.check_size();
        }
        self.students.push(student);
        Ok(())
    }

    pub(super) fn check_size(&self) -> Result<(), String> {
        if self.students.len() > MAX_STUDENTS {
            return Err(format!("it contains more than {MAX_STUDENTS} submissions"));
        }
        Ok(())
    }

    pub(super) fn skip(&mut self, line: usize, text: &str) {
        self.notes.push(wording!(
            "Line {line} was skipped because it does not look like a student: {text}",
            line = line,
            text = quoted(text)
        ));
    }

    /// Adds the students of another file or sheet, whose notes then begin with `source`. Equal headings share a column.
    pub(super) fn append(&mut self, other: Self, source: Option<&str>) -> Result<(), String> {
        if self
            .students
            .iter()
            .all(|student| student.source == ENTRIES)
        {
            self.delimiter = other.delimiter;
        }
        let mut places = Vec::new();
        for heading in other.headings {
            let count = self.headings.len();
            let known = (0..count)
                .find(|place| self.headings[*place] == heading && !places.contains(place));
            places.push(known.unwrap_or(count));
            if known.is_none() && count < MAX_HEADINGS {
                self.headings.push(heading);
                for student in &mut self.students {
                    student.identity.push(String::new());
                }
            }
        }
        let offset = self.students.last().map_or(0, |last| last.line);
        let earlier = self.students.len();
        for student in other.students {
            let mut identity = vec![String::new(); self.headings.len()];
            for (place, value) in places.iter().zip(student.identity) {
                if let Some(cell) = identity.get_mut(*place) {
                    *cell = value;
                }
            }
            self.push(Student {
                line: offset.saturating_add(student.line),
                identity,
                source: student.source.saturating_add(earlier),
                ..student
            })?;
        }
        self.notes
            .extend(other.notes.into_iter().map(|note| match source {
                Some(name) => wording!("{file}: {note}", file = printable(name), note = note),
                None => note,
            }));
        Ok(())
    }
}

/// A text on one line, which cannot control a terminal.
pub(super) fn printable(text: &str) -> String {
    text.trim().replace(char::is_control, " ")
}

/// The beginning of a text, for a note.
pub(super) fn quoted(text: &str) -> String {
    shorten(&printable(text), MAX_QUOTED_CHARS)
}

/// Parts of a note with semicolons between them, because names contain commas.
pub(super) fn listed(mut parts: Vec<Wording>) -> Wording {
    // Halving keeps the nesting shallow, also for a whole class.
    match parts.split_off(parts.len().div_ceil(2)) {
        later if later.is_empty() => parts.pop().unwrap_or_else(|| "".into()),
        later => wording!(
            "{first}; {second}",
            first = listed(parts),
            second = listed(later)
        ),
    }
}
