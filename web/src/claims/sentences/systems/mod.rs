//! Redis, ZooKeeper, Consul and the paper's Raft.

mod applying;
mod clients;
mod consul;
mod paper;
mod quiet;
mod redis;
mod servers;
mod zookeeper;

use glassraft_core::world::SystemId;

use crate::claims::claim::Claim;

/// The claims about several systems.
pub(super) const CLAIMS: &[&[Claim]] = &[clients::CLAIMS, quiet::CLAIMS, servers::CLAIMS];

/// The claims about one of the systems.
pub(super) fn own(system: SystemId) -> &'static [&'static [Claim]] {
    match system {
        SystemId::Redis => &[redis::CLAIMS],
        SystemId::ZooKeeper => &[zookeeper::CLAIMS],
        SystemId::Consul => &[consul::CLAIMS, applying::CLAIMS],
        SystemId::Raft => &[paper::CLAIMS, applying::CLAIMS],
        SystemId::Etcd | SystemId::Maelstrom => &[],
    }
}
