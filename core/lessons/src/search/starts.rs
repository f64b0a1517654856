//! Where a search has to start for the few changes about which a new cluster tells little.

use glassraft_explore::{Bounds, Question};
use glassraft_logs::Table;
use glassraft_raft::{RuleChange, RuleChanges};

use crate::harm::{Script, Searched};

/// The question with which a user can check the verdict on a change.
#[must_use]
pub fn question_about(change: RuleChange) -> Question {
    let changes = RuleChanges::default().with(change);
    let distant = if matches!(
        change,
        RuleChange::CountOldAcknowledgements | RuleChange::KeepTail
    ) {
        // From new nodes, these violations lie too many steps away for a quick search.
        around_known_run(change)
    } else {
        None
    };
    distant
        .unwrap_or_else(|| Searched::question(changes, Question::new(None, changes, None).bounds))
}

/// The table of a change's script, with bounds that just include its run.
pub(super) fn around_known_run(change: RuleChange) -> Option<Question> {
    let (script, changes) = (Script::of(change)?, RuleChanges::default().with(change));
    let played = script.play(changes, Script::SEED).ok()?;
    let frames = played.steps().iter().map(|step| &step.frame);
    let nodes = || {
        frames
            .clone()
            .chain([played.start()])
            .flat_map(|frame| &frame.nodes)
    };
    let mut question = Question::new(Some(script.start().clone()), changes, None);
    question.bounds.terms = nodes().map(|node| node.term).max()?;
    question.bounds.entries = nodes().map(|node| node.last_index()).max()?;
    Some(question)
}

/// A table from which nodes with these changes can elect a leader, if new nodes would get no vote from each other.
pub(super) fn head_start(changes: RuleChanges, bounds: Bounds) -> Option<Table> {
    Searched::question(changes, bounds).table
}
