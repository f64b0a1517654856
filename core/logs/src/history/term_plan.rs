//! What the planner decides about one term of a history.

use glassraft_base::Configuration;

use super::tree::Set;
use crate::membership::quorums;

/// What must hold for a node between two terms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Demand {
    pub logs: Set,
    /// The node's commit index. Zero demands nothing, because a restart brings that about.
    pub commit: usize,
    /// Whether a higher commit index will do.
    pub is_least: bool,
    /// Whether the node has been a candidate, so that a late reply can tell it of a term.
    pub has_stood: bool,
    /// Whether the node stands in the next term and keeps its commit index, which a leader cannot do.
    pub stands_next: bool,
}

impl Demand {
    /// The highest commit index that will do.
    pub(super) fn most_commit(self) -> usize {
        if self.commit == 0 || self.is_least {
            usize::MAX
        } else {
            self.commit
        }
    }
}

/// What a follower has to do with the leader's commit index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Learning {
    /// The follower keeps its own commit index, or none is demanded of it.
    #[default]
    Nothing,
    /// The follower must not hear from the leader, whose commit index is too high.
    Unreached,
    /// The follower hears from the leader while the leader has the demanded commit index.
    Whole,
    /// The follower gets a request that ends at the demanded index, which is below the leader's.
    Part,
}

/// How a node takes part in the elections of a term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Ballot {
    #[default]
    Open,
    Stands,
    /// The node is in the majority that elects the leader.
    Elects,
    /// The node votes for this candidate, if need be after the leader has cut its log.
    Grants(usize),
    Refuses(usize),
    /// The node learns of the term from the leader.
    Follows,
    /// The node learns of the term from the reply to an old request.
    IsTold,
}

/// The part of one node in one term.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Part {
    pub start: Demand,
    pub end: Demand,
    pub ballot: Ballot,
    pub learning: Learning,
    /// Whether the leader counts the node's acknowledgements in order to commit.
    pub acknowledges: bool,
}

/// The leader of a term. Its logs are numbers in the tree.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reign {
    pub leader: usize,
    pub base: usize,
    pub tip: usize,
    /// The index of its own term up to which the leader commits, or 0.
    pub commits: usize,
}

/// An index that a leader commits, because a node is to know of it or because a change of the members depends on it.
#[derive(Clone, Debug)]
pub(super) struct Milestone {
    pub index: usize,
    /// The length of the leader's log at the milestone, which decides its configuration.
    pub length: usize,
    /// The followers that the leader counts.
    pub rows: Vec<usize>,
}

/// What happens in one term.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub term: u64,
    pub reign: Option<Reign>,
    pub parts: Vec<Part>,
    /// How many earlier terms may have a leader that the table does not show.
    pub spare: usize,
    /// The milestones of the term, earliest first.
    pub milestones: Vec<Milestone>,
}

impl Plan {
    pub(super) fn with(&self, row: usize, change: impl FnOnce(&mut Part)) -> Self {
        let mut plan = self.clone();
        change(&mut plan.parts[row]);
        plan
    }

    pub(super) fn rows(&self, fits: impl Fn(usize, &Part) -> bool) -> Vec<usize> {
        (0..self.parts.len())
            .filter(|&row| fits(row, &self.parts[row]))
            .collect()
    }

    /// Each way to `enlist` enough of some rows that they form a majority with the leader. A row whose `cost` is zero
    /// loses no option by it, and is always preferred.
    pub(super) fn majorities(
        &self,
        (leader, configuration): (usize, &Configuration),
        mut rows: Vec<usize>,
        cost: impl Fn(&Part) -> u32,
        enlist: impl Fn(&mut Self, usize),
    ) -> Vec<Self> {
        rows.sort_by_key(|&row| cost(&self.parts[row]));
        let (free, costly) =
            rows.split_at(rows.partition_point(|&row| cost(&self.parts[row]) == 0));
        let ways =
            quorums(configuration, &[free, &[leader]].concat(), costly).filter_map(|chosen| {
                let others =
                    quorums(configuration, &[&chosen[..], &[leader]].concat(), free).next()?;
                let mut plan = self.clone();
                others
                    .into_iter()
                    .chain(chosen)
                    .for_each(|row| enlist(&mut plan, row));
                Some(plan)
            });
        ways.collect()
    }
}
