//! The systems beside etcd and the paper's Raft, and how they compare.

mod comparison;
mod consul;
mod full_links;
mod maelstrom;
mod redis;
mod zookeeper;
