//! Sentences in a run of the paper's Raft whose rules have been changed.

use glassraft_run::Frame;
use glassraft_world::Event;
use glassraft_world::orders::RuleChange;

use super::Sentence;

/// Takes from a sentence the reasons that hold only for correct nodes, such as a majority. A change can spoil them long
/// after it has acted, so this does not ask whether one was at work in this event. `None` if nothing true is left.
pub(super) fn without_reasons(
    mut sentence: Sentence,
    event: &Event,
    before: &Frame,
) -> Option<Sentence> {
    let changes = before.changed_rules();
    if changes.is_empty() {
        return Some(sentence);
    }
    match &mut sentence {
        Sentence::Elected { .. } | Sentence::Committed { .. } => {
            return Some(Sentence::Routine(event.kind.clone()));
        }
        // The leader may well have the deleted entry.
        Sentence::TruncatedLog { .. } => return None,
        // The node may only have carried its vote into a new term.
        Sentence::Voted { .. } if changes.contains(RuleChange::KeepVoteInNewTerm) => return None,
        // The node may have heard a leader without resetting its timer.
        Sentence::StartedElection { timed_out, .. }
            if changes.contains(RuleChange::KeepTimerOnRejection) =>
        {
            *timed_out = false;
        }
        // The index no longer tells whose snapshot it is.
        Sentence::RestoredSnapshot { .. }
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
        Sentence::RejectedVote { reason, .. } => *reason = None,
        Sentence::SteppedDown { was_followed, .. } => *was_followed = false,
        _ => {}
    }
    Some(sentence)
}
