//! The log of a node, stored once for all nodes that agree on it.

use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

use glassraft_base::invariant;
use imbl::Vector;

use glassraft_world::raft_log::LogEntry;

/// The number of recent entries at which they are moved to the shared segment.
const MAX_RECENT: usize = 64;

/// Consecutive entries that several nodes share.
#[derive(Clone, Debug, Default)]
pub(super) struct Segment {
    /// The index before the first entry.
    pub(super) before: u64,
    pub(super) entries: Vector<LogEntry>,
}

impl Segment {
    /// The index of the last entry; `before` if there is none.
    fn last(&self) -> u64 {
        self.before + self.entries.len() as u64
    }

    /// Whether both are the same object, or are empty at the same index.
    pub(super) fn is_same(self: &Rc<Self>, other: &Rc<Self>) -> bool {
        let is_empty = self.entries.is_empty() && other.entries.is_empty();
        Rc::ptr_eq(self, other) || is_empty && self.before == other.before
    }
}

/// The log of one node.
///
/// All nodes append the same entries, one shortly after the other. Each node keeps its newest
/// entries in a plain list. From time to time the entries that the nodes agree on are moved to a
/// persistent list that they share, so that most entries are inserted there only once.
#[derive(Clone, Debug, Default)]
pub struct SharedLog {
    /// The compacted index: the log starts after it. At least `base.before`.
    pub(super) before: u64,
    /// The older entries. May start before the log does, because another node that shares the
    /// segment has compacted less.
    pub(super) base: Rc<Segment>,
    /// The newer entries, from `base.last() + 1` on.
    pub(super) recent: Vec<LogEntry>,
    /// The result of [`Self::as_vector`], until the log changes.
    cached: OnceCell<Vector<LogEntry>>,
}

impl SharedLog {
    /// The whole log.
    #[must_use]
    pub fn as_vector(&self) -> &Vector<LogEntry> {
        if self.recent.is_empty() && self.base.before == self.before {
            return &self.base.entries;
        }
        self.cached.get_or_init(|| {
            let mut entries = self.base.entries.skip(self.compacted_in_base());
            entries.extend(self.recent.iter().cloned());
            entries
        })
    }

    /// The number of entries.
    #[must_use]
    pub fn len(&self) -> usize {
        self.base.entries.len() - self.compacted_in_base() + self.recent.len()
    }

    /// Whether the log has no entry.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The entry at an offset from the first one.
    #[must_use]
    pub fn get(&self, offset: usize) -> Option<&LogEntry> {
        let offset = offset + self.compacted_in_base();
        match offset.checked_sub(self.base.entries.len()) {
            Some(offset) => self.recent.get(offset),
            None => self.base.entries.get(offset),
        }
    }

    /// The number of entries in `base` that this node has compacted.
    fn compacted_in_base(&self) -> usize {
        invariant!(self.before >= self.base.before);
        let compacted = usize::try_from(self.before - self.base.before).unwrap_or(usize::MAX);
        compacted.min(self.base.entries.len())
    }

    /// Removes all entries. The next one will have the index `before + 1`.
    pub(super) fn reset(&mut self, before: u64) {
        self.before = before;
        self.base = Rc::new(Segment {
            before,
            entries: Vector::new(),
        });
        self.recent.clear();
        self.cached.take();
    }

    /// Removes the entries before the index `first`.
    pub(super) fn drop_before(&mut self, first: u64) {
        let before = first.saturating_sub(1);
        if before <= self.before {
            return;
        }
        if before >= self.base.last() {
            let dropped = usize::try_from(before - self.base.last()).unwrap_or(usize::MAX);
            let kept = self.recent.split_off(dropped.min(self.recent.len()));
            self.reset(before);
            self.recent = kept;
            return;
        }
        self.before = before;
        self.cached.take();
    }

    /// Removes the entries from the index `from` on, and appends others.
    pub(super) fn replace(&mut self, from: u64, entries: &[LogEntry]) {
        let last = from.saturating_sub(1);
        match last.checked_sub(self.base.last()) {
            Some(kept) => self
                .recent
                .truncate(usize::try_from(kept).unwrap_or(usize::MAX)),
            None => self.truncate_base(last),
        }
        self.recent.extend(entries.iter().cloned());
        self.cached.take();
    }

    /// Removes the entries after the index `last`, which lies in `base`.
    #[cold]
    fn truncate_base(&mut self, last: u64) {
        let kept = usize::try_from(last.saturating_sub(self.base.before)).unwrap_or(usize::MAX);
        Rc::make_mut(&mut self.base).entries.truncate(kept);
        self.recent.clear();
    }

    /// Whether it is time for [`super::merge::merge_logs`].
    pub(super) fn needs_merge(&self) -> bool {
        self.recent.len() >= MAX_RECENT
    }
}

impl Deref for SharedLog {
    type Target = Vector<LogEntry>;

    fn deref(&self) -> &Vector<LogEntry> {
        self.as_vector()
    }
}

/// Compares the entries; how they are stored does not count.
impl PartialEq for SharedLog {
    fn eq(&self, other: &Self) -> bool {
        self.before == other.before && self.as_vector() == other.as_vector()
    }
}
