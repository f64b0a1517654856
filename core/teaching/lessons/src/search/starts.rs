//! Where a search has to start for the changes about which a new cluster tells little.

use glassraft_explore::{Bounds, SearchProblem};
use glassraft_logs::Table;
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;

use crate::harm::{Fact, Script, Searched};

/// The question with which a user can check the verdict on a change.
#[must_use]
pub fn question_about(change: RuleChange) -> SearchProblem {
    let changes = RuleChanges::default().with(change);
    let usual = SearchProblem::new(None, changes, None).bounds;
    let bounds = Searched::of(change).map_or(usual, |_| Searched::bounds(change));
    Fact::Distant
        .about(change)
        .and_then(|_| around_known_run(change))
        .unwrap_or_else(|| Searched::question(changes, bounds))
}

/// The table from which to search, the highest term and the longest log, for a change whose script is long or has a hand-made message.
fn own_start(change: RuleChange) -> Option<(&'static str, u64, u64)> {
    let (terms, rest) = Fact::Distant.about(change)?.split_once(" terms and ")?;
    let (entries, table) = rest.split_once(" entries from ")?;
    Some((table, terms.parse().ok()?, entries.parse().ok()?))
}

/// The table of a run in which a change does its harm, with bounds that just include that run.
#[must_use]
pub fn around_known_run(change: RuleChange) -> Option<SearchProblem> {
    let script = Script::of(change)?;
    let changes = RuleChanges::default().with(change);
    if let Some((table, terms, entries)) = own_start(change) {
        let mut question = SearchProblem::new(Some(table.parse().ok()?), changes, None);
        let bounds = &mut question.bounds;
        bounds.terms = terms;
        bounds.entries = entries;
        bounds.snapshots = bounds.snapshots.min(entries);
        bounds.reconfigurations = bounds.reconfigurations.min(1);
        return Some(question);
    }
    let played = script.play(changes, Script::SEED).ok()?;
    let frames = played.steps().iter().map(|step| &step.frame);
    let nodes = || {
        frames
            .clone()
            .chain([played.start()])
            .flat_map(|frame| &frame.nodes)
    };
    let mut question = SearchProblem::new(Some(script.start().clone()), changes, None);
    question.bounds.terms = nodes().map(|node| node.term).max()?;
    question.bounds.entries = nodes().map(|node| node.last_index()).max()?;
    question.bounds.snapshots = nodes().map(|node| node.snapshot_index).max()?;

    Some(question)
}

/// A table from which nodes with these changes can elect a leader, if new nodes would get no vote from each other.
pub(super) fn head_start(changes: RuleChanges, bounds: Bounds) -> Option<Table> {
    Searched::question(changes, bounds).table
}
