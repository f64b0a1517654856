//! What the marks are out of, and whether that suits the column into which they go.

use glassraft_base::{Wording, wording};

use crate::homework::reading::platforms;
use crate::homework::reading::roster::quoted;
use crate::review::Dialect;

use super::file::{Export, hundredths};

/// The most points to which a teacher can scale the marks.
const MAX_POINTS: u32 = 10_000;

/// One point in hundredths, which is also the share of a solved single task.
const ONE_POINT: u32 = 100;

/// How the teacher wants a gradebook to be filled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// The hundredths that perfect work earns; `None` for the column's maximum.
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

/// Why no marks can go into a column, whose heading each variant has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScaleError {
    /// The column holds something else, such as letter grades.
    NoPoints(String),
    /// The teacher has to say what the column is out of.
    UnknownMaximum(String),
}

impl ScaleError {
    /// What the teacher is told.
    #[must_use]
    pub fn wording(&self) -> Wording {
        match self {
            Self::NoPoints(heading) => wording!(
                "The column {column} does not take points.",
                column = quoted(heading)
            ),
            Self::UnknownMaximum(heading) => wording!(
                "The file does not say how many points the column {column} is out of. Look that number up on your platform, and enter it. Moodle's default is 100, and it imports points even into a column of percentages.",
                column = quoted(heading)
            ),
        }
    }
}

/// What perfect work is worth, in hundredths.
pub(super) struct Scale {
    /// Full marks in the assignment; `None` for a single task.
    own: Option<u32>,
    /// Full marks in the gradebook's column, if the file gives them.
    maximum: Option<u32>,
    /// Full marks on the scale of the marks that are entered.
    pub(super) out_of: u32,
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
    ) -> Result<Self, ScaleError> {
        let heading = book.heading(column);
        let no_points = || ScaleError::NoPoints(heading.to_owned());
        let maximum = book
            .maximum(column)
            .map(|text| hundredths(&without_grouping(text)).ok_or_else(no_points))
            .transpose()?;
        let mut cells = book
            .class
            .students
            .iter()
            .map(|student| book.cell(student.line, column));
        let shows_percent =
            platforms::is_percentage(heading) || cells.any(|cell| cell.ends_with('%'));
        // A column for extra credit has a maximum of 0. Only out of 100 does a number mean the same as points and as a percentage.
        let certain =
            maximum.filter(|most| *most > 0 && (!shows_percent || *most == 100 * ONE_POINT));
        let out_of = chosen
            .or(certain)
            .ok_or_else(|| ScaleError::UnknownMaximum(heading.to_owned()))?;
        Ok(Self {
            own,
            maximum,
            out_of,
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
        let most = self.maximum.filter(|most| *most != self.out_of)?;
        Some(wording!(
            "The column is out of {most}, but perfect work earns {full}.",
            most = amount(most),
            full = amount(self.out_of)
        ))
    }
}
