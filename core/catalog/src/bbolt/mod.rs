//! The file format of bbolt, in which etcd keeps its data (`go.etcd.io/bbolt`, `internal/common`).
//!
//! A file is a row of pages of one size. The first two describe it. A *bucket* is a B+ tree of keys and values, and the
//! root bucket names all others. A snapshot of etcd is such a file, followed by its SHA-256.
//!
//! The crate `bbolt-rs` maps files and starts threads, so it cannot be a part of the core. Nothing here changes a file:
//! [`Database`] reads a whole one, and [`snapshot`] writes one. The simulation keeps its own form of a snapshot, which
//! old runs have recorded.

mod layout;
mod read;
mod write;

pub use read::{Database, FileError, START_BYTES, is_database, stated_bytes};
pub use write::snapshot;

pub use layout::Pair;
