//! The keys of a node's catalog, stored once for all nodes that agree on them.

use std::cell::OnceCell;
use std::ops::Deref;
use std::sync::Arc;

use bytes::Bytes;
use imbl::OrdMap;

use glassraft_base::etcd_api::{Changes, Key, Version};
use glassraft_world::keys_changed;

/// The newest version of each key. Deleted keys are absent.
pub type Keyspace = OrdMap<Key, Arc<Version>>;

/// The number of recent changes at which they are moved to the shared map.
const MAX_RECENT: usize = 64;

/// The keyspace of one node.
///
/// All nodes apply the same changes, one shortly after the other. Each node keeps its newest
/// changes in a plain list. From time to time the changes that the nodes agree on are moved to a
/// persistent map that they share, so that most changes are inserted there only once.
#[derive(Clone, Debug, Default)]
pub struct SharedKeyspace {
    pub(super) base: Keyspace,
    /// The changes that are not yet in `base`, oldest first.
    pub(super) recent: Vec<Arc<Version>>,
    /// The result of [`Self::as_map`], until the keyspace changes.
    cached: OnceCell<Keyspace>,
}

impl SharedKeyspace {
    /// The whole keyspace.
    #[must_use]
    pub fn as_map(&self) -> &Keyspace {
        if self.recent.is_empty() {
            return &self.base;
        }
        self.cached.get_or_init(|| {
            let mut keyspace = self.base.clone();
            apply_all(&mut keyspace, &self.recent);
            keyspace
        })
    }

    /// The newest version of a key, unless the key is deleted.
    #[must_use]
    pub fn get(&self, key: &[u8]) -> Option<&Arc<Version>> {
        let mut newest_first = self.recent.iter().rev();
        match newest_first.find(|version| version.kv.key == key) {
            Some(version) => (!version.deleted).then_some(version),
            None => self.base.get(key),
        }
    }

    /// An upper limit for the number of keys. Cheaper than `len()`, which may have to build the
    /// whole map.
    pub(super) fn max_len(&self) -> usize {
        self.base.len() + self.recent.len()
    }

    /// The keys that may have changed since an earlier state, or all of them if there is none.
    pub(super) fn keys_changed_since(&self, earlier: Option<&Self>) -> Vec<Bytes> {
        let mut keys = keys_changed(earlier.map(|before| &before.base), &self.base, |key| &key.0);
        let former = earlier.map_or(&[][..], |before| &before.recent);
        let shared = former
            .iter()
            .zip(&self.recent)
            .take_while(|(one, other)| Arc::ptr_eq(one, other))
            .count();
        let others = former[shared..].iter().chain(&self.recent[shared..]);
        keys.extend(others.map(|version| version.kv.key.clone()));
        keys
    }

    /// The first keys, without the cost of [`Self::as_map`].
    #[must_use]
    pub fn first_keys(&self, count: usize) -> Vec<&Bytes> {
        let exists = |key: &&Bytes| self.get(key).is_some();
        let older = self
            .base
            .keys()
            .map(|key| &key.0)
            .filter(exists)
            .take(count);
        let mut keys =
            Vec::from_iter(older.chain(self.recent.iter().map(|version| &version.kv.key)));
        keys.sort();
        keys.dedup();
        keys.into_iter().filter(exists).take(count).collect()
    }

    pub(super) fn change(&mut self, changes: &Changes) {
        self.recent.extend(changes.iter().cloned());
        self.cached.take();
    }

    /// Whether it is time for [`super::merge::merge_keyspaces`].
    pub(super) fn needs_merge(&self) -> bool {
        self.recent.len() >= MAX_RECENT
    }
}

pub(super) fn apply_all<'a>(
    keyspace: &mut Keyspace,
    changes: impl IntoIterator<Item = &'a Arc<Version>>,
) {
    for version in changes {
        if version.deleted {
            keyspace.remove(&version.kv.key[..]);
        } else if let Some(newest) = keyspace.get_mut(&version.kv.key[..]) {
            *newest = Arc::clone(version);
        } else {
            keyspace.insert(Key::from(&version.kv.key), Arc::clone(version));
        }
    }
}

impl Deref for SharedKeyspace {
    type Target = Keyspace;

    fn deref(&self) -> &Keyspace {
        self.as_map()
    }
}

impl From<Keyspace> for SharedKeyspace {
    fn from(base: Keyspace) -> Self {
        Self {
            base,
            ..Self::default()
        }
    }
}

/// Compares the keys and versions; how they are stored does not count.
impl PartialEq for SharedKeyspace {
    fn eq(&self, other: &Self) -> bool {
        self.as_map() == other.as_map()
    }
}
