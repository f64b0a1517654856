//! Advances virtual time while commands wait for it.

use glassraft_base::Micros;
use glassraft_run::Run;

use super::entries::EntryId;
use super::lab::wait::{ConditionWait, WaitResult};
use super::terminal::Console;

/// How many steps of the world are taken between two checks of the time budget.
const STEPS_PER_CHECK: u32 = 16;

impl Console {
    /// Advances the run to `at`. Stops early once `over_budget` returns true, or once no
    /// `run`, `step` or `until` is left that was running at first. Returns whether `at` or the end
    /// of the run was reached.
    pub fn advance_to(
        &mut self,
        run: &mut Run,
        at: Micros,
        mut over_budget: impl FnMut() -> bool,
    ) -> bool {
        let was_advancing = self.advances_time();
        let mut steps_left = STEPS_PER_CHECK;
        loop {
            self.poll(run);
            if was_advancing && !self.advances_time() {
                return run.now() >= at;
            }
            if self.is_idle() {
                return self.advance_idle(run, at, over_budget);
            }
            let stop = self.next_deadline().map_or(at, |next| next.min(at));
            if run.step_until(stop).is_none() && (stop == at || run.has_ended()) {
                self.poll(run);
                return true;
            }
            steps_left -= 1;
            if steps_left == 0 {
                if over_budget() {
                    return false;
                }
                steps_left = STEPS_PER_CHECK;
            }
        }
    }

    /// Advances the run while no command waits, without a poll after every step.
    fn advance_idle(
        &mut self,
        run: &mut Run,
        at: Micros,
        mut over_budget: impl FnMut() -> bool,
    ) -> bool {
        // With no budget of its own, a run returns long before its trace drops events.
        while !run.advance_to(at, || true) {
            let _reported_by_show = self.observe(run);
            if over_budget() {
                return false;
            }
        }
        let _reported_by_show = self.observe(run);
        true
    }

    /// Advances the run to `at`, or to the step after which `wait` has ended. Returns `None`
    /// if `at` was reached first, or if `over_budget` returned true.
    pub fn advance_until(
        &mut self,
        run: &mut Run,
        at: Micros,
        wait: &ConditionWait,
        over_budget: impl FnMut() -> bool,
    ) -> Option<WaitResult> {
        self.advance_until_some(run, at, over_budget, |console, run| {
            let violation = console.observer().first_violation();
            wait.check(run.frame(), run.now(), violation)
                .ok_or_else(|| wait.next_check_at(run.now()))
        })
    }

    /// Advances the run to `at`, or to the step after which no command waits for time to pass.
    /// Returns whether that step was reached.
    pub fn advance_until_idle(
        &mut self,
        run: &mut Run,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> bool {
        let idle = self.advance_until_some(run, at, over_budget, |console, _| {
            match console.waiting_entry() {
                None => Ok(()),
                Some(_) => Err(at),
            }
        });
        idle.is_some()
    }

    /// Advances the run to `at`, or to the step after which a command has ended. Returns whether
    /// it has ended.
    pub fn advance_until_ended(
        &mut self,
        run: &mut Run,
        id: EntryId,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> bool {
        let ended = self.advance_until_some(run, at, over_budget, |console, _| {
            if console.entry(id).is_some_and(|entry| entry.is_running()) {
                Err(at)
            } else {
                Ok(())
            }
        });
        ended.is_some()
    }

    /// Advances the run to `at`, or to the step after which `find` has a result.
    pub fn advance_until_found<T>(
        &mut self,
        run: &mut Run,
        at: Micros,
        mut find: impl FnMut(&Run) -> Option<T>,
    ) -> Option<T> {
        self.advance_until_some(run, at, || false, |_, later| find(later).ok_or(at))
    }

    /// Advances the run step by step until `check` succeeds. Its error is the time of the next
    /// check if no event happens before.
    fn advance_until_some<T>(
        &mut self,
        run: &mut Run,
        at: Micros,
        mut over_budget: impl FnMut() -> bool,
        mut check: impl FnMut(&Self, &Run) -> Result<T, Micros>,
    ) -> Option<T> {
        let mut steps_left = STEPS_PER_CHECK;
        loop {
            self.poll(run);
            let next_check_at = match check(self, run) {
                Ok(result) => return Some(result),
                Err(next_check_at) => next_check_at,
            };
            if run.now() >= at {
                return None;
            }
            let stop = self.next_deadline().map_or(at, |next| next.min(at));
            let had_ended = run.has_ended();
            run.step_until(stop.min(next_check_at));
            if had_ended {
                return None;
            }
            steps_left -= 1;
            if steps_left == 0 {
                if over_budget() {
                    return None;
                }
                steps_left = STEPS_PER_CHECK;
            }
        }
    }
}
