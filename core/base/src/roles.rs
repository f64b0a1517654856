//! The roles, the configurations and the timers of Raft.

use serde::{Deserialize, Serialize};

use super::node::NodeId;

/// The Raft role of a running node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Role {
    /// Replicates the log of a leader.
    Follower,
    /// Asks for pre-votes, before it increments its term (thesis §9.6).
    PreCandidate,
    /// Asks for votes.
    Candidate,
    /// Replicates its log to the followers.
    Leader,
}

impl Role {
    /// The name in the trace.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        }
    }
}

/// A cluster configuration, as one node has applied it. All lists are sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Configuration {
    pub voters: Vec<NodeId>,
    /// The voters of the old configuration during joint consensus (§6), when a decision needs a
    /// majority of both lists. Empty otherwise.
    pub outgoing: Vec<NodeId>,
    /// The nodes that replicate the log without a vote.
    pub learners: Vec<NodeId>,
}

impl Configuration {
    /// The first nodes of a cluster as voters.
    #[must_use]
    pub fn of_first(nodes: u8) -> Self {
        Self {
            voters: NodeId::first(nodes).collect(),
            ..Self::default()
        }
    }

    /// Whether a node has a vote, in the new configuration or in the old one.
    #[must_use]
    pub fn is_voter(&self, node: NodeId) -> bool {
        self.voters.contains(&node) || self.outgoing.contains(&node)
    }
}

/// The timers of the raft crate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// The node has not heard from a leader for its election timeout.
    Election,
    /// The leader's next heartbeat is due.
    Heartbeat,
    /// The leader has not heard from a majority for an election timeout, and steps down.
    CheckQuorum,
}

impl TimerKind {
    /// The name in the trace.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Heartbeat => "heartbeat",
            Self::CheckQuorum => "check-quorum",
        }
    }
}
