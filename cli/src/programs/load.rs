//! How much time a cluster has lost because the computer was busy.
//!
//! Linux reports how long each thread has waited for a processor. Elsewhere, only the delays of Glassraft itself count.
//! No time counts as lost during a long spin, because the programs then cause the delays themselves.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use glassraft_base::{Micros, NodeId};

use super::process::Processes;
use super::spin::{Spin, SpinFinder, Usage};

/// How often the threads are looked at.
const INTERVAL_US: Micros = 500_000;

/// The longest usual time between two rounds of the player. A longer one means that the player itself was held up.
const STALL_US: Micros = 200_000;

/// Programs that have spun for this much processor time would have outlasted a client's timeout on an idle processor too.
/// Less can be the slow warm-up of a correct program.
const WASTED_US: Micros = 5_000_000;

/// The delays of one run, whose length is limited.
#[derive(Default)]
pub(super) struct Load {
    /// Each interval, with the longest time for which a thread was held up in it.
    samples: Vec<(Range<Micros>, Micros)>,
    /// The totals of each thread so far.
    threads: BTreeMap<PathBuf, Usage>,
    /// The spin finder of each process, by the number of the process.
    finders: BTreeMap<u64, SpinFinder>,
    /// The spins that were found, by their node and their start time.
    spins: BTreeMap<(NodeId, Micros), Spin>,
    sampled_at: Micros,
    round_at: Micros,
    /// How long the player was held up since the last sample.
    stalled_us: Micros,
}

impl Load {
    /// Notes a round of the player. `is_behind` says that it could not finish its work in the previous one. Returns
    /// whether a sample is due.
    pub(super) fn observe(&mut self, now: Micros, is_behind: bool) -> bool {
        let round_us = now - std::mem::replace(&mut self.round_at, now);
        if is_behind || round_us > STALL_US {
            self.stalled_us += round_us;
        }
        now - self.sampled_at >= INTERVAL_US
    }

    pub(super) fn count_message(&mut self, process: u64) {
        self.finders.entry(process).or_default().messages += 1;
    }

    /// Ends the current interval. `running` has the processes of this cluster, by their numbers.
    pub(super) fn sample(&mut self, now: Micros, processes: &Processes, running: &[(NodeId, u64)]) {
        let mut lost_us = std::mem::take(&mut self.stalled_us);
        let before = std::mem::take(&mut self.threads);
        let mut threads = processes.threads();
        for (node, number) in running {
            let mut usage = Usage::default();
            for thread in threads.remove(number).unwrap_or_default() {
                let Some(total) = usage_of(&thread) else {
                    continue;
                };
                let known = before.get(&thread).copied().unwrap_or_default();
                let waited_us = total.waited_us.saturating_sub(known.waited_us);
                lost_us = lost_us.max(waited_us);
                usage.waited_us += waited_us;
                usage.ran_us += total.ran_us.saturating_sub(known.ran_us);
                self.threads.insert(thread, total);
            }
            let finder = self.finders.entry(*number).or_default();
            if let Some(spin) = finder.sample(&(self.sampled_at..now), usage) {
                self.spins.insert((*node, spin.span.start), spin.clone());
            }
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

    fn has_wasted_time(&self) -> bool {
        self.spins.values().map(|spin| spin.ran_us).sum::<Micros>() >= WASTED_US
    }

    /// Whether a program spins, and has done so for too long to blame the computer.
    pub(super) fn is_self_inflicted(&self) -> bool {
        self.has_wasted_time() && self.spin().is_some()
    }

    /// The samples whose delays the programs have not caused by spinning.
    fn blameless(&self) -> impl Iterator<Item = &(Range<Micros>, Micros)> {
        let has_wasted_time = self.has_wasted_time();
        self.samples.iter().filter(move |(interval, _)| {
            !has_wasted_time
                || !self
                    .spins
                    .values()
                    .any(|spin| spin.span.contains(&interval.start))
        })
    }

    /// Says that a program spins, if one still does, or has done so for a third of the run.
    pub(super) fn spin(&self) -> Option<String> {
        let lasting = self.spins.iter().filter(|(_, Spin { span, .. })| {
            span.end == self.sampled_at || 3 * (span.end - span.start) >= self.sampled_at
        });
        let ((node, _), spin) = lasting.max_by_key(|(_, spin)| spin.ran_us)?;
        let seconds = spin.ran_us as f64 / 1e6;
        Some(format!(
            "it computes without pause ({node} used {seconds:.1} s of processor time)"
        ))
    }

    /// How much of a span of time was lost.
    pub(super) fn lost_us(&self, span: &Range<Micros>) -> Micros {
        let shares = self.blameless().filter_map(|(interval, us)| {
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
            .blameless()
            .filter(|(interval, _)| interval.start >= since);
        later.map(|(_, us)| *us).max().filter(|us| *us > STALL_US)
    }
}

fn usage_of(thread: &Path) -> Option<Usage> {
    let text = fs::read_to_string(thread.join("schedstat")).ok()?;
    let mut times_ns = text.split(' ').map(str::parse::<u64>);
    Some(Usage {
        ran_us: times_ns.next()?.ok()? / 1_000,
        waited_us: times_ns.next()?.ok()? / 1_000,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_warm_up_keeps_the_excuse_that_a_long_spin_loses() {
        for (ran_us, lost_us) in [(1_300_000, 4_000_000), (6_000_000, 0)] {
            let mut load = Load::default();
            let mut spin = Spin::default();
            spin.span = 0..10_000_000;
            spin.ran_us = ran_us;
            load.samples.push((spin.span.clone(), 4_000_000));
            load.spins.insert((NodeId::new(1).unwrap(), 0), spin);
            assert_eq!(load.lost_us(&(0..10_000_000)), lost_us);
        }
    }
}
