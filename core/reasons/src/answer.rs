//! An answer, as data.

use bytes::Bytes;
use glassraft_base::{Micros, NodeId};
use glassraft_world::EventId;

use crate::forecast::{Forecast, Goal};
use crate::obstacle::Obstacle;
use crate::question::Question;
use crate::reason::Reason;

/// The answer to a question: a claim and the reason for it, and perhaps a forecast.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub question: Question,
    pub status: Status,
    pub claim: Claim,
    pub reason: Reason,
    pub aside: Option<Aside>,
    /// What each node concerned contributes, by ascending number.
    pub nodes: Vec<NodeReason>,
    /// The entries that the answer is about, as node and index.
    pub entries: Vec<(NodeId, u64)>,
    /// The event that has brought about what is asked, if that is known.
    pub cause: Option<EventId>,
    /// What a [`Forecaster`](crate::Forecaster) has found. [`why`](crate::why) leaves it empty.
    pub forecast: Option<Forecast>,
    /// What a forecast watches for; `None` if there is nothing to wait for.
    pub(crate) goal: Option<Goal>,
}

impl Answer {
    /// Whether the answer is about something that may still happen.
    #[must_use]
    pub fn may_have_forecast(&self) -> bool {
        self.goal.is_some()
    }

    /// The directions of the links that are in the way, as sender and receiver.
    #[must_use]
    pub fn wires(&self) -> Vec<(NodeId, NodeId)> {
        let obstacles = self.nodes.iter().flat_map(|node| &node.obstacles);
        obstacles.filter_map(|obstacle| obstacle.wire()).collect()
    }
}

/// How far the goal of a question is. The variants are in the order in which questions are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// An obstacle is in the way. Whether the cluster gets round it, only a forecast tells.
    Obstructed,
    /// What was attempted has ended without success.
    Failed,
    /// The goal does not hold yet, and no obstacle is in its way.
    UnderWay,
    /// The goal holds.
    Reached,
    /// There is no reason to give.
    Unknown,
}

/// The fact that an answer explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// This node is the working leader.
    Leads(NodeId),
    /// No node takes itself for the leader.
    NoLeader,
    /// Some node takes itself for the leader, but it is paused or has no quorum.
    NoWorkingLeader,
    /// This server of Redis is the primary.
    IsPrimary(NodeId),
    /// Redis has no working primary.
    NoPrimary,

    /// A node has given its vote to a candidate, which may be itself.
    Voted { voter: NodeId, candidate: NodeId },
    /// A node has refused a candidate its vote.
    Refused { voter: NodeId, candidate: NodeId },
    /// A node has neither voted nor refused in the latest election.
    NotVoted(NodeId),
    /// The node is a candidate, or asks for pre-votes.
    NotElected(NodeId),

    /// The node's election timer is running.
    TimerRuns(NodeId),
    /// The committed write of this key and value is in the log of a later leader.
    Survived(Bytes, Bytes),
    /// The entry at this index is committed.
    Committed(u64),
    /// The entry at this index is not committed so far.
    NotCommitted(u64),
    /// The entry is still in a log, but can never be committed.
    Lost(u64),
    /// No log has the entry any more. It wrote this key and value, unless it was of another kind.
    Deleted(u64, Option<(Bytes, Bytes)>),

    /// A node has the newest committed value of a key, or no value.
    HasValue { key: Bytes, value: Option<Bytes> },
    /// A node has the newest committed value of a key, and a write of that key is not committed.
    Unchanged(Bytes),
    /// This node's catalog lacks a committed change of the key.
    Behind(NodeId),
    /// This server of Redis has another value than the primary, and is not merely behind it.
    Differs(NodeId),

    /// This server of Redis has acknowledged the write of this key and value, and no longer has it.
    Erased(NodeId, Bytes, Bytes),
    /// A client has no response yet.
    Waits,
    /// A write has been acknowledged to its client.
    GotOk,
    /// A client has read this value, or found no such key.
    GotValue(Option<Bytes>),
    /// A client has had any other successful response.
    GotResponse,
    /// A request has failed with an error.
    GotError,
    /// A client has given up, or its connection has broken.
    GotNoAnswer,
}

/// A further fact that is worth knowing beside the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aside {
    /// The nodes send nothing, or never time out, unless the user tells them to.
    Manual,

    /// The leader's heartbeats restart the election timers of all running voters.
    Heartbeats,
    /// This former leader has not heard of the later term.
    OldLeader(NodeId),
    /// The previous leader stepped down, because it saw the higher term of this other node.
    Deposed(NodeId, NodeId),
    /// This node has stood in the leader's term, with a log that was less up-to-date.
    OutdatedRival(NodeId),
    /// This node has stood in the leader's term.
    OutvotedRival(NodeId),
    /// The voter has also refused this candidate of the same term.
    AlsoRefused(NodeId),

    /// Raft's Leader Completeness Property holds for the entry.
    Permanent,
    /// This voter had stored the entry, so it would have refused a candidate without it.
    WouldHaveRefused(NodeId),
    /// This leader is the only one of its voters that had helped to commit the entry.
    HadItItself(NodeId),
    /// This node will ask for votes or pre-votes when its timer expires.
    StandsAtTimeout(NodeId),
    /// The entry was never committed, so no client was told that it had succeeded.
    NoPromise,

    /// The value that the last change has replaced came from the entry with this index.
    Replaces(u64),
    /// The value that was read had already been replaced at another node.
    Stale,
    /// The client has given up, but its write is committed.
    WriteCommitted,
    /// The client has given up, and a conflicting entry is committed.
    WriteLost,
}

/// What one node contributes to an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeReason {
    pub node: NodeId,
    pub part: Part,
    /// What keeps the node from doing its part, the lasting obstacles first.
    pub obstacles: Vec<Obstacle>,
    /// The time until the node's election timer expires, if that matters.
    pub timeout_in_us: Option<Micros>,
}

impl NodeReason {
    pub(crate) fn new(node: NodeId, part: Part) -> Self {
        Self {
            node,
            part,
            obstacles: Vec::new(),
            timeout_in_us: None,
        }
    }

    /// A node that is held up by these obstacles, or that does its part if there is none.
    pub(crate) fn unless(obstacles: Vec<Obstacle>, node: NodeId, part: Part) -> Self {
        // A node halts when its disk is full, so that explains more than that it is down.
        let full_disk = obstacles
            .iter()
            .find(|it| matches!(it, Obstacle::FullDisk(_)));
        let shown = full_disk.or(obstacles.first());
        let part = shown.copied().map_or(part, Part::Obstructed);
        Self {
            obstacles,
            ..Self::new(node, part)
        }
    }

    /// Whether the node counts for the goal or against it.
    #[must_use]
    pub fn mark(&self) -> Mark {
        use Part as P;
        match self.part {
            P::Obstructed(obstacle) if obstacle.is_lasting() => Mark::Against,
            P::Leads
            | P::Running
            | P::VotedForItself
            | P::VotedFor(_)
            | P::GrantedPreVote
            | P::OnItsDisk
            | P::Acknowledged
            | P::KnowsCommit
            | P::Applied(_)
            | P::InBothMajorities
            | P::Answered => Mark::For,
            P::Obstructed(_)
            | P::VoteUnderWay
            | P::NotAskedYet
            | P::Writing
            | P::AcknowledgementUnderWay
            | P::AwaitsEntry
            | P::AwaitsSnapshot
            | P::LogDiffers
            | P::AwaitsCommitIndex
            | P::HasRequest => Mark::Pending,
            P::OldLeader(_)
            | P::VotedForRival(_)
            | P::StandsItself
            | P::Refused
            | P::Ignored
            | P::Wiped
            | P::MessageLost
            | P::LogAhead
            | P::LogBehind
            | P::TrustsLeader(_)
            | P::LaterTerm(_)
            | P::LacksEntry
            | P::OtherEntry
            | P::DeletedEntry => Mark::Against,
            P::Follows | P::NoLeader | P::Learner | P::NoMember | P::HasEntry => Mark::Neutral,
        }
    }
}

/// How a node's part is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The node counts for the goal.
    For,
    /// The node has yet to do its part.
    Pending,
    /// The node will not do its part as things are.
    Against,
    /// The node neither helps nor hinders.
    Neutral,
}

/// The part that a node has in a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// An obstacle keeps the node from doing its part.
    Obstructed(Obstacle),
    /// The node is down, and its disk has been wiped.
    Wiped,
    /// The node runs, and reaches the node that the answer is about.
    Running,
    /// The node has no vote, and counts towards no quorum.
    Learner,
    /// The node is not in the leader's configuration.
    NoMember,
    /// The node is the leader that the answer is about.
    Leads,
    /// The node still takes itself for the leader of this earlier term.
    OldLeader(u64),
    /// The node follows the leader, without having voted for it.
    Follows,
    /// The node does not follow the working leader yet.
    NoLeader,

    /// The node is the candidate, and has its own vote.
    VotedForItself,
    /// The node has voted for the candidate or leader that the answer is about.
    VotedFor(NodeId),
    /// The candidate has the node's pre-vote.
    GrantedPreVote,
    /// The node has voted for the candidate, which does not know it yet.
    VoteUnderWay,
    /// The node can still vote for the candidate.
    NotAskedYet,
    /// The candidate's request to the node, or the node's vote, has been lost.
    MessageLost,
    /// The node has given its vote to this other candidate.
    VotedForRival(NodeId),
    /// The node is a rival of the candidate, and has voted for itself.
    StandsItself,
    /// The node has refused its vote.
    Refused,
    /// The node has received the candidate's request, and has not replied.
    Ignored,
    /// The node's log is more up-to-date than the candidate's.
    LogAhead,
    /// The node cannot win, because too many logs are more up-to-date than its own.
    LogBehind,
    /// The node still takes this node for the leader.
    TrustsLeader(NodeId),
    /// The node has moved on to this later term.
    LaterTerm(u64),

    /// The node has synced the entry, which is all that a leader's own share of a quorum takes.
    OnItsDisk,
    /// The leader knows that the node has stored the entry.
    Acknowledged,
    /// The node has the entry in its log, but not on its disk yet.
    Writing,
    /// The node's acknowledgement is in flight.
    AcknowledgementUnderWay,
    /// The entry has not reached the node yet.
    AwaitsEntry,
    /// The node needs the leader's snapshot first.
    AwaitsSnapshot,
    /// The leader is still looking for the place where the node's log matches its own.
    LogDiffers,
    /// The entry is in the node's log.
    HasEntry,
    /// The node's log ends before the entry.
    LacksEntry,
    /// The node has an entry of another term at that index.
    OtherEntry,
    /// The node had the entry, and no longer has it.
    DeletedEntry,
    /// The node knows that the entry is committed.
    KnowsCommit,
    /// The node has the entry, but does not know that it is committed.
    AwaitsCommitIndex,
    /// The node has applied the entry at this index.
    Applied(u64),

    /// The node has both acknowledged the entry and voted for the later leader.
    InBothMajorities,
    /// The client's request waits at the node.
    HasRequest,
    /// The node has answered the client.
    Answered,
}
