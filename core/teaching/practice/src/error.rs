//! Why an id, an answer or a sheet is refused.

use std::fmt;

use glassraft_base::Wording;

/// An id or an answer cannot be read, or a sheet is out of bounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeError(pub(crate) Wording);

impl PracticeError {
    /// What is wrong.
    #[must_use]
    pub fn wording(&self) -> &Wording {
        &self.0
    }
}

impl fmt::Display for PracticeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for PracticeError {}
