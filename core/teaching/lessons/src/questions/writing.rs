//! How a client of each system writes a value.

use glassraft_world::SystemKind;

/// The key for a new run, in the system's style.
#[must_use]
pub fn first_key(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd => "/shelf/4",
        SystemKind::Redis => "shelf:4",
        SystemKind::ZooKeeper => "/shelf-4",
        SystemKind::Consul | SystemKind::Raft => "shelf/4",
        SystemKind::Maelstrom => "1",
    }
}

/// The console line that writes a value. ZooKeeper has a command of its own for a new key.
#[must_use]
pub fn write_line(system: SystemKind, key: &str, value: &str, is_new: bool) -> String {
    format!("{} {key} {value}", write_command(system, is_new))
}

/// What stands before the key and the value in a [line that writes](write_line).
#[must_use]
pub fn write_command(system: SystemKind, is_new: bool) -> &'static str {
    match system {
        SystemKind::Etcd => "etcdctl put",
        SystemKind::Redis => "SET",
        SystemKind::ZooKeeper if is_new => "create",
        SystemKind::ZooKeeper => "set",
        SystemKind::Consul => "consul kv put",
        SystemKind::Raft => "put",
        SystemKind::Maelstrom => "write",
    }
}
