//! What can be said about a step, as data. `web/layers/words/src/cluster/rules/remarks.rs` names the text of each remark.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_raft::{Order, RuleChanges};
use glassraft_world::MessageKind;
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
    TitleReceives { node: NodeId, from: NodeId, message: MessageKind },

    // What a step begins with, and the comparison of terms.
    DoesNotAct { node: NodeId, from: NodeId, message: MessageKind },
    IgnoresStranger { node: NodeId, from: NodeId },
    ConsulStranger { node: NodeId, candidate: NodeId },
    StepsDown { node: NodeId, from: NodeId, term: u64, current: u64 },
    AdoptsTerm { node: NodeId, from: NodeId, term: u64, current: u64 },
    IgnoresOldTerm { node: NodeId, from: NodeId, message: MessageKind, term: u64, current: u64 },
    RefusesOldTerm { node: NodeId, from: NodeId, term: u64, current: u64 },
    RejectsOldTerm { node: NodeId, from: NodeId, message: MessageKind, term: u64, current: u64 },
    Resumes { node: NodeId },
    TitleTimeout { node: NodeId },
    TitleQuorum { node: NodeId },
    TitleSynced { node: NodeId },
    TitleDown { node: NodeId },
    TitleStart { node: NodeId },
    PaperTitleQuery { node: NodeId },
    TitleProposal { node: NodeId },
    TitleOther { node: NodeId },
    NoteNoReply,
    NotePreVote,
    NoteBareReply,

    // Followers.
    SkipsCommitted { node: NodeId, index: u64, commit: u64 },
    RejectsMismatch { node: NodeId, index: u64, own: u64, term: u64 },
    RejectsMissing { node: NodeId, index: u64, last: u64 },
    RejectsCompacted { node: NodeId, index: u64, term: u64 },
    AcceptsEmpty { node: NodeId, from: NodeId, index: u64 },
    Truncates { node: NodeId, from: NodeId, entries: Entries, index: u64, own: u64, term: u64 },
    HasEntries { node: NodeId, entries: Entries },
    Appends { node: NodeId, from: NodeId, entries: Entries, index: u64 },
    LearnsCommit { node: NodeId, from: NodeId, entries: Entries },
    Follows { node: NodeId, from: NodeId, term: u64 },
    IgnoresOldSnapshot { node: NodeId, index: u64, commit: u64 },
    KeepsLog { node: NodeId, index: u64, term: u64 },
    Installs { node: NodeId, from: NodeId, index: u64, term: u64 },
    NoteCommittedPrefix,
    PaperNoteConflict,
    NoteHint { index: u64 },
    BrokenUnsynced,
    PaperContradictsSnapshot { node: NodeId },
    NoteHeartbeat,
    IgnoresForeignSnapshot { node: NodeId },
    NoteKeptLog,
    NoteWholeSnapshot,

    // Elections.
    IgnoresAsLeader { node: NodeId, from: NodeId, name: MessageKind },
    IgnoresCandidate { node: NodeId, from: NodeId, name: MessageKind, leader: NodeId },
    Refuses { pre: bool, node: NodeId, from: NodeId },
    RefusesVoted { refuses: Box<Remark>, own: bool, vote: NodeId, term: u64 },
    RefusesLed { refuses: Box<Remark>, leader: NodeId, term: u64 },
    Grants { pre: bool, node: NodeId, from: NodeId, term: u64 },
    RefusesLastTerm { refuses: Box<Remark>, from: NodeId, own: u64, term: u64 },
    RefusesShorter { refuses: Box<Remark>, term: u64, own: u64, index: u64 },
    RefusesSnapshot { refuses: Box<Remark>, from: NodeId },
    AlreadyLeads { node: NodeId, from: NodeId, term: u64 },
    NoLongerAsks { node: NodeId, from: NodeId },
    GivesUp { node: NodeId, from: NodeId },
    Wins { node: NodeId, term: u64, voters: Vec<NodeId> },
    MissesVote { node: NodeId, from: NodeId },
    GetsVote { node: NodeId, from: NodeId, voters: Vec<NodeId> },
    WinsPreVote { node: NodeId, term: u64 },
    MissesPreVote { node: NodeId, from: NodeId },
    GetsPreVote { node: NodeId, from: NodeId },
    TakesOver { node: NodeId, from: NodeId, term: u64 },
    WinsAlone { node: NodeId, term: u64 },
    TimesOut { node: NodeId, term: u64 },
    Campaigns { node: NodeId, term: u64 },
    TimesOutAndAsks { node: NodeId, term: u64 },
    AsksFirst { node: NodeId, term: u64 },
    NoteLease,
    NoteKnownLeader,
    NoteTimerReset,
    NoteCommitByVote,
    NoteDefeat,
    NoteNoOp,
    ConsulDoesNotStand { node: NodeId },
    NoteUnappliedChange,
    CannotCampaign { node: NodeId },

    // Leaders.
    OldAcknowledgement { node: NodeId, from: NodeId, index: u64 },
    Records { node: NodeId, from: NodeId, index: u64 },
    OldRejection { node: NodeId, from: NodeId, index: u64 },
    NoteSkip { index: u64, term: u64 },
    BacksUpToSnapshot { node: NodeId, from: NodeId, index: u64 },
    Retries { node: NodeId, from: NodeId, index: u64, next: u64 },
    BacksUp { node: NodeId, from: NodeId, index: u64, next: u64 },
    HoldsBack { node: NodeId, to: NodeId },
    PaperNotePastTerm { node: NodeId, term: u64 },
    PaperNoteBeforeTerm { node: NodeId, from: NodeId, term: u64 },
    CommitsOne { node: NodeId, entries: Entries, term: u64 },
    Commits { node: NodeId, entries: Entries, index: u64, term: u64 },
    CommitsByCounting { node: NodeId, index: u64, term: u64, current: u64 },
    DoesNotCommit { node: NodeId, index: u64, term: u64, current: u64 },
    StillUncommitted { index: u64, term: u64, current: u64 },
    Stores { node: NodeId, index: u64 },
    PaperStoresUncounted { node: NodeId, index: u64 },
    Proposes { node: NodeId, entries: Entries, term: u64 },
    HandsOver { node: NodeId, to: NodeId },
    SendsSnapshot { node: NodeId, to: NodeId, index: u64 },
    Probes { node: NodeId, to: NodeId, index: u64, term: u64 },
    Sends { node: NodeId, to: NodeId, entries: Entries, index: u64, term: u64 },
    ProbesAgain { node: NodeId, to: NodeId, next: u64 },
    NoteFallBack,
    PaperNotePastEnd { from: NodeId },
    BrokenCounting,
    NotePipelining,
    NoteOwnDisk,
    BrokenEarly,
    NoteResend,
    NoteCheckQuorum,
    LosesQuorum { node: NodeId },

    // Crashes, starts and applied entries.
    GoesDown { node: NodeId, term: u64, last: u64 },
    Starts { node: NodeId, term: u64, last: u64 },
    Applies { node: NodeId, entries: Entries },
    Compacts { node: NodeId, index: u64, first: u64 },
    LeavesJoint { node: NodeId, voters: Vec<NodeId> },
    Reconfigures { node: NodeId, voters: Vec<NodeId> },
    IsRemoved { node: NodeId },
    PaperWouldLoseCommitted { node: NodeId },
    NoteKeptCommit,
    BrokenVote,
    BrokenTwice,
    PaperNoteDuplicate,
    Releases { node: NodeId },
    EntersJoint { node: NodeId },
    BrokenAtOnce,
    NoteWhenApplied,

    // Membership changes.
    PaperCompletes { node: NodeId, members: Rc<Configuration> },
    PaperSwitches { node: NodeId, members: Rc<Configuration> },
    PaperResigns { node: NodeId },

    // Snapshots in the paper's Raft.
    PaperInterrupted { node: NodeId, index: u64 },
    PaperRecovers { node: NodeId, index: u64 },
    PaperStarts { node: NodeId, index: u64 },
    PaperIgnores { node: NodeId, index: u64 },
    PaperKeeps { node: NodeId, index: u64, term: u64 },

    // Read-only queries.
    PaperAnswersQuery { node: NodeId },
    PaperAwaitsCommit { node: NodeId },
    PaperAwaitsMajority { node: NodeId },

    // Changed rules.
    ChangedIgnores { node: NodeId, from: NodeId },
    ChangedVotes { node: NodeId, candidate: NodeId, term: u64 },
    ChangedAnswers { node: NodeId, from: NodeId, accepts: bool },
    ChangedSaves { node: NodeId, index: u64 },
    ChangedLeads { node: NodeId, term: u64 },
    ChangedStands { node: NodeId, term: u64 },
    ChangedCommits { node: NodeId, entries: Entries },
    ChangedDeletes { node: NodeId, entries: Entries },
    ChangedWrites { node: NodeId, entries: Entries },
    ChangedAnswersQuery { node: NodeId },
    ChangedStepsDown { node: NodeId },
    TitleAsSentence { title: Box<Remark> },
    ChangedHalts { node: NodeId },
    ChangedInterrupted { node: NodeId },
    ChangedForgets { node: NodeId },
    ChangedResets { node: NodeId },

    // Sentences without the paper's variables.
    ProbesPlain { node: NodeId, to: NodeId },
    SendsPlain { node: NodeId, to: NodeId, entries: Entries },
    BacksUpToSnapshotPlain { node: NodeId, from: NodeId },
    BacksUpPlain { node: NodeId, from: NodeId, index: u64, next: u64 },
    RecordsPlain { node: NodeId, from: NodeId, index: u64 },
    SkipsPlain { node: NodeId, from: NodeId, commit: u64 },
}
