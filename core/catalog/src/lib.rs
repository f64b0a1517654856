//! The multi-version key-value store of one member: etcd's `mvcc`, without Raft and without
//! a disk.
//!
//! Every write transaction takes the next *main* revision. Each change in it has a *sub*
//! revision, counted from 0, so a [`Revision`](glassraft_base::etcd_api::Revision) orders all changes. The store indexes each
//! version twice: by key, for reads at any revision, and by revision, for watchers. Both
//! indexes are persistent collections, so a clone of a [`Catalog`] is cheap and shares its
//! memory with the original.
//!
//! An empty store is at revision 1. A transaction without changes takes no revision
//! (`mvcc/kvstore.go`, `kvstore_txn.go`, `key_index.go`).
//!
//! Costs: a range of *k* keys among *n* takes O(log n + k), a put O(log n). A compaction
//! visits only the changes since the previous one.
//!
//! The store also holds the rest of etcd's replicated state: leases and their keys, alarms,
//! users and roles. It has no clock: the leader decides when a lease expires, and each member
//! keeps its own tokens.
//!
//! There is no rollback: a request is checked before its first change
//! (`etcdserver/txn/txn.go`). `txn.rs` describes the one exception.
//!
//! Limits: a transaction has at most [`glassraft_base::etcd_api::MAX_TXN_OPS`] operations and
//! [`glassraft_base::etcd_api::MAX_TXN_DEPTH`] levels, a watch stream [`MAX_WATCHERS`] watchers, and one
//! catch-up batch [`MAX_WATCH_REVISIONS`] revisions. The quota limits the size of the store;
//! members enforce it with [`operation_cost_bytes`].
//!
//! [`bbolt`] reads and writes the format of etcd's database file, which backups use.

mod alarm;
mod auth;
pub mod bbolt;
mod lease;
mod quota;
mod range;
mod store;
mod txn;
mod watch;
mod write;

pub use auth::{AuthInfo, hash_password};
pub use lease::MAX_LEASE_TTL_S;
pub use quota::{operation_cost_bytes, request_cost_bytes};
pub use store::{Catalog, CatalogMark, Lease, SharedVersions, StoredCatalog, snapshot_hash};
pub use watch::{MAX_WATCH_REVISIONS, MAX_WATCHERS, WATCH_FRAGMENT_BYTES, WatchStream, Watcher};
pub use write::WriteTxn;
