//! The facts that texts report, and for which the core has no types.

use glassraft_run::StreamUse;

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
