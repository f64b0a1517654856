//! An experiment: everything that determines a chart.

use crate::cost::Operation;
use crate::figure16::Preset;
use crate::knob::Knob;
use crate::series::{Case, Series};
use crate::settings::{Kind, MAX_NODES, Settings, Start};
use crate::sites::MAX_SITES;

/// The most failovers that are compared at once, as in the upper half of Figure 16.
pub const MAX_LINES: usize = 6;

/// An experiment with valid settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    pub(crate) kind: Kind,
    /// The settings that are compared: at least one, and more only for a failover.
    pub(crate) lines: Vec<Settings>,
    pub(crate) trials: u32,
    pub(crate) seed: u64,
}

impl Preset {
    /// The failovers of this half of the figure.
    #[must_use]
    pub fn experiment(self) -> Experiment {
        Experiment {
            lines: self.lines(),
            ..Experiment::new(Kind::Failover)
        }
    }
}

impl Experiment {
    /// An experiment with its default settings. Addresses omit these, so they cannot change.
    #[must_use]
    pub fn new(kind: Kind) -> Self {
        Self {
            kind,
            lines: vec![Settings::usual(kind)],
            trials: if kind == Kind::Failover { 1_000 } else { 100 },
            seed: 1,
        }
    }

    /// What the experiment measures.
    #[must_use]
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// The settings that are compared. Only a failover can have more than one.
    #[must_use]
    pub fn lines(&self) -> &[Settings] {
        &self.lines
    }

    /// The number of trials in each series.
    #[must_use]
    pub fn trials(&self) -> u32 {
        self.trials
    }

    /// The number from which the seed of each trial is derived.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The preset that has the same lines as this experiment, if any.
    #[must_use]
    pub fn preset(&self) -> Option<Preset> {
        Preset::ALL
            .into_iter()
            .find(|preset| preset.lines() == self.lines)
    }

    /// The experiment with other random numbers.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Self {
        Self {
            seed,
            ..self.clone()
        }
    }

    /// The experiment after one of its sliders has moved.
    #[must_use]
    pub fn with_knob(&self, line: usize, knob: Knob, value: u64) -> Self {
        let mut other = self.clone();
        if let Some(settings) = other.lines.get_mut(line)
            && self.kind.knobs().contains(&knob)
        {
            knob.set(settings, value);
        }
        other
    }

    /// A failover with another start for one line.
    #[must_use]
    pub fn with_start(&self, line: usize, start: Start) -> Self {
        let mut other = self.clone();
        if let Some(settings) = other.lines.get_mut(line)
            && self.kind == Kind::Failover
        {
            settings.start = start;
        }
        other
    }

    /// A failover with a copy of one line at the end, if there is room.
    #[must_use]
    pub fn with_line_added(&self, copy_of: usize) -> Self {
        let mut other = self.clone();
        if self.kind == Kind::Failover && self.lines.len() < MAX_LINES {
            other.lines.extend(self.lines.get(copy_of));
        }
        other
    }

    /// The experiment without a line, unless that is the only one.
    #[must_use]
    pub fn without_line(&self, line: usize) -> Self {
        let mut other = self.clone();
        if self.lines.len() > 1 && line < self.lines.len() {
            other.lines.remove(line);
        }
        other
    }

    /// All series: by line, by operation and then size, or by the number of sites and then the failed one.
    #[must_use]
    pub fn series(&self) -> Vec<Series> {
        let series = |case, settings| Series::new(case, settings, self.seed);
        let first = self.lines[0];
        match self.kind {
            Kind::Failover => self
                .lines
                .iter()
                .map(|line| series(Case::Failover, *line))
                .collect(),
            Kind::WriteCost => Operation::ALL
                .into_iter()
                .flat_map(|operation| {
                    (1..=MAX_NODES).map(move |nodes| (operation, Settings { nodes, ..first }))
                })
                .filter(|(operation, settings)| operation.slow_followers(settings) < settings.nodes)
                .map(|(operation, settings)| series(Case::Cost(operation), settings))
                .collect(),
            Kind::DataCentres => (1..=MAX_SITES)
                .flat_map(|sites| {
                    let failures = [None].into_iter().chain((0..sites).map(Some));
                    failures.map(move |failed| series(Case::Sites { sites, failed }, first))
                })
                .collect(),
        }
    }
}
