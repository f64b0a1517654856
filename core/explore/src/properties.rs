//! The five properties of the paper's Figure 3, and what they and the goals need to know about earlier states.
//!
//! They are judged as in the checks of a run, so that a finding is a violation there, too.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::NodeId;
use glassraft_raft::{EntryId, NodeState};
use glassraft_world::promises::Promise;

/// The properties that a search checks.
pub(crate) const PROPERTIES: [Promise; 5] = [
    Promise::ElectionSafety,
    Promise::LeaderAppendOnly,
    Promise::LogMatching,
    Promise::LeaderCompleteness,
    Promise::StateMachineSafety,
];

/// What a node has done that its later states may no longer show.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Evidence {
    /// The term that the node has begun to lead, and the node's name.
    won: Option<(u64, NodeId)>,
    /// If the node's commitIndex has risen, the entries up to there, each with the node's term.
    committed: Vec<(EntryId, u64)>,
    /// The entries that the node has applied, by their index.
    applied: Vec<(u64, EntryId)>,
    /// Whether the node has changed one of its entries as a leader.
    has_overwritten: bool,
    /// The index and the term of each new entry about whose loss the goal asks.
    watched: Vec<(u64, u64)>,
}

impl Evidence {
    /// What has led from one state to another without a crash. `before` is `None` if the node has just started.
    pub(crate) fn between(
        before: Option<&NodeState>,
        after: &NodeState,
        is_watched: impl Fn(u64, u64) -> bool,
    ) -> Self {
        let (log, commit, applied) = before.map_or((&[][..], 0, 0), |node| {
            (&node.log, node.commit, node.applied)
        });
        let has_led = before.is_some_and(|node| node.leads() && node.term == after.term);
        let entries = || (1..).zip(after.history());
        Self {
            won: (after.leads() && !has_led).then_some((after.term, after.node)),
            committed: entries()
                .filter(|(index, _)| after.commit > commit && *index <= after.commit)
                .map(|(_, entry)| (entry, after.term))
                .collect(),
            applied: entries()
                .filter(|(index, _)| (applied + 1..=after.applied).contains(index))
                .collect(),
            has_overwritten: after.leads() && !after.log.starts_with(log),
            watched: entries()
                .map(|(index, entry)| (index, entry.term))
                .filter(|&(index, term)| after.log != log && is_watched(index, term))
                .collect(),
        }
    }

    pub(crate) fn renamed(&self, names: &[NodeId]) -> Self {
        let mut renamed = self.clone();
        renamed.won = self.won.map(|(term, node)| (term, names[node.index()]));
        let committed = renamed.committed.iter_mut().map(|(entry, _)| entry);
        for entry in committed.chain(renamed.applied.iter_mut().map(|(_, entry)| entry)) {
            entry.rename(names);
        }
        renamed
    }
}

/// What has happened on the way to a state.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Past {
    /// The first leader of each term.
    leaders: BTreeMap<u64, NodeId>,
    /// The first entry that was committed at each index, with the term in which that happened.
    pub(crate) committed: Vec<(EntryId, u64)>,
    /// The first entry that was applied at each index.
    applied: BTreeMap<u64, EntryId>,
    /// The index and the term of each entry that has existed, and about whose loss the goal asks.
    pub(crate) watched: BTreeSet<(u64, u64)>,
    violated: BTreeSet<Promise>,
}

impl Past {
    pub(crate) fn record(&mut self, evidence: &Evidence) {
        if let Some((term, node)) = evidence.won
            && *self.leaders.entry(term).or_insert(node) != node
        {
            self.violated.insert(Promise::ElectionSafety);
        }
        if evidence.has_overwritten {
            self.violated.insert(Promise::LeaderAppendOnly);
        }
        self.committed
            .extend(evidence.committed.iter().skip(self.committed.len()));
        for &(index, entry) in &evidence.applied {
            if *self.applied.entry(index).or_insert(entry) != entry {
                self.violated.insert(Promise::StateMachineSafety);
            }
        }
        // Of two nodes that clash within one step, neither may count as the first, or their names would matter.
        if self.has_had_rival_leaders() {
            self.leaders.clear();
        }
        if self.violated.contains(&Promise::StateMachineSafety) {
            self.applied.clear();
        }
        self.watched.extend(&evidence.watched);
    }

    /// Forgets what no longer matters once no node can lead a term below this one, so that more states are equal.
    pub(crate) fn forget_before(&mut self, lowest: u64) {
        self.leaders.retain(|term, _| *term >= lowest);
        for (_, term) in &mut self.committed {
            if *term < lowest {
                *term = 0;
            }
        }
    }

    /// The lowest term about which something could be forgotten.
    pub(crate) fn oldest_term(&self) -> u64 {
        let commits = self.committed.iter().map(|(_, term)| term);
        let terms = self.leaders.keys().chain(commits).copied();
        terms.filter(|term| *term > 0).min().unwrap_or(u64::MAX)
    }

    pub(crate) fn renamed(&self, names: &[NodeId]) -> Self {
        let mut renamed = self.clone();
        for leader in renamed.leaders.values_mut() {
            *leader = names[leader.index()];
        }
        let committed = renamed.committed.iter_mut().map(|(entry, _)| entry);
        for entry in committed.chain(renamed.applied.values_mut()) {
            entry.rename(names);
        }
        renamed
    }

    pub(crate) fn has_had_rival_leaders(&self) -> bool {
        self.violated.contains(&Promise::ElectionSafety)
    }

    /// The first of the [`PROPERTIES`] that nodes with this past violate.
    pub(crate) fn violation(&self, nodes: &[&NodeState]) -> Option<Promise> {
        PROPERTIES
            .into_iter()
            .find(|property| self.violates(*property, nodes))
    }

    pub(crate) fn violates(&self, property: Promise, nodes: &[&NodeState]) -> bool {
        match property {
            Promise::LogMatching => nodes.iter().enumerate().any(|(at, one)| {
                nodes[..at]
                    .iter()
                    .any(|other| !logs_match(&one.log, &other.log))
            }),
            Promise::LeaderCompleteness => nodes
                .iter()
                .any(|node| node.leads() && !self.is_complete(node)),
            _ => self.violated.contains(&property),
        }
    }

    /// Whether a leader has the entries that were committed before its term.
    fn is_complete(&self, leader: &NodeState) -> bool {
        let mut earlier = self
            .committed
            .iter()
            .take_while(|(_, term)| *term < leader.term);
        let mut own = leader.history();
        earlier.all(|(entry, _)| own.next() == Some(*entry))
    }
}

/// Whether two logs never agree on a term once they have differed.
fn logs_match(one: &[EntryId], other: &[EntryId]) -> bool {
    let mut rest = one
        .iter()
        .zip(other)
        .skip_while(|(left, right)| left == right);
    rest.all(|(left, right)| left.term != right.term)
}
