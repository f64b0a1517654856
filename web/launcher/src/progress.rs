//! The state of a build, which the build writes and the server reads.

use std::sync::{Condvar, Mutex, MutexGuard};
use std::time::Duration;

use crate::cargo_output::{Compiled, Line};

/// How much of the compiler's errors is kept for the page. The terminal gets all of them.
const MAX_ERROR_BYTES: usize = 64 * 1024;

/// How long a report is held back while the build goes on. The page then needs no timer, which a browser would delay by up
/// to a minute in a hidden tab.
const REPORT_INTERVAL: Duration = Duration::from_millis(500);

/// How long a browser that has just been opened may take to ask for its first report.
const MAX_BROWSER_START: Duration = Duration::from_secs(15);

/// How long a request waits for a file that the first screen does not need.
const MAX_WAIT_FOR_REST: Duration = Duration::from_secs(600);

/// How long the server stays after a failure, so that every open page learns of it.
const WAIT_AFTER_FAILURE: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Phase {
    #[default]
    Building,
    Failed,
    Ready,
}

#[derive(Debug, Default)]
struct State {
    phase: Phase,
    /// The current step, or the reason for the failure.
    sentence: String,
    compiled: Compiled,
    /// What the build has printed since its first error.
    errors: String,
    /// Whether a page has asked for a report.
    is_watched: bool,
    /// Whether the parts that the first screen does not need have been built, too.
    is_complete: bool,
}

/// How far the build has come.
#[derive(Debug, Default)]
pub(crate) struct Progress {
    state: Mutex<State>,
    changed: Condvar,
}

impl Progress {
    pub(crate) fn begin_step(&self, step: &str) {
        let mut state = self.state();
        step.clone_into(&mut state.sentence);
        state.compiled = Compiled::default();
    }

    pub(crate) fn record(&self, line: &Line<'_>) {
        let mut state = self.state();
        match *line {
            Line::Progress(compiled) => state.compiled = compiled,
            // The page shows the errors only after those jobs have finished.
            Line::Message(text) if text.contains("waiting for other jobs to finish") => {}
            Line::Message(text) => {
                let is_error = !state.errors.is_empty()
                    || text.to_lowercase().starts_with("error")
                    || text.contains(" panicked at ");
                if is_error && state.errors.len() < MAX_ERROR_BYTES {
                    state.errors += text;
                }
            }
        }
    }

    pub(crate) fn succeed(&self) {
        self.state().phase = Phase::Ready;
        self.changed.notify_all();
    }

    pub(crate) fn complete(&self) {
        self.state().is_complete = true;
        self.changed.notify_all();
    }

    /// Waits until the whole app has been built.
    pub(crate) fn wait_for_the_rest(&self) {
        self.wait_while(MAX_WAIT_FOR_REST, |state| !state.is_complete);
    }

    pub(crate) fn fail(&self, reason: &str) {
        self.begin_step(&reason.replace('\n', " "));
        self.state().phase = Phase::Failed;
        self.changed.notify_all();
    }

    /// Gives the pages time to show a failure before the program exits. Returns at once if no page is open or expected.
    pub(crate) fn wait_for_pages(&self, expects_page: bool) {
        self.wait_while(MAX_BROWSER_START, |state| expects_page && !state.is_watched);
        self.wait_while(WAIT_AFTER_FAILURE, |state| state.is_watched);
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.state().phase == Phase::Ready
    }

    /// The report for `waiting_page/script.js`: a line each for the phase, the sentence and the count, and then the errors.
    pub(crate) fn next_report(&self) -> String {
        self.state().is_watched = true;
        self.changed.notify_all();
        self.wait_while(REPORT_INTERVAL, |state| state.phase == Phase::Building);
        let state = self.state();
        let Compiled { done, total } = state.compiled;
        format!(
            "{:?}\n{}\n{done}/{total}\n{}",
            state.phase, state.sentence, state.errors
        )
    }

    fn wait_while(&self, limit: Duration, condition: impl Fn(&mut State) -> bool) {
        drop(
            self.changed
                .wait_timeout_while(self.state(), limit, condition),
        );
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("nothing panics with it")
    }
}
