//! The entries of a Raft log.
//!
//! [`glassraft_world::raft_log`] explains the design.

pub use glassraft_world::raft_log::{Entries, EntryPool, LogEntry, Subject};
