//! What an outcome says, as data.

use glassraft_base::{Micros, NodeId};
use glassraft_reasons::failed_elections::Cause;
use glassraft_world::{EventId, Packet};

use crate::narration::{Caption, Subject, Tally};
use crate::quorum::NoQuorum;
use crate::stop::{ReadResult, RefusedWrite, Tampered};

/// How an episode has ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The number of events before the episode, and at its end.
    pub start: u64,
    pub events: u64,
    /// The time from which the outcome is shown. That is 1 µs after its last event, which has a stop and a caption of its own.
    pub at: Micros,
    /// What the outcome says; never empty.
    pub findings: Vec<Finding>,
}

impl Outcome {
    /// Whether the episode has only gone on for too long, and may still come to rest with another outcome.
    #[must_use]
    pub fn is_provisional(&self) -> bool {
        matches!(
            self.findings.first(),
            Some(Finding::Unstable { .. } | Finding::Unsettled(_))
        )
    }
}

/// One fact of an outcome.
#[derive(Clone, Debug, PartialEq)]
pub enum Finding {
    /// A leader works, after this long without one.
    TookOver { leader: NodeId, gap_us: Micros },
    /// A node has returned with a higher term, and has thereby deposed a leader that had a quorum.
    Deposed { node: NodeId, leader: NodeId },
    /// The leader could not commit another write, because only these voters have room on their disks.
    TooFewDisks(NodeId, Tally),
    /// The disk of this leader is full.
    FullDisk(NodeId),
    /// Finding a new leader has taken this many elections.
    Elections(u64),
    /// This former leader is paused or cut off, and does not know that it has been replaced.
    Unaware(NodeId),
    /// The new leader has all writes that were committed before. They are listed unless there are too many, they cannot be told apart,
    /// or further writes have been committed since.
    Survived(Vec<Subject>),
    /// The new leader has all that was committed before, including this deletion, whose key has not been written since.
    DeletionSurvived(Subject),
    /// The new leader has timed out early, because its clock runs fast.
    HeadStart(NodeId),
    /// The leader has not changed, and these voters can store its entries.
    StillLeads(NodeId, Tally),
    /// Only these nodes can commit.
    Majority(Vec<NodeId>),
    /// These nodes can win no election.
    Minority(Vec<NodeId>),
    /// These servers of ZooKeeper have no leader, and so answer not even reads.
    NotServing(Vec<NodeId>),
    /// Redis has no running primary, and too few of its sentinels are in contact to promote one.
    NoPrimary,
    /// The primary of Redis is the same, and reaches these of the other servers.
    StillPrimary(NodeId, Tally),
    /// Writes that Redis has acknowledged, and that have the same fate.
    Acknowledged(Vec<Subject>, RedisFate),
    /// The leader does without these running nodes, although they reach a majority.
    Unreached(NodeId, Vec<NodeId>),
    /// No node reaches a majority.
    NoQuorum(NoQuorum),
    /// So many terms have begun in this time, without a lasting leader.
    Unstable {
        terms: u64,
        span_us: Micros,
        /// The main cause comes first.
        causes: Vec<Cause>,
    },
    /// The cluster has not come to rest in this time, for another reason than failed elections.
    Unsettled(Micros),
    /// These nodes are back, and level with the leader.
    CaughtUp(Vec<NodeId>, NodeId),
    /// A node that has caught up needed the leader's snapshot for that.
    Snapshot,
    /// The membership has changed, and there are now these voters and learners.
    Members(Vec<NodeId>, Vec<NodeId>),
    /// Consul's Autopilot has removed these servers, which leaves this many voters.
    VotersRemoved(Vec<NodeId>, usize),
    /// Consul's Autopilot has made these servers voters again, so that there are this many.
    VotersRestored(Vec<NodeId>, usize),
    /// Two committed writes compete for a key, which has the value of the later one in the log.
    Wins { later: Subject, earlier: Subject },
    /// How many of the user's latest writes are committed, and how many of their clients were told so.
    RecentWrites {
        count: usize,
        committed: usize,
        acknowledged: usize,
    },
    /// Writes with the same fate in the order of the log, and whether none of their clients has had an answer.
    Writes {
        subjects: Vec<Subject>,
        fate: Fate,
        is_untold: bool,
    },
    /// A client has sent this undecided write so often, and a log has an entry for each time.
    Retried(Subject, usize),
    /// So many nodes run, of so many in all, and their catalogs are identical.
    SameCatalogs(Tally),
    /// This node does not reach the working leader, and keeps starting elections.
    Campaigns(NodeId),
    /// This leader of etcd is a learner.
    LeadsWithoutVote(NodeId),
    /// This leader has dropped a write, because it was trying to hand over to this other node.
    Handover(NodeId, NodeId),
    /// The network has healed, and no node has deleted an entry.
    NothingDiscarded,
    /// What a client has read in an event, and whether that is still the leader's value.
    Read {
        result: ReadResult,
        event: EventId,
        is_current: bool,
    },
    /// A read at this node has failed, and whether that is because the node was down or paused.
    Unanswered(NodeId, bool),
    /// A client has had no answer for over a minute, and does not give up.
    ClientWaits,
    /// etcd has refused a membership change, because it would endanger the quorum.
    Unhealthy,
    /// A write has been refused in this event.
    Refused(RefusedWrite, EventId),
    /// The response to any other request.
    Response(Caption, EventId),
    /// A client of etcd has moved its watch or its lease to another endpoint in this event.
    ClientMoved(Caption, EventId),
    /// The end of a message that the user has duplicated or delayed.
    Tampered(Tampered),
    /// The user still holds this message.
    Held(Packet),
    /// The leader has sent these nodes again the entries that the user had dropped.
    Resent(NodeId, Vec<NodeId>),
    /// The cluster has done without what else the user has dropped.
    Dropped,
}

/// What has become of a write, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The leader that appended the write has committed it.
    Committed,
    /// This later leader had the write in its log, and has committed it along with an entry of its own term.
    Inherited(NodeId),
    /// A second entry for the write is committed.
    Repeated,
    /// The write is lost, because a conflicting entry is committed.
    Overruled,
    /// The write is lost because a conflicting entry is committed, and these nodes have deleted it.
    Discarded(Vec<NodeId>),
    /// The write is lost, because no log, message or client has it.
    Vanished,
    /// The write is lost: no log, message or client has it, and the node at which it was requested is down.
    SentToCrashed(NodeId),
    /// The write is undecided: this leader has it from an earlier term, and needs an entry of its own.
    AwaitsEntry(NodeId),
    /// The write is undecided, but this leader lacks it.
    Doomed(NodeId),
    /// The write is undecided, and these nodes have it.
    AwaitsQuorum(Vec<NodeId>),
    /// The write is undecided, because it may still reach a leader.
    UnderWay,
}

/// What has become of a write that Redis has acknowledged. None is ever final, except a loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RedisFate {
    /// The primary that executed the write still has it, and it is on these of the servers.
    Copied(Tally),
    /// This later primary has the write.
    Survived(NodeId),
    /// The working primary lacks the write, or there is none. It is on these servers, or else in a message.
    Undecided(Vec<NodeId>),
    /// No server, disk or message has the write.
    Lost,
}

/// What has become of one of the user's writes or deletions so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFate {
    /// The request may still take effect, or be lost.
    Undecided,
    /// A leader has committed the request's entry, whatever the client was told.
    Committed,
    /// The working primary of Redis has executed the request, and it is on these of the servers.
    Copied(Tally),
    /// The request has taken effect, and a later one has given its key another value.
    Replaced,
    /// The write has taken effect, and a later request has deleted its key.
    Deleted,
    /// The request can never take effect, or Redis has lost what it had executed.
    Lost,
}

impl Finding {
    /// Whether the finding says what has become of a request, rather than of the cluster.
    #[must_use]
    pub fn is_about_request(&self) -> bool {
        matches!(
            self,
            Self::Writes { .. }
                | Self::Wins { .. }
                | Self::Retried(..)
                | Self::Acknowledged(..)
                | Self::Read { .. }
                | Self::Unanswered(..)
                | Self::ClientWaits
                | Self::Unhealthy
                | Self::Refused(..)
                | Self::Response(..)
        )
    }
}

impl Fate {
    /// Whether the write can never be committed.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        matches!(
            self,
            Self::Overruled | Self::Discarded(_) | Self::Vanished | Self::SentToCrashed(_)
        )
    }

    /// Whether the write is committed, for whatever reason.
    #[must_use]
    pub fn is_committed(&self) -> bool {
        matches!(self, Self::Committed | Self::Inherited(_) | Self::Repeated)
    }
}
