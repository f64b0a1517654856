//! Which configuration a log puts in force, and whose majorities it needs (§6).

use std::collections::BTreeMap;

use glassraft_base::{Configuration, NodeId, Wording, wording};

use crate::rank::{before, majority};

/// The entries that hold a configuration, by term and index. By Log Matching, these identify an entry in all logs.
pub(crate) type Changes = BTreeMap<(u64, usize), Configuration>;

/// The first configuration of a cluster, and the later ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Membership {
    pub first: Configuration,
    pub changes: Changes,
}

impl Membership {
    /// The configuration entries of a log, with their indexes.
    pub(crate) fn entries(&self, log: &[u64]) -> Vec<(usize, &Configuration)> {
        let held = self
            .changes
            .iter()
            .filter(|((term, index), _)| log.get(index - 1) == Some(term));
        held.map(|(&(_, index), configuration)| (index, configuration))
            .collect()
    }

    /// The configuration entries of a log, in the form in which nodes hold them.
    pub(crate) fn held(&self, log: &[u64]) -> Vec<(u64, Configuration)> {
        self.entries(log)
            .into_iter()
            .map(|(index, own)| (index as u64, own.clone()))
            .collect()
    }

    /// The latest configuration of a log, with its index or 0.
    pub(crate) fn latest(&self, log: &[u64]) -> (usize, &Configuration) {
        self.entries(log).pop().unwrap_or((0, &self.first))
    }

    pub(crate) fn of(&self, log: &[u64]) -> &Configuration {
        self.latest(log).1
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Configuration> {
        [&self.first].into_iter().chain(self.changes.values())
    }

    /// Whether a node may stand for election. A node that is being removed may do so until it knows that its removal is
    /// committed (dissertation §4.2.2).
    pub(crate) fn may_stand(&self, row: usize, log: &[u64], commit: usize) -> bool {
        let (index, latest) = self.latest(log);
        is_member(latest, row) || commit < index && is_member(self.of(&log[..index - 1]), row)
    }

    /// The index that a leader must have committed before it appends the configuration at the end of a log: that of the
    /// previous one, and for a single-server change also one of its own term.
    pub(crate) fn precondition(&self, log: &[u64]) -> usize {
        let last = log.len() - 1;
        let (index, previous) = self.latest(&log[..last]);
        if is_joint(previous) || is_joint(self.of(log)) {
            index
        } else {
            index.max(before(log, log[last]).len() + 1)
        }
    }

    /// Whether some rows can elect a candidate. With an unknown log, it may have any configuration.
    pub(crate) fn may_elect(
        &self,
        candidate: usize,
        log: Option<&[u64]>,
        votes: &dyn Fn(usize) -> bool,
    ) -> bool {
        match log {
            Some(known) => self.may_stand(candidate, known, 0) && is_quorum(self.of(known), votes),
            None => {
                self.all().any(|any| is_member(any, candidate))
                    && self.all().any(|any| is_quorum(any, votes))
            }
        }
    }
}

/// A configuration that is not joint.
pub(crate) fn plain(voters: Vec<NodeId>) -> Configuration {
    Configuration {
        voters,
        ..Configuration::default()
    }
}

pub(crate) fn is_joint(configuration: &Configuration) -> bool {
    !configuration.outgoing.is_empty()
}

/// The lists of which a decision needs a majority each, the old one first.
pub(crate) fn sides(configuration: &Configuration) -> impl Iterator<Item = &Vec<NodeId>> {
    [&configuration.outgoing, &configuration.voters]
        .into_iter()
        .filter(|side| !side.is_empty())
}

pub(crate) fn is_member(configuration: &Configuration, row: usize) -> bool {
    sides(configuration)
        .flatten()
        .any(|member| member.index() == row)
}

pub(crate) fn is_quorum(configuration: &Configuration, agrees: &dyn Fn(usize) -> bool) -> bool {
    sides(configuration).all(|side| {
        side.iter().filter(|member| agrees(member.index())).count() >= majority(side.len())
    })
}

/// The fewest nodes that are a quorum.
pub(crate) fn least_quorum(configuration: &Configuration) -> usize {
    let needed = || sides(configuration).map(|side| majority(side.len()));
    let in_both = configuration
        .outgoing
        .iter()
        .filter(|member| configuration.voters.contains(member));
    needed().fold(
        needed().sum::<usize>().saturating_sub(in_both.count()),
        usize::max,
    )
}

/// Each choice of `rows` that makes a quorum of the `given` ones, and has no row to spare. Earlier rows come first.
pub(crate) fn quorums(
    configuration: &Configuration,
    given: &[usize],
    rows: &[usize],
) -> impl Iterator<Item = Vec<usize>> + use<> {
    let demands: Vec<(u32, usize)> = sides(configuration)
        .map(|side| {
            let has = |row: usize| side.iter().any(|member| member.index() == row);
            let places = (0..rows.len()).filter(|&at| has(rows[at]));
            let present = given.iter().filter(|&&row| has(row)).count();
            (
                places.fold(0, |set, at| set | 1 << at),
                majority(side.len()).saturating_sub(present),
            )
        })
        .collect();
    let suffices = move |chosen: u32| {
        demands
            .iter()
            .all(|&(side, needed)| (chosen & side).count_ones() as usize >= needed)
    };
    let offered = rows.to_vec();
    (0..1 << rows.len()).filter_map(move |chosen: u32| {
        let places = || (0..offered.len()).filter(move |at| chosen >> at & 1 != 0);
        (suffices(chosen) && !places().any(|at| suffices(chosen ^ 1 << at)))
            .then(|| places().map(|at| offered[at]).collect())
    })
}

/// The nodes that only one of two lists has.
pub(crate) fn difference(old: &[NodeId], new: &[NodeId]) -> Vec<NodeId> {
    old.iter()
        .chain(new)
        .copied()
        .filter(|node| old.contains(node) != new.contains(node))
        .collect()
}

pub(crate) fn joined(nodes: &[NodeId], separator: &str) -> String {
    Vec::from_iter(nodes.iter().map(NodeId::to_string)).join(separator)
}

/// A set of nodes as text, such as `{n1, n2, n3}`.
pub(crate) fn braced(nodes: &[NodeId]) -> String {
    format!("{{{}}}", joined(nodes, ", "))
}

/// A configuration as text: `{n1, n2, n3}`, or `{n1, n2, n3} + {n3, n4, n5}` for a joint one.
#[must_use]
pub fn configuration_text(configuration: &Configuration) -> String {
    Vec::from_iter(sides(configuration).map(|side| braced(side))).join(" + ")
}

/// Some nodes of which a decision needs more than half.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Majority {
    /// The nodes that count.
    pub members: Vec<NodeId>,
    /// The members that certainly agree.
    pub present: Vec<NodeId>,
}

impl Majority {
    pub(crate) fn all(configuration: &Configuration, agrees: &dyn Fn(usize) -> bool) -> Vec<Self> {
        sides(configuration)
            .map(|side| Self {
                members: side.clone(),
                present: side
                    .iter()
                    .copied()
                    .filter(|member| agrees(member.index()))
                    .collect(),
            })
            .collect()
    }

    /// How many of the members are a majority.
    #[must_use]
    pub fn needed(&self) -> usize {
        majority(self.members.len())
    }

    /// Whether enough members agree.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.present.len() >= self.needed()
    }

    /// A sentence about a node, followed by the count for each of its majorities.
    pub(crate) fn after(claim: Wording, all: &[Self]) -> Wording {
        all.iter().fold(claim, |before, own| {
            let needed = own.needed();
            let members = braced(&own.members);
            let count = if own.present.is_empty() {
                wording!(
                    "It needs {needed} of {members}, and can count on none of them.",
                    needed = needed,
                    members = members
                )
            } else {
                wording!(
                    "It needs {needed} of {members}, and can count on {nodes}.",
                    needed = needed,
                    members = members,
                    nodes = &own.present[..]
                )
            };
            wording!("{claim} {detail}", claim = before, detail = count)
        })
    }
}
