//! The task that belongs to a run.

use glassraft_lessons::lesson::LessonError;
use glassraft_lessons::task::{Task, TaskSource};
use serde::{Deserialize, Serialize};

/// Whose attempt at a task a run is. The names are stored in the database, so they must not change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaskOwner {
    #[default]
    User,
    /// The run came as a link, and does not count for the user.
    Other,
    /// The run is the task's own solution, and does not count either.
    Model,
}

/// The task by which a run is judged once it is open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskToOpen {
    pub source: TaskSource,
    /// The number of a student's variant, for a task in an assignment.
    pub variant: Option<u64>,
    pub owner: TaskOwner,
}

impl TaskToOpen {
    /// The task that the fragment of an address names.
    pub fn of(fragment: &str, owner: TaskOwner) -> Option<Self> {
        let (source, _) = TaskSource::from_fragment(fragment)?.ok()?;
        let variant = TaskSource::variant_in(fragment);
        Some(Self {
            source,
            variant,
            owner,
        })
    }

    pub fn parse(&self) -> Result<Task, LessonError> {
        let written = Task::parse(self.source.text())?;
        Ok(self
            .variant
            .map(|number| written.variant(number))
            .unwrap_or(written))
    }

    /// The fragment of an address that opens the task; `None` if the task is too long for a link.
    pub fn to_fragment(&self) -> Option<String> {
        let written = self.source.to_fragment()?;
        Some(
            self.variant
                .map(|number| TaskSource::with_variant(&written, number))
                .unwrap_or(written),
        )
    }
}

/// The task as it is written, for the user to solve.
impl From<TaskSource> for TaskToOpen {
    fn from(source: TaskSource) -> Self {
        Self {
            source,
            variant: None,
            owner: TaskOwner::User,
        }
    }
}
