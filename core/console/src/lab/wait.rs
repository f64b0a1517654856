//! Waiting for a condition. The console, the playback of recordings and the app share it.

use std::fmt;

use crate::notation::{self, short_seconds};
use crate::shell::lexer;
use crate::shell::words;
use glassraft_base::Micros;
use glassraft_base::stdio::displayed;
use glassraft_run::Frame;
use glassraft_run::check::{Chronicle, RunObserver};
use glassraft_world::EventId;
use glassraft_world::promises::Promise;

use super::arguments::{Arguments, LabError};
use super::condition::{Condition, ConditionContext, Objective, Past, Progress};

/// How long `until` and `step` wait without `within`, in µs.
pub(crate) const DEFAULT_WAIT_US: Micros = 60_000_000;

/// A wait for a condition, with a deadline.
#[derive(Clone, Debug)]
pub struct ConditionWait {
    objective: Objective,
    progress: Progress,
    /// The frame at the start of the wait.
    before: Frame,
    started_at: Micros,
    within_us: Micros,
}

/// The end of a wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitResult {
    /// The condition holds.
    Met,
    /// The condition did not hold in time. The text describes the actual state.
    TimedOut(String),
}

impl ConditionWait {
    pub(crate) fn new(objective: Objective, within_us: Micros, frame: &Frame, now: Micros) -> Self {
        Self {
            objective,
            progress: Progress::default(),
            before: frame.clone(),
            started_at: now,
            within_us,
        }
    }

    /// Parses the arguments of the console's `until`, and starts to wait at `now`, in µs.
    /// `leader` means the leader of `frame`.
    ///
    /// # Errors
    /// The condition is invalid, or one frame does not tell whether it holds. The text says why.
    pub fn parse(line: &str, frame: &Frame, now: Micros) -> Result<Self, String> {
        let wait = Self::parse_course(line, frame, now)?;
        if wait.objective.as_plain().is_none_or(Condition::needs_past) {
            return Err(format!(
                "`{wait}' covers more than one moment; use it with `until' in the console"
            ));
        }
        Ok(wait)
    }

    /// Like [`Self::parse`], for a caller that passes every step of the run to [`Self::follow`].
    pub(crate) fn parse_course(line: &str, frame: &Frame, now: Micros) -> Result<Self, String> {
        let words = lexer::split(line)
            .and_then(|split| words::words_and_symbols(&split.tokens))
            .map_err(|error| error.to_string())?;
        let parsed = parse_until(&mut Arguments::new(&words, frame));
        let (objective, within_us) = parsed.map_err(|error| error.message)?;
        Ok(Self::new(objective, within_us, frame, now))
    }

    /// Returns how the wait has ended, if it has. `now` is in µs.
    #[must_use]
    pub fn check(
        &self,
        frame: &Frame,
        now: Micros,
        first_violation: Option<(Promise, EventId)>,
    ) -> Option<WaitResult> {
        let context = ConditionContext {
            before: &self.before,
            frame,
            at: now,
            first_violation,
            checks: None,
            is_final: false,
            figures: None,
            past: Past {
                chronicle: &Chronicle::default(),
                since: EventId(0),
            },
        };
        let is_met = self.objective.advance(&mut Progress::default(), context);
        self.result(is_met, context)
    }

    /// Looks at the next step of a run. Returns how the wait has ended, if it has.
    pub(crate) fn follow(
        &mut self,
        frame: &Frame,
        now: Micros,
        observer: &RunObserver,
    ) -> Option<WaitResult> {
        let context = ConditionContext::of(&self.before, frame, now, observer);
        let is_met = self.objective.advance(&mut self.progress, context);
        self.result(is_met, context)
    }

    fn result(&self, is_met: bool, context: ConditionContext<'_>) -> Option<WaitResult> {
        if is_met {
            return Some(WaitResult::Met);
        }
        (context.at >= self.deadline()).then(|| {
            let actual = match self.objective.as_plain() {
                Some(condition) => condition.describe_actual(context),
                None => self.objective.seen(&self.progress, context).to_string(),
            };
            let within = short_seconds(self.within_us);
            WaitResult::TimedOut(format!("`{self}' was not met within {within}: {actual}"))
        })
    }

    /// The time of the next check if no event happens before, in µs.
    #[must_use]
    pub fn next_check_at(&self, now: Micros) -> Micros {
        let next = self.objective.next_check_at(&self.progress, now);
        next.map_or(self.deadline(), |next| next.min(self.deadline()))
    }

    /// The time at which the wait started, in µs.
    #[must_use]
    pub fn started_at(&self) -> Micros {
        self.started_at
    }

    /// The time at which the wait ends at the latest, in µs.
    #[must_use]
    pub fn deadline(&self) -> Micros {
        self.started_at.saturating_add(self.within_us)
    }
}

/// The condition as it is typed.
impl fmt::Display for ConditionWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.objective.fmt(f)
    }
}

/// Parses `CONDITION [within TIME]`.
pub(crate) fn parse_until(args: &mut Arguments<'_>) -> Result<(Objective, Micros), LabError> {
    let objective = Objective::parse(args)?;
    if objective.has_prohibition() {
        let message = "`never' and `always' apply to the whole run, so only tasks can use them";
        return Err(LabError::usage(message));
    }
    let within_us = parse_within(args)?;
    args.end()?;
    Ok((objective, within_us))
}

/// Parses `[within TIME]`.
pub(crate) fn parse_within(args: &mut Arguments<'_>) -> Result<Micros, LabError> {
    if args.take("within") {
        args.time_us()
    } else {
        Ok(DEFAULT_WAIT_US)
    }
}

/// A point in a run that the user names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventOrTime {
    /// After this event.
    Event(EventId),
    /// At this time, in µs.
    Time(Micros),
}

impl EventOrTime {
    /// Parses the number of an event, such as `1204`, `#1204` or `1 204`, or a time with its
    /// unit, such as `8.4s`.
    ///
    /// # Errors
    /// The text is neither. The error says so.
    pub fn parse(text: &str) -> Result<Self, String> {
        let compact: String = text.split_whitespace().collect();
        let number = compact.strip_prefix('#').unwrap_or(&compact);
        if let Ok(number) = number.parse() {
            return Ok(Self::Event(EventId(number)));
        }
        let time = notation::parse_run_time_us(&compact);
        time.map(Self::Time).ok_or_else(|| {
            format!(
                "`{}' is neither an event number, such as 1204, nor a time with a unit, such as 8.4s or 800ms",
                displayed(text.trim())
            )
        })
    }
}

/// The condition that waits for this point.
impl fmt::Display for EventOrTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Event(id) => write!(f, "event >= {}", id.0),
            Self::Time(at) => write!(f, "time >= {}", notation::run_time(*at)),
        }
    }
}
