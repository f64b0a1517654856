//! The kinds of work that a player can have under way.

use glassraft_base::NodeId;
use glassraft_console::ConsoleLine;
use glassraft_run::{BranchUpdate, Replay, SavedBranches};
use glassraft_share::Position;
use glassraft_world::Action;

use crate::model::CommandError;
use crate::session::cluster::time::branch_findings::Examination;
use crate::session::cluster::time::playback::StepSearch;

pub(super) enum Work {
    Step(StepSearch),
    /// A replay of a branch that becomes the active one.
    ActivateBranch(Deferred),
    /// A replay to a moment whose events are no longer recorded.
    Seek(Box<Replay>),
    Restore(Box<Restoring>),
    Examine(Examination),
}

/// The rest of a command that waits until a branch is active.
pub(crate) enum Deferred {
    Nothing,
    Act(Vec<Action>),
    Submit(NodeId, ConsoleLine),
    /// Show the moment after this many events.
    GoTo(u64),
}

/// A run that is on its way into the player.
pub(super) struct Restoring {
    pub(super) step: RestoringStep,
    /// The moment to show; `None` for the start.
    pub(super) shown: Option<Position>,
}

pub(super) enum RestoringStep {
    /// The branches of an earlier version, which can take another course now, are brought up to date.
    Update(Box<BranchUpdate>),
    Replay(Box<Replay>, Role),
}

/// What a replayed run becomes.
pub(super) enum Role {
    OnlyBranch,
    /// A branch beside the active one, from which it has departed.
    FurtherBranch,
    /// The active one of these branches.
    ActiveOf(SavedBranches),
    /// The active one of these branches, which has gone on since they were saved.
    ContinuationOf(SavedBranches),
}

impl RestoringStep {
    pub(super) fn of_saved(branches: SavedBranches) -> Result<Self, CommandError> {
        let replay = branches.replay().map_err(CommandError::SavedSession)?;
        Ok(Self::Replay(Box::new(replay), Role::ActiveOf(branches)))
    }

    /// Goes on until `over_budget` returns `true`. Returns whether the replay has ended.
    pub(super) fn advance(
        &mut self,
        over_budget: impl FnMut() -> bool,
    ) -> Result<bool, CommandError> {
        match self {
            Self::Update(update) => {
                if let Some(branches) = update
                    .advance(over_budget)
                    .map_err(CommandError::SavedSession)?
                {
                    *self = Self::of_saved(branches)?;
                }
                Ok(false)
            }
            Self::Replay(replay, role) => {
                let progress = replay.advance(over_budget).map_err(|error| match role {
                    Role::ActiveOf(_) | Role::ContinuationOf(_) => {
                        CommandError::SavedSession(error.into())
                    }
                    Role::OnlyBranch | Role::FurtherBranch => CommandError::Run(error),
                })?;
                Ok(progress.done)
            }
        }
    }
}
