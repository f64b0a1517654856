//! Finds out in copies of the world what waiting or a repair would do.
//!
//! Nothing here knows a rule of any system. A [`Forecaster`] makes some repairs in a copy, lets it run, and notes how the goal of an answer
//! ends there. It first lets a copy run unchanged. Unless that ends as well as it can, it tries each repair alone, and then all of them
//! together, from which it drops those that are not needed.

use std::collections::BTreeMap;
use std::task::Poll;

use glassraft_base::Micros;
use glassraft_run::Run;

use crate::answer::Answer;
use crate::forecast::goal::{Merit, Watch};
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

/// The search for the forecast of an answer, which can be interrupted.
pub struct Forecaster {
    start: Run,
    watch: Watch,
    /// The possible repairs, beginning with those that the answer mentions.
    repairs: Vec<Repair>,
    /// How and when each trial has ended; `None` if it has reached no end, or the copy has refused a repair.
    endings: BTreeMap<Choice, Option<(Ending, Micros)>>,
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
            let progress = self.running.as_mut().map(Trial::advance);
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
        let mut best = Choice::new();
        let all = Vec::from_iter(0..self.repairs.len());
        for choice in all.iter().map(|place| vec![*place]) {
            if self.merit(&best)? == Merit::Reached {
                break;
            }
            if self.merit(&choice)? > self.merit(&best)? {
                best = choice;
            }
        }
        if self.merit(&best)? < Merit::Reached {
            let is_accepted = |place: &usize| self.repairs[*place].is_possible_in(&self.start);
            let accepted = Vec::from_iter(all.into_iter().filter(is_accepted));
            if self.merit(&accepted)? > self.merit(&best)? {
                best = self.reduced(accepted)?;
            }
        }
        let is_lost_otherwise =
            !best.is_empty() && self.ending(&[])?.is_some_and(|(own, _)| own.is_loss());
        Ok(self.ending(&best)?.map(|(ending, at)| Forecast {
            repairs: self.chosen(&best),
            ending,
            took_us: at - self.start.now(),
            is_lost_otherwise,
        }))
    }

    /// Drops repairs from a choice, the least relevant first, until each of the others is needed for an ending that is as good.
    fn reduced(&self, choice: Choice) -> Result<Choice, Choice> {
        for place in (0..choice.len()).rev() {
            let mut fewer = choice.clone();
            fewer.remove(place);
            if self.merit(&fewer)? >= self.merit(&choice)? {
                return self.reduced(fewer);
            }
        }
        Ok(choice)
    }

    fn ending(&self, choice: &[usize]) -> Result<Option<(Ending, Micros)>, Choice> {
        let known = self.endings.get(choice);
        known.copied().ok_or_else(|| choice.to_vec())
    }

    fn merit(&self, choice: &[usize]) -> Result<Merit, Choice> {
        Ok(self
            .ending(choice)?
            .map_or(Merit::None, |(own, _)| own.merit()))
    }

    fn chosen(&self, choice: &[usize]) -> Vec<Repair> {
        Vec::from_iter(choice.iter().map(|place| self.repairs[*place].clone()))
    }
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

    /// Takes a few steps.
    fn advance(&mut self) -> Poll<Option<(Ending, Micros)>> {
        for _ in 0..STEPS_PER_CHECK {
            if let Some(ending) = self.watch.observe(Moment::of(&self.copy)) {
                return Poll::Ready(Some((ending, self.watch.end_time(self.copy.now()))));
            }
            let is_over = self.copy.trace().len() >= self.last_event;
            if is_over || self.copy.step_until(self.last_us).is_none() {
                let last = self.watch.conclude(Moment::of(&self.copy));
                return Poll::Ready(
                    last.map(|ending| (ending, self.watch.end_time(self.copy.now()))),
                );
            }
        }
        Poll::Pending
    }
}
