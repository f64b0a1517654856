//! The format of etcd's database file.
//!
//! [`glassraft_catalog::bbolt`] explains the design.

pub use glassraft_catalog::bbolt::{
    Database, FileError, Pair, START_BYTES, is_database, snapshot, stated_bytes,
};
