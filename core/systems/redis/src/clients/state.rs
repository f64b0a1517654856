//! The state of all clients.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;

use crate::address::Process;
use crate::reply::Reply;
use glassraft_base::{Micros, NodeId, RequestId};

use super::options::Options;

/// The clients of the workload, by the number of their connection.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    pub(super) workers: BTreeMap<RequestId, Worker>,
}

/// What a client does at a later time.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// The client's connection is closed at the server.
    Disconnect(RequestId),
    /// The client reads the next line that was typed while a command ran.
    ReadTyped(RequestId),
    /// The client tries to send its command again.
    Retry(RequestId),
    /// The client gives up its command with this number.
    Deadline(RequestId, u32),
}

/// A running `redis-cli`.
#[derive(Clone, Debug)]
pub(crate) struct Cli {
    pub(super) options: Options,
    /// The command that has no reply yet, and when it was sent.
    pub(super) waits_for: Option<(String, Micros)>,
    pub(super) is_subscribed: bool,
    pub(super) is_in_transaction: bool,
    /// The lines that the user has typed while a command ran.
    pub(super) typed: VecDeque<Vec<String>>,
}

/// What a `redis-cli` hears on its connection.
#[derive(Clone, Debug)]
pub(crate) enum Heard {
    /// The reply to the client's command.
    Reply(Reply),
    /// A message that the client has subscribed to.
    Message(Reply),
    /// The end of the client's connection.
    Closed,
}

/// A client of the workload.
#[derive(Clone, Debug)]
pub(super) struct Worker {
    pub(super) number: u32,
    /// The number of the client's commands.
    pub(super) commands: u32,
    /// The command that the client wants a reply to.
    pub(super) command: Option<Vec<String>>,
    /// The server that has the command.
    pub(super) sent_to: Option<NodeId>,
}

/// What a client sends to its node.
#[derive(Clone, Debug)]
pub(crate) enum ToNode {
    /// A command for one of the programs.
    Command(RequestId, Process, Vec<Bytes>),
    /// The client has disconnected.
    Disconnect(RequestId),
    /// The server starts again after a client has shut it down.
    StartServer,
}
