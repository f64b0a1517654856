//! What nodes send to each other.

use std::rc::Rc;

use raft::eraftpb::Message as RaftMessage;

use glassraft_base::{NodeId, RequestId};
use glassraft_world::{MessageKind, Packet, SystemKind};

use super::call::Call;
use super::http::Response;
use super::snapshot::Snapshot;

/// A message between two agents.
#[derive(Clone, Debug, Default)]
pub(crate) struct Message(pub(super) Body);

#[derive(Clone, Debug, Default)]
pub(super) enum Body {
    /// The connections to the sender are closed: its server has stopped, or their link was full.
    #[default]
    Closed,
    /// A message of the Raft library. One with a snapshot carries the state.
    Raft(Box<RaftMessage>, Option<Rc<Snapshot>>),
    /// A server passes a call on to the leader.
    Call {
        id: u64,
        /// The client program for which the server calls. Only the simulation knows it, so it takes no room.
        program: Option<RequestId>,
        call: Box<Call>,
    },
    /// The leader's response to a `Call`.
    Response { id: u64, response: Box<Response> },
    /// The machine has refused the connection, so the call has not arrived.
    Refused { id: u64 },
    /// Gossip about the agents.
    Gossip(Gossip),
}

/// The gossip of the agents (`memberlist`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gossip {
    /// An agent probes another. An indirect probe comes through a third agent.
    Ping { sequence: u64, origin: NodeId },
    /// An agent asks a third one to probe for it.
    PingRequest { sequence: u64, target: NodeId },
    /// The response to a probe of `origin`.
    Ack { sequence: u64, origin: NodeId },
    /// An agent spreads what it thinks of another.
    Rumor(Rumor),
    /// An agent joins, and asks what the other thinks of it.
    Join,
}

/// What an agent thinks of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Rumor {
    pub(super) about: NodeId,
    pub(super) liveness: Liveness,
    /// Orders the rumors about a node. Only the node itself increases the number.
    pub(super) incarnation: u64,
}

/// Whether an agent lives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Liveness {
    /// The agent answers.
    #[default]
    Alive,
    /// The agent has not answered a probe.
    Suspect,
    /// The agent has not refuted the suspicion in time.
    Failed,
}

/// The names of messages. Their order is that of the labels, so a new one goes to the end.
pub(super) const NAMES: &[&str] = &[
    "connection closed",
    "RPC",
    "RPC answer",
    "connection refused",
    "ping",
    "indirect ping",
    "ack",
    "gossip",
    "join",
];

/// The label of the message with this name.
const fn label(name: &str) -> u8 {
    SystemKind::Consul.label_of(name, NAMES)
}

impl glassraft_world::Message for Message {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        let (label, kind) = match &self.0 {
            Body::Raft(message, _) => {
                return glassraft_world::Message::packet(&**message, from, to);
            }
            Body::Closed => (
                const { label("connection closed") },
                MessageKind::HeartbeatResponse,
            ),
            Body::Call { .. } => (const { label("RPC") }, MessageKind::Proposal),
            Body::Response { .. } => (
                const { label("RPC answer") },
                MessageKind::ReadIndexResponse,
            ),
            Body::Refused { .. } => (
                const { label("connection refused") },
                MessageKind::ReadIndexResponse,
            ),
            Body::Gossip(gossip) => match gossip {
                Gossip::Ping { .. } => (const { label("ping") }, MessageKind::Heartbeat),
                Gossip::PingRequest { .. } => {
                    (const { label("indirect ping") }, MessageKind::Heartbeat)
                }
                Gossip::Ack { .. } => (const { label("ack") }, MessageKind::HeartbeatResponse),
                Gossip::Rumor(_) => (const { label("gossip") }, MessageKind::Heartbeat),
                Gossip::Join => (const { label("join") }, MessageKind::Heartbeat),
            },
        };
        Packet {
            kind,
            from,
            to,
            reject: false,
            term: 0,
            index: 0,
            log_term: 0,
            commit: 0,
            entries: 0,
            label,
        }
    }

    fn in_full(&self, packet: Packet) -> Option<glassraft_world::RaftMessage> {
        match &self.0 {
            Body::Raft(message, _) => glassraft_world::Message::in_full(&**message, packet),
            _ => None,
        }
    }

    fn size(&self) -> u64 {
        match &self.0 {
            // An estimate: keys and values are a few dozen bytes each.
            Body::Raft(_, Some(snapshot)) => 1_000 + 100 * snapshot.state.keys.len() as u64,
            Body::Raft(message, None) => glassraft_world::Message::size(&**message),
            Body::Response { response, .. } => 100 + response.body.len() as u64,
            Body::Gossip(_) => 50,
            _ => 200,
        }
    }

    fn closing(&self) -> Option<Self> {
        Some(Self(Body::Closed))
    }

    /// Gossip goes over UDP, which refuses nothing.
    fn refusal(&self) -> Option<Self> {
        match &self.0 {
            Body::Call { id, .. } => Some(Self(Body::Refused { id: *id })),
            Body::Raft(..) => Some(Self(Body::Closed)),
            Body::Closed | Body::Response { .. } | Body::Refused { .. } | Body::Gossip(_) => None,
        }
    }
}
