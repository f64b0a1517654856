//! The conditions under which the verdict holds, for each change that violates no property.

use glassraft_base::{Wording, wording};
use glassraft_world::orders::RuleChange;

use super::findings::ChangeVerdict;

/// The sentences that follow a verdict: when the harm occurs, or why there is none, and what was tried to find worse.
/// There are none for a change that violates a property other than Persistent Vote.
#[must_use]
pub fn conditions(change: RuleChange) -> Vec<Wording> {
    let is_mild = matches!(
        ChangeVerdict::of(change),
        ChangeVerdict::Time | ChangeVerdict::NotFound
    );
    // `tests/support/src/hardships.rs` has these runs.
    let tried = is_mild.then(|| wording!("We tried it with long logs, membership changes, snapshots, slow links, one-way cuts and unequal clocks, alone and combined."));
    explanation(change).into_iter().chain(tried).collect()
}

fn explanation(change: RuleChange) -> Option<Wording> {
    Some(match change {
        RuleChange::VoteInOldTerm => wording!(
            "That can happen if a node that is many terms behind can send but not receive, and times out sooner than the others. Its requests reset their timers until its term has caught up."
        ),
        RuleChange::RefuseRepeatedRequest => wording!(
            "It can cost an election if a vote is lost and the same request arrives again, but the next term starts afresh."
        ),
        RuleChange::VoteForBetterLogOnly => wording!(
            "That happens if a leader is needed while all logs are equal, as they are in a new cluster."
        ),
        RuleChange::KeepLeading => wording!(
            "That can happen if the other nodes have moved to a later term, and cannot form a majority without the stale leader."
        ),
        RuleChange::KeepVoteInNewTerm => wording!(
            "That can happen once every running node has been a candidate, because each then votes only for itself."
        ),
        RuleChange::KeepCommitIndex => wording!(
            "A committed entry stays committed, so the node only remembers what it would soon learn again."
        ),
        RuleChange::ResetTimerOnAnyMessage | RuleChange::ResetTimerOnRefusedVote => wording!(
            "That can happen if a node whose log is too outdated to win always times out first, for example because its clock is fast."
        ),
        RuleChange::ShortTimeout => wording!(
            "That can happen if collecting the votes takes longer than the shortened timeout."
        ),
        RuleChange::StandOnce => wording!(
            "That can happen if all running nodes become candidates in the same term, which leaves no follower to start the next election."
        ),
        RuleChange::FixedTimeout => wording!(
            "That can happen if the clocks run equally fast, and each node times out before another's request can reach it, so that every vote is split."
        ),
        RuleChange::NoSelfVote => wording!(
            "That happens if a leader is needed while only a bare majority of the nodes can be reached."
        ),
        RuleChange::IgnoreNewLeader => wording!(
            "It usually costs only an extra election. However, a node with a fast clock and slow links can depose every leader before it has repaired a follower that is far behind."
        ),
        RuleChange::NoHeartbeats => wording!(
            "It usually costs only needless elections. Progress stops if committing an entry takes longer than an election timeout, for example on slow disks."
        ),
        RuleChange::NextIndexFromStart => wording!(
            "It usually costs only time. Progress stops if the log is so long, or the links so slow, that a follower times out before the request arrives, because each new leader starts again."
        ),
        RuleChange::MatchIndexFromEnd => wording!(
            "It overstates only entries from earlier terms, which are never committed by counting. If that rule is changed too, it does harm."
        ),
        RuleChange::SendWithHeartbeats => wording!(
            "It usually delays a write only until the next heartbeat. Progress stops if no leader lasts long enough to repair a log at that pace, for example because a node that cannot receive keeps starting elections."
        ),
        RuleChange::NeverBackUp => wording!(
            "That can happen if a new leader cannot form a majority without a follower that lacks its last entry."
        ),
        RuleChange::WaitForAllReplicas => {
            wording!("That happens for as long as even one node is down or cut off.")
        }
        RuleChange::StopAtOlderTerm => wording!(
            "That can happen if a new leader has an entry from an earlier term beyond its commitIndex."
        ),
        RuleChange::ClearVoteAsCandidate => wording!(
            "The node can vote twice in a term, but that cannot elect two leaders, because it no longer counts its vote for itself."
        ),
        RuleChange::LowerCommitIndex => wording!(
            "The entries stay committed, and lastApplied does not fall, so none of them is lost or applied twice."
        ),
        RuleChange::LowerMatchIndex | RuleChange::BackUpAgain => wording!(
            "It usually only makes the leader send entries again. Progress stops if so many replies are late or duplicated that the needless requests overload a slow link."
        ),
        RuleChange::VoteByTermAndLength => wording!(
            "That happens if a majority needs two nodes of which one has the longer log and the other the later last term, and no third log satisfies both."
        ),
        RuleChange::ResetTimerOnOldLeader => wording!(
            "That can happen if a stale leader can send but not receive, so that no rejection deposes it."
        ),
        RuleChange::KeepTimerOnVote => wording!(
            "That can happen if the links are so slow that a voter times out before the winner's first heartbeat arrives."
        ),
        RuleChange::KeepTimerOnRejection => wording!(
            "That can happen if backing up takes longer than an election timeout, because each new leader starts again."
        ),
        RuleChange::IgnoreTermInReply => wording!(
            "It usually costs only an election timeout. Progress stops if a stale leader needs a new member that is in a later term, but never stands because it does not know that it is a member."
        ),
        RuleChange::KeepNextIndex => wording!(
            "That can happen if another leader has shortened the node's log in the meantime, and the others cannot form a majority without it."
        ),
        _ => return of_members_or_snapshots(change),
    })
}

fn of_members_or_snapshots(change: RuleChange) -> Option<Wording> {
    Some(match change {
        RuleChange::ResignBeforeCommit => wording!(
            "That can happen if the removed node is the only one whose log can win, because it then steps down after every election."
        ),
        RuleChange::StandOnlyAsMember => wording!(
            "That can happen if only the removed node has the new configuration, while the others still need its vote."
        ),
        RuleChange::HearRemovedNodes => wording!(
            "That can happen if a removed node keeps running, and times out so often that no leader lasts long enough to commit."
        ),
        RuleChange::KeepLogOnSnapshot => wording!(
            "That happens if a majority needs this follower, because it rejects every AppendEntries after the snapshot."
        ),
        RuleChange::SnapshotFromOldLeader => wording!(
            "A snapshot holds only committed entries, so nothing is lost. However, a stale leader that can send but not receive may keep resetting the timer of the only node that can win."
        ),
        RuleChange::IgnoreSnapshotReply => wording!(
            "That happens if a majority needs this follower, because the leader sends it the same snapshot again and again."
        ),
        _ => return None,
    })
}
