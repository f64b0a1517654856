//! The disk of a server: its epochs, a snapshot of the tree and the log of changes.
//!
//! The log has at most [`MAX_LOG`] changes. The oldest ones then go into the snapshot.

use std::collections::VecDeque;
use std::rc::Rc;

use imbl::Vector;

use glassraft_world::DurableState;
use glassraft_world::raft_log::{Entries, LogEntry};

use super::ids::Zxid;
use super::tree::{Change, DataTree};

/// The limit of changes in the log (`snapCount`).
const MAX_LOG: usize = 100_000;

/// How many changes of the log go into the snapshot at once.
const COMPACTED: usize = 1_000;

/// What a server has written. Copies share what does not change.
#[derive(Clone, Debug)]
pub(super) struct Files {
    /// The newest epoch that the server has promised to a leader.
    pub(super) accepted_epoch: u64,
    /// The epoch of the last leader whose history the server has.
    pub(super) current_epoch: u64,
    /// The tree before the first change in the log.
    pub(super) snapshot: DataTree,
    pub(super) log: Vector<Rc<Change>>,
}

impl Files {
    /// The files of a server that has never run.
    pub(super) fn new(servers: u8) -> Self {
        Self {
            accepted_epoch: 0,
            current_epoch: 0,
            snapshot: DataTree::new(servers),
            log: Vector::new(),
        }
    }

    /// The index of the last change.
    pub(super) fn last(&self) -> u64 {
        self.snapshot.changes + self.log.len() as u64
    }

    /// The last change.
    pub(super) fn last_zxid(&self) -> Zxid {
        let last = self.log.last();
        last.map_or(self.snapshot.zxid, |change| change.zxid)
    }

    /// The change at an index.
    pub(super) fn change(&self, index: u64) -> Option<&Rc<Change>> {
        let offset = index.checked_sub(self.snapshot.changes + 1)?;
        self.log.get(usize::try_from(offset).ok()?)
    }

    /// The index of the last change whose zxid is at most `zxid`.
    pub(super) fn index_through(&self, zxid: Zxid) -> u64 {
        let found = self.log.binary_search_by_key(&zxid, |change| change.zxid);
        let changes = found.map_or_else(|place| place, |place| place + 1);
        self.snapshot.changes + changes as u64
    }

    /// Whether the log has the change with this zxid.
    pub(super) fn has(&self, zxid: Zxid) -> bool {
        let last = self.change(self.index_through(zxid));
        last.is_some_and(|change| change.zxid == zxid)
    }

    /// The changes after an index.
    pub(super) fn after(&self, index: u64) -> impl Iterator<Item = &Rc<Change>> {
        let skipped = index.saturating_sub(self.snapshot.changes);
        self.log
            .iter()
            .skip(usize::try_from(skipped).unwrap_or(usize::MAX))
    }

    /// Forgets the changes after an index.
    fn truncate(&mut self, last: u64) {
        let kept = last.saturating_sub(self.snapshot.changes);
        let kept = usize::try_from(kept).unwrap_or(usize::MAX);
        self.log.truncate(kept.min(self.log.len()));
    }

    /// Moves the oldest changes into the snapshot if there are too many.
    fn compact(&mut self) -> bool {
        let is_long = self.log.len() > MAX_LOG;
        if is_long {
            let kept = self.log.split_off(COMPACTED);
            for change in std::mem::replace(&mut self.log, kept) {
                let _response = self.snapshot.apply(&change, &mut Vec::new());
            }
        }
        is_long
    }

    /// The tree after all changes.
    pub(super) fn load(&self) -> DataTree {
        let mut tree = self.snapshot.clone();
        for change in &self.log {
            let _response = tree.apply(change, &mut Vec::new());
        }
        tree
    }
}

/// What a server does once a write is durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Written {
    /// The server tells that it has accepted an epoch.
    AcceptedEpoch,
    /// The server tells that it has the history of the leader, up to this index.
    History(u64),
    /// The server acknowledges the change with this index.
    Change(u64, Zxid),
}

#[derive(Clone, Debug)]
struct Pending {
    /// All files after this write.
    files: Files,
    written: Written,
    /// The connection to the leader at the time, or the number of the own leadership.
    connection: u32,
}

/// The files of a running server, with the writes that are not durable.
#[derive(Clone, Debug)]
pub(super) struct Storage {
    /// What the server reads.
    pub(super) files: Files,
    /// What a crash leaves.
    durable: Files,
    /// The writes that are not durable yet, oldest first.
    pending: VecDeque<Pending>,
}

impl Storage {
    pub(super) fn new(files: Files) -> Self {
        Self {
            durable: files.clone(),
            files,
            pending: VecDeque::new(),
        }
    }

    /// Writes the files as they are now. The caller starts the disk write.
    pub(super) fn write(&mut self, written: Written, connection: u32) {
        let files = self.files.clone();
        self.pending.push_back(Pending {
            files,
            written,
            connection,
        });
    }

    /// Appends a change. Returns the first index that is left, if old changes went into the snapshot.
    pub(super) fn append(&mut self, change: Rc<Change>) -> Option<u64> {
        self.files.log.push_back(change);
        let is_compacted = self.files.compact();
        is_compacted.then_some(self.files.snapshot.changes + 1)
    }

    pub(super) fn truncate(&mut self, last: u64) {
        self.files.truncate(last);
    }

    /// Replaces everything by a copy of the leader's tree.
    pub(super) fn replace(&mut self, tree: DataTree) {
        self.files.snapshot = tree;
        self.files.log = Vector::new();
    }

    /// Finishes the oldest `writes`, which become durable unless the disk lies. Returns what the server was waiting for with
    /// each write, and the connection that it had when the write began.
    pub(super) fn sync(&mut self, writes: usize, is_lie: bool) -> Vec<(Written, u32)> {
        let mut done = Vec::new();
        for write in self.pending.drain(..writes.min(self.pending.len())) {
            done.push((write.written, write.connection));
            if !is_lie {
                self.durable = write.files;
            }
        }
        done
    }

    /// What is left after a crash, for the server and for frames. The oldest `synced` writes are durable.
    pub(super) fn crash(mut self, synced: usize) -> (Files, DurableState) {
        self.sync(synced, false);
        let had = &self.files;
        let has = &self.durable;
        let first = has.snapshot.changes + 1;
        // A snapshot that was not durable has replaced the beginning of the log, so frames need all of it.
        let is_longer = has.snapshot.changes < had.snapshot.changes;
        let mut same = if is_longer {
            has.snapshot.changes
        } else {
            has.last().min(had.last())
        };
        while same >= first && had.change(same) != has.change(same) {
            same -= 1;
        }
        let indexes = (same + 1..).zip(has.after(same));
        let restored: Entries = indexes
            .map(|(index, change)| entry(index, change))
            .collect();
        let durable = DurableState {
            term: has.current_epoch,
            vote: None,
            commit: 0,
            from: same + 1,
            restored,
            first,
            snapshot: first - 1,
            database: None,
        };
        (self.durable, durable)
    }
}

/// A change as frames show it.
pub(super) fn entry(index: u64, change: &Change) -> LogEntry {
    let entry = LogEntry::of_command(index, change.zxid.epoch(), change.shown());
    entry.note_client(change.client);
    entry
}
