//! What an open lesson or task means for the cluster. This is all that the cluster's code knows of either.

use glassraft_run::BranchId;

use super::time::playback::Script;

#[derive(Default)]
pub(crate) struct Guidance {
    /// The branch of the open lesson's own run.
    pub(crate) lesson_branch: Option<BranchId>,
    /// The number of the open lesson's present pause.
    pub(crate) lesson_pause: Option<usize>,
    /// The lesson's script, while its own run is shown. An action then starts a branch.
    pub(crate) script: Option<Script>,
    /// The number of events after which the student takes over in the open task.
    pub(crate) task_start: Option<u64>,
    /// Whether the student waits for the timeouts that the last action has started.
    pub(crate) is_waiting: bool,
}

impl Guidance {
    /// Whether a lesson or a task is open.
    pub(crate) fn is_open(&self) -> bool {
        self.lesson_branch.is_some() || self.has_task()
    }

    pub(crate) fn has_task(&self) -> bool {
        self.task_start.is_some()
    }

    pub(crate) fn is_scripted(&self) -> bool {
        self.script.is_some()
    }
}
