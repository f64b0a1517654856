//! The words about a real etcd cluster and its backups.

pub mod backup;
pub mod real_cluster;
