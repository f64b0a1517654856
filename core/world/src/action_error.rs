//! Why an action is not possible.

use std::fmt;

use glassraft_base::{NodeId, RequestId};

use super::EventId;

/// An action is not possible. The world is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ActionError {
    /// The node does not exist.
    NoSuchNode(NodeId),
    /// The node is down.
    Down(NodeId),
    /// The node to crash is down already.
    AlreadyDown(NodeId),
    /// The node to restart is up already.
    AlreadyUp(NodeId),
    /// The node is paused.
    AlreadyPaused(NodeId),
    /// The node is not paused.
    NotPaused(NodeId),
    /// The node was removed from the cluster, and cannot start again.
    Removed(NodeId),
    /// The node has an empty disk, but its cluster knows a member with this identifier there.
    AlreadyBootstrapped { node: NodeId, member_id: u64 },
    /// The node that is to join exists already.
    AlreadyExists(NodeId),
    /// The node is not the leader.
    NotLeader(NodeId),
    /// The node knows no leader.
    NoLeader(NodeId),
    /// The node is not a voter.
    NotVoter(NodeId),
    /// The node is up.
    NotDown(NodeId),
    /// The node's disk is not empty.
    DiskNotEmpty(NodeId),
    /// The snapshot for the node is damaged.
    BadSnapshot(NodeId),
    /// A node has no link to itself.
    LinkToItself(NodeId),
    /// No message in flight was sent by this event.
    NoSuchMessage(EventId),
    /// The message is held: it can only be delivered, released or dropped.
    MessageHeld(EventId),
    /// The message is not held.
    MessageNotHeld(EventId),
    /// A value is not allowed.
    OutOfBounds {
        /// The meaning of the value.
        what: &'static str,
        /// The allowed values.
        allowed: &'static str,
    },
    /// The limit of client requests is reached.
    TooManyRequests(usize),
    /// No open request has this number.
    NoSuchRequest(RequestId),
    /// A link has reached its limit of messages in flight.
    TooManyMessages(usize),
    /// No client program with this number runs.
    NoSuchProgram(RequestId),
    /// The limit of client programs is reached.
    TooManyPrograms(usize),
    /// The cluster's system has no such action.
    NotSupported,
    /// No stream with this number is open.
    NoSuchStream(RequestId),
    /// The limit of streams at a node is reached.
    TooManyStreams(NodeId, usize),
    /// The limit of watchers or leases on a stream is reached.
    TooManyOnStream(RequestId, usize),
    /// The request is not of the kind of the stream.
    WrongStreamKind(RequestId),
    /// The limit of recorded actions is reached.
    TooManyActions(usize),
    /// The run has to stay small enough to be saved.
    TooLargeToSave,
}

/// Fails with `error` unless `ok` holds.
pub fn ensure(ok: bool, error: ActionError) -> Result<(), ActionError> {
    if ok { Ok(()) } else { Err(error) }
}

/// Fails unless `ok` holds, with an error that names the invalid value.
pub fn ensure_valid(
    ok: bool,
    what: &'static str,
    allowed: &'static str,
) -> Result<(), ActionError> {
    ensure(ok, ActionError::OutOfBounds { what, allowed })
}

impl fmt::Display for ActionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoSuchNode(node) => write!(f, "there is no node {node}"),
            Self::Down(node) => write!(f, "{node} is down"),
            Self::AlreadyDown(node) => write!(f, "{node} is already down"),
            Self::AlreadyUp(node) => write!(f, "{node} is already up"),
            Self::AlreadyPaused(node) => write!(f, "{node} is paused"),
            Self::NotPaused(node) => write!(f, "{node} is not paused"),
            Self::Removed(node) => write!(f, "{node} was removed from the cluster"),
            Self::AlreadyBootstrapped { node, member_id } => write!(
                f,
                "{node} cannot start: member {member_id:x} has already been bootstrapped. It has lost its \
                 data, so remove it with `etcdctl member remove' and add it again"
            ),
            Self::AlreadyExists(node) => write!(f, "node {node} already exists"),
            Self::NotLeader(node) => write!(f, "{node} is not the leader"),
            Self::NoLeader(node) => write!(f, "{node} does not know of a leader"),
            Self::NotVoter(node) => write!(f, "{node} has no vote"),
            Self::NotDown(node) => write!(f, "{node} is not down"),
            Self::DiskNotEmpty(node) => write!(f, "the disk of {node} is not empty"),
            Self::BadSnapshot(node) => write!(f, "the snapshot for {node} is damaged"),
            Self::LinkToItself(node) => write!(f, "there is no link from {node} to itself"),
            Self::NoSuchMessage(EventId(sent)) => {
                write!(f, "message {sent} is not in flight")
            }
            Self::MessageHeld(EventId(sent)) => write!(f, "message {sent} is being held"),
            Self::MessageNotHeld(EventId(sent)) => write!(f, "message {sent} is not being held"),
            Self::OutOfBounds { what, allowed } => write!(f, "{what} must be {allowed}"),
            Self::TooManyRequests(limit) => {
                write!(f, "too many requests are pending; the limit is {limit}")
            }
            Self::NoSuchRequest(RequestId(id)) => write!(f, "request {id} is not pending"),
            Self::TooManyMessages(limit) => {
                write!(f, "too many messages are in flight; the limit is {limit}")
            }
            Self::NoSuchProgram(RequestId(id)) => write!(f, "program {id} is not running"),
            Self::TooManyPrograms(limit) => {
                write!(
                    f,
                    "too many client programs are running; the limit is {limit}"
                )
            }
            Self::NotSupported => write!(f, "this system does not support that action"),
            Self::NoSuchStream(RequestId(id)) => write!(f, "stream {id} is not open"),
            Self::TooManyStreams(node, limit) => {
                write!(
                    f,
                    "too many streams are open at {node}; the limit is {limit}"
                )
            }
            Self::TooManyOnStream(RequestId(id), limit) => write!(
                f,
                "stream {id} has too many watchers or leases; the limit is {limit}"
            ),
            Self::WrongStreamKind(RequestId(id)) => {
                write!(f, "stream {id} is a different kind of stream")
            }
            Self::TooManyActions(limit) => {
                write!(f, "the run has reached the limit of {limit} actions")
            }
            Self::TooLargeToSave => f.write_str("the run would become too large to be saved"),
        }
    }
}

impl std::error::Error for ActionError {}
