//! Holding a presented run at each outcome.
//!
//! While a lecturer talks about an outcome, timers would otherwise keep expiring, so that what follows the next action would depend on
//! how long the talk has lasted. A cluster that is at rest before any action is held for the same reason.

use glassraft_explanation::story::Stage;

use super::hold::Hold;
use super::{Playback, Source};

impl Playback {
    /// Lets the run play on from the outcome that is shown.
    pub(crate) fn go_on(&mut self) {
        self.hold.is_released = true;
    }

    /// Whether playing has stopped at an outcome since the last call.
    pub(crate) fn take_hold(&mut self) -> bool {
        std::mem::take(&mut self.hold.has_stopped)
    }

    /// Whether playing has to stop at outcomes now. A command or a condition that lets time pass ends first.
    pub(super) fn may_hold(&self, source: &Source<'_>) -> bool {
        source.directions.holds_at_outcomes
            && source.directions.script.is_none()
            && self.follows_story(source.branches, source.directions)
            && !self.wait.is_waiting()
            && !source.console.advances_time()
    }

    /// Stops playing if the caption, which has to be up to date, is an outcome from which the user has not gone on. Returns whether it has.
    pub(super) fn stop_at_outcome(&mut self, source: &Source<'_>) -> bool {
        let rest = self
            .told
            .latest
            .as_ref()
            .filter(|phase| phase.stage == Stage::Rest && !self.told.awaits_outcome);
        let reached = self
            .told
            .outcome
            .as_ref()
            .map(|outcome| outcome.at)
            .or(rest.map(|phase| phase.at));
        if !self.may_hold(source) {
            self.hold = Hold::default();
        } else if std::mem::take(&mut self.hold.is_released) {
            self.hold.passed = reached;
        } else if reached.is_some() && reached != self.hold.passed {
            self.hold.has_stopped = true;
        }
        self.hold.has_stopped
    }
}
