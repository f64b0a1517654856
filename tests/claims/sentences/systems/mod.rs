//! Redis, ZooKeeper, Consul and the paper's Raft.

mod applying;
mod autopilot;
mod clients;
mod consul;
mod paper;
mod quiet;
mod redis;
mod redis_stories;
mod requests;
mod servers;
mod zookeeper;
mod zookeeper_stories;

use glassraft_world::SystemKind;

use crate::claims::claim::Claim;

/// The claims about several systems.
pub(super) const CLAIMS: &[&[Claim]] = &[clients::CLAIMS, quiet::CLAIMS, servers::CLAIMS];

/// The claims about one of the systems.
pub(super) fn own(system: SystemKind) -> &'static [&'static [Claim]] {
    match system {
        SystemKind::Redis => &[redis::CLAIMS, redis_stories::CLAIMS, requests::CLAIMS],
        SystemKind::ZooKeeper => &[
            zookeeper::CLAIMS,
            zookeeper_stories::CLAIMS,
            requests::CLAIMS,
        ],
        SystemKind::Consul => &[
            consul::CLAIMS,
            autopilot::CLAIMS,
            requests::CLAIMS,
            applying::CLAIMS,
        ],
        SystemKind::Raft => &[paper::CLAIMS, applying::CLAIMS],
        SystemKind::Etcd | SystemKind::Maelstrom => &[],
    }
}
