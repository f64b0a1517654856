//! The facts that texts report, and for which the core has no types.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Tally;
use glassraft_run::StreamUse;

/// Where an entry is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryCopies {
    pub index: u64,
    /// The voters that have the entry on disk.
    pub copies: Tally,
    /// The voters of the outgoing configuration that have the entry on disk, during joint consensus.
    pub outgoing: Option<Tally>,
    pub is_committed: bool,
    /// Whether a student's program does not say what is committed.
    pub lacks_commit: bool,
    /// The voters that lack the entry, and to which the leader has no link.
    pub cut: Vec<NodeId>,
    /// The voters that lack the entry and are down, apart from those in `cut`.
    pub down: Vec<NodeId>,
    /// The crashed nodes that have it, but no longer know that it is committed.
    pub forgotten_by: Vec<NodeId>,
    /// The leader that has another entry at this index.
    pub overwritten_by: Option<NodeId>,
}

/// The status of the clients at a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientStatus {
    /// This many requests are open.
    Waiting(usize),
    /// A client program that has asked nothing yet.
    Connected,
    /// The process of a client program is paused.
    Paused,
    /// A client with an open stream.
    Streams(StreamUse),
    Answered,
    /// The request may have been executed, or may still be.
    GaveUp,
    Failed,
}

/// The log of a node for screen readers.
#[derive(Clone, Copy, Debug)]
pub struct NodeFacts {
    /// How many entries the node's log has, and how many of them are committed.
    pub entries: u64,
    pub committed: u64,
}
