//! What a story consists of.

use std::ops::RangeInclusive;

use bytes::Bytes;
use glassraft_base::NodeId;
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, Milestone};

use crate::fact::Reply;
use crate::stop::{ReadResult, ReadStep};

/// What a story is about.
#[derive(Clone, Debug, PartialEq)]
pub enum Topic {
    /// A write, with the command of kubectl behind it if there is one.
    Write(Subject, Option<String>),
    /// The choice of a leader, which may take several terms.
    Election,
    /// A read of this key.
    Read(Bytes),
    /// This node catches up after a restart, or after it was cut off.
    Recovery(NodeId),
    /// An entry that changes the configuration.
    Members(Subject),
}

/// What a node does in a story, or what happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoryEvent {
    /// The node receives the client's request.
    Asked,
    /// The node passes the request on to the leader.
    Forwarded,
    /// As the leader, the node appends the entry at this index.
    Appended(u64),
    /// The node already has the entry, and appends the client's retry at this index.
    Retried(u64),
    /// The node's disk has the entry.
    Stored,
    /// The node's acknowledgement reaches the leader.
    Acknowledged,
    /// The node's acknowledgement completes the majority.
    Decided,
    /// The node is the leader, and its own disk write completes the majority.
    DecidedByDisk,
    /// The node commits the entry, and no single acknowledgement is known to be the reason.
    Committed,
    /// The node commits the entry along with one of this later term.
    CommittedWith(u64),
    /// As the leader, the node applies the entry.
    Applied,
    /// As the leader, the node applies the entry, and its client receives the response.
    AppliedAndResponded,
    /// As a follower, the node has learned of the commit and applies the entry.
    Learned,
    /// The node applies a write of Kubernetes whose condition does not hold.
    Refused,
    /// As the primary of Redis, the node executes the command before any other server.
    ExecutedFirst,
    /// As a replica of Redis, the node executes the command.
    Executed,
    /// The node's client receives a response.
    Responded,
    /// The node's client receives this error.
    Failed(String),
    /// The client gets no answer, because its request has timed out or its connection has broken. It may have printed why.
    Unanswered(String),
    /// The node crashes, and keeps the entry if it had it.
    Crashed,
    /// The node crashes before the entry is on its disk.
    Lost,
    /// A link between the node and this leader is cut.
    CutOff(NodeId),
    /// The node's links to this leader work again.
    Reconnected(NodeId),
    /// All links work again. The node has no part in this.
    Healed,
    /// The node stops acting as the leader.
    SteppedDown,
    /// The node becomes the leader, with or without the entry.
    Succeeded { has_entry: bool },
    /// The node deletes the entry from its log.
    Overwritten,
    /// The node commits an entry that rules this one out.
    Superseded,
    /// The node replaces its data with a snapshot of the leader's.
    Replaced,
    /// The node's election timer is the first to run out after the leader has crashed.
    TimedOut,
    /// The node asks for pre-votes.
    Polled,
    /// The node starts an election, for this term if the story tells the terms apart.
    Stood(Option<u64>),
    /// The node votes for this candidate.
    Voted(NodeId),
    /// The node refuses to vote for this candidate.
    Denied(NodeId),
    /// The node's vote reaches this candidate.
    Counted(NodeId),
    /// The node's vote makes this candidate the leader.
    Elected(NodeId),
    /// The node becomes the leader, and no single vote is known to be the reason.
    Won,
    /// The node recognises this leader.
    Followed(NodeId),
    /// The node does not answer this candidate.
    Ignored(NodeId),
    /// The node's vote leaves no candidate of this term a chance.
    Split(u64),
    /// The node's client is told to ask this other node.
    Redirected(NodeId),
    /// A client of etcd sends its request again, to this other endpoint.
    Moved(NodeId),
    /// The node takes this step of a read.
    Read(ReadStep),
    /// The node's reply confirms the leader for a read.
    Confirmed,
    /// The node's confirmation completes the majority.
    Convinced,
    /// The node's client receives the result of a read.
    Found(ReadResult),
    /// The node starts with a log that ends at this index.
    Restarted(u64),
    /// The node's catalog lacks writes that its log has.
    Lagged,
    /// The node rejects an AppendEntries with this prevLogIndex.
    Rejected(u64),
    /// As the leader, the node goes back to this nextIndex.
    BackedUp(u64),
    /// The node deletes its entries from this index on.
    Truncated(u64),
    /// The node appends the leader's entries with these indexes.
    Received(RangeInclusive<u64>),
    /// The node has applied the entries up to this index.
    AppliedUpTo(u64),
    /// The node has applied all that its leader has committed.
    CaughtUp,
    /// From now on, the node needs a majority of this many voters, or `None` for two majorities.
    Configured(Option<usize>),
    /// The node shuts down, because it is no longer a member.
    Removed,
    /// The node does something that only Redis, ZooKeeper or Consul does.
    Reached(Milestone),
}

impl From<&Reply> for StoryEvent {
    fn from(reply: &Reply) -> Self {
        match reply {
            Reply::Done => Self::Responded,
            Reply::Refused(error) => Self::Failed(error.clone()),
            Reply::Missing(error) => Self::Unanswered(error.clone()),
        }
    }
}

impl StoryEvent {
    /// Whether this event commits the entry or ends the election.
    #[must_use]
    pub fn is_decision(&self) -> bool {
        matches!(
            self,
            Self::Decided
                | Self::DecidedByDisk
                | Self::Committed
                | Self::CommittedWith(_)
                | Self::Elected(_)
                | Self::Won
                | Self::Reached(Milestone::Promoted | Milestone::Established(_))
        )
    }

    /// Whether later events must not join the lines before this event.
    pub(super) fn is_turn(&self) -> bool {
        self.is_decision()
            || matches!(
                self,
                Self::Crashed
                    | Self::Lost
                    | Self::Responded
                    | Self::Healed
                    | Self::Succeeded { .. }
                    | Self::Stood(Some(_))
                    | Self::Split(_)
                    | Self::Removed
                    | Self::Read(_)
                    | Self::BackedUp(_)
                    | Self::Restarted(_)
            )
    }
}

/// A line of a story: the nodes that have done the same thing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub story_event: StoryEvent,
    /// The nodes, in the order in which they have acted; never empty.
    pub nodes: Vec<NodeId>,
    /// The event in which the last of the nodes has acted.
    pub event: EventId,
}
