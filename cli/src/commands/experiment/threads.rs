//! Runs trials on several threads, and shows their progress.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use glassraft_experiments::{Measure, Series, Trials as _};

use crate::progress::ProgressLine;

/// The trials that a thread takes at once: few, because some take a hundred times as long as others.
const BATCH: usize = 16;

/// Measures the series of one experiment.
pub(super) struct Driver {
    jobs: usize,
    trials_each: usize,
    total: usize,
    done: AtomicUsize,
    pub(super) progress: ProgressLine,
}

impl Driver {
    pub(super) fn new(series: usize, trials: u32, jobs: usize) -> Self {
        let trials_each = trials as usize;
        Self {
            jobs: jobs.min(trials_each.div_ceil(BATCH)),
            trials_each,
            total: series * trials_each,
            done: AtomicUsize::new(0),
            progress: ProgressLine::new(),
        }
    }

    /// Runs the trials of a series. Each measure is stored at the index of its trial, so the threads have no effect on the result.
    pub(super) fn measure(&mut self, series: &Series) -> Vec<Measure> {
        let mut measures = vec![Measure::default(); self.trials_each];
        let batches = Mutex::new((0_u32..).step_by(BATCH).zip(measures.chunks_mut(BATCH)));
        let run_batch = || {
            let (first, batch) = batches.lock().ok()?.next()?;
            for (number, measure) in (first..).zip(batch.iter_mut()) {
                *measure = series.measure(number);
            }
            Some(self.done.fetch_add(batch.len(), Ordering::Relaxed) + batch.len())
        };
        thread::scope(|scope| {
            for _ in 1..self.jobs {
                scope.spawn(|| while run_batch().is_some() {});
            }
            while let Some(done) = run_batch() {
                self.progress
                    .update(|| format!("{done} of {} trials", self.total));
            }
        });
        measures
    }
}
