//! The names of the systems.

use serde::{Deserialize, Serialize};

use glassraft_base::{MAX_NODES, MAX_PROGRAM_NODES};

use super::packet::{MessageKind, Packet};

/// The bits of a message's label that number the messages of one system.
const LABEL_BITS: u32 = 5;

/// A system that can live in a world. The numbers are part of [`Packet::label`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SystemKind {
    /// etcd.
    #[default]
    Etcd = 0,
    /// Redis with Sentinel.
    Redis = 1,
    /// ZooKeeper.
    ZooKeeper = 2,
    /// Consul.
    Consul = 3,
    /// Programs of students, which speak Maelstrom's protocol.
    Maelstrom = 4,
    /// Raft as in the paper.
    Raft = 5,
}

impl SystemKind {
    /// The system's name, as users write it in links and options.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::Redis => "redis",
            Self::ZooKeeper => "zookeeper",
            Self::Consul => "consul",
            Self::Maelstrom => "maelstrom",
            Self::Raft => "raft",
        }
    }

    /// The system's name in texts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::Redis => "Redis",
            Self::ZooKeeper => "ZooKeeper",
            Self::Consul => "Consul",
            Self::Maelstrom => "your program",
            Self::Raft => "Raft",
        }
    }

    /// The maximum number of nodes in a cluster of this system.
    #[must_use]
    pub fn max_nodes(self) -> u8 {
        match self {
            Self::Maelstrom => MAX_PROGRAM_NODES,
            _ => MAX_NODES,
        }
    }

    /// Whether the system's nodes run the raft crate, so that a run records their Raft steps and the progress of their leaders.
    #[must_use]
    pub fn has_raft_log(self) -> bool {
        matches!(self, Self::Etcd | Self::Consul | Self::Raft)
    }

    /// Whether the system is Redis, ZooKeeper or Consul, with which etcd is compared.
    #[must_use]
    pub fn is_alternative(self) -> bool {
        matches!(self, Self::Redis | Self::ZooKeeper | Self::Consul)
    }

    /// Whether a message of the system is a heartbeat or the response to one. The paper's Raft has no kind of its own
    /// for them: they are an AppendEntries without entries, and the success that answers it.
    #[must_use]
    pub fn is_heartbeat(self, packet: &Packet) -> bool {
        let is_append = matches!(
            packet.kind,
            MessageKind::Append | MessageKind::AppendResponse
        );
        let is_empty = is_append && packet.entries == 0 && !packet.reject;
        packet.kind.is_heartbeat() || self == Self::Raft && is_empty
    }

    pub(crate) fn is_etcd(&self) -> bool {
        *self == Self::Etcd
    }

    /// The label of the system's message with this index, below 31 ([`Packet::label`]).
    pub const fn message_label(self, index: u8) -> u8 {
        (self as u8) << LABEL_BITS | (index + 1)
    }

    /// The label of the message with this name. In a constant, a name that is missing in `names` does not compile.
    pub const fn label_of(self, name: &str, names: &[&str]) -> u8 {
        let mut index = 0;
        while !is_same(name.as_bytes(), names[index as usize].as_bytes()) {
            index += 1;
        }
        self.message_label(index)
    }

    /// The number of the system and the index of its message, from a label.
    pub fn of_message_label(label: u8) -> Option<(u8, usize)> {
        let index = (label & ((1 << LABEL_BITS) - 1)).checked_sub(1)?;
        Some((label >> LABEL_BITS, index.into()))
    }
}

/// Compares texts in constants, where `==` does not.
const fn is_same(one: &[u8], other: &[u8]) -> bool {
    match (one, other) {
        ([], []) => true,
        ([first, one @ ..], [same, other @ ..]) => *first == *same && is_same(one, other),
        _ => false,
    }
}
