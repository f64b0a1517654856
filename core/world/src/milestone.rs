//! The decisions of Redis, ZooKeeper and Consul that have no counterpart in Raft.
//!
//! Their programs also write most of these to their logs, but stories are told from the types here and never from that text.

use glassraft_base::{Micros, NodeId};

/// Something that a node has decided, or has found out. It is recorded as a [`Note`](crate::Note).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// Its sentinel regards this primary as down (`+sdown`).
    PrimarySuspected(NodeId),
    /// Its sentinel knows that a quorum regards this primary as down (`+odown`).
    PrimaryConfirmedDown(NodeId),
    /// Its sentinel has won the votes to lead a failover.
    FailoverAuthorised,
    /// Its sentinel has not won these votes in time. Two attempts begin at least this far apart.
    FailoverUnauthorised(Micros),
    /// Its sentinel has found no replica that it could promote.
    NoSuitableReplica,
    /// Its sentinel will promote this replica.
    ReplicaSelected(NodeId),
    /// Its sentinel distrusts its clock, and suspends its work (`+tilt`).
    Tilted,
    /// Its Redis server has started as a primary, with this many keys from its disk.
    StartedAsPrimary(usize),
    /// Its Redis server has turned from a replica into a primary.
    Promoted,
    /// Its Redis server has turned from a primary into a replica of this node.
    Demoted(NodeId),
    /// Its replica continues with this primary's stream from where it was.
    PartiallyResynchronised(NodeId),
    /// Its Redis server cannot continue this replica's stream, and prepares a copy of all data.
    FullCopyNeeded(NodeId),
    /// Its Redis server sends that copy to this replica.
    FullCopySent(NodeId),
    /// Its replica has replaced all of its data with this primary's.
    FullyResynchronised(NodeId),

    /// Its ZooKeeper server has started, and votes for itself.
    StartedLooking,
    /// Its connection to this leader has closed, so it votes for itself.
    LeaderDisconnected(NodeId),
    /// This leader has been silent for too long, so it votes for itself.
    LeaderTimedOut(NodeId),
    /// It gives up the leadership, because too few servers follow it.
    FollowersLost,
    /// It changes its vote to this candidate, whose history is newer than that of its previous choice.
    VotedForNewer(NodeId),
    /// It changes its vote to this candidate, which has as new a history as its previous choice, and a higher number.
    VotedForHigher(NodeId),
    /// It has the votes of a majority, and has yet to synchronise its followers.
    Chosen,
    /// It joins this leader, which a majority already follows.
    Joined(NodeId),
    /// It has received the changes that it lacked from this leader (`DIFF`).
    ReceivedDiff(NodeId),
    /// It has deleted the changes that this leader lacks (`TRUNC`).
    Truncated(NodeId),
    /// It has replaced its data with this leader's snapshot (`SNAP`).
    ReceivedSnapshot(NodeId),
    /// It has synchronised a majority, and serves clients as the leader of this epoch.
    Established(u64),

    /// Its Consul agent regards this member as failed, by gossip.
    MemberFailed(NodeId),
    /// Its Consul agent regards this failed member as alive again.
    MemberReturned(NodeId),
}
