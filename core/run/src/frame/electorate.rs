//! Which configuration counts in the systems whose nodes take it from their logs.

use glassraft_base::{NodeId, Role};
use glassraft_consul::ConsulContents;
use glassraft_world::LazyContents;

use super::{Frame, NodeFrame};

impl NodeFrame {
    /// Whether the node runs Consul, or did before it crashed.
    #[must_use]
    pub fn has_consul(&self) -> bool {
        self.contents
            .as_ref()
            .and_then(LazyContents::<ConsulContents>::unlisted)
            .is_some()
    }

    /// Whether the node uses a configuration as soon as it is in its log. A member of etcd waits until it applies the entry.
    #[must_use]
    pub fn configures_on_append(&self) -> bool {
        self.has_paper_raft() || self.has_consul()
    }

    /// The term and the index of the last entry, by which Raft decides which log is more up-to-date.
    #[must_use]
    pub fn end_of_log(&self) -> (u64, u64) {
        let last = self.last_index();
        (self.term_at(last).unwrap_or(0), last)
    }
}

impl Frame {
    /// Whether a server of Consul would refuse a node its vote because Autopilot has removed that node, which may be unaware of it.
    #[must_use]
    pub fn excludes(&self, voter: NodeId, node: &NodeFrame) -> bool {
        let Some(voter) = self.node(voter) else {
            return false;
        };
        let known = &voter.configuration;
        if known.is_voter(node.node) || !voter.has_consul() || node.role() == Some(Role::Leader) {
            return false;
        }
        !known.learners.contains(&node.node) || voter.end_of_log() > node.end_of_log()
    }
}
