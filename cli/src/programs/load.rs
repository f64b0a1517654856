//! How much time a cluster has lost because the computer was busy.
//!
//! Linux reports how long each thread has waited for a processor. Elsewhere, only the delays of Glassraft itself count.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::PathBuf;

use glassraft_core::base::Micros;

use super::process::Processes;

/// How often the threads are looked at.
const INTERVAL_US: Micros = 500_000;

/// A longer time between two rounds of the player means that it was held up itself.
const STALL_US: Micros = 200_000;

/// The delays of one run, whose length is limited.
#[derive(Default)]
pub(super) struct Load {
    /// Each interval, with the longest time for which a thread was held up in it.
    samples: Vec<(Range<Micros>, Micros)>,
    /// How long each thread has waited so far.
    threads: BTreeMap<PathBuf, Micros>,
    sampled_at: Micros,
    round_at: Micros,
    /// How long the player was held up since the last sample.
    stalled_us: Micros,
}

impl Load {
    /// Notes a round of the player. `is_behind` says that it could not finish its work in the previous one.
    pub(super) fn observe(&mut self, now: Micros, is_behind: bool, processes: &Processes) {
        let round_us = now - std::mem::replace(&mut self.round_at, now);
        if is_behind || round_us > STALL_US {
            self.stalled_us += round_us;
        }
        if now - self.sampled_at >= INTERVAL_US {
            self.sample(now, processes);
        }
    }

    /// Ends the current interval.
    pub(super) fn sample(&mut self, now: Micros, processes: &Processes) {
        let mut lost_us = std::mem::take(&mut self.stalled_us);
        let before = std::mem::take(&mut self.threads);
        for thread in processes.threads() {
            let times = fs::read_to_string(thread.join("schedstat")).unwrap_or_default();
            let Some(Ok(waited_ns)) = times.split(' ').nth(1).map(str::parse::<u64>) else {
                continue;
            };
            let (waited_us, known_us) =
                (waited_ns / 1_000, before.get(&thread).copied().unwrap_or(0));
            lost_us = lost_us.max(waited_us.saturating_sub(known_us));
            self.threads.insert(thread, waited_us);
        }
        self.samples.push((self.sampled_at..now, lost_us));
        self.sampled_at = now;
        // A wait is counted only when it ends, so it can reach back into earlier intervals.
        let mut excess_us = 0;
        for (interval, us) in self.samples.iter_mut().rev() {
            let total_us = *us + excess_us;
            *us = total_us.min(interval.end - interval.start);
            excess_us = total_us - *us;
            if excess_us == 0 {
                break;
            }
        }
    }

    /// How much of a span of time was lost.
    pub(super) fn lost_us(&self, span: &Range<Micros>) -> Micros {
        let shares = self.samples.iter().filter_map(|(interval, us)| {
            let overlap = interval
                .end
                .min(span.end)
                .checked_sub(interval.start.max(span.start))?;
            us.saturating_mul(overlap)
                .checked_div(interval.end - interval.start)
        });
        shares.sum()
    }

    /// The longest delay within one interval since a time, if it amounts to a stall.
    pub(super) fn stall_us(&self, since: Micros) -> Option<Micros> {
        let later = self
            .samples
            .iter()
            .filter(|(interval, _)| interval.start >= since);
        later.map(|(_, us)| *us).max().filter(|us| *us > STALL_US)
    }
}
