//! The decisions of Redis, ZooKeeper and Consul that have no counterpart in Raft.
//!
//! Their programs also write most of these to their logs, but stories are told from the types here and never from that text.

use glassraft_base::{Micros, NodeId};

/// Something that a node has decided, or has found out. It is recorded as a [`Note`](crate::Note).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// The node's sentinel regards this primary as down (`+sdown`).
    PrimarySuspected(NodeId),
    /// The node's sentinel knows that a quorum regards this primary as down (`+odown`).
    PrimaryConfirmedDown(NodeId),
    /// The node's sentinel has won the votes to lead a failover.
    FailoverAuthorised,
    /// The node's sentinel has not won the votes to lead a failover in time. Two attempts begin at least this far apart.
    FailoverUnauthorised(Micros),
    /// The node's sentinel has found no replica that it could promote.
    NoSuitableReplica,
    /// The node's sentinel will promote this replica.
    ReplicaSelected(NodeId),
    /// The node's sentinel distrusts its clock, and suspends its work (`+tilt`).
    Tilted,
    /// The node's Redis server has started as a primary, with this many keys from its disk.
    StartedAsPrimary(usize),
    /// The node's Redis server has turned from a replica into a primary.
    Promoted,
    /// The node's Redis server has turned from a primary into a replica of this node.
    Demoted(NodeId),
    /// The node's replica continues with this primary's stream from where it was.
    PartiallyResynchronised(NodeId),
    /// The node's Redis server cannot continue this replica's stream, and prepares a copy of all data.
    FullCopyNeeded(NodeId),
    /// The node's Redis server sends a copy of all data to this replica.
    FullCopySent(NodeId),
    /// The node's replica has replaced all of its data with this primary's.
    FullyResynchronised(NodeId),

    /// The node's ZooKeeper server has started, and votes for itself.
    StartedLooking,
    /// The ZooKeeper server's connection to this leader has closed, so the server votes for itself.
    LeaderDisconnected(NodeId),
    /// This leader has been silent for too long, so the ZooKeeper server votes for itself.
    LeaderTimedOut(NodeId),
    /// The ZooKeeper server gives up the leadership, because too few servers follow it.
    FollowersLost,
    /// The ZooKeeper server changes its vote to this candidate, whose history is newer than that of its previous choice.
    VotedForNewer(NodeId),
    /// The ZooKeeper server changes its vote to this candidate, which has as new a history as its previous choice, and a higher number.
    VotedForHigher(NodeId),
    /// The ZooKeeper server has the votes of a majority, and has yet to synchronise its followers.
    Chosen,
    /// The ZooKeeper server joins this leader, which a majority already follows.
    Joined(NodeId),
    /// The ZooKeeper server has received the changes that it lacked from this leader (`DIFF`).
    ReceivedDiff(NodeId),
    /// The ZooKeeper server has deleted the changes that this leader lacks (`TRUNC`).
    Truncated(NodeId),
    /// The ZooKeeper server has replaced its data with this leader's snapshot (`SNAP`).
    ReceivedSnapshot(NodeId),
    /// The ZooKeeper server has synchronised a majority, and serves clients as the leader of this epoch.
    Established(u64),

    /// The node's Consul agent regards this member as failed, by gossip.
    MemberFailed(NodeId),
    /// The node's Consul agent regards this failed member as alive again.
    MemberReturned(NodeId),
    /// The Autopilot of this leader of Consul has appended a configuration without this failed server.
    ServerRemoved(NodeId),
    /// This leader of Consul has appended a configuration in which this removed server is a non-voter.
    ServerAdded(NodeId),
    /// The Autopilot of this leader of Consul has appended a configuration in which this non-voter is a voter.
    ServerPromoted(NodeId),
}
