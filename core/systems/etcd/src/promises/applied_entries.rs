//! The applied entries of a cluster, for State Machine Safety.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{Changes, Version};
use glassraft_world::promises::Evidence;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, RestoredState};

use super::digest;
use super::entry::NodeEntry;
use super::window::RecentItems;

/// The maximum number of keys for which restored snapshots are checked. With more keys, only the
/// changes of each entry are.
pub const MAX_KEYS_COMPARED: usize = 65_536;

/// How the first node applied an entry.
#[derive(Clone, Debug)]
struct AppliedEntry {
    first: NodeEntry,
    /// The digest of the changes.
    changes: u64,
    /// The digest of the whole keyspace after the entry, if it is known.
    keyspace: Option<u64>,
}

/// The applied entries, as the first node applied each.
#[derive(Clone, Debug, Default)]
pub(super) struct AppliedEntries {
    entries: RecentItems<AppliedEntry>,
    /// The keyspace after the last entry.
    keyspace: KeyspaceDigest,
}

impl AppliedEntries {
    pub(super) fn has_forgotten(&self, index: u64) -> bool {
        self.entries.has_forgotten(index)
    }

    /// Whether a limit prevents the check of a snapshot at this index.
    pub(super) fn cannot_check_snapshot(&self, index: u64) -> bool {
        let lacks_digest = self
            .entries
            .get(index)
            .is_some_and(|entry| entry.keyspace.is_none());
        self.has_forgotten(index) || lacks_digest && self.keyspace.is_too_large
    }

    /// Checks the changes that a node made when it applied the entry at `index`.
    pub(super) fn apply(
        &mut self,
        index: u64,
        entry: Option<&LogEntry>,
        changes: &Changes,
        node: NodeId,
        at: EventId,
    ) -> Option<Evidence> {
        let applied = || NodeEntry {
            node,
            entry: entry.cloned(),
            at,
        };
        let digest = digest::changes(changes.iter().map(|change| &**change));
        let Some(known) = self.entries.get(index) else {
            self.apply_first(index, changes, digest, applied());
            return None;
        };
        let is_same_entry = match (&known.first.entry, entry) {
            (Some(first), Some(second)) => first.ptr_eq(second) || first == second,
            // One of the entries is not remembered, and counts as equal.
            _ => true,
        };
        if !is_same_entry {
            let first = &known.first;
            let second = applied();
            let first = first.describe("applied");
            let second = second.describe("applied");
            let start = Evidence::from(format!("at index {index}, "));
            return Some(start.then(first).then(", but ").then(second));
        }
        (known.changes != digest).then(|| {
            let first = &known.first;
            let second = applied();
            let first = first.describe("applied");
            let second = second.describe("applied");
            second
                .then(format!(
                    " at index {index}, but the catalog changed differently from when "
                ))
                .then(first)
        })
    }

    fn apply_first(&mut self, index: u64, changes: &Changes, digest: u64, first: NodeEntry) {
        if index <= self.entries.base() {
            // The entry is no longer remembered.
            return;
        }
        if index > self.entries.last() + 1 {
            self.entries.reset(index - 1);
            self.keyspace.forget();
        }
        self.keyspace.apply(changes);
        self.entries.push(AppliedEntry {
            first,
            changes: digest,
            keyspace: self.keyspace.digest(),
        });
    }

    /// Checks a snapshot that replaced the catalog of a node.
    pub(super) fn restore(&mut self, restored: &RestoredState, node: NodeId) -> Option<Evidence> {
        let index = restored.index;
        if index > self.entries.last() {
            // The entries covered by the snapshot are unknown.
            self.entries.reset(index);
            self.keyspace = KeyspaceDigest::of(restored);
            return None;
        }
        let entry = self.entries.get(index)?;
        let expected = entry.keyspace?;
        let actual = KeyspaceDigest::of(restored).digest()?;
        (actual != expected).then(|| {
            let NodeEntry {
                node: first, at, ..
            } = &entry.first;
            Evidence::from(format!("the snapshot that {node} installed at index {index} differs from {first}'s catalog at that \
                 index")).citing(*at)
        })
    }
}

/// The digest of a keyspace, updated with each change.
#[derive(Clone, Debug)]
struct KeyspaceDigest {
    /// The digest of each key, and that of its newest version.
    versions: BTreeMap<u64, u64>,
    /// The wrapping sum of the digests of the versions, which does not depend on their order.
    sum: u64,
    revision: i64,
    /// Whether the keyspace is unknown: a change was missed, or there are too many keys.
    is_unknown: bool,
    is_too_large: bool,
}

impl Default for KeyspaceDigest {
    fn default() -> Self {
        Self {
            versions: BTreeMap::new(),
            sum: 0,
            revision: 1,
            is_unknown: false,
            is_too_large: false,
        }
    }
}

impl KeyspaceDigest {
    fn of(restored: &RestoredState) -> Self {
        let mut keyspace = Self::default();
        for version in &restored.versions {
            keyspace.put(version);
        }
        keyspace.revision = restored.revision;
        keyspace
    }

    fn apply(&mut self, changes: &Changes) {
        for version in changes {
            self.put(version);
            self.revision = version.kv.mod_revision;
        }
    }

    fn put(&mut self, version: &Version) {
        if self.is_unknown {
            return;
        }
        let key = digest::key(&version.kv.key);
        let replaced = if version.deleted {
            self.versions.remove(&key)
        } else {
            let digest = digest::version(version);
            self.sum = self.sum.wrapping_add(digest);
            self.versions.insert(key, digest)
        };
        self.sum = self.sum.wrapping_sub(replaced.unwrap_or_default());
        if self.versions.len() > MAX_KEYS_COMPARED {
            self.is_too_large = true;
            self.forget();
        }
    }

    fn forget(&mut self) {
        self.is_unknown = true;
        self.versions.clear();
    }

    fn digest(&self) -> Option<u64> {
        (!self.is_unknown).then(|| self.sum ^ self.revision.cast_unsigned().rotate_left(32))
    }
}
