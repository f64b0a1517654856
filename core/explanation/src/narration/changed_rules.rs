//! Sentences in a run of the paper's Raft whose rules have been changed.

use glassraft_run::Frame;
use glassraft_world::Event;
use glassraft_world::orders::RuleChange;

use super::Caption;

/// Takes from a sentence the reasons that hold only for correct nodes, such as a majority. A change can spoil them long
/// after it has acted, so this does not ask whether one was at work in this event. `None` if nothing true is left.
pub(super) fn without_reasons(
    mut caption: Caption,
    event: &Event,
    before: &Frame,
) -> Option<Caption> {
    let changes = before.changed_rules();
    if changes.is_empty() {
        return Some(caption);
    }
    match &mut caption {
        Caption::Elected { .. } | Caption::Committed { .. } => {
            return Some(Caption::Routine(event.kind.clone()));
        }
        // The leader may well have the deleted entry.
        Caption::TruncatedLog { .. } => return None,
        // The node may only have carried its vote into a new term.
        Caption::Voted { .. } if changes.contains(RuleChange::KeepVoteInNewTerm) => return None,
        // The node may have heard a leader without resetting its timer.
        Caption::StartedElection { timed_out, .. }
            if changes.contains(RuleChange::KeepTimerOnRejection) =>
        {
            *timed_out = false;
        }
        // The index no longer tells whose snapshot it is.
        Caption::RestoredSnapshot { .. }
            if [
                RuleChange::SnapshotUncommitted,
                RuleChange::InstallOldSnapshot,
                RuleChange::DiscardLogOnSnapshot,
                RuleChange::KeepTailOnSnapshot,
                RuleChange::ConflictInSnapshot,
            ]
            .into_iter()
            .any(|change| changes.contains(change)) =>
        {
            return None;
        }
        Caption::RejectedVote { reason, .. } => *reason = None,
        Caption::SteppedDown { was_followed, .. } => *was_followed = false,
        _ => {}
    }
    Some(caption)
}
