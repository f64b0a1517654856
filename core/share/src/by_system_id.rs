//! The forms of short links that name a system by a [`SystemId`], which older programs call.

use glassraft_run::Recording;
use glassraft_world::{Setup, SetupError, SystemId, SystemKind};

use super::start::{RunStart, StartError};

/// A [`RunStart`] of any system but the paper's Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The system that runs. Links without one mean etcd.
    pub system: SystemId,
    /// The number of nodes.
    pub nodes: u8,
    /// The seed of the run's random numbers.
    pub seed: u64,
}

impl Default for Start {
    fn default() -> Self {
        Self::of_system(SystemId::Etcd)
    }
}

impl From<Start> for RunStart {
    fn from(start: Start) -> Self {
        Self {
            system: start.system.into(),
            nodes: start.nodes,
            seed: start.seed,
        }
    }
}

impl Start {
    /// The first run of a system.
    #[must_use]
    pub fn of_system(system: SystemId) -> Self {
        Self::new(&Setup::of(system), 1)
    }

    /// What a short link says of a run.
    #[must_use]
    pub fn new(setup: &Setup, seed: u64) -> Self {
        Self {
            system: setup.system,
            nodes: setup.nodes,
            seed,
        }
    }

    /// The start of a recording as [`RunStart::of`] finds it, but `None` for the paper's Raft.
    #[must_use]
    pub fn of(recording: &Recording) -> Option<Self> {
        RunStart::of(recording).and_then(Self::of_run_start)
    }

    fn of_run_start(start: RunStart) -> Option<Self> {
        (start.system != SystemKind::Raft).then_some(Self {
            system: start.system.to_system_id(),
            nodes: start.nodes,
            seed: start.seed,
        })
    }

    /// The setup with this number of nodes.
    ///
    /// # Errors
    /// The number of nodes is invalid.
    pub fn setup(self) -> Result<Setup, SetupError> {
        RunStart::from(self).setup()
    }

    /// The fragment of a URL.
    #[must_use]
    pub fn to_fragment(self) -> String {
        RunStart::from(self).to_fragment()
    }

    /// Reads the fragment of a URL. Missing values are taken from `default`.
    ///
    /// # Errors
    /// The first invalid part, which `system=raft` is for this type.
    pub fn parse(fragment: &str, default: Self) -> Result<Self, StartError> {
        let start = RunStart::parse(fragment, default.into())?;
        Self::of_run_start(start).ok_or_else(|| StartError::System {
            found: start.system.id().to_owned(),
        })
    }

    /// Parses a number of nodes.
    ///
    /// # Errors
    /// It is not a number from 1 to 15.
    pub fn parse_nodes(value: &str) -> Result<u8, StartError> {
        RunStart::parse_nodes(value)
    }

    /// Parses a seed.
    ///
    /// # Errors
    /// It is not a number from 0 to 2^64 − 1.
    pub fn parse_seed(value: &str) -> Result<u64, StartError> {
        RunStart::parse_seed(value)
    }
}
