//! What a user tells the cluster from outside: a table to start from, a setting, a hand-made message, or the next move
//! in a story. An order leaves nothing to a default or a search, so that a recorded run always replays in the same way.

use glassraft_base::{Micros, NodeId};

use super::loaded_node::LoadedNode;
use super::setting::Setting;

/// An order to a cluster of the paper's Raft. It takes effect at once, and the cluster refuses one that makes no sense.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// The nodes take these states, before anything else has happened.
    Load(Vec<LoadedNode>),
    /// A setting changes for all nodes.
    Set(Setting),
    /// The node receives a request at once, and answers the node that it seems to be from.
    Hand {
        /// The supposed sender.
        from: NodeId,
        /// The request.
        request: Request,
    },
    /// The node times out until it is a candidate in a term. If it already is, it only sends its requests.
    Stand {
        /// The term in which the node is to be a candidate.
        term: u64,
        /// The nodes to which the candidate's last requests travel. All others are lost.
        asks: Vec<NodeId>,
    },
    /// The leader appends entries for which no client waits.
    Propose {
        /// The number of entries.
        count: u64,
    },
    /// The leader sends a follower AppendEntries, or InstallSnapshot if it has discarded the entries. A node outside
    /// the configuration catches up without a vote.
    Replicate {
        /// The follower.
        to: NodeId,
        /// The last index to send; `None` for the end of the leader's log.
        through: Option<u64>,
        /// Whether a leader that does not send by itself stops after one message. Otherwise it goes on until the
        /// follower has accepted these entries.
        once: bool,
    },
    /// The network holds the node's next message to a peer until the user releases it.
    Hold {
        /// The peer.
        to: NodeId,
        /// How often the message can be released, because the network has duplicated it.
        copies: u64,
    },
    /// The leader appends an entry with another command than [`Self::Propose`] gives its index and term.
    ProposeRival,
    /// These nodes are the initial configuration, before any node has stood.
    Members(Vec<NodeId>),
    /// The leader goes over to these members by joint consensus.
    Reconfigure(Vec<NodeId>),
    /// The leader adds one member, without a joint configuration.
    AddMember(NodeId),
    /// The leader removes one member, without a joint configuration.
    RemoveMember(NodeId),
    /// The node takes a snapshot up to an index; `None` for its lastApplied.
    Snapshot(Option<u64>),
    /// The node will crash between saving its next snapshot, its own or a leader's, and shortening its log.
    CrashInSnapshot,
    /// The node restarts its election timer, and uses these timeouts in µs, each until it has expired once and the last
    /// for ever. Without any, they are random again.
    Timeouts(Vec<Micros>),
    /// The node puts off one of its duties, also after a restart.
    Defer(Deferral),
}

/// A hand-made request, with the fields of Figure 2 or 13.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A leader's request.
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The index of the entry that precedes the new ones.
        prev_log_index: u64,
        /// The term of the entry at `prev_log_index`.
        prev_log_term: u64,
        /// The terms of the entries.
        entries: Vec<u64>,
        /// The leader's commitIndex.
        leader_commit: u64,
    },
    /// A candidate's request.
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// The index of the candidate's last entry.
        last_log_index: u64,
        /// The term of the candidate's last entry.
        last_log_term: u64,
    },
    /// A leader's snapshot, in one chunk.
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        /// The index of the last entry that the snapshot replaces.
        last_included_index: u64,
        /// The term of the last entry that the snapshot replaces.
        last_included_term: u64,
    },
}

/// What a node is told to put off, in addition to what it already does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deferral {
    /// The node applies nothing beyond this index.
    Applying(u64),
    /// As a leader, the node does not raise its commitIndex.
    Committing,
    /// As a leader, the node leaves a joint configuration only when it is told to.
    Finishing,
    /// From its next step on, the node puts off nothing.
    Nothing,
}
