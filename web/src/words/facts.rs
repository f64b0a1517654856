//! What texts are made of, where the types of the core do not say it.

use glassraft_core::base::NodeId;
use glassraft_core::narration::Tally;
use glassraft_core::trace::StreamUse;

/// A step of the way of a value to all catalogs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WriteStep {
    /// This node passes it on to the leader.
    Forwarded(NodeId),
    /// The only node has written it into its log.
    Added(NodeId),
    /// The leader has written it into its log, and sends copies.
    Sent(NodeId),
    /// These nodes have it on disk, beside the leader.
    Stored(Vec<NodeId>),
    /// A majority has it.
    Committed(Tally),
    /// These nodes have applied it.
    Applied(Vec<NodeId>),
    /// These nodes have applied it, and its condition did not hold.
    Refused(Vec<NodeId>),
    /// `kubectl` has printed this.
    Printed(String),
    /// `kubectl` has no answer yet.
    Unanswered,
    /// These have not.
    Waiting(Vec<NodeId>),
}

impl WriteStep {
    /// The name for tests.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Forwarded(_) => "forwarded",
            Self::Added(_) => "added",
            Self::Sent(_) => "sent",
            Self::Stored(_) => "stored",
            Self::Committed(_) => "committed",
            Self::Applied(_) => "applied",
            Self::Refused(_) => "refused",
            Self::Printed(_) => "printed",
            Self::Unanswered => "unanswered",
            Self::Waiting(_) => "waiting",
        }
    }
}

/// Where an entry is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EntryCopies {
    pub(crate) index: u64,
    /// The voters that have it on disk.
    pub(crate) copies: Tally,
    /// The same of the outgoing configuration, during joint consensus.
    pub(crate) outgoing: Option<Tally>,
    pub(crate) is_committed: bool,
    /// Whether a student's program does not say what is committed.
    pub(crate) lacks_commit: bool,
    /// The voters without it to which the leader has no link.
    pub(crate) cut: Vec<NodeId>,
    /// The other voters without it that are down.
    pub(crate) down: Vec<NodeId>,
    /// The crashed nodes that have it, but no longer know that it is committed.
    pub(crate) forgotten_by: Vec<NodeId>,
    /// The leader that has another entry at this index.
    pub(crate) overwritten_by: Option<NodeId>,
}

/// The status of the clients at a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClientStatus {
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
pub(crate) struct NodeFacts {
    /// How many entries its log has, and how many of them are committed.
    pub(crate) entries: u64,
    pub(crate) committed: u64,
}
