//! Whether something else is shown in place of the run, which waits meanwhile.

use glassraft_core::assignment::Work;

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

    /// The user's work on the assignment to which the open task belongs.
    pub(crate) fn work_of_task(&self) -> Option<&Work> {
        self.progress
            .work_with(self.throttled.task.as_ref()?.variant?)
    }

    /// Whether the editor for a table, a practice question, an assignment or the page about a changed rule covers the run.
    pub(crate) fn is_covered(&self) -> bool {
        self.edited_table().is_some()
            || self.open_exercise().is_some()
            || self.assignment.is_some()
            || self.shown_change().is_some()
    }
}
