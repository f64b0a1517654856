//! Runs with a common past.
//!
//! When a user acts in the past, the run is forked: a new *branch* starts with the same setup,
//! seed and actions up to that point, and continues with the new action. The old branch stays
//! unchanged. A run is forked between two steps of the world, never within one; see
//! [`ReplayTarget::Event`].
//!
//! One branch is active and has a live [`Run`]. The others are stored as their actions, which
//! branches share as far as they are the same, and a [`Replay`] brings them back. Only the run of
//! the previously active branch is also kept, so that switching back to it is instant.

mod compare;
mod saved;
mod update;

pub use compare::{ComparisonProgress, DivergedRun, Divergence, RunComparison};
pub use saved::{SavedBranch, SavedBranches};
pub use update::BranchUpdate;

use std::fmt;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_world::{Action, ActionError, Setup};

use super::{RecordedAction, Recording, Replay, ReplayError, ReplayProgress, ReplayTarget, Run};
use compare::REPLAY_LIMITS;

/// The maximum number of branches.
pub const MAX_BRANCHES: usize = 16;

/// The maximum length of a branch's name.
pub const MAX_NAME_CHARS: usize = 40;

/// The number of a branch, from 1 in the order of creation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// A point between two steps of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunPosition {
    /// The number of events so far.
    pub events: u64,
    /// The number of steps so far.
    pub step: u64,
    /// The time, in µs since the start of the run.
    pub at: Micros,
}

impl RunPosition {
    /// The present point of a run.
    #[must_use]
    pub fn of(run: &Run) -> Self {
        Self {
            events: run.trace().len(),
            step: run.steps(),
            at: run.now(),
        }
    }

    fn as_target(self) -> ReplayTarget {
        ReplayTarget::End {
            step: self.step,
            at: self.at,
        }
    }
}

/// The description of a branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The number of the branch.
    pub id: BranchId,
    /// The name, unique among the branches.
    pub name: String,
    /// The branch that this one was forked from; `None` for the first branch.
    pub parent: Option<BranchId>,
    /// Where the branch was forked; the start of the run for the first branch.
    pub fork_point: RunPosition,
    /// How far the branch has advanced.
    pub head: RunPosition,
}

/// Why an operation on branches failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchError {
    /// There are already [`MAX_BRANCHES`] branches.
    TooMany,
    /// There is no such branch.
    Unknown(BranchId),
    /// The name is empty, too long, or contains a control character.
    BadName,
    /// Another branch has this name.
    NameTaken,
    /// The active branch cannot be deleted.
    Active,
    /// The action is not possible at the fork point.
    Action(ActionError),
    /// The branch cannot be replayed.
    Run(ReplayError),
    /// Saved branches contradict each other.
    Inconsistent(&'static str),
}

impl fmt::Display for BranchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooMany => write!(
                f,
                "the limit of {MAX_BRANCHES} branches has been reached; delete one first"
            ),
            Self::Unknown(BranchId(id)) => write!(f, "there is no branch {id}"),
            Self::BadName => write!(
                f,
                "a branch name must have 1 to {MAX_NAME_CHARS} characters and no control characters"
            ),
            Self::NameTaken => write!(f, "another branch already has this name"),
            Self::Active => write!(f, "the branch is active; switch to another one first"),
            Self::Action(error) => error.fmt(f),
            Self::Run(error) => error.fmt(f),
            Self::Inconsistent(why) => write!(f, "the branches are inconsistent: {why}"),
        }
    }
}

impl std::error::Error for BranchError {}

impl From<ReplayError> for BranchError {
    fn from(error: ReplayError) -> Self {
        Self::Run(error)
    }
}

#[derive(Clone, Debug, PartialEq)]
struct StoredBranch {
    branch: Branch,
    /// All actions since the start of the run. Each is shared with the parent if it is the same.
    actions: Vec<Rc<RecordedAction>>,
}

/// A deleted branch, with everything needed to restore it.
#[derive(Clone, Debug, PartialEq)]
pub struct DeletedBranch {
    stored: StoredBranch,
    /// The branches forked from the deleted branch, each with its fork point.
    children: Vec<(BranchId, RunPosition)>,
}

impl DeletedBranch {
    /// The description of the branch before it was deleted.
    #[must_use]
    pub fn branch(&self) -> &Branch {
        &self.stored.branch
    }

    /// All actions of the branch.
    pub fn actions(&self) -> impl Iterator<Item = &RecordedAction> {
        self.stored.actions.iter().map(AsRef::as_ref)
    }
}

/// The change that is made at the end of a replay.
#[derive(Debug)]
enum PendingChange {
    Switch(BranchId),
    Fork(Option<Action>),
}

/// All branches of a run.
pub struct Branches {
    setup: Setup,
    seed: u64,
    /// The branches, by ascending id. The active branch's head and latest actions are outdated here, because `run` has them.
    branches: Vec<StoredBranch>,
    /// The id of the newest branch, deleted or not.
    last_id: u32,
    active: BranchId,
    /// The run of the active branch.
    run: Run,
    /// The previously active branch and its run.
    previous: Option<(BranchId, Run)>,
    /// The change that [`Self::advance`] continues.
    pending: Option<(Replay, PendingChange)>,
}

impl Branches {
    /// A run with a single branch.
    ///
    /// # Errors
    /// The name is invalid.
    pub fn new(run: Run, name: &str) -> Result<Self, BranchError> {
        let id = BranchId(1);
        let branch = Branch {
            id,
            name: validate_name(name)?,
            parent: None,
            fork_point: RunPosition::default(),
            head: RunPosition::of(&run),
        };
        let Recording { setup, seed, .. } = run.recording();
        Ok(Self {
            setup: setup.clone(),
            seed: *seed,
            branches: vec![StoredBranch {
                branch,
                actions: Vec::new(),
            }],
            last_id: id.0,
            active: id,
            run,
            previous: None,
            pending: None,
        })
    }

    /// The run of the active branch.
    #[must_use]
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The run of the active branch, to be continued.
    pub fn run_mut(&mut self) -> &mut Run {
        &mut self.run
    }

    /// The active branch.
    #[must_use]
    pub fn active(&self) -> BranchId {
        self.active
    }

    /// All branches by ascending id.
    pub fn list(&self) -> impl Iterator<Item = Branch> {
        self.branches.iter().map(|stored| {
            let mut branch = stored.branch.clone();
            if branch.id == self.active {
                branch.head = RunPosition::of(&self.run);
            }
            branch
        })
    }

    /// The branch with this id.
    #[must_use]
    pub fn get(&self, id: BranchId) -> Option<Branch> {
        self.list().find(|branch| branch.id == id)
    }

    /// The recording of a branch.
    #[must_use]
    pub fn recording(&self, id: BranchId) -> Option<Recording> {
        if id == self.active {
            return Some(self.run.recording().clone());
        }
        let mut branches = self.branches.iter();
        let stored = branches.find(|stored| stored.branch.id == id)?;
        let actions = stored.actions.iter().map(|action| (**action).clone());
        Some(Recording {
            setup: self.setup.clone(),
            seed: self.seed,
            actions: actions.collect(),
        })
    }

    /// Starts to fork the active branch at a point in its past, and to take an action there.
    /// [`Self::advance`] completes it. Until then, the active branch stays as it is. Cancels an
    /// unfinished change.
    ///
    /// # Errors
    /// There are too many branches.
    pub fn fork(
        &mut self,
        target: ReplayTarget,
        action: Option<Action>,
    ) -> Result<(), BranchError> {
        self.pending = None;
        if self.branches.len() >= MAX_BRANCHES {
            return Err(BranchError::TooMany);
        }
        // The fork will replace it. Dropping it now means that there are at most two runs.
        self.previous = None;
        let recording = Rc::new(self.run.recording().clone());
        let replay = Replay::new(recording, target)?;
        self.pending = Some((replay, PendingChange::Fork(action)));
        Ok(())
    }

    /// Starts to make another branch active. [`Self::advance`] completes it, except that the
    /// previously active branch is active at once. Cancels an unfinished change.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn switch(&mut self, id: BranchId) -> Result<(), BranchError> {
        self.pending = None;
        if id == self.active {
            return Ok(());
        }
        if let Some((_, run)) = self.previous.take_if(|(previous, _)| *previous == id) {
            self.activate(id, run);
            return Ok(());
        }
        let (recording, end) = self.recording_and_end(id)?;
        self.previous = None;
        let replay = Replay::new(recording, end)?;
        self.pending = Some((replay, PendingChange::Switch(id)));
        Ok(())
    }

    /// Continues an unfinished change until it is done or `over_budget` returns `true`.
    ///
    /// # Errors
    /// The change is not possible and was cancelled. The branches are as before.
    pub fn advance(
        &mut self,
        over_budget: impl FnMut() -> bool,
    ) -> Result<ReplayProgress, BranchError> {
        let Some((mut replay, change)) = self.pending.take() else {
            let RunPosition { events, at, .. } = RunPosition::of(&self.run);
            return Ok(ReplayProgress {
                events,
                at,
                done: true,
            });
        };
        let progress = replay.advance(over_budget)?;
        if !progress.done {
            self.pending = Some((replay, change));
            return Ok(progress);
        }
        if let Some(run) = replay.into_run() {
            match change {
                PendingChange::Switch(id) => self.activate(id, run),
                PendingChange::Fork(action) => self.add_fork(run, action)?,
            }
        }
        Ok(progress)
    }

    /// Whether a change is unfinished.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.pending.is_some()
    }

    /// Cancels an unfinished change.
    pub fn cancel(&mut self) {
        self.pending = None;
    }

    /// Renames a branch.
    ///
    /// # Errors
    /// There is no such branch, or the name is invalid or taken.
    pub fn rename(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let name = validate_name(name)?;
        let mut branches = self.branches.iter().map(|stored| &stored.branch);
        if branches.any(|branch| branch.id != id && branch.name == name) {
            return Err(BranchError::NameTaken);
        }
        self.stored_mut(id)?.branch.name = name;
        Ok(())
    }

    /// Deletes a branch. Its children become children of its parent.
    ///
    /// # Errors
    /// There is no such branch, or it is active.
    pub fn delete(&mut self, id: BranchId) -> Result<DeletedBranch, BranchError> {
        if id == self.active {
            return Err(BranchError::Active);
        }
        let mut branches = self.branches.iter();
        let index = branches.position(|stored| stored.branch.id == id);
        let stored = self.branches.remove(index.ok_or(BranchError::Unknown(id))?);
        self.pending = None;
        self.previous.take_if(|(previous, _)| *previous == id);
        let Branch {
            parent, fork_point, ..
        } = stored.branch;
        let mut children = Vec::new();
        for StoredBranch { branch: child, .. } in &mut self.branches {
            if child.parent == Some(id) {
                children.push((child.id, child.fork_point));
                child.parent = parent;
                child.fork_point = child.fork_point.min(fork_point);
            }
        }
        Ok(DeletedBranch { stored, children })
    }

    /// Restores a deleted branch, and makes it the parent of its former children again.
    ///
    /// # Errors
    /// There are too many branches, the name is taken, or the parent was deleted, too.
    pub fn restore(&mut self, deleted: DeletedBranch) -> Result<(), BranchError> {
        let DeletedBranch { stored, children } = deleted;
        let Branch { id, parent, .. } = stored.branch;
        if self.branches.len() >= MAX_BRANCHES {
            return Err(BranchError::TooMany);
        }
        let mut names = self.branches.iter().map(|other| &other.branch.name);
        if names.any(|name| *name == stored.branch.name) {
            return Err(BranchError::NameTaken);
        }
        if let Some(parent) = parent {
            self.stored_mut(parent)?;
        }
        for (child, fork_point) in children {
            if let Ok(child) = self.stored_mut(child) {
                child.branch.parent = Some(id);
                child.branch.fork_point = fork_point;
            }
        }
        let index = self.branches.partition_point(|other| other.branch.id < id);
        self.branches.insert(index, stored);
        Ok(())
    }

    /// A replay of a whole branch, for its hash. The trace is short.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn replay(&self, id: BranchId) -> Result<Replay, BranchError> {
        let (recording, end) = self.recording_and_end(id)?;
        Ok(Replay::with_limits(recording, end, REPLAY_LIMITS)?)
    }

    /// Starts to search for the first event in which two branches differ.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn compare(&self, a: BranchId, b: BranchId) -> Result<RunComparison, BranchError> {
        let sides = [self.recording_and_end(a)?, self.recording_and_end(b)?];
        Ok(RunComparison::new(sides)?)
    }

    fn recording_and_end(
        &self,
        id: BranchId,
    ) -> Result<(Rc<Recording>, ReplayTarget), BranchError> {
        let branch = self.get(id).ok_or(BranchError::Unknown(id))?;
        let recording = self.recording(id).ok_or(BranchError::Unknown(id))?;
        Ok((Rc::new(recording), branch.head.as_target()))
    }

    fn stored_mut(&mut self, id: BranchId) -> Result<&mut StoredBranch, BranchError> {
        let mut branches = self.branches.iter_mut();
        let stored = branches.find(|stored| stored.branch.id == id);
        stored.ok_or(BranchError::Unknown(id))
    }

    /// Adds a branch with a run that was replayed up to the fork point, and makes it active.
    fn add_fork(&mut self, mut run: Run, action: Option<Action>) -> Result<(), BranchError> {
        let id = BranchId(self.last_id.checked_add(1).ok_or(BranchError::TooMany)?);
        let fork_point = RunPosition::of(&run);
        let shared_actions = run.recording().actions.len();
        if let Some(action) = action {
            run.act(action).map_err(BranchError::Action)?;
        }
        self.store_active();
        let parent = self.active;
        let actions = self
            .stored_mut(parent)?
            .actions
            .iter()
            .take(shared_actions)
            .cloned()
            .collect();
        let branch = Branch {
            id,
            name: self.free_name(id),
            parent: Some(parent),
            fork_point,
            head: RunPosition::of(&run),
        };
        self.last_id = id.0;
        self.branches.push(StoredBranch { branch, actions });
        self.activate(id, run);
        Ok(())
    }

    /// A default name that no branch has: `branch 2`, or `branch 2 (2)` if a user took that.
    fn free_name(&self, id: BranchId) -> String {
        let is_free = |name: &String| self.branches.iter().all(|other| other.branch.name != *name);
        let names = (1..).map(|attempt| match attempt {
            1 => format!("branch {}", id.0),
            _ => format!("branch {} ({attempt})", id.0),
        });
        let mut free_names = names.filter(is_free);
        free_names.next().expect("there are few branches")
    }

    /// Stores the head and the new actions of the active branch.
    fn store_active(&mut self) {
        let mut branches = self.branches.iter_mut();
        let active = branches.find(|stored| stored.branch.id == self.active);
        let StoredBranch { branch, actions } = active.expect("the active branch cannot be deleted");
        branch.head = RunPosition::of(&self.run);
        let new = self.run.recording().actions.iter().skip(actions.len());
        actions.extend(new.cloned().map(Rc::new));
    }

    fn activate(&mut self, id: BranchId, run: Run) {
        self.store_active();
        let previous = std::mem::replace(&mut self.run, run);
        self.previous = Some((self.active, previous));
        self.active = id;
    }
}

fn validate_name(name: &str) -> Result<String, BranchError> {
    let name = name.trim();
    let length = name.chars().count();
    if (1..=MAX_NAME_CHARS).contains(&length) && !name.chars().any(char::is_control) {
        return Ok(name.to_owned());
    }
    Err(BranchError::BadName)
}
