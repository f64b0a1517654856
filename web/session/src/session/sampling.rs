//! The futures of one moment, while they are counted and while their examples are watched.

use glassraft_base::Micros;
use glassraft_experiments::Sample;
use glassraft_explanation::survival::NoReturn;
use glassraft_futures::{Future, Futures, Question, Safety, tally};
use glassraft_run::{BranchId, Replay, ReplayTarget, Run};
use glassraft_share::Position;

use crate::model::Forecast;

pub(super) struct Sampling {
    pub(super) question: Question,
    /// Where it was asked.
    pub(super) moment: (BranchId, Position),
    /// With [`pass_time`], this takes a replay to exactly the state that the futures start from.
    pub(super) target: ReplayTarget,
    /// The replay to a moment of the past, until it has arrived.
    pub(super) replay: Option<Box<Replay>>,
    pub(super) points: Vec<NoReturn>,
    pub(super) futures: Option<Futures>,
    pub(super) safety: Option<Safety>,
    pub(super) sample: Sample<Future>,
    pub(super) examples: Vec<Example>,
}

/// A future that has a branch.
#[derive(Clone, Copy)]
pub(super) struct Example {
    pub(super) number: u32,
    pub(super) branch: BranchId,
    /// The numbers of events and of actions with which it begins.
    pub(super) events: u64,
    pub(super) actions: usize,
}

/// Lets the timers run from the last event until a shown time. What is due at that very time has not been shown.
pub(super) fn pass_time(run: &mut Run, at: Micros) {
    if at > run.now() {
        run.advance(at - 1);
    }
}

impl Sampling {
    pub(super) fn start_from(&mut self, run: &Run) {
        self.safety = self
            .question
            .write()
            .map(|it| Safety::of(it, run, &self.points));
        self.futures = Futures::new(run, self.question.clone());
    }

    pub(super) fn has_example_on(&self, branch: BranchId) -> bool {
        self.examples.iter().any(|it| it.branch == branch)
    }

    pub(super) fn forecast(&self) -> Forecast {
        let futures = self.sample.measures();
        Forecast {
            question: self.question.clone(),
            groups: tally(futures),
            acknowledged: futures.iter().filter(|it| it.is_acknowledged).count(),
            safety: self.safety.clone(),
        }
    }
}
