//! Going back to an earlier state of a store, without a copy of it.

use std::sync::Arc;

use glassraft_base::etcd_api::{Key, Version};
use glassraft_base::invariant;

use super::Catalog;
use super::metadata::Metadata;

/// What distinguishes a store from its later states, until the next compaction. It costs nothing to take, while a copy
/// of the store would make its next changes slower.
#[derive(Clone, Debug)]
pub struct CatalogMark {
    revision: i64,
    cost_bytes: u64,
    metadata: Arc<Metadata>,
}

impl Catalog {
    /// The present state, for [`Self::back_to`].
    pub fn mark(&self) -> CatalogMark {
        CatalogMark {
            revision: self.revision,
            cost_bytes: self.cost_bytes,
            metadata: Arc::clone(&self.metadata),
        }
    }

    /// The store as it was at a mark. There must be no compaction since. Visits only the changes since the mark.
    pub fn back_to(&self, mark: &CatalogMark) -> Self {
        invariant!(self.compacted <= mark.revision, "the mark is compacted");
        let mut earlier = self.clone();
        let is_later = |change: &Arc<Version>| change.kv.mod_revision > mark.revision;
        while let Some(change) = earlier.recent.last().filter(|change| is_later(change)) {
            let key = Key::from(&change.kv.key);
            earlier.recent.pop_back();
            let chain = earlier.by_key.get_mut(&key);
            if chain.is_some_and(|chain| !Arc::make_mut(chain).pop()) {
                earlier.by_key.remove(&key);
            }
        }
        earlier.revision = mark.revision;
        earlier.cost_bytes = mark.cost_bytes;
        earlier.metadata = Arc::clone(&mark.metadata);
        earlier
    }
}
