//! The changes that violate a property, but whose shortest runs are not diagnosed.

use glassraft_world::orders::RuleChange::{self, *};

/// The changes that leave no departure in the trace, each group with its reason.
pub(crate) const UNSEEN: &[(&str, &[RuleChange])] = &[
    (
        "A trace shows neither the requests of clients nor the responses to them.",
        &[
            AnswerEarly,
            AnswerByIndex,
            ReadLocally,
            ReadAtLeader,
            ReadBeforeOwnCommit,
            ReadWithoutConfirmation,
            CountEarlierHeartbeats,
        ],
    ),
    (
        "A trace shows which commands reach the state machine, but not what it does with them.",
        &[
            NoDuplicateFilter,
            FilterOnArrival,
            NumberAtLeader,
            ForgetSessions,
            ApplyTwice,
            KeepLastApplied,
        ],
    ),
    (
        "A trace does not show what a snapshot contains, or whether the state machine loads it.",
        &[
            SnapshotWithoutSessions,
            ShortenBeforeSaving,
            SkipSnapshotState,
            SnapshotWithCurrentTerm,
        ],
    ),
    (
        "The run has a single node and thus no messages, without which the saved values have no known meaning.",
        &[ForgetLog, ForgetLastEntry],
    ),
    (
        "No correctly placed entry follows the snapshot, so the trace does not reveal where the saved log begins.",
        &[SnapshotUncommitted, AppendCompactedAgain],
    ),
];

/// The labs have a fixed membership, so the checker counts majorities among all nodes. It knows none of these mistakes,
/// and would also blame a correct change of the members.
pub(crate) const OF_MEMBERSHIP: &[RuleChange] = &[
    SwitchDirectly,
    CountOldMembersOnly,
    CountNewMembersOnly,
    LeaveJointEarly,
    UseCommittedConfiguration,
    KeepOverwrittenConfiguration,
    ForgetConfiguration,
    ChangeBeforeOwnCommit,
    OverlapChanges,
    CountRemovedLeader,
    SnapshotWithoutConfiguration,
];

pub(crate) fn is_exception(change: RuleChange) -> bool {
    OF_MEMBERSHIP.contains(&change) || UNSEEN.iter().any(|(_, group)| group.contains(&change))
}
