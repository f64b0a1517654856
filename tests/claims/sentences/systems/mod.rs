//! Redis, ZooKeeper, Consul and the paper's Raft.

mod applying;
mod clients;
mod consul;
mod paper;
mod quiet;
mod redis;
mod servers;
mod zookeeper;

use glassraft_world::SystemKind;

use crate::claims::claim::Claim;

/// The claims about several systems.
pub(super) const CLAIMS: &[&[Claim]] = &[clients::CLAIMS, quiet::CLAIMS, servers::CLAIMS];

/// The claims about one of the systems.
pub(super) fn own(system: SystemKind) -> &'static [&'static [Claim]] {
    match system {
        SystemKind::Redis => &[redis::CLAIMS],
        SystemKind::ZooKeeper => &[zookeeper::CLAIMS],
        SystemKind::Consul => &[consul::CLAIMS, applying::CLAIMS],
        SystemKind::Raft => &[paper::CLAIMS, applying::CLAIMS],
        SystemKind::Etcd | SystemKind::Maelstrom => &[],
    }
}
