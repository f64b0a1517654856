//! Plays a recording up to a condition, and checks every event of it.

use std::fmt;
use std::rc::Rc;

use glassraft_base::MAX_NODES;
use glassraft_run::check::{MissedEvents, RunObserver};
use glassraft_run::{
    Frame, Recording, Replay, ReplayError, ReplayTarget, Run, TraceHash, TraceLimits,
};
use glassraft_world::{Event, EventId};

use super::lab::condition::Condition;
use super::lab::wait::{ConditionWait, DEFAULT_WAIT_US, WaitResult};

/// Plays a recording up to its last action, and then until a condition holds.
#[derive(Debug)]
pub struct Player {
    recording: Rc<Recording>,
    limits: TraceLimits,
    until: Option<String>,
}

/// A recording that was played.
pub struct PlaybackResult {
    /// The run at its end.
    pub run: Run,
    /// The checks of all events.
    pub observer: RunObserver,
    /// The hash of all events.
    pub hash: TraceHash,
    /// Whether the condition came to hold.
    pub wait: WaitResult,
}

/// Why a recording could not be played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlaybackError {
    /// The recording is invalid.
    Run(ReplayError),
    /// The condition is invalid. The text says why.
    Condition(String),
    /// The trace dropped events before they were checked.
    Missed(MissedEvents),
    /// The caller stopped the playback.
    Stopped,
}

impl fmt::Display for PlaybackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Run(error) => error.fmt(f),
            Self::Condition(message) => f.write_str(message),
            Self::Missed(missed) => missed.fmt(f),
            Self::Stopped => f.write_str("it was stopped"),
        }
    }
}

impl std::error::Error for PlaybackError {}

impl From<ReplayError> for PlaybackError {
    fn from(error: ReplayError) -> Self {
        Self::Run(error)
    }
}

impl From<MissedEvents> for PlaybackError {
    fn from(missed: MissedEvents) -> Self {
        Self::Missed(missed)
    }
}

/// The consumers of every event.
#[derive(Debug)]
struct Consumers<F> {
    observer: RunObserver,
    hash: TraceHash,
    on_event: F,
}

impl<F: FnMut(EventId, &Event) -> bool> Consumers<F> {
    fn process_new_events(&mut self, run: &Run) -> Result<(), PlaybackError> {
        let first = EventId(self.observer.seen());
        self.observer.catch_up(run.trace())?;
        self.hash.update(run.trace());
        let mut events = run.trace().since(first);
        if events.all(|(id, event)| (self.on_event)(id, event)) {
            Ok(())
        } else {
            Err(PlaybackError::Stopped)
        }
    }
}

impl Player {
    /// A player for a recording. The trace of the run keeps as many events as `limits` allow.
    #[must_use]
    pub fn new(recording: Recording, limits: TraceLimits) -> Self {
        Self {
            recording: Rc::new(recording),
            limits,
            until: None,
        }
    }

    /// Plays until a condition holds, written as an argument of the console's `until`. The
    /// default condition is `quiet`: no request is open, and all running nodes have applied
    /// the same log. Playback ends a minute after the last action, unless the condition sets
    /// another limit with `within`.
    #[must_use]
    pub fn until(mut self, condition: impl Into<String>) -> Self {
        self.until = Some(condition.into());
        self
    }

    /// Plays the recording, and passes every event to `on_event` until that returns false.
    ///
    /// # Errors
    /// The recording or the condition is invalid, or `on_event` returned false.
    pub fn play(
        self,
        on_event: impl FnMut(EventId, &Event) -> bool,
    ) -> Result<PlaybackResult, PlaybackError> {
        let mut consumers = Consumers {
            observer: RunObserver::new(),
            hash: TraceHash::new(),
            on_event,
        };
        if let Some(condition) = &self.until {
            // Report a condition that is invalid in every cluster before the playback.
            ConditionWait::parse_course(condition, &Frame::new(MAX_NODES), 0)
                .map_err(PlaybackError::Condition)?;
        }
        let recording = Rc::clone(&self.recording);
        let mut replay = Replay::with_limits(recording, ReplayTarget::LastAction, self.limits)?;
        consumers.process_new_events(replay.run())?;
        while !replay.advance(|| true)?.done {
            consumers.process_new_events(replay.run())?;
        }
        consumers.process_new_events(replay.run())?;
        let Some(mut run) = replay.into_run() else {
            return Err(ReplayError::UnreachableTarget.into());
        };
        // The condition can name the nodes that exist after the last action.
        let mut wait = self.start_wait(&run)?;
        let wait = loop {
            if let Some(result) = wait.follow(run.frame(), run.now(), &consumers.observer) {
                break result;
            }
            run.step_until(wait.next_check_at(run.now()));
            consumers.process_new_events(&run)?;
        };
        Ok(PlaybackResult {
            run,
            observer: consumers.observer,
            hash: consumers.hash,
            wait,
        })
    }

    fn start_wait(&self, run: &Run) -> Result<ConditionWait, PlaybackError> {
        let frame = run.frame();
        let now = run.now();
        match &self.until {
            None => Ok(ConditionWait::new(
                Condition::Quiet.into(),
                DEFAULT_WAIT_US,
                frame,
                now,
            )),
            Some(condition) => {
                ConditionWait::parse_course(condition, frame, now).map_err(PlaybackError::Condition)
            }
        }
    }
}
