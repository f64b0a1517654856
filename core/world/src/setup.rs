//! The initial setup of a run.

use std::fmt;

use serde::{Deserialize, Serialize};

pub use glassraft_base::MAX_NODES;
use glassraft_base::json::{name_or_object, object};
use glassraft_base::{Behaviour, BrokenRule, MAX_TIME_US, Micros, NodeOptions};

use super::system_kind::SystemKind;

/// The longest duration in a setup: one hour.
pub(crate) const MAX_DURATION_US: Micros = 3_600_000_000;

/// The bounds of a [`DurationRange`], for errors.
pub(crate) const DURATIONS_ALLOWED: &str = "1 µs to 1 h, with the minimum first";

const MAX_BYTES: u64 = 1 << 30;

/// A uniformly distributed duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DurationRange {
    /// The shortest duration, in µs.
    pub min_us: Micros,
    /// The longest duration, in µs.
    pub max_us: Micros,
}

impl DurationRange {
    /// Whether `least_us <= min_us <= max_us <=` [`MAX_DURATION_US`].
    pub(crate) fn is_valid(&self, least_us: Micros) -> bool {
        (least_us..=self.max_us).contains(&self.min_us) && self.max_us <= MAX_DURATION_US
    }
}

/// The distribution of a [`Latency`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LatencyShape {
    /// Latencies are distributed uniformly.
    #[default]
    Even,
    /// Mostly near the middle: the mean of three uniform draws.
    Bell,
    /// Mostly near the minimum, rarely far above it: the product of three uniform draws.
    LongTail,
}

/// The latency of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Latency {
    /// The shortest latency, in µs.
    pub min_us: Micros,
    /// The longest latency, in µs.
    pub max_us: Micros,
    /// The distribution between the shortest and the longest latency.
    #[serde(default, deserialize_with = "name_or_object")]
    pub shape: LatencyShape,
}

impl Latency {
    pub(crate) fn range(&self) -> DurationRange {
        DurationRange {
            min_us: self.min_us,
            max_us: self.max_us,
        }
    }
}

/// The links between all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NetworkSetup {
    /// The latency of a message in one direction. Messages on a link arrive in the order in
    /// which they were sent, as on a TCP connection.
    #[serde(deserialize_with = "object")]
    pub latency: Latency,
    /// The fraction of messages that are lost, in millionths.
    pub loss_ppm: u32,
    /// The fraction of messages that arrive twice, in millionths.
    pub duplicate_ppm: u32,
    /// The fraction of messages that may overtake earlier ones, in millionths.
    pub reorder_ppm: u32,
    /// The bandwidth of each direction of a link; 0 for unlimited.
    pub bandwidth_bytes_per_s: u32,
}

impl Default for NetworkSetup {
    /// A default that is slow enough to watch in real time, and fast enough for etcd's default timeouts.
    fn default() -> Self {
        Self {
            latency: Latency {
                min_us: 40_000,
                max_us: 120_000,
                shape: LatencyShape::Even,
            },
            loss_ppm: 0,
            duplicate_ppm: 0,
            reorder_ppm: 0,
            bandwidth_bytes_per_s: 0,
        }
    }
}

/// The disks of all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DiskSetup {
    /// The duration of a sync. A sync covers all writes that started before it; later writes
    /// wait for the next one.
    #[serde(deserialize_with = "object")]
    pub sync: DurationRange,
}

impl Default for DiskSetup {
    fn default() -> Self {
        Self {
            sync: DurationRange {
                min_us: 10_000,
                max_us: 30_000,
            },
        }
    }
}

/// The initial setup of a run, without its seed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, from = "SavedSetup", into = "SavedSetup")]
pub struct Setup {
    /// The system that runs on the nodes.
    pub system: SystemKind,
    /// The number of nodes in the initial cluster, all of them voters: 1 to 15, or 25 for programs of students.
    pub nodes: u8,
    /// The network between the nodes.
    pub network: NetworkSetup,
    /// The disk of each node.
    pub disk: DiskSetup,
    /// The options of each node.
    pub options: NodeOptions,
    /// How the simulation behaves. Files and links say it beside the setup.
    pub behaviour: Behaviour,
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            system: SystemKind::Etcd,
            nodes: 5,
            network: NetworkSetup::default(),
            disk: DiskSetup::default(),
            options: NodeOptions::default(),
            behaviour: Behaviour::PRESENT,
        }
    }
}

/// A setup as files hold it.
#[derive(Serialize, Deserialize)]
#[serde(
    default,
    deny_unknown_fields,
    rename = "Setup",
    expecting = "struct Setup"
)]
struct SavedSetup {
    #[serde(
        skip_serializing_if = "SystemKind::is_etcd",
        deserialize_with = "name_or_object"
    )]
    system: SystemKind,
    nodes: u8,
    #[serde(deserialize_with = "object")]
    network: NetworkSetup,
    #[serde(deserialize_with = "object")]
    disk: DiskSetup,
    #[serde(deserialize_with = "object")]
    options: NodeOptions,
}

impl Default for SavedSetup {
    fn default() -> Self {
        Setup::default().into()
    }
}

impl From<Setup> for SavedSetup {
    fn from(setup: Setup) -> Self {
        Self {
            system: setup.system,
            nodes: setup.nodes,
            network: setup.network,
            disk: setup.disk,
            options: setup.options,
        }
    }
}

impl From<SavedSetup> for Setup {
    fn from(saved: SavedSetup) -> Self {
        Self {
            system: saved.system,
            nodes: saved.nodes,
            network: saved.network,
            disk: saved.disk,
            options: saved.options,
            ..Self::default()
        }
    }
}

/// A field of a setup is out of bounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetupError {
    /// The path of the field.
    pub field: &'static str,
    /// The value of the field.
    pub found: u64,
    /// The allowed values.
    pub allowed: &'static str,
}

impl fmt::Display for SetupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            field,
            found,
            allowed,
        } = self;
        write!(f, "{field} is {found}, but must be {allowed}")
    }
}

impl std::error::Error for SetupError {}

impl Setup {
    /// The default setup of a system. The alternatives of etcd have three nodes in a data centre: their
    /// time limits are many seconds long, and some of their elections fail on a slow network.
    #[must_use]
    pub fn of_system(system: SystemKind) -> Self {
        let mut setup = Self {
            system,
            ..Self::default()
        };
        if !matches!(system, SystemKind::Etcd | SystemKind::Raft) {
            setup.nodes = 3;
            setup.network.latency.min_us = 1_000;
            setup.network.latency.max_us = 3_000;
        }
        setup
    }

    /// Checks every field.
    ///
    /// # Errors
    /// The first field that is out of bounds.
    pub fn validate(&self) -> Result<(), SetupError> {
        let network = &self.network;
        let is_valid = |durations: DurationRange| durations.is_valid(1);
        let is_fraction = |ppm: u32| ppm <= 1_000_000;
        check_fields([
            (
                (1..=self.system.max_nodes()).contains(&self.nodes),
                "nodes",
                self.nodes.into(),
                if self.system == SystemKind::Maelstrom {
                    "1 to 25"
                } else {
                    "1 to 15"
                },
            ),
            (
                is_valid(network.latency.range()),
                "network.latency",
                network.latency.min_us,
                DURATIONS_ALLOWED,
            ),
            (
                is_valid(self.disk.sync),
                "disk.sync",
                self.disk.sync.min_us,
                DURATIONS_ALLOWED,
            ),
            (
                is_fraction(network.loss_ppm),
                "network.loss_ppm",
                network.loss_ppm.into(),
                "0 to 1000000",
            ),
            (
                is_fraction(network.duplicate_ppm),
                "network.duplicate_ppm",
                network.duplicate_ppm.into(),
                "0 to 1000000",
            ),
            (
                is_fraction(network.reorder_ppm),
                "network.reorder_ppm",
                network.reorder_ppm.into(),
                "0 to 1000000",
            ),
        ])?;
        validate_options(&self.options)
    }
}

/// Checks the options of a node.
pub fn validate_options(options: &NodeOptions) -> Result<(), SetupError> {
    check_fields([
        (
            (1_000..=10_000_000).contains(&options.tick_us),
            "options.tick_us",
            options.tick_us,
            "1000 to 10000000",
        ),
        (
            (1..=100).contains(&options.heartbeat_ticks),
            "options.heartbeat_ticks",
            options.heartbeat_ticks.into(),
            "1 to 100",
        ),
        (
            options.election_ticks > options.heartbeat_ticks && options.election_ticks <= 1_000,
            "options.election_ticks",
            options.election_ticks.into(),
            "greater than heartbeat_ticks and at most 1000",
        ),
        (
            options.max_size_per_message_bytes <= MAX_BYTES,
            "options.max_size_per_message_bytes",
            options.max_size_per_message_bytes,
            "at most 1 GiB",
        ),
        (
            options.quota_bytes <= MAX_BYTES,
            "options.quota_bytes",
            options.quota_bytes,
            "at most 1 GiB",
        ),
        (
            (1..=100_000).contains(&options.max_inflight_messages),
            "options.max_inflight_messages",
            options.max_inflight_messages.into(),
            "1 to 100000",
        ),
        (
            (1..=1_000_000).contains(&options.snapshot_entries),
            "options.snapshot_entries",
            options.snapshot_entries.into(),
            "1 to 1000000",
        ),
        (
            options.catch_up_entries <= 1_000_000,
            "options.catch_up_entries",
            options.catch_up_entries.into(),
            "0 to 1000000",
        ),
        (
            (100_000..=MAX_TIME_US).contains(&options.progress_notify_us),
            "options.progress_notify_us",
            options.progress_notify_us,
            "100000 (etcd's minimum) to 86400000000",
        ),
        (
            options.check_quorum || !options.breaks(BrokenRule::ReadByLease),
            "options.check_quorum",
            options.check_quorum.into(),
            "true (1) when reads rely on a lease",
        ),
    ])
}

/// Each field with whether it is valid, its path, its value and the allowed values.
fn check_fields<const N: usize>(
    fields: [(bool, &'static str, u64, &'static str); N],
) -> Result<(), SetupError> {
    let invalid = fields.into_iter().find(|(is_valid, ..)| !is_valid);
    let error = invalid.map(|(_, field, found, allowed)| SetupError {
        field,
        found,
        allowed,
    });
    error.map_or(Ok(()), Err)
}
