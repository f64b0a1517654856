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
    /// It receives the client's request.
    Asked,
    /// It passes the request on to the leader.
    Forwarded,
    /// As the leader, it appends the entry at this index.
    Appended(u64),
    /// It already has the entry, and appends the client's retry at this index.
    Retried(u64),
    /// Its disk has the entry.
    Stored,
    /// Its acknowledgement reaches the leader.
    Acknowledged,
    /// Its acknowledgement completes the majority.
    Decided,
    /// It is the leader, and its own disk write completes the majority.
    DecidedByDisk,
    /// It commits the entry, and no single acknowledgement is known to be the reason.
    Committed,
    /// It commits the entry along with one of this later term.
    CommittedWith(u64),
    /// As the leader, it applies the entry.
    Applied,
    /// As the leader, it applies the entry, and its client receives the response.
    AppliedAndResponded,
    /// As a follower, it has learned of the commit and applies the entry.
    Learned,
    /// It applies a write of Kubernetes whose condition does not hold.
    Refused,
    /// As the primary of Redis, it executes the command before any other server.
    ExecutedFirst,
    /// As a replica of Redis, it executes the command.
    Executed,
    /// Its client receives a response.
    Responded,
    /// Its client receives this error.
    Failed(String),
    /// It crashes, and keeps the entry if it had it.
    Crashed,
    /// It crashes before the entry is on its disk.
    Lost,
    /// A link between it and this leader is cut.
    CutOff(NodeId),
    /// Its links to this leader work again.
    Reconnected(NodeId),
    /// All links work again. The node has no part in this.
    Healed,
    /// It stops acting as the leader.
    SteppedDown,
    /// It becomes the leader, with or without the entry.
    Succeeded { has_entry: bool },
    /// It deletes the entry from its log.
    Overwritten,
    /// It commits an entry that rules this one out.
    Superseded,
    /// It replaces its data with a snapshot of the leader's.
    Replaced,
    /// Its election timer is the first to run out after the leader has crashed.
    TimedOut,
    /// It asks for pre-votes.
    Polled,
    /// It starts an election, for this term if the story tells the terms apart.
    Stood(Option<u64>),
    /// It votes for this candidate.
    Voted(NodeId),
    /// It refuses to vote for this candidate.
    Denied(NodeId),
    /// Its vote reaches this candidate.
    Counted(NodeId),
    /// Its vote makes this candidate the leader.
    Elected(NodeId),
    /// It becomes the leader, and no single vote is known to be the reason.
    Won,
    /// It recognises this leader.
    Followed(NodeId),
    /// It does not answer this candidate.
    Ignored(NodeId),
    /// Its vote leaves no candidate of this term a chance.
    Split(u64),
    /// Its client is told to ask this node.
    Redirected(NodeId),
    /// It takes this step of a read.
    Read(ReadStep),
    /// Its reply confirms the leader for a read.
    Confirmed,
    /// Its confirmation completes the majority.
    Convinced,
    /// Its client receives the result of a read.
    Found(ReadResult),
    /// It starts with a log that ends at this index.
    Restarted(u64),
    /// Its catalog lacks writes that its log has.
    Lagged,
    /// It rejects an AppendEntries with this prevLogIndex.
    Rejected(u64),
    /// As the leader, it goes back to this nextIndex.
    BackedUp(u64),
    /// It deletes its entries from this index on.
    Truncated(u64),
    /// It appends the leader's entries with these indexes.
    Received(RangeInclusive<u64>),
    /// It has applied the entries up to this index.
    AppliedUpTo(u64),
    /// It has applied all that its leader has committed.
    CaughtUp,
    /// From now on, it needs a majority of this many voters, or `None` for two majorities.
    Configured(Option<usize>),
    /// It shuts down, because it is no longer a member.
    Removed,
    /// It does something that only Redis, ZooKeeper or Consul does.
    Reached(Milestone),
}

impl From<&Reply> for StoryEvent {
    fn from(reply: &Reply) -> Self {
        match reply {
            Reply::Done => Self::Responded,
            Reply::Refused(error) | Reply::Missing(error) => Self::Failed(error.clone()),
        }
    }
}

impl StoryEvent {
    /// Whether it commits the entry or ends the election.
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

    /// Whether later events must not join the lines before it.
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

/// The nodes that have done the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub story_event: StoryEvent,
    /// In the order in which they did it; never empty.
    pub nodes: Vec<NodeId>,
    /// The event in which the last of them did it.
    pub event: EventId,
}
