//! A verdict names the faults that the guarantees do not cover.

use glassraft_console::BlockingConsole;
use glassraft_world::promises::Verdict;
use glassraft_world::{Setup, SystemKind};

/// The evidence of the first violation that a script causes on three nodes, and what `show` then prints.
fn verdict(system: SystemKind, script: &str) -> [String; 2] {
    let setup = Setup {
        nodes: 3,
        ..Setup::of_system(system)
    };
    let mut console = BlockingConsole::new(setup, 1).unwrap();
    let lines = script.split(';').chain(["until a property is violated"]);
    let output: String = lines
        .filter_map(|line| console.run_line(line.trim()))
        .collect();
    let shown = console.run_line("show").unwrap();
    let first = console.observer().first_violation();
    match first.map(|(promise, _)| console.observer().verdict(promise)) {
        Some(Verdict::Violated { evidence, .. }) => [evidence.to_string(), shown],
        _ => panic!("nothing is violated with seed 1:\n{output}"),
    }
}

#[test]
fn a_violation_names_the_fault_before_it() {
    for (system, script, named) in [
        (
            SystemKind::Etcd,
            "disk n1 n3 lies; etcdctl put a 1; kill all; sleep 1; restart n1 n3",
            "n1 and n3 crashed with a lying disk",
        ),
        (
            SystemKind::Raft,
            "put a 1; kill all; sleep 1; wipe n1 n3; restart n1 n3",
            "restarted with a wiped disk",
        ),
        (
            SystemKind::Redis,
            "sleep 12; cut n2; n2$ redis-cli -p 26380 SENTINEL FAILOVER mymaster; sleep 6; redis-cli -p 26379 SENTINEL FAILOVER mymaster",
            "got an order to change the primary",
        ),
    ] {
        for text in verdict(system, script) {
            assert!(text.contains(named), "{text}");
        }
    }
}

#[test]
fn a_fault_that_has_had_no_effect_is_not_named() {
    let script = "set all break read-locally; kill all; restart all; sleep 5; disk all lies; cut n3; sleep 5;
        etcdctl put a 1; n3$ etcdctl get a";
    for text in verdict(SystemKind::Etcd, script) {
        assert!(!text.contains("guarantees assume"), "{text}");
    }
}

/// The lesson on lease reads and the manual say so.
#[test]
fn a_lease_read_is_stale_with_exact_clocks() {
    let script = "set all break read-by-lease; kill all; restart all; sleep 5; transfer n3; sleep 1; pause n3; cut n3; sleep 60;
        etcdctl put a 1; resume n3; n3$ etcdctl get a";
    let [_, shown] = verdict(SystemKind::Etcd, script);
    assert!(shown.contains("Linearizability broken"), "{shown}");
}
