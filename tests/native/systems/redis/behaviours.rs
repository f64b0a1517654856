//! What Redis 7.0.15 does in corner cases and in the middle of a failover, and what runs of behaviour 12 do instead.

use glassraft_base::Behaviour;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{EventId, EventKind, ProgramEvent, Setup, SystemKind};

const EARLIER: Behaviour = Behaviour(12);

fn cluster(behaviour: Behaviour) -> Lab {
    let setup = Setup {
        behaviour,
        ..Setup::of_system(SystemKind::Redis)
    };
    let mut lab = Lab::with_setup(setup, 1);
    lab.run_for(2_000_000);
    lab
}

/// Asserts that the last line of a script prints a text, and that it does not in an earlier run.
#[track_caller]
fn check(script: &str, expected: &str) {
    for behaviour in [Behaviour::PRESENT, EARLIER] {
        let mut lab = cluster(behaviour);
        let mut output = String::new();
        for line in script.lines() {
            output = printed(&lab.type_line(n(1), line));
        }
        assert_eq!(
            output.contains(expected),
            behaviour != EARLIER,
            "seed 1, behaviour {behaviour}: {output}"
        );
    }
}

#[test]
fn the_copies_leave_before_the_answer() {
    for (behaviour, expected) in [
        (Behaviour::PRESENT, ["copy", "copy", "answer"]),
        (EARLIER, ["answer", "copy", "copy"]),
    ] {
        let mut lab = cluster(behaviour);
        let earlier = lab.run.trace().since(EventId(0)).count();
        lab.type_line(n(1), "SET city Oslo");
        let events = lab.run.trace().since(EventId(0)).skip(earlier);
        let order = events.filter_map(|(_, event)| match event.kind {
            EventKind::Sent { .. } => Some("copy"),
            EventKind::Program {
                event: ProgramEvent::Printed(_),
                ..
            } => Some("answer"),
            _ => None,
        });
        assert_eq!(Vec::from_iter(order), expected);
    }
}

#[test]
fn a_write_that_is_larger_than_the_backlog_is_replicated() {
    let value = "x".repeat(1_100_000);
    check(
        &format!("SET big {value}\nsleep 0.1\nredis-cli -p 6380 STRLEN big"),
        "1100000",
    );
}

#[test]
fn a_sentinel_reports_a_failover_that_waits_for_a_replica() {
    let script = "\
        redis-cli -p 6381 CONFIG SET replica-priority 0
        sleep 11
        pause n3
        redis-cli -p 26379 SENTINEL FAILOVER mymaster
        sleep 5
        redis-cli --raw -p 26379 SENTINEL";
    for (question, expected) in [
        ("get-master-addr-by-name", "6380"),
        ("master", "master,failover_in_progress,force_failover"),
        ("master", "failover-state\nreconf_slaves\nlast-ping-sent"),
    ] {
        check(&format!("{script} {question} mymaster"), expected);
    }
}

#[test]
fn a_replica_reports_its_broken_link() {
    check(
        "kill n1\nsleep 6.5\nredis-cli -p 6380 INFO",
        "down_since_seconds:6",
    );
    check(
        "kill all\nrestart n2\nredis-cli -p 6380 INFO",
        "down_since_seconds:-1",
    );
    check("kill n1\nsleep 1\nredis-cli -p 6380 ROLE", "(integer) -1");
}

#[test]
fn a_demoted_primary_ends_a_wait() {
    for behaviour in [Behaviour::PRESENT, EARLIER] {
        let mut lab = cluster(behaviour);
        let wait = lab.type_line_without_waiting(n(1), "redis-cli WAIT 5 0 &");
        lab.type_line(n(1), "REPLICAOF 127.0.0.1 6380");
        assert_eq!(
            printed(&lab.entry(wait)).contains("UNBLOCKED"),
            behaviour != EARLIER
        );
    }
}

#[test]
fn settings_have_other_spellings_and_special_values() {
    check("CONFIG GET min-*", "min-slaves-to-write");
    check("CONFIG GET maxmemory", "the simulation lacks");
    check("CONFIG SET appendonly YES", "OK");
    check(
        "CONFIG SET min-replicas-to-write 3 min-replicas-max-lag 0\nSET a 1",
        "OK",
    );
    check(
        "CONFIG SET min-replicas-to-write 1\nINFO",
        "min_slaves_good_slaves:2",
    );
    check("WAIT -1 0", "(integer) 2");
    check("redis-cli -p 26379 SENTINEL SET mymaster QUORUM 1", "OK");
    check("REPLICAOF localhost 6380\nROLE", "slave");
    check("REPLICAOF far 6380", "far:6380");
    check(
        "redis-cli -p 6380 SLAVEOF 127.0.0.1 6379",
        "OK Already connected",
    );
}

/// Replicas acknowledge once a second, so their lag is often slightly above a second.
#[test]
fn healthy_replicas_meet_a_maximum_lag_of_one_second() {
    let mut lab = cluster(Behaviour::PRESENT);
    lab.type_line(
        n(1),
        "CONFIG SET min-replicas-to-write 2 min-replicas-max-lag 1",
    );
    for _ in 0..1_000 {
        lab.run_for(3_000);
        assert_eq!(printed(&lab.type_line(n(1), "SET a 1")), "OK");
    }
}

#[test]
fn a_move_within_one_key_keeps_its_expiry_on_the_replicas() {
    for (create, command) in [("RPUSH k a", "RPOPLPUSH k k"), ("SADD k a", "SMOVE k k a")] {
        check(
            &format!("{create}\nEXPIRE k 100\n{command}\nsleep 1\nredis-cli -p 6380 TTL k"),
            "99",
        );
    }
    check("SET k a\nWATCH k\nRENAME k k\nMULTI\nPING\nEXEC", "PONG");
}

#[test]
fn localhost_counts_as_a_new_address_of_the_primary() {
    let entry = cluster(Behaviour::PRESENT).type_line(n(2), "REPLICAOF localhost 6379");
    assert_eq!(printed(&entry), "OK");
}
