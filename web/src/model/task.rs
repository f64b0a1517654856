//! The task that belongs to a run.

use glassraft_core::task::TaskSource;
use serde::{Deserialize, Serialize};

/// Whose attempt at a task a run is. The names are stored in the database, so they must not change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum TaskOwner {
    #[default]
    User,
    /// The run came as a link, and does not count for the user.
    Other,
}

/// The task by which a run is judged once it is open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TaskToOpen {
    pub(crate) source: TaskSource,
    pub(crate) owner: TaskOwner,
}

impl TaskToOpen {
    /// The task that the fragment of an address names.
    pub(crate) fn of(fragment: &str, owner: TaskOwner) -> Option<Self> {
        let (source, _) = TaskSource::from_fragment(fragment)?.ok()?;
        Some(Self { source, owner })
    }
}
