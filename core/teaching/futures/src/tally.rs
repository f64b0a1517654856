//! What is kept of each future, and how many have ended alike.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};

/// The answer that a future gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The write is committed, and the next leader has it.
    Survived,
    /// The next leader has the entry, but without a no-op entry only another write will commit it.
    Held,
    /// The write's entry is lost, but the client sends the write again, and the new entry is committed.
    Resent,
    /// The next leader lacks the entry, but without a no-op entry only another write will rule it out.
    Doomed,
    /// The cluster continues without the write.
    Lost,
    /// This node is elected.
    Won(NodeId),
    /// The future has reached its limit without an answer.
    Undecided,
}

/// The measure of one future.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Future {
    /// How the future ends.
    pub outcome: Outcome,
    /// The leader that has settled the question, or else the last one to be elected, with its term.
    pub leader: Option<(NodeId, u64)>,
    /// Whether the client that was waiting has been told that its write succeeded.
    pub is_acknowledged: bool,
    /// For how long the future was followed.
    pub span_us: Micros,
}

/// The futures with one outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// The number of futures in the group.
    pub count: usize,
    /// The future with the median duration, which is typical of the group.
    pub example: Future,
    /// The number of the example's trial.
    pub number: u32,
}

/// Groups the measures of a sample, in the order of their outcomes.
#[must_use]
pub fn tally(futures: &[Future]) -> Vec<Group> {
    let mut alike = BTreeMap::<Outcome, Vec<_>>::new();
    for (number, future) in (0..).zip(futures) {
        alike
            .entry(future.outcome)
            .or_default()
            .push((number, *future));
    }
    let groups = alike.into_values().map(|mut members| {
        members.sort_by_key(|(_, future)| future.span_us);
        let count = members.len();
        let (number, example) = members[count / 2];
        Group {
            count,
            example,
            number,
        }
    });
    groups.collect()
}
