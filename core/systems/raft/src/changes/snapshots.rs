//! The changes of what a snapshot holds, and of what it does to a log.

use std::rc::Rc;

use glassraft_world::NodeEvent;
use glassraft_world::orders::RuleChange::{
    ConflictInSnapshot, DiscardLogOnSnapshot, ForgetLastIncludedTerm, InstallOldSnapshot,
    KeepLogOnSnapshot, KeepTailOnSnapshot, ShortenBeforeSaving, SnapshotUncommitted,
    SnapshotWithCurrentTerm, SnapshotWithoutConfiguration, SnapshotWithoutSessions,
};
use glassraft_world::raft_log::{CrashRollback, LogEntry};

use super::Memory;
use crate::adjusted::{Adjusted, Decision};
use crate::log::{Log, Shortening, Snapshot};
use crate::rpc::{Body, Rpc};
use crate::server::{Host, Server};

impl Adjusted {
    /// Whether the node takes its last term to be 0 in elections.
    pub(crate) fn has_lost_last_term(&self) -> bool {
        self.broken.contains(ForgetLastIncludedTerm) && self.log().entries().is_empty()
    }

    /// Records the changed rule that applies when the node looks up its last term for an election.
    pub(super) fn reach_last_term(&mut self) {
        if self.has_lost_last_term() && self.log().snapshot_index() > 0 {
            self.reach(&[ForgetLastIncludedTerm]);
        }
    }

    /// Records the changed rules that apply when the node takes a snapshot of its own.
    pub(crate) fn reach_own_snapshot(&mut self) {
        self.reach(&[
            SnapshotWithoutSessions,
            SnapshotWithoutConfiguration,
            SnapshotWithCurrentTerm,
            SnapshotUncommitted,
        ]);
    }
}

impl Server {
    /// What the node really puts into a snapshot of its own.
    pub(crate) fn changed_snapshot(&self, mut snapshot: Snapshot) -> Snapshot {
        if self.breaks(SnapshotWithoutSessions) {
            snapshot.store = snapshot.store.only_keys();
        }
        if self.breaks(SnapshotWithoutConfiguration) {
            snapshot.configuration = Rc::clone(&self.machine.members);
        }
        if self.breaks(SnapshotWithCurrentTerm) {
            snapshot.term = self.raft.term();
        }
        snapshot
    }

    /// What is on the disk after the first of a snapshot's two writes. A log that was shortened first still says where it
    /// begins, but the state before it is that of the previous snapshot.
    pub(crate) fn first_write(
        &mut self,
        snapshot: &Rc<Snapshot>,
        shortening: Shortening,
    ) -> (Rc<Snapshot>, Shortening) {
        if !self.breaks(ShortenBeforeSaving) {
            return (Rc::clone(snapshot), Shortening::Nothing);
        }
        self.changed.has_rewound = true;
        let mut hollow = (**snapshot).clone();
        let previous = self.raft.log().snapshot_state();
        hollow.store = previous
            .map(|saved| saved.store.clone())
            .unwrap_or_default();
        (Rc::new(hollow), shortening)
    }

    /// Returns whether a change has dealt with a leader's snapshot, which should have had this `fate`.
    pub(crate) fn install_changed(
        &mut self,
        snapshot: &Rc<Snapshot>,
        fate: Option<Shortening>,
        host: &mut Host<'_>,
    ) -> bool {
        let log = self.raft.log();
        let saved = log.snapshot_index();
        let first = log.first();
        let last = log.last();
        if saved >= first {
            // `fate` was derived from entries that the previous snapshot should have discarded, so that rule change has had an effect.
            self.raft.reach(&[KeepLogOnSnapshot]);
        }
        match fate {
            None if snapshot.index < saved && self.raft.reaches(InstallOldSnapshot) => {
                self.rewind_to(snapshot, host);
            }
            // The node crashes before it gets to its log.
            _ if self.machine.crashes_in_snapshot => return false,
            Some(Shortening::Prefix) if self.raft.reaches(DiscardLogOnSnapshot) => {
                self.rewind_to(snapshot, host);
            }
            Some(Shortening::All) if self.raft.reaches(KeepLogOnSnapshot) => {
                self.raft.save_snapshot(snapshot, Shortening::Nothing);
                self.start_write(host);
                self.report_compaction(host);
            }
            Some(Shortening::All)
                if last > snapshot.index && self.raft.reaches(KeepTailOnSnapshot) =>
            {
                let later = self
                    .raft
                    .log()
                    .entries()
                    .iter()
                    .filter(|entry| entry.index() > snapshot.index);
                let tail = later.map(LogEntry::to_raft).collect();
                self.rewind_to(snapshot, host);
                self.raft.replace_from(snapshot.index + 1, tail);
            }
            _ => return false,
        }
        self.persist_and_apply(host);
        true
    }

    /// The rejection of an AppendEntries that begins within the snapshot, if the node takes that for a conflict.
    pub(super) fn conflict_in_snapshot(
        &mut self,
        rpc: &Rpc,
        host: &mut Host<'_>,
    ) -> Option<Decision> {
        let Body::AppendEntries { prev_log_index, .. } = rpc.body else {
            return None;
        };
        let is_heard =
            rpc.term > self.raft.term() || rpc.term == self.raft.term() && !self.is_leader();
        if !is_heard
            || prev_log_index + 1 >= self.raft.log().first()
            || !self.raft.reaches(ConflictInSnapshot)
        {
            return None;
        }
        let snapshot = Rc::clone(self.raft.log().snapshot_state()?);
        self.raft.follow_in(rpc.term);
        self.persist_and_apply(host);
        self.rewind_to(&snapshot, host);
        Some(Decision {
            resets_timer: true,
            ..self.raft.refuse(Body::Rejected {
                prev_log_index,
                conflict: None,
            })
        })
    }

    /// Replaces the log and the state machine by a snapshot, whatever they hold.
    fn rewind_to(&mut self, snapshot: &Rc<Snapshot>, host: &mut Host<'_>) {
        self.changed.has_rewound = true;
        self.raft.save_snapshot(snapshot, Shortening::All);
        self.start_write(host);
        host.emit(NodeEvent::LogReset {
            before: snapshot.index,
        });
        host.emit(NodeEvent::Synced { through: 0 });
        self.restore(snapshot, host);
        self.report_contents(host);
    }
}

impl Memory {
    /// After a crash, emits `LogReset` and returns a rollback with the whole log if a snapshot has rewound that log. An ordinary
    /// rollback can describe only a log that has moved forwards.
    pub(crate) fn whole_rollback(&self, log: &Log, host: &mut Host<'_>) -> Option<CrashRollback> {
        self.has_rewound.then(|| {
            let from = log.first();
            host.emit(NodeEvent::LogReset { before: from - 1 });
            CrashRollback {
                from,
                entries: log.entries().into(),
            }
        })
    }
}
