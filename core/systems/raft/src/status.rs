//! What a node shows beside its state machine, because no event tells it.

use glassraft_base::{Configuration, NodeId};

/// What a snapshot says about the entries that it replaces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotInfo {
    /// The snapshot's lastIncludedIndex.
    pub index: u64,
    /// The snapshot's lastIncludedTerm.
    pub term: u64,
    /// The latest configuration up to the snapshot's last index.
    pub configuration: Configuration,
}

/// A read-only query that a leader has yet to answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingQuery {
    /// The key to read.
    pub key: String,
    /// The index up to which the log must be applied; `None` until the leader has committed an entry of its term.
    pub read_index: Option<u64>,
    /// The leader, and the nodes that have responded to a request which it sent after the query had arrived.
    pub confirmed: Vec<NodeId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Status {
    pub(crate) snapshot: Option<SnapshotInfo>,
    pub(crate) term_before_log: u64,
    pub(crate) configuration_index: u64,
    pub(crate) queries: Vec<PendingQuery>,
    pub(crate) has_cleared_vote: bool,
}
