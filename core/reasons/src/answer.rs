//! An answer, as data.

use bytes::Bytes;
use glassraft_base::{Micros, NodeId};
use glassraft_world::{Action, EventId};

use crate::obstacle::Obstacle;
use crate::question::Question;
use crate::reason::Reason;

/// The answer to a question: a claim, the reason for it, and what would change it.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub question: Question,
    pub status: Status,
    pub claim: Claim,
    pub reason: Reason,
    pub outlook: Option<Outlook>,
    /// What each node concerned contributes, by ascending number.
    pub nodes: Vec<NodeReason>,
    /// The repairs that would help, at most one for each node.
    pub repairs: Vec<Repair>,
    /// The entries that the answer is about, as node and index.
    pub entries: Vec<(NodeId, u64)>,
    /// The event that has brought about what is asked, if that is known.
    pub cause: Option<EventId>,
}

impl Answer {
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
    /// The goal will not be reached while the obstacles remain.
    Blocked,
    /// Something is in the way, but the cluster may get round it, for example with another leader.
    Hindered,
    /// The goal will never be reached.
    Impossible,
    /// The goal needs only time.
    UnderWay,
    Reached,
    /// There is no reason to give.
    Unknown,
}

/// The fact that an answer explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    Leads(NodeId),
    NoLeader,
    /// Some node takes itself for the leader, but it is paused or has no quorum.
    NoWorkingLeader,
    /// This server of Redis is the primary.
    IsPrimary(NodeId),
    NoPrimary,

    Voted {
        voter: NodeId,
        candidate: NodeId,
    },
    Refused {
        voter: NodeId,
        candidate: NodeId,
    },
    NotVoted(NodeId),
    /// The node is a candidate, or asks for pre-votes.
    NotElected(NodeId),

    Committed(u64),
    NotCommitted(u64),
    /// The entry is still in a log, but can never be committed.
    Lost(u64),
    /// No log has the entry any more. It wrote this key and value, unless it was of another kind.
    Deleted(u64, Option<(Bytes, Bytes)>),

    /// A node has the newest committed value of a key, or no value.
    HasValue {
        key: Bytes,
        value: Option<Bytes>,
    },
    /// A node has the newest committed value of a key, and a write of that key is not committed.
    Unchanged(Bytes),
    Behind(NodeId),

    Waits,
    GotOk,
    /// A client has read this value, or found no such key.
    GotValue(Option<Bytes>),
    GotResponse,
    GotError,
    GotNoAnswer,
}

/// What would change an answer, or what follows from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// The only repair that is offered is enough.
    OneRepair,
    AnyRepair,
    AnyTwoRepairs,
    /// The repairs are enough together.
    AllRepairs,
    /// One repair is enough, and without it another node will be elected.
    RepairOrSuccessor,
    /// The repairs would help, but so might waiting.
    RepairOrWait,
    /// No fault is in the way.
    Time,
    /// The nodes send nothing, or never time out, unless the user tells them to.
    Manual,

    /// This node's election timer is the next to expire.
    NextTimeout {
        node: NodeId,
        in_us: Micros,
    },
    /// The next timeout starts this term.
    NextTerm(u64),
    /// The leader's heartbeats restart the election timers of all running voters.
    Heartbeats,
    /// This former leader has not heard of the later term.
    OldLeader(NodeId),
    /// This node has also stood, with a log that was less up-to-date than the leader's.
    OutdatedRival(NodeId),
    /// This node has stood in the same term.
    OutvotedRival(NodeId),
    /// A candidate without a quorum starts one election after another.
    KeepsStanding,
    /// The voter has also refused this candidate of the same term.
    AlsoRefused(NodeId),

    /// Every future leader will have the entry.
    Permanent,
    /// The entry will be committed together with the leader's next one.
    NextEntryCommits,
    /// The entry is lost once the leader commits an entry of its own term.
    NextCommitOverrules,
    /// The nodes that have the entry delete it when a leader reaches them.
    WillBeDeleted,
    /// The entry was never committed, so no client was told that it had succeeded.
    NoPromise,

    /// The entry with this index wrote the key earlier.
    Replaces(u64),
    /// The value that was read had already been replaced at another node.
    Stale,
    /// The client waits until it gives up.
    ClientGivesUp,
    /// The client has given up, but its write is committed.
    WriteCommitted,
    /// The client has given up, but its write may still be committed.
    WriteUndecided,
    WriteLost,
}

/// The ordinary actions that remove the obstacles of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    pub node: NodeId,
    /// The actions, in the order in which to take them.
    pub actions: Vec<Action>,
    /// All obstacles that the actions remove, beginning with the node's own.
    pub removes: Vec<Obstacle>,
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
    For,
    Pending,
    Against,
    Neutral,
}

/// The part that a node has in a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Obstructed(Obstacle),
    /// The node runs, and reaches the node that the answer is about.
    Running,
    Learner,
    NoMember,
    Leads,
    /// The node still takes itself for the leader of this earlier term.
    OldLeader(u64),
    Follows,
    NoLeader,

    VotedForItself,
    VotedFor(NodeId),
    GrantedPreVote,
    VoteUnderWay,
    NotAskedYet,
    /// The candidate's request to the node, or the node's vote, has been lost.
    MessageLost,
    VotedForRival(NodeId),
    /// The node is a rival of the candidate, and has voted for itself.
    StandsItself,
    Refused,
    /// The node's log is more up-to-date than the candidate's.
    LogAhead,
    /// The node cannot win, because too many logs are more up-to-date than its own.
    LogBehind,
    /// The node ignores candidates, because it has recently heard from this leader.
    TrustsLeader(NodeId),
    LaterTerm(u64),

    OnItsDisk,
    Acknowledged,
    /// The node has the entry in its log, but not on its disk yet.
    Writing,
    AcknowledgementUnderWay,
    AwaitsEntry,
    AwaitsSnapshot,
    /// The leader is still looking for the place where the node's log matches its own.
    LogDiffers,
    HasEntry,
    LacksEntry,
    OtherEntry,
    DeletedEntry,
    KnowsCommit,
    AwaitsCommitIndex,
    Applied(u64),

    HasRequest,
    Answered,
}
