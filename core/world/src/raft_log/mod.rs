//! The log, the hard state and the snapshots of a node: the raft crate's [`Storage`], on a disk
//! that syncs late and may lie.
//!
//! The log exists twice: as the node sees it, with every write at once (as in a page cache), and
//! as the disk holds it. A sync carries the oldest writes over to the disk; a crash goes back to
//! what the disk holds.
//!
//! A snapshot that the node takes of its own state works the other way round: the log is compacted
//! only once the snapshot is durable, as etcd saves a snapshot before it compacts
//! (`etcdserver/server.go`, `snapshot`). A leader's snapshot replaces the log at once, and the log
//! on the disk with the sync.

mod command;
mod copy;
mod election;
mod entry;
mod pending;
mod snapshot;
mod state;
mod subject;

use std::cell::Cell;
use std::collections::VecDeque;
use std::rc::Rc;

use bytes::Bytes;
use prost::Message as _;
use raft::eraftpb::{ConfState, Entry, HardState, Message, Snapshot, SnapshotMetadata};
use raft::{GetEntriesContext, RaftState, Storage, StorageError};
use smallvec::SmallVec;

pub use command::{Command, Effect};
pub use copy::{blank_of, copy_raft};
pub use election::campaign_as_only_voter;
pub use entry::{Entries, EntryPool, LogEntry};
pub use pending::PendingWrites;
pub use snapshot::{LogSnapshot, configuration, sorted_conf_state};
pub use state::OwnSnapshot;
pub use subject::Subject;

use state::{LogChange, LogState};

/// Messages as the raft crate returned them, in order.
type MessageBatches = SmallVec<Vec<Message>, 1>;

/// A disk write that is not durable yet.
#[derive(Clone, Debug)]
struct UnsyncedWrite<S> {
    /// Messages that may be sent only once the write is durable.
    messages: MessageBatches,
    /// The hard state as of this write.
    hard_state: HardState,
    change: LogChange<S>,
}

/// The changes that a sync has made durable.
#[derive(Debug)]
pub struct SyncResult {
    /// The messages that waited for the sync.
    pub messages: MessageBatches,
    /// The index of the node's own snapshot, and the first index that it left in the log.
    pub compacted: Option<(u64, u64)>,
}

/// How a crash changed the log.
#[derive(Debug)]
pub struct CrashRollback {
    /// The first index at which the durable log differs from the log before the crash.
    pub from: u64,
    /// The durable entries from the first differing index on.
    pub entries: Entries,
}

/// The log, the hard state and the newest snapshot of a node.
#[derive(Clone, Debug)]
pub struct LogStorage<S> {
    /// The log as the node sees it, with writes that are not durable.
    current: LogState<S>,
    /// The durable log.
    disk: LogState<S>,
    /// The configuration before the first entry.
    initial_conf_state: ConfState,
    /// The configuration after the last applied entry, if the node has applied entries before it started.
    applied_conf_state: Option<ConfState>,
    hard_state: HardState,
    /// The durable hard state.
    synced_hard_state: HardState,
    /// The writes that no sync has covered yet, oldest first.
    writes: VecDeque<UnsyncedWrite<S>>,
    /// Changes that the disk falsely reported as durable, oldest first. The next honest sync makes
    /// them durable.
    falsely_synced: Vec<LogChange<S>>,
    /// Whether the raft crate has asked for a snapshot to send.
    snapshot_requested: Cell<bool>,
}

impl<S> Default for LogStorage<S> {
    fn default() -> Self {
        Self {
            current: LogState::default(),
            disk: LogState::default(),
            initial_conf_state: ConfState::default(),
            applied_conf_state: None,
            hard_state: HardState::default(),
            synced_hard_state: HardState::default(),
            writes: VecDeque::new(),
            falsely_synced: Vec::new(),
            snapshot_requested: Cell::new(false),
        }
    }
}

impl<S: LogSnapshot> LogStorage<S> {
    /// An empty log with the initial configuration.
    pub fn new(initial_conf_state: ConfState) -> Self {
        Self {
            initial_conf_state,
            ..Self::default()
        }
    }

    /// A log that starts with a durable snapshot.
    pub fn from_snapshot(
        initial_conf_state: ConfState,
        snapshot: Rc<S>,
        hard_state: HardState,
    ) -> Self {
        let mut disk = LogState::default();
        disk.install(snapshot);
        Self {
            current: disk.clone(),
            disk,
            synced_hard_state: hard_state.clone(),
            hard_state,
            ..Self::new(initial_conf_state)
        }
    }

    /// The last index, 0 in an empty log.
    pub fn last(&self) -> u64 {
        self.current.last()
    }

    /// The first index that is not compacted.
    pub fn first(&self) -> u64 {
        self.current.first()
    }

    /// The entry at an index, if the log holds it.
    pub fn entry(&self, index: u64) -> Option<&LogEntry> {
        self.current.entry(index)
    }

    /// The term of an entry in the log, or of the last compacted one.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        self.current.term(index)
    }

    /// The entries as the node sees them, whether or not they are durable.
    pub fn entries(&self) -> &[LogEntry] {
        self.current.entries()
    }

    /// The state in the latest snapshot.
    pub fn snapshot_state(&self) -> Option<&Rc<S>> {
        self.current.snapshot()
    }

    /// The last index that the newest snapshot includes, 0 without a snapshot.
    pub fn snapshot_index(&self) -> u64 {
        self.current.snapshot_index()
    }

    /// The configuration before the first entry of the log.
    pub fn conf_state(&self) -> &ConfState {
        self.snapshot_state()
            .map_or(&self.initial_conf_state, |snapshot| snapshot.conf_state())
    }

    /// Whether the raft crate has asked for a snapshot to send since the last call.
    pub fn take_snapshot_requested(&self) -> bool {
        self.snapshot_requested.take()
    }

    /// The term, the vote and the commit index as the node sees them.
    pub fn hard_state(&self) -> &HardState {
        &self.hard_state
    }

    /// Sets the hard state. It becomes durable with the next write, not with a pending one: the
    /// commit index must not become durable before its entries.
    pub fn set_hard_state(&mut self, hard_state: HardState) {
        self.hard_state = hard_state;
    }

    /// Prepares the start of a node that has applied the entries up to `index`. These entries count as committed, even if the hard
    /// state on the disk has an older commit index.
    pub fn continue_after(&mut self, index: u64, conf_state: ConfState) {
        self.hard_state.commit = self.hard_state.commit.max(index);
        self.applied_conf_state = Some(conf_state);
    }

    /// Whether the disk has an entry, or has compacted the log up to it.
    pub fn has_durable(&self, index: u64, term: u64) -> bool {
        self.disk.term(index) == Some(term)
    }

    /// Removes the vote of the present term. Only for a log without pending writes.
    pub fn forget_vote(&mut self) {
        self.hard_state.vote = raft::INVALID_ID;
        self.synced_hard_state.vote = raft::INVALID_ID;
    }

    /// Starts a write of a leader's snapshot, if there is one, of the entries after it, and of the
    /// hard state. `messages` wait for it. Returns the appended entries; their data is moved out of
    /// `ready`.
    pub fn write(
        &mut self,
        installed: Option<Rc<S>>,
        ready: &mut [Entry],
        messages: Vec<Message>,
        pool: &mut EntryPool,
    ) -> Entries {
        if let Some(snapshot) = &installed {
            self.current.install(Rc::clone(snapshot));
        }
        let entries: Entries = ready.iter_mut().map(|entry| pool.intern(entry)).collect();
        self.current.append(&entries);
        let appended = entries.clone();
        let change = LogChange {
            installed,
            entries,
            saved: None,
            adopted: None,
        };
        let mut waiting = MessageBatches::new();
        if !messages.is_empty() {
            waiting.push(messages);
        }
        self.start_write(waiting, change);
        appended
    }

    /// Starts a write of a snapshot of the node's own.
    pub fn save_snapshot(&mut self, saved: OwnSnapshot<S>) {
        let change = LogChange {
            saved: Some(saved),
            ..LogChange::default()
        };
        self.start_write(MessageBatches::new(), change);
    }

    /// Like [`Self::save_snapshot`], but the node sees the snapshot and the shorter log at once.
    pub fn adopt_snapshot(&mut self, adopted: OwnSnapshot<S>) {
        self.current.adopt(adopted.clone());
        let change = LogChange {
            adopted: Some(Box::new(adopted)),
            ..LogChange::default()
        };
        self.start_write(MessageBatches::new(), change);
    }

    /// A durable copy with another hard state, and without the entries after `last`. It keeps the snapshot.
    #[must_use]
    pub fn rewritten(&self, hard_state: HardState, last: u64) -> Self {
        let mut disk = self.current.clone();
        disk.truncate(last);
        Self {
            current: disk.clone(),
            disk,
            synced_hard_state: hard_state.clone(),
            hard_state,
            ..Self::new(self.initial_conf_state.clone())
        }
    }

    fn start_write(&mut self, messages: MessageBatches, change: LogChange<S>) {
        self.writes.push_back(UnsyncedWrite {
            messages,
            hard_state: self.hard_state.clone(),
            change,
        });
    }

    /// Whether a write is pending, so that messages have to wait.
    pub fn is_writing(&self) -> bool {
        !self.writes.is_empty()
    }

    /// Lets messages wait for the newest write. Returns them if no write is pending.
    pub fn wait_for_write(&mut self, messages: Vec<Message>) -> Option<Vec<Message>> {
        let Some(newest) = self.writes.back_mut() else {
            return Some(messages);
        };
        if !messages.is_empty() {
            newest.messages.push(messages);
        }
        None
    }

    /// The disk reports the oldest `writes` as durable. If that is a lie, a crash still rolls them
    /// back, unless an honest sync follows first. `None` if no write was pending.
    pub fn sync(&mut self, writes: usize, is_lie: bool) -> Option<SyncResult> {
        let writes = writes.min(self.writes.len());
        if writes == 0 {
            // Nothing was synced, so the falsely synced changes are not durable either.
            return None;
        }
        let mut synced = SyncResult {
            messages: MessageBatches::new(),
            compacted: None,
        };
        if !is_lie {
            for mut change in self.falsely_synced.drain(..) {
                self.disk.apply(&mut change);
            }
        }
        // Writes are large, so they are changed in place and then dropped, not moved.
        for write in self.writes.iter_mut().take(writes) {
            synced.messages.append(&mut write.messages);
            if let Some(saved) = write.change.saved.clone()
                && self.current.compact(saved)
            {
                synced.compacted = Some((self.current.snapshot_index(), self.current.first()));
            }
            if is_lie {
                self.falsely_synced.push(std::mem::take(&mut write.change));
            } else {
                self.disk.apply(&mut write.change);
                std::mem::swap(&mut self.synced_hard_state, &mut write.hard_state);
            }
        }
        self.writes.drain(..writes);
        Some(synced)
    }

    /// The index up to which the log is durable, as far as the node knows; 0 while a leader's
    /// snapshot is not.
    pub fn synced_through(&self) -> u64 {
        let pending = self.writes.iter().map(|write| &write.change);
        pending
            .filter_map(|change| match &change.installed {
                Some(_) => Some(0),
                None => change.entries.first().map(|first| first.index() - 1),
            })
            .min()
            .unwrap_or(self.last())
    }

    /// Rolls back everything that was not durable.
    pub fn crash(&mut self) -> CrashRollback {
        let pending = self.writes.iter().map(|write| &write.change);
        let lost = pending.chain(&self.falsely_synced);
        let first_lost = lost.filter_map(|change| change.entries.first());
        let mut from = first_lost
            .map(LogEntry::index)
            .min()
            .unwrap_or(self.last() + 1);
        if self.disk.first() < self.current.first() {
            // The compaction was not durable.
            from = self.disk.first();
        }
        self.current = self.disk.clone();
        self.writes.clear();
        self.falsely_synced.clear();
        self.hard_state = self.synced_hard_state.clone();
        CrashRollback {
            from,
            entries: Entries::from(self.current.entries_from(from)),
        }
    }
}

impl<S: LogSnapshot> Storage for LogStorage<S> {
    fn initial_state(&self) -> raft::Result<RaftState> {
        let conf_state = self.applied_conf_state.as_ref();
        Ok(RaftState {
            hard_state: self.hard_state.clone(),
            conf_state: conf_state.unwrap_or(self.conf_state()).clone(),
        })
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low < self.first() {
            return Err(raft::Error::Store(StorageError::Compacted));
        }
        if high > self.last() + 1 {
            return Err(raft::Error::Store(StorageError::Unavailable));
        }
        let count = usize::try_from(high - low).unwrap_or(usize::MAX);
        let wanted = &self.current.entries_from(low)[..count];
        // The raft crate allows an asynchronous answer only for entries to send, and only those
        // need their data: the server reads the entries that it applies from this log.
        let is_sent = context.can_async();
        if !is_sent {
            return Ok(wanted.iter().map(LogEntry::without_data).collect());
        }
        let mut bytes_left = max_size.into().unwrap_or(u64::MAX);
        let mut found = Vec::with_capacity(wanted.len());
        for entry in wanted {
            let entry = entry.to_raft();
            let size = entry.encoded_len() as u64;
            // The first entry is sent whatever its size, or replication would stop.
            if size > bytes_left && !found.is_empty() {
                break;
            }
            bytes_left = bytes_left.saturating_sub(size);
            found.push(entry);
        }
        Ok(found)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        self.current.term(index).ok_or_else(|| {
            let is_compacted = index < self.first();
            raft::Error::Store(if is_compacted {
                StorageError::Compacted
            } else {
                StorageError::Unavailable
            })
        })
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.first())
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.last())
    }

    /// Returns only the metadata of the newest snapshot. The server fills in the present state when
    /// the message leaves, as etcd does (`etcdserver/snapshot_merge.go`): a node that was added
    /// after the newest snapshot would not find itself in it.
    fn snapshot(&self, _request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        let offered = if S::IS_SENT_BY_CRATE {
            self.snapshot_state()
        } else {
            None
        };
        let snapshot = offered.ok_or(raft::Error::Store(
            StorageError::SnapshotTemporarilyUnavailable,
        ))?;
        self.snapshot_requested.set(true);
        Ok(Snapshot {
            data: Bytes::new(),
            metadata: Some(SnapshotMetadata {
                conf_state: Some(snapshot.conf_state().clone()),
                index: snapshot.index(),
                term: snapshot.term(),
            }),
        })
    }
}
