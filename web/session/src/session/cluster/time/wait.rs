//! Running until a condition holds, or until commands of the console have ended.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::{ConditionWait, Console, WaitResult};
use glassraft_run::{Run, StepKind};

use crate::model::UntilResult;

/// The condition or command that the run waits for.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum WaitStatus {
    #[default]
    Idle,
    /// The run plays until a condition holds.
    Until {
        condition: Rc<str>,
        passed: Micros,
        limit: Micros,
    },
    /// The condition was met or has timed out.
    Ended(Rc<UntilResult>),
    /// No event of this kind follows soon.
    NothingFollows(StepKind),
    /// A command of the console has not ended.
    Command {
        node: NodeId,
        line: Rc<str>,
        /// Whether time passes for the command although the run is paused.
        advances_time: bool,
    },
}

/// The condition or commands that the run waits for.
#[derive(Default)]
pub(crate) struct Wait {
    /// The condition that ends playing.
    condition: Option<ConditionWait>,
    /// Whether to run to the condition as fast as possible. It is false without a condition.
    full_speed: bool,
    /// Whether time passes until all commands have ended, though the run is paused.
    for_commands: bool,
    /// Whether a `run` or `until` of the console has to wait, because the user is stepping.
    holds_commands: bool,
    /// The result of the last condition.
    result: Option<Rc<UntilResult>>,
    /// The kind of the last step, if no such event follows.
    nothing_follows: Option<StepKind>,
    /// Whether the user has acted since the run last moved.
    has_acted: bool,
    /// Whether the store has to pause the run.
    pause_requested: bool,
}

impl Wait {
    pub(crate) fn start(&mut self, condition: ConditionWait, full_speed: bool) {
        *self = Self {
            condition: Some(condition),
            full_speed,
            ..Self::default()
        };
    }

    pub(crate) fn condition(&self) -> Option<&ConditionWait> {
        self.condition.as_ref()
    }

    /// Whether the run plays to its condition as fast as possible.
    pub(crate) fn is_at_full_speed(&self) -> bool {
        self.full_speed
    }

    /// Lets time pass until all commands have ended, though the run is paused.
    pub(crate) fn start_for_commands(&mut self) {
        self.for_commands = true;
    }

    pub(crate) fn hold_commands(&mut self, holds: bool) {
        self.holds_commands = holds;
    }

    pub(crate) fn holds_commands(&self) -> bool {
        self.holds_commands
    }

    pub(crate) fn is_for_commands(&self) -> bool {
        self.for_commands
    }

    /// Runs the world up to a time, or until the wait ends. Returns the result of a condition that has ended, for
    /// [`Self::finish`].
    pub(crate) fn advance(
        &mut self,
        console: &mut Console,
        run: &mut Run,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Option<WaitResult> {
        self.dismiss();
        self.holds_commands = false;
        if let Some(condition) = &self.condition {
            return console.advance_until(run, at, condition, over_budget);
        }
        if self.for_commands {
            self.for_commands = !console.advance_until_idle(run, at, over_budget);
        } else {
            console.advance_to(run, at, over_budget);
        }
        None
    }

    /// Records that a step has found no event of its kind.
    pub(crate) fn report_nothing_follows(&mut self, kind: StepKind) {
        self.nothing_follows = Some(kind);
    }

    /// Records an action, after which nothing that was said about the coming events holds any more.
    pub(crate) fn report_action(&mut self) {
        self.dismiss();
        self.has_acted = true;
    }

    pub(crate) fn has_acted(&self) -> bool {
        self.has_acted
    }

    /// Asks the store to pause the run.
    pub(crate) fn request_pause(&mut self) {
        self.pause_requested = true;
    }

    pub(crate) fn is_pause_requested(&self) -> bool {
        self.pause_requested
    }

    /// Whether a pause was requested since the last call.
    pub(crate) fn take_pause_request(&mut self) -> bool {
        std::mem::take(&mut self.pause_requested)
    }

    /// What the app says about the condition or the last step at the shown time, if anything.
    pub(crate) fn status(&self, now: Micros) -> Option<WaitStatus> {
        if let Some(condition) = &self.condition {
            let start = condition.started_at();
            return Some(WaitStatus::Until {
                condition: condition.to_string().into(),
                passed: now.saturating_sub(start),
                limit: condition.deadline() - start,
            });
        }
        let ended = self.result.clone().map(WaitStatus::Ended);
        ended.or(self.nothing_follows.map(WaitStatus::NothingFollows))
    }

    /// Whether the run plays for a condition or for commands.
    pub(crate) fn is_waiting(&self) -> bool {
        self.condition.is_some() || self.for_commands
    }

    /// Removes what is said about the last condition, step or action.
    pub(crate) fn dismiss(&mut self) {
        self.result = None;
        self.nothing_follows = None;
        self.has_acted = false;
    }

    /// Stops waiting, and pauses the run if it played for a condition.
    pub(crate) fn cancel(&mut self) {
        *self = Self {
            pause_requested: self.pause_requested || self.condition.is_some(),
            holds_commands: self.holds_commands,
            ..Self::default()
        };
    }

    /// The condition was met or timed out, after `events` events.
    pub(crate) fn finish(&mut self, result: WaitResult, events: u64, now: Micros) {
        if let Some(condition) = self.condition.take() {
            self.full_speed = false;
            self.pause_requested = true;
            self.result = Some(Rc::new(UntilResult {
                condition: condition.to_string(),
                events,
                at: now,
                timed_out: match result {
                    WaitResult::Met => None,
                    WaitResult::TimedOut(reason) => Some(reason),
                },
            }));
        }
    }
}
