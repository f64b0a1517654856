//! Conditions to run until.

use glassraft_base::{Micros, NodeId};

/// A common condition, offered in the dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConditionPreset {
    /// Another node becomes leader.
    LeaderChanges,
    /// A commit index is reached.
    Commit,
    /// A term is exceeded.
    Term,
    /// A promise is broken.
    Violation,
    /// A request is answered.
    Answered,
    /// An event is reached.
    Event,
    /// A time is reached.
    Time,
}

impl ConditionPreset {
    /// All presets, in the order of the dialog.
    pub const ALL: [Self; 7] = [
        Self::LeaderChanges,
        Self::Commit,
        Self::Term,
        Self::Violation,
        Self::Answered,
        Self::Event,
        Self::Time,
    ];

    /// Whether the condition can be limited to one node.
    pub fn has_node(self) -> bool {
        matches!(self, Self::Commit | Self::Term)
    }

    /// Whether the condition takes a number.
    pub fn has_number(self) -> bool {
        !matches!(self, Self::LeaderChanges | Self::Violation)
    }

    /// The condition as a user types it in the console.
    pub fn line(self, node: Option<NodeId>, number: &str) -> String {
        let on = node.map_or(String::new(), |node| format!(" on {node}"));
        match self {
            Self::LeaderChanges => "leader changes".to_owned(),
            Self::Commit => format!("commit >= {number}{on}"),
            Self::Term => format!("term > {number}{on}"),
            Self::Violation => "a promise is broken".to_owned(),
            Self::Answered => format!("request {number} answered"),
            Self::Event => format!("event >= {number}"),
            Self::Time => format!("time >= {number}s"),
        }
    }
}

/// How running until a condition ended.
#[derive(Clone, Debug, PartialEq)]
pub struct UntilResult {
    /// The condition as it was typed.
    pub condition: String,
    /// The number of events when the wait ended.
    pub events: u64,
    /// The virtual time at which the wait ended.
    pub at: Micros,
    /// Why the condition does not hold; `None` if it does.
    pub timed_out: Option<String>,
}
