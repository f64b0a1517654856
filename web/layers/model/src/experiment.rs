//! What the app knows of an experiment's trials.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_experiments::{Experiment, Measure, Series, Summary};

/// One trial of an experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrialId {
    /// A position in [`Experiment::series`].
    pub series: usize,
    pub number: u32,
}

/// The trials of one series that have run so far.
pub struct Measured {
    /// The position of this series in [`Experiment::series`].
    pub index: usize,
    pub series: Rc<Series>,
    pub measures: Vec<Measure>,
    pub summary: Summary,
}

impl Measured {
    pub fn trial(&self, number: u32) -> TrialId {
        TrialId {
            series: self.index,
            number,
        }
    }

    /// The median trial, which is an unfinished one if most are. `None` before the first trial.
    pub fn median(&self) -> Option<(TrialId, Measure)> {
        let finished = self.summary.median().map(|point| point.trial);
        let number = finished.or(self.summary.first_unfinished)?;
        Some((self.trial(number), self.measures[number as usize]))
    }
}

/// All trials of an experiment that have run so far.
pub struct Results {
    pub experiment: Rc<Experiment>,
    pub all: Vec<Measured>,
}

impl Results {
    /// The number of trials that have run, and the number that there will be.
    pub fn progress(&self) -> (u32, u32) {
        self.all.iter().fold((0, 0), |(done, planned), measured| {
            (
                done + measured.summary.trials,
                planned + self.experiment.trials(),
            )
        })
    }

    pub fn is_complete(&self) -> bool {
        let (done, planned) = self.progress();
        done == planned
    }
}

/// The trial whose run is shown.
#[derive(Debug, PartialEq, Eq)]
pub struct WatchedTrial {
    pub experiment: Rc<Experiment>,
    pub id: TrialId,
    pub series: Series,
    pub measure: Measure,
    /// When the measured time ends.
    pub end_us: Micros,
    /// The key of the lesson's run, if the chart was shown in a lesson.
    pub lesson: Option<u64>,
}
