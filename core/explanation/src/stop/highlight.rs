//! What a caption says at a stop, as data. The narrator tells of single events, whereas a stop joins a cause with its effects.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::{Action, EventId, Milestone, Packet};

use super::read_result::ReadResult;
use super::reads::ReadStep;
use super::refused_write::RefusedWrite;
use super::tampered_message::Tampered;
use crate::narration::{Caption, Subject, Tally};

/// One thing that has happened at a stop. “The node” is [that of the stop](super::Stop::node).
#[derive(Clone, Debug, PartialEq)]
pub enum Highlight {
    /// What the narrator says about one of the events.
    Narrated(Caption, EventId),
    /// What this node of Redis, ZooKeeper or Consul has decided.
    Milestone(NodeId, Milestone),
    /// A client of Redis, ZooKeeper or Consul asks the node to read or write a key.
    Asked(Subject),
    /// The node, a primary of Redis, executes a write and acknowledges it at once.
    Executed {
        write: Subject,
        /// Whether the result is OK. Some commands, such as SETNX, have another one.
        answers_ok: bool,
    },
    /// The node, a server of ZooKeeper, begins to serve clients as a follower of this leader.
    Serves(NodeId),
    /// The decision in the stop's step of Raft, with its reason.
    Decision,
    /// The user has made the same change in several places.
    Actions(Vec<Rc<Action>>),

    /// The node passes a client's write on to this leader.
    Forwarded(NodeId),
    /// The client is told to ask this node instead.
    Redirected(NodeId),
    /// The client is told to ask this node instead, although it is down.
    Misdirected(NodeId),
    /// The leader appends a request that its log already has.
    Repeated(Subject),
    /// The node cannot serve a request, because it knows no leader.
    NoLeader,
    /// What the node has just sent to this leader will not arrive.
    Unreachable(NodeId),
    /// A request has timed out at a node that reaches only these voters, which are no majority.
    Outnumbered(Tally),
    /// A request has timed out, and another entry has been committed in the place of its write.
    Abandoned(Subject),
    /// A client learns that its write has no effect.
    Refused(RefusedWrite),
    /// The message on which the user has acted.
    Affected(Packet),
    /// A message that the user has duplicated or delayed arrives.
    Tampered(Tampered),
    /// The message that has arrived was sent before this node crashed.
    SenderDown(NodeId),
    /// These nodes reach a majority, which none did before.
    Reunited(Vec<NodeId>),
    /// What the leader's new entry would do to a member.
    Concerns(NodeId, MemberFate),
    /// A read gets one step further.
    Read(ReadStep),
    /// The result of a read.
    Found(ReadResult),

    /// The node appends entries of this leader, perhaps in the place of others.
    Received {
        leader: NodeId,
        entries: RangeInclusive<u64>,
        replaces: bool,
    },
    /// The node has entries on its disk, and sends its acknowledgement.
    Stored {
        leader: NodeId,
        entries: RangeInclusive<u64>,
    },
    /// The node has the snapshot of this leader on its disk, and sends its acknowledgement.
    StoredSnapshot(NodeId),
    /// A leader counts an acknowledgement, or its own disk write.
    Counted(Count),
    /// The node applies entries. `subject` is the only one that matters, if there is such an entry.
    Applied {
        entries: RangeInclusive<u64>,
        subject: Option<Subject>,
        /// Whether the node is a follower that has just learned of the commit.
        learns: bool,
        responds: bool,
    },
    /// The node applies the entries that the previous highlight has named.
    AppliedToo { count: u64, responds: bool },

    /// The node has not won the previous term, and stands again.
    StoodAgain,
    /// The node stands because this leader has told it to.
    HandedOver(NodeId),
    /// This node is the only other candidate of the term.
    Rival(NodeId),
    /// The candidate reaches only these voters, which are no majority.
    CannotWin(Tally),
    /// The candidate comes too late, because this leader has won this term.
    TooLate(NodeId, u64),
    /// The node ignores a candidate, because it is in contact with a leader.
    Ignored { candidate: NodeId, leader: NodeId },
    /// The node has its vote on its disk, and sends it to this candidate.
    SentVote(NodeId),
    /// The node's slow disk has yet to store what it has received.
    Unstored,
    /// After links have been cut, a node reaches only these others.
    ReachesOnly(NodeId, Vec<NodeId>),
    /// A vote arrives. `votes` is `None` if the node has already won.
    Vote { from: NodeId, votes: Option<Tally> },
    /// The new leader appends a no-op entry.
    NoOp,
    /// These candidates have divided the votes of the node's term among them.
    SplitVote(Vec<NodeId>),
    /// The node has moved to a later term, or has become a follower, without knowing a leader.
    NewTerm,
    /// The node has found the leader of its term.
    Follows(NodeId),

    /// The crash has taken a write out of the node's catalog, but not out of its log.
    CatalogFellBack(Subject),
    /// The crashed leader had not committed this write, which these voters have stored.
    Pending(Subject, Tally),
    /// Messages of the crashed node will still tell their receivers something.
    LastMessages,
    /// Several nodes are down now.
    Down(Vec<NodeId>),
    /// The node starts with what its disk has kept.
    Restarted,
    /// The restarted node is still bound by its vote for this candidate, in a term that has no leader yet.
    KeptVote(NodeId),
    /// The node has timed out early, because its clock runs fast.
    FastClock,
    /// The node has timed out although it reaches this leader, whose clock runs slow.
    SlowLeader(NodeId),
    /// The node's log has writes that it does not know to be committed.
    CatalogLags,
    /// The node's configuration has gained or lost these voters.
    Majority(Vec<NodeId>),
    /// The raft crate puts an empty entry in the place of a membership change that comes too early.
    Placeholder,
}

/// What a membership change makes of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberFate {
    /// The node is added with a vote, or promoted.
    Voter,
    /// The node receives the log, but has no vote.
    Learner,
    /// The node leaves the cluster.
    Removed,
}

/// A leader's count for one entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    pub leader: NodeId,
    /// The node that has just been counted.
    pub from: NodeId,
    pub index: u64,
    pub subject: Subject,
    /// The voters that have acknowledged the entry.
    pub counted: Vec<NodeId>,
    /// The voters that have not acknowledged the entry.
    pub missing: Vec<NodeId>,
    /// Whether the entry needs a majority of two configurations.
    pub is_joint: bool,
    pub verdict: Verdict,
}

/// What follows from an acknowledgement.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    /// There is no majority yet.
    TooFew,
    /// The entry is committed, and with it perhaps this earlier write.
    Commits(Option<Subject>),
    /// The entry was committed before.
    Late,
    /// The node is not a voter.
    Learner,
    /// The entry is from an earlier term, so counting cannot commit it.
    EarlierTerm,
}
