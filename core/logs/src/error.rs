//! Why a text is not a table, or a table not a start.

use std::fmt;

use glassraft_base::{Wording, wording};

use crate::violation::Violation;

/// A line and a column, both from 1.
pub(crate) type Place = (usize, usize);

/// Why a text is not a table, or why nodes cannot start from a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableError {
    wording: Wording,
    place: Option<Place>,
    violation: Option<Box<Violation>>,
}

impl TableError {
    pub(crate) fn new(wording: Wording) -> Self {
        Self {
            wording,
            place: None,
            violation: None,
        }
    }

    pub(crate) fn at(place: Place, problem: Wording) -> Self {
        Self {
            place: Some(place),
            ..Self::new(wording!(
                "Line {line}, column {column}: {problem}",
                line = place.0,
                column = place.1,
                problem = problem
            ))
        }
    }

    /// The whole message, including the place.
    #[must_use]
    pub fn wording(&self) -> &Wording {
        &self.wording
    }

    /// The line and the column in the text, both from 1.
    #[must_use]
    pub fn place(&self) -> Option<(usize, usize)> {
        self.place
    }

    /// The violated property, if the table is readable but impossible.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_deref()
    }
}

impl From<Violation> for TableError {
    fn from(violation: Violation) -> Self {
        let wording = wording!(
            "Raft cannot reach this state ({property}). {reason}",
            property = violation.property().name(),
            reason = violation.wording().clone()
        );
        Self {
            violation: Some(Box::new(violation)),
            ..Self::new(wording)
        }
    }
}

impl fmt::Display for TableError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.wording.fmt(f)
    }
}

impl std::error::Error for TableError {}
