//! The row of a table from which a node starts.

use glassraft_base::{Configuration, NodeId};

/// A node in a table, with nothing left open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadedNode {
    /// The terms of the node's entries, from index 1.
    pub log: Vec<u64>,
    /// The node's currentTerm.
    pub term: u64,
    /// The node's votedFor.
    pub vote: Option<NodeId>,
    /// The node's commitIndex.
    pub commit: u64,
    /// If the node leads, its nextIndex for each node, by [`NodeId::index`].
    pub next_index: Option<Vec<u64>>,
    /// Whether the node has crashed.
    pub is_down: bool,
    /// The initial configuration; `None` for all nodes.
    pub members: Option<Vec<NodeId>>,
    /// The entries that hold a configuration, by ascending index.
    pub configurations: Vec<(u64, Configuration)>,
    /// The index up to which a snapshot has replaced the entries, or 0.
    pub snapshot: u64,
    /// The node's lastApplied; `None` if that equals its commitIndex.
    pub applied: Option<u64>,
    /// If the node leads, its matchIndex for each node; `None` if all are 0.
    pub match_index: Option<Vec<u64>>,
    /// If the node is a candidate, the other nodes whose votes it has counted.
    pub votes: Option<Vec<NodeId>>,
}

impl LoadedNode {
    /// The node's lastApplied, whether the row names it or not.
    #[must_use]
    pub fn last_applied(&self) -> u64 {
        self.applied.unwrap_or(self.commit)
    }
}
