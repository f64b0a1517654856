//! Why a question cannot be searched.

use std::fmt;

use glassraft_base::Wording;
use glassraft_logs::TableError;

/// What is wrong with a goal, with the bounds or with the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExploreError(pub(crate) Wording);

impl ExploreError {
    /// The message, in whole sentences.
    #[must_use]
    pub fn wording(&self) -> &Wording {
        &self.0
    }
}

impl From<TableError> for ExploreError {
    fn from(error: TableError) -> Self {
        Self(error.wording().clone())
    }
}

impl fmt::Display for ExploreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for ExploreError {}
