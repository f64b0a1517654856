//! `jute.maxbuffer`, with the sizes at which ZooKeeper 3.8.0 begins to close the connection.

use glassraft_base::Behaviour;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{Setup, SystemKind};

fn ensemble(behaviour: Behaviour) -> Lab {
    let setup = Setup {
        behaviour,
        ..Setup::of_system(SystemKind::ZooKeeper)
    };
    Lab::with_setup(setup, 1)
}

/// Types a line that ends with so many more bytes, once the client has had time to connect.
fn loses_connection(lab: &mut Lab, start: &str, bytes: usize) -> bool {
    lab.run_for(3_000_000);
    let entry = lab.type_line(n(1), &format!("{start}{}", "x".repeat(bytes)));
    let is_lost = printed(&entry).contains("ConnectionLoss");
    assert_eq!(entry.exit, Some(is_lost.into()), "{start}");
    is_lost
}

#[test]
fn too_large_a_request_costs_the_connection_but_not_the_session() {
    let mut lab = ensemble(Behaviour::PRESENT);
    assert!(!loses_connection(&mut lab, "create -e /mine", 0));
    for (start, most) in [("create /big ", 1_048_524), ("set /big ", 1_048_551)] {
        assert!(loses_connection(&mut lab, start, most + 1));
        assert!(!loses_connection(&mut lab, start, most));
    }
    let half = "x".repeat(600_000);
    assert!(loses_connection(
        &mut lab,
        &format!("multi 'create /a {half}' 'create /b {half}'"),
        0
    ));
    assert!(!loses_connection(&mut lab, "stat /mine", 0));
}

#[test]
fn too_large_a_response_costs_the_connection() {
    let mut lab = ensemble(Behaviour::PRESENT);
    assert!(!loses_connection(&mut lab, "create /a ", 1_048_487));
    assert!(!loses_connection(&mut lab, "get /a", 0));
    assert!(!loses_connection(&mut lab, "set /a ", 1_048_488));
    assert!(loses_connection(&mut lab, "get /a", 0));
    for child in ["create /a/1", "create /a/2"] {
        assert!(!loses_connection(&mut lab, child, 600_000));
    }
    assert!(loses_connection(&mut lab, "ls /a", 0));
}

#[test]
fn earlier_runs_have_no_limit() {
    let mut lab = ensemble(Behaviour(12));
    assert!(!loses_connection(&mut lab, "create /big ", 1_100_000));
    assert!(!loses_connection(&mut lab, "get /big", 0));
}
