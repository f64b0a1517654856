//! The changes of how a node handles AppendEntries.

use raft::eraftpb::Entry;

use glassraft_base::{NodeId, Role};
use glassraft_world::raft_log::LogEntry;

use super::RuleChange::{
    AcknowledgeUnsynced, AcknowledgeWholeLog, AppendAgain, AppendAtEnd, AppendCompactedAgain,
    ClearVoteAsCandidate, ClearVoteOnHeartbeat, CommitOnRejection, CommitToEndOfLog,
    DeleteBeforeWriting, IgnoreNewLeader, KeepTail, KeepTimerOnRejection, LowerCommitIndex,
    MatchFromRejection, SkipHeartbeatCheck, SkipLogCheck, SkipPrevLogTerm, TakeLeaderCommit,
    TruncateAlways, TruncateNever,
};
use super::raft_crate::renumber;
use crate::adjusted::{Adjusted, Decision};
use crate::log::Log;
use crate::rpc::{Body, Conflict, Rpc};
use crate::settings::Settings;

/// Handles an AppendEntries of the node's own term. `None` if the log would have a gap.
pub(super) fn on_append_entries(
    raft: &mut Adjusted,
    from: NodeId,
    mut rpc: Rpc,
    settings: Settings,
) -> Option<Decision> {
    let is_deaf = match raft.role() {
        Role::Follower => false,
        Role::Leader => true,
        _ => raft.reaches(IgnoreNewLeader),
    };
    let (
        false,
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
        },
    ) = (is_deaf, &mut rpc.body)
    else {
        return Some(Decision::default());
    };
    let leaders_end = *prev_log_index + entries.len() as u64;
    let leaders_commit = *leader_commit;
    let leaders_previous = *prev_log_index;
    let commit_index = raft.commit_index();
    raft.reach(&[SkipPrevLogTerm, SkipLogCheck, AppendAtEnd]);
    if entries.is_empty() {
        raft.reach(&[SkipHeartbeatCheck]);
    }
    let compacted = raft.log().first() - 1;
    let appends_again = *prev_log_index < compacted && raft.reaches(AppendCompactedAgain);
    let log = raft.log();
    if *prev_log_index < compacted {
        if appends_again {
            renumber(entries, compacted + 1);
        }
        entries.retain(|entry| entry.index > compacted);
        *prev_log_index = compacted;
        *prev_log_term = log.term_at(compacted).unwrap_or(0);
    }
    if skips_check(log, *prev_log_index, entries, settings) {
        if *prev_log_index > log.last() && !entries.is_empty() && !settings.breaks(AppendAtEnd) {
            return None;
        }
        *prev_log_index = log.last().min(*prev_log_index);
        *prev_log_term = log.term_at(*prev_log_index).unwrap_or(0);
        renumber(entries, *prev_log_index + 1);
    }
    let previous = *prev_log_index;
    let sent = entries.clone();
    if settings.breaks(TruncateNever) {
        for entry in entries {
            entry.term = log.term_at(entry.index).unwrap_or(entry.term);
        }
    }
    let clearing = if raft.role() == Role::Candidate {
        ClearVoteAsCandidate
    } else {
        ClearVoteOnHeartbeat
    };
    if raft.vote().is_some() && raft.reaches(clearing) {
        raft.set_vote(None);
    }
    let mut decision = raft.receive(from, rpc, settings);
    let known = match decision.reply.as_mut().map(|reply| &mut reply.body) {
        Some(Body::Accepted { last_index, .. }) => {
            reach_acceptance(raft, leaders_previous, leaders_end);
            change_end_of_log(raft, previous, sent, settings);
            *last_index = if raft.reaches(AcknowledgeWholeLog) {
                raft.last_index()
            } else {
                leaders_end
            };
            // The crate needs the entries after commitIndex.
            let lowered = leaders_commit.max(compacted);
            if lowered < raft.commit_index() && raft.reaches(LowerCommitIndex) {
                raft.set_commit_index(lowered);
            }
            if leaders_commit > commit_index {
                raft.reach(&[TakeLeaderCommit, CommitToEndOfLog]);
            }
            commit_after_success(leaders_commit, raft.last_index(), settings)
        }
        _ => Some(leaders_commit.min(raft.last_index()))
            .filter(|index| *index > commit_index && raft.reaches(CommitOnRejection))
            .unwrap_or(0),
    };
    raft.set_commit_index(raft.commit_index().max(known));
    if let Some(Body::Rejected { conflict, .. }) =
        decision.reply.as_mut().map(|reply| &mut reply.body)
    {
        decision.resets_timer &= !raft.reaches(KeepTimerOnRejection);
        if raft.reaches(MatchFromRejection) {
            let last_index = raft.last_index();
            *conflict = Some(Conflict::TooShort { last_index });
        }
    }
    Some(decision)
}

/// Records the changed rules that apply when a node has accepted the entries after `previous` and up to `end`, but has not written them
/// yet.
fn reach_acceptance(raft: &mut Adjusted, previous: u64, end: u64) {
    raft.reach(&[TruncateAlways]);
    if previous < end {
        raft.reach(&[TruncateNever, KeepTail, AppendAgain, AcknowledgeUnsynced]);
    }
    if previous < raft.log().last() {
        raft.reach(&[DeleteBeforeWriting]);
    }
}

fn skips_check(log: &Log, prev_log_index: u64, entries: &[Entry], settings: Settings) -> bool {
    settings.breaks(SkipLogCheck)
        || settings.breaks(AppendAtEnd)
        || settings.breaks(SkipHeartbeatCheck) && entries.is_empty()
        || settings.breaks(SkipPrevLogTerm) && prev_log_index <= log.last()
}

/// Changes the log after the entries that were `sent` have been accepted. Nothing is written yet, so
/// [`Adjusted::log`] is still the old log.
fn change_end_of_log(raft: &mut Adjusted, previous: u64, sent: Vec<Entry>, settings: Settings) {
    let old = raft.log();
    let end = previous + sent.len() as u64;
    let is_known = |entry: &&Entry| old.term_at(entry.index) == Some(entry.term);
    let known = sent.iter().take_while(is_known).count();
    let old_entries = |first: u64, last: u64| -> Vec<Entry> {
        let entries = (first..=last).filter_map(|index| old.entry(index));
        entries.map(LogEntry::to_raft).collect()
    };
    let (first, entries) = if settings.breaks(TruncateAlways) && raft.last_index() > end {
        // A log is cut by writing its new last entry, so it is never cut to nothing.
        (end, old_entries(end, end))
    } else if settings.breaks(KeepTail) && raft.last_index() < old.last() {
        (end + 1, old_entries(end + 1, old.last()))
    } else if settings.breaks(AppendAgain) && known == sent.len() {
        (old.last() + 1, sent)
    } else if settings.breaks(AppendAgain) && known > 0 {
        (previous + known as u64 + 1, sent)
    } else if settings.breaks(DeleteBeforeWriting) && known > 0 {
        let is_all_known = known == sent.len();
        (
            previous + 1,
            if is_all_known {
                old_entries(previous + 1, old.last())
            } else {
                sent
            },
        )
    } else {
        return;
    };
    if !entries.is_empty() {
        raft.replace_from(first, entries);
    }
}

/// The index that a follower takes for committed, if that can be beyond the request's entries.
fn commit_after_success(leader_commit: u64, last_index: u64, settings: Settings) -> u64 {
    if settings.breaks(TakeLeaderCommit) {
        leader_commit
    } else if settings.breaks(CommitToEndOfLog) {
        leader_commit.min(last_index)
    } else {
        0
    }
}
