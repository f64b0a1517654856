//! Runs a search on several threads, and shows its progress on standard error.

use std::io::{self, IsTerminal as _, Write as _};
use std::thread;
use std::time::{Duration, Instant};

use glassraft_explore::{Job, Outcome, Progress, Search};

use super::options::MEGABYTE;

/// How many slices each thread gets at once, so that starting it costs little in comparison.
const SLICES_PER_JOB: usize = 4;

/// How often the progress is rewritten in a terminal.
const TERMINAL_INTERVAL: Duration = Duration::from_millis(250);

/// How often a file or a pipe gets a new line of progress.
const LOG_INTERVAL: Duration = Duration::from_secs(2);

/// The line in a terminal is padded or cut to this width, so that it covers the previous one.
const COLUMNS: usize = 79;

pub(super) fn to_end(mut search: Search, jobs: usize) -> Outcome {
    let mut stderr = io::stderr();
    let is_terminal = stderr.is_terminal();
    let interval = if is_terminal {
        TERMINAL_INTERVAL
    } else {
        LOG_INTERVAL
    };
    let mut shown_at = Instant::now();
    loop {
        if let Some(outcome) =
            search.advance_with(SLICES_PER_JOB * Search::SLICE * jobs, jobs, &in_parallel)
        {
            if is_terminal {
                let _stderr_closed = write!(stderr, "\r{:COLUMNS$}\r", "");
            }
            return outcome;
        }
        if shown_at.elapsed() >= interval {
            shown_at = Instant::now();
            let line = described(&search.progress());
            let _stderr_closed = if is_terminal {
                write!(stderr, "\r{line:COLUMNS$.COLUMNS$}")
            } else {
                writeln!(stderr, "{line}")
            };
        }
    }
}

fn in_parallel(jobs: &mut [Job<'_>]) {
    let Some((own, others)) = jobs.split_first_mut() else {
        return;
    };
    thread::scope(|scope| {
        for job in others {
            scope.spawn(|| job.run());
        }
        own.run();
    });
}

fn described(progress: &Progress) -> String {
    format!(
        "{} states, {} waiting, depth {}, delayed messages {}, {} MB",
        progress.states,
        progress.waiting,
        progress.depth,
        progress.messages,
        progress.bytes / MEGABYTE
    )
}
