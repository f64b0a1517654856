//! The console with the client programs of each system.

use glassraft_world::{Setup, SystemKind};

use super::blocking::BlockingConsole;

fn console(system: SystemKind) -> BlockingConsole {
    let setup = Setup {
        system,
        ..Setup::default()
    };
    BlockingConsole::new(setup, 1).expect("the setup is valid")
}

#[test]
fn no_program_is_asked_again_for_a_command_that_it_does_not_know() {
    for (system, line) in [
        (SystemKind::Etcd, "etcdctl putt a b"),
        (SystemKind::Etcd, "etcdctl get a --nonsense"),
        (SystemKind::Etcd, "etcdctl get a -Z"),
        (SystemKind::Redis, "nosuch a"),
        (SystemKind::Redis, "redis-cli -e --raw nosuch a"),
        (SystemKind::Raft, "nosuch a"),
        (SystemKind::ZooKeeper, "nosuch a"),
        (SystemKind::Consul, "consul nosuch"),
        (SystemKind::Maelstrom, "nosuch a"),
    ] {
        let mut console = console(system);
        let start = console.run().now();
        let output = console.run_line(&format!("retry 30 {line}"));
        assert!(console.run().now() < start + 1_000_000, "{output:?}");
    }
}

#[test]
fn a_failure_that_quotes_such_an_error_is_tried_again() {
    let mut console = console(SystemKind::Etcd);
    console.run_line("etcdctl get a");
    let start = console.run().now();
    console.run_line("retry 3 expect output 'unknown command'");
    assert!(console.run().now() >= start + 3_000_000);
}
