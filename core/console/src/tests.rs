//! The console with the client programs of each system.

use glassraft_world::{Setup, SystemId};

use super::blocking::BlockingConsole;
use super::client_program::is_misunderstood;

fn console(system: SystemId) -> BlockingConsole {
    let setup = Setup {
        system,
        ..Setup::default()
    };
    BlockingConsole::new(setup, 1).expect("the setup is valid")
}

#[test]
fn each_program_says_that_it_does_not_know_a_command() {
    for (system, line) in [
        (SystemId::Etcd, "etcdctl putt a b"),
        (SystemId::Etcd, "etcdctl get a --nonsense"),
        (SystemId::Etcd, "etcdctl get a -Z"),
        (SystemId::Redis, "nosuch a"),
        (SystemId::Redis, "redis-cli --raw nosuch a"),
        (SystemId::ZooKeeper, "nosuch a"),
        (SystemId::Consul, "consul nosuch"),
        (SystemId::Maelstrom, "nosuch a"),
    ] {
        let output = console(system).run_line(line).expect("it is complete");
        assert!(output.lines().any(is_misunderstood), "{output}");
    }
}

#[test]
fn an_unknown_command_is_not_tried_again() {
    for line in ["retry 30 nosuch", "retry 30 redis-cli -e --raw nosuch"] {
        let mut console = console(SystemId::Redis);
        let start = console.run().now();
        let output = console.run_line(line).expect("it is complete");
        assert!(console.run().now() < start + 1_000_000, "{output}");
    }
}

#[test]
fn a_failure_that_quotes_such_an_error_is_tried_again() {
    let mut console = console(SystemId::Etcd);
    console.run_line("etcdctl get a");
    let start = console.run().now();
    console.run_line("retry 3 expect output 'unknown command'");
    assert!(console.run().now() >= start + 3_000_000);
}
