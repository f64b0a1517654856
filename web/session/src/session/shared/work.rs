//! Work that takes longer than an animation frame.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_experiments::Experiment;
use glassraft_lessons::scene::{Picture, ScenePlayer, SceneSource};
use glassraft_run::{BranchId, BranchUpdate, Divergence, Replay, RunComparison, Search, StepBy};
use glassraft_share::Position;
use glassraft_world::Action;

use crate::session::cluster::undo_stack::Checkpoint;

/// Work that continues in the next animation frames. The run is paused until it is done.
pub(crate) enum Work {
    /// A search for the next event of a kind. It uses a copy of the run, so that the run itself stays where it is if
    /// no such event follows soon.
    LookAhead(Box<Replay>, StepBy),
    /// A step to an event that has not happened yet.
    Search(Search, StepBy),
    /// A replay of a branch that becomes the active one.
    ActivateBranch(Deferred),
    /// A replay to a moment whose events are no longer recorded.
    Seek(Box<Replay>),
    /// A replay of an opened recording, which is then shown at this moment, or from its start.
    Replay(Box<Replay>, Option<Position>),
    /// A replay of a saved session.
    Restore(Box<RestoreWork>),
    /// A replay for *Undo* or *Redo*.
    Return(Box<Replay>, Box<Checkpoint>),
    /// Playing a lesson before it is shown.
    Scene(Box<LessonWork>),
    Compare(Box<ComparisonWork>),
    Hash(Box<HashWork>),
    /// Running the futures of the shown moment.
    Futures,
}

/// The rest of a command that waits until a branch is active.
pub(crate) enum Deferred {
    Nothing,
    Act(Vec<Action>),
    Submit(NodeId, String),
    /// Show the moment after this many events.
    GoTo(u64),
}

/// What is replayed to restore a saved session.
pub(crate) enum RestoreStep {
    /// All branches of an earlier version, which can take another course now.
    Update(Box<BranchUpdate>),
    /// The active branch.
    Replay(Box<Replay>),
}

pub(crate) struct RestoreWork {
    pub(crate) replay: RestoreStep,
    pub(crate) saved: glassraft_share::Session,
}

pub(crate) struct LessonWork {
    pub(crate) source: SceneSource,
    pub(crate) player: ScenePlayer,
    pub(crate) pictures: Vec<Option<Picture>>,
    pub(crate) charts: Rc<[Option<Rc<Experiment>>]>,
    pub(crate) is_for_beginners: bool,
    pub(crate) opening: LessonOpening,
}

/// Where a lesson opens.
#[derive(Clone, Copy)]
pub(crate) enum LessonOpening {
    /// The lesson plays to its first pause.
    Start,
    /// The lesson opens at its first pause, and plays on to the second.
    SecondPause,
    /// The lesson waits at the pause with this index, or at a moment in its place.
    Pause(usize, Option<Position>),
    /// The lesson plays the step with this index, for a quiz that asks its question. `order` is the seed that shuffles the answers.
    Question { step: usize, order: u64 },
}

pub(crate) struct ComparisonWork {
    pub(crate) pair: [BranchId; 2],
    pub(crate) comparison: RunComparison,
    /// The first difference, once it is found. What remains then is to run both branches to their ends.
    pub(crate) difference: Option<Box<Divergence>>,
}

/// The hash of one branch, and the branches that follow.
pub(crate) struct HashWork {
    pub(crate) branch: BranchId,
    pub(crate) replay: Replay,
    pub(crate) remaining: Vec<BranchId>,
}
