//! Runs a search on several threads, and shows its progress on standard error.

use std::thread;

use glassraft_explore::{Job, Outcome, Progress, Search};

use super::options::MEGABYTE;
use crate::progress::ProgressLine;

/// How many slices each thread gets at once, so that starting it costs little in comparison.
const SLICES_PER_JOB: usize = 4;

pub(super) fn to_end(mut search: Search, jobs: usize) -> Outcome {
    let mut line = ProgressLine::new();
    loop {
        if let Some(outcome) =
            search.advance_with(SLICES_PER_JOB * Search::SLICE * jobs, jobs, &in_parallel)
        {
            line.clear();
            return outcome;
        }
        line.update(|| described(&search.progress()));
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
