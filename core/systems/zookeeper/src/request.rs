//! What clients ask their server, and what they hear.

use std::collections::BTreeSet;

use bytes::Bytes;

use glassraft_base::RequestId;

use super::ids::{SessionId, Zxid};
use super::tree::{Path, Stat};

/// Why a request was refused or has no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorCode {
    /// The node does not exist, or its parent.
    NoNode,
    /// The node exists.
    NodeExists,
    /// The node has children.
    NotEmpty,
    /// The data has another version than the client expects.
    BadVersion,
    /// The parent is ephemeral.
    NoChildrenForEphemerals,
    /// The node belongs to the server and cannot be deleted.
    BadArguments,
    /// Clients may not change the node.
    NoAuth,
    /// The session does not exist any more.
    SessionExpired,
    /// The server lacks this function, or it is switched off.
    Unimplemented,
    /// The ensemble cannot be changed.
    ReconfigDisabled,
    /// There is no such watch.
    NoWatcher,
    /// The connection broke before the response.
    ConnectionLoss,
    /// The client has given up.
    RequestTimeout,
    /// An operation of a multi was undone, because a later one failed.
    RolledBack,
    /// An operation of a multi was not tried, because an earlier one failed.
    RuntimeInconsistency,
}

/// How a new node is meant to live. [`Lifetime`](super::tree::Lifetime) names the session, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CreateMode {
    Persistent,
    Ephemeral,
    Container,
    /// A node that is deleted after some time. The sample configuration refuses it.
    Ttl,
}

/// A request that the leader turns into a change.
#[derive(Clone, Debug)]
pub(super) enum Write {
    Create {
        path: Path,
        data: Option<Bytes>,
        mode: CreateMode,
        is_sequential: bool,
    },
    Delete {
        path: Path,
        version: Option<u32>,
    },
    SetData {
        path: Path,
        data: Option<Bytes>,
        version: Option<u32>,
    },
    Check {
        path: Path,
        version: Option<u32>,
    },
    /// Performs all of these writes, or none.
    Multi(Vec<Write>),
    Reconfigure,
    /// Opens a session with this timeout in ms.
    CreateSession(u64),
    CloseSession,
    /// Deletes a container that has lost its last child.
    DeleteContainer(Path),
}

/// A request that a server answers from its own copy.
#[derive(Clone, Debug)]
pub(super) enum Read {
    Data(Path),
    Exists(Path),
    Children(Path),
    /// The paths of a node and of all below it.
    Descendants(Path),
    /// The ephemeral nodes of the session whose paths begin like this.
    Ephemerals(Path),
}

/// How a watch of `addWatch` reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WatchMode {
    /// The usual watch, which reports once.
    Once,
    /// The watch reports each change of the node and of its list of children.
    Persistent,
    /// The watch reports each change of the node and of all below it.
    Recursive,
}

/// Any request of a session.
#[derive(Clone, Debug)]
pub(super) enum Request {
    Write(Write),
    /// A read that may set a watch.
    Read(Read, bool),
    /// Waits until the server is as new as the leader is now.
    Sync,
    AddWatch(Path, WatchMode),
    RemoveWatches(Path),
}

/// The response to a request that succeeded.
#[derive(Clone, Debug)]
pub(crate) enum Response {
    Done,
    Created(Path),
    Data(Option<Bytes>, Stat),
    Stat(Stat),
    Children(Vec<Path>, Stat),
    Paths(Vec<Path>),
    /// The results of a multi.
    Multi(Vec<Result<Response, ErrorCode>>),
}

/// What a watch reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WatchEvent {
    /// The node was created.
    NodeCreated,
    /// The node was deleted.
    NodeDeleted,
    /// The data of the node has changed.
    NodeDataChanged,
    /// A child was created or deleted.
    NodeChildrenChanged,
}

/// A connection of a client. Each attempt to connect has a number of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Socket {
    /// The number of the client program.
    pub client: RequestId,
    /// The number of the attempt.
    pub attempt: u32,
}

/// All watches of a client. It names them to each new server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WatchList {
    /// The watches on the data of nodes.
    pub(super) data: BTreeSet<Path>,
    /// The watches on nodes that did not exist.
    pub(super) exists: BTreeSet<Path>,
    /// The watches on lists of children.
    pub(super) children: BTreeSet<Path>,
    /// The watches that were set with `addWatch`.
    pub(super) lasting: BTreeSet<(Path, WatchMode)>,
}

/// What a client sends to a server.
#[derive(Clone, Debug)]
pub(super) enum FromClient {
    /// Opens a session, or continues one. `seen` is the newest change that the client knows.
    Connect {
        session: Option<SessionId>,
        timeout_ms: u64,
        seen: Zxid,
    },
    Request {
        xid: u64,
        request: Request,
    },
    /// Names the watches after a change of server.
    SetWatches {
        watches: Box<WatchList>,
        seen: Zxid,
    },
    Ping,
    /// The connection is closed.
    Disconnect,
    /// A four-letter word, on a connection without a session.
    Word(String),
}

/// What a server sends to a client.
#[derive(Clone, Debug)]
pub(crate) enum ToClient {
    /// The session is open.
    Connected {
        session: SessionId,
        timeout_ms: u64,
    },
    /// The session does not exist any more.
    Expired,
    /// The connection is closed.
    Closed,
    Pong,
    Response {
        xid: u64,
        /// The newest change at the server.
        zxid: Zxid,
        result: Result<Response, ErrorCode>,
    },
    Event(WatchEvent, Path),
    /// The response to a four-letter word.
    Text(String),
}
