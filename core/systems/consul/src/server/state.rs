//! The state of a running server. A crash loses all of it but the log and the agent's files.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use crate::agent::Agent;
use crate::call::{Call, CallId, Read};
use crate::configurations::Configurations;
use crate::gossip::Membership;
use crate::message::Body;
use crate::snapshot::Snapshot;
use crate::state::{Command, State};
use glassraft_base::{Behaviour, NodeId, RequestId, Role};
use glassraft_world::Deadlines;

use super::lease::Lease;
use super::raft_node::RaftNode;

#[derive(Clone)]
pub(crate) struct Server {
    pub(crate) node: NodeId,
    pub(crate) nodes: u8,
    /// Seeds the identifiers of the nodes.
    pub(crate) seed: u64,
    pub(crate) behaviour: Behaviour,
    pub(crate) raft: RaftNode,
    pub(crate) state: State,
    pub(crate) configurations: Configurations,
    /// When the next round of Autopilot is due.
    pub(crate) autopilot_at_ms: u64,
    pub(crate) reported: Reported,
    /// The committed index that the server knew when it started.
    pub(crate) first_commit: u64,
    /// When the timer of a follower or candidate fires.
    pub(crate) election_at_ms: u64,
    /// When the server last heard from a leader; `None` before that.
    pub(crate) last_contact_ms: Option<u64>,
    /// The snapshot that came with the message that is being handled.
    pub(crate) received: Option<Rc<Snapshot>>,
    /// The last index of the newest snapshot, durable or not.
    pub(crate) snapshot_index: u64,
    /// The keys that cannot be locked yet, and until when.
    pub(crate) lock_delays: BTreeMap<Rc<str>, u64>,
    /// What only a leader knows; `None` unless the server leads.
    pub(crate) leadership: Option<Leadership>,
    /// A server that has refused a connection and has not been heard since.
    pub(crate) unreachable: Option<NodeId>,
    pub(crate) calls: Calls,
    pub(crate) membership: Membership,
    pub(crate) agent: Agent,
    pub(crate) last_input_ms: u64,
    /// After a pause of the process: when its Raft loop continues.
    pub(crate) raft_resumes_at_ms: Option<u64>,
    /// The messages that wait until the Raft loop continues.
    pub(crate) inbox: Vec<(NodeId, Body)>,
}

/// What the last events have told.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reported {
    pub(crate) role: Role,
    pub(crate) term: u64,
    pub(crate) leader: Option<NodeId>,
    pub(crate) vote: Option<NodeId>,
    pub(crate) commit: u64,
}

/// The calls that have no response yet. Those that a leader executes are in [`Leadership`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Calls {
    /// The calls that wait for a leader.
    pub(crate) held: Vec<HeldCall>,
    /// The calls that were forwarded to another server, by number.
    pub(crate) forwarded: BTreeMap<u64, ForwardedCall>,
    /// The number of the last call that was passed on.
    pub(crate) sent: u64,
    /// The latest calls from other servers, kept to detect duplicates. A connection delivers nothing twice, but a user can
    /// duplicate a message.
    pub(crate) received: BTreeSet<(u64, NodeId)>,
    /// The blocking queries that wait for a change.
    pub(crate) blocked: Vec<OpenRead>,
}

/// What only a leader knows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Leadership {
    /// Whether the leader has applied the first entry of its term.
    pub(crate) is_ready: bool,
    pub(crate) heartbeat_at_ms: u64,
    pub(crate) lease: Lease,
    /// Since when each healthy non-voter has been healthy.
    pub(crate) healthy_since_ms: BTreeMap<NodeId, u64>,
    /// What is left of Autopilot's last round, with at most one change for each server.
    pub(crate) planned_changes: VecDeque<(NodeId, ServerChange)>,
    /// When each session with a TTL ends, unless it is renewed.
    pub(crate) sessions: Deadlines<Rc<str>>,
    /// The writes that are not committed, by index.
    pub(crate) writes: BTreeMap<u64, Caller>,
    /// How many times the leader has checked that it still leads.
    pub(crate) checks: u64,
    /// The reads that wait until the leader has confirmed that it still leads.
    pub(crate) unchecked: BTreeMap<u64, OpenRead>,
}

/// What a new configuration does to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ServerChange {
    Remove,
    /// Adds the server as a non-voter.
    Add,
    Promote,
}

/// Who gets the response to a call.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Caller {
    /// A client of the node.
    Client(CallId),
    /// Another server, with its number for the call, and the client program for which it calls.
    Server(NodeId, u64, Option<RequestId>),
    /// The node's own agent, which writes a service to the catalog. A client may wait for that.
    Agent {
        service: String,
        command: Box<Command>,
        client: Option<CallId>,
    },
    /// The leader itself: it keeps the catalog's entry of a node.
    Reconciler(NodeId),
    /// The leader itself: it ends a session.
    SessionTimer,
}

impl Caller {
    /// The client program on whose behalf the call is made.
    pub(crate) fn program(&self) -> Option<RequestId> {
        match self {
            Self::Client(call) => Some(call.program),
            Self::Server(.., program) => *program,
            Self::Agent { client, .. } => client.map(|call| call.program),
            Self::Reconciler(_) | Self::SessionTimer => None,
        }
    }
}

/// A call that waits for a leader.
#[derive(Clone, Debug)]
pub(crate) struct HeldCall {
    pub(crate) caller: Caller,
    pub(crate) call: Call,
    pub(crate) until_ms: u64,
}

/// A call that another server has.
#[derive(Clone, Debug)]
pub(crate) struct ForwardedCall {
    pub(crate) to: NodeId,
    pub(crate) caller: Caller,
    pub(crate) call: Call,
    /// Until when the call may wait for another leader.
    pub(crate) hold_until_ms: u64,
    /// When the call is given up.
    pub(crate) until_ms: u64,
    /// Whether the connection is closed. The call was lost, unless the machine says that it has refused it.
    pub(crate) is_closed: bool,
}

/// A read with its caller.
#[derive(Clone, Debug)]
pub(crate) struct OpenRead {
    pub(crate) caller: Caller,
    pub(crate) read: Read,
    /// Until when a blocking query waits.
    pub(crate) until_ms: u64,
}

impl Server {
    pub(crate) fn is_leader(&self) -> bool {
        self.leadership.is_some()
    }

    pub(crate) fn open_calls(&self) -> usize {
        let leadership = self.leadership.as_ref();
        let leading = leadership.map_or(0, |leadership| {
            leadership.writes.len() + leadership.unchecked.len()
        });
        self.calls.held.len() + self.calls.forwarded.len() + self.calls.blocked.len() + leading
    }
}
