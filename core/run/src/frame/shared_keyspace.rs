//! The keys of a node's catalog, stored once for all nodes that agree on them.

use std::cell::OnceCell;
use std::ops::Deref;
use std::sync::Arc;

use imbl::OrdMap;

use glassraft_base::etcd_api::{Changes, Key, Version};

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
