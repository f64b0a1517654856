//! What a running server remembers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use crate::effects::Effects;
use crate::ids::{SessionId, Zxid};
use crate::message::{ELECTION, Notification, Vote};
use crate::request::Socket;
use crate::storage::Storage;
use crate::tree::{Change, DataTree};
use crate::watches::Watches;
use glassraft_base::{Behaviour, NodeId, Role};
use glassraft_world::{Deadlines, NodeEvent};

/// The settings of the sample configuration, in ms and in ticks.
pub(super) const TICK_MS: u64 = 2_000;
pub(super) const INIT_LIMIT: u64 = 10;
pub(super) const SYNC_LIMIT: u64 = 5;

/// How long Java and the server take to start.
const START_MS: u64 = 400;

/// How often the leader looks for containers that have lost their last child.
pub(super) const CONTAINERS_MS: u64 = 60_000;

/// When a session expires that was heard from now: at the first full tick after its timeout.
pub(super) fn expiry_ms(now_ms: u64, timeout_ms: u64) -> u64 {
    ((now_ms + timeout_ms) / TICK_MS + 1) * TICK_MS
}

/// The numbers of the leader and of some followers: `[1, 2]`.
pub(super) fn server_list(leader: NodeId, followers: &[NodeId]) -> String {
    let mut numbers: Vec<u8> = followers.iter().map(|node| node.number()).collect();
    numbers.push(leader.number());
    numbers.sort();
    format!("{numbers:?}")
}

#[derive(Clone, Debug)]
pub(crate) enum Phase {
    /// The program starts, and refuses all connections.
    Starting {
        until_ms: u64,
    },
    /// The server looks for a leader.
    Looking(Looking),
    Following(Following),
    Leading(Box<Leading>),
}

/// A server that looks for a leader.
#[derive(Clone, Debug)]
pub(crate) struct Looking {
    pub(super) since_ms: u64,
    /// The server's vote for itself, with which it would begin a new round.
    pub(super) own: Vote,
    /// The last votes of this round.
    pub(super) votes: BTreeMap<NodeId, Notification>,
    /// The servers of other rounds that have a leader.
    pub(super) settled: BTreeMap<NodeId, Notification>,
    /// The pause before the vote is sent again.
    pub(super) pause_ms: u64,
    /// When the vote is sent again, or when it is decided.
    pub(super) deadline_ms: u64,
    /// Whether a majority agrees, and only a better vote would change the result.
    pub(super) is_deciding: bool,
}

/// How far a server has come with its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    /// The leader and its followers agree on an epoch.
    Discovery,
    /// The followers get what they lack.
    Synchronization,
    /// The server takes clients.
    Broadcast,
}

impl Stage {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Discovery => "discovery",
            Self::Synchronization => "synchronization",
            Self::Broadcast => "broadcast",
        }
    }
}

/// The state of a server while it follows.
#[derive(Clone, Debug)]
pub(crate) struct Following {
    pub(super) leader: NodeId,
    pub(super) stage: Stage,
    /// The number of the follower's connection to the leader.
    pub(super) connection: u32,
    pub(super) connected_ms: u64,
    /// The number of attempts to connect.
    pub(super) attempts: u32,
    /// When the follower tries to connect again; `None` once the leader has taken the connection, or may do so.
    pub(super) retry_ms: Option<u64>,
    /// When the follower last heard from the leader.
    pub(super) heard_ms: u64,
    pub(super) epoch: u64,
    /// The sessions that the follower has heard from since the leader's last ping.
    pub(super) touched: BTreeSet<SessionId>,
    /// The clients that wait until the leader has confirmed their session.
    pub(super) revalidating: BTreeMap<SessionId, Socket>,
}

/// The state of a server while it leads.
#[derive(Clone, Debug)]
pub(crate) struct Leading {
    /// Distinguishes this leadership from earlier ones of the same node.
    pub(super) number: u32,
    pub(super) stage: Stage,
    pub(super) since_ms: u64,
    /// The new epoch; 0 until a majority has told the epochs that it knows.
    pub(super) epoch: u64,
    /// Whether the leader's own disk has the epoch.
    pub(super) has_epoch: bool,
    /// Whether the leader's own disk has its history.
    pub(super) has_history: bool,
    pub(super) learners: BTreeMap<NodeId, Learner>,
    /// When the current half of a tick ends, and the number of halves so far.
    pub(super) next_half_ms: u64,
    pub(super) halves: u64,
    /// The tree after all proposals.
    pub(super) proposed: DataTree,
    /// The proposals without a majority, oldest first. There is at most one for each client and each
    /// expired session.
    pub(super) outstanding: VecDeque<Outstanding>,
    /// When each session expires.
    pub(super) expiries: Deadlines<SessionId>,
    pub(super) next_containers_ms: u64,
}

/// How far a follower has come, as its leader knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Progress {
    /// The follower has told its epoch.
    Connected,
    /// The follower has accepted the new epoch, and told its last change.
    Accepted(Zxid),
    /// The follower gets the history, and all new proposals.
    Synchronizing,
    /// The follower has the history on its disk.
    Synchronized,
    /// The follower takes clients.
    Active,
}

/// A follower, as its leader knows it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Learner {
    pub(super) connection: u32,
    pub(super) accepted_epoch: u64,
    pub(super) progress: Progress,
    /// The tick in which the leader last heard from the follower.
    pub(super) heard_tick: u64,
}

/// A proposal without a majority.
#[derive(Clone, Debug)]
pub(super) struct Outstanding {
    pub(super) change: Rc<Change>,
    pub(super) acks: BTreeSet<NodeId>,
    /// The `sync` requests that wait for the proposal: server, session and request.
    pub(super) syncs: Vec<(NodeId, SessionId, u64)>,
}

/// Another server, as the connection for elections knows it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Peer {
    pub(super) is_connected: bool,
    /// The last notification for the peer. It is sent again on a new connection.
    pub(super) last: Option<Notification>,
}

/// A connection of a client that has a session, or waits for one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Connection {
    pub(super) session: SessionId,
    pub(super) timeout_ms: u64,
    /// The request that waits for a change or for the leader.
    pub(super) waits_for: Option<u64>,
}

/// What four-letter words tell.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Statistics {
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) proposals: u64,
    pub(super) commits: u64,
    pub(super) diffs: u64,
    pub(super) snapshots: u64,
    /// The last, the smallest and the largest proposal, in bytes.
    pub(super) proposal_sizes: Option<(u64, u64, u64)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(crate) node: NodeId,
    /// The number of servers in the ensemble.
    pub(super) nodes: u8,
    pub(super) behaviour: Behaviour,
    pub(crate) storage: Storage,
    /// The nodes and sessions after the last committed change.
    pub(crate) tree: DataTree,
    pub(crate) watches: Watches,
    pub(crate) phase: Phase,
    pub(super) connections: BTreeMap<Socket, Connection>,
    pub(super) peers: BTreeMap<NodeId, Peer>,
    /// The number of the last election (`logicalclock`).
    pub(super) round: u64,
    pub(super) vote: Vote,
    /// The number of the next session that begins here.
    pub(super) next_session: SessionId,
    /// The number of the next connection to a leader, or of the next leadership. The node never uses one
    /// twice.
    pub(crate) next_connection: u32,
    pub(super) started_ms: u64,
    pub(super) statistics: Statistics,
}

impl Server {
    /// Starts the program.
    pub(crate) fn start(
        node: NodeId,
        nodes: u8,
        behaviour: Behaviour,
        storage: Storage,
        next_connection: u32,
        now_ms: u64,
    ) -> Self {
        let tree = storage.files.load();
        let others = NodeId::first(nodes).filter(|other| *other != node);
        Self {
            node,
            nodes,
            behaviour,
            watches: Watches::default(),
            phase: Phase::Starting {
                until_ms: now_ms + START_MS,
            },
            connections: BTreeMap::new(),
            peers: others.map(|other| (other, Peer::default())).collect(),
            round: 0,
            vote: Vote {
                epoch: storage.files.current_epoch,
                zxid: tree.zxid,
                leader: node,
            },
            next_session: SessionId::default(),
            next_connection,
            started_ms: now_ms,
            statistics: Statistics::default(),
            storage,
            tree,
        }
    }

    /// The open connections to other servers. They close when the process ends.
    pub(crate) fn connections(&self) -> Vec<(NodeId, u32)> {
        let elections = self.peers.keys().map(|node| (*node, ELECTION));
        let mut connections: Vec<_> = elections.collect();
        match &self.phase {
            Phase::Starting { .. } | Phase::Looking(_) => {}
            Phase::Following(following) => {
                connections.push((following.leader, following.connection));
            }
            Phase::Leading(leading) => {
                let learners = leading.learners.iter();
                connections.extend(learners.map(|(node, learner)| (*node, learner.connection)));
            }
        }
        connections
    }

    /// The number of the connection to the leader, or of the own leadership.
    pub(super) fn connection(&self) -> Option<u32> {
        match &self.phase {
            Phase::Starting { .. } | Phase::Looking(_) => None,
            Phase::Following(following) => Some(following.connection),
            Phase::Leading(leading) => Some(leading.number),
        }
    }

    /// The smallest number of servers that is a majority.
    pub(super) fn majority(&self) -> usize {
        usize::from(self.nodes) / 2 + 1
    }

    /// Whether the server takes clients.
    pub(crate) fn is_serving(&self) -> bool {
        match &self.phase {
            Phase::Starting { .. } | Phase::Looking(_) => false,
            Phase::Following(following) => following.stage == Stage::Broadcast,
            Phase::Leading(leading) => leading.stage == Stage::Broadcast,
        }
    }

    /// The phase, as the server's log names it.
    pub(crate) fn state(&self) -> String {
        match &self.phase {
            Phase::Starting { .. } => "starting".to_owned(),
            Phase::Looking(_) => "looking".to_owned(),
            Phase::Following(following) => format!("following - {}", following.stage.name()),
            Phase::Leading(leading) => format!("leading - {}", leading.stage.name()),
        }
    }

    /// The followers that have the leader's history; empty unless the server leads.
    pub(crate) fn synced_followers(&self) -> Vec<NodeId> {
        let Phase::Leading(leading) = &self.phase else {
            return Vec::new();
        };
        let learners = leading.learners.iter();
        let synced = learners.filter(|(_, learner)| learner.progress >= Progress::Synchronized);
        synced.map(|(node, _)| *node).collect()
    }

    /// When each session expires; `None` unless the server leads.
    pub(crate) fn expiries(&self) -> Option<&Deadlines<SessionId>> {
        match &self.phase {
            Phase::Leading(leading) => Some(&leading.expiries),
            _ => None,
        }
    }

    /// The sessions of the clients that are connected to the server.
    pub(crate) fn connected_sessions(&self) -> Vec<SessionId> {
        let connections = self.connections.values();
        connections.map(|connection| connection.session).collect()
    }

    /// Writes the state to the log.
    pub(super) fn log_state(&self, effects: &mut Effects) {
        effects.log(format!("state: {}", self.state()));
    }

    /// Reports the role to frames.
    pub(super) fn report_role(&self, role: Role, leader: Option<NodeId>, effects: &mut Effects) {
        effects.event(NodeEvent::Became {
            role,
            term: self.vote.epoch,
            leader,
        });
    }
}
