//! Compaction (`mvcc/kvstore.go`, `Compact`; `mvcc/key_index.go`).

use std::sync::Arc;

use crate::quota::version_cost_bytes;
use glassraft_base::etcd_api::{Error, Key, Revision, Version};

use super::Catalog;
use super::snapshot::MAX_REVISION;
use super::version_chain::partition_point;

impl Catalog {
    /// Removes all versions that no read at `revision` or later can see. Such reads give the
    /// same results before and after.
    ///
    /// Only the changes since the previous compaction are visited, and the deletions that it has kept.
    ///
    /// # Errors
    /// The revision is already compacted, or in the future.
    pub fn compact(&mut self, revision: i64) -> Result<(), Error> {
        self.check_compaction(revision)?;
        let first = Revision {
            main: self.compacted,
            sub: 0,
        };
        let kept: Vec<_> = self
            .retained
            .range(first..)
            .map(|(_, version)| version)
            .filter(|version| version.deleted)
            .cloned()
            .collect();
        for deletion in kept {
            self.compact_version(deletion, revision);
        }
        let compacted = partition_point(&self.recent, |v| v.kv.mod_revision <= revision);
        let after = self.recent.split_off(compacted);
        for version in std::mem::replace(&mut self.recent, after) {
            self.compact_version(version, revision);
        }
        self.compacted = revision;
        Ok(())
    }

    /// Checks whether a revision can be compacted.
    ///
    /// # Errors
    /// [`compact`](Self::compact) would refuse the revision.
    pub fn check_compaction(&self, revision: i64) -> Result<(), Error> {
        if revision <= self.compacted {
            return Err(Error::Compacted);
        }
        if revision > self.revision() {
            return Err(Error::FutureRevision);
        }
        Ok(())
    }

    /// Increases the latest revision, and compacts all up to it (`etcdutl/snapshot/v3_snapshot.go`,
    /// `modifyLatestRevision`).
    ///
    /// # Errors
    /// The new revision is too high.
    pub fn bump_revision(&mut self, by: i64) -> Result<(), Error> {
        let revision = self
            .revision()
            .checked_add(by)
            .filter(|revision| *revision <= MAX_REVISION);
        self.set_revision(revision.ok_or(Error::FutureRevision)?);
        self.compact(self.revision())
    }

    /// Compacts the chain of a version's key, when the version is the last of the key up to
    /// `revision`.
    fn compact_version(&mut self, version: Arc<Version>, revision: i64) {
        let key = Key::from(&version.kv.key);
        let Some(chain) = self.by_key.get_mut(&key) else {
            return;
        };
        let last = chain.last_change_at(revision);
        if last.is_none_or(|last| last.revision() != version.revision()) {
            return;
        }
        let (removed, is_dead) = Arc::make_mut(chain).compact(revision);
        if is_dead {
            self.by_key.remove(&key);
        }
        for old in &removed {
            self.cost_bytes -= version_cost_bytes(old);
            if old.kv.mod_revision <= self.compacted {
                self.retained.remove(&old.revision());
            }
        }
        if !version.deleted || version.kv.mod_revision == revision {
            self.retained.insert(version.revision(), version);
        }
    }
}
