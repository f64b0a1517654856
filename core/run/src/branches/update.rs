//! Saved branches of a version that behaved differently.

use std::rc::Rc;

use glassraft_base::Behaviour;
use glassraft_world::Setup;

use super::{
    BranchError, RecordedAction, Recording, Replay, ReplayTarget, RunPosition, SavedBranch,
    SavedBranches,
};

/// Replays the branches of an older version, one after the other, and saves the courses that they take now.
pub struct BranchUpdate {
    older: SavedBranches,
    updated: Vec<SavedBranch>,
    /// Where the next branch is forked, once a replay of what it shares with its parent has come there.
    fork_point: Option<RunPosition>,
    replay: Replay,
}

impl BranchUpdate {
    /// Starts with the first branch.
    ///
    /// # Errors
    /// The branches are inconsistent, or the setup is invalid.
    pub fn new(older: SavedBranches) -> Result<Self, BranchError> {
        older.check()?;
        Ok(Self {
            replay: replay_to_fork(&older, &older.branches[0])?,
            older,
            updated: Vec::new(),
            fork_point: None,
        })
    }

    /// Continues until all branches are replayed or `over_budget` returns `true`. Returns the branches at the end.
    ///
    /// # Errors
    /// A branch is too long.
    pub fn advance(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<Option<SavedBranches>, BranchError> {
        while self.replay.advance(&mut over_budget)?.done {
            let run = self.replay.run();
            let position = RunPosition {
                events: run.trace().len(),
                step: run.steps(),
                at: run.now(),
            };
            let saved = &self.older.branches[self.updated.len()];
            let Some(fork_point) = self.fork_point.take() else {
                self.fork_point = Some(position);
                let recording = self.older.recording_of(saved);
                self.replay = replay(recording, saved.branch.head)?;
                continue;
            };
            let mut updated = saved.clone();
            updated.branch.fork_point = fork_point;
            updated.branch.head = position;
            updated.actions.clone_from(&run.recording().actions);
            self.updated.push(updated);
            let Some(next) = self.older.branches.get(self.updated.len()) else {
                return Ok(Some(SavedBranches {
                    setup: Setup {
                        behaviour: Behaviour::FIRST_EXACT,
                        ..self.older.setup.clone()
                    },
                    branches: std::mem::take(&mut self.updated),
                    ..self.older.clone()
                }));
            };
            self.replay = replay_to_fork(&self.older, next)?;
        }
        Ok(None)
    }
}

fn replay(recording: Recording, end: RunPosition) -> Result<Replay, BranchError> {
    let target = ReplayTarget::Time(end.at);
    Ok(Replay::new(Rc::new(recording), target)?.of_older_version(true))
}

/// A replay of what a branch shares with its parent.
fn replay_to_fork(all: &SavedBranches, saved: &SavedBranch) -> Result<Replay, BranchError> {
    let mut others = all.branches.iter();
    let parent = others.find(|other| Some(other.branch.id) == saved.branch.parent);
    let inherited: &[RecordedAction] = parent.map_or(&[], |parent| &parent.actions);
    let pairs = inherited.iter().zip(&saved.actions);
    let shared = pairs.take_while(|(theirs, own)| theirs == own).count();
    let mut recording = all.recording_of(saved);
    recording.actions.truncate(shared);
    replay(recording, saved.branch.fork_point)
}
