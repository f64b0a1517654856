//! What is left after servers and their sentinels were killed at once (`kill -9`), and when they serve again. The same was
//! done to Redis 7.0.15 with its default settings, and each step had the result that is expected here.

use super::lab::{Lab, node_at};

const READ_ONLY: &str = "(error) READONLY You can't write against a read only replica.";

const PORTS: [u16; 3] = [6379, 6380, 6381];

fn run(lab: &mut Lab, port: u16, line: &str) -> String {
    let port = port.to_string();
    let command = ["redis-cli", "-p", &port].into_iter();
    lab.shell(&command.chain(line.split(' ')).collect::<Vec<_>>())
}

fn kill_all(lab: &mut Lab) {
    for port in PORTS {
        lab.crash(port);
    }
}

/// A primary has saved nothing yet, and its replicas have the data of the time when they first copied it.
#[test]
fn new_keys_are_lost_if_all_servers_are_killed() {
    for first in [6379, 6380] {
        let mut lab = Lab::new(1);
        run(&mut lab, 6379, "SET city Oslo");
        lab.wait_ms(1_000);
        kill_all(&mut lab);
        lab.restart(first);
        assert_eq!(run(&mut lab, first, "GET city"), "(nil)");
        let expected = if first == 6379 { "OK" } else { READ_ONLY };
        assert_eq!(run(&mut lab, first, "SET size 3"), expected);
        lab.restart(6381);
        lab.wait_ms(8_000);
        assert_eq!(run(&mut lab, 6381, "GET city"), "(nil)");
        assert_eq!(run(&mut lab, 6381, "SET size 3"), READ_ONLY);
        // Without the old primary, the sentinels make another one after half a minute.
        lab.wait_ms(40_000);
        let writes = PORTS.map(|port| run(&mut lab, port, "SET size 3"));
        assert_eq!(writes.iter().filter(|reply| *reply == "OK").count(), 1);
    }
}

/// The replicas copy the empty data of a primary that returns before the sentinels replace it.
#[test]
fn a_primary_that_is_killed_and_returns_at_once_deletes_everything() {
    let mut lab = Lab::new(1);
    run(&mut lab, 6379, "SET city Oslo");
    lab.wait_ms(1_000);
    lab.crash(6379);
    lab.wait_ms(1_000);
    assert_eq!(run(&mut lab, 6380, "GET city"), "\"Oslo\"");
    assert_eq!(run(&mut lab, 6380, "SET city Rome"), READ_ONLY);
    lab.restart(6379);
    assert_eq!(run(&mut lab, 6379, "GET city"), "(nil)");
    assert_eq!(run(&mut lab, 6380, "GET city"), "\"Oslo\"");
    lab.wait_ms(8_000);
    assert_eq!(run(&mut lab, 6380, "GET city"), "(nil)");
}

#[test]
fn a_replica_that_is_killed_has_everything_again() {
    let mut lab = Lab::new(1);
    run(&mut lab, 6379, "SET city Oslo");
    lab.wait_ms(1_000);
    lab.crash(6380);
    run(&mut lab, 6379, "SET size 3");
    lab.wait_ms(5_000);
    lab.restart(6380);
    lab.wait_ms(300);
    assert_eq!(run(&mut lab, 6380, "GET city"), "\"Oslo\"");
    assert_eq!(run(&mut lab, 6380, "GET size"), "\"3\"");
}

#[test]
fn the_writes_that_a_server_loads_from_its_disk_count_as_applied() {
    let mut lab = Lab::new(1);
    for line in ["SET city Oslo", "SET size 3", "SAVE", "SET late 1"] {
        assert_eq!(run(&mut lab, 6379, line), "OK");
    }
    lab.crash(6379);
    lab.restart(6379);
    assert_eq!(run(&mut lab, 6379, "GET size"), "\"3\"");
    let node = lab.run.frame().node(node_at(6379)).unwrap();
    assert_eq!(
        (node.last_index(), node.commit, node.applied_index()),
        (2, 2, 2)
    );
}

/// The setting `save` is `3600 1 300 100 60 10000`.
#[test]
fn every_server_saves_after_100_changes_in_5_minutes() {
    let mut lab = Lab::new(1);
    let keys: Vec<String> = (0..100).map(|key| format!("k{key} {key}")).collect();
    run(&mut lab, 6379, &format!("MSET {}", keys.join(" ")));
    for change in 0..100 {
        run(&mut lab, 6379, &format!("SET city {change}"));
    }
    lab.wait_ms(302_000);
    run(&mut lab, 6379, "SET late 1");
    kill_all(&mut lab);
    for port in PORTS {
        lab.restart(port);
        assert_eq!(run(&mut lab, port, "GET city"), "\"99\"", "{port}");
        assert_eq!(run(&mut lab, port, "GET k1"), "\"1\"", "{port}");
        assert_eq!(run(&mut lab, port, "GET late"), "(nil)", "{port}");
    }
    lab.wait_ms(8_000);
    for port in PORTS {
        assert_eq!(run(&mut lab, port, "DBSIZE"), "(integer) 101", "{port}");
    }
}
