//! A task in the app.
//!
//! The run of a task is an ordinary run that begins with the task's preparation.
//! A [`Judge`](glassraft_lessons::task::Judge) follows its active branch.
//! Each attempt is a branch, so attempts are saved and restored as branches are.

use std::rc::Rc;

use glassraft_lessons::task::{PreparedTask, TaskSource, student_actions_of};
use glassraft_run::{Recording, RunPosition};
use glassraft_share::{Position, link};

use crate::model::{Advance, CommandError, Notice, Progress, TaskOwner, TaskToOpen};
use crate::session::cluster::player::Player;

use super::coursework::Coursework;

impl Coursework {
    /// Opens a task at the moment at which the student takes over.
    pub(crate) fn open_task(task: TaskToOpen) -> Result<(Self, Player), CommandError> {
        let parsed = task.parse().map_err(CommandError::Task)?;
        let (run, prepared) = parsed.prepare().map_err(CommandError::Task)?;
        let mut player = Player::of(run);
        player.origin.hand_over_after(player.run().action_count());
        player.show_newest();
        Ok(Self::of_task(task, prepared, player))
    }

    /// Opens the attempt at a task that a link holds: at a moment, or else where the student takes over.
    pub(crate) fn open_attempt(
        mut task: TaskToOpen,
        recording: Recording,
        shown: Option<Position>,
        is_older: bool,
    ) -> Result<(Self, Player), CommandError> {
        let prepared = prepare_for(&task, &recording)?;
        // A link without actions shows no solution, and only sets the task.
        if student_actions_of(&recording, &prepared).is_empty() {
            task.owner = TaskOwner::User;
        }
        let RunPosition { events, at, .. } = prepared.start;
        let player = Player::open(
            recording,
            Some(shown.unwrap_or(Position { events, at })),
            is_older,
        )?;
        Ok(Self::of_task(task, prepared, player))
    }

    /// Opens the run of a task's own solution where the student would take over.
    pub(crate) fn open_solution(source: TaskSource) -> Result<(Self, Player), CommandError> {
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

    /// Opens the saved attempts at a task. If the task has changed since, the run is opened without it.
    pub(crate) fn restore_task(
        task: &TaskToOpen,
        saved: &glassraft_share::Session,
    ) -> Result<(Self, Player), CommandError> {
        let mut player = Player::restore(saved)?;
        Ok(match prepare_for(task, &saved.branches.recording()) {
            Ok(prepared) => Self::of_task(task.clone(), prepared, player),
            Err(error) => {
                player.notice = Some(Notice::CommandFailed(error));
                (Self::new(), player)
            }
        })
    }

    fn of_task(task: TaskToOpen, prepared: PreparedTask, mut player: Player) -> (Self, Player) {
        let mut coursework = Self::new();
        coursework.set_task(task, prepared, &mut player);
        (coursework, player)
    }

    /// The change to the user's work on an assignment, if the open task belongs to one and the attempt has changed.
    pub(crate) fn take_changed_work(
        &mut self,
        player: &mut Player,
        progress: &Progress,
    ) -> Option<Advance> {
        if player.is_busy() {
            return None;
        }
        let (variant, judge) = self.take_changed_attempt(&player.branches)?;
        let mut work = progress.work_with(variant)?.clone();
        if !work.add_attempt(variant, player.run(), judge) {
            player.notice = Some(Notice::AttemptTooLong);
        }
        Some(Advance::Worked(Rc::new(work)))
    }

    /// Judges what has happened since the last call. The run pauses when the task is solved.
    pub(crate) fn judge_task(&mut self, player: &mut Player) {
        if player.is_busy() {
            return;
        }
        let Some(solution) = self.find_solution(player) else {
            return;
        };
        player.playback.wait_mut().request_pause();
        if !solution.still_holds
            && let Err(error) = player.show_opened(Some(solution.moment))
        {
            player.notice = Some(Notice::CommandFailed(error));
        }
    }

    /// The fragment of a URL that opens the solution at its moment; `None` if it is too long for a link.
    pub(crate) fn solution_fragment(&self, player: &Player) -> Option<String> {
        let moment = self.task()?.judge.solved()?.moment;
        let run = link::encode(player.recording()).ok()?;
        self.with_run(link::with_moment(&run, moment))
    }
}

fn prepare_for(task: &TaskToOpen, recording: &Recording) -> Result<PreparedTask, CommandError> {
    task.parse()
        .and_then(|parsed| parsed.prepare_for(recording))
        .map_err(CommandError::Task)
}
