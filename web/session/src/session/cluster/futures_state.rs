//! The futures of one moment, while they are counted and while their examples are watched.

use glassraft_base::Micros;
use glassraft_experiments::Sample;
use glassraft_explanation::survival::NoReturn;
use glassraft_futures::{FUTURES, Future, Futures, FuturesQuestion, Safety, tally};
use glassraft_run::{BranchId, Branches, Replay, ReplayTarget, Run};
use glassraft_share::Position;
use glassraft_world::Action;

use crate::browser;
use crate::model::{CommandError, Forecast};

use super::player::Player;
use super::time::playback::{repeat, replay_target};

/// The least time that is spent on futures in an animation frame, in ms. Only their count moves meanwhile.
const SLICE_MS: f64 = 30.0;

/// A position on a branch.
type Moment = (BranchId, Position);

/// The futures that the user has asked about, if any.
#[derive(Default)]
pub(crate) struct FuturesState(Option<Sampling>);

struct Sampling {
    question: FuturesQuestion,
    /// The moment at which the user asked about the futures.
    moment: Moment,
    /// How often the branches had been replaced by then.
    rewrites: u64,
    /// With [`pass_time`], this takes a replay to exactly the state that the futures start from.
    target: ReplayTarget,
    /// The replay to a moment of the past, until it has arrived.
    replay: Option<Box<Replay>>,
    points: Vec<NoReturn>,
    futures: Option<Futures>,
    safety: Option<Safety>,
    sample: Sample<Future>,
    examples: Vec<Example>,
}

/// How one of the futures can be shown.
pub(crate) enum Opening {
    /// The future already has a branch.
    Known(Example),
    /// A branch has to fork at `target`, let the time pass until `at`, and take these actions.
    New {
        future: Future,
        target: ReplayTarget,
        at: Micros,
        actions: Vec<Action>,
    },
}

/// A future that has a branch.
#[derive(Clone, Copy)]
pub(crate) struct Example {
    pub(crate) number: u32,
    pub(crate) branch: BranchId,
    /// The numbers of events and of actions with which the future begins.
    pub(crate) events: u64,
    pub(crate) actions: usize,
}

/// Lets the timers run from the last event until a shown time. What is due at that very time has not been shown.
pub(crate) fn pass_time(run: &mut Run, at: Micros) {
    if at > run.now() {
        run.advance(at - 1);
    }
}

impl FuturesState {
    /// Begins to count the futures of a moment. Unless that is the run's newest one, they wait for a replay.
    pub(crate) fn ask(
        question: FuturesQuestion,
        points: Vec<NoReturn>,
        player: &Player,
    ) -> Result<Self, CommandError> {
        let run = player.run();
        let moment = shown_moment(player);
        let is_newest = (moment.1.events, moment.1.at) == (player.event_count(), player.end())
            && !player.follows();
        let mut sampling = Sampling {
            question,
            moment,
            rewrites: player.rewrites(),
            target: replay_target(moment.1.events),
            replay: None,
            points,
            futures: None,
            safety: None,
            sample: Sample::new(FUTURES),
            examples: Vec::new(),
        };
        if is_newest {
            sampling.target = ReplayTarget::End {
                step: run.steps(),
                at: run.now(),
            };
            sampling.start_from(run);
        } else {
            sampling.replay = Some(repeat(run, sampling.target)?);
        }
        Ok(Self(Some(sampling)))
    }

    /// Whether futures have yet to be counted.
    pub(crate) fn is_counting(&self) -> bool {
        self.0.as_ref().is_some_and(|it| {
            it.replay.is_some() || it.futures.is_some() && !it.sample.is_complete()
        })
    }

    /// Drops futures that have yet to be counted.
    pub(crate) fn cancel(&mut self) {
        self.0.take_if(|it| !it.sample.is_complete());
    }

    /// Counts for a slice of time.
    pub(crate) fn advance(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let Some(sampling) = &mut self.0 else {
            return Ok(());
        };
        let deadline_ms = browser::now_ms() + SLICE_MS;
        let mut should_pause = || browser::now_ms() >= deadline_ms && over_budget();
        if let Some(replay) = &mut sampling.replay
            && replay
                .advance(&mut should_pause)
                .map_err(CommandError::Run)?
                .done
            && let Some(mut run) = sampling.replay.take().and_then(|it| it.into_run())
        {
            pass_time(&mut run, sampling.moment.1.at);
            sampling.start_from(&run);
        }
        if let Some(futures) = &sampling.futures {
            sampling.sample.advance(futures, should_pause);
        }
        Ok(())
    }

    /// The moment at which the user has asked about the futures.
    pub(crate) fn moment(&self) -> Option<Moment> {
        self.0.as_ref().map(|it| it.moment)
    }

    pub(crate) fn has_example_on(&self, branch: BranchId) -> bool {
        let mut examples = self.0.iter().flat_map(|it| &it.examples);
        examples.any(|it| it.branch == branch)
    }

    /// The count, if it is about the shown moment.
    pub(crate) fn forecast(&self, player: &Player) -> Option<Forecast> {
        let sampling = self
            .0
            .as_ref()
            .filter(|it| it.moment == shown_moment(player))?;
        let futures = sampling.sample.measures();
        Some(Forecast {
            question: sampling.question.clone(),
            groups: tally(futures),
            acknowledged: futures.iter().filter(|it| it.is_acknowledged).count(),
            safety: sampling.safety.clone(),
        })
    }

    /// Forgets the futures once they cannot be counted, or the user has left both their moment and their examples.
    pub(crate) fn drop_if_stale(&mut self, player: &Player) {
        let is_on_example = self.has_example_on(player.branch());
        let is_counting = self.is_counting();
        self.0.take_if(|it| {
            let is_near = it.moment == shown_moment(player)
                || is_on_example && player.branches.get(it.moment.0).is_some();
            !(is_near
                && it.rewrites == player.rewrites()
                && (is_counting || it.sample.is_complete()))
        });
    }

    /// How to show the future with this number; `None` unless it has been counted, and was asked about on the branch `active`.
    pub(crate) fn opening(
        &self,
        number: u32,
        branches: &Branches,
        active: BranchId,
    ) -> Option<Opening> {
        let sampling = self.0.as_ref().filter(|it| it.moment.0 == active)?;
        let is_intact = |example: &&Example| {
            let recording = || branches.recording(example.branch);
            example.number == number
                && recording().is_some_and(|it| it.actions.len() == example.actions)
        };
        if let Some(example) = sampling.examples.iter().find(is_intact) {
            return Some(Opening::Known(*example));
        }
        Some(Opening::New {
            future: *sampling.sample.measures().get(number as usize)?,
            target: sampling.target,
            at: sampling.moment.1.at,
            actions: sampling.futures.as_ref()?.actions(number),
        })
    }

    pub(crate) fn add_example(&mut self, example: Example) {
        if let Some(sampling) = &mut self.0 {
            sampling.examples.push(example);
        }
    }
}

impl Sampling {
    fn start_from(&mut self, run: &Run) {
        self.safety = self
            .question
            .write()
            .map(|it| Safety::of(it, run, &self.points));
        self.futures = Futures::new(run, self.question.clone());
    }
}

fn shown_moment(player: &Player) -> Moment {
    (player.branch(), player.playback.shown())
}
