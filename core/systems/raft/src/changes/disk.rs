//! The changes of what survives a crash.

use raft::eraftpb::HardState;

use glassraft_world::orders::RuleChange::{
    self, AcknowledgeUnsynced, ApplyTwice, DeleteBeforeWriting, ForgetLastEntry, ForgetLog,
    ForgetTerm, ForgetVote, KeepCommitIndex, KeepLastApplied, SaveVoteBeforeTerm, TermFromLog,
    VoteUnsynced,
};
use glassraft_world::raft_log::{CrashRollback, Entries};

use crate::log::Log;
use crate::machine::Machine;
use crate::rpc::{Body, Rpc};
use crate::settings::Settings;

/// The rule changes that apply when a node crashes.
pub(crate) const AT_CRASH: &[RuleChange] = &[
    DeleteBeforeWriting,
    ForgetVote,
    ForgetTerm,
    ForgetLog,
    ForgetLastEntry,
    KeepCommitIndex,
    TermFromLog,
    SaveVoteBeforeTerm,
    KeepLastApplied,
    ApplyTwice,
];

/// The rule changes that apply when a node starts: all of [`AT_CRASH`] but the first.
pub(crate) const AT_START: &[RuleChange] = AT_CRASH.split_at(1).1;

/// Whether a message leaves without waiting for the disk.
pub(crate) fn skips_disk(rpc: &Rpc, settings: Settings) -> bool {
    settings.breaks(AcknowledgeUnsynced) && matches!(rpc.body, Body::Accepted { .. })
        || settings.breaks(VoteUnsynced) && matches!(rpc.body, Body::Vote { is_granted: true })
}

/// [`Log::crash`], for a node with this commitIndex.
pub(crate) fn lose_in_crash(log: &mut Log, commit_index: u64, machine: &Machine) -> CrashRollback {
    let first = log.first();
    let unsynced = log.hard_state().clone();
    let rollback = log.crash();
    let kept = if machine.settings.breaks(ForgetLog) {
        log.first() - 1
    } else if machine.settings.breaks(DeleteBeforeWriting)
        && rollback.from >= first
        && rollback.from <= log.last()
    {
        // The deletion has reached the disk, whereas the entries that were to follow it have not.
        rollback.from - 1
    } else {
        let lost = machine.settings.breaks(ForgetLastEntry);
        log.last().saturating_sub(lost.into()).max(log.first() - 1)
    };
    let from = rollback.from.min(kept + 1);
    // The disk may have other entries in place of those that were not synced.
    let commit = if machine.settings.breaks(KeepCommitIndex) {
        commit_index.min(from - 1)
    } else {
        0
    };
    let durable = log.hard_state();
    let is_torn = machine.settings.breaks(SaveVoteBeforeTerm) && unsynced.term != durable.term;
    let vote = if is_torn { unsynced.vote } else { durable.vote };
    if (kept, commit, vote) == (log.last(), durable.commit, durable.vote) {
        return rollback;
    }
    let state = HardState {
        commit,
        vote,
        ..durable.clone()
    };
    *log = log.rewritten(state, kept);
    let restored = (from..=kept).filter_map(|index| log.entry(index));
    let entries: Entries = restored.cloned().collect();
    CrashRollback { from, entries }
}

/// Removes from a disk what a node that starts does not read.
pub(crate) fn before_start(log: &mut Log, machine: &Machine) {
    let remembered = if machine.settings.breaks(ForgetTerm) {
        Some(0)
    } else {
        log.term_at(log.last())
            .filter(|term| machine.settings.breaks(TermFromLog) && *term != log.hard_state().term)
    };
    if let Some(term) = remembered {
        let state = HardState {
            term,
            commit: log.hard_state().commit,
            ..HardState::default()
        };
        *log = log.rewritten(state, log.last());
    } else if machine.settings.breaks(ForgetVote) {
        log.forget_vote();
    }
}
