//! What a frame notes about the revisions of etcd's members.

use std::collections::VecDeque;
use std::sync::Arc;

use glassraft_base::etcd_api::Version;
use glassraft_world::EntryIndexes;

/// Where the values of a member of etcd come from.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Origins {
    pub(super) indexes: EntryIndexes,
    /// The latest changes whose keys may appear neither in the catalog nor in their entry, newest first. These are deletions, and the
    /// changes of an entry that makes several.
    pub(super) unnamed: VecDeque<Arc<Version>>,
}
