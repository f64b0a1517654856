//! What holds for the logs in every run of Raft. A table that violates one of these is certainly impossible.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, wording};

use crate::membership::least_quorum;
use crate::rank::{before, rank, shared};
use crate::state::State;
use crate::table::node;
use crate::violation::{Cell, Property, Violation};

/// The known logs of a table from index 1, with their rows.
type Known<'a> = [(usize, &'a [u64])];

/// The cell at a position that counts from 0.
pub(crate) fn cell(row: usize, position: usize) -> Cell {
    Cell {
        node: node(row),
        index: position as u64 + 1,
    }
}

/// Checks the known logs.
pub(crate) fn check(state: &State<'_>) -> Result<(), Violation> {
    let logs = &state.known();
    logs.iter()
        .try_for_each(|&(row, log)| rising_terms(row, log))?;
    for property in [log_matching, one_leader] {
        for (at, &one) in logs.iter().enumerate() {
            logs[at + 1..]
                .iter()
                .try_for_each(|&other| property(one, other))?;
        }
    }
    let terms: BTreeSet<u64> = logs
        .iter()
        .flat_map(|(_, log)| log.iter().copied())
        .collect();
    terms
        .into_iter()
        .try_for_each(|term| had_majority(state, logs, term))
}

fn rising_terms(row: usize, log: &[u64]) -> Result<(), Violation> {
    let Some(at) = log.windows(2).position(|pair| pair[0] > pair[1]) else {
        return Ok(());
    };
    let reason = wording!(
        "In the log of {node}, entry {index} has term {term}, although the entry before it has the later term {later}.",
        node = node(row),
        index = at + 2,
        term = log[at + 1],
        later = log[at]
    );
    Err(Violation::new(Property::RisingTerms, reason)
        .at(vec![cell(row, at + 1)], vec![cell(row, at)]))
}

fn log_matching((a, one): (usize, &[u64]), (b, other): (usize, &[u64])) -> Result<(), Violation> {
    let fork = shared(one, other);
    let Some(same) = (fork..one.len().min(other.len())).rfind(|&at| one[at] == other[at]) else {
        return Ok(());
    };
    let reason = wording!(
        "{one} and {other} both have entry {index} from term {term}, so they must agree on everything before it. But they differ at entry {fork}.",
        one = node(a),
        other = node(b),
        index = same + 1,
        term = one[same],
        fork = fork + 1
    );
    let both = |at| vec![cell(a, at), cell(b, at)];
    Err(Violation::new(Property::LogMatching, reason).at(both(fork), both(same)))
}

fn one_leader((a, one): (usize, &[u64]), (b, other): (usize, &[u64])) -> Result<(), Violation> {
    for term in one.iter().filter(|term| other.contains(term)) {
        let here = before(one, *term).len();
        let there = before(other, *term).len();
        if here != there {
            let reason = wording!(
                "The entries of term {term} begin at index {here} on {one}, but at index {there} on {other}. A single leader cannot have written both, and a term has only one.",
                term = *term,
                here = here + 1,
                one = node(a),
                there = there + 1,
                other = node(b)
            );
            let cells = vec![cell(a, here), cell(b, there)];
            return Err(Violation::new(Property::ElectionSafety, reason).at(cells, Vec::new()));
        }
    }
    Ok(())
}

/// Older logs that were more up-to-date than `base` when `term` began, each with a node that shows it.
///
/// Without the entries of that term and later ones, the logs form a tree. Each of its branches had been written by then
/// and has lasted, so each had a node of its own.
fn refusals<'a>(logs: &Known<'a>, term: u64, base: &[u64]) -> Vec<(usize, &'a [u64])> {
    let mut older: Vec<_> = logs
        .iter()
        .map(|&(row, log)| (row, before(log, term)))
        .collect();
    older.sort_by_key(|(_, log)| std::cmp::Reverse(log.len()));
    let mut branches: Vec<(usize, &[u64])> = Vec::new();
    for (row, log) in older {
        if rank(log) > rank(base) && !branches.iter().any(|(_, branch)| branch.starts_with(log)) {
            branches.push((row, log));
        }
    }
    branches.sort();
    branches
}

fn had_majority(state: &State<'_>, logs: &Known<'_>, term: u64) -> Result<(), Violation> {
    let Some(&(row, log)) = logs.iter().find(|(_, log)| log.contains(&term)) else {
        return Ok(());
    };
    let base = before(log, term);
    let size = state.size();
    let mut branches = refusals(logs, term, base);
    branches.retain(|(_, branch)| state.outranks(branch, base));
    if size - branches.len() >= least_quorum(state.membership.of(base)) {
        return Ok(());
    }
    let holders: Vec<NodeId> = branches.iter().map(|&(holder, _)| node(holder)).collect();
    let reason = wording!(
        "The leader of term {term} was elected with the entries before index {index} of {node}. But the logs of {holders} show that at least {refusals} of the {size} nodes had a more up-to-date log by then, so it cannot have had a majority.",
        term = term,
        index = base.len() + 1,
        node = node(row),
        holders = &holders[..],
        refusals = branches.len(),
        size = size
    );
    let ends = branches
        .iter()
        .map(|&(holder, branch)| cell(holder, branch.len() - 1));
    Err(Violation::new(Property::ElectionRestriction, reason)
        .at(vec![cell(row, base.len())], ends.collect()))
}
