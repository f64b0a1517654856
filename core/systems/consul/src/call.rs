//! Calls to a server, which one server may pass on to another.

use std::rc::Rc;

use glassraft_base::RequestId;

use super::state::{CheckStatus, Command};

/// A call of a client: the number of its program, and that of the call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId {
    pub program: RequestId,
    /// Counts the calls of the program.
    pub number: u32,
}

/// A call to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Call {
    /// A change of the state.
    Write(Command),
    /// The renewal of a session.
    Renew(Rc<str>),
    /// A read.
    Read(Read),
}

/// A read, which may wait for a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Read {
    pub(super) query: Query,
    pub(super) mode: Mode,
    /// For a blocking query, the index that the response has to exceed.
    pub(super) after: u64,
    /// How long a blocking query waits for a change, in ms.
    pub(super) wait_ms: u64,
}

/// The consistency mode of a read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Mode {
    /// The leader answers from its own state. It trusts its lease.
    #[default]
    Default,
    /// The leader asks a majority whether it still leads.
    Consistent,
    /// Any server answers from its own state.
    Stale,
}

/// What a read asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Query {
    Key {
        key: String,
        /// Whether the response is the value alone.
        is_raw: bool,
    },
    /// The keys with a prefix.
    Tree(String),
    /// The names of the keys with a prefix, up to the next separator.
    KeyNames {
        prefix: String,
        separator: String,
    },
    Session(String),
    /// The sessions of a node, or of all.
    Sessions(Option<String>),
    Nodes,
    /// A node with its services.
    Node(String),
    Services,
    /// The checks of a service.
    ServiceChecks(String),
    /// The instances of a service with their checks.
    Health {
        service: String,
        is_passing: bool,
        /// The tag that the instances must have.
        tag: Option<String>,
    },
    NodeHealth(String),
    /// The checks in a state, or all.
    Checks(Option<CheckStatus>),
    /// The servers, and which of them leads.
    Peers,
}
