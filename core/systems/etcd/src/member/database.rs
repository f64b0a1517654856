//! The database of a member: what it has applied, on its disk (`server/storage/backend`).
//!
//! A member writes to its database in batches, beside its log. A batch is the state after some entry, with the
//! number of that entry. So a restarted member has its catalog at once, and applies only the committed entries that
//! follow.

use std::collections::VecDeque;
use std::rc::Rc;

use raft::eraftpb::ConfState;

use glassraft_base::Micros;
use glassraft_base::etcd_api::Operation;
use glassraft_catalog::{Catalog, CatalogMark};
use glassraft_world::raft_log::LogEntry;

use super::membership::Membership;
use super::snapshot::{Log, SnapshotState};

/// The time between two batches, in µs (`--backend-batch-interval`).
const BATCH_INTERVAL_US: Micros = 100_000;

/// The maximum number of entries in a batch (`--backend-batch-limit`).
const BATCH_LIMIT: u64 = 10_000;

/// The contents of a database.
#[derive(Clone, Debug)]
pub(crate) struct Stored {
    pub(crate) state: SnapshotState,
    /// The size of the file. Only defragmentation shrinks it.
    pub(crate) size_bytes: u64,
}

/// What the disk of a member has while the member does not run: the files of its data directory.
#[derive(Clone, Debug, Default)]
pub(crate) struct DataDir {
    pub(crate) log: Log,
    /// The member's database; `None` if nothing was written to it.
    pub(crate) database: Option<Rc<Stored>>,
}

/// The state after an entry, as far as it differs from the present one.
#[derive(Clone, Debug)]
pub(crate) struct Batch {
    pub(crate) index: u64,
    /// The term of the entry at `index`.
    pub(crate) term: u64,
    pub(crate) catalog: CatalogMark,
    pub(crate) conf_state: Rc<ConfState>,
    pub(crate) membership: Rc<Membership>,
    /// The size of the database file, as in [`Stored::size_bytes`].
    pub(crate) size_bytes: u64,
}

/// The database of a running member.
#[derive(Clone, Debug)]
pub(crate) struct Database {
    /// The batches that a crash may go back to, oldest first, and when the disk has each.
    batches: VecDeque<(Batch, Micros)>,
    /// The last entry that a batch includes.
    written: u64,
    /// When the next batch is written, if there is something to write.
    next_batch_at: Micros,
    /// When the write of the last batch ends. Another one begins only then.
    idle_at: Micros,
    /// Catalogs before a compaction or a leader's snapshot, to which older batches refer, and the last entry in each.
    kept: VecDeque<(u64, Catalog)>,
}

impl Database {
    /// The database with which a member starts.
    pub(crate) fn open(stored: Option<&Stored>, now: Micros) -> Self {
        let batch = stored.map(|Stored { state, size_bytes }| Batch {
            index: state.index,
            term: state.term,
            catalog: state.catalog.mark(),
            conf_state: Rc::clone(&state.conf_state),
            membership: Rc::clone(&state.membership),
            size_bytes: *size_bytes,
        });
        Self {
            written: batch.as_ref().map_or(0, |batch| batch.index),
            batches: batch.into_iter().map(|batch| (batch, now)).collect(),
            next_batch_at: now + BATCH_INTERVAL_US,
            idle_at: now,
            kept: VecDeque::new(),
        }
    }

    /// Whether to write a batch, now that the member has applied this entry.
    #[inline]
    pub(crate) fn is_due(&self, now: Micros, applied: u64) -> bool {
        let is_full = applied >= self.written + BATCH_LIMIT;
        (is_full || now >= self.next_batch_at && applied > self.written) && now >= self.idle_at
    }

    /// Writes a batch. `sync_us` is how long the disk takes. `None` stands for a disk that lies: a crash loses the batch.
    pub(crate) fn write(&mut self, batch: Batch, now: Micros, sync_us: Option<Micros>, log: &Log) {
        self.written = batch.index;
        self.next_batch_at = now + BATCH_INTERVAL_US;
        let Some(sync_us) = sync_us else {
            return;
        };
        let mut batches = self.batches.iter();
        let newest_durable = batches.rposition(|earlier| is_durable(earlier, now, log));
        self.batches.drain(..newest_durable.unwrap_or(0));
        self.idle_at = now + sync_us;
        self.batches.push_back((batch, self.idle_at));
        let oldest = self.batches.front().map_or(0, |(oldest, _)| oldest.index);
        self.kept.retain(|(index, _)| *index >= oldest);
    }

    /// Keeps the catalog after an entry, unless no batch refers to it.
    pub(crate) fn keep_catalog(&mut self, index: u64, catalog: &Catalog) {
        let newest = self.batches.back().map_or(0, |(newest, _)| newest.index);
        let last_kept = self.kept.back().map_or(0, |(last, _)| *last);
        if last_kept < newest {
            self.kept.push_back((index, catalog.clone()));
        }
    }

    /// What a crash leaves; `log` is what it leaves of the log, and `catalog` the present one.
    pub(crate) fn crash(&self, now: Micros, log: &Log, catalog: &Catalog) -> Option<Rc<Stored>> {
        let mut newest_first = self.batches.iter().rev();
        let durable = newest_first
            .find(|batch| is_durable(batch, now, log))
            .map(|(batch, _)| batch);
        let snapshot = log.snapshot_state();
        // A snapshot is written together with the entries that it replaces.
        if let Some(snapshot) = snapshot
            && durable.is_none_or(|batch| batch.index < snapshot.index)
        {
            return Some(Rc::new(Stored {
                size_bytes: snapshot.catalog.cost_bytes(),
                state: (**snapshot).clone(),
            }));
        }
        let batch = durable?;
        let kept = self.kept.iter().find(|(index, _)| batch.index <= *index);
        let catalog = kept.map_or(catalog, |(_, kept)| kept);
        let state = SnapshotState {
            index: batch.index,
            term: batch.term,
            conf_state: Rc::clone(&batch.conf_state),
            catalog: catalog.back_to(&batch.catalog),
            membership: Rc::clone(&batch.membership),
        };
        Some(Rc::new(Stored {
            state,
            size_bytes: batch.size_bytes,
        }))
    }
}

/// Whether a batch is on the disk, and its last entry is durable in the log. A disk that lies can have lost that entry.
fn is_durable((batch, durable_at): &(Batch, Micros), now: Micros, log: &Log) -> bool {
    *durable_at <= now && log.has_durable(batch.index, batch.term)
}

/// The index before the last entry up to `index` that changes keys, if there is one. A node that continues there has
/// forgotten how far its database is ([`ApplyTwice`](glassraft_base::BrokenRule::ApplyTwice)).
pub(crate) fn before_last_write(log: &Log, index: u64) -> Option<u64> {
    let is_write = |entry: &LogEntry| {
        let operation = entry
            .request()
            .and_then(|request| request.operation.as_ref());
        matches!(
            operation,
            Some(Operation::Put(_) | Operation::DeleteRange(_) | Operation::Txn(_))
        )
    };
    let applied = log.entries().iter().filter(|entry| entry.index() <= index);
    let last = applied.rev().find(|entry| is_write(entry));
    last.map(|entry| entry.index() - 1)
}
