//! Fills one column of a gradebook that a learning platform has exported, so that the platform can import it again.

mod cells;
mod file;
mod scale;

use glassraft_base::{Wording, wording};

use crate::review::Dialect;

use super::garbled::may_be_among;
use super::identity::Identity;
use super::joining::renamed;
use super::matching::Matching;
use super::platforms;
use super::roster::{Roster, listed, quoted};

pub use file::Export;
use file::hundredths;
use scale::Scale;
pub use scale::{Policy, ScaleError};

/// What a student of a [`Roster`] has earned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Earned {
    /// The points in hundredths, and when the work was last changed, in ms since 1970 or 0 if that is unknown.
    Points(u32, u64),
    /// No link was handed in.
    Missing,
    /// The teacher has to decide.
    Undecided,
}

/// The marks of a class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    pub title: String,
    /// Full marks in hundredths. `None` for a single task, of which a student earns a share.
    pub out_of: Option<u32>,
    pub roster: Roster,
    /// What each student of the roster has earned.
    pub earned: Vec<Earned>,
}

/// A gradebook with its new marks.
#[derive(Debug)]
pub struct Filled {
    pub bytes: Vec<u8>,
    /// How many marks were entered, what they are out of, and whose were not.
    pub notes: Vec<Wording>,
    /// Why perfect work may not get full marks on the platform.
    pub warning: Option<Wording>,
    /// The hundredths that perfect work earns.
    pub out_of: u32,
    /// Whether [`Policy::zero_missing`] would fill further cells.
    pub has_gaps: bool,
}

/// The students about whom the teacher is told.
#[derive(Default)]
struct Cases {
    unplaced: Vec<Wording>,
    undecided: Vec<Wording>,
    missing: Vec<Wording>,
    zeroed: Vec<Wording>,
    /// Whether any student without a link has an empty cell.
    has_gaps: bool,
    kept: Vec<Wording>,
    replaced: Vec<Wording>,
}

impl Cases {
    fn notes(self) -> impl Iterator<Item = Wording> {
        let note = |names: Vec<Wording>, about: fn(Wording) -> Wording| {
            (!names.is_empty()).then(|| about(listed(names)))
        };
        let may_be_wronged = !self.zeroed.is_empty() && !self.unplaced.is_empty();
        let all = [
            note(self.unplaced, |students| {
                wording!(
                    "These hand-ins match no row of the gradebook with certainty, so enter their marks yourself: {students}",
                    students = students
                )
            }),
            note(self.undecided, |students| {
                wording!(
                    "These students' marks are for you to decide, so their cells are unchanged: {students}",
                    students = students
                )
            }),
            note(self.kept, |students| {
                wording!(
                    "These cells hold something other than points, and are unchanged: {students}",
                    students = students
                )
            }),
            note(self.replaced, |students| {
                wording!(
                    "These earlier marks were replaced: {students}",
                    students = students
                )
            }),
            note(self.missing, |students| {
                wording!(
                    "No link was found for these students, so their cells are unchanged: {students}",
                    students = students
                )
            }),
            self.has_gaps.then(|| wording!("A platform may leave an empty cell out of the total instead of counting it as 0.")),
            note(self.zeroed, |students| {
                wording!(
                    "No link was found for these students, so they were given 0: {students}",
                    students = students
                )
            }),
            may_be_wronged.then(|| wording!("Check these zeros, because a hand-in that matches no row may belong to one of these students.")),
        ];
        all.into_iter().flatten()
    }
}

impl Export {
    /// Checks, before any marking, that a column can be filled.
    ///
    /// # Errors
    /// See [`Self::fill`].
    pub fn check_scale(&self, column: usize, policy: Policy) -> Result<(), ScaleError> {
        Scale::new(self, column, None, policy.out_of).map(drop)
    }

    /// Enters the marks of those students who are certain to have a row.
    ///
    /// # Errors
    /// The column does not take points, or neither the file nor the teacher says what it is out of.
    pub fn fill(
        &self,
        column: usize,
        results: &Results,
        policy: Policy,
    ) -> Result<Filled, ScaleError> {
        let scale = Scale::new(self, column, results.out_of, policy.out_of)?;
        let dialect = self.dialect(column);
        let mut cases = Cases::default();
        let mut notes = vec![scale.note()];
        let mut texts = vec![None; self.rows.len()];
        for (student, earned) in self
            .class
            .students
            .iter()
            .zip(self.place(results, &mut cases, &mut notes))
        {
            let name = quoted(&student.name);
            let old = self.cell(student.line, column);
            let with_old = || Wording::from(format!("{name} ({})", quoted(old)));
            // Moodle writes a dash where there is no mark.
            let is_empty = matches!(old, "" | "-");
            match earned {
                Earned::Missing if is_empty && policy.zero_missing => {
                    cases.zeroed.push(name.into());
                    texts[student.line - 1] = Some(dialect.decimal(0));
                }
                Earned::Missing => {
                    cases.has_gaps |= is_empty;
                    cases.missing.push(name.into());
                }
                Earned::Undecided => cases.undecided.push(name.into()),
                // Canvas writes `EX` for a student who is excused.
                Earned::Points(..)
                    if old.contains(char::is_alphabetic) && !platforms::awaits_mark(old) =>
                {
                    cases.kept.push(with_old());
                }
                Earned::Points(own, _) => {
                    let points = scale.mark(own);
                    if old.contains(char::is_numeric) && hundredths(old) != Some(points) {
                        cases.replaced.push(with_old());
                    }
                    texts[student.line - 1] = Some(dialect.decimal(points));
                }
            }
        }
        notes.insert(
            0,
            wording!(
                "Marks entered in the column {column}: {count} of {total}.",
                column = quoted(self.heading(column)),
                count = texts.iter().flatten().count(),
                total = self.class.students.len()
            ),
        );
        let has_gaps = cases.has_gaps;
        notes.extend(cases.notes());
        Ok(Filled {
            bytes: self.with(column, &texts),
            notes,
            warning: scale.warning(),
            out_of: scale.out_of,
            has_gaps,
        })
    }

    /// What each student of the gradebook has earned.
    fn place(&self, results: &Results, cases: &mut Cases, notes: &mut Vec<Wording>) -> Vec<Earned> {
        let mut rows = Identity::of_all(&self.class);
        let count = self.class.students.len();
        rows.extend(
            Identity::of_all(&results.roster)
                .into_iter()
                .map(|row| Identity {
                    source: 1,
                    has_work: true,
                    ..row
                }),
        );
        let matching = Matching::of(&rows, &|_, _| false);
        let doubts = matching.doubts();
        let has_work =
            |row: &usize| *row >= count && results.earned[row - count] != Earned::Missing;
        let is_unplaced = |row: &usize| has_work(row) && matching.rows_of(*row)[0] >= count;
        let student = |row: usize| &results.roster.students[row - count];
        cases.unplaced.extend(
            (0..rows.len())
                .filter(is_unplaced)
                .map(|row| student(row).label()),
        );
        let strays = Vec::from_iter((0..rows.len()).filter(is_unplaced).map(student));
        let mut all = Vec::new();
        for (row, in_book) in self.class.students.iter().enumerate() {
            let own: Vec<usize> = matching
                .rows_of(row)
                .iter()
                .copied()
                .filter(has_work)
                .collect();
            let is_renamed = |other: &&usize| {
                !rows[**other].is_nameless()
                    && !rows[row].is_nameless()
                    && !rows[**other].name.resembles(&rows[row].name)
            };
            notes.extend(
                own.iter()
                    .filter(is_renamed)
                    .map(|other| renamed(&student(*other).name, &in_book.name)),
            );
            let are_dated = own.iter().all(|other| student(*other).date.is_some());
            let newest =
                own.iter()
                    .copied()
                    .max_by_key(|other| match results.earned[other - count] {
                        Earned::Points(_, at_ms) => (
                            at_ms,
                            if are_dated {
                                student(*other).date
                            } else {
                                None
                            },
                        ),
                        _ => (u64::MAX, None),
                    });
            let is_open = |chosen: Earned| {
                !are_dated
                    && results.out_of.is_none()
                    && own
                        .iter()
                        .any(|other| results.earned[other - count] != chosen)
            };
            all.push(match newest {
                Some(other) if is_open(results.earned[other - count]) => Earned::Undecided,
                Some(other) => results.earned[other - count],
                None if doubts[row].iter().any(is_unplaced) => Earned::Undecided,
                None if may_be_among(in_book, strays.iter().copied()) => Earned::Undecided,
                None => Earned::Missing,
            });
        }
        all
    }

    /// Decimal commas are written only if the file's own numbers have them.
    fn dialect(&self, column: usize) -> Dialect {
        let columns = self.columns();
        let marks = self
            .class
            .students
            .iter()
            .flat_map(|student| columns.iter().map(|other| self.cell(student.line, *other)));
        let has_comma = marks
            .chain(self.maximum(column))
            .any(|cell| cell.contains(',') && hundredths(cell).is_some());
        if has_comma {
            Dialect::Semicolons
        } else {
            Dialect::Plain
        }
    }

    fn with(&self, column: usize, texts: &[Option<String>]) -> Vec<u8> {
        let encode = match self.bytes[..] {
            [0xff, 0xfe, ..] => u16::to_le_bytes,
            [0xfe, 0xff, ..] => u16::to_be_bytes,
            _ => return cells::replace(&self.bytes, self.delimiter, column, texts),
        };
        let changed = cells::replace(self.text.as_bytes(), self.delimiter, column, texts);
        format!("\u{feff}{}", String::from_utf8_lossy(&changed))
            .encode_utf16()
            .flat_map(encode)
            .collect()
    }
}
