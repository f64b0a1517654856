//! Checks the settings of a table against its logs. Each violation found here is certain.

use glassraft_base::{NodeId, Wording, wording};

use crate::future;
use crate::invariants::{self, cell};
use crate::membership::{is_member, is_quorum, least_quorum};
use crate::node_state;
use crate::rank::{before, length, rank, shared};
use crate::state::State;
use crate::table::{Table, node};
use crate::violation::{Property, Violation};

/// The state that a table describes. A single leader without a term leads the highest one if it can, or else the next.
pub(crate) fn resolve(table: &Table) -> Result<State<'_>, Violation> {
    let checked = |open_term| {
        let state = State::new(table, open_term);
        check(&state).map(|()| state)
    };
    let leaders: Vec<_> = table.rows.iter().filter(|row| row.leads).collect();
    let highest = table.highest_term();
    match leaders[..] {
        [only] if only.term.is_none() => {
            checked(Some(highest)).or_else(|_| checked(Some(highest + 1)))
        }
        _ => checked(None),
    }
}

pub(crate) fn check(state: &State<'_>) -> Result<(), Violation> {
    invariants::check(state)?;
    for rule in [
        current_term,
        leadership,
        vote,
        next_indexes,
        commit_index,
        node_state::check,
    ] {
        (0..state.size()).try_for_each(|row| rule(state, row))?;
    }
    if state.is_dated {
        elections(state)?;
    }
    safety_of_commits(state)
}

fn refuse(property: Property, reason: Wording) -> Result<(), Violation> {
    Err(Violation::new(property, reason))
}

fn current_term(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let log = state.logs[row].as_deref().unwrap_or_default();
    let term = state.terms[row];
    let least = rank(log).0.max(u64::from(state.table.hidden() > 0));
    if term >= least {
        return Ok(());
    }
    let reason = wording!(
        "{node} is in term {term}, but it has an entry from the later term {later}.",
        node = node(row),
        term = term,
        later = least
    );
    let later = (state.table.hidden()..log.len()).filter(|&at| log[at] > term);
    Err(Violation::new(Property::CurrentTerm, reason)
        .at(later.map(|at| cell(row, at)).collect(), Vec::new()))
}

fn leadership(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let term = state.terms[row];
    if !state.table.rows[row].leads {
        return Ok(());
    }
    if term == 0 {
        let reason = wording!(
            "{node} cannot lead term 0, because the first election is for term 1.",
            node = node(row)
        );
        return refuse(Property::CurrentTerm, reason);
    }
    if let Some(other) = state.leader_of(term).filter(|&first| first != row) {
        let reason = wording!(
            "{one} and {other} both lead term {term}.",
            one = node(other),
            other = node(row),
            term = term
        );
        return refuse(Property::ElectionSafety, reason);
    }
    let Some(own) = state.logs[row].as_deref() else {
        return Ok(());
    };
    for (other, log) in state.known() {
        if let Some(at) = (shared(own, log)..log.len()).find(|&at| log[at] == term) {
            let reason = wording!(
                "{other} has entry {index} from term {term}, but {leader}, the leader of that term, does not.",
                other = node(other),
                index = at + 1,
                term = term,
                leader = node(row)
            );
            return Err(Violation::new(Property::LeaderAppendOnly, reason)
                .at(vec![cell(other, at)], Vec::new()));
        }
    }
    Ok(())
}

fn vote(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let term = state.terms[row];
    let Some(named) = state.table.rows[row].vote else {
        return Ok(());
    };
    if state.table.rows[row].leads && named != Some(node(row)) {
        let reason = wording!(
            "{node} leads term {term}, so it has voted for itself.",
            node = node(row),
            term = term
        );
        return refuse(Property::Vote, reason);
    }
    match named {
        Some(candidate)
            if term == 0 || !state.may_vote(candidate.index(), term, candidate.index()) =>
        {
            refuse(
                Property::Vote,
                wording!(
                    "{node} has voted for {candidate} in term {term}, but {candidate} cannot have been a candidate in that term.",
                    node = node(row),
                    candidate = candidate,
                    term = term
                ),
            )
        }
        None if term > 0
            && (0..state.size()).all(|it| {
                state.terms[it] < term || state.terms[it] == term && state.vote(it) == Some(None)
            }) =>
        {
            refuse(
                Property::Vote,
                wording!(
                    "No node has voted in term {term}, but the candidate that began it voted for itself.",
                    term = term
                ),
            )
        }
        _ => Ok(()),
    }
}

fn next_indexes(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let own = &state.table.rows[row];
    let most = state.logs[row]
        .as_ref()
        .map_or(usize::MAX, |log| log.len() + 1);
    for (&peer, &index) in &own.next_indexes {
        if !own.leads || peer == node(row) {
            let reason = wording!(
                "{node} has no nextIndex for {peer}, because only a leader keeps one, and only for the other nodes.",
                node = node(row),
                peer = peer
            );
            return refuse(Property::NextIndex, reason);
        }
        if !(1..=most).contains(&length(index)) {
            let reason = wording!(
                "The nextIndex of {node} for {peer} is {index}, but it must be at least 1, and at most one above the leader's last index.",
                node = node(row),
                peer = peer,
                index = index
            );
            return refuse(Property::NextIndex, reason);
        }
    }
    Ok(())
}

fn commit_index(state: &State<'_>, row: usize) -> Result<(), Violation> {
    let own = &state.table.rows[row];
    // The log that is chosen for an unknown one may end before its snapshot.
    match (own.commit.max(Some(own.snapshot)), &state.logs[row]) {
        (Some(commit), Some(log)) if length(commit) > log.len() => refuse(
            Property::CommitIndex,
            wording!(
                "The commit index of {node} is {commit}, but its log ends at index {last}.",
                node = node(row),
                commit = commit,
                last = log.len()
            ),
        ),
        _ => Ok(()),
    }
}

/// Checks that enough nodes remain to have elected the leader of each term that the table shows.
fn elections(state: &State<'_>) -> Result<(), Violation> {
    // The logs of the leaders from a term on, while the table shows them all.
    let mut later_tips = Some(Vec::new());
    for term in (1..=state.highest).rev() {
        let tip = state.tip(term);
        let leader = state.leader_of(term);
        later_tips = later_tips
            .zip(tip)
            .map(|(tips, own)| [tips, vec![own]].concat());
        if tip.is_none() && leader.is_none() {
            continue;
        }
        let membership = &state.membership;
        let elected_with = tip
            .map(|log| before(log, term))
            .or(membership.changes.is_empty().then_some(&[]));
        let Some(configuration) = elected_with.map(|log| membership.of(log)) else {
            continue;
        };
        let needed = least_quorum(configuration);
        let supporters = |candidate| {
            (0..state.size()).filter(move |&row| {
                is_member(configuration, row) && state.may_vote(row, term, candidate)
            })
        };
        let candidates = (0..state.size()).filter(|&row| leader.is_none_or(|it| it == row));
        let most = candidates
            .map(|candidate| supporters(candidate).count())
            .max()
            .unwrap_or(0);
        if most < needed {
            let reason = wording!(
                "Term {term} had a leader, which needed {needed} votes. But the terms and votes of the nodes leave it at most {most}.",
                term = term,
                needed = needed,
                most = most
            );
            return refuse(Property::Vote, reason);
        }
        let (Some(tips), Some(base)) = (&later_tips, tip.map(|it| before(it, term))) else {
            continue;
        };
        // If no leader of this or a later term can have sent a node its log, the node already had that log at this election.
        let mut refusing = state.known();
        refusing.retain(|&(row, log)| {
            is_member(configuration, row)
                && state.outranks(log, base)
                && !tips.iter().any(|it| it.starts_with(log))
        });
        if !is_quorum(configuration, &|row| {
            refusing.iter().all(|own| own.0 != row)
        }) {
            let nodes: Vec<NodeId> = refusing.iter().map(|&(row, _)| node(row)).collect();
            let reason = wording!(
                "The leader of term {term} cannot have had a majority, because {nodes} had a more up-to-date log when it stood. Only a leader of a term after {highest} could have brought these logs about later.",
                term = term,
                nodes = &nodes[..],
                highest = state.highest
            );
            let ends = refusing.iter().map(|&(row, log)| cell(row, log.len() - 1));
            let holder = leader
                .or_else(|| Some(state.known().iter().find(|(_, log)| log.contains(&term))?.0));
            let last = holder.zip(
                base.len()
                    .checked_sub(1)
                    .filter(|&at| at >= state.table.hidden()),
            );
            let own = last.map(|(row, at)| cell(row, at)).into_iter().collect();
            return Err(
                Violation::new(Property::ElectionRestriction, reason).at(ends.collect(), own)
            );
        }
    }
    Ok(())
}

fn safety_of_commits(state: &State<'_>) -> Result<(), Violation> {
    let Some((holder, committed)) = state.committed() else {
        return Ok(());
    };
    let violation = |at: usize, reason| {
        Err(Violation::new(Property::LeaderCompleteness, reason)
            .at(vec![cell(holder, at)], Vec::new()))
    };
    let winners = state
        .complete()
        .map(|logs| future::Electorate::of(state.table).possible_leaders(&logs))
        .unwrap_or_default();
    let newest = state
        .known()
        .iter()
        .map(|(_, log)| rank(log).0)
        .max()
        .unwrap_or(0);
    for (row, log) in state.known() {
        let own = &state.table.rows[row];
        let at = shared(log, committed);
        let index = at + 1;
        let other = node(row);
        let node = node(holder);
        if at == committed.len() {
            continue;
        } else if state.least_commit(row) > at {
            return violation(
                at,
                wording!(
                    "{node} and {other} have committed different entries at index {index}.",
                    node = node,
                    other = other,
                    index = index
                ),
            );
        } else if own.leads && state.terms[row] >= newest && state.complete().is_some() {
            return violation(
                at,
                wording!(
                    "{node} has committed entry {index}, but the leader {other} does not have it.",
                    node = node,
                    other = other,
                    index = index
                ),
            );
        } else if winners.contains(&row) {
            return violation(
                at,
                wording!(
                    "{node} has committed entry {index}, but {other} can still become leader without it.",
                    node = node,
                    other = other,
                    index = index
                ),
            );
        }
    }
    Ok(())
}
