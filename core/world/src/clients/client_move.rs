//! A client of etcd moves to another of its endpoints.

use glassraft_base::NodeId;

/// A client continues a call at another endpoint. Its event has the number of the call and the new node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientMove {
    pub call: CallKind,
    /// The node that the client has left.
    pub from: NodeId,
    pub reason: MoveReason,
}

/// What a client of etcd uses its connection for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallKind {
    /// One request with one response.
    Request,
    /// A stream of changes.
    Watch,
    /// A stream on which leases are renewed.
    KeepAlive,
}

/// Why a client has left a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveReason {
    /// The connection has broken, or could not be made.
    Unreachable,
    /// The node has refused the call, because it is a learner.
    Learner,
    /// The node has answered with another error, such as a timeout.
    Failed,
}
