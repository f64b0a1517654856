//! What an open lesson or task means for the cluster. This is all that the cluster's code knows of either.

use glassraft_base::Micros;
use glassraft_run::BranchId;
use glassraft_share::Position;

use crate::session::cluster::time::playback::Script;

#[derive(Default)]
pub(crate) struct Guidance {
    pub(crate) lesson: Option<LessonGuidance>,
    /// The moment at which the student takes over in the open task.
    pub(crate) task_start: Option<Position>,
    /// The time until which the student waits for the timeouts that the last action has started.
    pub(crate) waits_until: Micros,
}

pub(crate) struct LessonGuidance {
    /// The branch of the lesson's own run.
    pub(crate) branch: BranchId,
    /// The number of the lesson's present pause.
    pub(crate) pause: usize,
    pub(crate) script: Script,
}

impl Guidance {
    /// Whether a lesson or a task is open.
    pub(crate) fn is_open(&self) -> bool {
        self.lesson.is_some() || self.has_task()
    }

    pub(crate) fn has_task(&self) -> bool {
        self.task_start.is_some()
    }

    pub(crate) fn lesson_pause(&self) -> Option<usize> {
        self.lesson.as_ref().map(|lesson| lesson.pause)
    }

    /// The lesson's script, if this is the branch of its own run.
    pub(crate) fn script_on(&self, branch: BranchId) -> Option<&Script> {
        let lesson = self.lesson.as_ref().filter(|open| open.branch == branch)?;
        Some(&lesson.script)
    }
}
