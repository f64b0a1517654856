//! What nodes send to each other.

use std::rc::Rc;

use bytes::Bytes;

use glassraft_base::NodeId;
use glassraft_world::{MessageKind, Packet, SystemKind};

use super::address::Process;
use super::data::Keyspace;
use super::long_id::LongId;

/// A command with its arguments.
pub(super) type CommandLine = Rc<[Bytes]>;

/// A message between two programs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Message {
    pub(super) from: Process,
    pub(super) to: Process,
    pub(super) body: Body,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Body {
    /// The connection is closed, or was refused.
    #[default]
    Closed,
    /// A replica connects (`PING`).
    Connect,
    /// The primary takes the connection.
    Connected,
    /// A replica asks for what it has missed since an offset (`PSYNC`).
    Sync { history: LongId, from: u64 },
    /// The primary continues the replica's history (`+CONTINUE`).
    Continue { history: LongId, epoch: u64 },
    /// The primary sends all of its data (`+FULLRESYNC`).
    FullSync(Box<FullSync>),
    /// Commands, after this offset.
    Stream {
        after: u64,
        commands: Vec<CommandLine>,
    },
    /// How far a replica has come (`REPLCONF ACK`).
    Ack { offset: u64 },
    /// A sentinel asks whether the program is alive.
    Ping,
    /// The reply to `Ping`.
    Pong,
    /// A sentinel asks a server about its role (`INFO`).
    Info,
    /// The reply to `Info`.
    Report(Box<Report>),
    /// A sentinel publishes what it knows at a server (`PUBLISH __sentinel__:hello`).
    Hello(Hello),
    /// The server passes a sentinel's hello on to the other sentinels.
    HelloFrom(Hello),
    /// A sentinel asks another whether the primary is down, and for its vote
    /// (`SENTINEL is-master-down-by-addr`).
    AskVote {
        epoch: u64,
        candidate: Option<NodeId>,
    },
    /// The reply to `AskVote`.
    Vote(Vote),
    /// A sentinel orders a server to follow another, or none (`REPLICAOF`).
    ReplicaOf { primary: Option<NodeId>, epoch: u64 },
}

/// All data of a primary.
#[derive(Clone, Debug)]
pub(super) struct FullSync {
    pub(super) history: LongId,
    pub(super) offset: u64,
    pub(super) data: Keyspace,
    /// The number of writes so far, for frames.
    pub(super) writes: u64,
    pub(super) epoch: u64,
}

/// What a server says about itself.
#[derive(Clone, Debug)]
pub(super) struct Report {
    pub(super) run_id: LongId,
    /// The primary that the server follows; `None` for a primary.
    pub(super) primary: Option<NodeId>,
    /// Whether the server is connected to its primary.
    pub(super) is_link_up: bool,
    /// For how long the server has been disconnected from its primary, in ms.
    pub(super) link_down_ms: u64,
    pub(super) priority: u32,
    pub(super) offset: u64,
}

/// What a sentinel tells all others.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hello {
    pub(super) sentinel: NodeId,
    pub(super) epoch: u64,
    pub(super) primary: NodeId,
    pub(super) primary_epoch: u64,
}

/// What a sentinel thinks of the primary, and for whom it has voted.
#[derive(Clone, Copy, Debug)]
pub(super) struct Vote {
    pub(super) is_primary_down: bool,
    pub(super) leader: Option<NodeId>,
    pub(super) leader_epoch: u64,
}

/// The names of messages. Their order is that of the labels, so a new one goes to the end.
pub(super) const NAMES: &[&str] = &[
    "CLOSED",
    "PING (replica)",
    "PONG (primary)",
    "PSYNC",
    "CONTINUE",
    "FULLRESYNC",
    "stream",
    "REPLCONF ACK",
    "PING",
    "PONG",
    "INFO",
    "INFO answer",
    "PUBLISH hello",
    "hello",
    "is-master-down",
    "vote",
    "REPLICAOF",
];

/// The label of the message with this name.
const fn label(name: &str) -> u8 {
    SystemKind::Redis.label_of(name, NAMES)
}

impl Message {
    /// Whether the message is a part of the stream that changes the data. Most parts only carry pings and the sentinels' greetings.
    pub(super) fn has_write(&self) -> bool {
        let is_write = |line: &CommandLine| {
            !["PING", "PUBLISH", "REPLCONF"]
                .iter()
                .any(|name| line[0].eq_ignore_ascii_case(name.as_bytes()))
        };
        matches!(&self.body, Body::Stream { commands, .. } if commands.iter().any(is_write))
    }

    fn label_and_kind(&self) -> (u8, MessageKind) {
        match &self.body {
            Body::Closed => (const { label("CLOSED") }, MessageKind::Heartbeat),
            Body::Connect => (const { label("PING (replica)") }, MessageKind::ReadIndex),
            Body::Connected => (
                const { label("PONG (primary)") },
                MessageKind::ReadIndexResponse,
            ),
            Body::Sync { .. } => (const { label("PSYNC") }, MessageKind::ReadIndex),
            Body::Continue { .. } => (const { label("CONTINUE") }, MessageKind::ReadIndexResponse),
            Body::FullSync(_) => (const { label("FULLRESYNC") }, MessageKind::Snapshot),
            Body::Stream { .. } => (const { label("stream") }, MessageKind::Append),
            Body::Ack { .. } => (const { label("REPLCONF ACK") }, MessageKind::AppendResponse),
            Body::Ping => (const { label("PING") }, MessageKind::Heartbeat),
            Body::Pong => (const { label("PONG") }, MessageKind::HeartbeatResponse),
            Body::Info => (const { label("INFO") }, MessageKind::Heartbeat),
            Body::Report(_) => (
                const { label("INFO answer") },
                MessageKind::HeartbeatResponse,
            ),
            Body::Hello(_) => (const { label("PUBLISH hello") }, MessageKind::Heartbeat),
            Body::HelloFrom(_) => (const { label("hello") }, MessageKind::Heartbeat),
            Body::AskVote { .. } => (const { label("is-master-down") }, MessageKind::VoteRequest),
            Body::Vote(_) => (const { label("vote") }, MessageKind::VoteResponse),
            Body::ReplicaOf { .. } => (const { label("REPLICAOF") }, MessageKind::TimeoutNow),
        }
    }

    /// The epoch, the offset and the number of commands that a packet shows.
    fn numbers(&self) -> (u64, u64, usize) {
        match &self.body {
            Body::Sync { from, .. } => (0, *from, 0),
            Body::Stream { after, commands } => (0, *after, commands.len()),
            Body::Ack { offset } => (0, *offset, 0),
            Body::FullSync(sync) => (sync.epoch, sync.offset, 0),
            Body::Hello(hello) | Body::HelloFrom(hello) => (hello.epoch, 0, 0),
            Body::Vote(vote) => (vote.leader_epoch, 0, 0),
            Body::Continue { epoch, .. }
            | Body::AskVote { epoch, .. }
            | Body::ReplicaOf { epoch, .. } => (*epoch, 0, 0),
            Body::Closed
            | Body::Connect
            | Body::Connected
            | Body::Ping
            | Body::Pong
            | Body::Info
            | Body::Report(_) => (0, 0, 0),
        }
    }
}

impl glassraft_world::Message for Message {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        let (label, kind) = self.label_and_kind();
        let (epoch, offset, commands) = self.numbers();
        let narrow = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        Packet {
            kind,
            from,
            to,
            reject: false,
            term: narrow(epoch),
            index: narrow(offset),
            log_term: 0,
            commit: 0,
            entries: u16::try_from(commands).unwrap_or(u16::MAX),
            label,
        }
    }

    fn size(&self) -> u64 {
        match &self.body {
            Body::Stream { commands, .. } => commands.iter().map(|line| encoded_len(line)).sum(),
            // An estimate: keys and values are a few dozen bytes each.
            Body::FullSync(sync) => 100 + 50 * sync.data.len() as u64,
            _ => 100,
        }
    }

    /// All programs of two nodes share one connection here, but only the servers' replication is a stream. Sentinels keep
    /// repeating what they ask and announce.
    fn closing(&self) -> Option<Self> {
        Some(Self {
            from: Process::Server,
            to: Process::Server,
            body: Body::Closed,
        })
    }

    fn refusal(&self) -> Option<Self> {
        let is_closed = matches!(self.body, Body::Closed);
        (!is_closed).then_some(Self {
            from: self.to,
            to: self.from,
            body: Body::Closed,
        })
    }
}

/// The length of a command on the network, by which offsets count.
pub(super) fn encoded_len(command: &[Bytes]) -> u64 {
    let header = |count: usize| 3 + count.to_string().len();
    let arguments = command
        .iter()
        .map(|argument| header(argument.len()) + argument.len() + 2);
    (header(command.len()) + arguments.sum::<usize>()) as u64
}
