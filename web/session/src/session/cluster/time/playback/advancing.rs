//! Brings a run to a stop of the app, along with the commands in its console.

use glassraft_console::Console;
use glassraft_explanation::stop::{Finder, MAX_WAIT_US, has_own_stops};
use glassraft_run::{Run, StepBy};
use glassraft_world::EventId;

/// Lets a run continue to its next stop, along with the commands that wait in its console. `None` if they end without one.
pub(super) fn run_to_stop(console: &mut Console, run: &mut Run, by: StepBy) -> Option<EventId> {
    if !has_own_stops(run, by) {
        return None;
    }
    let mut finder = Finder::new(by, run.frame().clone());
    let limit = run.now() + MAX_WAIT_US;
    while (console.waiting_entry().is_some() || console.advances_time()) && run.now() < limit {
        let until = run.now() + run.setup().options.tick_us;
        let found =
            console.advance_until_found(run, until, |later| finder.next(later.trace(), u64::MAX));
        if found.is_some() || run.has_ended() {
            return found;
        }
    }
    None
}
