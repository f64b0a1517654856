//! How long a script waits for a line. A script cannot press Ctrl-C, and a simulated day takes long enough to look hung.

use glassraft_base::stdio::CommandOutput;
use glassraft_base::{MAX_TIME_US, Micros};
use glassraft_run::Run;

use super::shell::signal::Signal;
use super::terminal::Console;

/// How long commands may only listen, as `etcdctl watch` does, in µs.
const MAX_LISTENING_US: Micros = 60_000_000;

/// How long commands may wait for a response, in µs. The console cannot see whether a client has a timeout of its own.
const MAX_UNANSWERED_US: Micros = 3_600_000_000;

#[derive(Debug)]
pub(crate) struct Patience {
    started_at: Micros,
    /// The latest time for which a command such as `sleep` or `timeout` has waited.
    planned_until: Micros,
    /// When the present leases expire, which can hand a lock to a client that only listens.
    leases_until: Micros,
}

impl Patience {
    pub(crate) fn new(run: &Run) -> Self {
        let timers = run
            .frame()
            .nodes
            .iter()
            .flat_map(|node| node.lease_timers.iter());
        Self {
            started_at: run.now(),
            planned_until: run.now(),
            leases_until: timers.map(|(_, timer)| timer.expires_at).max().unwrap_or(0),
        }
    }

    /// When to ask again, or what to print if the line must stop now.
    pub(crate) fn deadline(
        &mut self,
        run: &Run,
        console: &Console,
    ) -> Result<Micros, CommandOutput> {
        let now = run.now();
        let last = self.started_at + MAX_TIME_US;
        self.planned_until = console
            .next_deadline()
            .unwrap_or(self.planned_until.min(now));
        let mut deadline = last.min(self.planned_until.saturating_add(MAX_UNANSWERED_US));
        if console.waiting_entry().is_none() {
            deadline = deadline.min(
                self.planned_until
                    .max(self.leases_until)
                    .saturating_add(MAX_LISTENING_US),
            );
        }
        if now < deadline {
            return Ok(deadline);
        }
        let message = if now >= last {
            "bash: stopped: still running after a simulated day".to_owned()
        } else {
            let seconds = (now - self.started_at) / 1_000_000;
            format!(
                "bash: stopped: still running after {seconds} simulated seconds; end the line with `&' to run it in the \
                 background, or choose a limit with `timeout SECONDS COMMAND'"
            )
        };
        Err(CommandOutput::failure(message, Signal::Kill.exit_status()))
    }
}
