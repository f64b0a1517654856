//! Versions of keys, and the revisions that order them.

use std::sync::Arc;

use smallvec::SmallVec;

use super::KeyValue;

/// The position of a change in the history of the store (`mvcc/revision.go`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision {
    /// The revision of the transaction. The first is 2; an empty store is at 1.
    pub main: i64,
    /// The number of the change within its transaction, from 0.
    pub sub: i64,
}

/// One version of a key: a put or a deletion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The key-value pair. A tombstone has only the key and the mod revision, as in etcd's
    /// events.
    pub kv: KeyValue,
    /// The number of the change within its transaction, from 0.
    pub sub: i64,
    /// Whether this is a tombstone.
    pub deleted: bool,
}

impl Version {
    /// The revision of the change.
    #[must_use]
    pub fn revision(&self) -> Revision {
        Revision {
            main: self.kv.mod_revision,
            sub: self.sub,
        }
    }
}

/// The changes of one transaction, in order. Most transactions have one.
pub type Changes = SmallVec<Arc<Version>, 1>;
