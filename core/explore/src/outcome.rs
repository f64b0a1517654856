//! What a search has found, and what it cannot find.

use glassraft_logs::Table;
use glassraft_raft::{NodeState, PaperRule, RuleChange, RuleChanges};
use glassraft_world::promises::Promise;

use crate::question::Bounds;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// Why it has ended.
    pub ending: Ending,
    /// The number of states. Those that differ only in the names of the nodes count once.
    pub states: u64,
    /// The number of steps to the last of them.
    pub depth: u32,
    /// The bounds of the question.
    pub bounds: Bounds,
    /// The highest bound on delayed messages within which all states have been searched.
    pub searched_messages: Option<u8>,
    /// See [`unseen`].
    pub unseen: RuleChanges,
    /// See [`untimed`].
    pub untimed: RuleChanges,
}

/// Why a search has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// A property of the paper's Figure 3 is violated.
    Violation(Promise, Way),
    /// The goal holds.
    Reached(Way),
    /// It has found nothing in any state within the bounds.
    Exhausted,
    /// There are more states than the budget allows.
    OutOfStates,
    /// They need more memory than it allows.
    OutOfMemory,
}

/// The shortest of the runs that need the lowest bound on delayed messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Way {
    /// The table from which it starts, in manual mode and with any seed.
    pub start: Table,
    /// The console lines of each step, separated by `; `.
    pub steps: Vec<String>,
    /// The nodes after the last step, beginning with n1.
    pub end: Vec<NodeState>,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The states that it has reached.
    pub states: u64,
    /// Those whose successors it has yet to look at.
    pub waiting: u64,
    /// The number of steps to the last of them.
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

/// The changes that affect only what clients see. A search has no clients, so it says nothing about these.
#[must_use]
pub fn unseen(changes: RuleChanges) -> RuleChanges {
    let is_unseen = |change: &RuleChange| {
        matches!(
            change.rule(),
            PaperRule::Propose | PaperRule::Duplicates | PaperRule::Reads
        ) || *change == RuleChange::ApplyTwice
    };
    changes.iter().filter(is_unseen).collect()
}

/// The changes that affect only when nodes time out or send. A search tries every timing, so it covers their safety,
/// but it does not notice a lack of progress.
#[must_use]
pub fn untimed(changes: RuleChanges) -> RuleChanges {
    let is_untimed = |change: &RuleChange| {
        change.rule() == PaperRule::Timeout
            || matches!(
                change,
                RuleChange::FixedTimeout
                    | RuleChange::NoHeartbeats
                    | RuleChange::SendWithHeartbeats
            )
    };
    changes.iter().filter(is_untimed).collect()
}
