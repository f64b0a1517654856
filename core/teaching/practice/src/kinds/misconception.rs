//! The changed rules as misconceptions.

use glassraft_base::{Wording, wording};
use glassraft_world::orders::RuleChange;

use crate::answer::Answer;
use crate::content::Mistake;

/// What a node with each change answers, beginning with `likeliest`. A node that halts gives no answer.
pub(super) fn mistakes(
    changes: &[RuleChange],
    likeliest: RuleChange,
    answer: impl Fn(RuleChange) -> Option<Answer>,
) -> Vec<Mistake> {
    let others = changes.iter().copied().filter(|it| *it != likeliest);
    let all = [likeliest].into_iter().chain(others);
    all.filter_map(|change| Some(Mistake::new(answer(change)?, described(change))))
        .collect()
}

/// Tells a student who has answered like a node with this change what they have done.
pub(super) fn described(change: RuleChange) -> Wording {
    use RuleChange as Change;
    match change {
        Change::AcceptOldLeader | Change::VoteInOldTerm => {
            wording!("You overlooked that the request is from an earlier term.")
        }
        Change::VoteTwice => wording!("You voted for two candidates in one term."),
        Change::RefuseRepeatedRequest => {
            wording!("You refused the candidate that already has your vote.")
        }
        Change::KeepVoteInNewTerm => wording!("You kept your vote from an earlier term."),
        Change::VoteForLongestLog => wording!("You compared the lengths first."),
        Change::VoteByLastTerm => wording!("You compared only the last terms."),
        Change::VoteForAnyLog => wording!("You did not compare the logs."),
        Change::VoteForBetterLogOnly => {
            wording!("You demanded a more up-to-date log, but an equal one is enough.")
        }
        Change::SkipPrevLogTerm => wording!("You did not compare the terms at prevLogIndex."),
        Change::AppendAtEnd => wording!("You skipped the consistency check."),
        Change::SkipHeartbeatCheck => wording!("You accepted a heartbeat without checking it."),
        Change::TruncateAlways => wording!("You deleted entries although there is no conflict."),
        Change::TruncateNever => wording!("You kept an entry that conflicts with a new one."),
        Change::KeepTail => wording!("You kept the entries after the conflict."),
        Change::AppendAgain => wording!("You appended entries that you already had."),
        Change::TakeLeaderCommit | Change::CommitToEndOfLog => {
            wording!("You committed beyond the last entry that the request confirms.")
        }
        Change::CommitOnRejection => wording!("You took leaderCommit from a request that failed."),
        Change::CommitByCounting => {
            wording!("You counted replicas for an entry from an earlier term.")
        }
        Change::StopAtOlderTerm => {
            wording!("You overlooked that a later entry commits this one, too.")
        }
        Change::CommitWithFewerReplicas => wording!("You took a minority for a majority."),
        Change::WaitForAllReplicas => wording!("You waited for more than a majority."),
        _ => change.description(),
    }
}
