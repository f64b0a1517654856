//! What a node has on its disk: how it writes its database, crashes, and starts again
//! (`server/storage/backend`, `etcdserver/bootstrap.go`).

use std::rc::Rc;

use crate::Host;
use crate::member::database::{Batch, DataDir, Stored};
use glassraft_base::{Change, NodeId};
use glassraft_world::{DurableState, NodeEvent};

use super::Server;

impl Server {
    /// Writes the applied entries to the database, if a batch is due.
    #[inline]
    pub(super) fn write_database_if_due(&mut self, host: &mut Host<'_>) {
        if self.database.is_due(host.now(), self.applied) {
            self.write_database(host);
        }
    }

    #[inline(never)]
    fn write_database(&mut self, host: &mut Host<'_>) {
        let log = self.raft.log();
        let term = log.term_at(self.applied);
        let batch = Batch {
            index: self.applied,
            term: term.expect("the log is compacted only up to the applied index"),
            catalog: self.catalog.mark(),
            conf_state: Rc::clone(self.cluster.conf_state()),
            membership: Rc::clone(self.cluster.membership()),
            size_bytes: self.db_size_bytes,
        };
        let sync_us = host.write_to_database();
        self.database.write(batch, host.now(), sync_us, log);
    }

    /// Keeps the catalog after the entry at `index`, before a compaction or a leader's snapshot removes some of it: the
    /// batches of the database refer to it.
    pub(super) fn keep_catalog(&mut self, index: u64) {
        self.database.keep_catalog(index, &self.catalog);
    }

    /// Starts with the contents of the database, and applies the entries after `applied`.
    pub(super) fn load(&mut self, stored: &Stored, applied: u64, host: &mut Host<'_>) {
        let Stored { state, size_bytes } = stored;
        self.catalog = state.catalog.clone();
        self.db_size_bytes = *size_bytes;
        self.cluster.install(state);
        self.applied = applied;
        self.snapshots
            .set_newest_index(self.raft.log().snapshot_index());
        self.report_configuration(host);
        self.update_own_membership(state.membership.changed_at());
    }

    /// Crashes the node and returns what its disk has. The oldest `synced` pending writes are
    /// durable, although the node was not told so.
    pub(crate) fn crash(mut self, synced: usize, host: &mut Host<'_>) -> DataDir {
        let mut log = std::mem::take(self.raft.log_mut());
        if synced > 0 {
            log.sync(synced, false);
        }
        let rollback = log.crash();
        let keeps_database = self.identity.behaviour.has(Change::KeptDatabase);
        let database = keeps_database
            .then(|| self.database.crash(host.now(), &log, &self.catalog))
            .flatten();
        let hard_state = log.hard_state();
        let applied = database.as_ref().map_or(0, |stored| stored.state.index);
        host.emit(NodeEvent::Crashed(Box::new(DurableState {
            term: hard_state.term,
            vote: NodeId::from_raft(hard_state.vote),
            commit: hard_state.commit.max(applied),
            from: rollback.from,
            restored: rollback.entries,
            first: log.first(),
            snapshot: log.snapshot_index(),
            database: database
                .as_ref()
                .map(|stored| Rc::new(stored.state.to_restored_state())),
        })));
        DataDir { log, database }
    }
}
