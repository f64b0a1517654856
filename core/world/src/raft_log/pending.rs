//! The log's writes that are not durable yet, as the raft crate has to hear of them.
//!
//! The crate keeps such a list itself, but privately, so a copy of its node would lack it. Check this file when that crate is updated.

use std::collections::VecDeque;

use raft::eraftpb::{Entry, Snapshot};
use raft::{RawNode, Ready};

use super::{LogSnapshot, LogStorage, blank_of, copy_raft};

/// What becomes durable with a write of the log.
#[derive(Clone, Copy, Debug, Default)]
struct PendingWrite {
    /// The number of the latest [`Ready`].
    ready: u64,
    /// The index of a leader's snapshot.
    snapshot: Option<u64>,
    /// The index and the term of the last entry.
    last: Option<(u64, u64)>,
}

/// The pending writes of one node of the raft crate.
#[derive(Debug, Default)]
pub struct PendingWrites {
    /// The number of the latest [`Ready`].
    last_ready: u64,
    /// The writes, oldest first.
    writes: VecDeque<PendingWrite>,
}

impl PendingWrites {
    /// Notes that the crate has handed out a [`Ready`].
    #[inline]
    pub fn note_ready(&mut self, ready: &Ready) {
        self.last_ready = ready.number();
    }

    /// Adds a write with these entries, and with the leader's snapshot that ends at this index.
    #[inline]
    pub fn push(&mut self, snapshot: Option<u64>, entries: &[Entry]) {
        self.writes.push_back(PendingWrite {
            ready: self.last_ready,
            snapshot,
            last: entries.last().map(|entry| (entry.index, entry.term)),
        });
    }

    /// Tells the crate that all it has handed out is durable, if no write is pending.
    #[inline]
    pub fn persist_if_idle<S: LogSnapshot>(&self, raw: &mut RawNode<LogStorage<S>>) {
        if self.writes.is_empty() {
            raw.on_persist_ready(self.last_ready);
        }
    }

    /// Tells the crate that the oldest `count` writes are durable.
    pub fn persist<S: LogSnapshot>(&mut self, count: usize, raw: &mut RawNode<LogStorage<S>>) {
        let count = count.min(self.writes.len());
        let mut all = PendingWrite::default();
        for write in self.writes.drain(..count) {
            if write.snapshot.is_some() {
                all = write;
            }
            all.ready = write.ready;
            all.last = write.last.or(all.last);
        }
        // `on_persist_ready` would do this, but a copy lacks the crate's records of the writes that it has inherited.
        if let Some(index) = all.snapshot {
            raw.raft.on_persist_snap(index);
        }
        if let Some((index, term)) = all.last {
            raw.raft.on_persist_entries(index, term);
        }
        raw.on_persist_ready(all.ready);
    }

    /// Copies a node together with its pending writes. That is only possible between two inputs, when it has nothing ready.
    ///
    /// # Panics
    /// The crate refuses the options of the existing node, which it has accepted before.
    #[must_use]
    pub fn copy_with<S: LogSnapshot + Clone>(
        &self,
        node: &RawNode<LogStorage<S>>,
    ) -> (Self, RawNode<LogStorage<S>>) {
        let original = &node.raft;
        let (config, members) = blank_of(original);
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let mut raw = RawNode::new(&config, LogStorage::new(members), &logger)
            .expect("the options of an existing node, and an empty log");

        // The crate privately remembers which state and entries it has handed out. One `Ready` with a snapshot sets both.
        let raft = &mut raw.raft;
        raft.term = original.term;
        raft.vote = original.vote;
        raft.state = original.state;
        raft.leader_id = original.leader_id;
        raft.raft_log.committed = original.raft_log.committed;
        raft.raft_log.persisted = original.raft_log.applied;
        let mut applied = Snapshot::default();
        applied.mut_metadata().index = original.raft_log.applied;
        raft.raft_log.unstable.snapshot = Some(applied);
        let handed_out = raw.ready();
        let ready = handed_out.number();
        raw.advance_append_async(handed_out);
        raw.on_persist_ready(ready);

        copy_raft(original, &mut raw.raft);
        let writes = self.writes.iter();
        let pending = Self {
            last_ready: ready,
            writes: writes
                .map(|write| PendingWrite { ready, ..*write })
                .collect(),
        };
        (pending, raw)
    }
}
