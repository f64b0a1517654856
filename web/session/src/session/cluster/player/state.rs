//! What a player owns, and what it can be asked.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::Console;
use glassraft_explanation::knowledge::NodeObserver;
use glassraft_explanation::outcome::Standing;
use glassraft_run::{BranchId, Branches, Recording, Run};
use glassraft_share::Start;
use glassraft_world::{Setup, SetupError};

use crate::model::Notice;
use crate::texts::Voice;

use crate::session::cluster::captions::stop_and_story::Insight;
use crate::session::cluster::time::branch_findings::Findings;
use crate::session::cluster::time::playback::{Playback, Script};

use super::caches::Caches;
use super::guidance::Guidance;
use super::origin::Origin;
use super::work::Work;

/// The name of the first branch of a run.
pub(crate) const FIRST_BRANCH: &str = "main";

/// The branch that repeats the run of another process.
#[derive(Clone, Copy)]
pub(crate) struct Followed {
    pub(crate) branch: BranchId,
    /// Whether the user may act on the cluster of that process.
    pub(crate) may_act: bool,
}

pub(crate) struct Player {
    pub(crate) origin: Origin,
    pub(crate) branches: Branches,
    pub(crate) console: Console,
    pub(crate) playback: Playback,
    pub(crate) findings: Findings,
    pub(crate) caches: Caches,
    pub(crate) guidance: Guidance,
    pub(crate) followed: Option<Followed>,
    /// The node whose knowledge is all that is shown.
    pub(crate) seen_by: Option<NodeId>,
    /// The voice of the captions, on which their reading time depends.
    pub(crate) voice: Voice,
    /// Whether a class watches, so that playing stops at each outcome.
    pub(crate) is_presented: bool,
    /// A notice for the store to show.
    pub(crate) notice: Option<Notice>,
    pub(super) work: Option<Work>,
    /// How often the branches have been replaced. A branch can then have other actions under the same id.
    rewrites: u64,
}

impl Player {
    /// A player at the start of a new run.
    pub(crate) fn new(setup: Setup, seed: u64) -> Result<Self, SetupError> {
        let start = Start::new(&setup, seed);
        let mut player = Self {
            origin: Origin::new(start),
            branches: Branches::new(Run::new(setup, seed)?, FIRST_BRANCH)
                .expect("the name is valid"),
            console: Console::new().interactive(),
            playback: Playback::new(start.nodes),
            findings: Findings::default(),
            caches: Caches::default(),
            guidance: Guidance::default(),
            followed: None,
            seen_by: None,
            voice: Voice::default(),
            is_presented: false,
            notice: None,
            work: None,
            rewrites: 0,
        };
        player.measure_room();
        player.catch_up();
        Ok(player)
    }

    /// A player of a run that has been played already. It shows the start.
    pub(crate) fn of(run: Run) -> Self {
        let mut player =
            Self::new(run.setup().clone(), run.recording().seed).expect("a run has a valid setup");
        player.replace_branches(Branches::new(run, FIRST_BRANCH).expect("the name is valid"));
        player
    }

    /// Replaces the run with all its branches, and returns the former ones.
    pub(crate) fn replace_branches(&mut self, branches: Branches) -> Branches {
        self.work = None;
        self.branches.cancel();
        let former = std::mem::replace(&mut self.branches, branches);
        self.rewrites += 1;
        self.measure_room();
        self.playback.forget_run();
        self.findings = Findings::default();
        self.caches = Caches::default();
        self.console.abort_all();
        self.run_checks();
        former
    }

    pub(crate) fn rewrites(&self) -> u64 {
        self.rewrites
    }

    /// The run of the active branch.
    pub(crate) fn run(&self) -> &Run {
        self.branches.run()
    }

    /// Setup, seed and actions, from which the active branch can be repeated.
    pub(crate) fn recording(&self) -> &Recording {
        self.run().recording()
    }

    pub(crate) fn setup(&self) -> &Setup {
        self.run().setup()
    }

    /// The active branch.
    pub(crate) fn branch(&self) -> BranchId {
        self.branches.active()
    }

    /// The number of events in the active branch, shown or not.
    pub(crate) fn event_count(&self) -> u64 {
        self.run().trace().len()
    }

    /// The newest time of the active branch.
    pub(crate) fn end(&self) -> Micros {
        self.run().now()
    }

    /// The newest time that may be seen. A lesson does not give away what follows.
    pub(crate) fn visible_end(&self) -> Micros {
        self.script()
            .map_or(self.end(), |script| script.reached.max(self.playback.now()))
    }

    /// The lesson's script, while its own run is shown. An action then starts a branch.
    pub(crate) fn script(&self) -> Option<&Script> {
        self.guidance.script_on(self.branch())
    }

    /// Whether the active branch follows the cluster of a process.
    pub(crate) fn follows(&self) -> bool {
        self.followed
            .is_some_and(|followed| followed.branch == self.branch())
    }

    /// Whether the active branch follows a cluster on which the user may act.
    pub(crate) fn may_act_remotely(&self) -> bool {
        self.follows() && !self.only_watches(self.branch())
    }

    /// Whether a branch follows a cluster on which the user may not act.
    pub(crate) fn only_watches(&self, branch: BranchId) -> bool {
        self.followed
            .is_some_and(|followed| followed.branch == branch && !followed.may_act)
    }

    /// Whether the user has neither acted nor started a branch.
    pub(crate) fn is_unchanged(&self) -> bool {
        self.run().action_count() == self.origin.prepared()
            && self.branches.list().count() == 1
            && !self.is_busy()
    }

    /// What explains the shown moment.
    pub(crate) fn insight(&self) -> Rc<Insight> {
        self.caches
            .insight(&self.branches, &self.playback, self.script().is_some())
    }

    /// Where things stand at the shown moment. `None` in a lesson or a task, which may ask about just that, and while only one node's
    /// knowledge is shown.
    pub(crate) fn standing(&self) -> Option<Standing> {
        if self.guidance.is_open() || self.seen_by.is_some() {
            return None;
        }
        let stories = self.playback.stories(&self.branches);
        self.caches
            .standing(self.run(), stories.outcomes(), self.playback.frame())
    }

    /// What the node has seen, if only its knowledge is shown.
    pub(crate) fn observer(&self) -> Option<Rc<NodeObserver>> {
        let node = self.playback.frame().node(self.seen_by?)?.node;
        Some(self.caches.observer(self.branch(), self.run(), node))
    }
}
