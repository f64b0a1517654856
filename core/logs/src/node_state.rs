//! Checks a node's role, snapshot, lastApplied and matchIndex against the logs. Each violation found here is certain.

use glassraft_base::{Wording, wording};

use crate::membership::{configuration_text, is_quorum};
use crate::rank::{before, length, rank, shared};
use crate::state::State;
use crate::table::{MAX_ENTRIES, MAX_FIRST_INDEX, node};
use crate::violation::{Property, Violation};

pub(crate) fn check(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let reasons = [
        (Property::Membership, outsider(state, row)),
        (Property::Vote, candidacy(state, row)),
        (Property::Snapshot, snapshot(state, row)),
        (Property::LastApplied, applied(state, row)),
        (Property::MatchIndex, match_indexes(state, row)),
    ];
    let first = reasons
        .into_iter()
        .find_map(|(property, reason)| Some(Violation::new(property, reason?)));
    first.map_or(Ok(()), Err)
}

/// The last index of a node's log, or the highest that an unknown one can have.
fn last_index(state: &State<'_>, row: usize) -> usize {
    state.logs[row]
        .as_ref()
        .map_or(length(MAX_FIRST_INDEX) + MAX_ENTRIES, Vec::len)
}

fn outsider(state: &State<'_>, row: usize) -> Option<Wording> {
    let own = &state.table.rows[row];
    let membership = &state.membership;
    if !own.leads && !own.is_candidate {
        return None;
    }
    let log = state.logs[row].as_deref()?;
    let moments = [
        (before(log, state.terms[row]), 0),
        (log, state.least_commit(row)),
    ];
    let (excluding, _) = moments
        .into_iter()
        .find(|&(held, commit)| !membership.may_stand(row, held, commit))?;
    Some(wording!(
        "{node} can neither stand nor lead in the configuration {members}. A node outside its configuration may do so only until it has committed its removal.",
        node = node(row),
        members = configuration_text(membership.of(excluding))
    ))
}

fn candidacy(state: &State<'_>, row: usize) -> Option<Wording> {
    let own = Some(&state.table.rows[row]).filter(|own| own.is_candidate)?;
    let itself = node(row);
    let term = state.terms[row];
    let is_alone = state
        .table
        .configuration_of(itself)
        .is_some_and(|known| is_quorum(&known, &|voter| voter == row));
    if own.leads || is_alone {
        Some(wording!(
            "{node} has won term {term}, so it is no longer a candidate.",
            node = itself,
            term = term
        ))
    } else if own.vote.is_some_and(|vote| vote != Some(itself)) {
        Some(wording!(
            "{node} is a candidate, so it has voted for itself.",
            node = itself
        ))
    } else {
        (rank(state.logs[row].as_deref().unwrap_or_default()).0 >= term).then(|| wording!("{node} cannot be a candidate in term {term}, because a candidate begins a new term, and has no entry from it.", node = itself, term = term))
    }
}

fn snapshot(state: &State<'_>, row: usize) -> Option<Wording> {
    let named = state
        .commit(row)
        .into_iter()
        .chain(state.table.rows[row].applied.map(length));
    (named.min()? < state.snapshot(row)).then(|| wording!("The snapshot of {node} ends at index {index}, so neither its commit index nor its lastApplied can be lower.", node = node(row), index = state.snapshot(row)))
}

fn applied(state: &State<'_>, row: usize) -> Option<Wording> {
    let own = &state.table.rows[row];
    let index = own.applied?;
    let most = own.commit.map_or(last_index(state, row), length);
    (length(index) > most).then(|| {
        wording!(
            "The lastApplied of {node} is {index}, but its commit index is at most {most}.",
            node = node(row),
            index = index,
            most = most
        )
    })
}

fn match_indexes(state: &State<'_>, row: usize) -> Option<Wording> {
    let own = &state.table.rows[row];
    let term = state.terms[row];
    own.match_indexes.iter().find_map(|(&peer, &index)| {
        let other = peer.index();
        let logs = state.logs[row].as_ref().zip(state.logs[other].as_ref());
        let common = logs.map_or(last_index(state, other), |(sent, held)| shared(sent, held));
        // The leader of a later term may have replaced what the follower acknowledged.
        let may_have_lost =
            state.terms[other] > term + u64::from(state.table.rows[other].is_candidate);
        let obstacle = if !own.leads || other == row {
            wording!("But only a leader keeps one, and only for the other nodes.")
        } else if length(index) > last_index(state, row)
            || own.next_index(peer).is_some_and(|next| next <= index)
        {
            wording!("But it must lie within the leader's log, and below nextIndex.")
        } else if index > 0 && (state.terms[other] < term || state.still_stands(other, term)) {
            wording!(
                "But {node} has not heard from the leader of term {term}.",
                node = peer,
                term = term
            )
        } else if length(index) > common && !may_have_lost {
            wording!(
                "But {node} lacks the leader's entry {index}.",
                node = peer,
                index = common + 1
            )
        } else {
            return None;
        };
        Some(wording!(
            "The matchIndex of {node} for {peer} is {index}. {obstacle}",
            node = node(row),
            peer = peer,
            index = index,
            obstacle = obstacle
        ))
    })
}
