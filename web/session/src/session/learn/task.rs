//! A task in the app.
//!
//! The run of a task is an ordinary run that begins with the task's preparation.
//! A [`Judge`](glassraft_lessons::task::Judge) follows its active branch.
//! Each attempt is a branch, so attempts are saved and restored as branches are.

use std::rc::Rc;

use glassraft_lessons::task::{PreparedTask, TaskSource, deeds_of};
use glassraft_run::{Branches, Recording, RunPosition};
use glassraft_share::{Position, RunStart, link};

use crate::model::{Advance, CommandError, Notice, Progress, TaskOwner, TaskToOpen};
use crate::session::shared::work::Deferred;
use crate::session::state::{FIRST_BRANCH, Session};

impl Session {
    /// Opens a task at the moment at which the student takes over.
    pub(crate) fn open_task(task: TaskToOpen) -> Result<Self, CommandError> {
        let parsed = task.parse().map_err(CommandError::Task)?;
        let (run, prepared) = parsed.prepare().map_err(CommandError::Task)?;
        let start = RunStart::new(run.setup(), run.recording().seed);
        let mut session = Self::new(start, run.setup().clone())?;
        session
            .origin
            .hand_over_after(run.recording().actions.len());
        session.set_branches(Branches::new(run, FIRST_BRANCH)?);
        session.show_newest();
        session.coursework.open_task(task, prepared);
        Ok(session)
    }

    /// Opens the attempt at a task that a link holds: at a moment, or else where the student takes over.
    pub(crate) fn open_attempt(
        mut task: TaskToOpen,
        recording: Recording,
        shown: Option<Position>,
        is_older: bool,
    ) -> Result<Self, CommandError> {
        let prepared = prepare_for(&task, &recording)?;
        // A link without actions shows no solution, and only sets the task.
        if deeds_of(&recording, &prepared).is_empty() {
            task.owner = TaskOwner::User;
        }
        let RunPosition { events, at, .. } = prepared.start;
        let moment = shown.unwrap_or(Position { events, at });
        let mut session = Self::open_recorded(recording, Some(moment), is_older)?;
        session.coursework.open_task(task, prepared);
        Ok(session)
    }

    /// Opens the run of a task's own solution where the student would take over.
    pub(crate) fn open_solution(source: TaskSource) -> Result<Self, CommandError> {
        let task = TaskToOpen {
            owner: TaskOwner::Model,
            ..source.into()
        };
        let solution = task
            .parse()
            .and_then(|parsed| parsed.check())
            .map_err(CommandError::Task)?;
        Self::open_attempt(task, solution.run.recording().clone(), None, false)
    }

    /// The change to the user's work on an assignment, if the open task belongs to one and the attempt has changed.
    pub(crate) fn take_changed_work(&mut self, progress: &Progress) -> Option<Advance> {
        if self.is_busy() {
            return None;
        }
        let (variant, judge) = self.coursework.take_changed_attempt(&self.branches)?;
        let mut work = progress.work_with(variant)?.clone();
        if !work.add_attempt(variant, self.branches.run(), judge) {
            self.notice = Some(Notice::AttemptTooLong);
        }
        Some(Advance::Worked(Rc::new(work)))
    }

    /// Judges the session, whose active branch has this recording, by its task again.
    pub(crate) fn restore_task(
        &mut self,
        task: &TaskToOpen,
        recording: &Recording,
    ) -> Result<(), CommandError> {
        let prepared = prepare_for(task, recording)?;
        self.coursework.open_task(task.clone(), prepared);
        Ok(())
    }

    /// Judges what has happened since the last call. The run pauses when the task is solved.
    pub(crate) fn judge_task(&mut self) {
        if self.is_busy() {
            return;
        }
        let shown = self.playback.shown();
        let Some(solution) = self.coursework.judge_task(&self.branches, shown) else {
            return;
        };
        self.playback.wait_mut().request_pause();
        if !solution.still_holds
            && let Err(error) = self.show_opened(Some(solution.moment))
        {
            self.notice = Some(Notice::CommandFailed(error));
        }
    }

    /// Ends the task. Its run goes on, and a notice leads back if the student has tried anything.
    pub(crate) fn leave_task(&mut self) {
        if let Some(task) = self.coursework.leave_task() {
            self.notice = Some(Notice::TaskLeft(task));
        }
    }

    /// Begins another attempt, and keeps the present one.
    pub(crate) fn restart_task(&mut self) -> Result<(), CommandError> {
        self.fork_at(0, Deferred::Nothing)
    }

    /// Lets a new branch of a task complete its preparation, in which time may pass after the last event.
    pub(crate) fn finish_preparation(&mut self) {
        if let Some(task) = self.coursework.task()
            && self.branches.run().now() < task.prepared.start.at
        {
            self.branches.run_mut().advance(task.prepared.start.at);
        }
    }

    /// The fragment of a URL that opens the solution at its moment; `None` if it is too long for a link.
    pub fn solution_fragment(&self) -> Option<String> {
        let moment = self.coursework.task()?.judge.solved()?.moment;
        let run = link::encode(self.recording()).ok()?;
        self.coursework.with_task(link::with_moment(&run, moment))
    }
}

fn prepare_for(task: &TaskToOpen, recording: &Recording) -> Result<PreparedTask, CommandError> {
    task.parse()
        .and_then(|parsed| parsed.prepare_for(recording))
        .map_err(CommandError::Task)
}
