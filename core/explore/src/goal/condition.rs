//! The conditions of which a goal consists. A condition that the console also has means the same in both places.

use std::cmp::Ordering;

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_raft::{Members, NodeState};
use glassraft_world::promises::Promise;

use crate::properties::Past;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The leader with the highest term is this node, or any node.
    Leader(Option<NodeId>),
    Role(NodeId, Role),
    /// The number of nodes in a role satisfies the comparison.
    Count(Role, Comparison),
    Number(Field, Comparison, Place),
    /// A node has entries of exactly these terms.
    Log(NodeId, Vec<u64>),
    /// Each node has entries of exactly these terms, where `None` stands for any log.
    Logs(Vec<Option<Vec<u64>>>),
    /// A node uses this configuration, or any joint one.
    Members(Option<Configuration>, Place),
    Committed(Entry),
    /// The entry was in a log, and is in none now.
    Lost(Entry),
    CommittedIsLost,
    /// This property is violated; `None` stands for any property.
    Violated(Option<Promise>),
}

/// A comparison with a number: the orderings that satisfy it, and the number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Comparison(pub(super) &'static [Ordering], pub(super) u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Term,
    Commit,
    Applied,
    Last,
    Snapshot,
}

/// Whose number or configuration is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// The highest number of any node, or the leader's configuration.
    Unnamed,
    Node(NodeId),
    Leader,
    AllRunning,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) index: u64,
    /// The entry's term; `None` for any term.
    pub(super) term: Option<u64>,
    /// The node whose log at the start tells the term.
    pub(super) holder: Option<NodeId>,
}

impl Entry {
    pub(super) fn is(self, index: u64, term: u64) -> bool {
        self.index == index && self.term.is_none_or(|own| own == term)
    }
}

impl Comparison {
    fn least(self) -> u64 {
        let candidates = [0, self.1, self.1.saturating_add(1)];
        candidates
            .into_iter()
            .find(|number| self.admits(*number))
            .unwrap_or(0)
    }

    fn admits(self, number: u64) -> bool {
        self.0.contains(&number.cmp(&self.1))
    }
}

impl Field {
    fn of(self, node: &NodeState) -> u64 {
        match self {
            Self::Term => node.term,
            Self::Commit => node.commit,
            Self::Applied => node.applied,
            Self::Last => node.last_index(),
            Self::Snapshot => node.snapshot_index(),
        }
    }
}

/// The highest term and the highest index among `(term, index)` pairs.
pub(super) fn highest(pairs: impl Iterator<Item = (u64, u64)>) -> (u64, u64) {
    pairs.fold((0, 0), |most, (term, index)| {
        (most.0.max(term), most.1.max(index))
    })
}

pub(super) fn term_at(node: &NodeState, index: u64) -> Option<u64> {
    let at = usize::try_from(index.checked_sub(1)?).ok()?;
    node.log.get(at).map(|entry| entry.term)
}

impl Condition {
    pub(super) fn holds(&self, nodes: &[&NodeState], past: &Past) -> bool {
        let all = || nodes.iter().copied();
        let is_leader = |node: &NodeState| {
            node.leads() && all().all(|other| !other.leads() || other.term <= node.term)
        };
        let holds_at = |place, fits: &dyn Fn(&NodeState) -> bool| match place {
            Place::Node(node) => fits(nodes[node.index()]),
            Place::Unnamed | Place::Leader => all().any(|node| is_leader(node) && fits(node)),
            Place::AllRunning => {
                let mut running = all().filter(|node| node.role.is_some()).peekable();
                running.peek().is_some() && running.all(fits)
            }
        };
        let has =
            |node: &NodeState, terms: &[u64]| node.log.iter().map(|entry| &entry.term).eq(terms);
        let is_gone = |index, term| all().all(|node| term_at(node, index) != Some(term));
        let mut committed = (1..).zip(past.committed.iter().map(|(entry, _)| entry.term));
        match self {
            Self::Leader(None) => all().any(NodeState::leads),
            Self::Leader(Some(node)) => is_leader(nodes[node.index()]),
            Self::Role(node, role) => nodes[node.index()].role == Some(*role),
            Self::Count(role, wanted) => {
                wanted.admits(all().filter(|node| node.role == Some(*role)).count() as u64)
            }
            Self::Number(field, wanted, Place::Unnamed) => all()
                .map(|node| field.of(node))
                .max()
                .is_some_and(|most| wanted.admits(most)),
            Self::Number(field, wanted, place) => {
                holds_at(*place, &|node| wanted.admits(field.of(node)))
            }
            Self::Members(None, place) => {
                holds_at(*place, &|node| node.members.is_some_and(Members::is_joint))
            }
            Self::Members(Some(wanted), place) => {
                holds_at(*place, &|node| node.members == Some(Members::of(wanted)))
            }
            Self::Log(node, terms) => has(nodes[node.index()], terms),
            Self::Logs(logs) => all()
                .zip(logs)
                .all(|(node, log)| log.as_ref().is_none_or(|terms| has(node, terms))),
            // With a changed rule, a node can commit another entry than the one that was committed first.
            Self::Committed(entry) => {
                committed.any(|(index, term)| entry.is(index, term))
                    || all().any(|node| {
                        node.commit >= entry.index && term_at(node, entry.index) == entry.term
                    })
            }
            Self::Lost(entry) => past
                .watched
                .iter()
                .any(|&(index, term)| entry.is(index, term) && is_gone(index, term)),
            Self::CommittedIsLost => past
                .committed
                .iter()
                .enumerate()
                .any(|(at, (entry, _))| all().all(|node| node.log.get(at) != Some(entry))),
            Self::Violated(None) => past.violation(nodes).is_some(),
            Self::Violated(Some(property)) => past.violates(*property, nodes),
        }
    }

    /// A highest term and a longest log below which the condition cannot hold.
    pub(super) fn needs(&self) -> (u64, u64) {
        let of_log =
            |terms: &Vec<u64>| (terms.iter().copied().fold(0, u64::max), terms.len() as u64);
        match self {
            Self::Number(Field::Term, wanted, _) => (wanted.least(), 0),
            Self::Number(_, wanted, _) => (0, wanted.least()),
            Self::Log(_, terms) => of_log(terms),
            Self::Logs(logs) => highest(logs.iter().flatten().map(of_log)),
            Self::Committed(entry) => (entry.term.unwrap_or(0), entry.index),
            // It takes a later leader to overwrite an entry.
            Self::Lost(entry) => (entry.term.unwrap_or(0).saturating_add(1), entry.index),
            _ => (0, 0),
        }
    }

    /// The nodes that the condition tells apart from the others.
    pub(super) fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Leader(Some(node))
            | Self::Role(node, _)
            | Self::Number(_, _, Place::Node(node))
            | Self::Log(node, _) => vec![*node],
            Self::Members(wanted, place) => {
                let mut named: Vec<NodeId> = wanted
                    .iter()
                    .flat_map(|all| all.voters.iter().chain(&all.outgoing))
                    .copied()
                    .collect();
                if let Place::Node(node) = place {
                    named.push(*node);
                }
                named
            }
            Self::Logs(logs) => NodeId::first(u8::MAX)
                .zip(logs)
                .filter(|(_, log)| log.is_some())
                .map(|(node, _)| node)
                .collect(),
            Self::Committed(entry) | Self::Lost(entry) => entry.holder.into_iter().collect(),
            _ => Vec::new(),
        }
    }
}
