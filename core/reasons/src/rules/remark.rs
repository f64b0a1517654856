//! What can be said about a step, as data. `web/layers/words/src/cluster/rules/remarks.rs` names the text of each remark.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_raft::RuleChanges;
use glassraft_world::MessageKind;
use glassraft_world::orders::Order;
use glassraft_world::raft_log::LogEntry;

/// Makes a remark, and converts each value to the type of its field: `remark!(Wins, node, term = packet.term)`.
macro_rules! remark {
    (@value $field:ident) => { $field };
    (@value $field:ident $value:expr) => { $value };
    ($variant:ident, $($field:ident $(= $value:expr)?),+ $(,)?) => {
        Remark::$variant { $($field: remark!(@value $field $($value)?).into()),+ }
    };
}
pub(super) use remark;

/// A range of entries that a remark names.
#[derive(Clone, Debug, PartialEq)]
pub struct Entries {
    pub indexes: RangeInclusive<u64>,
    /// The entries themselves, or none if the remark names only their indexes.
    pub contents: Vec<LogEntry>,
}

/// The title of a step, its outcome, or a note on how it differs from the paper. `node` is the one that takes the step, and `from` the
/// sender of its message.
#[derive(Clone, Debug, PartialEq)]
#[rustfmt::skip] // It is a table with a row for each remark.
pub enum Remark {
    /// Several sentences in this order.
    Several { sentences: Vec<Remark> },
    /// The node carries out an order of the user. If no sentence says more about that, the title has to do.
    Obeys { node: NodeId, order: Option<Order>, title: Box<Remark> },
    /// The node has a new configuration.
    Uses { node: NodeId, members: Rc<Configuration> },
    /// What these changed rules do.
    Describes { changed: RuleChanges },
    /// No rule applies to a stop.
    NoRule,
    /// The step begins with a message.
    TitleReceives { node: NodeId, from: NodeId, message: MessageKind },

    // What a step begins with, and the comparison of terms.
    /// The message has had no effect that a rule explains.
    DoesNotAct { node: NodeId, from: NodeId, message: MessageKind },
    /// A reply comes from a node that is not a member.
    IgnoresStranger { node: NodeId, from: NodeId },
    /// A server of Consul gives no vote to a candidate outside its configuration.
    ConsulStranger { node: NodeId, candidate: NodeId },
    /// A leader sees a later term than its `current` one.
    StepsDown { node: NodeId, from: NodeId, term: u64, current: u64 },
    /// Any other node sees a later term.
    AdoptsTerm { node: NodeId, from: NodeId, term: u64, current: u64 },
    /// A message of an earlier term gets no reply.
    IgnoresOldTerm { node: NodeId, from: NodeId, message: MessageKind, term: u64, current: u64 },
    /// A request for a pre-vote is of an earlier term.
    RefusesOldTerm { node: NodeId, from: NodeId, term: u64, current: u64 },
    /// Any other request of an earlier term gets a reply.
    RejectsOldTerm { node: NodeId, from: NodeId, message: MessageKind, term: u64, current: u64 },
    /// The node works through what arrived while it could not run.
    Resumes { node: NodeId },
    /// The step begins with the election timeout.
    TitleTimeout { node: NodeId },
    /// The step begins with a leader's check of its quorum.
    TitleQuorum { node: NodeId },
    /// The step begins with the end of a disk write.
    TitleSynced { node: NodeId },
    /// The node stops.
    TitleDown { node: NodeId },
    /// The node starts.
    TitleStart { node: NodeId },
    /// The step begins with a read-only query.
    PaperTitleQuery { node: NodeId },
    /// The step begins with a client's write.
    TitleProposal { node: NodeId },
    /// The step begins with anything else.
    TitleOther { node: NodeId },
    /// The sender of an outdated request does not learn the later term.
    NoteNoReply,
    /// The paper has no trial election.
    NotePreVote,
    /// The reply only carries the later term.
    NoteBareReply,

    // Followers.
    /// An AppendEntries begins below the commit index.
    SkipsCommitted { node: NodeId, index: u64, commit: u64 },
    /// The entry at prevLogIndex has its `own` term, and not prevLogTerm.
    RejectsMismatch { node: NodeId, index: u64, own: u64, term: u64 },
    /// The log ends before prevLogIndex.
    RejectsMissing { node: NodeId, index: u64, last: u64 },
    /// The entry at prevLogIndex is compacted, and does not match.
    RejectsCompacted { node: NodeId, index: u64, term: u64 },
    /// An AppendEntries without entries matches the log.
    AcceptsEmpty { node: NodeId, from: NodeId, index: u64 },
    /// The node deletes these entries, which conflict with the leader's.
    Truncates { node: NodeId, from: NodeId, entries: Entries, index: u64, own: u64, term: u64 },
    /// The node already has the entries of an AppendEntries.
    HasEntries { node: NodeId, entries: Entries },
    /// The node appends these entries after `index`.
    Appends { node: NodeId, from: NodeId, entries: Entries, index: u64 },
    /// The node learns that these entries are committed.
    LearnsCommit { node: NodeId, from: NodeId, entries: Entries },
    /// A heartbeat brings no new commit index.
    Follows { node: NodeId, from: NodeId, term: u64 },
    /// A snapshot ends below the commit index.
    IgnoresOldSnapshot { node: NodeId, index: u64, commit: u64 },
    /// The log already has the last entry of a snapshot.
    KeepsLog { node: NodeId, index: u64, term: u64 },
    /// A snapshot replaces the log.
    Installs { node: NodeId, from: NodeId, index: u64, term: u64 },
    /// The paper would check the log even below the commit index.
    NoteCommittedPrefix,
    /// With the fast back-up, a rejection says how far to back up.
    PaperNoteConflict,
    /// A rejection says beyond which index the logs cannot match.
    NoteHint { index: u64 },
    /// The node acknowledges entries that are not on its disk.
    BrokenUnsynced,
    /// An AppendEntries contradicts the last entry of the node's snapshot.
    PaperContradictsSnapshot { node: NodeId },
    /// A heartbeat is not an empty AppendEntries.
    NoteHeartbeat,
    /// The configuration in a snapshot does not include the node.
    IgnoresForeignSnapshot { node: NodeId },
    /// The node keeps the entries that a snapshot covers.
    NoteKeptLog,
    /// A snapshot is not sent in chunks.
    NoteWholeSnapshot,

    // Elections.
    /// A leader ignores a candidate.
    IgnoresAsLeader { node: NodeId, from: NodeId, name: MessageKind },
    /// A follower ignores a candidate, because it has recently heard from its leader.
    IgnoresCandidate { node: NodeId, from: NodeId, name: MessageKind, leader: NodeId },
    /// The node refuses its vote, or its pre-vote if `pre` is set. The remarks with `refuses` add the reason.
    Refuses { pre: bool, node: NodeId, from: NodeId },
    /// The voter has voted in this term, for itself if `own` is set.
    RefusesVoted { refuses: Box<Remark>, own: bool, vote: NodeId, term: u64 },
    /// The voter knows the leader of this term.
    RefusesLed { refuses: Box<Remark>, leader: NodeId, term: u64 },
    /// The node grants its vote, or its pre-vote if `pre` is set.
    Grants { pre: bool, node: NodeId, from: NodeId, term: u64 },
    /// The voter's log ends in its `own` term, which is later.
    RefusesLastTerm { refuses: Box<Remark>, from: NodeId, own: u64, term: u64 },
    /// Both logs end in the same term, and the voter's is longer.
    RefusesShorter { refuses: Box<Remark>, term: u64, own: u64, index: u64 },
    /// The voter's log, whose last entry is compacted, is more up-to-date.
    RefusesSnapshot { refuses: Box<Remark>, from: NodeId },
    /// A vote arrives after the victory.
    AlreadyLeads { node: NodeId, from: NodeId, term: u64 },
    /// A reply arrives that the node no longer waits for.
    NoLongerAsks { node: NodeId, from: NodeId },
    /// A candidate has been refused by a majority.
    GivesUp { node: NodeId, from: NodeId },
    /// The votes of these voters are a majority.
    Wins { node: NodeId, term: u64, voters: Vec<NodeId> },
    /// A candidate is refused a vote.
    MissesVote { node: NodeId, from: NodeId },
    /// A candidate now has the votes of these voters, which are no majority.
    GetsVote { node: NodeId, from: NodeId, voters: Vec<NodeId> },
    /// A majority has granted its pre-votes, so the election begins.
    WinsPreVote { node: NodeId, term: u64 },
    /// The node is refused a pre-vote.
    MissesPreVote { node: NodeId, from: NodeId },
    /// The node gets a pre-vote, and needs more.
    GetsPreVote { node: NodeId, from: NodeId },
    /// The node starts an election because its leader has told it to.
    TakesOver { node: NodeId, from: NodeId, term: u64 },
    /// The node's own vote is a majority.
    WinsAlone { node: NodeId, term: u64 },
    /// The node times out, and starts an election.
    TimesOut { node: NodeId, term: u64 },
    /// The user makes the node start an election.
    Campaigns { node: NodeId, term: u64 },
    /// The node times out, and asks for pre-votes.
    TimesOutAndAsks { node: NodeId, term: u64 },
    /// The user makes the node ask for pre-votes.
    AsksFirst { node: NodeId, term: u64 },
    /// A node that knows a leader does not adopt a candidate's later term.
    NoteLease,
    /// The paper would allow this vote.
    NoteKnownLeader,
    /// A later term restarts the timer even if the vote is refused.
    NoteTimerReset,
    /// The node has adopted a commit index from a vote's message.
    NoteCommitByVote,
    /// In the paper, a candidate ignores refusals.
    NoteDefeat,
    /// A new leader appends a no-op entry.
    NoteNoOp,
    /// A server of Consul that is no voter gives up on its leader.
    ConsulDoesNotStand { node: NodeId },
    /// A node does not stand while a committed configuration waits to be applied.
    NoteUnappliedChange,
    /// The node times out, but has to apply a configuration first.
    CannotCampaign { node: NodeId },

    // Leaders.
    /// The leader already knows that the follower has the entries up to `index`.
    OldAcknowledgement { node: NodeId, from: NodeId, index: u64 },
    /// The leader raises a matchIndex without committing.
    Records { node: NodeId, from: NodeId, index: u64 },
    /// A rejection belongs to a request that has been superseded.
    OldRejection { node: NodeId, from: NodeId, index: u64 },
    /// The follower's hint lets the leader skip entries.
    NoteSkip { index: u64, term: u64 },
    /// The leader backs up beyond its log, and sends a snapshot.
    BacksUpToSnapshot { node: NodeId, from: NodeId, index: u64 },
    /// The leader lowers nextIndex, and sends again.
    Retries { node: NodeId, from: NodeId, index: u64, next: u64 },
    /// The leader lowers nextIndex, and sends nothing yet.
    BacksUp { node: NodeId, from: NodeId, index: u64, next: u64 },
    /// A message waits for the leader's disk.
    HoldsBack { node: NodeId, to: NodeId },
    /// The fast back-up finds entries of the follower's term in the leader's log.
    PaperNotePastTerm { node: NodeId, term: u64 },
    /// The fast back-up finds no entry of the follower's term.
    PaperNoteBeforeTerm { node: NodeId, from: NodeId, term: u64 },
    /// The leader commits a single entry of its term.
    CommitsOne { node: NodeId, entries: Entries, term: u64 },
    /// The leader commits several entries, up to one of its term.
    Commits { node: NodeId, entries: Entries, index: u64, term: u64 },
    /// The leader commits an entry of an earlier term, which breaks a rule.
    CommitsByCounting { node: NodeId, index: u64, term: u64, current: u64 },
    /// A majority has an entry, but it is of an earlier term (Figure 8).
    DoesNotCommit { node: NodeId, index: u64, term: u64, current: u64 },
    /// Such an entry is still not committed after a later step.
    StillUncommitted { index: u64, term: u64, current: u64 },
    /// The leader's own disk write counts towards the majority.
    Stores { node: NodeId, index: u64 },
    /// A leader that is no longer a member does not count its own disk.
    PaperStoresUncounted { node: NodeId, index: u64 },
    /// The leader appends these entries.
    Proposes { node: NodeId, entries: Entries, term: u64 },
    /// The leader tells a follower to start an election.
    HandsOver { node: NodeId, to: NodeId },
    /// The leader sends its snapshot.
    SendsSnapshot { node: NodeId, to: NodeId, index: u64 },
    /// The leader sends an AppendEntries without entries.
    Probes { node: NodeId, to: NodeId, index: u64, term: u64 },
    /// The leader sends these entries, which follow the one with this index and term.
    Sends { node: NodeId, to: NodeId, entries: Entries, index: u64, term: u64 },
    /// The leader begins anew to look for the end of a follower's log.
    ProbesAgain { node: NodeId, to: NodeId, next: u64 },
    /// nextIndex falls back to just after matchIndex.
    NoteFallBack,
    /// The fast back-up moves nextIndex past the end of a short log.
    PaperNotePastEnd { from: NodeId },
    /// The leader commits by counting replicas, whatever the term.
    BrokenCounting,
    /// The leader advances nextIndex without waiting for the reply.
    NotePipelining,
    /// The leader writes to its disk while it replicates.
    NoteOwnDisk,
    /// The leader responds before the commit.
    BrokenEarly,
    /// The leader sends again after the reply to a heartbeat.
    NoteResend,
    /// In the paper, a leader stays until it sees a later term.
    NoteCheckQuorum,
    /// The leader steps down, because it has not heard from a majority.
    LosesQuorum { node: NodeId },

    // Crashes, starts and applied entries.
    /// The node stops, with this term and last index on its disk.
    GoesDown { node: NodeId, term: u64, last: u64 },
    /// The node starts from this term and last index.
    Starts { node: NodeId, term: u64, last: u64 },
    /// The node applies these entries.
    Applies { node: NodeId, entries: Entries },
    /// The node saves a snapshot up to `index`, and its log then begins at `first`.
    Compacts { node: NodeId, index: u64, first: u64 },
    /// Joint consensus ends with these voters.
    LeavesJoint { node: NodeId, voters: Vec<NodeId> },
    /// These voters replace the earlier ones at once.
    Reconfigures { node: NodeId, voters: Vec<NodeId> },
    /// The node learns of its removal, and stops.
    IsRemoved { node: NodeId },
    /// The node stops rather than delete committed entries.
    PaperWouldLoseCommitted { node: NodeId },
    /// The node has a commit index on its disk.
    NoteKeptCommit,
    /// The node forgets its vote when it restarts.
    BrokenVote,
    /// The node may apply an entry again after a restart.
    BrokenTwice,
    /// The node does not execute a repeated request.
    PaperNoteDuplicate,
    /// A disk write ends, and the messages that waited for it leave.
    Releases { node: NodeId },
    /// Joint consensus begins.
    EntersJoint { node: NodeId },
    /// The node changes several voters without joint consensus.
    BrokenAtOnce,
    /// A configuration takes effect when it is applied.
    NoteWhenApplied,

    // Membership changes.
    /// The joint configuration is committed, so the leader appends the new one.
    PaperCompletes { node: NodeId, members: Rc<Configuration> },
    /// The node uses a configuration that it has just appended.
    PaperSwitches { node: NodeId, members: Rc<Configuration> },
    /// A leader steps down, because it is not in the committed configuration.
    PaperResigns { node: NodeId },

    // Snapshots in the paper's Raft.
    /// The node crashes between saving a snapshot and shortening its log.
    PaperInterrupted { node: NodeId, index: u64 },
    /// The node starts from a snapshot, and only now shortens its log.
    PaperRecovers { node: NodeId, index: u64 },
    /// The node starts from a snapshot.
    PaperStarts { node: NodeId, index: u64 },
    /// The node already has what a snapshot covers.
    PaperIgnores { node: NodeId, index: u64 },
    /// The node takes a snapshot over, and keeps the entries after it.
    PaperKeeps { node: NodeId, index: u64, term: u64 },

    // Read-only queries.
    /// The leader answers a query.
    PaperAnswersQuery { node: NodeId },
    /// A query waits until the leader has committed in its term.
    PaperAwaitsCommit { node: NodeId },
    /// A query waits until a majority has confirmed the leader.
    PaperAwaitsMajority { node: NodeId },

    // Changed rules.
    /// A message has had no effect.
    ChangedIgnores { node: NodeId, from: NodeId },
    /// The node grants its vote.
    ChangedVotes { node: NodeId, candidate: NodeId, term: u64 },
    /// The node accepts or rejects a request.
    ChangedAnswers { node: NodeId, from: NodeId, accepts: bool },
    /// The node has a new snapshot.
    ChangedSaves { node: NodeId, index: u64 },
    /// The node becomes the leader.
    ChangedLeads { node: NodeId, term: u64 },
    /// The node becomes a candidate.
    ChangedStands { node: NodeId, term: u64 },
    /// The node commits these entries.
    ChangedCommits { node: NodeId, entries: Entries },
    /// The node deletes these entries.
    ChangedDeletes { node: NodeId, entries: Entries },
    /// The node writes these entries into its log.
    ChangedWrites { node: NodeId, entries: Entries },
    /// The node answers a query.
    ChangedAnswersQuery { node: NodeId },
    /// The leader resigns.
    ChangedStepsDown { node: NodeId },
    /// Another remark, such as a title, has to serve as a whole sentence.
    TitleAsSentence { title: Box<Remark> },
    /// The node stops while it handles a message.
    ChangedHalts { node: NodeId },
    /// The node crashes with only one of the two writes of a snapshot on its disk.
    ChangedInterrupted { node: NodeId },
    /// The node has lost its vote.
    ChangedForgets { node: NodeId },
    /// The node restarts its election timer.
    ChangedResets { node: NodeId },

    // Sentences without the paper's variables.
    /// The leader looks for the end of a follower's log.
    ProbesPlain { node: NodeId, to: NodeId },
    /// The leader sends these entries.
    SendsPlain { node: NodeId, to: NodeId, entries: Entries },
    /// The follower needs entries that are compacted.
    BacksUpToSnapshotPlain { node: NodeId, from: NodeId },
    /// The leader goes back to an earlier entry after a rejection.
    BacksUpPlain { node: NodeId, from: NodeId, index: u64, next: u64 },
    /// The leader notes how far a follower's log matches its own.
    RecordsPlain { node: NodeId, from: NodeId, index: u64 },
    /// The node skips a message about entries that it has committed.
    SkipsPlain { node: NodeId, from: NodeId, commit: u64 },
}
