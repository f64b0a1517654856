//! Which leader can have committed what a node takes for committed.
//!
//! Every commit index goes back to a leader that counted a majority for an entry of its own term, at that index or after
//! it. That majority and all later leaders have had the entry ever since, so the table still shows it.

use glassraft_base::{Wording, wording};

use super::elections::Leaders;
use crate::invariants::cell;
use crate::membership::is_quorum;
use crate::rank::rank;
use crate::state::{Rules, State};
use crate::table::node;
use crate::violation::{Property, Violation};

/// A term and an index after those of all entries.
const EVER: (u64, usize) = (u64::MAX, 0);

pub(super) fn check(state: &State<'_>, rules: Rules, leaders: &Leaders) -> Result<(), Violation> {
    let known = state.known();
    for &(row, log) in &known {
        let index = state.least_commit(row);
        if index <= state.table.hidden() || rank(&log[..index]) < state.table.guess.until {
            continue;
        }
        let is_exact = state.commit(row).is_some();
        let prefix = &log[..index];
        let term = log[index - 1];
        let Some(obstacle) = obstacle(state, rules, leaders, prefix, EVER) else {
            continue;
        };
        // In its own term, a leader's commit index jumps straight to an entry of that term.
        let leads = is_exact
            && leaders
                .get(&state.terms[row])
                .is_some_and(|rows| *rows == [row]);
        let may_tell = |later: u64| {
            later > term
                && state.has_reached(row, later + u64::from(leads))
                && !state.still_stands(row, later)
        };
        let longer = (known.iter().filter(|(_, other)| other.starts_with(prefix)))
            .flat_map(|(_, other)| (index + 1..=other.len()).map(|end| &other[..end]));
        let may_be_unseen = has_unknown_quorum(state) && may_tell(term + 1);
        let sources: Vec<&[u64]> = longer
            .filter(|end| {
                may_tell(rank(end).0) && self::obstacle(state, rules, leaders, end, EVER).is_none()
            })
            .collect();
        // Once a follower has acknowledged an entry, no request of that leader ends before it. But a restart takes the
        // commit index back to a snapshot, which may end anywhere.
        let is_counted = |end: &&[u64]| {
            is_exact
                && index > state.table.last_snapshot()
                && !may_tell(rank(end).0 + 1)
                && !leads
                && log.starts_with(end)
                && !has_quorum(state, end, EVER, &|other| other != row)
        };
        if may_be_unseen || !sources.iter().all(is_counted) {
            continue;
        }
        let mut reason = if is_exact {
            wording!(
                "{node} has commit index {index}, but entry {index} was not committed in its own term {term}. {obstacle}",
                node = node(row),
                index = index,
                term = term,
                obstacle = obstacle
            )
        } else {
            wording!(
                "{node} has applied entry {index}, but that entry was not committed in its own term {term}. {obstacle}",
                node = node(row),
                index = index,
                term = term,
                obstacle = obstacle
            )
        };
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

/// Whether the unknown logs may hold a committed entry that no known log has.
pub(super) fn has_unknown_quorum(state: &State<'_>) -> bool {
    state
        .membership
        .all()
        .any(|any| is_quorum(any, &|row| state.logs[row].is_none()))
}

/// Whether the nodes that `count` selects may include a quorum that holds `log`. The quorum can be that of any configuration which
/// the leader that created the log's last entry used from then on, until it appended the entry `until`.
fn has_quorum(
    state: &State<'_>,
    log: &[u64],
    until: (u64, usize),
    count: &dyn Fn(usize) -> bool,
) -> bool {
    let may_hold = |row: usize| {
        count(row)
            && state.has_reached(row, rank(log).0)
            && state.logs[row]
                .as_ref()
                .is_none_or(|own| own.starts_with(log))
    };
    let later = state
        .membership
        .changes
        .range(rank(log)..)
        .take_while(|(entry, _)| entry.0 == rank(log).0 && **entry < until);
    later
        .map(|(_, own)| own)
        .chain([state.membership.of(log)])
        .any(|own| is_quorum(own, &may_hold))
}

/// Why the last entry of a log cannot have been committed by the leader that created it, before the entry `until`.
pub(super) fn obstacle(
    state: &State<'_>,
    rules: Rules,
    leaders: &Leaders,
    log: &[u64],
    until: (u64, usize),
) -> Option<Wording> {
    let (term, index) = rank(log);
    if !has_quorum(state, log, until, &|_| true) {
        return Some(if state.table.has_membership() {
            wording!("Too few of the members have it.")
        } else {
            wording!("No majority has it.")
        });
    }
    if !has_quorum(state, log, until, &|row| {
        state.matched(term, row).is_none_or(|last| last >= index)
    }) {
        return Some(wording!(
            "By the leader's matchIndex, too few nodes have acknowledged it."
        ));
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
        let has_kept = |own| {
            state.table.rows[row].leads || own > state.snapshot(row) && !rules.may_keep_commit()
        };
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
