//! The list of systems that can live in a world.
//!
//! A new system is a crate below `core/`, a variant of [`SystemId`], and an entry here.

use glassraft_world::promises::Checker;
use glassraft_world::{Event, Packet, Setup, SetupError, Simulation, SystemId, SystemInfo};

/// etcd and its alternatives. [`all`] also has the paper's Raft.
pub const ALL: [SystemId; 4] = [
    SystemId::Etcd,
    SystemId::Redis,
    SystemId::ZooKeeper,
    SystemId::Consul,
];

/// All systems that run by themselves.
pub fn all() -> impl Iterator<Item = SystemId> + Clone {
    let [etcd, alternatives @ ..] = ALL;
    [etcd, SystemId::Raft].into_iter().chain(alternatives)
}

/// All systems, and the programs of students.
pub fn with_programs() -> impl Iterator<Item = SystemId> {
    all().chain([SystemId::Maelstrom])
}

/// What is known of a system.
#[must_use]
pub fn info(system: SystemId) -> &'static SystemInfo {
    match system {
        SystemId::Redis => &glassraft_redis::INFO,
        SystemId::ZooKeeper => &glassraft_zookeeper::INFO,
        SystemId::Consul => &glassraft_consul::INFO,
        SystemId::Maelstrom => &glassraft_maelstrom::INFO,
        SystemId::Raft => &glassraft_raft::INFO,
        SystemId::Etcd => &glassraft_etcd::INFO,
    }
}

/// The checks of a system's promises, before its first event.
pub(crate) fn checker(system: SystemId) -> Box<dyn Checker> {
    match system {
        // etcd's checks include Raft's properties, and the others find nothing to judge.
        SystemId::Etcd | SystemId::Raft => {
            Box::new(glassraft_etcd::promises::EtcdChecker::default())
        }
        SystemId::Redis => Box::new(glassraft_redis::promises::RedisChecker::default()),
        SystemId::ZooKeeper => Box::new(glassraft_zookeeper::promises::ZooKeeperChecker::default()),
        SystemId::Consul => Box::new(glassraft_consul::promises::ConsulChecker::default()),
        SystemId::Maelstrom => Box::new(glassraft_maelstrom::ProgramChecker::default()),
    }
}

/// The system with this name.
#[must_use]
pub fn by_name(name: &str) -> Option<SystemId> {
    all().find(|system| system.id() == name)
}

/// Starts the cluster of a setup. Appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub(crate) fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    match setup.system {
        SystemId::Etcd => glassraft_etcd::start(setup, seed, events),
        SystemId::Raft => glassraft_raft::start(setup, seed, events),
        SystemId::Redis => glassraft_redis::start(setup, seed, events),
        SystemId::ZooKeeper => glassraft_zookeeper::start(setup, seed, events),
        SystemId::Consul => glassraft_consul::start(setup, seed, events),
        SystemId::Maelstrom => glassraft_maelstrom::start(setup, seed, events),
    }
}

/// Whether a student's program has sent a message.
#[must_use]
pub fn is_of_program(packet: &Packet) -> bool {
    let label = SystemId::of_message_label(packet.label);
    label.is_some_and(|(system, _)| system == SystemId::Maelstrom as u8)
}

/// The name of a message: the one that its system gives it, or that of its kind.
#[must_use]
pub fn message_name(packet: &Packet) -> &'static str {
    let own = SystemId::of_message_label(packet.label).and_then(|(system, index)| {
        let system = with_programs().find(|known| *known as u8 == system)?;
        info(system).messages.get(index).copied()
    });
    own.unwrap_or_else(|| packet.kind.name())
}
