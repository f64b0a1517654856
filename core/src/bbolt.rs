//! The format of etcd's database file.
//!
//! [`glassraft_catalog::bbolt`] explains the design.

pub use glassraft_catalog::bbolt::{Database, FileError, Pair, is_database, snapshot};
