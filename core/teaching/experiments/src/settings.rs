//! The kinds of experiment, and the cluster on which they run.

use std::ops::RangeInclusive;

use glassraft_base::Micros;

use crate::span::Span;

/// The largest cluster, which is the largest that a table of logs can have.
pub(crate) const MAX_NODES: u8 = 9;

/// The smallest cluster. A smaller one survives no crash, and cannot fill three sites.
pub(crate) const MIN_NODES: u8 = 3;

/// The allowed election timeouts. Half of the shortest is the shortest heartbeat interval that a node accepts.
pub(crate) const TIMEOUTS_US: RangeInclusive<Micros> = 2_000..=60_000_000;

/// The longest delay of a message or a disk. A round trip then fits into the longest tick of a node's clock.
pub(crate) const MAX_DELAY_US: Micros = 1_500_000;

/// What an experiment measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The time from the leader's crash until another node has won an election.
    Failover,
    /// The latency and the messages of writes and reads, by the size of the cluster.
    WriteCost,
    /// The latency of a write with nodes in up to three sites, of which one may have failed.
    DataCentres,
}

impl Kind {
    /// All kinds of experiment, in the order in which they are shown.
    pub const ALL: [Self; 3] = [Self::Failover, Self::WriteCost, Self::DataCentres];

    /// The name in addresses, lectures and the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Failover => "failover",
            Self::WriteCost => "write-cost",
            Self::DataCentres => "data-centres",
        }
    }
}

/// The state in which the leader's crash finds the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// The logs are equal, and all timers start at the crash.
    Together,
    /// As in §9.3: half of the survivors have logs too short to win, and the leader crashes at a random time between two
    /// heartbeats.
    Paper,
}

impl Start {
    /// The value of the setting `start`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Together => "together",
            Self::Paper => "paper",
        }
    }
}

/// The cluster of a trial. Each kind of experiment uses only some of the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    pub nodes: u8,
    /// The crashed nodes of a failover, including the leader. They are a minority.
    pub down: u8,
    /// The election timeout of a failover.
    pub timeout: Span,
    /// How long a message takes one way, within a site.
    pub delay: Span,
    /// How long a disk takes to sync.
    pub disk: Span,
    /// How much longer a message to or from a slow node takes.
    pub slow_us: Micros,
    /// The shortest delay between two sites. It varies by as much as `delay` does.
    pub distance_us: Micros,
    pub start: Start,
}

impl Settings {
    pub(crate) fn usual(kind: Kind) -> Self {
        let (delay, disk_us) = match kind {
            Kind::Failover => (Span::of_ms(10, 10), 0),
            Kind::WriteCost => (Span::of_ms(5, 15), 5_000),
            Kind::DataCentres => (Span::new(500, 500), 2_000),
        };
        Self {
            nodes: 5,
            down: 1,
            timeout: Span::of_ms(150, 300),
            delay,
            disk: Span::new(disk_us, 0),
            slow_us: 50_000,
            distance_us: 30_000,
            start: Start::Together,
        }
    }

    /// The smallest number of nodes that is a majority.
    #[must_use]
    pub fn majority(&self) -> u8 {
        self.nodes / 2 + 1
    }

    pub(crate) fn tolerated_crashes(&self) -> u8 {
        self.nodes - self.majority()
    }
}
