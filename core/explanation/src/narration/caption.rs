//! The sentences of the narration as data.

use std::rc::Rc;

use bytes::Bytes;

use glassraft_base::etcd_api::Error;
use glassraft_base::kubernetes::ObjectWrite;
use glassraft_base::{Configuration, HaltReason, NodeId};
use glassraft_world::{
    Action, EventKind, LogLine, LossReason, MessageKind, Packet, ProgramEvent, Staleness,
    SystemKind,
};

use super::{Refusal, Situation, Subject, Tally};

/// What a client has read of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadValue {
    /// The value; `None` if there is no such key.
    pub value: Option<Bytes>,
}

/// A sentence about an event.
#[derive(Clone, Debug, PartialEq)]
pub enum Caption {
    /// All nodes have started, and there is no leader yet.
    ClusterStarted {
        /// The number of nodes.
        nodes: usize,
    },
    /// A node has begun a new term, and is a candidate.
    StartedElection {
        node: NodeId,
        /// The term of the election.
        term: u64,
        /// Whether the node's election timer has expired. Otherwise it has won a pre-vote, or a user or its leader has asked for the
        /// election.
        timed_out: bool,
    },
    /// A node has voted for another.
    Voted {
        node: NodeId,
        /// The candidate that got the vote.
        candidate: NodeId,
        term: u64,
        /// The votes of the candidate so far, with its own.
        votes: Tally,
        /// During joint consensus, the votes of the outgoing configuration.
        outgoing: Option<Tally>,
    },
    /// A candidate has received a vote.
    GotVote {
        /// The candidate.
        node: NodeId,
        /// The voter.
        from: NodeId,
        /// The votes that the candidate has, with its own; `None` during joint consensus, when it needs two majorities.
        votes: Option<Tally>,
        /// The votes for the candidate that are still on their way.
        under_way: usize,
    },
    /// A node has refused its vote.
    RejectedVote {
        node: NodeId,
        /// The candidate that asked for the vote.
        candidate: NodeId,
        term: u64,
        /// Why the node has refused; `None` if that is not known.
        reason: Option<Refusal>,
    },
    /// The election timer of a node has expired, and the node asks for pre-votes.
    StartedPreVote {
        node: NodeId,
        /// The term of the election that would follow.
        term: u64,
    },
    /// A leader has not heard from a quorum for an election timeout, and steps down.
    LostQuorum { node: NodeId },
    /// The program on a node has written a line to its log.
    Logged { node: NodeId, line: LogLine },
    /// The service `seq-kv` answered the program on a node from an old state.
    StaleReply { node: NodeId, stale: Staleness },
    /// An event of a client program.
    Program {
        /// The node beside which the program runs.
        node: NodeId,
        event: ProgramEvent,
    },
    /// A candidate has won the election.
    Elected {
        node: NodeId,
        /// The term that the node leads.
        term: u64,
    },
    /// A leader or candidate has become a follower.
    SteppedDown {
        node: NodeId,
        /// Whether the node was the leader.
        led: bool,
        /// The node's new term.
        term: u64,
        /// The node that has told it of a higher term.
        told_by: Option<NodeId>,
        /// Whether a majority followed the node until now.
        was_followed: bool,
    },
    /// A node has crashed.
    Crashed {
        node: NodeId,
        /// Whether the node was the leader of the highest term.
        led: bool,
        /// How many unsynced entries were lost.
        lost_entries: u64,
    },
    /// A node has restarted after a crash.
    Restarted {
        node: NodeId,
        /// The index of the last entry on the node's disk.
        last: u64,
        /// Whether the node's disk has a catalog, too.
        has_catalog: bool,
    },
    /// A node has stopped because of an error.
    Halted {
        node: NodeId,
        /// The error.
        reason: HaltReason,
    },
    /// The first node has applied a membership change.
    MembershipChanged {
        node: NodeId,
        /// The new configuration.
        configuration: Rc<Configuration>,
    },
    /// A node has taken a snapshot and compacted its log.
    CompactedLog {
        node: NodeId,
        /// The last index that the snapshot includes.
        snapshot: u64,
        /// The first index that the log still has.
        first: u64,
    },
    /// A node has replaced its catalog and the start of its log by a snapshot.
    RestoredSnapshot {
        node: NodeId,
        /// The last index that the snapshot includes.
        index: u64,
        /// Whether the snapshot was on the node's own disk. Otherwise the leader has sent it.
        own: bool,
        /// Whether the leader no longer has the entries that the node lacked.
        is_needed: bool,
    },
    /// The user has done something that has no other event.
    Acted { action: Rc<Action> },
    /// A client has sent a request.
    Requested {
        node: NodeId,
        /// The subject of the request.
        subject: Subject,
        /// Whether the node is down.
        down: bool,
    },
    /// The leader has appended a new entry to its log, and replicates it.
    Proposed {
        /// The leader.
        node: NodeId,
        /// The subject of the entry.
        subject: Subject,
        /// Whether there is no other node to copy it.
        is_alone: bool,
    },
    /// A node has synced an entry to its disk.
    Persisted {
        node: NodeId,
        /// The subject of the last entry that is synced.
        subject: Subject,
        /// The voters that have synced the entry.
        copies: Tally,
        /// Whether the node is a voter and a single majority decides, unlike during joint consensus.
        is_counted: bool,
        /// The leader, if it does not know yet that a majority has the entry.
        unaware: Option<NodeId>,
    },
    /// A follower has overwritten entries that conflict with the log of its leader.
    TruncatedLog {
        /// The follower.
        node: NodeId,
        /// The subject of the last deleted entry.
        subject: Subject,
    },
    /// The first node has learnt that an entry is committed.
    Committed {
        node: NodeId,
        /// The subject of the entry.
        subject: Subject,
        /// The present term, if the entry is of an older one: it is committed with the first entry of this term.
        with: Option<u64>,
        /// The voters that the leader counts; empty if the sentence does not name them.
        by: Vec<NodeId>,
    },
    /// A node has applied an entry, and its catalog has changed.
    Applied {
        node: NodeId,
        /// The subject of the entry.
        subject: Subject,
        /// Whether the node's leader has just told it that the entry is committed.
        hears: bool,
    },
    /// A node has refused to write an object, because another client changed it after kube-apiserver had read it.
    Conflict {
        node: NodeId,
        /// The refused write.
        object: Box<ObjectWrite>,
    },
    /// A restarted node has applied as much as the others.
    CaughtUp { node: NodeId },
    /// A request has succeeded.
    Responded {
        /// The node that has answered.
        node: NodeId,
        /// What the client has read; `None` if it has not read a single key.
        read: Option<ReadValue>,
        /// For a transaction, whether its comparisons succeeded.
        succeeded: Option<bool>,
    },
    /// A client has received the list of members, which many commands fetch before they do anything else.
    ListedMembers { node: NodeId },
    /// A lease has expired, and the leader proposes to revoke it.
    LeaseExpired {
        /// The leader.
        node: NodeId,
        lease: i64,
    },
    /// A client has started a watch, or resumes it after its stream broke.
    StartedWatch {
        /// The node that serves the watch.
        node: NodeId,
        /// The first watched key.
        key: Bytes,
        /// The start revision; 0 for new events only.
        from: i64,
    },
    /// A client has started to keep a lease alive.
    StartedKeepAlive {
        /// The node that receives the keep-alives.
        node: NodeId,
        lease: i64,
    },
    /// A client has received events of its watch.
    ReceivedWatchEvents {
        /// The node that serves the watch.
        node: NodeId,
        /// The number of events.
        changes: usize,
        /// The revision of the last event.
        revision: i64,
    },
    /// The stream of a client broke. The client will open it again.
    StreamBroke {
        /// The node that served the stream.
        node: NodeId,
    },
    /// An error has ended the stream of a client, or a watcher on it.
    StreamEnded {
        /// The node that served the stream.
        node: NodeId,
        error: Error,
    },
    /// A request has failed.
    RequestFailed {
        /// The node that received the request.
        node: NodeId,
        error: Error,
        /// Whether the request may have been executed nevertheless, or still can be.
        unknown: bool,
    },
    /// The state of the cluster at a moment when nothing happens.
    Quiet(Situation),
    /// A message was lost.
    MessageLost {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The kind of the message.
        kind: MessageKind,
        /// The cause.
        reason: LossReason,
    },
    /// A node has sent a message, to one node or to several. The narrator never returns it.
    MessageSent {
        /// The first message.
        packet: Packet,
        /// All receivers.
        to: Vec<NodeId>,
    },
    /// An event that happens all the time. The narrator never returns it.
    Routine(EventKind),
}

impl Caption {
    /// Whether the sentence may stand above the picture. A line of a log may only if it is from a student's own program.
    #[must_use]
    pub fn is_caption(&self, system: SystemKind) -> bool {
        system == SystemKind::Maelstrom || !matches!(self, Self::Logged { .. })
    }
}
