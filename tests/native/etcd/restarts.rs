//! What a member of etcd has after a crash, when it serves clients again, and how a lost one is replaced.

use glassraft_base::etcd_api::{CompactionRequest, Error, RangeRequest, Request, Response};
use glassraft_base::{Behaviour, NodeId, Role};
use glassraft_run::{Frame, NodeState};
use glassraft_tests::chaos::{self, Dice};
use glassraft_tests::{Lab, get, n, printed, put};
use glassraft_world::{Action, DiskChange, EventId, EventKind, MessageKind, NodeEvent, Setup};

const SECOND: u64 = 1_000_000;

/// The interval of the batches, the node's tick at which a batch is written, and the longest sync.
const LONGEST_DELAY_US: u64 = 100_000 + 100_000 + 30_000;

/// A read that the asked member answers from its own data.
fn serializable(key: &str) -> Request {
    Request::Range(RangeRequest {
        key: key.to_owned().into(),
        serializable: true,
        ..RangeRequest::default()
    })
}

fn has_dune(frame: &Frame, node: NodeId) -> bool {
    let node = frame.node(node).expect("the node exists");
    node.held(b"/shelf/4").as_deref() == Some(b"dune")
}

fn compact(revision: i64) -> Request {
    Request::Compaction(CompactionRequest {
        revision,
        physical: false,
    })
}

/// The lines of a console, typed at n1. Each has to succeed.
fn type_all(lab: &mut Lab, lines: &[&str]) {
    for line in lines {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    }
}

/// All nodes crash, and one starts again: five catalogs, and none becomes empty.
#[test]
fn no_catalog_becomes_empty_when_all_nodes_crash_and_one_restarts() {
    for seed in 0..10 {
        let mut lab = Lab::with_leader(5, seed);
        let leader = lab.leader();
        lab.succeed(leader, put("/shelf/4", "dune"));
        lab.run_for(SECOND);
        for node in (1..=5).map(n) {
            lab.crash(node);
        }
        lab.restart(n(1));
        let read = lab.request(n(1), serializable("/shelf/4"));
        let end = lab.run.now() + 10 * SECOND;
        while lab.run.now() < end && lab.run.step().is_some() {
            for node in (1..=5).map(n) {
                assert!(has_dune(lab.run.frame(), node), "seed {seed}, {node}");
            }
        }
        // No client hears that the key does not exist.
        assert_eq!(
            *lab.outcome(read),
            Err(Error::DeadlineExceeded),
            "seed {seed}"
        );
        lab.restart(n(2));
        lab.restart(n(3));
        lab.run_for(5 * SECOND);
        let response = lab.succeed(n(1), serializable("/shelf/4"));
        assert!(
            matches!(response, Response::Range(range) if range.count == 1),
            "seed {seed}"
        );
    }
}

/// After a crash, the disk has everything up to some entry, and nearly the last one. The committed entries after that
/// one are applied again, each once.
#[test]
fn a_restarted_node_applies_only_what_its_database_lacks() {
    let mut lacking = 0;
    for seed in 0..40 {
        let mut lab = Lab::with_leader(3, seed);
        let leader = lab.leader();
        let node = lab.follower();
        let mut long_ago = 0;
        let crashed_at = lab.run.now() + SECOND + seed * 7_000;
        let mut number = 0;
        while lab.run.now() < crashed_at {
            if lab.run.now() + LONGEST_DELAY_US < crashed_at {
                long_ago = lab.run.frame().node(node).expect("it runs").applied;
            }
            number += 1;
            lab.request(leader, put("k", &number.to_string()));
            lab.run_for(15_000);
        }
        let before = lab.run.frame().node(node).expect("it runs").applied;
        lab.crash(node);
        let stored = lab.run.frame().node(node).expect("it is down").applied;
        assert!(
            (long_ago..=before).contains(&stored),
            "seed {seed}: {long_ago} {stored} {before}"
        );
        lacking += u32::from(stored < before);
        let restarted = EventId(lab.run.trace().len());
        lab.restart(node);
        lab.run_for(3 * SECOND);
        let events = lab.run.trace().since(restarted);
        let applied = events.filter_map(|(_, event)| match &event.kind {
            EventKind::Node {
                node: at,
                event: NodeEvent::Applied { index, .. },
            } if *at == node => Some(*index),
            _ => None,
        });
        assert!(
            applied.eq(stored + 1..=lab.run.frame().max_commit()),
            "seed {seed}"
        );
    }
    assert!(lacking > 10, "{lacking}");
}

/// A compaction removes what older batches of the database have. After a crash, they have it all the same.
#[test]
fn a_crash_right_after_a_compaction_restores_the_catalog_before_it() {
    let mut before_compaction = 0;
    for seed in 0..40 {
        let mut lab = Lab::with_leader(3, seed);
        let leader = lab.leader();
        let node = lab.follower();
        for value in ["a", "b", "c"] {
            lab.succeed(leader, put("k", value));
        }
        lab.succeed(leader, put("other", "1"));
        lab.run_for(SECOND);
        let stored = lab.run.view(node).expect("it runs").catalog.cloned();
        for _ in 0..2 {
            let revision = lab.run.frame().node(leader).expect("it leads").revision;
            lab.request(leader, put("k", "d"));
            lab.request(leader, compact(revision));
            lab.run_for(60_000);
        }
        lab.run_for(100_000 + seed * 5_000);
        lab.crash(node);
        let kept = lab
            .run
            .view(node)
            .expect("it is down")
            .catalog
            .cloned()
            .expect("the disk has a database");
        if kept.compacted() < 0 {
            before_compaction += 1;
            let revisions = kept.history(b"k").map(|version| version.kv.mod_revision);
            assert!(revisions.take(3).eq([2, 3, 4]), "seed {seed}");
        }
        if kept.revision() == 5 {
            assert_eq!(Some(kept), stored, "seed {seed}");
        }
        lab.restart(node);
        lab.run_for(5 * SECOND);
        let catalogs = [leader, node].map(|node| lab.run.view(node).unwrap().catalog.cloned());
        assert_eq!(catalogs[0], catalogs[1], "seed {seed}");
    }
    assert!(before_compaction > 5, "{before_compaction}");
}

/// A disk that lies can lose entries of the log that the member has applied. Its database does not have them either.
#[test]
fn a_database_is_never_ahead_of_the_log() {
    for seed in 0..20 {
        let mut lab = Lab::with_leader(3, seed);
        let leader = lab.leader();
        let node = lab.follower();
        lab.succeed(leader, put("k", "durable"));
        lab.run_for(SECOND);
        lab.act(Action::Disk {
            node,
            change: DiskChange::Lies(true),
        });
        lab.succeed(leader, put("k", "lost"));
        lab.run_for(SECOND);
        if seed % 2 == 0 {
            // The next honest sync makes everything durable.
            lab.act(Action::Disk {
                node,
                change: DiskChange::Lies(false),
            });
            lab.succeed(leader, put("k", "lost"));
            lab.run_for(SECOND);
        }
        lab.crash(node);
        let frame = lab.run.frame().node(node).expect("it is down").clone();
        assert!(frame.applied <= frame.last_index(), "seed {seed}");
        let expected: &[u8] = if seed % 2 == 0 { b"lost" } else { b"durable" };
        assert_eq!(frame.held(b"k").as_deref(), Some(expected), "seed {seed}");
    }
}

/// A restarted member serves clients once it has reached the leader. One that loses its leader continues to serve.
#[test]
fn a_restarted_node_serves_clients_once_a_leader_knows_it() {
    let mut lab = Lab::with_leader(3, 4);
    let leader = lab.leader();
    lab.succeed(leader, put("/shelf/4", "dune"));
    lab.run_for(SECOND);
    let node = lab.follower();
    lab.crash(node);
    lab.act(Action::Partition {
        groups: vec![vec![node]],
    });
    lab.restart(node);
    let refused = lab.call(node, serializable("/shelf/4"));
    assert_eq!(refused, Err(Error::DeadlineExceeded));
    assert!(
        lab.run
            .frame()
            .node(node)
            .is_some_and(|node| node.is_starting)
    );
    lab.act(Action::Heal);
    lab.run_for(5 * SECOND);
    lab.succeed(node, serializable("/shelf/4"));
    lab.act(Action::Partition {
        groups: vec![vec![node]],
    });
    lab.run_for(10 * SECOND);
    lab.succeed(node, serializable("/shelf/4"));
}

/// Whatever crashes and restarts, no client hears that a key does not exist that every disk has.
#[test]
fn no_client_hears_that_an_existing_key_does_not_exist() {
    for seed in 0..30 {
        let mut lab = Lab::with_leader(3, seed);
        let leader = lab.leader();
        lab.succeed(leader, put("/shelf/4", "dune"));
        lab.run_for(SECOND);
        let mut dice = Dice::new(seed);
        let mut answers = 0;
        for _ in 0..40 {
            let node = n(u8::try_from(dice.roll(3)).expect("few") + 1);
            let state = lab.run.frame().node(node).expect("it exists").state;
            lab.act(match state {
                NodeState::Down => Action::Restart { node },
                _ => Action::Crash { node },
            });
            lab.run_for(dice.roll(2 * SECOND));
            let asked = n(u8::try_from(dice.roll(3)).expect("few") + 1);
            if let Ok(Response::Range(range)) = lab.call(asked, serializable("/shelf/4")) {
                assert_eq!(range.count, 1, "seed {seed}, {asked}");
                answers += 1;
            }
        }
        assert!(answers > 0, "seed {seed}");
    }
}

/// `member remove`, `member add` and a start with an empty disk, as etcd's documentation says.
#[test]
fn a_member_that_lost_its_disk_is_replaced() {
    for joins in [false, true] {
        let mut lab = Lab::with_leader(3, 7);
        type_all(
            &mut lab,
            &["etcdctl put /shelf/4 dune", "sleep 6", "kill n3", "wipe n3"],
        );
        let refused = lab.type_line(n(1), "restart n3");
        let text = printed(&refused);
        assert!(
            text.contains("member 9b116f88cab4dc9 has already been bootstrapped"),
            "{text}"
        );
        let start = if joins { "join n3" } else { "restart n3" };
        type_all(
            &mut lab,
            &[
                "etcdctl member remove 9b116f88cab4dc9",
                "etcdctl member add n3 --peer-urls=http://n3:2380",
                start,
                "until value /shelf/4 = dune on n3 and quiet within 10s",
                "kill n1",
                "retry 20 etcdctl put /shelf/4 emma --endpoints n2",
                "restart n1",
                "kill n3",
                "restart n3",
                "until value /shelf/4 = emma on all and quiet",
                "expect no promise is broken",
            ],
        );
        let voters = &lab.run.frame().nodes[0].configuration.voters;
        assert_eq!(**voters, [n(1), n(2), n(3)]);
    }
}

/// Where no other member can be asked, an empty disk begins a new cluster.
#[test]
fn a_cluster_that_lost_all_disks_starts_anew() {
    let mut lab = Lab::with_leader(3, 7);
    type_all(
        &mut lab,
        &[
            "etcdctl put /shelf/4 dune",
            "kill all",
            "wipe all",
            "restart n1",
            "restart n2",
            "until leader",
            "restart n3",
            "until quiet",
            "expect value /shelf/4 missing on all",
        ],
    );
}

/// Votes and requests for them have no commit index, so no candidate commits.
#[test]
fn a_candidate_commits_nothing() {
    let mut elections = 0;
    for seed in 0..20 {
        let mut lab = Lab::with_setup(chaos::setup(), seed);
        chaos::disturb(&mut lab.run, &mut Dice::new(seed), 10_000);
        let mut frame = Frame::new(lab.run.setup().nodes);
        for (_, event) in lab.run.trace().since(EventId(0)) {
            match &event.kind {
                EventKind::Sent { packet, .. }
                    if matches!(
                        packet.kind,
                        MessageKind::VoteRequest | MessageKind::VoteResponse
                    ) =>
                {
                    assert_eq!(packet.commit, 0, "seed {seed}");
                    elections += 1;
                }
                EventKind::Node {
                    node,
                    event: NodeEvent::Committed { .. },
                } => {
                    let role = frame.node(*node).and_then(|node| node.role());
                    assert_ne!(role, Some(Role::Candidate), "seed {seed}");
                }
                _ => {}
            }
            frame.apply(event);
        }
    }
    assert!(elections > 100, "{elections}");
}

/// A new leader keeps a read that comes before it has committed an entry, and answers it then. Runs of earlier versions
/// show what they showed: there, the read was dropped and came again half a second later.
#[test]
fn a_read_right_after_an_election_does_not_wait_for_a_repetition() {
    let response_us = |behaviour| {
        let setup = Setup {
            nodes: 3,
            behaviour,
            ..Setup::default()
        };
        let mut lab = Lab::with_setup(setup, 5);
        lab.until("a leader", |frame| frame.leader().is_some());
        let leader = lab.leader();
        let asked_at = lab.run.now();
        let read = lab.request(leader, get("k"));
        assert!(lab.outcome(read).is_ok());
        lab.run.now() - asked_at
    };
    let now_us = response_us(Behaviour::PRESENT);
    assert!(now_us < 500_000, "{now_us}");
    assert!(response_us(Behaviour(3)) > 500_000);
}

/// The only voter can lead as soon as its disk has its vote. In runs of earlier versions it led at once.
#[test]
fn an_only_voter_leads_when_its_disk_has_its_vote() {
    let waits = |behaviour| {
        let mut setup = Setup {
            nodes: 1,
            behaviour,
            ..Setup::default()
        };
        setup.disk.sync.min_us = 200_000;
        setup.disk.sync.max_us = 200_000;
        let mut lab = Lab::with_setup(setup, 5);
        let role = |frame: &Frame| frame.nodes[0].role();
        lab.until("an election", |frame| role(frame) != Some(Role::Follower));
        let began_at = lab.run.now();
        lab.until("a leader", |frame| role(frame) == Some(Role::Leader));
        lab.run.now() - began_at
    };
    assert_eq!(waits(Behaviour::PRESENT), 200_000);
    assert_eq!(waits(Behaviour(3)), 0);
}
