//! The rules that a trace can show to be broken. Each says what is demanded and why, but never how to program it.

/// A rule of Figure 2, or of Figure 13 for snapshots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// currentTerm only grows.
    TermNeverFalls,
    /// currentTerm is persistent.
    PersistTerm,
    /// votedFor is persistent.
    PersistVote,
    /// The log is persistent.
    PersistLog,
    /// The first rule of both RPCs.
    RejectStaleTerm,
    /// One vote in each term.
    OneVote,
    /// The election restriction.
    UpToDate,
    /// The arguments of RequestVote.
    DescribeOwnLog,
    /// When a candidate becomes leader.
    MajorityOfVotes,
    /// The second rule of AppendEntries.
    ConsistencyCheck,
    /// The third rule of AppendEntries, broken by deleting too little.
    DeleteConflicts,
    /// The third rule of AppendEntries, broken by deleting too much.
    DeleteOnlyConflicts,
    /// The fourth rule of AppendEntries.
    AppendNewEntries,
    /// A leader sends from one log, which only grows.
    SendOwnLog,
    /// When a leader commits.
    CommitRule,
    /// What a node may apply.
    ApplyCommitted,
    /// The order of applying.
    ApplyInOrder,
    /// What survives a snapshot.
    KeepLogAfterSnapshot,
}

impl Rule {
    /// The name of the rule in JSON, which never changes.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.facts().0
    }

    /// Where the paper states the rule.
    #[must_use]
    pub fn source(self) -> &'static str {
        self.facts().1
    }

    /// What the rule demands, in one sentence.
    #[must_use]
    pub fn demand(self) -> &'static str {
        self.facts().2
    }

    fn facts(self) -> (&'static str, &'static str, &'static str) {
        const STATE: &str = "Figure 2, State";
        match self {
            Self::TermNeverFalls => (
                "term-never-falls",
                STATE,
                "A node's term must never fall, because the node could otherwise vote a second time in a term that it has left.",
            ),
            Self::PersistTerm => (
                "persist-term",
                STATE,
                "A node must save its term before others can rely on it, because a restart would otherwise take it back to an earlier term.",
            ),
            Self::PersistVote => (
                "persist-vote",
                STATE,
                "A node must save its vote before others can rely on it, because it could otherwise vote again after a restart.",
            ),
            Self::PersistLog => (
                "persist-log",
                STATE,
                "An entry must be saved before it counts towards a majority, and must survive a restart, because a commit relies on that replica.",
            ),
            Self::RejectStaleTerm => (
                "reject-stale-term",
                "Figure 2, rule 1 of both RPCs",
                "A node must reject every request from a term below its own, because the sender may have been replaced.",
            ),
            Self::OneVote => (
                "one-vote-per-term",
                "Figure 2, RequestVote, rule 2",
                "A vote, including a candidate's vote for itself, stands until the term ends, so that two candidates cannot both win.",
            ),
            Self::UpToDate => (
                "up-to-date-log",
                "Figure 2, RequestVote, rule 2, and §5.4.1",
                "A node may vote only for a log that is at least as up-to-date as its own: the later last term wins, and the length only breaks a tie.",
            ),
            Self::DescribeOwnLog => (
                "describe-own-log",
                "Figure 2, RequestVote, arguments",
                "A candidate must name the last entry of its own log, because voters rely on it to protect committed entries.",
            ),
            Self::MajorityOfVotes => (
                "majority-of-votes",
                "Figure 2, Candidates and All Servers",
                "A node may lead only a term in which a majority of different nodes has voted for it.",
            ),
            Self::ConsistencyCheck => (
                "consistency-check",
                "Figure 2, AppendEntries, rule 2",
                "A follower may accept an AppendEntries, even a heartbeat, only if its log has the previous entry with that index and term.",
            ),
            Self::DeleteConflicts => (
                "delete-conflicts",
                "Figure 2, AppendEntries, rule 3",
                "An entry that conflicts with the leader's must be deleted together with all later entries.",
            ),
            Self::DeleteOnlyConflicts => (
                "delete-only-conflicts",
                "Figure 2, AppendEntries, rule 3",
                "Only a conflict allows a node to delete entries, because a request can be delayed and the entries beyond it may be committed.",
            ),
            Self::AppendNewEntries => (
                "append-new-entries",
                "Figure 2, AppendEntries, rule 4",
                "A follower must store each entry at the index that the leader gave it, and only if it does not already have it.",
            ),
            Self::SendOwnLog => (
                "send-own-log",
                "Figure 2, Leaders, and §5.3",
                "All requests of a term must come from one log, to which its leader only appends.",
            ),
            Self::CommitRule => (
                "commit-rule",
                "Figure 2, Leaders, and §5.4.2",
                "A leader may commit an entry only once a majority has acknowledged it or a later one, which must be from the leader's own term.",
            ),
            Self::ApplyCommitted => (
                "apply-committed",
                "Figure 2, AppendEntries, rule 5, and All Servers",
                "A node may apply only committed entries, and leaderCommit vouches only for those that the request has shown to match the leader's.",
            ),
            Self::ApplyInOrder => (
                "apply-in-order",
                "Figure 2, All Servers",
                "A node must apply entries and snapshots one after another, without skipping or repeating any.",
            ),
            Self::KeepLogAfterSnapshot => (
                "keep-log-after-snapshot",
                "Figure 13",
                "A snapshot of entries that a node already has must not cost it the later ones, which may be committed.",
            ),
        }
    }
}
