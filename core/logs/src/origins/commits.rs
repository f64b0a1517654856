//! Which leader can have committed what a node takes for committed.
//!
//! Every commit index goes back to a leader that counted a majority for an entry of its own term, at that index or after
//! it. That majority and all later leaders have had the entry ever since, so the table still shows it.

use glassraft_base::{Wording, wording};

use super::elections::Leaders;
use crate::invariants::cell;
use crate::rank::{majority, rank};
use crate::state::{Rules, State};
use crate::table::node;
use crate::violation::{Property, Violation};

pub(super) fn check(state: &State<'_>, rules: Rules, leaders: &Leaders) -> Result<(), Violation> {
    let known = state.known();
    for &(row, log) in &known {
        let Some(index) = state
            .commit(row)
            .filter(|&index| index > state.table.hidden())
        else {
            continue;
        };
        let (prefix, term) = (&log[..index], log[index - 1]);
        let Some(obstacle) = obstacle(state, rules, leaders, prefix) else {
            continue;
        };
        // In its own term, a leader's commit index jumps straight to an entry of that term.
        let leads = leaders
            .get(&state.terms[row])
            .is_some_and(|rows| *rows == [row]);
        let may_tell =
            |later: u64| later > term && state.has_reached(row, later + u64::from(leads));
        let longer = (known.iter().filter(|(_, other)| other.starts_with(prefix)))
            .flat_map(|(_, other)| (index + 1..=other.len()).map(|end| &other[..end]));
        let may_be_unseen =
            state.size() - known.len() >= majority(state.size()) && may_tell(term + 1);
        let sources: Vec<&[u64]> = longer
            .filter(|end| {
                may_tell(rank(end).0) && self::obstacle(state, rules, leaders, end).is_none()
            })
            .collect();
        // Once a follower has acknowledged an entry, no request of that leader ends before it.
        let is_counted = |end: &&[u64]| {
            !may_tell(rank(end).0 + 1)
                && !leads
                && log.starts_with(end)
                && holders(state, end) == majority(state.size())
        };
        if may_be_unseen || !sources.iter().all(is_counted) {
            continue;
        }
        let mut reason = wording!(
            "{node} has commit index {index}, but entry {index} was not committed in its own term {term}. {obstacle}",
            node = node(row),
            index = index,
            term = term,
            obstacle = obstacle
        );
        let detail = if leads && state.terms[row] > term {
            Some(wording!(
                "As the leader of term {term}, {node} can commit it only together with an entry of that term, and its commit index would then be higher (Figure 8).",
                term = state.terms[row],
                node = node(row)
            ))
        } else if !sources.is_empty() {
            Some(wording!(
                "It can be committed together with a later entry. But the leader needs {node} in that majority, so the commit index of {node} would jump straight to the later entry (Figure 8).",
                node = node(row)
            ))
        } else {
            may_tell(term + 1).then(|| wording!(
                "Nor can {node} have heard of a committed entry from a later term, which would commit this one, too.",
                node = node(row)
            ))
        };
        if let Some(detail) = detail {
            reason = wording!("{claim} {detail}", claim = reason, detail = detail);
        }
        return Err(
            Violation::new(Property::CommitRule, reason).at(vec![cell(row, index - 1)], Vec::new())
        );
    }
    Ok(())
}

/// How many nodes may have a log, or one that continues it.
fn holders(state: &State<'_>, log: &[u64]) -> usize {
    let may_hold = |&row: &usize| {
        state.has_reached(row, rank(log).0)
            && state.logs[row]
                .as_ref()
                .is_none_or(|own| own.starts_with(log))
    };
    (0..state.size()).filter(may_hold).count()
}

/// Why the last entry of a log cannot have been committed by the leader that created it.
fn obstacle(state: &State<'_>, rules: Rules, leaders: &Leaders, log: &[u64]) -> Option<Wording> {
    let (term, index) = rank(log);
    if holders(state, log) < majority(state.size()) {
        return Some(wording!("No majority has it."));
    }
    for (row, other) in state
        .known()
        .into_iter()
        .filter(|(_, other)| !other.starts_with(log))
    {
        let later = if state.table.rows[row].leads {
            state.terms[row]
        } else {
            rank(other).0
        };
        if later > term {
            return Some(wording!(
                "The log of {node} shows that the leader of term {term} was elected without it.",
                node = node(row),
                term = later
            ));
        }
    }
    // A leader that restarts forgets its commit index, and only a later leader can tell it another.
    let is_behind = |&row: &usize| {
        let has_kept = |own| state.table.rows[row].leads || own > 0 && !rules.may_keep_commit();
        state.terms[row] == term
            && state
                .commit(row)
                .is_some_and(|own| own < index && has_kept(own))
    };
    let behind = leaders
        .get(&term)
        .filter(|rows| rows.iter().all(is_behind))?;
    Some(wording!(
        "The leader of that term has only committed up to index {index}, and its followers cannot know more than it does.",
        index = behind.iter().filter_map(|&row| state.commit(row)).max()?
    ))
}
