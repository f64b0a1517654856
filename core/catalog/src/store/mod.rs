//! The versioned store: its two indexes, and how versions are added and found.
//!
//! `by_key` maps each key to its [`VersionChain`]. Changes are also kept in revision order:
//! `recent` holds those after the last compaction, `retained` the older versions that
//! compactions have kept.

mod compaction;
mod file;
mod hash;
mod metadata;
mod rollback;
mod shared;
mod snapshot;
mod version_chain;

pub use file::StoredCatalog;
pub use hash::snapshot_hash;
pub use metadata::Lease;
pub use rollback::CatalogMark;
pub use shared::SharedVersions;

pub(super) use shared::Draft;

use std::sync::Arc;

use bytes::Bytes;
use glassraft_base::invariant;
use imbl::{OrdMap, Vector};

use crate::quota::version_cost_bytes;
use glassraft_base::etcd_api::{Error, Key, KeyRange, Revision, Version};

use metadata::Metadata;
use version_chain::{VersionChain, partition_point};

/// The compacted revision before the first compaction (`mvcc/kvstore.go`, `NewStore`).
const NEVER_COMPACTED: i64 = -1;

/// The multi-version store of one member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Catalog {
    /// The revision of the newest transaction, at least 1.
    revision: i64,
    /// The last compacted revision: reads below it fail. At most `revision`.
    compacted: i64,
    /// All versions kept, by key.
    by_key: OrdMap<Key, Arc<VersionChain>>,
    /// The versions up to `compacted` that are still readable, and the deletions in it: at most one of each key.
    retained: OrdMap<Revision, Arc<Version>>,
    /// All changes after `compacted`, by ascending revision.
    recent: Vector<Arc<Version>>,
    /// The size counted against the quota: all versions kept, and all leases.
    pub(super) cost_bytes: u64,
    /// The leases, alarms, users and roles. They are behind one pointer, because they seldom change and clones must be cheap.
    pub(super) metadata: Arc<Metadata>,
}

impl Default for Catalog {
    fn default() -> Self {
        Self::new()
    }
}

impl Catalog {
    /// Creates an empty store, at revision 1.
    #[must_use]
    pub fn new() -> Self {
        Self {
            revision: 1,
            compacted: NEVER_COMPACTED,
            by_key: OrdMap::new(),
            retained: OrdMap::new(),
            recent: Vector::new(),
            cost_bytes: 0,
            metadata: Arc::default(),
        }
    }

    /// The size of the store: all versions kept, and all leases.
    #[must_use]
    pub fn cost_bytes(&self) -> u64 {
        self.cost_bytes
    }

    /// The revision of the newest transaction.
    #[must_use]
    pub fn revision(&self) -> i64 {
        self.revision
    }

    /// The last compacted revision, below which reads fail; -1 before the first compaction.
    #[must_use]
    pub fn compacted(&self) -> i64 {
        self.compacted
    }

    /// The number of versions kept, tombstones included.
    #[must_use]
    pub fn version_count(&self) -> usize {
        self.retained.len() + self.recent.len()
    }

    /// The current version of a key; `None` if the key does not exist.
    #[must_use]
    pub fn get(&self, key: &[u8]) -> Option<&Arc<Version>> {
        self.get_at(key, self.revision)
    }

    /// The version of a key that is visible at `revision`.
    pub(super) fn get_at(&self, key: &[u8], revision: i64) -> Option<&Arc<Version>> {
        self.by_key.get(key)?.at(revision)
    }

    /// The versions visible at `revision` in a range, by ascending key.
    pub(super) fn visible<'a>(
        &'a self,
        range: &KeyRange,
        revision: i64,
    ) -> impl Iterator<Item = &'a Arc<Version>> + use<'a> {
        let bounds = range.bounds();
        bounds
            .into_iter()
            .flat_map(|bounds| self.by_key.range(bounds))
            .filter_map(move |(_, history)| history.at(revision))
    }

    /// The current version of every key, by ascending key.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<Version>> {
        self.by_key.values().filter_map(|h| h.at(self.revision))
    }

    /// All versions kept of one key, oldest first, tombstones included.
    pub fn history(&self, key: &[u8]) -> impl Iterator<Item = &Arc<Version>> {
        self.by_key
            .get(key)
            .into_iter()
            .flat_map(|history| history.iter())
    }

    /// All changes kept from the main revision `main` on, in order.
    pub fn changes_since(&self, main: i64) -> impl Iterator<Item = &Arc<Version>> {
        let older = |version: &Arc<Version>| version.kv.mod_revision < main;
        let first = partition_point(&self.recent, older);
        self.retained
            .range(Revision { main, sub: 0 }..)
            .map(|(_, version)| version)
            .chain(self.recent.iter().skip(first))
    }

    /// All versions kept, tombstones included, by ascending revision. It shares their memory.
    #[must_use]
    pub fn versions(&self) -> Vector<Arc<Version>> {
        let mut versions: Vector<_> = self.retained.values().cloned().collect();
        versions.append(self.recent.clone());
        versions
    }

    /// Resolves the revision of a read; 0 and below mean `current`, the newest.
    pub(super) fn read_revision(&self, requested: i64, current: i64) -> Result<i64, Error> {
        if requested > current {
            return Err(Error::FutureRevision);
        }
        if requested <= 0 {
            return Ok(current);
        }
        if requested < self.compacted {
            return Err(Error::Compacted);
        }
        Ok(requested)
    }

    /// Applies `next` to the current version of a key and appends the result. Returns the new
    /// version and the previous one.
    ///
    /// # Errors
    /// The error of `next`; the store is unchanged.
    pub(super) fn append_version(
        &mut self,
        key: &Bytes,
        next: impl FnOnce(Option<&Version>) -> Result<Arc<Version>, Error>,
    ) -> Result<(Arc<Version>, Option<Arc<Version>>), Error> {
        let key = Key::from(key);
        let (version, previous) = match self.by_key.get_mut(&key) {
            Some(history) => {
                let newest = history.newest();
                let previous = (!newest.deleted).then(|| Arc::clone(newest));
                let version = next(previous.as_deref())?;
                Arc::make_mut(history).push(Arc::clone(&version));
                (version, previous)
            }
            None => {
                let version = next(None)?;
                let history = VersionChain::new(Arc::clone(&version));
                self.by_key.insert(key, Arc::new(history));
                (version, None)
            }
        };
        self.cost_bytes += version_cost_bytes(&version);
        self.recent.push_back(Arc::clone(&version));
        Ok((version, previous))
    }

    /// Appends the next version of a snapshot.
    fn load_version(&mut self, version: Arc<Version>) {
        let key = Key::from(&version.kv.key);
        match self.by_key.get_mut(&key) {
            Some(history) => Arc::make_mut(history).push(Arc::clone(&version)),
            None => {
                let history = VersionChain::new(Arc::clone(&version));
                self.by_key.insert(key, Arc::new(history));
            }
        }
        self.cost_bytes += version_cost_bytes(&version);
        if version.kv.mod_revision <= self.compacted {
            self.retained.insert(version.revision(), version);
        } else {
            self.recent.push_back(version);
        }
    }

    /// Sets the revision, at the end of a transaction with changes.
    pub(super) fn set_revision(&mut self, revision: i64) {
        invariant!(revision >= self.revision, "revisions never go back");
        self.revision = revision;
    }
}
