//! Remembers the endpoints at which `etcdctl` has failed, so that the next command begins at another.
//!
//! The real client begins at a random endpoint, so a command that is repeated soon reaches a healthy member. Ours begins at the
//! first one, so that a lecturer knows which node to crash, and would never get past a member that is cut off from its peers.

use glassraft_base::NodeId;

/// The nodes that have failed a command with several endpoints, each once, with the latest failure last.
#[derive(Debug, Default)]
pub(crate) struct FailedEndpoints(Vec<NodeId>);

impl FailedEndpoints {
    pub(crate) fn record(&mut self, node: NodeId) {
        self.0.retain(|other| *other != node);
        self.0.push(node);
    }

    /// Moves the nodes that have failed to the end, so that the one with the latest failure is tried last.
    pub(crate) fn move_to_end(&self, nodes: &mut [NodeId]) {
        nodes.sort_by_key(|node| self.0.iter().position(|failed| failed == node));
    }
}
