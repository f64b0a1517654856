//! Replaying a recording or a saved run, which may take some animation frames.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_run::{
    Branch, BranchId, BranchUpdate, Branches, Recording, Replay, ReplayTarget, Run, RunPosition,
    SavedBranch, SavedBranches,
};
use glassraft_share::Position;

use crate::model::CommandError;

use super::work::{Restoring, RestoringStep, Role, Work};
use super::{FIRST_BRANCH, Player};

impl Player {
    /// Opens a recorded run at a moment, or else at its start. `is_older` says that an earlier version has recorded the run, so that it
    /// can take another course now.
    pub(crate) fn open(
        recording: Recording,
        shown: Option<Position>,
        is_older: bool,
    ) -> Result<Self, CommandError> {
        let mut player = Self::new(recording.setup.clone(), recording.seed)?;
        if !recording.actions.is_empty() || shown.is_some() {
            player.replay(recording, shown, is_older, Role::OnlyBranch)?;
        }
        Ok(player)
    }

    /// Opens a saved run with all its branches.
    pub(crate) fn restore(saved: &glassraft_share::Session) -> Result<Self, CommandError> {
        let branches = &saved.branches;
        if !has_heads(saved) {
            return Self::open(branches.recording(), saved.shown, saved.may_differ());
        }
        let mut player = Self::new(branches.setup.clone(), branches.seed)?;
        player.take_saved(saved)?;
        Ok(player)
    }

    /// Takes up a saved run that has departed from the active branch. Returns `false` if it has not, because it has another start.
    pub(crate) fn resume(
        &mut self,
        saved: &glassraft_share::Session,
    ) -> Result<bool, CommandError> {
        let branches = &saved.branches;
        if (&branches.setup, branches.seed) != (self.setup(), self.recording().seed) {
            return Ok(false);
        }
        let is_active = |kept: &SavedBranch| {
            kept.branch.id == self.branch() && kept.actions == self.recording().actions
        };
        if has_heads(saved) && branches.branches.iter().any(is_active) {
            self.take_saved(saved)?;
        } else {
            self.replay(
                branches.recording(),
                saved.shown,
                false,
                Role::FurtherBranch,
            )?;
        }
        Ok(true)
    }

    /// The replay of the run that is being opened, while the player has only an empty run in its place.
    pub(crate) fn opening_replay(&self) -> Option<&Replay> {
        let Some(Work::Restore(restoring)) = &self.work else {
            return None;
        };
        match &restoring.step {
            RestoringStep::Replay(replay, _) if self.end() == 0 => Some(replay),
            _ => None,
        }
    }

    /// Returns to branches that this player had before.
    pub(crate) fn return_to(
        &mut self,
        branches: SavedBranches,
        shown: Position,
    ) -> Result<(), CommandError> {
        let step = RestoringStep::Replay(Box::new(branches.replay()?), Role::ActiveOf(branches));
        self.start_work(Work::Restore(Box::new(Restoring {
            step,
            shown: Some(shown),
        })))
    }

    fn replay(
        &mut self,
        recording: Recording,
        shown: Option<Position>,
        is_older: bool,
        role: Role,
    ) -> Result<(), CommandError> {
        let last_action_at = recording.actions.last().map_or(0, |action| action.at);
        let target = match shown {
            Some(Position { at, .. }) if at > last_action_at => ReplayTarget::Time(at),
            _ => ReplayTarget::LastAction,
        };
        let replay = Replay::new(Rc::new(recording), target).map_err(CommandError::Run)?;
        let step = RestoringStep::Replay(Box::new(replay.of_older_version(is_older)), role);
        self.start_work(Work::Restore(Box::new(Restoring { step, shown })))
    }

    fn take_saved(&mut self, saved: &glassraft_share::Session) -> Result<(), CommandError> {
        let branches = saved.branches.clone();
        let step = if saved.may_differ() {
            RestoringStep::Update(Box::new(
                BranchUpdate::new(branches).map_err(CommandError::SavedSession)?,
            ))
        } else if let Some(at) = time_beyond_head(saved) {
            let replay = Replay::new(Rc::new(branches.recording()), ReplayTarget::Time(at))
                .map_err(CommandError::Run)?;
            RestoringStep::Replay(Box::new(replay), Role::ContinuationOf(branches))
        } else {
            RestoringStep::of_saved(branches)?
        };
        for line in &saved.typed {
            self.console.add_to_history(line);
        }
        self.origin.begin_restoring();
        self.start_work(Work::Restore(Box::new(Restoring {
            step,
            shown: saved.shown,
        })))
    }

    pub(super) fn continue_restoring(
        &mut self,
        mut restoring: Box<Restoring>,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        if !restoring.step.advance(over_budget)? {
            self.work = Some(Work::Restore(restoring));
            return Ok(());
        }
        let RestoringStep::Replay(replay, role) = restoring.step else {
            return Ok(());
        };
        let Some(run) = replay.into_run() else {
            return Ok(());
        };
        match role {
            Role::OnlyBranch => drop(self.replace_branches(Branches::new(run, FIRST_BRANCH)?)),
            Role::FurtherBranch => self.add_branch(run)?,
            Role::ActiveOf(saved) => self.take_branches(&saved, run)?,
            Role::ContinuationOf(mut saved) => {
                for SavedBranch { branch, .. } in &mut saved.branches {
                    if branch.id == saved.active {
                        branch.head = RunPosition::of(&run);
                    }
                }
                self.take_branches(&saved, run)?;
            }
        }
        self.show_opened(restoring.shown)
    }

    /// Takes saved branches, of which `run` has replayed the active one.
    fn take_branches(&mut self, saved: &SavedBranches, run: Run) -> Result<(), CommandError> {
        let branches = Branches::from_saved(saved, run).map_err(CommandError::SavedSession)?;
        self.replace_branches(branches);
        self.origin.finish_restoring();
        Ok(())
    }

    /// Makes a run with the same start a branch of the active one, and shows it.
    fn add_branch(&mut self, run: Run) -> Result<(), CommandError> {
        let actions = run.recording().actions.clone();
        let common = actions
            .iter()
            .zip(&self.recording().actions)
            .take_while(|(own, known)| own == known)
            .count();
        let head = RunPosition::of(&run);
        let departure = run.action(common);
        let fork_point = departure.map_or(head, |(first, receipt)| RunPosition {
            events: receipt.events.start,
            step: first.step,
            at: first.at,
        });
        let first_action = Vec::from_iter(departure.map(|(first, _)| first.action.clone()));
        let mut saved = self.branches.save();
        let id = BranchId(saved.branches.last().map_or(0, |last| last.branch.id.0) + 1);
        let branch = Branch {
            id,
            name: id.0.to_string(),
            parent: Some(saved.active),
            fork_point,
            head,
        };
        saved.branches.push(SavedBranch { branch, actions });
        saved.active = id;
        self.replace_branches(Branches::from_saved(&saved, run)?);
        self.announce_branch(&first_action, "");
        Ok(())
    }

    /// Shows a moment of a run that was replayed, or its start.
    pub(crate) fn show_opened(&mut self, shown: Option<Position>) -> Result<(), CommandError> {
        let Some(Position { events, at }) = shown else {
            return self.go_to(0);
        };
        let fits = is_moment(self.run(), events, at);
        if at >= self.end() && (events >= self.event_count() || !fits) {
            self.show_newest();
            return Ok(());
        }
        if !fits {
            return self.seek(at);
        }
        match self.run().frame_after(events) {
            Ok(frame) => {
                let at = at.clamp(frame.at, self.end());
                self.show_frame(frame, Some(at));
                Ok(())
            }
            // The moment is no longer recorded: `go_to` replays the run to it.
            Err(_) => self.go_to(events),
        }
    }
}

/// Whether it is known where the branches of a saved run end. It is not for a link or a scenario.
fn has_heads(saved: &glassraft_share::Session) -> bool {
    let active = saved.branches.active_branch();
    saved.shown.is_some() && active.is_some_and(|kept| kept.branch.head.events > 0)
}

/// The time of the shown moment, if the active branch was saved before it got there. The moment then comes from a newer link.
fn time_beyond_head(saved: &glassraft_share::Session) -> Option<Micros> {
    let head = saved.branches.active_branch()?.branch.head;
    let Position { events, at } = saved.shown?;
    (at > head.at || at == head.at && events > head.events).then_some(at)
}

/// Whether the run has this number of events at a time. A run of an earlier version can take another course now. If
/// the events of that time are no longer recorded, this is taken for granted.
fn is_moment(run: &Run, events: u64, at: Micros) -> bool {
    let count = |time| run.event_count_at(time);
    match (at.checked_sub(1).map_or(Ok(0), count), count(at)) {
        (Ok(before), Ok(after)) => (before..=after).contains(&events),
        _ => true,
    }
}
