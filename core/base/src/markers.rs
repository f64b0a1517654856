//! Words that several systems have in common. They enter the hashes of saved runs, so rewording one needs a
//! [`Change`](crate::Change).

/// The first of the two words with which a client of the workload starts. The second is its number.
pub const WORKER: &str = "client";

/// The first word of an entry with a configuration, in the paper's Raft and in Consul. The voters follow it.
pub const MEMBERS: &str = "members";
