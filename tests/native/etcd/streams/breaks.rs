//! Watchers during crashes, partitions, pauses and leader changes.

use glassraft_base::Behaviour;
use glassraft_base::etcd_api::{
    CompactionRequest, Request, WatchCancelRequest, WatchCreateRequest, WatchRequestUnion,
};
use glassraft_run::Run;
use glassraft_tests::{Lab, create_watch, put, trace, watch};
use glassraft_world::promises::Promise;
use glassraft_world::{Action, ProgramAction, Setup};

use super::{Client, SECOND_US, apply_everywhere, change, others, watch_from};

#[test]
fn a_watcher_receives_every_change_once_despite_a_crash() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut client = Client::open(&mut lab, node, watch("k"));
    apply_everywhere(&mut lab, leader, put("k", "1"));
    lab.crash(node);
    apply_everywhere(&mut lab, leader, put("k", "2"));
    apply_everywhere(&mut lab, leader, put("k", "3"));
    assert!(
        lab.run
            .frame()
            .streams
            .get(&client.stream)
            .unwrap()
            .is_broken
    );
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    apply_everywhere(&mut lab, leader, put("k", "4"));
    let changes = client.changes(&mut lab);
    assert_eq!(changes, ["k=1@2", "k=2@3", "k=3@4", "k=4@5"]);
    // The client library recreates the watcher and hides the second `created` response.
    assert_eq!(client.responses.iter().filter(|r| r.created).count(), 1);
    assert!(
        !lab.run
            .frame()
            .streams
            .get(&client.stream)
            .unwrap()
            .is_broken
    );
    assert_eq!(client.ended, None);
}

/// The client has received no event, so it resumes at the revision of the `created` response.
#[test]
fn a_watcher_without_events_misses_nothing_after_a_crash() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    apply_everywhere(&mut lab, leader, put("k", "before"));
    let mut client = Client::open(&mut lab, node, watch("k"));
    lab.crash(node);
    apply_everywhere(&mut lab, leader, put("k", "1"));
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    assert_eq!(client.changes(&mut lab), ["k=1@3"]);
}

#[test]
fn a_stream_to_a_stopped_node_opens_after_its_restart() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    lab.crash(node);
    let mut client = Client::open(&mut lab, node, watch("a"));
    client.send(&mut lab, WatchRequestUnion::Create(watch_from("b", 0)));
    lab.run_for(3 * SECOND_US);
    assert!(client.receive(&mut lab).is_empty());
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    apply_everywhere(&mut lab, leader, put("b", "1"));
    assert_eq!(client.changes(&mut lab), ["b=1@2"]);
    let ids: Vec<i64> = client.responses.iter().map(|r| r.watch_id).collect();
    assert_eq!(ids, [0, 1, 1]);
}

/// The restarted node assigns new IDs. The client translates them.
#[test]
fn watchers_keep_their_ids_after_a_crash() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut client = Client::open(&mut lab, node, watch("a"));
    client.send(&mut lab, WatchRequestUnion::Create(watch_from("b", 0)));
    let named = WatchCreateRequest {
        watch_id: 9,
        ..watch_from("c", 0)
    };
    client.send(&mut lab, WatchRequestUnion::Create(named));
    client.send(
        &mut lab,
        WatchRequestUnion::Cancel(WatchCancelRequest { watch_id: 0 }),
    );
    lab.crash(node);
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    for key in ["a", "b", "c"] {
        apply_everywhere(&mut lab, leader, put(key, "1"));
    }
    client.receive(&mut lab);
    let responses: Vec<_> = client
        .responses
        .iter()
        .filter(|r| !r.events.is_empty())
        .map(|r| (r.watch_id, change(&r.events[0])))
        .collect();
    assert_eq!(
        responses,
        [(1, "b=1@3".to_owned()), (9, "c=1@4".to_owned())]
    );
}

#[test]
fn a_watcher_receives_every_change_once_despite_a_leader_change() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let mut at_leader = Client::open(&mut lab, leader, watch("k"));
    let survivor = others(leader)[0];
    let mut at_follower = Client::open(&mut lab, survivor, watch("k"));
    apply_everywhere(&mut lab, survivor, put("k", "1"));
    lab.crash(leader);
    lab.until("another leader", |frame| frame.leader().is_some());
    apply_everywhere(&mut lab, survivor, put("k", "2"));
    lab.restart(leader);
    lab.run_for(10 * SECOND_US);
    apply_everywhere(&mut lab, survivor, put("k", "3"));
    let expected = ["k=1@2", "k=2@3", "k=3@4"];
    assert_eq!(at_leader.changes(&mut lab), expected);
    assert_eq!(at_follower.changes(&mut lab), expected);
}

/// The client does not require a leader, so it receives no error during the partition.
#[test]
fn a_watcher_at_an_isolated_node_receives_the_changes_later() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let rest = others(leader);
    let mut client = Client::open(&mut lab, rest[0], watch("k"));
    lab.act(Action::Partition {
        groups: vec![vec![rest[0]], vec![leader, rest[1]]],
    });
    apply_everywhere(&mut lab, leader, put("k", "1"));
    apply_everywhere(&mut lab, leader, put("k", "2"));
    lab.run_for(20 * SECOND_US);
    assert!(client.changes(&mut lab).is_empty());
    assert_eq!(client.ended, None);
    lab.act(Action::Heal);
    lab.run_for(5 * SECOND_US);
    assert_eq!(client.changes(&mut lab), ["k=1@2", "k=2@3"]);
}

#[test]
fn a_watcher_receives_changes_that_its_node_gets_in_a_snapshot() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.options.snapshot_entries = 5;
    setup.options.catch_up_entries = 0;
    let mut lab = Lab::with_setup(setup, 7);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    let rest = others(leader);
    let mut client = Client::open(&mut lab, rest[0], watch("k"));
    lab.act(Action::Partition {
        groups: vec![vec![rest[0]], vec![leader, rest[1]]],
    });
    for value in 0..12 {
        apply_everywhere(&mut lab, leader, put("k", &value.to_string()));
    }
    lab.act(Action::Heal);
    lab.run_for(10 * SECOND_US);
    let node = lab.run.frame().node(rest[0]).unwrap().clone();
    assert!(node.snapshot_index > 5, "{}", node.snapshot_index);
    let expected: Vec<String> = (0..12)
        .map(|value| format!("k={value}@{}", value + 2))
        .collect();
    assert_eq!(client.changes(&mut lab), expected);
}

#[test]
fn a_resumed_node_processes_the_stream_requests_that_it_missed() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut before = Client::open(&mut lab, node, watch("k"));
    let closed = Client::open(&mut lab, node, watch("k"));
    lab.act(Action::Pause { node });
    let mut client = Client::open(&mut lab, node, create_watch(watch_from("k", 1)));
    lab.act(Action::CloseStream {
        stream: closed.stream,
    });
    apply_everywhere(&mut lab, leader, put("k", "1"));
    assert!(client.receive(&mut lab).is_empty());
    lab.act(Action::Resume { node });
    lab.run_for(5 * SECOND_US);
    assert_eq!(client.changes(&mut lab), ["k=1@2"]);
    assert_eq!(before.changes(&mut lab), ["k=1@2"]);
}

fn pause_client(lab: &mut Lab, client: &Client, is_paused: bool) {
    lab.act(Action::Program {
        program: client.stream,
        input: ProgramAction::pause(is_paused),
    });
}

/// The first property that a run has violated.
fn violated(lab: &mut Lab) -> Option<Promise> {
    lab.console.poll(&mut lab.run);
    let violation = lab.console.observer().first_violation();
    violation.map(|(promise, _)| promise)
}

/// Up to behaviour 13, the client took the old connection's confirmation for a new one, and then confused its watchers.
#[test]
fn watchers_receive_each_change_once_after_their_client_has_slept_through_a_crash() {
    for (behaviour, changes, promise) in [
        (Behaviour::PRESENT, &["b=1@2"][..], None),
        (
            Behaviour(13),
            &["b=1@2", "b=1@2"],
            Some(Promise::ReliableWatch),
        ),
    ] {
        let setup = Setup {
            nodes: 3,
            behaviour,
            ..Setup::default()
        };
        let mut lab = Lab::with_setup(setup, 7);
        lab.run_for(5 * SECOND_US);
        let leader = lab.leader();
        let node = others(leader)[0];
        lab.act(Action::Pause { node });
        let mut client = Client::open(&mut lab, node, watch("a"));
        pause_client(&mut lab, &client, true);
        lab.act(Action::Resume { node });
        lab.crash(node);
        pause_client(&mut lab, &client, false);
        client.send(&mut lab, WatchRequestUnion::Create(watch_from("b", 0)));
        lab.restart(node);
        lab.run_for(5 * SECOND_US);
        apply_everywhere(&mut lab, leader, put("b", "1"));
        lab.crash(node);
        lab.restart(node);
        lab.run_for(5 * SECOND_US);
        assert_eq!(client.changes(&mut lab), changes);
        assert_eq!(violated(&mut lab), promise);
    }
}

#[test]
fn a_watcher_that_is_requested_during_a_pause_is_judged_by_its_own_key() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut client = Client::open(&mut lab, node, watch("a"));
    lab.act(Action::Pause { node });
    pause_client(&mut lab, &client, true);
    client.send(&mut lab, WatchRequestUnion::Create(watch_from("b", 0)));
    pause_client(&mut lab, &client, false);
    client.send(&mut lab, WatchRequestUnion::Create(watch_from("c", 0)));
    lab.act(Action::Resume { node });
    apply_everywhere(&mut lab, leader, put("b", "1"));
    apply_everywhere(&mut lab, leader, put("c", "2"));
    assert_eq!(client.changes(&mut lab), ["b=1@2", "c=2@3"]);
    assert_eq!(violated(&mut lab), None);
}

#[test]
fn a_run_with_streams_is_reproducible() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let client = Client::open(&mut lab, node, watch("k"));
    apply_everywhere(&mut lab, leader, put("k", "1"));
    lab.crash(node);
    apply_everywhere(&mut lab, leader, put("k", "2"));
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    lab.act(Action::CloseStream {
        stream: client.stream,
    });
    let until = lab.run.now();
    let mut again = Run::replay(lab.run.recording()).expect("the recording is valid");
    again.advance(until);
    assert_eq!(trace(&again), trace(&lab.run));
    assert_eq!(again.frame(), lab.run.frame());
}

#[test]
fn a_watcher_is_canceled_if_missed_changes_were_compacted() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut client = Client::open(&mut lab, node, watch("k"));
    apply_everywhere(&mut lab, leader, put("k", "1"));
    lab.crash(node);
    for value in ["2", "3", "4"] {
        apply_everywhere(&mut lab, leader, put("k", value));
    }
    apply_everywhere(&mut lab, leader, compact(4));
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    assert_eq!(client.changes(&mut lab), ["k=1@2"]);
    let last = client.responses.last().unwrap();
    assert!(last.canceled && last.compact_revision == 4 && last.watch_id == 0);
    let shown = lab.run.frame().streams.get(&client.stream).unwrap();
    assert_eq!(shown.watchers.iter().count(), 0);
}

#[test]
fn compacting_received_changes_does_not_cancel_a_watcher() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = others(leader)[0];
    let mut client = Client::open(&mut lab, node, watch("k"));
    apply_everywhere(&mut lab, leader, put("k", "1"));
    lab.crash(node);
    apply_everywhere(&mut lab, leader, put("k", "2"));
    apply_everywhere(&mut lab, leader, compact(3));
    lab.restart(node);
    lab.run_for(5 * SECOND_US);
    assert_eq!(client.changes(&mut lab), ["k=1@2", "k=2@3"]);
}

fn compact(revision: i64) -> Request {
    Request::Compaction(CompactionRequest {
        revision,
        physical: false,
    })
}
