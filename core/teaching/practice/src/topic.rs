//! The rules that questions test.

use glassraft_base::{Wording, wording};

/// The rule that a question tests. It hints at the answer, so show it only afterwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Topic {
    /// A node has one vote in each term.
    Votes,
    /// A node votes only for a log that is at least as up-to-date as its own.
    UpToDate,
    /// A follower checks the term of an AppendEntries, and the entry before the new ones.
    Consistency,
    /// A follower deletes entries only from a conflict on.
    Conflicts,
    /// A follower commits no further than the last new entry.
    FollowerCommit,
    /// A leader commits what a majority stores.
    Majority,
    /// A leader counts replicas only for entries of its own term.
    EarlierTerms,
    /// A leader lowers nextIndex until the logs match.
    BackUp,
    /// What holds for the logs in every run.
    Invariants,
    /// The latest configuration in a node's log decides which majorities it needs.
    Configurations,
    /// A follower keeps the entries after a snapshot only if its log matches the snapshot.
    Snapshots,
    /// Timeouts and delays decide who wins an election.
    Timing,
}

impl Topic {
    /// All topics.
    pub const ALL: &[Self] = &[
        Self::Votes,
        Self::UpToDate,
        Self::Consistency,
        Self::Conflicts,
        Self::FollowerCommit,
        Self::Majority,
        Self::EarlierTerms,
        Self::BackUp,
        Self::Invariants,
        Self::Configurations,
        Self::Snapshots,
        Self::Timing,
    ];

    /// The topic's name for programs and in saved records, such as `up-to-date`.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::Votes => "votes",
            Self::UpToDate => "up-to-date",
            Self::Consistency => "consistency",
            Self::Conflicts => "conflicts",
            Self::FollowerCommit => "follower-commit",
            Self::Majority => "majority",
            Self::EarlierTerms => "earlier-terms",
            Self::BackUp => "back-up",
            Self::Invariants => "invariants",
            Self::Configurations => "configurations",
            Self::Snapshots => "snapshots",
            Self::Timing => "timing",
        }
    }

    /// The topic's name for people.
    #[must_use]
    pub fn name(self) -> Wording {
        match self {
            Self::Votes => wording!("One vote per term"),
            Self::UpToDate => wording!("Election restriction"),
            Self::Consistency => wording!("Consistency check"),
            Self::Conflicts => wording!("Conflicting entries"),
            Self::FollowerCommit => wording!("Commit index"),
            Self::Majority => wording!("Counting replicas"),
            Self::EarlierTerms => wording!("Entries from earlier terms"),
            Self::BackUp => wording!("Repairing a log"),
            Self::Invariants => wording!("Possible logs"),
            Self::Configurations => wording!("Membership changes"),
            Self::Snapshots => wording!("Snapshots"),
            Self::Timing => wording!("Election timing"),
        }
    }
}
