//! What a search has found.

use glassraft_logs::Table;
use glassraft_raft::{NodeState, RuleChanges};
use glassraft_world::promises::Promise;

use crate::question::Bounds;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// Why the search has ended.
    pub ending: Ending,
    /// The number of states. Those that differ only in the names of the nodes count once.
    pub states: u64,
    /// The number of steps to the last state that was reached.
    pub depth: u32,
    /// The bounds of the question.
    pub bounds: Bounds,
    /// The highest bound on delayed messages within which all states have been searched.
    pub searched_messages: Option<u8>,
    /// The changed rules about which the search says nothing; see [`unseen`](crate::unseen).
    pub unseen: RuleChanges,
    /// The changed rules that affect only timing, so that the search covers only their safety; see [`untimed`](crate::untimed).
    pub untimed: RuleChanges,
}

/// Why a search has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// A property of the paper's Figure 3 is violated.
    Violation(Promise, Box<Way>),
    /// The goal holds.
    Reached(Box<Way>),
    /// The search has found nothing in any state within the bounds.
    Exhausted,
    /// There are more states than the budget allows.
    OutOfStates,
    /// The states need more memory than the budget allows.
    OutOfMemory,
}

/// The shortest of the runs that need the lowest bound on delayed messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Way {
    /// The table from which the run starts, in manual mode and with any seed.
    pub start: Table,
    /// The console lines of each step, separated by `; `.
    pub steps: Vec<String>,
    /// The nodes after the last step, beginning with n1.
    pub end: Vec<NodeState>,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The states that the search has reached.
    pub states: u64,
    /// The states whose successors the search has yet to look at.
    pub waiting: u64,
    /// The number of steps to the last state that was reached.
    pub depth: u32,
    /// The current bound on delayed messages, which rises from 0.
    pub messages: u8,
    /// The memory that counts towards the budget.
    pub bytes: u64,
}

impl Outcome {
    /// The violated property.
    #[must_use]
    pub fn violation(&self) -> Option<Promise> {
        match self.ending {
            Ending::Violation(property, _) => Some(property),
            _ => None,
        }
    }

    /// The way to the violation or to the goal.
    #[must_use]
    pub fn way(&self) -> Option<&Way> {
        match &self.ending {
            Ending::Violation(_, way) | Ending::Reached(way) => Some(way),
            _ => None,
        }
    }

    /// Whether all states within the bounds have been searched.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.ending == Ending::Exhausted
    }
}
