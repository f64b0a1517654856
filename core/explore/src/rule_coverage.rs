//! What a search can tell about each changed rule, and which steps it needs for that.

use glassraft_raft::RuleChanges;
use glassraft_world::orders::{PaperRule, RuleChange};

/// The changes that affect only what clients see. A search has no clients, so it says nothing about these.
#[must_use]
pub fn unseen(changes: RuleChanges) -> RuleChanges {
    let is_unseen = |change: &RuleChange| {
        matches!(
            change.rule(),
            PaperRule::Propose | PaperRule::Duplicates | PaperRule::Reads
        ) || matches!(
            change,
            RuleChange::ApplyTwice
                | RuleChange::KeepLastApplied
                | RuleChange::SnapshotWithoutSessions
                | RuleChange::ShortenBeforeSaving
                | RuleChange::SkipSnapshotState
        )
    };
    changes.iter().filter(is_unseen).collect()
}

/// The changes that affect only when nodes time out or send. A search tries every timing, so it covers their safety,
/// but it does not notice a lack of progress.
#[must_use]
pub fn untimed(changes: RuleChanges) -> RuleChanges {
    let is_untimed = |change: &RuleChange| {
        change.rule() == PaperRule::Timeout
            || matches!(
                change,
                RuleChange::FixedTimeout
                    | RuleChange::NoHeartbeats
                    | RuleChange::HearRemovedNodes
                    | RuleChange::SendWithHeartbeats
            )
    };
    changes.iter().filter(is_untimed).collect()
}

/// Whether a change has no effect until the membership changes.
#[must_use]
pub fn needs_reconfiguration(change: RuleChange) -> bool {
    matches!(
        change.rule(),
        PaperRule::JointConsensus
            | PaperRule::LatestConfiguration
            | PaperRule::OneChange
            | PaperRule::RemovedNodes
    ) || change == RuleChange::SnapshotWithoutConfiguration
}

/// Whether a change has no effect until a node has a snapshot.
#[must_use]
pub fn needs_snapshot(change: RuleChange) -> bool {
    matches!(
        change.rule(),
        PaperRule::TakeSnapshot
            | PaperRule::InstallSnapshot
            | PaperRule::SendSnapshot
            | PaperRule::CompactedPrefix
    )
}
