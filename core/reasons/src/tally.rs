//! Counting voters.

use glassraft_base::NodeId;

/// How many voters have voted for a candidate, or have a copy of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The number of voters that have voted for the candidate, or have the entry.
    pub count: usize,
    /// The total number of voters.
    pub of: usize,
}

impl Tally {
    /// Counts the voters that satisfy a condition.
    #[must_use]
    pub fn of(voters: &[NodeId], is_counted: impl Fn(NodeId) -> bool) -> Self {
        Self {
            count: voters.iter().filter(|voter| is_counted(**voter)).count(),
            of: voters.len(),
        }
    }

    /// The size of a majority.
    #[must_use]
    pub fn majority(self) -> usize {
        self.of / 2 + 1
    }
}
