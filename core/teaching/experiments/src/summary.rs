//! What is kept of a trial, and the statistics of many.

use glassraft_base::Micros;

/// The result of one trial.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measure {
    /// The time without a leader, or the latency of the request; `None` if the trial did not finish.
    pub time_us: Option<Micros>,
    /// The messages between nodes: of a failover before the victory, and of a request including the late replies.
    pub messages: u32,
    /// Whether the first term after the crash had no leader.
    pub is_split_vote: bool,
    /// The terms that followed the winner's, although no further node had failed.
    pub needless_elections: u32,
}

/// A finished trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Point {
    pub time_us: Micros,
    pub trial: u32,
}

/// The statistics of a sample. An unfinished trial ranks as slower than all others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub trials: u32,
    pub unfinished: u32,
    pub split_votes: u32,
    /// The trials with at least one needless election.
    pub disturbed: u32,
    pub first_unfinished: Option<u32>,
    pub first_split_vote: Option<u32>,
    pub first_disturbed: Option<u32>,
    /// The finished trials, fastest first.
    pub points: Vec<Point>,
    messages: u64,
}

impl Summary {
    /// Summarises the measures of the trials from number 0 on.
    #[must_use]
    pub fn of(measures: &[Measure]) -> Self {
        let mut summary = Self::default();
        for (trial, measure) in (0..).zip(measures) {
            summary.trials += 1;
            summary.messages += u64::from(measure.messages);
            if let Some(time_us) = measure.time_us {
                summary.points.push(Point { time_us, trial });
            } else {
                summary.unfinished += 1;
                summary.first_unfinished.get_or_insert(trial);
            }
            if measure.is_split_vote {
                summary.split_votes += 1;
                summary.first_split_vote.get_or_insert(trial);
            }
            if measure.needless_elections > 0 {
                summary.disturbed += 1;
                summary.first_disturbed.get_or_insert(trial);
            }
        }
        summary.points.sort();
        summary
    }

    /// The trial with which so many thousandths of all have finished; `None` if fewer did. Nothing is interpolated, so
    /// that each figure is a run.
    #[must_use]
    pub fn quantile(&self, per_mille: u32) -> Option<Point> {
        let rank = (u64::from(self.trials) * u64::from(per_mille)).div_ceil(1_000);
        self.points
            .get(usize::try_from(rank.saturating_sub(1)).ok()?)
            .copied()
    }

    /// The trial with the median time; `None` if fewer than half of the trials finished.
    #[must_use]
    pub fn median(&self) -> Option<Point> {
        self.quantile(500)
    }

    /// The slowest trial; `None` if any trial did not finish.
    #[must_use]
    pub fn slowest(&self) -> Option<Point> {
        self.quantile(1_000)
    }

    /// The mean of the finished trials, if there are any.
    #[must_use]
    pub fn mean_us(&self) -> Option<Micros> {
        let total_us: Micros = self.points.iter().map(|point| point.time_us).sum();
        let count = self.points.len() as u64;
        (total_us + count / 2).checked_div(count)
    }

    /// The mean number of messages over all trials.
    #[must_use]
    pub fn mean_messages(&self) -> f64 {
        self.per_trial(self.messages)
    }

    /// The share of trials, from 0 to 1, whose first new term had no leader.
    #[must_use]
    pub fn split_vote_rate(&self) -> f64 {
        self.per_trial(self.split_votes.into())
    }

    /// The share of trials, from 0 to 1, with a needless election.
    #[must_use]
    pub fn needless_election_rate(&self) -> f64 {
        self.per_trial(self.disturbed.into())
    }

    fn per_trial(&self, total: u64) -> f64 {
        total as f64 / f64::from(self.trials.max(1))
    }
}
