//! What a leader may commit, whose acknowledgements it needs for that, and what the nodes may apply.

use glassraft_base::{NodeId, Wording, wording};

use crate::membership::{Majority, braced, is_member, is_quorum, quorums};
use crate::rank::{before, length, rank, shared};
use crate::state::State;
use crate::table::node;

/// The most sets of nodes that a sentence lists. Beyond that, the count of each majority says it better.
const MAX_LISTED: usize = 6;

/// What the latest leader of a table may commit, once it knows what the other nodes have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Committable {
    /// The leader.
    pub leader: NodeId,
    /// The leader's term.
    pub term: u64,
    /// The last entry of the leader's term that the table shows on a majority, by matchIndex if it names any.
    pub index: Option<u64>,
}

impl Committable {
    pub(crate) fn of(state: &State<'_>) -> Option<Self> {
        let row = latest_leader(state)?;
        let is_shown =
            !state.table.rows[row].match_indexes.is_empty() || state.complete().is_some();
        let term = state.terms[row];
        if !is_shown {
            return None;
        }
        let log = state.logs[row].as_deref()?;
        let among = |latest: u64| {
            let mut own = before(log, term).len().max(state.table.hidden()) + 1..=log.len();
            let last = own.rfind(|&index| {
                // The leader may have committed more under an earlier configuration.
                index <= state.least_commit(row)
                    || is_quorum(state.membership.of(log), &|other| {
                        replicated(state, row, other, latest) >= index
                    })
            })?;
            Some(last as u64)
        };
        // The table does not say whether a node in a later term has its replicas from this leader.
        let index = among(term);
        (index == among(state.highest)).then_some(Self {
            leader: node(row),
            term,
            index,
        })
    }

    /// Why the leader may commit nothing, if that is so.
    #[must_use]
    pub fn reason(&self) -> Option<Wording> {
        self.index.is_none().then(|| wording!(
            "It needs a majority for an entry from its own term {term}. An earlier leader may have committed older entries.",
            term = self.term
        ))
    }
}

fn latest_leader(state: &State<'_>) -> Option<usize> {
    let leaders = state.rows().filter(|(_, row)| row.leads && !row.is_down);
    leaders.map(|(at, _)| at).max_by_key(|&at| state.terms[at])
}

/// How much of a leader's log a node has: by matchIndex if the table names any, and else by the node's log, unless the
/// node is in a term after `latest`.
fn replicated(state: &State<'_>, leader: usize, row: usize, latest: u64) -> usize {
    let own = &state.table.rows[leader];
    if row != leader && !own.match_indexes.is_empty() {
        return own.match_index(node(row)).map_or(0, length);
    }
    let logs = state.logs[row].as_ref().zip(state.logs[leader].as_ref());
    match logs {
        Some((log, sent)) if state.terms[row] <= latest => shared(log, sent),
        _ => 0,
    }
}

/// The count for the last entry that the leader may commit, and for the next. Without a leader, it is made for the node
/// with the most up-to-date log.
pub(crate) fn acknowledgements(state: &State<'_>) -> Option<Vec<Wording>> {
    let named = latest_leader(state);
    let leader = named.or_else(|| {
        Some(
            state
                .known()
                .into_iter()
                .rev()
                .max_by_key(|(_, log)| rank(log))?
                .0,
        )
    })?;
    let is_asked =
        state.table.has_membership() || !state.table.rows[leader].match_indexes.is_empty();
    let log = state.logs[leader]
        .as_deref()
        .filter(|log| is_asked && (named.is_some() || !log.is_empty()))?;
    let (term, latest) = named.map_or((rank(log).0, state.highest), |row| {
        (state.terms[row], state.terms[row])
    });
    let (changed, configuration) = state.membership.latest(log);
    let has = |index| move |row| row == leader || replicated(state, leader, row, latest) >= index;
    let first = before(log, term).len().max(state.table.hidden()) + 1;
    let last = (first..=log.len()).rfind(|&index| is_quorum(configuration, &has(index)));
    let next = last.map_or(first, |index| index + 1).max(changed);
    let missing = (next <= log.len() || last.is_none()).then_some(next);
    let mut all = Vec::new();
    for index in last.into_iter().chain(missing) {
        let claim = if Some(index) == last {
            wording!(
                "The leader of term {term} has enough replicas to commit entry {index}.",
                term = term,
                index = index
            )
        } else if index > log.len() {
            wording!(
                "The leader of term {term} can commit only by appending and replicating an entry of that term.",
                term = term
            )
        } else {
            wording!(
                "The leader of term {term} needs more acknowledgements than the table shows to commit entry {index}.",
                term = term,
                index = index
            )
        };
        all.push(Majority::after(
            claim,
            &Majority::all(configuration, &has(index)),
        ));
    }
    let (given, others): (Vec<usize>, Vec<usize>) =
        (0..state.size()).partition(|&row| has(next)(row));
    let ways = quorums(configuration, &given, &others)
        .filter(|rows| missing.is_some() && !rows.is_empty());
    let sets = Vec::from_iter(ways.map(|rows| braced(&Vec::from_iter(rows.into_iter().map(node)))));
    if (1..=MAX_LISTED).contains(&sets.len()) {
        all.push(wording!(
            "Further acknowledgements from any one of these sets are enough: {sets}.",
            sets = sets.join(", ")
        ));
    }
    if named.is_some() && !is_member(configuration, leader) {
        all.push(wording!(
            "{node} does not count itself, and steps down once entry {index} is committed.",
            node = node(leader),
            index = changed
        ));
    }
    Some(all)
}

pub(crate) fn applications(state: &State<'_>) -> Vec<Wording> {
    let sentences = state
        .rows()
        .filter(|(_, row)| !row.is_down)
        .filter_map(|(at, row)| {
            let next = row.applied?.saturating_add(1);
            let commit = row.least_commit();
            Some(if next <= commit {
                wording!(
                    "{node} applies entry {next} next, and stops at its commit index {commit}.",
                    node = node(at),
                    next = next,
                    commit = commit
                )
            } else {
                wording!(
                    "{node} may apply entry {next} only once its commit index has reached {next}.",
                    node = node(at),
                    next = next
                )
            })
        });
    sentences.collect()
}
