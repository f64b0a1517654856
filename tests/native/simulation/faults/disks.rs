//! Slow, full and lying disks.

use glassraft_base::etcd_api::{Error, Response};
use glassraft_base::{Behaviour, HaltReason};
use glassraft_console::BlockingConsole;
use glassraft_run::NodeState;
use glassraft_tests::{Lab, get, put};
use glassraft_world::{DiskChange, DurationRange, EventKind, NodeEvent, Setup};

use super::{change_disk, events_since, others};

#[test]
fn slow_disks_of_the_followers_delay_a_commit() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let span = DurationRange {
        min_us: 700_000,
        max_us: 700_000,
    };
    for node in others(&lab, &[leader]) {
        change_disk(&mut lab, node, DiskChange::Sync(span));
        assert_eq!(
            lab.run.frame().node(node).unwrap().machine.sync_latency,
            Some(span)
        );
    }
    let start = lab.run.now();
    let id = lab.request(leader, put("a", "1"));
    assert!(lab.outcome(id).is_ok());
    let took_us = lab.run.now() - start;
    assert!((780_000..1_200_000).contains(&took_us), "{took_us} µs");
}

/// Types lines on three nodes, of which n2 leads in term 1. Each must succeed.
fn play(behaviour: Behaviour, lines: &str) {
    let setup = Setup {
        nodes: 3,
        behaviour,
        ..Setup::default()
    };
    let mut console = BlockingConsole::new(setup, 5).unwrap();
    for line in ["until leader n2 and quiet"]
        .into_iter()
        .chain(lines.split("; "))
    {
        let output = console.run_line(line).unwrap();
        assert!(
            line.ends_with('&') || output.ends_with("[exit 0]\n"),
            "{line}: {output}"
        );
    }
    assert_eq!(console.observer().first_violation(), None);
}

/// Neither further writes nor reads make it send anything. Older runs keep their leader.
#[test]
fn a_leader_with_a_stalled_disk_is_replaced_once_it_has_to_write() {
    let load =
        "etcdctl put a 1 --endpoints n2 &; etcdctl get a --endpoints n2 &; sleep 0.5; ".repeat(12);
    let stall = format!("disk n2 sync 60s; sleep 5; expect leader n2; {load}");
    play(
        Behaviour::PRESENT,
        &format!("{stall}expect role n2 follower; etcdctl put a 2 --endpoints n1"),
    );
    play(Behaviour(7), &format!("{stall}expect leader n2"));
}

#[test]
fn a_leader_stays_while_its_syncs_are_shorter_than_the_election_timeout() {
    let load = "etcdctl put a 1 --endpoints n2 &; sleep 0.3; ".repeat(30);
    play(
        Behaviour::PRESENT,
        &format!("disk n2 sync 600ms; {load}expect term = 1 on all"),
    );
}

#[test]
fn a_follower_with_a_stalled_disk_starts_no_election() {
    play(
        Behaviour::PRESENT,
        "disk n3 sync 10s; etcdctl put a 1 --endpoints n2; sleep 1; kill n1 n2; sleep 8; \
         expect role n3 follower; until role n3 candidate within 4s",
    );
}

/// The entry is committed because a majority reports it as synced. Then these nodes crash.
#[test]
fn lying_disks_can_lose_a_committed_entry() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    let lying_nodes = others(&lab, &[leader]);
    for node in &lying_nodes {
        change_disk(&mut lab, *node, DiskChange::Lies(true));
    }
    let id = lab.request(leader, put("a", "1"));
    assert!(lab.outcome(id).is_ok(), "the write is acknowledged");
    lab.until("every node to apply it", |frame| {
        frame.nodes.iter().all(|node| node.applied == 2)
    });
    for node in [leader, lying_nodes[0], lying_nodes[1]] {
        lab.crash(node);
    }
    // Messages of the old leader must be lost, because they would reveal the missing entries.
    lab.run_for(500_000);
    for node in &lying_nodes {
        let held = lab.run.view(*node).unwrap();
        assert_eq!(held.entries.len(), 1, "the later entry is lost");
        lab.restart(*node);
    }
    lab.until("one of the nodes with lying disks to lead", |frame| {
        frame
            .leader()
            .is_some_and(|new| lying_nodes.contains(&new.node))
    });
    let new = lab.leader();
    let read = lab.request(new, get("a"));
    let outcome = lab.outcome(read);
    let Ok(Response::Range(range)) = &*outcome else {
        panic!("{outcome:?}");
    };
    assert!(range.kvs.is_empty(), "an acknowledged write is lost");
}

/// The next sync also covers the entries about which the disk lied.
#[test]
fn a_disk_that_no_longer_lies_keeps_everything() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    let lying_node = lab.follower();
    change_disk(&mut lab, lying_node, DiskChange::Lies(true));
    for (value, lies) in [("1", false), ("2", true)] {
        let id = lab.request(leader, put("a", value));
        assert!(lab.outcome(id).is_ok());
        lab.run_for(500_000);
        change_disk(&mut lab, lying_node, DiskChange::Lies(lies));
    }
    lab.crash(lying_node);
    assert_eq!(lab.run.view(lying_node).unwrap().entries.len(), 3);
}

/// The leader's progress shows that the node acknowledged entries that its log no longer has. etcd
/// panics in this case.
#[test]
fn a_node_that_lost_acknowledged_entries_halts() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    let lying_node = lab.follower();
    change_disk(&mut lab, lying_node, DiskChange::Lies(true));
    let id = lab.request(leader, put("a", "1"));
    assert!(lab.outcome(id).is_ok());
    lab.run_for(500_000);
    lab.crash(lying_node);
    lab.restart(lying_node);
    let before = lab.run.trace().len();
    lab.until("the node to halt", |frame| {
        frame.node(lying_node).unwrap().state == NodeState::Down
    });
    let halted = NodeEvent::Halted {
        reason: HaltReason::LogLost,
    };
    let kinds = events_since(&lab, before);
    assert!(kinds.contains(&EventKind::Node {
        node: lying_node,
        event: halted
    }));
}

#[test]
fn a_full_disk_halts_the_node_at_its_next_write() {
    let mut lab = Lab::with_leader(3, 9);
    let leader = lab.leader();
    change_disk(&mut lab, leader, DiskChange::Full(true));
    lab.run_for(1_000_000);
    assert_eq!(lab.leader(), leader, "an idle leader does not write");
    let before = lab.run.trace().len();
    let id = lab.request(leader, put("a", "1"));
    assert_eq!(*lab.outcome(id), Err(Error::ConnectionClosed));
    let halted = NodeEvent::Halted {
        reason: HaltReason::DiskFull,
    };
    assert!(events_since(&lab, before).contains(&EventKind::Node {
        node: leader,
        event: halted
    }));
    let held = lab.run.frame().node(leader).unwrap().clone();
    assert_eq!((held.state, held.last_index()), (NodeState::Down, 1));
    assert!(held.machine.disk_full);
    change_disk(&mut lab, leader, DiskChange::Full(false));
    lab.restart(leader);
    lab.until("the old leader to catch up", |frame| {
        let commit = frame.max_commit();
        commit > 1 && frame.nodes.iter().all(|node| node.applied == commit)
    });
}
