//! The reason in an answer: what follows the word "because".

use bytes::Bytes;
use glassraft_base::NodeId;

use crate::obstacle::Obstacle;
use crate::quorum::NoQuorum;
use crate::refusal::Refusal;
use crate::tally::Tally;

/// Why the claim of an answer holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// There is no reason to give.
    Unknown(Unknown),
    /// A single obstacle is the reason.
    Obstacle(Obstacle),

    // Why a node leads.
    /// The leader stood for this reason, and these other nodes gave it the votes that it needed.
    Elected {
        candidacy: Candidacy,
        voters: Vec<NodeId>,
    },
    /// The servers of ZooKeeper choose the one with the newest history.
    NewestHistory,
    /// What the sentinels or the servers of Redis have done.
    Redis(RedisReason),

    // Why none does.
    /// No node reaches a majority.
    NoQuorum(NoQuorum),
    /// Only these nodes reach a quorum, and their logs are too far behind to win its votes.
    OutdatedLogs(Vec<NodeId>),
    /// This leader or candidate reaches only so many of its voters.
    WithoutQuorum(NodeId, Tally),
    /// The last leader has stepped down, because it saw the higher term of this other node.
    Deposed(NodeId, NodeId),
    /// The last leader has stepped down, because it had not heard from a quorum.
    Resigned(NodeId),
    /// The last leader of Consul has stepped down, because its lease had run out.
    LeaseExpired(NodeId),
    /// No election is under way, because no timer has expired.
    NoTimeoutYet,
    /// The candidate has so many of the votes of its voters.
    TooFewVotes(NodeId, Tally),
    /// The node has so many of the pre-votes of its voters.
    TooFewPreVotes(NodeId, Tally),
    /// During joint consensus, the candidate lacks the votes of a majority of the old voters or of the new ones.
    JointVotes(NodeId),
    /// These candidates have divided the votes of this term among themselves.
    SplitVote(u64, Vec<NodeId>),
    /// Nobody can win a term, because these voters have given their votes to a candidate that is absent.
    SpentVotes {
        term: u64,
        voters: Vec<NodeId>,
        absence: Obstacle,
    },
    /// The candidate cannot win, because the logs of these voters are more up-to-date.
    OutdatedCandidate(NodeId, Vec<NodeId>),
    /// The candidate cannot win yet, because these voters have recently heard from a leader.
    LeaderStillTrusted(NodeId, Vec<NodeId>),
    /// These voters are in contact with a leader, so they will ignore the candidate without looking at its log.
    LeaderStillHeard(NodeId, Vec<NodeId>),
    /// The candidate's messages to these voters, or their votes, have been lost.
    VotesLost(NodeId, Vec<NodeId>),
    /// This node has already won the candidate's term.
    TermWon(NodeId, u64),
    /// All nodes time out together, because their timeouts have no spread.
    SameTimeouts,
    /// The servers of ZooKeeper have yet to agree on a successor.
    SuccessorPending,

    // Why a node has voted, or has not.
    /// No node has asked the voter for its vote.
    NoElectionYet,
    /// The voter has been a candidate in this term.
    OwnCandidacy,
    /// The candidate was the first in this term to ask with a log that is up-to-date.
    AskedFirst(u64),
    /// The voter has granted a pre-vote, which binds it to nothing.
    OnlyPreVote(NodeId),
    /// One of Raft's rules for voters has made the node refuse.
    Refusal(Refusal),
    /// The voter's log was more up-to-date when it was asked.
    LogWasAhead,
    /// The voter was already in this later term.
    LaterTerm(u64),
    /// A voter of the paper's Raft has disregarded this candidate, because it had recently heard from a leader (§6).
    Disregarded(NodeId),
    /// The node is not a voter in the candidate's configuration.
    NotAVoter,
    /// The RequestVote of this candidate has not arrived yet.
    RequestUnderWay(NodeId),
    /// The RequestVote of this candidate was lost.
    RequestLost(NodeId),
    /// The voter was down when the RequestVote of this candidate arrived.
    WasDown(NodeId),
    /// This candidate has sent the voter no RequestVote that has arrived or was lost.
    NotAsked(NodeId),
    /// The voter granted its vote, but crashed before that was on its disk.
    VoteNotSynced,

    // Why a timer runs.
    /// No heartbeat has restarted the timer, because of this obstacle if one is known.
    NoHeartbeat(Option<Obstacle>),

    // Why a write has survived.
    /// The majority that has committed the write and the one that has elected the leader share a node.
    SharedNode(Majorities),

    // Why an entry is committed.
    /// This leader has learned that a quorum has stored the entry.
    Acknowledged(NodeId),
    /// This leader has committed an entry of a later term at this index, and with it all entries before.
    CommittedWithLater(NodeId, u64),
    /// A quorum has stored the entry or a later one, longer ago than is looked back.
    AcknowledgedLongAgo,

    // Why it is not.
    /// No leader works, for this reason if an election is not simply under way.
    NoLeader(Option<Box<Reason>>),
    /// The leader has the acknowledgements of so many voters.
    TooFewAcknowledgements(NodeId, Tally),
    /// During joint consensus, the leader lacks a majority of the old voters or of the new ones.
    JointMajority {
        leader: NodeId,
        acknowledged: Tally,
        of_old_voters: bool,
    },
    /// The leader of ZooKeeper, whose count no frame shows, has not heard from a quorum.
    AwaitsQuorum(NodeId),
    /// The entry is from an earlier term. The leader's first own entry, if it has one, is at this index (Figure 8).
    EarlierTerm(NodeId, Option<u64>),
    /// This leader does not have the entry in its log.
    LeaderLacksEntry(NodeId),
    /// An entry of this term is committed in a log that lacks the entry.
    Overruled(u64),
    /// These nodes have replaced the entry with the log of a later leader.
    Overwritten(Vec<NodeId>),
    /// These nodes crashed before they had synced the entry.
    NotSynced(Vec<NodeId>),
    /// The disks of these nodes were wiped.
    Wiped(Vec<NodeId>),
    /// These nodes began a new log, as members of a restored or new cluster.
    NewCluster(Vec<NodeId>),
    /// A majority of ZooKeeper has adopted the history of this later epoch, which lacks the entry.
    LaterEpoch(u64),
    /// These servers of ZooKeeper dropped the entry for the history of a later leader.
    Truncated(Vec<NodeId>),

    // Why a node has its value.
    /// The entry at this index is the last committed write of the key.
    LastWrite(u64),
    /// The last write of the key, at this index, reached the leader after another.
    ArrivedLast(u64),
    /// The entry at this index has deleted the key.
    DeletedBy(u64),
    /// No committed entry writes the key.
    NeverWritten,
    /// The entry at this index is not committed, for the inner reason.
    Uncommitted(u64, Box<Reason>),
    /// The entry that had this index has been overruled or deleted, for the inner reason.
    OldEntry(u64, Box<Reason>),
    /// The value was in the backup from which the cluster was restored.
    FromBackup,
    /// The node has not received the entry at this index yet.
    EntryUnderWay(NodeId, u64),
    /// The node has the entry at this index, but does not know that it is committed.
    CommitUnknown(NodeId, u64),
    /// The node knows that the entry at this index is committed, but has not applied it.
    NotApplied(NodeId, u64),
    /// The node needs entries that this leader has replaced with a snapshot.
    NeedsSnapshot(NodeId),
    /// The node is not in the leader's configuration.
    NoMember(NodeId),
    /// The links between a node and this leader are cut.
    CutOff(NodeId, NodeId),

    // Why a client waits.
    /// The node has not heard of the leader yet.
    LeaderUnknown(NodeId),
    /// The request is on its way to this leader.
    Forwarding(NodeId),
    /// The write was lost on its way to the leader.
    ForwardLost,
    /// This leader has not appended the write, although nothing is known to be in its way.
    NotAppended(NodeId),
    /// The client has asked a learner, and will try again.
    LearnerRefuses(NodeId),
    /// The node was down, and the client has not tried again yet.
    Reconnecting(NodeId),
    /// The node does not serve clients yet.
    Starting(NodeId),
    /// This new leader has to commit an entry of its term before it answers reads.
    AwaitsOwnCommit(NodeId),
    /// This leader has to confirm with a quorum that it still leads, and reaches so many voters.
    Unconfirmable(NodeId, Tally),
    /// The node waits for this leader to confirm with a quorum that it still leads.
    Confirming(NodeId),
    /// The node has applied the request's entry, and the client has yet to hear of it.
    ResponseUnderWay,
    /// Another client is ahead in the queue of the lock with this name.
    Queued(Bytes),

    // Why it got its answer.
    /// The request's entry at this index has been committed and applied.
    EntryApplied(u64),
    /// The comparison of a transaction failed when its entry was applied.
    ComparisonFailed(u64),
    /// A leader has confirmed with a quorum that it leads, and the node has applied all that was committed by then.
    ConfirmedRead,
    /// The client has asked for this earlier revision.
    PastRevision(i64),
    /// The node has answered from its own catalog.
    LocalRead(NodeId),
    /// This server of ZooKeeper had no leader when the request failed, and so served no clients.
    NotServing(NodeId),
    /// This leader was handing over to this other node, and dropped the write.
    Handover(NodeId, NodeId),
    /// etcd has refused the request for this cause.
    Refused(ErrorCause),
    /// The client has been told this error, whose cause is not known.
    Error(String),
    /// The request's entry at this index was committed only after the client had given up.
    CommittedTooLate(u64),
    /// The client gave up or was ended before a response came.
    GaveUp,
}

/// The two majorities because of which a write survives a change of leader. Their nodes are in ascending order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Majorities {
    /// The nodes whose acknowledgements have committed the write.
    pub stored: Vec<NodeId>,
    /// The nodes whose votes have elected the later leader.
    pub voters: Vec<NodeId>,
    /// A node that is in both.
    pub shared: NodeId,
    pub leader: NodeId,
}

/// The cause of an error of etcd that a class is likely to meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorCause {
    /// The catalog has not reached the requested revision.
    FutureRevision,
    /// The history of the requested revision has been compacted.
    CompactedRevision,
    /// The database has exceeded its quota.
    NoSpace,
    /// The request names a lease that does not exist.
    NoLease,
    /// The request names no key.
    EmptyKey,
    /// No role of the user allows the request.
    NoPermission,
    /// A membership change might leave the cluster without a majority.
    EndangeredQuorum,
}

/// A reason that only Redis has. A node stands for its server or its sentinel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RedisReason {
    /// The server has been the primary from the start.
    FirstPrimary,
    /// The sentinels elected this one to lead a failover, and it chose the server.
    ChosenByElected(NodeId),
    /// A client told this sentinel to fail over, and it chose the server.
    ChosenOnOrder(NodeId),
    /// No sentinel reaches a majority of the others.
    TooFewSentinels,
    /// No sentinel regards the primary as down.
    Unnoticed,
    /// No sentinel knows of a quorum that regards the primary as down.
    TooFewAgree,
    /// No sentinel has won the votes to lead a failover.
    NoSentinelElected,
    /// This sentinel has found no replica that it could promote.
    NoSuitableReplica(NodeId),
    /// This sentinel is promoting this replica.
    Promoting(NodeId, NodeId),
    /// The server still acts as a primary, although this one has replaced it.
    Replaced(NodeId),
    /// The server has not copied the data of this primary.
    NotCopied(NodeId),
    /// None of the writes that the server has executed since it started is of the key.
    Unwritten,
    /// The server has replaced its data with that of this later primary, which never had the write.
    Resynchronised(NodeId),
    /// A primary does not wait for its replicas.
    Asynchronous,
}

/// Why no reason is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unknown {
    /// A rule of Raft or etcd has been changed.
    ChangedRules,
    /// The nodes run a student's program.
    Program,
    /// The system has no such concept, or does not show it.
    NoConcept,
    /// Data has been wiped, restored or made up, so Raft's guarantees do not hold.
    BrokenAssumptions,
    /// The nodes disagree about the members, or too many have been removed.
    Membership,
    /// The state and the recent events do not tell.
    NotRecorded,
}

/// Why a leader stood for election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Candidacy {
    /// No other node has stood before it since the previous leader was elected.
    TimedOutFirst,
    /// An election had no winner, and no other node stood before it in the next term.
    FirstAfterFailure,
    /// The leader was the first in its term, and its clock runs fast.
    FastClock,
    /// This former leader told it to.
    HandedOver(NodeId),
    /// The leader had an earlier rival, the user made it stand, or the cause is not known.
    Other,
}
