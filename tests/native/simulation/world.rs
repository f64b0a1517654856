//! The cluster under common faults: elections, writes, crashes and recordings.

use glassraft_base::etcd_api::{Error, Response};
use glassraft_base::{NodeId, TimerKind};
use glassraft_run::{ReplayError, Run};
use glassraft_share::{Scenario, scenario};
use glassraft_tests::chaos::{self, Dice};
use glassraft_tests::{Lab, get, n, put, trace};
use glassraft_world::{Action, ActionError, Event, EventId, EventKind, NodeEvent, Setup};

#[test]
fn every_cluster_size_elects_a_leader() {
    for nodes in [3, 5, 7, 9] {
        for seed in 0..20 {
            let mut lab = Lab::with_leader(nodes, seed);
            let leader = lab.leader();
            lab.until("every node to follow", |frame| {
                frame.nodes.iter().all(|node| node.leader == Some(leader))
            });
        }
    }
}

#[test]
fn a_put_reaches_every_node_with_the_same_revision() {
    for number in 1..=5 {
        let mut lab = Lab::with_leader(5, 11);
        let id = lab.request(n(number), put("/shelf/4", "dune"));
        let outcome = lab.outcome(id);
        assert!(matches!(&*outcome, Ok(Response::Put(_))), "{outcome:?}");
        lab.until("the key on every node", |frame| {
            frame.nodes.iter().all(|node| {
                let kv = node
                    .keyspace
                    .get(&b"/shelf/4"[..])
                    .map(|version| &version.kv);
                kv.is_some_and(|kv| {
                    (kv.create_revision, kv.mod_revision, kv.version) == (2, 2, 1)
                        && &kv.value[..] == b"dune"
                })
            })
        });
    }
}

#[test]
fn a_leader_crash_loses_no_committed_write() {
    for seed in 0..20 {
        let mut lab = Lab::with_leader(5, seed);
        let first = lab.leader();
        let term = lab.run.frame().leader().unwrap().term;
        let id = lab.request(first, put("a", "1"));
        assert!(lab.outcome(id).is_ok());
        lab.crash(first);
        lab.until("a leader of a higher term", |frame| {
            frame.leader().is_some_and(|leader| leader.term > term)
        });
        let other = lab.follower();
        let read = lab.request(other, get("a"));
        let outcome = lab.outcome(read);
        let Ok(Response::Range(range)) = &*outcome else {
            panic!("seed {seed}: {outcome:?}");
        };
        assert_eq!(&range.kvs[0].value[..], b"1", "seed {seed}");
        let write = lab.request(other, put("a", "2"));
        assert!(lab.outcome(write).is_ok(), "seed {seed}");
        lab.restart(first);
        lab.until("the old leader to catch up", |frame| {
            let commit = frame.max_commit();
            frame
                .node(first)
                .is_some_and(|node| node.applied == commit && node.revision == 3)
        });
    }
}

/// Without a quorum, writes and linearizable reads time out and serializable reads work. The write
/// is in the leader's log, so it can still be committed later.
#[test]
fn a_write_that_timed_out_without_a_quorum_can_still_commit() {
    let mut lab = Lab::with_leader(3, 5);
    let leader = lab.leader();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    for node in &others {
        lab.crash(*node);
    }
    let write = lab.request(leader, put("late", "1"));
    let read = lab.request(leader, get("late"));
    let start = lab.run.now();
    assert_eq!(*lab.outcome(write), Err(Error::DeadlineExceeded));
    assert_eq!(*lab.outcome(read), Err(Error::DeadlineExceeded));
    assert_eq!(lab.run.now() - start, 5_000_000);
    let stale = lab.type_line(leader, "etcdctl get late --consistency=s");
    assert_eq!((stale.exit, stale.output.len()), (Some(0), 0));
    for node in others {
        lab.restart(node);
    }
    lab.until("the write that timed out", |frame| {
        frame
            .nodes
            .iter()
            .all(|node| node.keyspace.contains_key(&b"late"[..]))
    });
}

/// As in etcd, a request that waits for a leader was not proposed. When its client gives up, the
/// request is dropped, and its result is not unknown.
#[test]
fn a_write_without_a_leader_is_dropped_when_its_client_gives_up() {
    let mut lab = Lab::with_leader(3, 5);
    let node = lab.follower();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|other| *other != node).collect();
    for other in &others {
        lab.crash(*other);
    }
    lab.until("the node to lose its leader", |frame| {
        frame.node(node).is_some_and(|node| node.leader.is_none())
    });
    let write = lab.request(node, put("never", "1"));
    let read = lab.request(node, get("never"));
    for id in [write, read] {
        assert_eq!(*lab.outcome(id), Err(Error::DeadlineExceeded));
    }
    let ends = lab.run.trace().since(EventId(0));
    let unknown =
        ends.filter(|(_, event)| matches!(event.kind, EventKind::Responded { unknown: true, .. }));
    assert_eq!(unknown.count(), 0);
    for other in others {
        lab.restart(other);
    }
    lab.until(
        "a leader whose first entry is applied on every node",
        |frame| {
            let leader = frame.leader().map(|leader| leader.last_index());
            frame
                .nodes
                .iter()
                .all(|other| Some(other.applied) == leader)
        },
    );
    lab.run_for(5_000_000);
    let frame = lab.run.frame();
    assert!(frame.nodes.iter().all(|other| other.keyspace.is_empty()));
}

#[test]
fn a_leader_without_a_quorum_steps_down() {
    let mut lab = Lab::with_leader(3, 4);
    let leader = lab.leader();
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.crash(node);
    }
    lab.until("the leader to step down", |frame| frame.leader().is_none());
    let became = lab.run.trace().len() - 1;
    let cause = lab
        .run
        .trace()
        .get(EventId(became))
        .and_then(Event::cause)
        .and_then(|id| lab.run.trace().get(id))
        .expect("the event has a cause");
    let event = NodeEvent::TimedOut(TimerKind::CheckQuorum);
    assert_eq!(
        cause.kind,
        EventKind::Node {
            node: leader,
            event
        }
    );
}

#[test]
fn a_recording_with_impossible_steps_is_refused() {
    let mut lab = Lab::with_leader(3, 1);
    lab.crash(n(1));
    let recording = lab.run.recording().clone();
    assert!(Run::replay(&recording).is_ok());
    let unreachable = Some(ReplayError::UnreachableAction { index: 0 });
    let mut later = recording.clone();
    later.actions[0].step += 1_000;
    assert_eq!(Run::replay(&later).err(), unreachable);
    let mut never = recording.clone();
    never.actions[0].step = u64::MAX;
    never.actions[0].at = u64::MAX;
    assert_eq!(Run::replay(&never).err(), unreachable);
    let mut elsewhere = recording;
    elsewhere.actions[0].at += 10_000_000;
    assert_eq!(Run::replay(&elsewhere).err(), unreachable);
}

/// etcd limits the time of a proposal, whatever the client's timeout is.
#[test]
fn a_member_gives_up_on_a_request_after_seven_seconds() {
    let mut lab = Lab::with_leader(3, 6);
    let leader = lab.leader();
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.crash(node);
    }
    let start = lab.run.now();
    let entry = lab.type_line(leader, "etcdctl put a b --command-timeout=20s");
    assert_eq!(entry.output[0].text, "Error: etcdserver: request timed out");
    assert_eq!(lab.run.now() - start, 7_000_000);
}

#[test]
fn a_request_to_a_stopped_node_succeeds_after_its_restart() {
    let mut lab = Lab::with_leader(5, 7);
    let node = lab.follower();
    lab.crash(node);
    let id = lab.request(node, put("a", "1"));
    lab.run_for(1_500_000);
    assert!(lab.run.take_result(id).is_none());
    lab.restart(node);
    assert!(lab.outcome(id).is_ok());
}

/// A run stores few results that nobody takes, but that is no reason to forget a request that is still open.
#[test]
fn a_request_gets_its_result_after_thousands_of_newer_ones() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = lab.follower();
    lab.crash(node);
    let oldest = lab.request(node, put("a", "1"));
    for _ in 0..2_000 {
        lab.request(leader, get("b"));
    }
    lab.run_for(1_000_000);
    lab.restart(node);
    assert!(lab.outcome(oldest).is_ok());
}

/// The result of the write is unknown, so the client does not retry it. A read is retried.
#[test]
fn a_crash_fails_pending_writes_and_retries_reads() {
    let mut lab = Lab::with_leader(5, 8);
    let node = lab.follower();
    let write = lab.request(node, put("a", "1"));
    let read = lab.request(node, get("a"));
    lab.crash(node);
    let outcome = lab.outcome(write);
    assert_eq!(*outcome, Err(Error::ConnectionClosed));
    assert!(outcome.as_ref().as_ref().unwrap_err().outcome_unknown());
    lab.restart(node);
    assert!(lab.outcome(read).is_ok());
}

#[test]
fn a_crash_loses_only_unsynced_entries() {
    let mut lab = Lab::with_leader(5, 9);
    let mut leader = lab.leader();
    let before = lab.run.frame().node(leader).unwrap().last_index();
    lab.request(leader, put("a", "1"));
    assert_eq!(
        lab.run.frame().node(leader).unwrap().last_index(),
        before + 1
    );
    assert_eq!(lab.run.frame().node(leader).unwrap().synced, before);
    lab.crash(leader);
    assert_eq!(lab.run.frame().node(leader).unwrap().last_index(), before);

    lab.restart(leader);
    lab.until("another leader", |frame| frame.leader().is_some());
    leader = lab.leader();
    lab.until("its first entry to be synced", |frame| {
        frame
            .node(leader)
            .is_some_and(|node| node.synced == node.last_index())
    });
    lab.request(leader, put("b", "1"));
    lab.until("the entry to be synced", |frame| {
        frame
            .node(leader)
            .is_some_and(|node| node.synced == node.last_index())
    });
    let last = lab.run.frame().node(leader).unwrap().last_index();
    lab.crash(leader);
    assert_eq!(lab.run.frame().node(leader).unwrap().last_index(), last);
}

/// The follower crashes at different moments while it catches up. A slow disk and small messages
/// give many moments between two syncs. The commit index on disk must never exceed the log.
#[test]
fn a_disk_never_holds_a_commit_index_beyond_the_log() {
    for after_us in (0..1_500_000).step_by(25_000) {
        let mut setup = Setup {
            nodes: 3,
            ..Setup::default()
        };
        setup.disk.sync.min_us = 100_000;
        setup.disk.sync.max_us = 150_000;
        setup.options.max_size_per_message_bytes = 1;
        let mut lab = Lab::with_setup(setup, 3);
        lab.until("a leader", |frame| frame.leader().is_some());
        let node = lab.follower();
        lab.crash(node);
        let leader = lab.leader();
        for key in 0..6 {
            lab.request(leader, put(&key.to_string(), "x"));
            lab.run_for(20_000);
        }
        lab.run_for(1_000_000);
        lab.restart(node);
        lab.run_for(after_us);
        lab.crash(node);
        let held = lab.run.view(node).expect("the node exists");
        assert!(
            held.commit <= held.entries.len() as u64,
            "crashed after {after_us} µs: commit {} of {} entries",
            held.commit,
            held.entries.len()
        );
        lab.restart(node);
        lab.until("the follower to catch up", |frame| {
            frame.node(node).is_some_and(|node| node.applied >= 7)
        });
    }
}

#[test]
fn an_impossible_action_is_refused_and_not_recorded() {
    let refused = |lab: &mut Lab, action| lab.run.act(action).unwrap_err();
    let mut lab = Lab::with_leader(3, 10);
    let none = NodeId::new(4).unwrap();
    assert_eq!(
        refused(&mut lab, Action::Crash { node: none }),
        ActionError::NoSuchNode(none)
    );
    assert_eq!(
        refused(&mut lab, Action::Restart { node: n(1) }),
        ActionError::AlreadyUp(n(1))
    );
    assert!(lab.run.recording().actions.is_empty());
    lab.crash(n(1));
    assert_eq!(
        refused(&mut lab, Action::Crash { node: n(1) }),
        ActionError::AlreadyDown(n(1))
    );
    assert_eq!(lab.run.recording().actions.len(), 1);
}

#[test]
fn an_invalid_setup_is_refused_with_the_field_name() {
    let error_of = |setup: &Setup| Run::new(setup.clone(), 0).err().unwrap();
    let mut setup = Setup {
        nodes: 16,
        ..Setup::default()
    };
    assert_eq!(
        error_of(&setup).to_string(),
        "nodes is 16, but must be 1 to 15"
    );
    setup.nodes = 5;
    setup.options.election_ticks = 1;
    assert_eq!(error_of(&setup).field, "options.election_ticks");
    setup = Setup::default();
    setup.network.latency.min_us = 9_000_000;
    assert_eq!(error_of(&setup).field, "network.latency");
}

#[test]
fn a_replayed_recording_gives_the_same_trace() {
    for seed in 0..10 {
        let mut lab = random_run(seed, 400);
        let end = lab.run.now();
        lab.run.advance(end);
        let mut file = String::new();
        let scenario = Scenario {
            title: None,
            description: None,
            recording: lab.run.recording().clone(),
        };
        scenario::write(&mut file, &scenario).unwrap();
        let read = scenario::read(&file).unwrap();
        let mut again = Run::replay(&read.recording).unwrap();
        again.advance(end);
        assert!(trace(&lab.run) == trace(&again), "seed {seed}");
    }
}

#[test]
fn a_frame_shows_the_state_of_the_nodes() {
    for seed in 0..10 {
        random_run(seed, 1_500);
    }
}

/// Frames share the state that nodes have in common. One node lags, one loses the end of its log,
/// one is wiped, and all compact their logs.
#[test]
fn state_shared_between_nodes_in_a_frame_is_right_for_each_node() {
    let mut setup = Setup::default();
    setup.options.snapshot_entries = 150;
    setup.options.catch_up_entries = 20;
    let mut lab = Lab::with_setup(setup, 3);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    let follower = lab.follower();
    let majority = lab.run.setup().nodes;
    for write in 0..800_u32 {
        match write {
            100 => lab.crash(follower),
            // It is further behind than the part of a log that frames keep per node.
            180 => lab.restart(follower),
            300 => {
                let groups = vec![vec![leader]];
                lab.act(Action::Partition { groups });
            }
            // The followers' entries replace those that the old leader wrote alone.
            420 => {
                lab.act(Action::Heal);
            }
            500 => lab.crash(leader),
            510 => {
                lab.act(Action::Wipe { node: leader });
                // It starts with an empty disk because it reaches no node that could refuse.
                let groups = vec![vec![leader]];
                lab.act(Action::Partition { groups });
                lab.restart(leader);
                lab.act(Action::Heal);
            }
            _ => {}
        }
        let node = n(u8::try_from(write % u32::from(majority)).unwrap() + 1);
        lab.request(node, put(&format!("k{}", write % 90), &write.to_string()));
        lab.run_for(20_000);
        lab.assert_frame_matches_nodes(&format!("write {write}"));
    }
    let halfway = lab.run.trace().len() / 2;
    let mut replayed = lab.run.frame_after(halfway).unwrap();
    for (_, event) in lab.run.trace().since(EventId(halfway)) {
        replayed.apply(event);
    }
    assert_eq!(replayed, *lab.run.frame());
    let shown = replayed.nodes.iter().map(|node| node.revision);
    let far = shown.filter(|revision| *revision > 300).count();
    assert!(far >= 4, "too few nodes share a long history");
}

/// A run with random actions. After every step, the frame is compared with the nodes.
fn random_run(seed: u64, steps: u64) -> Lab {
    let mut lab = Lab::with_setup(chaos::setup(), seed);
    let mut dice = Dice::new(seed);
    for step in 0..steps {
        lab.run.step();
        match dice.roll(24) {
            0 => {
                let key = dice.roll(7);
                let line = format!("etcdctl del k{key}");
                lab.type_line_without_waiting(n(1), &line);
            }
            1..=4 => {
                let action = chaos::random_action(dice.draw(), lab.run.frame());
                drop(lab.run.act(action));
            }
            _ => {}
        }
        lab.assert_frame_matches_nodes(&format!("step {step}"));
    }
    lab
}
