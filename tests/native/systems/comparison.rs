//! All systems beside each other: how long clients cannot write while there is no leader, and what can be judged.
//!
//! The times are those of the recordings beside the tests of each system. Those of Consul are computed.

use std::ops::RangeInclusive;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_run::check::RunObserver;
use glassraft_world::promises::Promise;
use glassraft_world::{Action, DurationRange, Setup, SystemKind, Workload};

const SEEDS: u64 = 5;

/// Longer than any system takes.
const PATIENCE_US: Micros = 60_000_000;

/// A cluster on one machine, as it was recorded, with clients that write.
fn start(system: SystemKind, seed: u64) -> (Run, RunObserver) {
    let mut setup = Setup::of_system(system);
    setup.nodes = 3;
    setup.network.latency.min_us = 50;
    setup.network.latency.max_us = 200;
    setup.disk.sync = DurationRange {
        min_us: 100,
        max_us: 1_000,
    };
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    run.advance(20_000_000);
    let workload = Workload {
        clients: 6,
        read_percent: 0,
        think: DurationRange {
            min_us: 100_000,
            max_us: 200_000,
        },
        timeout_us: 1_000_000,
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    let mut observer = RunObserver::new();
    let now = run.now() + 2_000_000;
    let caught_up = observer.advance(&mut run, now);
    caught_up.expect("nothing is dropped");
    (run, observer)
}

/// How long it takes after a fault until another node leads and a client has written, in ms.
fn outage_ms(system: SystemKind, seed: u64, fault: fn(NodeId) -> Action) -> u64 {
    let (mut run, mut observer) = start(system, seed);
    let leader = run.frame().leader().expect("it has a leader").node;
    let fault_at = run.now();
    run.act(fault(leader)).expect("the leader is up");
    let mut led_since = None;
    while run.now() < fault_at + PATIENCE_US {
        let now = run.now() + 10_000;
        observer.advance(&mut run, now).expect("nothing is dropped");
        let mut nodes = run.frame().nodes.iter();
        let is_led = nodes.any(|node| node.node != leader && node.role() == Some(Role::Leader));
        if is_led {
            led_since.get_or_insert(now);
        }
        let newest = observer.history.operations().rev().take(20);
        let mut written = newest.filter_map(|operation| operation.end.as_ref());
        if led_since
            .is_some_and(|since| written.any(|end| end.when.at >= since && end.result.is_ok()))
        {
            return (now - fault_at) / 1_000;
        }
    }
    panic!("{system:?}, seed {seed}: no client can write");
}

fn assert_outage(fault: fn(NodeId) -> Action, expected: [(SystemKind, RangeInclusive<u64>); 5]) {
    for (system, range) in expected {
        let name = system.name();
        for seed in 1..=SEEDS {
            let found = outage_ms(system, seed, fault);
            assert!(range.contains(&found), "{name}, seed {seed}: {found} ms");
        }
    }
}

#[test]
fn clients_write_again_after_the_leader_dies() {
    assert_outage(
        |node| Action::Crash { node },
        [
            (SystemKind::Etcd, 900..=2_500),
            (SystemKind::Raft, 900..=2_500),
            (SystemKind::Redis, 30_300..=33_000),
            (SystemKind::ZooKeeper, 300..=1_000),
            (SystemKind::Consul, 5_000..=25_000),
        ],
    );
}

#[test]
fn clients_write_again_after_the_leader_is_cut_off() {
    assert_outage(
        |node| Action::Partition {
            groups: vec![NodeId::first(3).filter(|other| *other != node).collect()],
        },
        [
            (SystemKind::Etcd, 900..=2_500),
            (SystemKind::Raft, 900..=2_500),
            (SystemKind::Redis, 30_300..=33_000),
            (SystemKind::ZooKeeper, 9_800..=10_800),
            (SystemKind::Consul, 5_000..=25_000),
        ],
    );
}

#[test]
fn a_write_that_the_checks_do_not_follow_breaks_no_promise() {
    let put = "curl -s -X PUT -d 2 http://127.0.0.1:8500/v1/kv/k";
    let cases = [
        (
            SystemKind::Raft,
            ["put k 1", "append k 2", "get k"],
            "\"12\"",
        ),
        (SystemKind::Redis, ["SET k 1", "INCR k", "GET k"], "\"2\""),
        (SystemKind::Redis, ["SET k 1", "MULTI", "GET k"], "QUEUED"),
        (
            SystemKind::ZooKeeper,
            ["create /k 1", "deleteall /k", "get /k"],
            "Node does not exist",
        ),
        (
            SystemKind::Consul,
            ["consul kv put k 1", put, "consul kv get k"],
            "2",
        ),
    ];
    for (system, lines, expected) in cases {
        let mut console =
            BlockingConsole::new(Setup::of_system(system), 1).expect("the setup is valid");
        let printed = lines.map(|line| console.run_line(line).expect("a line is a command"));
        assert!(printed[2].contains(expected), "{system:?}: {printed:?}");
        let verdict = console.observer().verdict(Promise::Linearizability);
        assert!(verdict.is_held(), "{system:?}: {verdict:?}");
    }
}
