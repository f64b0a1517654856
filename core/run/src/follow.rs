//! Following a run that happens elsewhere.
//!
//! `glassraft live` runs a cluster for clients outside of the simulation. It sends every action to the
//! connected apps. Each app repeats the run from these actions, so it has all events, frames and checks.

use std::collections::VecDeque;
use std::fmt;

use serde::{Deserialize, Serialize};

use glassraft_base::Micros;
use glassraft_world::ActionError;

use super::run::STEPS_PER_CHECK;
use super::{RecordedAction, Run, TraceHash};

/// The number of events in the hash of a [`Checkpoint`].
const HASHED_EVENTS: u64 = 256;

/// The hash of the last events before a point of a run. Two runs that differ early also differ in every
/// later event, at least in its number or time. So these events tell whether the runs are the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checkpoint {
    /// The number of events before the point.
    pub events: u64,
    /// The [`TraceHash`] of the last 256 events before the point.
    pub hash: String,
}

impl Checkpoint {
    /// The present point of a run.
    #[must_use]
    pub fn of(run: &Run) -> Self {
        let events = run.trace().len();
        Self {
            events,
            hash: hash_before(run, events).unwrap_or_default(),
        }
    }
}

/// The hash of the last events before the event with this number; `None` if they were dropped.
fn hash_before(run: &Run, events: u64) -> Option<String> {
    let first = events.saturating_sub(HASHED_EVENTS);
    let is_kept = first >= run.trace().dropped();
    is_kept.then(|| TraceHash::of_events(run.trace(), first..events).to_string())
}

/// Why a run cannot be followed any longer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FollowError {
    /// The run does not have the step and time of an action.
    UnreachableAction {
        /// The time of the action.
        at: Micros,
    },
    /// An action is not possible when it is due.
    Action(ActionError),
    /// The events differ.
    Differs {
        /// The number of events at the checkpoint that differs.
        events: u64,
    },
}

impl fmt::Display for FollowError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnreachableAction { at } => {
                write!(f, "the run ends before the action at {at} µs")
            }
            Self::Action(error) => error.fmt(f),
            Self::Differs { events } => write!(f, "the runs diverge before event {events}"),
        }
    }
}

impl std::error::Error for FollowError {}

/// The part of another run that is known and was not repeated yet.
#[derive(Debug, Default)]
pub struct Follower {
    actions: VecDeque<RecordedAction>,
    /// All actions before this time are known.
    known_until: Micros,
    checkpoint: Option<Checkpoint>,
    confirmed: u64,
}

impl Follower {
    /// Adds the next actions of the other run. It has taken no others before the time `until`.
    pub fn extend(&mut self, actions: impl IntoIterator<Item = RecordedAction>, until: Micros) {
        self.actions.extend(actions);
        self.known_until = self.known_until.max(until);
    }

    /// Compares a point of the other run as soon as this one gets there. It replaces an older point.
    pub fn expect(&mut self, checkpoint: Checkpoint) {
        self.checkpoint = Some(checkpoint);
    }

    /// The number of events at the last checkpoint that was the same in both runs.
    #[must_use]
    pub fn confirmed(&self) -> u64 {
        self.confirmed
    }

    /// The newest time up to which the other run can be repeated.
    #[must_use]
    pub fn end(&self) -> Micros {
        // At the last known time itself, more actions can follow.
        self.known_until.saturating_sub(1)
    }

    /// Continues `run` up to the time `at`, or as far as the other run is known. Returns whether it got
    /// there before `over_budget` returned `true`.
    ///
    /// # Errors
    /// The run differs from the other one.
    pub fn advance(
        &mut self,
        run: &mut Run,
        at: Micros,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<bool, FollowError> {
        let at = at.min(self.end());
        let mut until_check = STEPS_PER_CHECK;
        loop {
            let has_continued = match self.actions.front() {
                Some(next) if next.at <= at => self.advance_to_action(run)?,
                _ => run.step_world(at),
            };
            if !has_continued {
                break;
            }
            until_check -= 1;
            if until_check == 0 {
                run.process_new_events();
                self.check(run)?;
                if over_budget() {
                    return Ok(false);
                }
                until_check = STEPS_PER_CHECK;
            }
        }
        run.process_new_events();
        self.check(run)?;
        run.world.advance_time_to(at);
        Ok(true)
    }

    /// Takes a step towards the next action, or the action itself if it is due.
    fn advance_to_action(&mut self, run: &mut Run) -> Result<bool, FollowError> {
        let Some(next) = self.actions.pop_front() else {
            return Ok(false);
        };
        let unreachable = FollowError::UnreachableAction { at: next.at };
        if run.steps() < next.step {
            let has_stepped = run.step_world(next.at);
            self.actions.push_front(next);
            return has_stepped.then_some(true).ok_or(unreachable);
        }
        run.world.advance_time_to(next.at);
        if (run.steps(), run.now()) != (next.step, next.at) {
            return Err(unreachable);
        }
        run.act(next.action).map_err(FollowError::Action)?;
        Ok(true)
    }

    /// Compares the checkpoint, if the run has passed it and still has its events.
    fn check(&mut self, run: &Run) -> Result<(), FollowError> {
        let now = run.trace().len();
        let passed = self.checkpoint.take_if(|point| point.events <= now);
        let Some(Checkpoint { events, hash }) = passed else {
            return Ok(());
        };
        match hash_before(run, events) {
            Some(found) if found != hash => Err(FollowError::Differs { events }),
            Some(_) => {
                self.confirmed = events;
                Ok(())
            }
            None => Ok(()),
        }
    }
}
