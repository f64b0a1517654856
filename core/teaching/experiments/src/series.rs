//! The trials behind one curve, point or bar of a chart.

use glassraft_base::Micros;
use glassraft_run::Run;

use crate::cluster::{Cluster, Opening, scrambled};
use crate::cost::Operation;
use crate::figure16::{self, Published};
use crate::sample::Trials;
use crate::settings::{Kind, Settings};
use crate::summary::Measure;
use crate::{failover, request, sites};

/// What happens in the trials of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Case {
    /// The leader crashes, and the others elect a successor.
    Failover,
    /// The leader serves one request.
    Cost(Operation),
    /// A write, after the failure of a site and any election. Site 0 has the first leader.
    Sites { sites: u8, failed: Option<u8> },
}

impl Case {
    pub(crate) fn kind(self) -> Kind {
        match self {
            Self::Failover => Kind::Failover,
            Self::Cost(_) => Kind::WriteCost,
            Self::Sites { .. } => Kind::DataCentres,
        }
    }
}

/// Trials that differ only in their random numbers. Equal series have equal measures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    case: Case,
    settings: Settings,
    seed: u64,
    opening: Opening,
}

/// A trial that the user has opened.
#[derive(Debug)]
pub struct OpenedTrial {
    /// An ordinary run at `start_us`, which needs no further action.
    pub run: Run,
    /// The time of the crash or the request.
    pub start_us: Micros,
    /// The time of the victory or the response, or else the time at which the trial was given up.
    pub end_us: Micros,
    pub measure: Measure,
}

impl Series {
    pub(crate) fn new(case: Case, settings: Settings, seed: u64) -> Self {
        let opening = match case {
            Case::Failover => failover::opening(&settings),
            Case::Cost(operation) => operation.opening(&settings),
            Case::Sites { sites, failed } => sites::opening(&settings, sites, failed),
        };
        Self {
            case,
            settings,
            seed,
            opening,
        }
    }

    /// What happens in the trials of the series.
    #[must_use]
    pub fn case(&self) -> Case {
        self.case
    }

    /// The cluster on which the trials of the series run.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The time after which a trial counts as unfinished.
    #[must_use]
    pub fn limit_us(&self) -> Micros {
        match self.case {
            Case::Failover => failover::limit_us(&self.settings),
            Case::Cost(_) | Case::Sites { .. } => request::limit_us(&self.opening),
        }
    }

    /// For how long after a failover needless elections are counted.
    #[must_use]
    pub fn watch_us(&self) -> Micros {
        failover::watch_us(&self.settings)
    }

    /// What the paper reports, if this is a line of Figure 16.
    #[must_use]
    pub fn published(&self) -> &'static [Published] {
        figure16::published(&self.settings)
    }

    /// The number of nodes in each site. They fill the sites in the order of their names.
    #[must_use]
    pub fn site_sizes(&self) -> Vec<u8> {
        match self.case {
            Case::Sites { sites, .. } => sites::sizes(self.settings.nodes, sites),
            Case::Failover | Case::Cost(_) => vec![self.settings.nodes],
        }
    }

    /// The number of nodes that stay up.
    #[must_use]
    pub fn survivors(&self) -> u8 {
        let crashed = match self.case {
            Case::Failover => self.settings.down,
            Case::Cost(_) => 0,
            Case::Sites { failed, .. } => {
                failed.map_or(0, |site| self.site_sizes()[usize::from(site)])
            }
        };
        self.settings.nodes - crashed
    }

    /// Whether the survivors are a majority.
    #[must_use]
    pub fn has_majority(&self) -> bool {
        self.survivors() >= self.settings.majority()
    }

    /// Repeats a trial as a run.
    #[must_use]
    pub fn open(&self, number: u32) -> OpenedTrial {
        let (cluster, measure) = self.play(number);
        let run = cluster.into_run(&self.opening);
        let start_us = run.now();
        let end_us = start_us + measure.time_us.unwrap_or(self.limit_us());
        OpenedTrial {
            run,
            start_us,
            end_us,
            measure,
        }
    }

    fn play(&self, number: u32) -> (Cluster, Measure) {
        let seed = scrambled(scrambled(self.seed).wrapping_add(number.into()));
        let mut cluster = Cluster::start(&self.opening, seed);
        let measure = match self.case {
            Case::Failover => failover::measure(&self.settings, &mut cluster),
            Case::Cost(operation) => operation.measure(&self.opening, &mut cluster),
            Case::Sites { failed, .. } => sites::measure(failed, &self.opening, &mut cluster),
        };
        (cluster, measure)
    }
}

impl Trials for Series {
    type Measure = Measure;

    fn measure(&self, number: u32) -> Measure {
        self.play(number).1
    }
}
