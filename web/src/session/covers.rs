//! Whether something else is shown in place of the run, which waits meanwhile.

use crate::model::{Mistake, TableMode};

use super::view::View;

impl View {
    /// The changed rule whose page covers the run.
    pub(crate) fn shown_change(&self) -> Option<Mistake> {
        match self.table_mode {
            TableMode::Change(mistake) => Some(mistake),
            _ => None,
        }
    }

    /// Whether the editor for a table, a practice question or the page about a changed rule covers the run.
    pub(crate) fn is_covered(&self) -> bool {
        self.edited_table().is_some()
            || self.open_exercise().is_some()
            || self.shown_change().is_some()
    }
}
