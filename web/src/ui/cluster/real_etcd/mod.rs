//! What replaces the views for a real etcd cluster or its backup.

pub(crate) mod backup;
pub(crate) mod real_cluster;
