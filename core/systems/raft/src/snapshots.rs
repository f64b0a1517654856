//! Taking and installing snapshots (§7).
//!
//! A node saves the snapshot first, and then shortens its log. One sync covers both, so it crashes between the two only
//! if the user has asked for that.

use std::rc::Rc;

use glassraft_world::orders::RuleChange::{
    ShortenBeforeSaving, SkipSnapshotState, SnapshotUncommitted,
};
use glassraft_world::{ActionError, NodeEvent, RestoredState, Ruling, ensure_valid};

use crate::log::{Shortening, Snapshot};
use crate::server::{Host, Server};

impl Server {
    /// The highest index that a snapshot can include.
    pub(crate) fn last_to_include(&self) -> u64 {
        if self.breaks(SnapshotUncommitted) {
            return self.raft.last_index();
        }
        self.last_applied.min(self.raft.commit_index())
    }

    pub(crate) fn check_snapshot(&self, through: u64) -> Result<(), ActionError> {
        let what = "the last entry of a snapshot";
        let is_applied = (1..=self.last_to_include()).contains(&through);
        ensure_valid(is_applied, what, "one that the node has applied")?;
        ensure_valid(
            through > self.raft.log().snapshot_index(),
            what,
            "later than that of the node's previous snapshot",
        )
    }

    /// The state that the node had when it had applied its log up to an index.
    pub(crate) fn snapshot_through(&self, index: u64) -> Option<Rc<Snapshot>> {
        let log = self.raft.log();
        let snapshot = if index == self.last_applied {
            let configuration = Rc::clone(self.raft.configuration_at(index));
            Snapshot::new(
                index,
                log.term_at(index)?,
                configuration,
                self.store.clone(),
            )
        } else {
            Snapshot::of_log(log, index, &self.machine.members)?
        };
        Some(Rc::new(self.changed_snapshot(snapshot)))
    }

    pub(crate) fn take_snapshot(&mut self, through: u64, host: &mut Host<'_>) {
        let Some(snapshot) = self.snapshot_through(through) else {
            return;
        };
        self.raft.reach_own_snapshot();
        if self.save(&snapshot, Shortening::Prefix, host) {
            self.note(Ruling::SnapshotTaken, host);
            self.continue_after(&snapshot, Shortening::Prefix, host);
        }
    }

    pub(crate) fn take_snapshot_if_due(&mut self, host: &mut Host<'_>) {
        if let Some(entries) = self.machine.settings.snapshot_entries()
            && self.last_to_include() >= self.raft.log().snapshot_index() + u64::from(entries)
        {
            self.take_snapshot(self.last_to_include(), host);
        }
    }

    /// What a leader's snapshot does to the log; `None` if it comes too late, and is ignored.
    fn fate_of_log(&self, snapshot: &Snapshot) -> Option<Shortening> {
        let log = self.raft.log();
        let shortening = snapshot.shortening_of(log);
        let undoes_commit =
            shortening == Shortening::All && snapshot.index <= self.raft.commit_index();
        (snapshot.index > log.snapshot_index() && !undoes_commit).then_some(shortening)
    }

    /// Installs a leader's snapshot, by steps 5 to 8 of Figure 13.
    pub(crate) fn install(&mut self, snapshot: &Rc<Snapshot>, host: &mut Host<'_>) {
        let fate = self.fate_of_log(snapshot);
        if self.install_changed(snapshot, fate, host) {
            return;
        }
        let Some(shortening) = fate else {
            return self.note(Ruling::SnapshotIgnored, host);
        };
        if !self.save(snapshot, shortening, host) {
            return;
        }
        let ruling = match shortening {
            Shortening::All => Ruling::SnapshotReplacedLog,
            _ => Ruling::SnapshotKeptLog,
        };
        self.note(ruling, host);
        self.continue_after(snapshot, shortening, host);
    }

    /// Brings the state machine and the configuration in line with a snapshot that has just been saved.
    fn continue_after(&mut self, snapshot: &Snapshot, shortening: Shortening, host: &mut Host<'_>) {
        // Even a node that keeps its log has just discarded the entries up to here, so it cannot apply them any more.
        if shortening == Shortening::All || self.last_applied < snapshot.index {
            self.restore(snapshot, host);
        }
        self.report_compaction(host);
        self.report_contents(host);
        self.persist_and_apply(host);
    }

    /// Saves a snapshot and shortens the log. Returns false if the node has crashed between the two.
    fn save(
        &mut self,
        snapshot: &Rc<Snapshot>,
        shortening: Shortening,
        host: &mut Host<'_>,
    ) -> bool {
        self.raft.reach(&[ShortenBeforeSaving]);
        self.has_crashed = std::mem::take(&mut self.machine.crashes_in_snapshot);
        if self.has_crashed {
            let (saved, shortened) = self.first_write(snapshot, shortening);
            self.raft.save_snapshot(&saved, shortened);
            self.note(Ruling::SnapshotInterrupted, host);
        } else {
            self.raft.save_snapshot(snapshot, shortening);
            self.start_write(host);
        }
        !self.has_crashed
    }

    /// Replaces the state machine by that of a snapshot.
    pub(crate) fn restore(&mut self, snapshot: &Snapshot, host: &mut Host<'_>) {
        self.last_applied = snapshot.index;
        if !self.raft.reaches(SkipSnapshotState) {
            self.store = snapshot.store.clone();
        }
        // The event carries the snapshot's configuration, but the log may have a later one.
        self.reported_members = None;
        host.emit(NodeEvent::Restored(Rc::new(RestoredState {
            index: snapshot.index,
            term: snapshot.term,
            revision: 1,
            versions: imbl::Vector::new(),
            configuration: (*snapshot.configuration).clone(),
        })));
    }

    pub(crate) fn report_compaction(&self, host: &mut Host<'_>) {
        let log = self.raft.log();
        host.emit(NodeEvent::Compacted {
            snapshot: log.snapshot_index(),
            first: log.first(),
        });
    }
}
