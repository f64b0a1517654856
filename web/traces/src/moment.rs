//! What passes from the module to the app. The sentences come from the checker, so they are in English.

use glassraft_diagnosis::{self as diagnosis, Request};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// A value as bytes. The app decodes this format with much less code than JSON would need.
#[must_use]
pub fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).unwrap_or_default()
}

/// The opposite of [`encode`].
#[must_use]
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

/// Why a trace cannot be read.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Refusal {
    /// What is wrong, and where.
    pub reason: String,
    /// Whether naming a field with `--field` would help.
    pub needs_field: bool,
}

/// Everything that is shown at one line of a trace.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Moment {
    /// The tests of the trace. Those that failed come first, and then the others with findings.
    pub tests: Vec<ListedTest>,
    /// The index in `tests` of the test that contains the line.
    pub test: usize,
    /// The lines of this test's first and last events.
    pub lines: (u32, u32),
    /// The findings of the shown test, beginning with the likeliest cause of a failure.
    pub findings: Vec<Finding>,
    /// What was checked, what could not be checked in this test, and what no trace can show.
    pub limits: Vec<String>,
    /// What happened at the line.
    pub text: String,
    /// The time since the test began.
    pub at_us: u64,
    /// The last line of the whole trace.
    pub last_line: u32,
    /// Whether the test has a step before the line, and one after it.
    pub can_step: (bool, bool),
    /// The index above each column of the logs; `None` for a column that stands for several.
    pub indexes: Vec<Option<i64>>,
    /// The state of each node, beginning with node 0.
    pub rows: Vec<Row>,
    /// The steps around the line, for the sequence diagram.
    pub columns: Vec<Column>,
    pub arrows: Vec<Arrow>,
}

/// A test in the menu.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ListedTest {
    /// The test's place in the file, counted from 1.
    pub number: usize,
    /// The test's name, which may be empty.
    pub name: String,
    /// The line at which the test opens.
    pub line: u32,
    /// How the test ended; `None` if the trace does not say.
    pub outcome: Option<Outcome>,
    /// Whether the test's trace breaks a rule.
    pub is_faulty: bool,
    pub has_observations: bool,
}

/// How a test ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Failed,
    Unfinished,
    Passed,
}

/// The part of the panel to which a finding belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Section {
    FirstDeparture,
    LaterDepartures,
    Violation,
    /// The likeliest of the observations.
    Observation,
    MoreObservations,
}

/// A departure from Figure 2, a violation of a property, or an observation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    pub line: u32,
    pub section: Section,
    /// Whether labs that pass can show this finding too.
    pub is_possibility: bool,
    /// Where the paper states the rule, the name of the property, or the kind of observation.
    pub title: String,
    /// What happened.
    pub text: String,
    /// What the rule demands, or the usual causes; empty for a property.
    pub explanation: String,
    /// The name of the rule change that makes the same mistake; empty if there is none.
    pub change: String,
}

/// What a node's messages reveal of its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
    Down,
}

/// A node's state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Row {
    pub role: Role,
    /// The node's currentTerm, or `?`.
    pub term: String,
    /// The node's votedFor, `null` or `?`.
    pub vote: String,
    /// One cell for each of [`Moment::indexes`], up to the end of the log.
    pub cells: Vec<Cell>,
}

/// What a log has at an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cell {
    Entry {
        term: u64,
        is_applied: bool,
        /// Whether the request of the current step names this entry as its last one.
        is_named: bool,
    },
    /// The trace does not reveal the entry.
    Unknown,
    /// A snapshot has replaced the entry.
    Snapshot,
    /// The column stands for several entries.
    Folded,
}

/// One step in the sequence diagram.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Column {
    pub line: u32,
    pub node: u8,
    pub sign: Sign,
    pub is_finding: bool,
    /// The role of each node after the step.
    pub roles: Vec<Role>,
}

/// What marks a step on its node's lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sign {
    /// An arrow or the lane itself shows the step.
    Plain,
    /// The node reveals this term for the first time.
    Term(u64),
    Save,
    Apply,
    Crash,
}

/// A request or a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrow {
    pub from: u8,
    pub to: u8,
    /// The place in [`Moment::columns`] at which the message is sent, which is negative if that was earlier.
    pub start: i32,
    /// The place at which the message arrives, which may lie beyond the last; `None` if it never arrives.
    pub end: Option<i32>,
    pub tone: Tone,
    /// The prevLogIndex of an AppendEntries.
    pub previous: Option<i64>,
}

/// The kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    Vote,
    Entries,
    Yes,
    No,
    /// An RPC that is not in the paper, or a reply that says neither yes nor no.
    Other,
}

impl Outcome {
    pub(crate) fn of(outcome: diagnosis::Outcome) -> Option<Self> {
        match outcome {
            diagnosis::Outcome::Failed => Some(Self::Failed),
            diagnosis::Outcome::Unfinished => Some(Self::Unfinished),
            diagnosis::Outcome::Passed => Some(Self::Passed),
            diagnosis::Outcome::Unknown => None,
        }
    }
}

impl Role {
    pub(crate) fn of(role: diagnosis::Role, is_down: bool) -> Self {
        match role {
            _ if is_down => Self::Down,
            diagnosis::Role::Follower => Self::Follower,
            diagnosis::Role::Candidate => Self::Candidate,
            diagnosis::Role::Leader => Self::Leader,
        }
    }
}

impl Tone {
    pub(crate) fn of_request(request: &Request) -> Self {
        match request {
            Request::Vote { .. } | Request::PreVote => Self::Vote,
            Request::Append { .. } | Request::Snapshot { .. } => Self::Entries,
            Request::Other { .. } => Self::Other,
        }
    }

    pub(crate) fn of_reply(is_accepted: Option<bool>) -> Self {
        match is_accepted {
            Some(true) => Self::Yes,
            Some(false) => Self::No,
            None => Self::Other,
        }
    }
}
