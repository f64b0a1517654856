//! Whether a leader was allowed to append each configuration entry (§6, and §4.1 of Ongaro's dissertation).

use glassraft_base::{Wording, wording};

use super::commits::{has_unknown_quorum, obstacle};
use super::elections::Leaders;
use crate::invariants::cell;
use crate::membership::{configuration_text, difference, is_joint};
use crate::rank::rank;
use crate::state::{Rules, State};
use crate::violation::{Property, Violation};

/// Finds a configuration entry with a `fault`, which is given the log that ends with the entry.
pub(super) fn check(
    state: &State<'_>,
    fault: &dyn Fn(&[u64]) -> Option<Wording>,
) -> Result<(), Violation> {
    for (row, log) in state.known() {
        for (index, configuration) in state.membership.entries(log) {
            let Some(obstacle) = fault(&log[..index]) else {
                continue;
            };
            let reason = wording!(
                "Entry {index} changes the members from {old} to {new}. {obstacle}",
                index = index,
                old = configuration_text(state.membership.of(&log[..index - 1])),
                new = configuration_text(configuration),
                obstacle = obstacle
            );
            return Err(Violation::new(Property::Membership, reason)
                .at(vec![cell(row, index - 1)], Vec::new()));
        }
    }
    Ok(())
}

/// Why a configuration cannot follow the one before it.
pub(super) fn misfit(state: &State<'_>, log: &[u64]) -> Option<Wording> {
    let old = state.membership.of(&log[..log.len() - 1]);
    let new = state.membership.of(log);
    let changed = difference(&old.voters, &new.voters).len();
    if is_joint(old) {
        (is_joint(new) || changed > 0).then(|| {
            wording!("But a joint configuration must be followed by its new members alone.")
        })
    } else if is_joint(new) && new.outgoing != old.voters {
        Some(wording!(
            "But a change must lead from the current members to different ones."
        ))
    } else {
        (!is_joint(new) && changed > 1).then(|| {
            wording!(
                "But without joint consensus, a change may add or remove only one node (Figure 10)."
            )
        })
    }
}

/// Why the leader appended the configuration at the end of `log` too early: it cannot yet have committed the entry that must be
/// committed before such a change. `None` if it may have.
pub(super) fn haste(
    state: &State<'_>,
    rules: Rules,
    leaders: &Leaders,
    log: &[u64],
) -> Option<Wording> {
    let entry @ (term, _) = rank(log);
    let index = state.membership.precondition(log);
    let prefix = &log[..index];
    if index <= state.table.hidden()
        || entry <= state.table.guess.until
        || rank(prefix) < state.table.guess.until
    {
        return None;
    }
    if index == log.len() {
        return Some(wording!(
            "But before a single-server change, the leader must commit an entry from its own term {term}, and there is none. This rule was added in 2015.",
            term = term
        ));
    }
    let reason = if let Some(commit) = state
        .final_commit_of_leader(term)
        .filter(|&commit| commit < index)
    {
        wording!("Its commit index is only {index}.", index = commit)
    } else {
        let holders = state
            .known()
            .into_iter()
            .filter(|(_, other)| other.starts_with(prefix));
        let mut sources =
            holders.flat_map(|(_, other)| (index..=other.len()).map(|end| &other[..end]));
        let may_be_committed = has_unknown_quorum(state) && rank(prefix).0 + 1 < term
            || sources.any(|end| {
                rank(end) < entry && obstacle(state, rules, leaders, end, entry).is_none()
            });
        if may_be_committed {
            return None;
        }
        obstacle(state, rules, leaders, prefix, entry)?
    };
    Some(wording!(
        "But the leader had to commit entry {index} first. {obstacle}",
        index = index,
        obstacle = reason
    ))
}
