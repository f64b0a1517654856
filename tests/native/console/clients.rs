//! Flags, addresses and variables of the client programs, as people type them.

use glassraft_base::Behaviour;
use glassraft_console::BlockingConsole;
use glassraft_world::{Setup, SystemKind};

/// What the lines print on three nodes.
fn output_under(behaviour: Behaviour, system: SystemKind, lines: &[&str]) -> String {
    let setup = Setup {
        nodes: 3,
        behaviour,
        ..Setup::of_system(system)
    };
    let mut console = BlockingConsole::new(setup, 7).unwrap();
    lines
        .iter()
        .filter_map(|line| console.run_line(line))
        .collect()
}

#[track_caller]
fn assert_prints(system: SystemKind, lines: &[&str], expected: &str) {
    let output = output_under(Behaviour::PRESENT, system, lines);
    assert!(output.contains(expected), "{output}");
}

#[test]
fn ipv6_addresses_stand_for_nodes() {
    for (address, expected) in [
        ("http://[::1]:2379", "OK"),
        ("[::1]", "OK"),
        ("[0:0:0:0:0:0:0:1]:22379", "OK"),
        ("[2001:db8::7]:2379,[fe80::1%eth0]:2379", "OK"),
        ("[127.0.0.1]:2379", "OK"),
        ("[::ffff:127.0.0.2]:2379", "stands for n2"),
        ("[::1]:2380", "there is no endpoint"),
        ("[::g]:2379", "there is no endpoint"),
    ] {
        assert_prints(
            SystemKind::Etcd,
            &[&format!("etcdctl --endpoints={address} put a 1")],
            expected,
        );
    }
}

#[test]
fn a_watch_takes_its_keys_from_the_environment() {
    let key = "export ETCDCTL_WATCH_KEY=a";
    let end = "export ETCDCTL_WATCH_RANGE_END=c";
    let lines = [
        key,
        end,
        "etcdctl put b 1",
        "timeout 2 etcdctl watch --rev 1",
    ];
    assert_prints(SystemKind::Etcd, &lines, "PUT\nb\n1\n");
    assert_prints(
        SystemKind::Etcd,
        &[key, "etcdctl watch b"],
        "conflicting environment key",
    );
    assert_prints(
        SystemKind::Etcd,
        &[end, "etcdctl watch"],
        "ETCDCTL_WATCH_KEY is empty",
    );
}

#[test]
fn locks_are_nested_up_to_a_limit() {
    for (depth, expected) in [(32, "OK"), (33, "nested more than 32 deep")] {
        let locks: Vec<String> = (0..depth)
            .map(|lock| format!("timeout 600 etcdctl lock a{lock}"))
            .collect();
        assert_prints(
            SystemKind::Etcd,
            &[&format!("{} etcdctl put k v", locks.join(" "))],
            expected,
        );
    }
}

#[test]
fn an_empty_separator_lists_whole_keys_except_in_older_runs() {
    let lines = ["consul kv put a/b/c 1", "consul kv get -keys -separator= a"];
    assert_prints(SystemKind::Consul, &lines, "\na/b/c\n");
    assert!(output_under(Behaviour(7), SystemKind::Consul, &lines).contains("\na/\n"));
}

#[test]
fn a_property_whose_check_reaches_a_limit_is_undecided() {
    let mut lines = vec!["etcdctl lease grant 9000"; 501];
    lines.extend([
        "show",
        "expect no promise is broken",
        "expect a promise is broken",
        "until no promise is broken within 1s",
    ]);
    let output = output_under(Behaviour::PRESENT, SystemKind::Etcd, &lines);
    assert!(output.contains("Lease Lifetime undecided"), "{output}");
    assert_eq!(output.matches("Lease Lifetime is undecided").count(), 3);
    assert_eq!(output.matches("[exit 1]").count(), 3);
}
