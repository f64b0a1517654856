//! The nodes of a cluster.

use std::fmt;

use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The maximum number of nodes in a cluster, including those that join later.
pub const MAX_NODES: u8 = 15;

/// The maximum number of nodes that run students' programs, which is as many as Maelstrom's challenges use.
pub const MAX_PROGRAM_NODES: u8 = 25;

/// A node, numbered from 1. The raft crate knows it by the same number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u8);

impl NodeId {
    /// The node with this number; `None` for 0.
    #[must_use]
    pub const fn new(number: u8) -> Option<Self> {
        if number == 0 {
            None
        } else {
            Some(Self(number))
        }
    }

    /// The node with this name, such as `n3`.
    pub fn parse(name: &str) -> Option<Self> {
        let number = name.strip_prefix('n')?;
        if number.starts_with(['0', '+']) {
            return None;
        }
        number.parse().ok().and_then(Self::new)
    }

    /// The node with this identifier in the raft crate; `None` for its `INVALID_ID`.
    pub fn from_raft(id: u64) -> Option<Self> {
        u8::try_from(id).ok().and_then(Self::new)
    }

    /// The number, from 1.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }

    /// The identifier in the raft crate.
    #[must_use]
    pub fn raft_id(self) -> u64 {
        u64::from(self.0)
    }

    /// The index in a list of all nodes, from 0.
    #[must_use]
    pub fn index(self) -> usize {
        usize::from(self.0) - 1
    }

    /// The nodes 1 to `count`.
    pub fn first(count: u8) -> impl Iterator<Item = Self> {
        (1..=count).map(Self)
    }
}

/// `n3` for node 3.
impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// Text formats contain the name, `n3`, and binary formats the number.
impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            serializer.serialize_u8(self.0)
        }
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            deserializer.deserialize_str(NodeIdVisitor)
        } else {
            deserializer.deserialize_u8(NodeIdVisitor)
        }
    }
}

struct NodeIdVisitor;

impl Visitor<'_> for NodeIdVisitor {
    type Value = NodeId;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a node, \"n1\" to \"n{MAX_PROGRAM_NODES}\"")
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<NodeId, E> {
        let node = NodeId::parse(name).filter(|node| node.number() <= MAX_PROGRAM_NODES);
        node.ok_or_else(|| E::invalid_value(Unexpected::Str(name), &self))
    }

    fn visit_u8<E: Error>(self, number: u8) -> Result<NodeId, E> {
        NodeId::new(number).ok_or_else(|| E::invalid_value(Unexpected::Unsigned(0), &self))
    }
}

/// Why a node stopped by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HaltReason {
    /// The node was removed from the cluster. As in etcd, it stops for good.
    Removed,
    /// The node's disk is full.
    DiskFull,
    /// The leader relies on entries that the node has lost, because its disk lied or was wiped. etcd panics ("Was the raft log corrupted,
    /// truncated, or lost?").
    LogLost,
}

impl HaltReason {
    /// The name in the trace.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Removed => "removed",
            Self::DiskFull => "disk-full",
            Self::LogLost => "log-lost",
        }
    }
}
