//! The result of judging a test.

use std::collections::BTreeSet;

use crate::observation::{Observation, Sign};
use crate::rule::Rule;

/// What a clean verdict means, unless its caveats say otherwise.
pub const CHECKED: &str = "The checks cover terms, votes and majorities, the consistency check, deleted and appended \
    entries, the commit rule, the order of applying, and what is saved before each reply.";

/// What no verdict covers.
pub const UNSEEN: &str = "A trace cannot show a mistake that the run did not trigger, and it shows timers, locks, \
    nextIndex and matchIndex only through their effects.";

/// What a test has shown.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The first departure of each node from each rule, in the order of the trace.
    pub departures: Vec<Departure>,
    /// The first violation of a safety property.
    pub violation: Option<Violation>,
    /// Sentences on what could not be checked in this test, and why.
    pub caveats: Vec<String>,
    /// What may explain a failure, the likeliest cause first. A test that passed has none.
    pub observations: Vec<Observation>,
    pub outcome: Outcome,
}

impl Verdict {
    /// Whether no rule was broken. Observations do not count.
    #[must_use]
    pub fn is_clean(&self) -> bool {
        self.departures.is_empty() && self.violation.is_none()
    }

    /// The first finding of each kind, beginning with the likeliest cause of a failure.
    #[must_use]
    pub fn findings(&self) -> Vec<Finding<'_>> {
        let departures = self.departures.iter().map(Finding::Departure);
        let mut all: Vec<_> = departures
            .chain(self.violation.iter().map(Finding::Violation))
            .chain(self.observations.iter().map(Finding::Observation))
            .collect();
        all.sort_by_key(|finding| match finding {
            Finding::Observation(of) if self.comes_first(of) => 0,
            _ => 1,
        });
        let mut topics = BTreeSet::new();
        all.retain(|finding| topics.insert(finding.topic()));
        all
    }

    /// The one finding to name as the reason for a failure. It passes over departures that have done no harm.
    #[must_use]
    pub fn reason(&self) -> Option<Finding<'_>> {
        let all = self.findings();
        let explains = |finding: &&Finding<'_>| match finding {
            Finding::Departure(of) => self.violation.is_some() || !of.harms_only_safety(),
            Finding::Violation(_) => true,
            // A test of unknown outcome gets a possibility only if that itself suggests a failure.
            Finding::Observation(of) => {
                !of.is_possibility
                    || self.outcome == Outcome::Unknown
                    || of.kind == Sign::TimeLimit
                    || self.comes_first(of)
            }
        };
        all.iter().find(explains).or(all.first()).copied()
    }

    /// Whether an observation is listed before the departures. Many of them are harmless, so what has stopped the test comes first, unless
    /// they may have caused it.
    fn comes_first(&self, sign: &Observation) -> bool {
        let damages_log = |of: &Departure| {
            of.line < sign.line
                && matches!(
                    of.rule,
                    Rule::UpToDate
                        | Rule::ConsistencyCheck
                        | Rule::DeleteConflicts
                        | Rule::AppendNewEntries
                        | Rule::KeepLogAfterSnapshot
                )
        };
        match sign.kind {
            Sign::FrequentHeartbeats | Sign::ResentEntries => {
                self.violation.is_none()
                    && self.observations[0].kind == sign.kind
                    && self.departures.iter().all(Departure::harms_only_safety)
            }
            _ if sign.is_possibility => false,
            Sign::ReusedReply => true,
            Sign::NoBacktracking | Sign::RepeatedSnapshot | Sign::NotApplied
                if self.departures.iter().any(damages_log) =>
            {
                false
            }
            _ => self.violation.is_none(),
        }
    }
}

/// How a test ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// The tester or the user says that the test failed.
    Failed,
    /// The test has no end, because it hung, panicked or was interrupted.
    Unfinished,
    /// The tester says that the test passed.
    Passed,
    /// The trace has version 1, which does not say how a test ended.
    #[default]
    Unknown,
}

impl Outcome {
    /// Whether the test is known not to have passed.
    #[must_use]
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Failed | Self::Unfinished)
    }
}

/// Anything that a verdict reports about a line.
#[derive(Clone, Copy, Debug)]
pub enum Finding<'a> {
    /// A broken rule.
    Departure(&'a Departure),
    /// A violated property.
    Violation(&'a Violation),
    /// A sign of why the test failed.
    Observation(&'a Observation),
}

/// What findings share if they are the same mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Topic(&'static str, Option<&'static str>);

impl<'a> Finding<'a> {
    /// The line of the finding in the trace.
    #[must_use]
    pub fn line(self) -> u32 {
        match self {
            Self::Departure(of) => of.line,
            Self::Violation(of) => of.line,
            Self::Observation(of) => of.line,
        }
    }

    /// The evidence for the finding.
    #[must_use]
    pub fn text(self) -> &'a str {
        match self {
            Self::Departure(of) => &of.text,
            Self::Violation(of) => &of.text,
            Self::Observation(of) => &of.text,
        }
    }

    /// The finding's rule, its property, or its kind with the usual causes.
    #[must_use]
    pub fn topic(self) -> Topic {
        match self {
            Self::Departure(of) => Topic(of.rule.name(), None),
            Self::Violation(of) => Topic(of.property.name(), None),
            Self::Observation(of) => Topic(of.kind.name(), Some(of.causes)),
        }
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

impl Departure {
    /// A wrong term, vote or save does its harm by violating a property, so without a violation it seldom fails a test.
    fn harms_only_safety(&self) -> bool {
        matches!(
            self.rule,
            Rule::TermNeverFalls
                | Rule::PersistTerm
                | Rule::PersistVote
                | Rule::PersistLog
                | Rule::OneVote
        )
    }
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
    /// The name of the property in the paper.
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
