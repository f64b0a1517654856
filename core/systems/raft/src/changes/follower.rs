//! The changes of how a node handles AppendEntries.
//!
//! [`on_append_entries`] takes the receiver's steps in the order of Figure 2. Each step has a function that holds the ways to get it wrong,
//! and that does nothing unless one of those changes is in force.

use raft::eraftpb::Entry;

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::RuleChange::{
    AcknowledgeUnsynced, AcknowledgeWholeLog, AppendAgain, AppendAtEnd, AppendCompactedAgain,
    ClearVoteAsCandidate, ClearVoteOnHeartbeat, CommitOnRejection, CommitToEndOfLog,
    DeleteBeforeWriting, IgnoreNewLeader, KeepTail, KeepTimerOnRejection, LowerCommitIndex,
    MatchFromRejection, SkipHeartbeatCheck, SkipLogCheck, SkipPrevLogTerm, TakeLeaderCommit,
    TruncateAlways, TruncateNever,
};
use glassraft_world::raft_log::LogEntry;

use super::raft_crate::renumber;
use crate::adjusted::{Adjusted, Decision};
use crate::log::Log;
use crate::rpc::{Body, Conflict, Rpc};
use crate::settings::Settings;

/// Handles an AppendEntries whose term has been checked (step 1). `None` if the log would have a gap.
pub(super) fn on_append_entries(
    raft: &mut Adjusted,
    from: NodeId,
    mut rpc: Rpc,
    settings: Settings,
) -> Option<Decision> {
    if !follows_sender(raft) {
        return Some(Decision::default());
    }
    let Some(mut request) = Request::of(&mut rpc.body) else {
        return Some(Decision::default());
    };
    let arrival = Arrival::new(&request, raft);

    // Step 2: the log must have the entry that precedes the new ones.
    change_consistency_check(raft, &mut request, settings)?;
    let previous = *request.prev_log_index;
    let entries = request.entries.clone();

    // Steps 3 and 4: conflicting entries give way, and the missing ones are appended.
    overlook_conflicts(raft.log(), request.entries, settings);
    clear_vote(raft);
    let mut decision = raft.receive(from, rpc, settings);

    if let Some(Body::Accepted { last_index, .. }) = reply_body(&mut decision) {
        reach_acceptance(raft, &arrival);
        change_end_of_log(raft, previous, entries, settings);
        *last_index = acknowledged_index(raft, &arrival);
        // Step 5: commitIndex follows the leader's, as far as the request has confirmed the log.
        change_commit_index(raft, &arrival, settings);
    } else {
        commit_despite_rejection(raft, &arrival);
        change_rejection(raft, &mut decision);
    }
    Some(decision)
}

/// The fields of an AppendEntries, which a change may rewrite before the node decides.
struct Request<'a> {
    prev_log_index: &'a mut u64,
    prev_log_term: &'a mut u64,
    entries: &'a mut Vec<Entry>,
    leader_commit: u64,
}

impl<'a> Request<'a> {
    fn of(body: &'a mut Body) -> Option<Self> {
        let Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
        } = body
        else {
            return None;
        };
        Some(Self {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: *leader_commit,
        })
    }

    /// Makes the node's own entry at this index the one that precedes the new entries.
    fn move_after(&mut self, index: u64, log: &Log) {
        *self.prev_log_index = index;
        *self.prev_log_term = log.term_at(index).unwrap_or(0);
    }
}

/// A request as the leader has sent it, and the node as it was when the request arrived.
struct Arrival {
    prev_log_index: u64,
    /// The index of the request's last entry, or prevLogIndex if it has none.
    last_new_index: u64,
    leader_commit: u64,
    commit_index: u64,
    /// The last index that the node's log no longer has.
    compacted: u64,
}

impl Arrival {
    fn new(request: &Request<'_>, raft: &Adjusted) -> Self {
        Self {
            prev_log_index: *request.prev_log_index,
            last_new_index: *request.prev_log_index + request.entries.len() as u64,
            leader_commit: request.leader_commit,
            commit_index: raft.commit_index(),
            compacted: raft.log().first() - 1,
        }
    }
}

fn reply_body(decision: &mut Decision) -> Option<&mut Body> {
    decision.reply.as_mut().map(|reply| &mut reply.body)
}

/// Whether the node takes the sender for its leader, as a correct candidate does too.
fn follows_sender(raft: &mut Adjusted) -> bool {
    match raft.role() {
        Role::Follower => true,
        Role::Leader => false,
        _ => !raft.reaches(IgnoreNewLeader),
    }
}

/// Rewrites a request so that it passes the check that the node leaves out. `None` if the log would have a gap.
fn change_consistency_check(
    raft: &mut Adjusted,
    request: &mut Request<'_>,
    settings: Settings,
) -> Option<()> {
    raft.reach(&[SkipPrevLogTerm, SkipLogCheck, AppendAtEnd]);
    if request.entries.is_empty() {
        raft.reach(&[SkipHeartbeatCheck]);
    }
    begin_after_snapshot(raft, request);
    let log = raft.log();
    if !skips_check(log, *request.prev_log_index, request.entries, settings) {
        return Some(());
    }
    let leaves_gap = *request.prev_log_index > log.last() && !request.entries.is_empty();
    if leaves_gap && !settings.breaks(AppendAtEnd) {
        return None;
    }
    let previous = log.last().min(*request.prev_log_index);
    request.move_after(previous, log);
    renumber(request.entries, previous + 1);
    Some(())
}

/// Takes the entries that the snapshot covers out of a request, unless the node appends them once more.
fn begin_after_snapshot(raft: &mut Adjusted, request: &mut Request<'_>) {
    let compacted = raft.log().first() - 1;
    if *request.prev_log_index >= compacted {
        return;
    }
    if raft.reaches(AppendCompactedAgain) {
        renumber(request.entries, compacted + 1);
    }
    request.entries.retain(|entry| entry.index > compacted);
    request.move_after(compacted, raft.log());
}

fn skips_check(log: &Log, prev_log_index: u64, entries: &[Entry], settings: Settings) -> bool {
    settings.breaks(SkipLogCheck)
        || settings.breaks(AppendAtEnd)
        || settings.breaks(SkipHeartbeatCheck) && entries.is_empty()
        || settings.breaks(SkipPrevLogTerm) && prev_log_index <= log.last()
}

/// Gives the new entries the terms of the node's own, if it never deletes any.
fn overlook_conflicts(log: &Log, entries: &mut [Entry], settings: Settings) {
    if settings.breaks(TruncateNever) {
        for entry in entries {
            entry.term = log.term_at(entry.index).unwrap_or(entry.term);
        }
    }
}

/// Clears votedFor within the term, if the node does so when it hears from the leader.
fn clear_vote(raft: &mut Adjusted) {
    let change = if raft.role() == Role::Candidate {
        ClearVoteAsCandidate
    } else {
        ClearVoteOnHeartbeat
    };
    if raft.vote().is_some() && raft.reaches(change) {
        raft.set_vote(None);
    }
}

/// Records the changed rules that apply when a node has accepted a request, but has not written its entries yet.
fn reach_acceptance(raft: &mut Adjusted, arrival: &Arrival) {
    raft.reach(&[TruncateAlways]);
    if arrival.prev_log_index < arrival.last_new_index {
        raft.reach(&[TruncateNever, KeepTail, AppendAgain, AcknowledgeUnsynced]);
    }
    if arrival.prev_log_index < raft.log().last() {
        raft.reach(&[DeleteBeforeWriting]);
    }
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

fn acknowledged_index(raft: &mut Adjusted, arrival: &Arrival) -> u64 {
    if raft.reaches(AcknowledgeWholeLog) {
        raft.last_index()
    } else {
        arrival.last_new_index
    }
}

/// Lowers commitIndex to the leader's, or raises it beyond the request's entries.
fn change_commit_index(raft: &mut Adjusted, arrival: &Arrival, settings: Settings) {
    // The crate needs the entries after commitIndex.
    let lowered = arrival.leader_commit.max(arrival.compacted);
    if lowered < raft.commit_index() && raft.reaches(LowerCommitIndex) {
        raft.set_commit_index(lowered);
    }
    if arrival.leader_commit > arrival.commit_index {
        raft.reach(&[TakeLeaderCommit, CommitToEndOfLog]);
    }
    if settings.breaks(TakeLeaderCommit) {
        raise_commit_index(raft, arrival.leader_commit);
    } else if settings.breaks(CommitToEndOfLog) {
        raise_commit_index(raft, arrival.leader_commit.min(raft.last_index()));
    }
}

fn commit_despite_rejection(raft: &mut Adjusted, arrival: &Arrival) {
    let index = arrival.leader_commit.min(raft.last_index());
    if index > arrival.commit_index && raft.reaches(CommitOnRejection) {
        raise_commit_index(raft, index);
    }
}

fn raise_commit_index(raft: &mut Adjusted, index: u64) {
    raft.set_commit_index(raft.commit_index().max(index));
}

/// Changes what a rejection does to the election timer, and what it tells the leader.
fn change_rejection(raft: &mut Adjusted, decision: &mut Decision) {
    let Some(Body::Rejected { conflict, .. }) = reply_body(decision) else {
        return;
    };
    if raft.reaches(MatchFromRejection) {
        let last_index = raft.last_index();
        *conflict = Some(Conflict::TooShort { last_index });
    }
    if raft.reaches(KeepTimerOnRejection) {
        decision.resets_timer = false;
    }
}
