//! The user's actions on a world.

use serde::{Deserialize, Serialize};

use glassraft_base::etcd_api::{Request, RestoreConfig, StreamRequest};
use glassraft_base::json::{self, object};
use glassraft_base::{Micros, NodeId, NodeOptions, RequestId};

use super::orders::Order;
use super::{
    Dial, DurationRange, EventId, Latency, NewCluster, ProgramAction, TimeoutRange, Workload,
};

/// The maximum number of groups in one partition.
pub const MAX_GROUPS_PER_PARTITION: usize = 32;

/// The maximum number of words in the command line of a client program.
pub const MAX_WORDS: usize = 1_024;

/// An action of the user. A run records all of them, and is a function of its setup, its seed
/// and its actions.
///
/// The names of variants and fields are part of the format of scenario files. Variants with
/// `#[serde(skip)]` are written in another form, which `core/share/src/scenario/action.rs` defines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(
    rename_all = "snake_case",
    deny_unknown_fields,
    expecting = "an object"
)]
pub enum Action {
    /// A client sends a request to a node.
    #[serde(skip)]
    Request {
        node: NodeId,
        request: Request,
        /// The time after which the client gives up, in µs.
        timeout_us: Micros,
    },
    /// An authenticated client sends a request or opens a stream.
    #[serde(skip)]
    WithToken {
        /// The auth token (`etcd_api::AuthenticateResponse`), at most 100 bytes.
        token: String,
        /// [`Action::Request`] or [`Action::OpenStream`].
        action: Box<Action>,
    },
    /// A client outside of the simulation sends a request or opens a stream (`glassraft live`). It
    /// gets every error as the node sends it, because retries and keep-alives are its own.
    #[serde(skip)]
    External {
        /// [`Action::Request`] or [`Action::OpenStream`], or one of them in [`Action::WithToken`].
        action: Box<Action>,
        /// Whether the client wants an error if the node knows no leader (`hasleader` in the metadata
        /// of the call).
        requires_leader: bool,
    },
    /// The client of an open request gives it up.
    #[serde(rename = "cancel")]
    CancelRequest { request: RequestId },
    /// The node loses power.
    Crash { node: NodeId },
    /// A crashed node starts again.
    Restart { node: NodeId },
    /// The node's process pauses, as during a long garbage collection. Its clock keeps running, and
    /// its messages and requests wait. When the process resumes, it handles them in the order
    /// of arrival, with one tick for all that it missed.
    Pause { node: NodeId },
    /// The node's process resumes.
    Resume { node: NodeId },
    /// Changes the behaviour of a node's disk.
    Disk {
        node: NodeId,
        #[serde(deserialize_with = "json::object")]
        change: DiskChange,
    },
    /// Deletes all data on the disk of a crashed node.
    Wipe { node: NodeId },
    /// Changes the rate of a node's clock, or makes the clock jump.
    Clock {
        node: NodeId,
        #[serde(deserialize_with = "json::object")]
        change: ClockChange,
    },
    /// Changes the behaviour of one direction of a link.
    Link {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        #[serde(deserialize_with = "json::object")]
        change: LinkChange,
    },
    /// Cuts every link between nodes that share no group, and heals all others. A node may be
    /// in several groups, which makes it a bridge, or in none, which isolates it.
    Partition {
        #[serde(deserialize_with = "json::at_most::<MAX_GROUPS_PER_PARTITION, _, _>")]
        groups: Vec<Vec<NodeId>>,
    },
    /// Heals all cut links.
    #[serde(with = "json::no_fields")]
    Heal,
    /// Injects a fault into a message in flight.
    Message {
        /// The event that sent the message.
        sent: EventId,
        #[serde(rename = "fate", deserialize_with = "json::name_or_object")]
        fault: MessageFault,
    },
    /// The node starts an election.
    Campaign { node: NodeId },
    /// Sets the node's election timeout for its current term.
    ElectionTimeout {
        node: NodeId,
        /// The timeout in ticks: `election_ticks <= ticks < 2 * election_ticks`.
        ticks: u32,
    },
    /// The leader transfers its leadership (thesis §3.10).
    TransferLeader {
        /// The leader.
        node: NodeId,
        /// The next leader.
        to: NodeId,
    },
    /// Changes the options of a node from its next start on, like etcd's flags.
    Options {
        node: NodeId,
        /// All options.
        #[serde(deserialize_with = "json::object")]
        options: Box<NodeOptions>,
    },
    /// Starts a new node with an empty disk. It waits until a leader has it among its members
    /// (etcd's `--initial-cluster-state existing`).
    Join {
        /// The next free number, or that of a node that was removed, or that was wiped and
        /// belongs to another cluster.
        node: NodeId,
    },
    /// The node proposes a configuration change of the raft crate. If more than one voter
    /// changes, it uses joint consensus.
    Reconfigure {
        /// The node that proposes.
        node: NodeId,
        /// The new voters.
        voters: Vec<NodeId>,
        /// The new learners.
        learners: Vec<NodeId>,
    },
    /// Replaces the clients of the workload.
    #[serde(with = "json::only_field")]
    Workload {
        /// The new workload; with 0 clients, it stops.
        workload: Workload,
    },
    /// A client opens a stream at a node. Its responses are events.
    #[serde(skip)]
    OpenStream {
        node: NodeId,
        /// The first request, which decides the kind of the stream.
        request: StreamRequest,
    },
    /// The client of an open stream sends a request on it.
    #[serde(skip)]
    SendOnStream {
        stream: RequestId,
        /// The request, of the same kind as the first.
        request: StreamRequest,
    },
    /// The client of an open stream closes it.
    #[serde(rename = "close")]
    CloseStream { stream: RequestId },
    /// A client program starts beside a node. Systems other than etcd have them.
    StartProgram {
        node: NodeId,
        /// The name of the program and its arguments.
        #[serde(deserialize_with = "json::at_most::<MAX_WORDS, _, _>")]
        words: Vec<String>,
    },
    /// Something is done to a client program.
    Program {
        program: RequestId,
        /// What is done to the program.
        #[serde(deserialize_with = "json::name_or_object")]
        input: ProgramAction,
    },
    /// A program outside of the simulation, which stands for a node, has printed a line.
    Output {
        node: NodeId,
        /// The line, without its end.
        line: String,
        /// Whether the line was printed to standard error.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_error: bool,
    },
    /// Restores a snapshot to the empty disk of a crashed node, which becomes a member of a new
    /// cluster (`etcdutl snapshot restore`). Its messages in flight are lost.
    #[serde(skip)]
    Restore {
        /// The node, one of the new members.
        node: NodeId,
        /// The snapshot and the new cluster.
        config: Box<RestoreConfig>,
    },
    /// Replaces the disk of a stopped member of etcd, so that it founds a new cluster without a snapshot file.
    #[serde(skip)]
    NewCluster { node: NodeId, cluster: NewCluster },
    /// Tells a node of the paper's Raft what to do. An order to the whole cluster names n1.
    #[serde(skip)]
    Order { node: NodeId, order: Order },
    /// Sets the range from which nodes draw their election timeouts.
    #[serde(skip)]
    TimeoutRange(TimeoutRange),
    /// From now on, the network, the disks and the nodes of etcd or the paper's Raft draw other random numbers.
    ///
    /// A node draws one election timeout for a whole term, which would settle the next election in advance. Each running timer
    /// is therefore drawn again, among the timeouts that have not passed yet, unless the user has chosen its timeout. Messages
    /// and disk writes that are under way keep their times.
    #[serde(skip)]
    Reseed {
        /// Selects the random numbers.
        number: u32,
    },
    /// Configures the client of etcd that sends the next request or opens the next stream. It has no event.
    #[serde(skip)]
    Dial(Dial),
    /// Changes what a console remembers about the run, such as the node that an address stands for. As an action, it stays in step
    /// with the cluster through links, branches and undo. It never reaches the world, and has no event.
    #[serde(skip)]
    Memo {
        /// What the memo is about. Only the console interprets it.
        key: String,
        /// The new value; `None` deletes the memo.
        value: Option<String>,
    },
}

impl Order {
    /// The action that gives the order to a node.
    #[must_use]
    pub fn at(&self, node: NodeId) -> Action {
        Action::Order {
            node,
            order: self.clone(),
        }
    }

    /// The action for an order to the whole cluster: [`Self::Load`], [`Self::Members`] or [`Self::Set`].
    #[must_use]
    pub fn action(&self) -> Action {
        self.at(const { NodeId::new(1).expect("numbers start at 1") })
    }
}

impl Action {
    /// Whether the action cuts this direction of a link.
    #[must_use]
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        match self {
            Self::Partition { groups } => !share_group(groups, from, to),
            Self::Link {
                from: sender,
                to: receiver,
                change: LinkChange::Cut(true),
            } => (*sender, *receiver) == (from, to),
            _ => false,
        }
    }

    /// The first node that the action affects; n1 if it names none.
    #[must_use]
    pub fn node(&self) -> NodeId {
        let first = NodeId::new(1).expect("numbers start at 1");
        match self {
            Self::Request { node, .. }
            | Self::Crash { node }
            | Self::Restart { node }
            | Self::Pause { node }
            | Self::Resume { node }
            | Self::Disk { node, .. }
            | Self::Wipe { node }
            | Self::Clock { node, .. }
            | Self::Campaign { node }
            | Self::ElectionTimeout { node, .. }
            | Self::TransferLeader { node, .. }
            | Self::Options { node, .. }
            | Self::Join { node }
            | Self::Reconfigure { node, .. }
            | Self::OpenStream { node, .. }
            | Self::StartProgram { node, .. }
            | Self::Output { node, .. }
            | Self::NewCluster { node, .. }
            | Self::Order { node, .. }
            | Self::Restore { node, .. } => *node,
            Self::TimeoutRange(timeouts) => timeouts.node.unwrap_or(first),
            Self::WithToken { action, .. } | Self::External { action, .. } => action.node(),
            Self::Link { from, .. } => *from,
            Self::Partition { groups } => groups.iter().flatten().copied().next().unwrap_or(first),
            Self::Heal
            | Self::Message { .. }
            | Self::Workload { .. }
            | Self::CancelRequest { .. }
            | Self::SendOnStream { .. }
            | Self::CloseStream { .. }
            | Self::Reseed { .. }
            | Self::Dial(_)
            | Self::Memo { .. }
            | Self::Program { .. } => first,
        }
    }

    /// The order to the paper's Raft that the action gives, if any.
    #[must_use]
    pub fn order(&self) -> Option<&Order> {
        match self {
            Self::Order { order, .. } => Some(order),
            _ => None,
        }
    }

    /// Whether the action reaches into the nodes themselves, as no message or fault could.
    #[must_use]
    pub fn steers_nodes(&self) -> bool {
        matches!(
            self,
            Self::Order { .. }
                | Self::NewCluster { .. }
                | Self::TimeoutRange(_)
                | Self::Reseed { .. }
        )
    }

    /// Whether this is an action of a client, not of an administrator.
    #[must_use]
    pub fn is_by_client(&self) -> bool {
        matches!(
            self,
            Self::Request { .. }
                | Self::WithToken { .. }
                | Self::External { .. }
                | Self::CancelRequest { .. }
                | Self::OpenStream { .. }
                | Self::SendOnStream { .. }
                | Self::CloseStream { .. }
                | Self::StartProgram { .. }
                | Self::Program { .. }
                | Self::Dial(_)
                | Self::Memo { .. }
        )
    }

    /// Whether a client sends a request or opens a stream, and nothing else is said about it.
    #[must_use]
    pub fn is_plain_call(&self) -> bool {
        matches!(self, Self::Request { .. } | Self::OpenStream { .. })
    }

    /// Whether a client sends a request or opens a stream, with a token or without.
    #[must_use]
    pub fn is_call(&self) -> bool {
        match self {
            Self::WithToken { action, .. } => action.is_plain_call(),
            action => action.is_plain_call(),
        }
    }
}

/// The cluster that the node of an action belongs to from now on, if the action restores a snapshot or founds a new cluster.
/// The log begins in the same way in both cases, but only the first has a snapshot.
#[must_use]
pub fn founded_cluster(action: &Action) -> Option<RestoreConfig> {
    match action {
        Action::Restore { config, .. } => Some((**config).clone()),
        Action::NewCluster { node, cluster } => Some(cluster.config(*node)),
        _ => None,
    }
}

/// Whether two nodes are in the same group of an [`Action::Partition`], so that they still reach
/// each other.
#[must_use]
pub fn share_group(groups: &[Vec<NodeId>], a: NodeId, b: NodeId) -> bool {
    let has_both = |group: &Vec<NodeId>| group.contains(&a) && group.contains(&b);
    groups.iter().any(has_both)
}

/// A change of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiskChange {
    /// The duration of a sync.
    Sync(#[serde(deserialize_with = "object")] DurationRange),
    /// Whether the disk is full. A node that has to write to a full disk halts with a fatal
    /// error, as etcd does.
    Full(bool),
    /// Whether the disk lies: it reports the end of a sync at once, and a crash loses all
    /// writes since the disk began to lie.
    Lies(bool),
}

/// A change of a clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClockChange {
    /// The deviation of the clock's rate in millionths, −900 000 to 9 000 000. A clock with a
    /// positive deviation is fast.
    #[serde(rename = "rate_ppm")]
    Rate(i32),
    /// The clock jumps ahead by this many µs. The 1 to 1000 whole ticks in that time happen at
    /// once; a paused process gets one tick for all.
    #[serde(rename = "jump_us")]
    Jump(Micros),
}

/// A change of one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkChange {
    /// Whether the link is cut. It loses new messages, and those in flight when they would
    /// arrive.
    Cut(bool),
    /// The latency of messages.
    Latency(#[serde(deserialize_with = "object")] Latency),
    /// The fraction of messages that are lost, in millionths.
    #[serde(rename = "loss_ppm")]
    Loss(u32),
    /// The fraction of messages that arrive twice, in millionths.
    #[serde(rename = "duplicate_ppm")]
    Duplicate(u32),
    /// The fraction of messages that may overtake earlier ones, in millionths.
    #[serde(rename = "reorder_ppm")]
    Reorder(u32),
    /// The bandwidth in bytes per second; 0 for unlimited.
    #[serde(rename = "bandwidth_bytes_per_s")]
    Bandwidth(u32),
}

/// A fault of a single message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageFault {
    /// The message arrives now, even over a cut link.
    Deliver,
    /// The message is lost.
    Drop,
    /// A copy is sent, which arrives at the same time.
    Duplicate,
    /// The message arrives later by 1 µs to 1 h.
    #[serde(rename = "delay_us")]
    Delay(Micros),
    /// The message is held until [`MessageFault::Release`].
    Hold,
    /// A held message arrives now, even over a cut link.
    Release,
}
