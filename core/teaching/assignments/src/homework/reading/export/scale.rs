//! What the marks are out of, and whether that suits the column into which they go.

use glassraft_base::{Wording, wording};

use crate::homework::reading::platforms;
use crate::homework::reading::roster::quoted;
use crate::review::Dialect;

use super::file::{Export, hundredths};

/// The most points to which a teacher can scale the marks.
const MAX_POINTS: u32 = 10_000;

/// What a solved single task earns by itself.
const ONE_POINT: u32 = 100;

/// How the teacher wants a gradebook to be filled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// The hundredths that perfect work earns, if the marks are to be scaled.
    pub out_of: Option<u32>,
    /// Whether students without a link get 0 in their empty cells.
    pub zero_missing: bool,
}

impl Policy {
    /// Reads what a teacher has typed for [`Self::out_of`].
    ///
    /// # Errors
    /// It is not a number of points, or could mean two, as `1,000` does.
    pub fn read_points(typed: &str) -> Result<u32, Wording> {
        let decimals = typed
            .trim()
            .split_once([',', '.'])
            .map_or(0, |(_, digits)| digits.len());
        hundredths(typed)
            .filter(|points| {
                decimals <= 2
                    && !typed.contains('%')
                    && (1..=MAX_POINTS * ONE_POINT).contains(points)
            })
            .ok_or_else(|| {
                wording!(
                    "Enter a number above 0 and up to {most}, with at most two decimal places.",
                    most = amount(MAX_POINTS * ONE_POINT)
                )
            })
    }
}

/// What perfect work is worth, in hundredths.
pub(super) struct Scale {
    /// Full marks in the assignment; `None` for a single task.
    own: Option<u32>,
    /// Full marks in the gradebook's column, if the file gives them.
    pub(super) maximum: Option<u32>,
    /// Full marks on the scale of the marks that are entered.
    pub(super) out_of: u32,
    is_chosen: bool,
    shows_percent: bool,
}

fn amount(points: u32) -> Wording {
    Wording::Amount(Dialect::Plain.decimal(points))
}

/// Removes a thousands separator. If a number has both a comma and a point, as in `1,000.00` or `1.000,00`, it is the first.
fn without_grouping(number: &str) -> String {
    match number.matches([',', '.']).collect::<Vec<_>>()[..] {
        [first, second] if first != second => number.replace(first, ""),
        _ => number.to_owned(),
    }
}

impl Scale {
    pub(super) fn new(
        book: &Export,
        column: usize,
        own: Option<u32>,
        chosen: Option<u32>,
    ) -> Result<Self, Wording> {
        let heading = book.heading(column);
        let no_points = || {
            wording!(
                "The column {column} does not take points.",
                column = quoted(heading)
            )
        };
        let maximum = book
            .maximum(column)
            .map(|text| hundredths(&without_grouping(text)).ok_or_else(no_points))
            .transpose()?;
        let mut cells = book
            .class
            .students
            .iter()
            .map(|student| book.cell(student.line, column));
        Ok(Self {
            own,
            maximum,
            // A column for extra credit has a maximum of 0, of which every share would be nothing.
            out_of: chosen
                .or(own)
                .or(maximum.filter(|most| *most > 0))
                .unwrap_or(ONE_POINT),
            is_chosen: chosen.is_some(),
            shows_percent: platforms::is_percentage(heading)
                || cells.any(|cell| cell.ends_with('%')),
        })
    }

    /// The mark for what a student has earned, to the nearest hundredth.
    pub(super) fn mark(&self, earned: u32) -> u32 {
        let full = u64::from(self.own.unwrap_or(ONE_POINT).max(1));
        let scaled = (u64::from(earned) * u64::from(self.out_of) + full / 2) / full;
        scaled.try_into().unwrap_or(self.out_of)
    }

    pub(super) fn note(&self) -> Wording {
        let full = amount(self.out_of);
        match self.own.filter(|own| *own != self.out_of) {
            Some(own) => wording!(
                "The marks were scaled, and are out of {full} instead of {own}.",
                full = full,
                own = amount(own)
            ),
            None => wording!("The marks are out of {full}.", full = full),
        }
    }

    /// Why perfect work may not get full marks on the platform.
    pub(super) fn warning(&self) -> Option<Wording> {
        let full = amount(self.out_of);
        Some(match self.maximum {
            // Only out of 100 does a number mean the same as points and as a percentage.
            _ if self.shows_percent && self.maximum != Some(100 * ONE_POINT) => wording!(
                "The column shows percentages, and perfect work earns {full}. Check whether your platform imports that as a percentage or, like Moodle, as points.",
                full = full
            ),
            Some(most) if most == self.out_of => return None,
            Some(most) if self.own == Some(self.out_of) => wording!(
                "The column is out of {most}, but the assignment is out of {full}. The marks were not scaled.",
                most = amount(most),
                full = full
            ),
            Some(most) => wording!(
                "The column is out of {most}, but perfect work earns {full}.",
                most = amount(most),
                full = full
            ),
            None if self.is_chosen => return None,
            None => wording!(
                "Perfect work earns {full}, but no maximum was found for the column. Look it up on your platform; Moodle's default is 100.",
                full = full
            ),
        })
    }
}
