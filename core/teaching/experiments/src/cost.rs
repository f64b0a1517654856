//! The writes and reads whose cost is compared.

use glassraft_base::NodeId;
use glassraft_world::orders::Setting;

use crate::cluster::{Cluster, FIRST_LEADER, Opening};
use crate::request;
use crate::settings::Settings;
use crate::summary::Measure;

/// A request to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// A write while no node is slow.
    Write,
    /// A write while one follower is slow.
    SlowFollower,
    /// A write while a majority of the nodes, all of them followers, is slow.
    SlowMajority,
    /// A read for which the leader exchanges heartbeats with a majority (§8).
    LinearizableRead,
    /// A read of one node's own store, which may be stale.
    LocalRead,
}

impl Operation {
    /// All operations, in the order in which they are shown.
    pub const ALL: [Self; 5] = [
        Self::Write,
        Self::SlowFollower,
        Self::SlowMajority,
        Self::LinearizableRead,
        Self::LocalRead,
    ];

    /// The name in JSON and CSV.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::SlowFollower => "write-slow-follower",
            Self::SlowMajority => "write-slow-majority",
            Self::LinearizableRead => "linearizable-read",
            Self::LocalRead => "local-read",
        }
    }

    pub(crate) fn slow_followers(self, settings: &Settings) -> u8 {
        match self {
            Self::SlowFollower => 1,
            Self::SlowMajority => settings.majority(),
            _ => 0,
        }
    }

    pub(crate) fn opening(self, settings: &Settings) -> Opening {
        let is_slow = |node: NodeId| node.number() > settings.nodes - self.slow_followers(settings);
        let slow = settings
            .delay
            .starting_at(settings.delay.min_us + settings.slow_us);
        let mut opening = request::opening(settings, |from, to| {
            if is_slow(from) || is_slow(to) {
                slow
            } else {
                settings.delay
            }
        });
        if self == Self::LinearizableRead {
            opening.set(Setting::ReadIndex(true));
        }
        opening
    }

    pub(crate) fn measure(self, opening: &Opening, cluster: &mut Cluster) -> Measure {
        let command = match self {
            Self::Write | Self::SlowFollower | Self::SlowMajority => request::WRITE,
            Self::LinearizableRead => "kv get x",
            Self::LocalRead => "kv get x --local",
        };
        request::measure(opening, cluster, FIRST_LEADER, command, 0)
    }
}
