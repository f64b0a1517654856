//! What servers send to each other.

use std::rc::Rc;

use glassraft_base::{NodeId, RequestId};
use glassraft_world::{MessageKind, Packet, SystemKind};

use super::ids::{SessionId, Zxid};
use super::request::Write;
use super::tree::{Change, DataTree};

/// The connection for elections. It is there while both servers run.
pub(super) const ELECTION: u32 = 0;

/// A message between two servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Message {
    /// [`ELECTION`], or the number that a follower has given to its connection to the leader.
    pub(super) connection: u32,
    pub(super) body: Body,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Body {
    /// The connection is closed, or was refused. On [`ELECTION`]: the server has stopped.
    #[default]
    Closed,
    /// The vote of a server.
    Notification(Notification),
    /// A follower tells the newest epoch that it has accepted.
    FollowerInfo {
        accepted_epoch: u64,
    },
    /// The leader tells the new epoch.
    LeaderInfo {
        epoch: u64,
    },
    /// The follower accepts the new epoch, and tells its history.
    AckEpoch {
        epoch: u64,
        zxid: Zxid,
    },
    /// The leader sends what the follower lacks (`DIFF`, `TRUNC` or `SNAP`, then `NEWLEADER`).
    Synchronize(Box<Synchronization>),
    /// The follower has the leader's history on its disk.
    AckNewLeader,
    /// The follower may serve clients.
    UpToDate,
    Proposal(Rc<Change>),
    /// The change is on the follower's disk.
    Ack {
        zxid: Zxid,
    },
    Commit {
        zxid: Zxid,
    },
    /// A follower passes on a client's request.
    Request(Box<Forwarded>),
    /// A follower asks to be told when it has everything that the leader has proposed so far.
    Sync {
        session: SessionId,
        xid: u64,
    },
    /// The leader's response to `Sync`.
    Synced {
        session: SessionId,
        xid: u64,
    },
    /// A follower asks whether a session is open, and keeps it open.
    Revalidate(SessionId),
    /// The leader's response to `Revalidate`.
    Revalidated {
        session: SessionId,
        is_open: bool,
    },
    Ping,
    /// The response to `Ping`, with the sessions that the follower has heard from.
    Pong(Vec<SessionId>),
}

/// The state of a server in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Looking,
    Following,
    Leading,
}

/// A vote. The greatest wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Vote {
    /// The epoch of the candidate's history.
    pub(super) epoch: u64,
    /// The candidate's last change.
    pub(super) zxid: Zxid,
    pub(super) leader: NodeId,
}

/// What a server says about its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Notification {
    pub(super) role: Role,
    pub(super) round: u64,
    pub(super) vote: Vote,
}

/// How a follower is brought up to date.
#[derive(Clone, Debug)]
pub(super) enum Start {
    /// The follower keeps its history.
    Diff,
    /// The follower forgets what comes after this change.
    Trunc(Zxid),
    /// The follower takes over the leader's whole tree.
    Snap(DataTree),
}

/// What a follower needs to be as new as its leader.
#[derive(Clone, Debug)]
pub(super) struct Synchronization {
    pub(super) start: Start,
    /// The changes that follow.
    pub(super) changes: Vec<Rc<Change>>,
    /// The change up to which the leader has brought the follower, for the log.
    pub(super) zxid: Zxid,
    /// The epoch of the leader.
    pub(super) epoch: u64,
}

/// A client's request on its way to the leader.
#[derive(Clone, Debug)]
pub(super) struct Forwarded {
    pub(super) session: SessionId,
    pub(super) xid: u64,
    /// The client program, which only the simulation knows.
    pub(super) client: RequestId,
    pub(super) write: Write,
}

/// The names of messages. Their order is that of the labels, so a new one goes to the end.
pub(super) const NAMES: &[&str] = &[
    "CLOSED",
    "notification",
    "FOLLOWERINFO",
    "LEADERINFO",
    "ACKEPOCH",
    "DIFF",
    "TRUNC",
    "SNAP",
    "ACK NEWLEADER",
    "UPTODATE",
    "PROPOSAL",
    "ACK",
    "COMMIT",
    "REQUEST",
    "SYNC",
    "SYNC answer",
    "REVALIDATE",
    "REVALIDATE answer",
    "PING",
    "PING answer",
];

/// The label of the message with this name.
const fn label(name: &str) -> u8 {
    SystemKind::ZooKeeper.label_of(name, NAMES)
}

impl Message {
    /// The change that the message proposes, acknowledges or commits.
    pub(super) fn change(&self) -> Option<Zxid> {
        matches!(
            self.body,
            Body::Proposal(_) | Body::Ack { .. } | Body::Commit { .. }
        )
        .then(|| self.numbers().0)
    }

    fn label_and_kind(&self) -> (u8, MessageKind) {
        match &self.body {
            Body::Closed => (const { label("CLOSED") }, MessageKind::Heartbeat),
            Body::Notification(said) => {
                let kind = match said.role {
                    Role::Looking => MessageKind::VoteRequest,
                    Role::Following | Role::Leading => MessageKind::VoteResponse,
                };
                (const { label("notification") }, kind)
            }
            Body::FollowerInfo { .. } => (const { label("FOLLOWERINFO") }, MessageKind::ReadIndex),
            Body::LeaderInfo { .. } => (
                const { label("LEADERINFO") },
                MessageKind::ReadIndexResponse,
            ),
            Body::AckEpoch { .. } => (const { label("ACKEPOCH") }, MessageKind::ReadIndexResponse),
            Body::Synchronize(sync) => match sync.start {
                Start::Diff => (const { label("DIFF") }, MessageKind::Append),
                Start::Trunc(_) => (const { label("TRUNC") }, MessageKind::Append),
                Start::Snap(_) => (const { label("SNAP") }, MessageKind::Snapshot),
            },
            Body::AckNewLeader => (
                const { label("ACK NEWLEADER") },
                MessageKind::AppendResponse,
            ),
            Body::UpToDate => (const { label("UPTODATE") }, MessageKind::Heartbeat),
            Body::Proposal(_) => (const { label("PROPOSAL") }, MessageKind::Append),
            Body::Ack { .. } => (const { label("ACK") }, MessageKind::AppendResponse),
            Body::Commit { .. } => (const { label("COMMIT") }, MessageKind::Append),
            Body::Request(_) => (const { label("REQUEST") }, MessageKind::Proposal),
            Body::Sync { .. } => (const { label("SYNC") }, MessageKind::ReadIndex),
            Body::Synced { .. } => (
                const { label("SYNC answer") },
                MessageKind::ReadIndexResponse,
            ),
            Body::Revalidate(_) => (const { label("REVALIDATE") }, MessageKind::LeaseRequest),
            Body::Revalidated { .. } => (
                const { label("REVALIDATE answer") },
                MessageKind::LeaseResponse,
            ),
            Body::Ping => (const { label("PING") }, MessageKind::Heartbeat),
            Body::Pong(_) => (
                const { label("PING answer") },
                MessageKind::HeartbeatResponse,
            ),
        }
    }

    /// The change and the number of changes that a packet shows.
    fn numbers(&self) -> (Zxid, usize) {
        match &self.body {
            Body::Notification(said) => (said.vote.zxid, 0),
            Body::FollowerInfo {
                accepted_epoch: epoch,
            }
            | Body::LeaderInfo { epoch } => (Zxid::start_of(*epoch), 0),
            Body::AckEpoch { zxid, .. } | Body::Ack { zxid } | Body::Commit { zxid } => (*zxid, 0),
            Body::Synchronize(sync) => (sync.zxid, sync.changes.len()),
            Body::Proposal(change) => (change.zxid, 1),
            Body::Request(_) => (Zxid::default(), 1),
            _ => (Zxid::default(), 0),
        }
    }
}

impl glassraft_world::Message for Message {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        let (label, kind) = self.label_and_kind();
        let (zxid, changes) = self.numbers();
        let narrow = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        Packet {
            kind,
            from,
            to,
            reject: false,
            term: narrow(zxid.epoch()),
            index: narrow(zxid.counter()),
            log_term: 0,
            commit: 0,
            entries: u16::try_from(changes).unwrap_or(u16::MAX),
            label,
        }
    }

    fn size(&self) -> u64 {
        match &self.body {
            Body::Proposal(change) => change.size(),
            Body::Synchronize(sync) => {
                let changes = sync.changes.iter().map(|change| change.size());
                // An estimate: nodes are about a hundred bytes each.
                let nodes = match &sync.start {
                    Start::Snap(tree) => 100 * tree.len() as u64,
                    Start::Diff | Start::Trunc(_) => 0,
                };
                100 + changes.sum::<u64>() + nodes
            }
            _ => 100,
        }
    }

    fn connection(&self) -> u32 {
        self.connection
    }

    /// A server repeats its vote until an election has ended, so a lost one leaves no gap.
    fn closing(&self) -> Option<Self> {
        (self.connection != ELECTION).then_some(Self {
            connection: self.connection,
            body: Body::Closed,
        })
    }

    fn refusal(&self) -> Option<Self> {
        let is_closed = matches!(self.body, Body::Closed);
        (!is_closed).then_some(Self {
            connection: self.connection,
            body: Body::Closed,
        })
    }
}
