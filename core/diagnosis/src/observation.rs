//! What a trace shows about a test that hangs or is too slow, which need not break any rule of Figure 2.

/// A fact that may explain why a test failed. Unlike a departure, it blames no step.
#[derive(Clone, Debug)]
pub struct Observation {
    /// Where the evidence begins.
    pub line: u32,
    pub node: usize,
    pub kind: Sign,
    /// The evidence, in whole sentences.
    pub text: String,
    /// Sentences on the mistakes that usually lead to this, the likeliest first. They never say how to program it.
    pub causes: &'static str,
    /// Whether labs that pass can show this too.
    pub is_possibility: bool,
}

/// The kinds of observation. A cause comes before its effects, so this order ranks them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    /// A message lacks a field.
    MissingField,
    /// A reply struct is used twice.
    ReusedReply,
    /// A node has stopped answering.
    Deadlock,
    /// A node does not come up.
    NotStarted,
    /// A leader takes a rejection for a success.
    RejectionIgnored,
    /// A leader repeats a rejected request.
    NoBacktracking,
    /// A leader keeps sending the same snapshot.
    RepeatedSnapshot,
    /// A leader ignores a later term.
    StaleLeader,
    /// A candidate has a majority but does not lead.
    UnusedMajority,
    /// A node refuses votes but never stands itself.
    TimerResetOnRefusal,
    /// A candidate does not stand again.
    SilentCandidate,
    /// A node without a leader starts no election.
    NoElection,
    /// A leader backs up one entry at a time.
    SlowBacktracking,
    /// A replicated entry is not committed.
    NotCommitted,
    /// A committed entry is not applied.
    NotApplied,
    /// Elections begin although heartbeats arrive.
    TimerNotReset,
    /// A handler takes very long.
    SlowHandler,
    /// A leader sends too few heartbeats.
    MissingHeartbeats,
    /// Candidates keep splitting the votes.
    SplitVotes,
    /// Candidates keep being refused.
    VotesRefused,
    /// A leader does not send its entries.
    NotReplicated,
    /// No leader reaches a majority.
    NoLeader,
    /// The test took more than two minutes.
    TimeLimit,
    /// An entry may have overtaken a snapshot.
    LateSnapshot,
    /// The trace ends inside a handler.
    OpenHandler,
    /// Heartbeats are very frequent.
    FrequentHeartbeats,
    /// Entries are sent more than once.
    ResentEntries,
}

impl Sign {
    /// The name of the sign in JSON, which never changes.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::MissingField => "missing-field",
            Self::ReusedReply => "reused-reply",
            Self::Deadlock => "deadlock",
            Self::NotStarted => "not-started",
            Self::RejectionIgnored => "rejection-ignored",
            Self::NoBacktracking => "no-backtracking",
            Self::RepeatedSnapshot => "repeated-snapshot",
            Self::StaleLeader => "stale-leader",
            Self::UnusedMajority => "unused-majority",
            Self::TimerResetOnRefusal => "timer-reset-on-refusal",
            Self::SilentCandidate => "silent-candidate",
            Self::NoElection => "no-election",
            Self::SlowBacktracking => "slow-backtracking",
            Self::NotCommitted => "not-committed",
            Self::NotApplied => "not-applied",
            Self::TimerNotReset => "timer-not-reset",
            Self::SlowHandler => "slow-handler",
            Self::MissingHeartbeats => "missing-heartbeats",
            Self::SplitVotes => "split-votes",
            Self::VotesRefused => "votes-refused",
            Self::NotReplicated => "not-replicated",
            Self::NoLeader => "no-leader",
            Self::TimeLimit => "time-limit",
            Self::LateSnapshot => "late-snapshot",
            Self::OpenHandler => "open-handler",
            Self::FrequentHeartbeats => "frequent-heartbeats",
            Self::ResentEntries => "resent-entries",
        }
    }

    /// A heading, without a full stop.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::MissingField => "A message lacks a field",
            Self::ReusedReply => "A reply struct is used twice",
            Self::Deadlock => "A node has stopped answering",
            Self::NotStarted => "A node does not come up",
            Self::RejectionIgnored => "A leader takes a rejection for a success",
            Self::NoBacktracking => "A leader repeats a rejected request",
            Self::RepeatedSnapshot => "A leader keeps sending the same snapshot",
            Self::StaleLeader => "A leader ignores a later term",
            Self::UnusedMajority => "A candidate has a majority but does not lead",
            Self::TimerResetOnRefusal => "A node refuses votes but never stands itself",
            Self::SilentCandidate => "A candidate does not stand again",
            Self::NoElection => "A node without a leader starts no election",
            Self::SlowBacktracking => "A leader backs up one entry at a time",
            Self::NotCommitted => "A replicated entry is not committed",
            Self::NotApplied => "A committed entry is not applied",
            Self::TimerNotReset => "Elections begin although heartbeats arrive",
            Self::SlowHandler => "A handler takes very long",
            Self::MissingHeartbeats => "A leader sends too few heartbeats",
            Self::SplitVotes => "Candidates keep splitting the votes",
            Self::VotesRefused => "Candidates keep being refused",
            Self::NotReplicated => "A leader does not send its entries",
            Self::NoLeader => "No leader reaches a majority",
            Self::TimeLimit => "The test took more than two minutes",
            Self::LateSnapshot => "An entry may have overtaken a snapshot",
            Self::OpenHandler => "The trace ends inside a handler",
            Self::FrequentHeartbeats => "Heartbeats are very frequent",
            Self::ResentEntries => "Entries are sent more than once",
        }
    }
}
