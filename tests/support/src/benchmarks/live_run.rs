//! A run that is kept as `glassraft live` keeps it: without frames of the past, and with its actions in a log.

use glassraft_base::Micros;
use glassraft_console::Console;
use glassraft_run::{Run, TraceLimits};
use glassraft_share::{PackedLog, run_log};
use glassraft_world::{Action, Setup};

use crate::{get, n, put};

/// The time between two requests.
const INTERVAL_US: Micros = 10_000;

const VALUE_CHARS: usize = 70;

/// The deadline of a client that sets none.
const TIMEOUT_US: Micros = 600_000_000;

/// A cluster with 100 requests a second, half of them puts and half of them reads.
pub struct LiveRun {
    pub run: Run,
    console: Console,
    log: PackedLog,
    keys: u64,
    /// The number of requests so far.
    pub requests: u64,
}

impl LiveRun {
    /// A run with `keys` different keys, and `history_bytes` of operations for the checks.
    ///
    /// # Panics
    /// The setup is invalid.
    #[must_use]
    pub fn new(setup: Setup, limits: TraceLimits, history_bytes: u64, keys: u64) -> Self {
        let mut run = Run::with_limits(setup, 1, limits).expect("the setup is valid");
        run.stop_keeping_frames();
        let mut console = Console::new();
        console.limit_history(history_bytes);
        while run.frame().leader().is_none() {
            run.step();
        }
        Self {
            run,
            console,
            log: PackedLog::default(),
            keys,
            requests: 0,
        }
    }

    /// Sends a put of random digits or a read, and lets time pass until the next request.
    ///
    /// # Panics
    /// The run has too many actions.
    pub fn request(&mut self) {
        self.requests += 1;
        // The constants of SplitMix64.
        let mut random = self.requests.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let key = format!("/key/{}", (random >> 32) % self.keys);
        let request = if self.requests.is_multiple_of(2) {
            get(&key)
        } else {
            let mut digits = String::new();
            while digits.len() < VALUE_CHARS {
                random = (random ^ (random >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
                digits += &format!("{random:x}");
            }
            put(&key, &digits[..VALUE_CHARS])
        };
        let action = Action::Request {
            node: n(1),
            request,
            timeout_us: TIMEOUT_US,
        };
        let action = Action::External {
            action: Box::new(action),
            requires_leader: false,
        };
        self.run.act(action).expect("no node crashes");
        let at = self.run.now() + INTERVAL_US;
        self.console.advance_to(&mut self.run, at, || false);
        for taken in self.run.take_actions() {
            self.log.push(&(run_log::action_line(&taken) + "\n"));
        }
    }
}
