//! Playing a recording again, up to a chosen point.

use std::fmt;
use std::rc::Rc;

use glassraft_base::{Behaviour, Micros};
use glassraft_world::{ActionError, EventId, SetupError};

use super::run::STEPS_PER_CHECK;
use super::{Recording, Run, TraceHash, TraceLimits};

/// The maximum number of steps that are replayed.
pub(super) const MAX_STEPS: u64 = 100_000_000;

/// The point at which a replay ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayTarget {
    /// The end of the step or action that the event belongs to. The events of a step happen at
    /// once, so no action can come between them. Later actions are not replayed.
    Event(EventId),
    /// The end of everything that happens up to and including this time.
    Time(Micros),
    /// This number of steps and this time, after all actions.
    End {
        /// The number of steps.
        step: u64,
        /// The time.
        at: Micros,
    },
    /// The last action; the start of the run if there is none.
    LastAction,
}

/// How far a replay has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayProgress {
    /// The number of events so far.
    pub events: u64,
    /// The virtual time.
    pub at: Micros,
    /// Whether the target is reached.
    pub done: bool,
}

/// Why a recording cannot be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReplayError {
    /// The setup is invalid.
    Setup(SetupError),
    /// The run never has the step and time of an action.
    UnreachableAction {
        /// The index of the action in the recording.
        index: usize,
    },
    /// An action is not possible when it is due.
    Action {
        /// The index of the action in the recording.
        index: usize,
        /// Why the action is not possible.
        error: ActionError,
    },
    /// The run never reaches the target.
    UnreachableTarget,
    /// The target is too many steps away.
    TooLong {
        /// The maximum number of steps.
        max_steps: u64,
    },
}

impl fmt::Display for ReplayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Setup(error) => error.fmt(f),
            Self::UnreachableAction { index } => {
                write!(
                    f,
                    "action {index}: the run never reaches this action's step and time"
                )
            }
            Self::Action { index, error } => write!(f, "action {index}: {error}"),
            Self::UnreachableTarget => write!(f, "the run does not reach that moment"),
            Self::TooLong { max_steps } => write!(
                f,
                "the moment is more than {max_steps} steps after the start of the run"
            ),
        }
    }
}

impl std::error::Error for ReplayError {}

/// A recording that is being replayed, a few steps at a time.
///
/// A replay restores events that were dropped from the trace, forks a run, and brings back a
/// branch that is not active. The resulting [`Run`] can be continued.
pub struct Replay {
    recording: Rc<Recording>,
    /// The number of actions replayed so far.
    actions_taken: usize,
    target: ReplayTarget,
    run: Run,
    hash: Option<TraceHash>,
    is_older: bool,
    done: bool,
}

impl Replay {
    /// Starts at the beginning of the run.
    ///
    /// # Errors
    /// The setup is invalid.
    pub fn new(recording: Rc<Recording>, target: ReplayTarget) -> Result<Self, ReplayError> {
        Self::with_limits(recording, target, TraceLimits::default())
    }

    /// Like [`Self::new`], for a run whose trace is limited.
    ///
    /// # Errors
    /// The setup is invalid.
    pub fn with_limits(
        recording: Rc<Recording>,
        target: ReplayTarget,
        limits: TraceLimits,
    ) -> Result<Self, ReplayError> {
        let setup = recording.setup.clone();
        let run = Run::with_limits(setup, recording.seed, limits).map_err(ReplayError::Setup)?;
        Ok(Self {
            recording,
            actions_taken: 0,
            target,
            run,
            hash: None,
            is_older: false,
            done: false,
        })
    }

    /// Makes the replay compute the hash of all events, including those that the trace drops on the way.
    #[must_use]
    pub fn with_hash(mut self) -> Self {
        self.hash = Some(TraceHash::new());
        self.update_hash();
        self
    }

    /// Plays a recording of a version that behaved differently: an action happens at its time, even if the run has
    /// come there in other steps, and is left out if it is impossible now. The run's own recording has what happened.
    #[must_use]
    pub fn of_older_version(mut self, is_older: bool) -> Self {
        self.is_older = is_older;
        if is_older {
            self.run.set_behaviour(Behaviour::FIRST_EXACT);
        }
        self
    }

    /// Moves the target to a later time.
    pub fn extend_to(&mut self, at: Micros) {
        if at > self.run.now() {
            self.target = ReplayTarget::Time(at);
            self.done = false;
        }
    }

    /// Continues until the target is reached or `over_budget` returns `true`.
    ///
    /// # Errors
    /// The recording cannot be replayed up to the target.
    pub fn advance(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<ReplayProgress, ReplayError> {
        while !self.done {
            self.advance_steps(STEPS_PER_CHECK)?;
            if over_budget() {
                break;
            }
        }
        Ok(self.progress())
    }

    /// Replays up to `count` steps or actions.
    ///
    /// # Errors
    /// As [`Self::advance`].
    pub(super) fn advance_steps(&mut self, count: u32) -> Result<(), ReplayError> {
        for _ in 0..count {
            if self.done {
                break;
            }
            self.done = !self.advance_once()?;
        }
        self.run.process_new_events();
        self.update_hash();
        Ok(())
    }

    /// Adds the new events to the hash. This has to happen before the trace can drop them.
    fn update_hash(&mut self) {
        if let Some(hash) = &mut self.hash {
            hash.update(self.run.trace());
        }
    }

    /// How far the replay has come.
    #[must_use]
    pub fn progress(&self) -> ReplayProgress {
        ReplayProgress {
            events: self.run.trace().len(),
            at: self.run.now(),
            done: self.done,
        }
    }

    /// The time at which the replay ends; `None` if it ends at an event, whose time is not known yet.
    #[must_use]
    pub fn end(&self) -> Option<Micros> {
        match self.target {
            ReplayTarget::Event(_) => None,
            ReplayTarget::Time(at) | ReplayTarget::End { at, .. } => Some(at),
            ReplayTarget::LastAction => {
                Some(self.recording.actions.last().map_or(0, |last| last.at))
            }
        }
    }

    /// The hash of the events so far; `None` without [`Self::with_hash`].
    #[must_use]
    pub fn hash(&self) -> Option<TraceHash> {
        self.hash
    }

    /// The recording.
    #[must_use]
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// The run as far as it was replayed.
    #[must_use]
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The run at the target; `None` if the target is not reached yet.
    #[must_use]
    pub fn into_run(self) -> Option<Run> {
        self.done.then_some(self.run)
    }

    /// Replays one step or action. Returns `false` if the target is reached instead.
    fn advance_once(&mut self) -> Result<bool, ReplayError> {
        if let ReplayTarget::Event(id) = self.target
            && self.run.trace().len() > id.0
        {
            return Ok(false);
        }
        if self.run.steps() >= MAX_STEPS {
            return Err(ReplayError::TooLong {
                max_steps: MAX_STEPS,
            });
        }
        let last_at = match self.target {
            ReplayTarget::Time(at) => at,
            _ => Micros::MAX,
        };
        let next_action = self.recording.actions.get(self.actions_taken);
        match next_action.map(|action| (action.step, action.at)) {
            Some((step, at)) if at <= last_at => {
                self.advance_to_action(step, at)?;
                Ok(true)
            }
            _ => self.advance_to_target(),
        }
    }

    /// Takes a step towards the next action, or the action itself if it is due.
    fn advance_to_action(&mut self, step: u64, at: Micros) -> Result<(), ReplayError> {
        let index = self.actions_taken;
        let unreachable = ReplayError::UnreachableAction { index };
        if step > MAX_STEPS {
            return Err(unreachable);
        }
        if self.is_older {
            // Steps that are due at the action's time come after it, unless the run has taken fewer steps than the recorded one had.
            let until = if self.run.steps() < step {
                Some(at)
            } else {
                at.checked_sub(1)
            };
            if until.is_some_and(|until| self.run.step_world(until)) {
                return Ok(());
            }
        } else if self.run.steps() < step {
            return self.step_world(at, unreachable);
        }
        self.run.world.advance_time_to(at);
        if !self.is_older && (self.run.steps(), self.run.now()) != (step, at) {
            return Err(unreachable);
        }
        let action = self.recording.actions[index].action.clone();
        match self.run.act(action) {
            Err(error) if !self.is_older => return Err(ReplayError::Action { index, error }),
            _ => {}
        }
        self.actions_taken += 1;
        self.update_hash();
        Ok(())
    }

    /// Takes a step towards the target after the last action. Returns `false` if the target is
    /// reached instead.
    fn advance_to_target(&mut self) -> Result<bool, ReplayError> {
        let unreachable = ReplayError::UnreachableTarget;
        match self.target {
            ReplayTarget::LastAction => return Ok(false),
            ReplayTarget::Event(_) => self.step_world(Micros::MAX, unreachable)?,
            ReplayTarget::Time(at) => {
                if !self.run.step_world(at) {
                    self.run.world.advance_time_to(at);
                    return Ok(false);
                }
            }
            ReplayTarget::End { step, at } if self.run.steps() < step => {
                self.step_world(at, unreachable)?;
            }
            ReplayTarget::End { step, at } => {
                self.run.world.advance_time_to(at);
                let is_reached = (self.run.steps(), self.run.now()) == (step, at);
                return if is_reached {
                    Ok(false)
                } else {
                    Err(unreachable)
                };
            }
        }
        Ok(true)
    }

    fn step_world(&mut self, until: Micros, error: ReplayError) -> Result<(), ReplayError> {
        if self.run.step_world(until) {
            Ok(())
        } else {
            Err(error)
        }
    }
}

impl Run {
    /// Replays a recording up to its last action. The run has the same events as the recorded one.
    ///
    /// # Errors
    /// The recording cannot be replayed.
    pub fn replay(recording: &Recording) -> Result<Self, ReplayError> {
        Self::replay_from(recording, false)
    }

    /// Like [`Self::replay`], for a recording of a version that may have behaved differently
    /// ([`Replay::of_older_version`]).
    ///
    /// # Errors
    /// The recording cannot be replayed.
    pub fn replay_from(recording: &Recording, is_older: bool) -> Result<Self, ReplayError> {
        let recording = Rc::new(recording.clone());
        let mut replay =
            Replay::new(recording, ReplayTarget::LastAction)?.of_older_version(is_older);
        replay.advance(|| false)?;
        Ok(replay.run)
    }
}
