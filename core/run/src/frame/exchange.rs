//! A request about a single key, with its answer.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::raft_log::{Command, Effect, Subject};
use glassraft_world::{EventId, SystemKind};

/// A request of the user, and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// The request, or the client program that has sent it.
    pub client: RequestId,
    /// The event in which the request was sent.
    pub asked_in: EventId,
    pub node: NodeId,
    pub key: Bytes,
    pub asked: Asked,
    pub told: Told,
    /// The error with which the request has ended.
    pub failure: Option<Failure>,
    /// For a read, the values that the nodes had when it began.
    pub(super) before: Vec<Option<Bytes>>,
    /// For a read, the newest committed value when it began, and the index of that value's entry.
    pub(super) newest: Option<(Option<Bytes>, Option<u64>)>,
}

/// What a client wants to do with a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Asked {
    /// The client wants to store this value.
    Write(Bytes),
    /// The client wants to read the key's value.
    Read,
    /// The client wants to delete the key.
    Delete,
}

impl Asked {
    /// What a command to Redis, ZooKeeper or Consul is about, if it asks this of a key.
    #[must_use]
    pub fn subject(&self, key: &Bytes) -> Subject {
        let name = String::from_utf8_lossy(key);
        Subject::Command(match self {
            Self::Read => return Subject::Range(key.clone()),
            Self::Write(value) => Command::new(
                Effect::Write,
                &["set", &name, &String::from_utf8_lossy(value)],
            ),
            Self::Delete => Command::new(Effect::Deletion, &["delete", &name]),
        })
    }
}

/// The error with which a request has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The error in the words of the system or its client.
    pub text: String,
    /// Whether a server has answered that it cannot tell what becomes of the request.
    pub is_servers_doubt: bool,
}

/// What a client has been told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    /// The client has no response yet.
    Waiting,
    /// The write or deletion has succeeded.
    Ok,
    /// The result of a read.
    Value {
        /// The value that was read; `None` if there is no such key.
        value: Option<Bytes>,
        /// If the value had been replaced before the read began, a node that had the newer value, and that value.
        newer: Option<(NodeId, Option<Bytes>)>,
    },
    /// The system's own error.
    Refused(String),
    /// The client has given up, so a write may or may not take effect.
    NoAnswer,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Exchanges {
    /// The latest exchanges, oldest first.
    pub(super) latest: VecDeque<Exchange>,
    /// The running programs that the user has started, with their systems.
    pub(super) programs: BTreeMap<RequestId, SystemKind>,
    /// Whether the user has done nothing since the latest request.
    pub(super) is_last_action: bool,
    /// The nodes at which a client has had an answer of any kind since the user's last action.
    pub(super) answered: BTreeSet<NodeId>,
    /// For each node, the last client that has moved there since the user's last action.
    pub(super) arrivals: BTreeMap<NodeId, Arrival>,
    /// For each node, the server to which the client beside it has last sent its present command.
    pub(super) servers: BTreeMap<NodeId, NodeId>,
}

/// A request or stream that has come from another endpoint.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Arrival {
    pub(super) call: RequestId,
    pub(super) from: NodeId,
}
