//! Why Raft cannot reach a table.

use std::fmt;

use glassraft_base::{NodeId, Wording, wording};

/// The place of an entry in a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cell {
    pub node: NodeId,
    /// The index in the log, which counts from 1 whatever the table's first index is.
    pub index: u64,
}

/// Something that holds in every run of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// The terms within a log never decrease.
    RisingTerms,
    /// Logs that share an entry agree on everything before it.
    LogMatching,
    /// A term has at most one leader.
    ElectionSafety,
    /// A leader was at least as up-to-date as a majority.
    ElectionRestriction,
    /// A leader has all entries of its term.
    LeaderAppendOnly,
    /// Every later leader has the committed entries.
    LeaderCompleteness,
    /// A node's term is at least that of its entries, and a leader's at least 1.
    CurrentTerm,
    /// The votes fit the candidates and the leader of their term.
    Vote,
    /// A commit index lies within the node's log.
    CommitIndex,
    /// Only a leader has a nextIndex, between 1 and just after its last entry.
    NextIndex,
    /// A commit index goes back to a leader that had a majority for an entry of its own term.
    CommitRule,
    /// The members change one step at a time, and only they stand for election.
    Membership,
    /// A snapshot covers only entries that its node has applied.
    Snapshot,
    /// A follower has what its leader's matchIndex says.
    MatchIndex,
    /// A node applies only entries that it knows to be committed.
    LastApplied,
}

impl Property {
    /// The property's name for programs, such as `log-matching`.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::RisingTerms => "rising-terms",
            Self::LogMatching => "log-matching",
            Self::ElectionSafety => "election-safety",
            Self::ElectionRestriction => "election-restriction",
            Self::LeaderAppendOnly => "leader-append-only",
            Self::LeaderCompleteness => "leader-completeness",
            Self::CurrentTerm => "current-term",
            Self::Vote => "vote",
            Self::CommitIndex => "commit-index",
            Self::NextIndex => "next-index",
            Self::CommitRule => "commit-rule",
            Self::Membership => "membership",
            Self::Snapshot => "snapshot",
            Self::MatchIndex => "match-index",
            Self::LastApplied => "last-applied",
        }
    }

    /// The property's name for people.
    #[must_use]
    pub fn name(self) -> Wording {
        match self {
            Self::RisingTerms => wording!("Terms never decrease"),
            Self::LogMatching => wording!("Log Matching"),
            Self::ElectionSafety => wording!("Election Safety"),
            Self::ElectionRestriction => wording!("Election restriction"),
            Self::LeaderAppendOnly => wording!("Leader Append-Only"),
            Self::LeaderCompleteness => wording!("Leader Completeness"),
            Self::CurrentTerm => wording!("Current term"),
            Self::Vote => wording!("One vote per term"),
            Self::CommitIndex => wording!("Commit index"),
            Self::NextIndex => wording!("Range of nextIndex"),
            Self::CommitRule => wording!("Commit rule"),
            Self::Membership => wording!("Membership rule"),
            Self::Snapshot => wording!("Snapshot rule"),
            Self::MatchIndex => wording!("Range of matchIndex"),
            Self::LastApplied => wording!("Range of lastApplied"),
        }
    }

    /// The section of the Raft paper that explains the property, such as `5.3`.
    #[must_use]
    pub fn section(self) -> &'static str {
        match self {
            Self::CurrentTerm => "5.1",
            Self::ElectionSafety | Self::Vote => "5.2",
            Self::ElectionRestriction => "5.4.1",
            Self::LeaderCompleteness => "5.4",
            Self::CommitRule => "5.4.2",
            Self::Membership => "6",
            Self::Snapshot => "7",
            Self::RisingTerms
            | Self::LogMatching
            | Self::LeaderAppendOnly
            | Self::CommitIndex
            | Self::MatchIndex
            | Self::LastApplied
            | Self::NextIndex => "5.3",
        }
    }

    /// The rule that upholds the property, in one sentence.
    #[must_use]
    pub fn rule(self) -> Wording {
        match self {
            Self::RisingTerms => wording!(
                "A leader appends entries of its current term, and no entry in its log has a later term."
            ),
            Self::LogMatching => wording!(
                "A follower accepts an entry only if the one before it matches the leader's."
            ),
            Self::ElectionSafety => wording!(
                "A node votes only once in a term, so at most one candidate gets a majority."
            ),
            Self::ElectionRestriction => wording!(
                "A node refuses its vote to a candidate whose log is less up-to-date than its own."
            ),
            Self::LeaderAppendOnly => wording!(
                "A leader creates all entries of its term, and removes none while it leads."
            ),
            Self::LeaderCompleteness => {
                wording!("An entry is committed only once no node can win an election without it.")
            }
            Self::CurrentTerm => {
                wording!("A node adopts every later term that it sees, and never goes back.")
            }
            Self::Vote => wording!(
                "A candidate votes for itself, and needs the votes of a majority in the same term."
            ),
            Self::CommitIndex => wording!("A node commits only entries that are in its own log."),
            Self::CommitRule => wording!(
                "A leader counts replicas only for entries of its own term, and followers learn the commit index from a leader."
            ),
            Self::NextIndex => wording!(
                "A leader starts nextIndex just after its last entry, and lowers it when a follower refuses."
            ),
            Self::Membership => wording!(
                "The members change in steps whose majorities overlap, and each step is committed before the next begins."
            ),
            Self::Snapshot => {
                wording!("A snapshot covers only entries that are committed and applied.")
            }
            Self::MatchIndex => wording!(
                "A leader raises matchIndex only when a follower has acknowledged these entries."
            ),
            Self::LastApplied => {
                wording!("A node applies only entries that it knows to be committed.")
            }
        }
    }
}

/// A property that a table violates, with the cells that show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    property: Property,
    wording: Wording,
    cells: Vec<Cell>,
    context: Vec<Cell>,
}

impl Violation {
    pub(crate) fn new(property: Property, wording: Wording) -> Self {
        Self {
            property,
            wording,
            cells: Vec::new(),
            context: Vec::new(),
        }
    }

    pub(crate) fn at(self, cells: Vec<Cell>, context: Vec<Cell>) -> Self {
        Self {
            cells,
            context,
            ..self
        }
    }

    /// The property.
    #[must_use]
    pub fn property(&self) -> Property {
        self.property
    }

    /// What is wrong, in whole sentences.
    #[must_use]
    pub fn wording(&self) -> &Wording {
        &self.wording
    }

    /// The entries that cannot be as they are. There are none if only a setting is at fault.
    #[must_use]
    pub fn cells(&self) -> &[Cell] {
        &self.cells
    }

    /// The entries that the offending cells contradict.
    #[must_use]
    pub fn context(&self) -> &[Cell] {
        &self.context
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.wording.fmt(f)
    }
}
