//! Finds out in copies of the world what waiting or a repair would do.
//!
//! Nothing here knows a rule of any system. A [`Forecaster`] makes some repairs in a copy, lets it run, and notes how the goal of an answer
//! ends there. It first lets a copy run unchanged. Unless that ends as well as it can, it tries each repair alone, and then all of them
//! together, from which it drops those that are not needed. Of two repairs that end alike, it prefers the one that loses no data.

use std::collections::BTreeMap;
use std::task::Poll;

use glassraft_base::{Micros, NodeId};
use glassraft_run::Run;

use crate::answer::Answer;
use crate::forecast::goal::{Merit, Watch};
use crate::forecast::loss::forgetful_leader;
use crate::forecast::{Ending, Forecast, Repair, repair};
use crate::question::Moment;

/// How long a copy runs at most, in µs. The sentinels of Redis need over 30 s for a failover.
pub const MAX_FORECAST_US: Micros = 60_000_000;

/// How many events a copy produces at most. Five idle nodes need 50 s for as many, and nine need 25 s.
pub const MAX_FORECAST_EVENTS: u64 = 10_000;

/// How many steps a copy takes between two checks of the budget.
const STEPS_PER_CHECK: usize = 256;

/// Some of the possible repairs, by their ascending places.
type Choice = Vec<usize>;

/// How and when a trial has ended.
#[derive(Clone, Copy)]
struct TrialEnd {
    ending: Ending,
    at: Micros,
    forgetful_leader: Option<NodeId>,
}

/// How good a trial is. The goal counts first, and then the data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    merit: Merit,
    keeps_data: bool,
}

const BEST_RANK: Rank = Rank {
    merit: Merit::Reached,
    keeps_data: true,
};

/// The search for the forecast of an answer, which can be interrupted.
pub struct Forecaster {
    start: Run,
    watch: Watch,
    /// The possible repairs, beginning with those that the answer mentions.
    repairs: Vec<Repair>,
    /// The end of each trial; `None` if it has reached none, or the copy has refused a repair.
    endings: BTreeMap<Choice, Option<TrialEnd>>,
    running: Option<Trial>,
}

impl Forecaster {
    /// Begins the search for an answer that was given after `events` events, where `run` is now or has just ended a step. `None` if there
    /// is nothing to forecast, or the world cannot be copied.
    #[must_use]
    pub fn new(answer: &Answer, events: u64, run: &Run) -> Option<Self> {
        let goal = answer.goal.clone()?;
        Some(Self {
            start: run.fork()?,
            watch: Watch::new(goal, events),
            repairs: repair::possible(
                Moment::of(run),
                answer.nodes.iter().flat_map(|own| own.obstacles.clone()),
            ),
            endings: BTreeMap::new(),
            running: None,
        })
    }

    /// Goes on until the search has ended or `over_budget` returns `true`. The result is `None` if no copy has reached an end.
    pub fn advance(&mut self, mut over_budget: impl FnMut() -> bool) -> Poll<Option<Forecast>> {
        loop {
            let choice = match self.conclude() {
                Ok(forecast) => return Poll::Ready(forecast),
                Err(untried) => untried,
            };
            if self.running.is_none() {
                self.running = Trial::new(&self.start, &self.chosen(&choice), self.watch.clone());
            }
            let progress = self.running.as_mut().map(|own| own.advance(&self.start));
            if let Poll::Ready(ending) = progress.unwrap_or(Poll::Ready(None)) {
                self.endings.insert(choice, ending);
                self.running = None;
            }
            if over_budget() {
                return Poll::Pending;
            }
        }
    }

    /// The forecast that follows from the trials so far, or else the trial that is needed next.
    fn conclude(&self) -> Result<Option<Forecast>, Choice> {
        // What happens anyway is the forecast even if it loses data, because the question is about that.
        let best = if self.rank(&[])?.merit == Merit::Reached {
            Choice::new()
        } else {
            self.best_choice()?
        };
        let is_lost_otherwise =
            !best.is_empty() && self.end(&[])?.is_some_and(|own| own.ending.is_loss());
        Ok(self.end(&best)?.map(|end| Forecast {
            repairs: self.chosen(&best),
            ending: end.ending,
            took_us: end.at - self.start.now(),
            is_lost_otherwise,
            forgetful_leader: end.forgetful_leader,
        }))
    }

    /// The repairs that do best, or none if they do no better than waiting.
    fn best_choice(&self) -> Result<Choice, Choice> {
        let mut best = Choice::new();
        let all = 0..self.repairs.len();
        for choice in all.clone().map(|place| vec![place]) {
            if self.rank(&choice)? > self.rank(&best)? {
                best = choice;
            }
            if self.rank(&best)? == BEST_RANK {
                return Ok(best);
            }
        }
        let is_accepted = |place: &usize| self.repairs[*place].is_possible_in(&self.start);
        let together = self.without_harm(Vec::from_iter(all.filter(is_accepted)))?;
        if self.rank(&together)? > self.rank(&best)? {
            return self.reduced(together);
        }
        Ok(best)
    }

    /// Drops the repair that makes a choice lose data, if the others do better without it.
    fn without_harm(&self, choice: Choice) -> Result<Choice, Choice> {
        let rank = self.rank(&choice)?;
        if !rank.keeps_data {
            for fewer in without_each(&choice) {
                if self.rank(&fewer)? > rank {
                    return Ok(fewer);
                }
            }
        }
        Ok(choice)
    }

    /// Drops repairs from a choice, the least relevant first, until each of the others is needed for an ending that is as good.
    fn reduced(&self, choice: Choice) -> Result<Choice, Choice> {
        for fewer in without_each(&choice) {
            if self.rank(&fewer)? >= self.rank(&choice)? {
                return self.reduced(fewer);
            }
        }
        Ok(choice)
    }

    fn end(&self, choice: &[usize]) -> Result<Option<TrialEnd>, Choice> {
        let known = self.endings.get(choice);
        known.copied().ok_or_else(|| choice.to_vec())
    }

    fn rank(&self, choice: &[usize]) -> Result<Rank, Choice> {
        let end = self.end(choice)?;
        Ok(Rank {
            merit: end.map_or(Merit::None, |own| own.ending.merit()),
            keeps_data: end.is_none_or(|own| own.forgetful_leader.is_none()),
        })
    }

    fn chosen(&self, choice: &[usize]) -> Vec<Repair> {
        Vec::from_iter(choice.iter().map(|place| self.repairs[*place].clone()))
    }
}

/// A choice without each of its repairs in turn, beginning with the least relevant one.
fn without_each(choice: &[usize]) -> impl Iterator<Item = Choice> {
    (0..choice.len())
        .rev()
        .map(|place| [&choice[..place], &choice[place + 1..]].concat())
}

/// The forecast for an answer about the present moment of a run, however long it takes to find.
#[must_use]
pub fn forecast(answer: &Answer, run: &Run) -> Option<Forecast> {
    match Forecaster::new(answer, run.frame().events, run)?.advance(|| false) {
        Poll::Ready(found) => found,
        Poll::Pending => unreachable!("the search has no budget to exceed"),
    }
}

/// A copy of the world in which some repairs have been made.
struct Trial {
    copy: Run,
    watch: Watch,
    last_us: Micros,
    last_event: u64,
}

impl Trial {
    /// `None` if the copy refuses a repair.
    fn new(start: &Run, repairs: &[Repair], watch: Watch) -> Option<Self> {
        let mut copy = start.fork()?;
        for action in repair::actions(repairs) {
            copy.act(action).ok()?;
        }
        Some(Self {
            copy,
            watch,
            last_us: start.now() + MAX_FORECAST_US,
            last_event: start.trace().len() + MAX_FORECAST_EVENTS,
        })
    }

    /// Takes a few steps in the copy of `start`.
    fn advance(&mut self, start: &Run) -> Poll<Option<TrialEnd>> {
        for _ in 0..STEPS_PER_CHECK {
            if let Some(ending) = self.watch.observe(Moment::of(&self.copy)) {
                return Poll::Ready(Some(self.end(ending, start)));
            }
            let is_over = self.copy.trace().len() >= self.last_event;
            if is_over || self.copy.step_until(self.last_us).is_none() {
                let last = self.watch.conclude(Moment::of(&self.copy));
                return Poll::Ready(last.map(|ending| self.end(ending, start)));
            }
        }
        Poll::Pending
    }

    fn end(&self, ending: Ending, start: &Run) -> TrialEnd {
        TrialEnd {
            ending,
            at: self.watch.end_time(self.copy.now()),
            forgetful_leader: match ending {
                // The loss is the very thing that was asked about.
                Ending::Erased(_) => None,
                _ => forgetful_leader(Moment::of(start), Moment::of(&self.copy)),
            },
        }
    }
}
