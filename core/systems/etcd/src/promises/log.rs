//! The log of a node, rebuilt from its events.

use glassraft_world::EventId;
use glassraft_world::raft_log::LogEntry;

use super::digest;
use super::window::RecentItems;

#[derive(Clone, Debug)]
pub(super) struct ObservedEntry {
    pub(super) entry: LogEntry,
    /// The digest of the log up to and including this entry. Meaningless if the log's
    /// `base_digest` is `None`.
    digest: u64,
    /// The event in which the entry was appended.
    pub(super) at: EventId,
}

/// A log that has, for each index, a digest of everything up to it.
#[derive(Clone, Debug)]
pub(super) struct ObservedLog {
    entries: RecentItems<ObservedEntry>,
    /// The digest of the entries up to the base; `None` if they are unknown.
    base_digest: Option<u64>,
}

impl Default for ObservedLog {
    fn default() -> Self {
        Self {
            entries: RecentItems::default(),
            base_digest: Some(digest::EMPTY),
        }
    }
}

impl ObservedLog {
    /// The index before the first remembered entry.
    pub(super) fn base(&self) -> u64 {
        self.entries.base()
    }

    pub(super) fn last(&self) -> u64 {
        self.entries.last()
    }

    pub(super) fn has_forgotten(&self, index: u64) -> bool {
        self.entries.has_forgotten(index)
    }

    pub(super) fn get(&self, index: u64) -> Option<&ObservedEntry> {
        self.entries.get(index)
    }

    pub(super) fn entry(&self, index: u64) -> Option<&LogEntry> {
        self.get(index).map(|observed| &observed.entry)
    }

    /// The digest of the log up to and including an index; `None` if it is unknown.
    pub(super) fn digest(&self, index: u64) -> Option<u64> {
        let base_digest = self.base_digest?;
        if index == self.base() {
            return Some(base_digest);
        }
        self.get(index).map(|observed| observed.digest)
    }

    /// The digest of the log if `entry` were appended.
    pub(super) fn digest_with(&self, entry: &LogEntry) -> Option<u64> {
        let before = self.digest(self.last())?;
        Some(digest::log_with(before, entry))
    }

    /// Appends an entry. `digest` has to be the result of [`Self::digest_with`].
    pub(super) fn push(&mut self, entry: LogEntry, digest: Option<u64>, at: EventId) {
        let dropped = self.entries.push(ObservedEntry {
            entry,
            digest: digest.unwrap_or_default(),
            at,
        });
        if let (Some(dropped), Some(base_digest)) = (dropped, &mut self.base_digest) {
            *base_digest = dropped.digest;
        }
    }

    /// Removes the entries from `index` on. The next entry will have this index.
    pub(super) fn truncate(&mut self, index: u64) {
        let last = index.saturating_sub(1);
        if (self.base()..=self.last()).contains(&last) {
            self.entries.truncate(index);
        } else {
            self.reset(last, (last == 0).then_some(digest::EMPTY));
        }
    }

    /// A copy that ends at an index.
    pub(super) fn prefix(&self, last: u64) -> Self {
        let mut copy = self.clone();
        copy.truncate(last + 1);
        copy
    }

    /// Removes the entries before `index`.
    pub(super) fn drop_before(&mut self, index: u64) {
        let base = index.saturating_sub(1);
        if base <= self.base() {
            return;
        }
        self.base_digest = self.digest(base);
        self.entries.drop_before(index);
    }

    /// Removes all entries. The next one will have the index `base + 1`.
    pub(super) fn reset(&mut self, base: u64, base_digest: Option<u64>) {
        self.entries.reset(base);
        self.base_digest = base_digest;
    }

    /// Makes the digests incomparable with those of other logs.
    pub(super) fn forget_digests(&mut self) {
        self.base_digest = None;
    }

    /// Whether two logs are the same up to an index at which both have an entry. If a digest is
    /// unknown, only the entries at the index are compared.
    pub(super) fn is_same_through(&self, other: &Self, index: u64) -> bool {
        match (self.digest(index), other.digest(index)) {
            (Some(own), Some(others)) => own == others,
            _ => self.entry(index) == other.entry(index),
        }
    }

    /// The first known index at which two logs differ. They have to differ up to `through`.
    pub(super) fn first_difference(&self, other: &Self, through: u64) -> u64 {
        let mut same = self.base().max(other.base());
        let mut different = through;
        while same + 1 < different {
            let middle = same + (different - same) / 2;
            if self.is_same_through(other, middle) {
                same = middle;
            } else {
                different = middle;
            }
        }
        different
    }
}
