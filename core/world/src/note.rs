//! What is recorded beside the events. Notes have no number, and are part of no text, hash or export, so new kinds of
//! them leave old runs as they were.
//!
//! The Logs view and the panel with the rules need facts that no event reports, such as nextIndex and the hint in a rejection. A
//! `RaftStep` (`core/run/src/run/raft_step.rs`) gathers what one node did in response to one input, and
//! `core/reasons/src/rules/` derives the deciding rule from it.

use std::rc::Rc;

use glassraft_base::{Contents, Micros, NodeId};

use super::{Milestone, Packet, RaftMessage};

/// A fact that an event carries along.
#[derive(Clone, Debug)]
pub enum Note {
    /// The message of the event, if its packet does not tell everything.
    Message(RaftMessage),
    /// A message that the node has produced in this step, and that leaves once its disk has synced.
    Waiting(RaftMessage),
    /// The node has rejected an append, because its log does not match.
    Rejected(NodeId),
    /// TCP has discarded the message of this event at its receiver, because another copy had arrived before.
    Discarded,
    /// A member of etcd has restarted its election timer for a new term. The new timeout happens to end when the old one would have, so
    /// no event reports it.
    TimerRestarted(NodeId),
    /// A leader's progress has changed.
    Progress {
        leader: NodeId,
        /// The progress of each peer, in ascending order of peers; empty if the node no longer leads.
        peers: Rc<[PeerProgress]>,
        /// Whether more has changed than the leader's record of its own disk.
        is_about_others: bool,
    },
    /// A node of the paper's Raft has followed a rule of sections 6 to 8.
    Ruled(NodeId, Ruling),
    /// The node of this step has come to a rule that the user has changed. The world does not know the changes of the
    /// paper's Raft, so this is a position in their list.
    Reached(usize),
    /// A node of Redis, ZooKeeper or Consul has come to a point that its story tells.
    Milestone(NodeId, Milestone),
    /// When a node of Redis, ZooKeeper or Consul begins and ends its wait before it tries to replace its leader. `None` if it does not
    /// wait, or cannot know.
    Deadline(NodeId, Option<(Micros, Micros)>),
    /// The index of the last entry that a message of Redis or ZooKeeper is about. Its packet has an offset or a zxid instead.
    AboutEntry(Packet, u64),
    /// What the disk of a crashed Redis node holds.
    Kept(NodeId, Contents),
    /// A user's client of the paper's Raft has sent its command to a server. It searches for the leader, and so may ask any.
    Asked {
        /// The node beside which the client runs.
        beside: NodeId,
        server: NodeId,
    },
    /// One more reply has confirmed a leader for a read.
    Confirmed {
        /// The node at which the read waits.
        reader: NodeId,
        /// All nodes that have confirmed the leader so far, itself among them.
        by: Rc<[NodeId]>,
    },
}

/// What a node has done by a rule of sections 6 to 8 of the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ruling {
    /// The node has disregarded a RequestVote from outside its configuration, because it knows a working leader.
    VoteDisregarded,
    /// The joint configuration is committed, so the leader has appended the new one.
    JointCommitted,
    /// A configuration without the leader is committed, so it has stepped down.
    Resigned,
    /// The node has taken a snapshot of its own.
    SnapshotTaken,
    /// The node has ignored a snapshot that would take it backwards.
    SnapshotIgnored,
    /// The node's log has the snapshot's last entry, so the node has kept the entries after that.
    SnapshotKeptLog,
    /// The node's log lacks the snapshot's last entry, so the node has discarded the log.
    SnapshotReplacedLog,
    /// The node has saved a snapshot, and crashed before shortening its log.
    SnapshotInterrupted,
    /// The node has restarted after a crash that interrupted a snapshot, and has shortened its log.
    SnapshotRecovered,
    /// The node has received an AppendEntries that begins within its snapshot.
    PrefixCompacted,
    /// The leader has received a read-only query.
    QueryReceived,
    /// One more node has confirmed the leader for a query.
    QueryConfirmed,
    /// The leader has answered a query.
    QueryAnswered,
}

/// How a leader sends entries to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProgressState {
    /// The leader does not know where the logs match, so it sends one append at a time.
    Probe,
    /// The logs match, so the leader sends entries without waiting for acknowledgements.
    Replicate,
    /// The leader has sent a snapshot, and waits for the response.
    Snapshot,
}

impl ProgressState {
    /// The name in the console.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Probe => "probe",
            Self::Replicate => "replicate",
            Self::Snapshot => "snapshot",
        }
    }
}

/// What a leader believes about the log of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerProgress {
    peer: NodeId,
    state: ProgressState,
    /// The member's nextIndex. Like matchIndex and the indexes in a packet, it has only 32 bits, because a trace holds many of them.
    next_index: u32,
    match_index: u32,
}

impl PeerProgress {
    /// The progress as a system reads it from the raft crate.
    #[must_use]
    pub fn new(peer: NodeId, state: ProgressState, next_index: u64, match_index: u64) -> Self {
        let narrow = |index: u64| u32::try_from(index).unwrap_or(u32::MAX);
        Self {
            peer,
            state,
            next_index: narrow(next_index),
            match_index: narrow(match_index),
        }
    }

    /// The member whose progress this is.
    #[must_use]
    pub fn peer(&self) -> NodeId {
        self.peer
    }

    /// The index of the next entry to send (nextIndex). Unlike in the paper, a leader that replicates raises it as
    /// soon as it sends entries.
    #[must_use]
    pub fn next_index(&self) -> u64 {
        self.next_index.into()
    }

    /// The index of the last entry that the member is known to have (matchIndex).
    #[must_use]
    pub fn match_index(&self) -> u64 {
        self.match_index.into()
    }

    /// How the leader sends entries to the member.
    #[must_use]
    pub fn state(&self) -> ProgressState {
        self.state
    }
}
