//! The moments of an explanation.

use bytes::Bytes;

use crate::check::history::{ClientOperation, EventTime};
use glassraft_base::{NodeId, RequestId};

/// A client of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Client {
    /// The client's id; `None` if its requests are no longer recorded.
    pub id: Option<RequestId>,
    pub node: NodeId,
}

/// A moment of an explanation.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    pub when: EventTime,
    pub what: What,
}

/// What happened in a moment.
#[derive(Clone, Debug, PartialEq)]
pub enum What {
    /// The entry with the write was in the logs of these nodes, and never in more.
    Copied {
        entry: String,
        nodes: Vec<NodeId>,
        of: usize,
    },
    /// The client heard that its write had succeeded.
    Confirmed(Client),
    /// A node no longer had the entry.
    Dropped {
        node: NodeId,
        entry: String,
        after: Option<Heard>,
    },
    /// These nodes led at the time of the read, the newest leader last.
    Led {
        leaders: Vec<(NodeId, u64)>,
        /// The entry, if the newest leader did not have it.
        without: Option<String>,
    },
    /// The client read another value.
    Read {
        client: Client,
        value: Option<Bytes>,
    },
    /// An operation that has no place in an order with the others.
    Operation(Client, Box<ClientOperation>),
    /// A node reported that this many entries are committed.
    Committed { node: NodeId, entries: u64 },
    /// An event that the evidence names.
    Event,
    /// The event that broke the promise, with the evidence.
    Broke(String),
}

/// The last message that a node had heard before it reported something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Heard {
    /// The node's process had just started.
    Start,
    /// A message of this type.
    Message { kind: String, from: String },
}
