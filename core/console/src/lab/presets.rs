//! Named faults. The app's menus and the console's commands share them.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeState};
use glassraft_world::{DurationRange, Latency, LatencyShape};

/// The sync latency of `disk NODES slow`.
pub const SLOW_SYNC: DurationRange = DurationRange {
    min_us: 400_000,
    max_us: 800_000,
};

/// The latency of `link LINKS slow`.
pub const SLOW_LINK: Latency = Latency {
    min_us: 500_000,
    max_us: 1_000_000,
    shape: LatencyShape::Even,
};

/// The loss of `link LINKS lossy`, in parts per million.
pub const LOSSY_PPM: u32 = 300_000;

/// The drift of `clock NODES fast`, in parts per million.
pub const FAST_PPM: i32 = 1_000_000;

/// The drift of `clock NODES slow`, in parts per million.
pub const SLOW_PPM: i32 = -500_000;

/// The default delay of a message in the app's forms, in µs.
pub const DELAY_US: Micros = 1_000_000;

/// A partition with a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartitionPreset {
    /// The leader is alone.
    LeaderAlone,
    /// The leader is in the smaller of two groups.
    Minority,
    /// Two groups of equal size, and one node that reaches both.
    Bridge,
    /// Three groups without a majority.
    Thirds,
}

impl PartitionPreset {
    /// All presets.
    pub const ALL: [Self; 4] = [
        Self::LeaderAlone,
        Self::Minority,
        Self::Bridge,
        Self::Thirds,
    ];

    /// The argument of `partition`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::LeaderAlone => "leader-alone",
            Self::Minority => "minority",
            Self::Bridge => "bridge",
            Self::Thirds => "thirds",
        }
    }

    /// The groups of nodes. `None` if the cluster is too small, or has no leader where the
    /// preset needs one.
    #[must_use]
    pub fn groups(self, frame: &Frame) -> Option<Vec<Vec<NodeId>>> {
        let members = frame
            .nodes
            .iter()
            .filter(|node| node.state != NodeState::Removed);
        let nodes: Vec<NodeId> = members.map(|node| node.node).collect();
        let count = nodes.len();
        let minority = count.saturating_sub(1) / 2;
        // The leader and the nodes after it, in two groups.
        let split_at = |at: usize| {
            let leader = frame.leader()?.node;
            let mut first = vec![leader];
            first.extend(nodes.iter().copied().filter(|node| *node != leader));
            let second = first.split_off(at);
            Some(vec![first, second])
        };
        match self {
            Self::LeaderAlone if count >= 2 => split_at(1),
            Self::Minority if minority >= 2 => split_at(minority),
            Self::Bridge if count >= 3 && count % 2 == 1 => {
                let middle = count / 2;
                Some(vec![nodes[..=middle].to_vec(), nodes[middle..].to_vec()])
            }
            Self::Thirds if count >= 6 => {
                let groups = nodes.chunks(count.div_ceil(3));
                Some(groups.map(<[_]>::to_vec).collect())
            }
            _ => None,
        }
    }
}
