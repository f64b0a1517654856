//! The contents of a log: a snapshot and the entries after it.

use std::rc::Rc;

use glassraft_base::invariant;

use super::{Entries, LogEntry, LogSnapshot};

/// The contents of a log, as the node sees it or as the disk holds it.
#[derive(Clone, Debug)]
pub(crate) struct LogState<S> {
    /// The last index that is compacted, 0 if none is.
    compacted_index: u64,
    /// The term of the last compacted entry, for the consistency check of an append.
    compacted_term: u64,
    /// The entry at place `i` has the index `compacted_index + 1 + i`.
    entries: Vec<LogEntry>,
    /// The newest snapshot. Its index is `compacted_index` or higher.
    snapshot: Option<Rc<S>>,
}

/// A snapshot that a node takes of its own state.
#[derive(Clone, Debug)]
pub struct OwnSnapshot<S> {
    pub state: Rc<S>,
    /// The first entry that stays in the log.
    pub first_kept: u64,
}

/// The changes of one disk write, in the order in which they are applied.
#[derive(Clone, Debug)]
pub(crate) struct LogChange<S> {
    /// A leader's snapshot. It replaces the whole log.
    pub(crate) installed: Option<Rc<S>>,
    /// Entries. They replace those from the first one's index on.
    pub(crate) entries: Entries,
    /// A snapshot of the node's own. It compacts the log.
    pub(crate) saved: Option<OwnSnapshot<S>>,
    /// A snapshot that the node uses before it is durable.
    pub(crate) adopted: Option<Box<OwnSnapshot<S>>>,
}

impl<S> Default for LogState<S> {
    fn default() -> Self {
        Self {
            compacted_index: 0,
            compacted_term: 0,
            entries: Vec::new(),
            snapshot: None,
        }
    }
}

impl<S> Default for LogChange<S> {
    fn default() -> Self {
        Self {
            installed: None,
            entries: Entries::new(),
            saved: None,
            adopted: None,
        }
    }
}

impl<S: LogSnapshot> LogState<S> {
    /// The first index that is not compacted.
    pub(crate) fn first(&self) -> u64 {
        self.compacted_index + 1
    }

    /// The last index, 0 in an empty log.
    pub(crate) fn last(&self) -> u64 {
        self.compacted_index + self.entries.len() as u64
    }

    pub(crate) fn entries(&self) -> &[LogEntry] {
        &self.entries
    }

    pub(crate) fn snapshot(&self) -> Option<&Rc<S>> {
        self.snapshot.as_ref()
    }

    /// The last index that the newest snapshot includes, 0 without a snapshot.
    pub(crate) fn snapshot_index(&self) -> u64 {
        self.snapshot
            .as_ref()
            .map_or(0, |snapshot| snapshot.index())
    }

    pub(crate) fn entry(&self, index: u64) -> Option<&LogEntry> {
        self.entries.get(self.offset(index)?)
    }

    /// The term of an entry in the log, or of the last compacted one.
    pub(crate) fn term(&self, index: u64) -> Option<u64> {
        if index == self.compacted_index {
            return Some(self.compacted_term);
        }
        self.entry(index).map(LogEntry::term)
    }

    pub(crate) fn entries_from(&self, index: u64) -> &[LogEntry] {
        let offset = self.offset(index).unwrap_or(0);
        &self.entries[offset.min(self.entries.len())..]
    }

    /// The place of an index in `entries`; `None` if it is compacted.
    fn offset(&self, index: u64) -> Option<usize> {
        usize::try_from(index.checked_sub(self.first())?).ok()
    }

    /// Appends entries. They replace those from the first one's index on.
    pub(crate) fn append(&mut self, entries: &[LogEntry]) {
        let Some(offset) = entries.first().and_then(|entry| self.offset(entry.index())) else {
            return;
        };
        invariant!(offset <= self.entries.len(), "entries are missing");
        self.entries.truncate(offset);
        self.entries.extend(entries.iter().cloned());
        let last = self.entries.last().map(LogEntry::index);
        invariant!(last == Some(self.last()), "an index is skipped");
    }

    /// Removes the entries after an index.
    pub(crate) fn truncate(&mut self, last: u64) {
        self.entries.truncate(self.offset(last + 1).unwrap_or(0));
    }

    /// Replaces the whole log by a leader's snapshot.
    pub(crate) fn install(&mut self, snapshot: Rc<S>) {
        self.compacted_index = snapshot.index();
        self.compacted_term = snapshot.term();
        self.entries.clear();
        self.snapshot = Some(snapshot);
    }

    /// Saves a snapshot of the node's own and compacts the log. Returns false if a leader's
    /// snapshot has overtaken it.
    pub(crate) fn compact(&mut self, saved: OwnSnapshot<S>) -> bool {
        if saved.state.index() <= self.snapshot_index() {
            return false;
        }
        self.adopt(saved);
        true
    }

    /// Replaces the snapshot, and discards the entries that are not to be kept.
    pub(crate) fn adopt(&mut self, saved: OwnSnapshot<S>) {
        let compacted = saved.first_kept.saturating_sub(1);
        if let (Some(term), Some(end)) = (self.term(compacted), self.offset(saved.first_kept)) {
            self.entries.drain(..end.min(self.entries.len()));
            self.compacted_index = compacted;
            // Once its last entry is discarded, only the snapshot knows that entry's term.
            let is_last_included = compacted == saved.state.index() && end > 0;
            self.compacted_term = if is_last_included {
                saved.state.term()
            } else {
                term
            };
        }
        self.snapshot = Some(saved.state);
        invariant!(self.snapshot_index() >= self.compacted_index);
    }

    /// Applies the changes of a write. Moves the snapshots out of `change`.
    pub(crate) fn apply(&mut self, change: &mut LogChange<S>) {
        if let Some(snapshot) = change.installed.take() {
            self.install(snapshot);
        }
        self.append(&change.entries);
        if let Some(saved) = change.saved.take() {
            self.compact(saved);
        }
        if let Some(adopted) = change.adopted.take() {
            self.adopt(*adopted);
        }
    }
}
