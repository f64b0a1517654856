//! Why the file of a backup is larger than its keys, and why etcd may refuse to restore it.

use serde::{Deserialize, Serialize};

use glassraft_catalog::Catalog;
use glassraft_catalog::bbolt::Database;

use super::outline::Outline;

/// The state of a backup's file. The four sizes add up to the size of the file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Storage {
    /// The keys that exist, with their latest values.
    pub current_bytes: u64,
    /// Old revisions and deleted keys, which a compaction turns into free pages.
    pub old_bytes: u64,
    /// The free pages, which defragmentation removes from the file. It is 0 if the file is damaged.
    pub free_bytes: u64,
    /// Metadata, and the room left in partly filled pages.
    pub other_bytes: u64,
    /// Whether etcd finds no hash at the end of the file.
    pub lacks_hash: bool,
    /// Whether a page is damaged, although the keys can be read.
    pub is_damaged: bool,
    /// Whether only a big-endian machine can restore the file.
    pub is_big_endian: bool,
}

impl Storage {
    pub(super) fn of(database: &Database, catalog: &Catalog, outline: &Outline) -> Self {
        let sizes = catalog
            .iter()
            .map(|it| (it.kv.key.len() + it.kv.value.len()) as u64);
        let current_bytes = sizes.sum();
        let free = database.free_bytes();
        let free_bytes = free.unwrap_or(0);
        Self {
            current_bytes,
            old_bytes: outline.usage.bytes.saturating_sub(current_bytes),
            free_bytes,
            other_bytes: outline
                .file_bytes
                .saturating_sub(outline.usage.bytes + free_bytes),
            lacks_hash: !database.has_hash(),
            is_damaged: free.is_err(),
            is_big_endian: database.is_big_endian(),
        }
    }
}
