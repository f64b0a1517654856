//! All versions of one key.

use std::cmp::Ordering;
use std::sync::Arc;

use imbl::Vector;

use glassraft_base::etcd_api::Version;

/// The versions kept of one key. etcd groups them into generations, each ended by a tombstone
/// (`mvcc/key_index.go`); here the tombstones alone separate them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct VersionChain {
    /// The newest version, which is kept apart because nearly every read asks for it.
    newest: Arc<Version>,
    /// The other versions, oldest first.
    older: Vector<Arc<Version>>,
}

impl VersionChain {
    pub(super) fn new(first: Arc<Version>) -> Self {
        Self {
            newest: first,
            older: Vector::new(),
        }
    }

    pub(super) fn push(&mut self, version: Arc<Version>) {
        self.older
            .push_back(std::mem::replace(&mut self.newest, version));
    }

    /// Removes the newest version. Returns false if it is the only one.
    pub(super) fn pop(&mut self) -> bool {
        let before = self.older.pop_back();
        before.is_some_and(|before| {
            self.newest = before;
            true
        })
    }

    pub(super) fn newest(&self) -> &Arc<Version> {
        &self.newest
    }

    /// All versions, oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Arc<Version>> {
        self.older.iter().chain([&self.newest])
    }

    /// The version visible at `main`; `None` if the key did not exist.
    pub(super) fn at(&self, main: i64) -> Option<&Arc<Version>> {
        self.last_change_at(main).filter(|version| !version.deleted)
    }

    /// The last change up to `main`, which may be a tombstone.
    pub(super) fn last_change_at(&self, main: i64) -> Option<&Arc<Version>> {
        if self.newest.kv.mod_revision <= main {
            return Some(&self.newest);
        }
        let after = partition_point(&self.older, |v| v.kv.mod_revision <= main);
        self.older.get(after.checked_sub(1)?)
    }

    /// Removes the versions that no read at `main` or later can see: all before the last
    /// change up to `main`, and that change as well if it is an earlier tombstone. A tombstone at
    /// `main` itself is kept for watchers that start there.
    ///
    /// Returns the removed versions, and whether the whole chain is dead: the caller must
    /// then drop it.
    pub(super) fn compact(&mut self, main: i64) -> (Vector<Arc<Version>>, bool) {
        if self.newest.kv.mod_revision <= main {
            let mut removed = std::mem::take(&mut self.older);
            let is_dead = is_dead(&self.newest, main);
            if is_dead {
                removed.push_back(Arc::clone(&self.newest));
            }
            return (removed, is_dead);
        }
        let until = partition_point(&self.older, |v| v.kv.mod_revision <= main);
        let last_is_dead = |last: usize| self.older.get(last).is_some_and(|v| is_dead(v, main));
        let first_kept = match until.checked_sub(1) {
            None => 0,
            Some(last) if last_is_dead(last) => until,
            Some(last) => last,
        };
        let kept = self.older.split_off(first_kept);
        (std::mem::replace(&mut self.older, kept), false)
    }
}

/// Whether a compaction of `main` removes this version, the last of its key up to there.
fn is_dead(last: &Version, main: i64) -> bool {
    last.deleted && last.kv.mod_revision < main
}

/// [`slice::partition_point`] for a persistent vector of versions.
pub(super) fn partition_point(
    list: &Vector<Arc<Version>>,
    meets: impl Fn(&Arc<Version>) -> bool,
) -> usize {
    let order = |version: &Arc<Version>| {
        if meets(version) {
            Ordering::Less
        } else {
            Ordering::Greater
        }
    };
    // No version compares equal, so the search ends at the partition point.
    list.binary_search_by(order).unwrap_or_else(|place| place)
}
