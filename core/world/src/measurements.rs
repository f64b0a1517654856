//! Quantities that no event carries.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};

/// Counters that a world keeps when its caller has switched them on. Most callers need only the events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measurements {
    /// The bytes of the messages that were sent, by sender and receiver.
    pub sent_bytes: BTreeMap<(NodeId, NodeId), u64>,
    /// The bytes of the messages that arrived, by sender and receiver.
    pub received_bytes: BTreeMap<(NodeId, NodeId), u64>,
    /// The disk syncs that began, each with its node and its duration.
    pub syncs: Vec<(NodeId, Micros)>,
}
