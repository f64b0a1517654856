//! A node's disk.
//!
//! One sync runs at a time and covers the writes that started before it. Writes that start
//! during a sync are covered together by the next one (group commit), so a slow disk makes
//! larger batches and not a longer queue.
//!
//! A lying disk reports the end of a sync at once, and a crash loses the writes that it
//! covered. The first sync after the disk stops lying makes them durable. A full disk accepts
//! no write, and a node that has to write halts.

use crate::random::{RandomPurpose, RandomStream};
use crate::{DiskChange, DurationRange, EventId};
use glassraft_base::{Micros, NodeId, invariant};

#[derive(Clone, Copy, Debug)]
pub(crate) struct CompletedSync {
    /// The number of writes that the sync covered.
    pub(crate) writes: usize,
    /// Whether the disk lied: the writes are not durable.
    pub(crate) is_lie: bool,
    /// The cause of the first write.
    pub(crate) cause: Option<EventId>,
    /// The duration of the next sync, if one has started.
    pub(crate) next_us: Option<Micros>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Batch {
    writes: usize,
    /// The cause of the first write.
    cause: Option<EventId>,
    is_lie: bool,
    /// The duration of the sync; 0 until it starts.
    sync_us: Micros,
}

/// The disk of a node, with the writes that are not durable yet.
#[derive(Clone, Debug)]
pub struct Disk {
    random: RandomStream,
    database_random: RandomStream,
    sync: DurationRange,
    full: bool,
    lies: bool,
    /// The writes that the running sync covers; empty while the disk is idle.
    syncing: Batch,
    /// The writes that the next sync covers. Empty while the disk is idle.
    waiting: Batch,
}

impl Disk {
    pub(crate) fn new(sync: DurationRange, seed: u64, node: NodeId) -> Self {
        Self {
            random: RandomStream::new(seed, RandomPurpose::DiskSync, node),
            database_random: RandomStream::new(seed, RandomPurpose::DatabaseSync, node),
            sync,
            full: false,
            lies: false,
            syncing: Batch::default(),
            waiting: Batch::default(),
        }
    }

    pub(crate) fn reseed(&mut self, seed: u64, node: NodeId) {
        let fresh = Self::new(self.sync, seed, node);
        self.random = fresh.random;
        self.database_random = fresh.database_random;
    }

    pub(crate) fn is_full(&self) -> bool {
        self.full
    }

    /// The whole duration of the running sync; 0 while the disk is idle.
    pub(crate) fn running_sync_us(&self) -> Micros {
        self.syncing.sync_us
    }

    pub(crate) fn change(&mut self, change: DiskChange) {
        match change {
            DiskChange::Sync(sync) => self.sync = sync,
            DiskChange::Full(full) => self.full = full,
            DiskChange::Lies(lies) => self.lies = lies,
        }
    }

    /// Starts a write. Returns the duration of the sync, if the disk was idle and one starts.
    pub(crate) fn write(&mut self, cause: Option<EventId>) -> Option<Micros> {
        if self.waiting.writes == 0 {
            self.waiting.cause = cause;
        }
        self.waiting.writes += 1;
        let sync_us = (self.syncing.writes == 0).then(|| self.start_sync());
        self.check();
        sync_us
    }

    /// The duration of a write to the node's database, for which nothing waits; `None` if it will not be durable.
    pub(crate) fn write_to_database(&mut self) -> Option<Micros> {
        let sync_us = self.database_random.draw(self.sync);
        (!self.full && !self.lies).then_some(sync_us)
    }

    /// Checks the invariant that no write waits for an idle disk.
    fn check(&self) {
        invariant!(self.syncing.writes > 0 || self.waiting.writes == 0);
    }

    /// Ends the running sync, and starts the next one if writes are waiting.
    pub(crate) fn complete_sync(&mut self) -> CompletedSync {
        let Batch {
            writes,
            cause,
            is_lie,
            ..
        } = std::mem::take(&mut self.syncing);
        let next_us = (self.waiting.writes > 0).then(|| self.start_sync());
        self.check();
        CompletedSync {
            writes,
            is_lie,
            cause,
            next_us,
        }
    }

    /// Drops all writes in progress. `has_synced` says that the running sync had ended while
    /// the process was paused. Returns the number of writes that this made durable.
    pub(crate) fn crash(&mut self, has_synced: bool) -> usize {
        let syncing = std::mem::take(&mut self.syncing);
        self.waiting = Batch::default();
        if has_synced && !syncing.is_lie {
            syncing.writes
        } else {
            0
        }
    }

    /// Replaces the disk by that of a new machine, without faults.
    pub fn replace(&mut self, sync: DurationRange) {
        self.crash(false);
        self.sync = sync;
        self.full = false;
        self.lies = false;
    }

    fn start_sync(&mut self) -> Micros {
        self.syncing = std::mem::take(&mut self.waiting);
        self.syncing.is_lie = self.lies;
        if !self.lies {
            self.syncing.sync_us = self.random.draw(self.sync);
        }
        self.syncing.sync_us
    }
}
