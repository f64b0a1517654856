//! The result of judging a test.

use crate::rule::Rule;

/// What a clean verdict means, unless its caveats say otherwise.
pub const CHECKED: &str = "The checks cover terms, votes and majorities, the consistency check, deleted and appended \
    entries, the commit rule, the order of applying, and what is saved before each reply.";

/// What no verdict covers.
pub const UNSEEN: &str = "A trace cannot show timers, nextIndex, matchIndex, deadlocks or other reasons for slow \
    progress, nor a mistake that the run did not trigger.";

/// What a test has shown.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The first departure of each node from each rule, in the order of the trace.
    pub departures: Vec<Departure>,
    /// The first violation of a safety property.
    pub violation: Option<Violation>,
    /// Sentences on what could not be checked in this test, and why.
    pub caveats: Vec<String>,
}

impl Verdict {
    /// Whether nothing was found.
    #[must_use]
    pub fn is_clean(&self) -> bool {
        self.departures.is_empty() && self.violation.is_none()
    }
}

/// A step that Figure 2 does not allow.
#[derive(Clone, Debug)]
pub struct Departure {
    pub line: u32,
    pub node: usize,
    pub rule: Rule,
    /// What the node received and did. [`Rule::demand`] says what it should have done.
    pub text: String,
    /// The name of the rule change that makes the same mistake.
    pub change: Option<&'static str>,
}

/// The properties of Figure 3 that a trace can show. It does not show when a leader steps down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// A term has at most one leader.
    ElectionSafety,
    /// An index and a term determine all entries up to there.
    LogMatching,
    /// Later leaders have every committed entry.
    LeaderCompleteness,
    /// All nodes apply the same command at an index.
    StateMachineSafety,
}

impl Property {
    /// Its name in the paper.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Election Safety",
            Self::LogMatching => "Log Matching",
            Self::LeaderCompleteness => "Leader Completeness",
            Self::StateMachineSafety => "State Machine Safety",
        }
    }
}

/// The harm that a departure has done.
#[derive(Clone, Debug)]
pub struct Violation {
    pub line: u32,
    pub property: Property,
    /// The evidence.
    pub text: String,
}
