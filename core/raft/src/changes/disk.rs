//! The changes of what survives a crash.

use raft::eraftpb::HardState;

use glassraft_world::raft_log::{CrashRollback, Entries, EntryPool, LogEntry};

use super::RuleChange::{
    AcknowledgeUnsynced, ForgetLastEntry, ForgetLog, ForgetTerm, ForgetVote, KeepCommitIndex,
};
use crate::log::{Log, durable_log};
use crate::machine::Machine;
use crate::rpc::{Body, Rpc};
use crate::settings::Settings;

/// Whether a message leaves without waiting for the disk.
pub(crate) fn skips_disk(rpc: &Rpc, settings: Settings) -> bool {
    settings.breaks(AcknowledgeUnsynced) && matches!(rpc.body, Body::Accepted { .. })
}

/// [`Log::crash`], for a node with this commitIndex.
pub(crate) fn lose_in_crash(
    log: &mut Log,
    commit_index: u64,
    machine: &Machine,
    pool: &mut EntryPool,
) -> CrashRollback {
    let rollback = log.crash();
    let kept = if machine.settings.breaks(ForgetLog) {
        0
    } else {
        let lost = machine.settings.breaks(ForgetLastEntry);
        log.last().saturating_sub(lost.into())
    };
    let from = rollback.from.min(kept + 1);
    // The disk may have other entries in place of those that were not synced.
    let commit = if machine.settings.breaks(KeepCommitIndex) {
        commit_index.min(from - 1)
    } else {
        0
    };
    if (kept, commit) == (log.last(), log.hard_state().commit) {
        return rollback;
    }
    let state = HardState {
        commit,
        ..log.hard_state().clone()
    };
    *log = rewritten(log, state, kept, machine, pool);
    let restored = (from..=kept).filter_map(|index| log.entry(index));
    let entries: Entries = restored.cloned().collect();
    CrashRollback { from, entries }
}

/// Removes from a disk what a node that starts does not read.
pub(crate) fn before_start(log: &mut Log, machine: &Machine, pool: &mut EntryPool) {
    if machine.settings.breaks(ForgetTerm) {
        let state = HardState {
            commit: log.hard_state().commit,
            ..HardState::default()
        };
        *log = rewritten(log, state, log.last(), machine, pool);
    } else if machine.settings.breaks(ForgetVote) {
        log.forget_vote();
    }
}

/// A disk with another hard state, and with a log up to an index.
fn rewritten(
    log: &Log,
    state: HardState,
    last: u64,
    machine: &Machine,
    pool: &mut EntryPool,
) -> Log {
    let kept = (1..=last).filter_map(|index| log.entry(index));
    let entries = kept.map(LogEntry::to_raft).collect();
    durable_log(machine.nodes, state, entries, pool)
}
