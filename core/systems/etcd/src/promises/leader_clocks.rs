//! What is known of each node's sense of time, which decides how its handling of leases can be judged.

use glassraft_base::{MAX_NODES, Micros, NodeId};
use glassraft_world::{Action, NodeEvent, TimeoutRange};

/// etcd's default election timeout, in µs. Leases are not judged once a longer one was set.
const ELECTION_TIMEOUT_US: Micros = 1_000_000;

/// What is known of a node's sense of time.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeaderClock {
    /// Whether the leader cannot be judged, because its clock or the election timeouts were changed.
    pub(super) is_changed: bool,
    /// Whether the members may have different election timeouts.
    pub(super) may_differ: bool,
    /// When the node last continued after a pause.
    pub(super) resumed_at: Micros,
}

/// The clocks and election timeouts of all nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderClocks {
    has_changed_clock: [bool; MAX_NODES as usize],
    resumed_at: [Micros; MAX_NODES as usize],
    /// Whether a node has been given other settings than those with which the cluster began.
    has_changed_settings: bool,
    /// Whether some node is known to have had a longer election timeout than the default.
    has_long_timeout: bool,
}

impl LeaderClocks {
    pub(super) fn of(&self, node: NodeId) -> LeaderClock {
        LeaderClock {
            is_changed: self.has_changed_clock[node.index()]
                || self.has_changed_settings && self.has_long_timeout,
            may_differ: self.has_changed_settings,
            resumed_at: self.resumed_at[node.index()],
        }
    }

    pub(super) fn apply_action(&mut self, action: &Action, now: Micros) {
        match action {
            Action::Clock { node, .. } => self.has_changed_clock[node.index()] = true,
            Action::Resume { node } => self.resumed_at[node.index()] = now,
            Action::Options { options, .. } => {
                self.has_changed_settings = true;
                self.has_long_timeout |= options.election_timeout_us() > ELECTION_TIMEOUT_US;
            }
            Action::TimeoutRange(TimeoutRange {
                range: Some(range), ..
            }) if range.min_us > ELECTION_TIMEOUT_US => {
                self.has_changed_settings = true;
                self.has_long_timeout = true;
            }
            _ => {}
        }
    }

    /// Notices if the cluster began with a long election timeout, which no action tells. A timer runs for up to two timeouts.
    pub(super) fn observe(&mut self, node: NodeId, event: &NodeEvent, now: Micros) {
        if let NodeEvent::TimerReset { expires_at } = event
            && !self.has_changed_clock[node.index()]
        {
            self.has_long_timeout |= *expires_at > now + 2 * ELECTION_TIMEOUT_US;
        }
    }
}
