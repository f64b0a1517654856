//! The list of systems that can live in a world.
//!
//! A new system is a crate below `core/`, a variant of [`SystemKind`], and an entry here.

use glassraft_world::promises::Checker;
use glassraft_world::{Event, Packet, Setup, SetupError, Simulation, SystemInfo, SystemKind};

/// All systems that run by themselves.
pub fn all() -> impl Iterator<Item = SystemKind> + Clone {
    [
        SystemKind::Etcd,
        SystemKind::Raft,
        SystemKind::Redis,
        SystemKind::ZooKeeper,
        SystemKind::Consul,
    ]
    .into_iter()
}

/// All systems, and the programs of students.
pub fn with_programs() -> impl Iterator<Item = SystemKind> {
    all().chain([SystemKind::Maelstrom])
}

/// What is known of a system.
#[must_use]
pub fn info(system: SystemKind) -> &'static SystemInfo {
    match system {
        SystemKind::Redis => &glassraft_redis::INFO,
        SystemKind::ZooKeeper => &glassraft_zookeeper::INFO,
        SystemKind::Consul => &glassraft_consul::INFO,
        SystemKind::Maelstrom => &glassraft_maelstrom::INFO,
        SystemKind::Raft => &glassraft_raft::INFO,
        SystemKind::Etcd => &glassraft_etcd::INFO,
    }
}

/// Whether a word begins a request for the session of a system's client program, as `SET` does in Redis.
#[must_use]
pub fn is_request_name(system: SystemKind, word: &str) -> bool {
    match system {
        SystemKind::Redis => glassraft_redis::is_request_name(word),
        SystemKind::ZooKeeper => glassraft_zookeeper::is_request_name(word),
        SystemKind::Maelstrom => glassraft_maelstrom::is_request_name(word),
        SystemKind::Raft => glassraft_raft::is_request_name(word),
        SystemKind::Etcd | SystemKind::Consul => false,
    }
}

/// The checks of a system's promises, before its first event.
pub(crate) fn checker(system: SystemKind) -> Box<dyn Checker> {
    match system {
        SystemKind::Etcd => Box::new(glassraft_etcd::promises::EtcdChecker::default()),
        // etcd's checks include Raft's properties, and the others find nothing to judge.
        SystemKind::Raft => Box::new(glassraft_etcd::promises::EtcdChecker::of_paper_raft()),
        SystemKind::Redis => Box::new(glassraft_redis::promises::RedisChecker::default()),
        SystemKind::ZooKeeper => {
            Box::new(glassraft_zookeeper::promises::ZooKeeperChecker::default())
        }
        SystemKind::Consul => Box::new(glassraft_consul::promises::ConsulChecker::default()),
        SystemKind::Maelstrom => Box::new(glassraft_maelstrom::ProgramChecker::default()),
    }
}

/// The system with this name.
#[must_use]
pub fn by_name(name: &str) -> Option<SystemKind> {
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
        SystemKind::Etcd => glassraft_etcd::start(setup, seed, events),
        SystemKind::Raft => glassraft_raft::start(setup, seed, events),
        SystemKind::Redis => glassraft_redis::start(setup, seed, events),
        SystemKind::ZooKeeper => glassraft_zookeeper::start(setup, seed, events),
        SystemKind::Consul => glassraft_consul::start(setup, seed, events),
        SystemKind::Maelstrom => glassraft_maelstrom::start(setup, seed, events),
    }
}

/// Whether a student's program has sent a message.
#[must_use]
pub fn is_of_program(packet: &Packet) -> bool {
    let label = SystemKind::of_message_label(packet.label);
    label.is_some_and(|(system, _)| system == SystemKind::Maelstrom as u8)
}

/// The name of a message: the one that its system gives it, or that of its kind.
#[must_use]
pub fn message_name(packet: &Packet) -> &'static str {
    let own = SystemKind::of_message_label(packet.label).and_then(|(system, index)| {
        let system = with_programs().find(|known| *known as u8 == system)?;
        info(system).messages.get(index).copied()
    });
    own.unwrap_or_else(|| packet.kind.name())
}
