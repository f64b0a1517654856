//! The faults in section 7 of the document, in its order, with the times that it computes.

use glassraft_base::{Behaviour, NodeId, Role};
use glassraft_tests::Lab;
use glassraft_world::promises::Promise;
use glassraft_world::{Action, DurationRange, NodeEvent, Workload};

use super::lab::{
    SECOND, assert_promises, cluster, cluster_under, contents, fail, first, followers, isolate,
    next_event, next_leader, run_line, succeed,
};

/// The longest time between two heartbeats, and so between the last one and a fault.
const HEARTBEAT: u64 = SECOND;

/// Messages and clocks take a few ms.
const TOLERANCE: u64 = SECOND / 10;

/// A server counts whole milliseconds.
const CLOCK: u64 = 1_000;

const NO_LEADER: &str = "Unexpected response code: 500 (No cluster leader)";

/// Waits until every server knows the same leader and has the same state.
fn settle(lab: &mut Lab) {
    lab.until("the servers agree", |frame| {
        let leader = frame.leader().map(|leader| leader.node);
        let mut nodes = frame.nodes.iter();
        leader.is_some() && nodes.all(|node| node.leader == leader && node.role().is_some())
    });
    lab.run_for(2 * SECOND);
}

#[test]
fn the_first_candidate_appears_5_to_15_s_after_the_last_heartbeat() {
    for seed in 1..=50 {
        let mut lab = cluster(3, seed);
        lab.run_for(seed * SECOND / 7);
        let leader = lab.leader();
        let began = lab.run.now();
        let since = next_event(&lab.run);
        lab.crash(leader);
        next_leader(&mut lab, leader);
        let is_candidate = |_: NodeId, event: &NodeEvent| {
            let role = match event {
                NodeEvent::Became { role, .. } => Some(*role),
                _ => None,
            };
            role == Some(Role::Candidate)
        };
        let at = first(&lab.run, since, is_candidate).expect("a leader was a candidate");
        let after = at - began;
        let expected = 5 * SECOND - HEARTBEAT..=15 * SECOND + TOLERANCE;
        assert!(expected.contains(&after), "seed {seed}: {after} µs");
    }
}

#[test]
fn calls_wait_7_s_for_a_leader_while_stale_reads_go_on() {
    let mut lab = cluster(3, 1);
    let leader = lab.leader();
    let [one, other] = followers(&mut lab)[..] else {
        panic!("there are two followers");
    };
    succeed(&mut lab, one, "consul kv put city Oslo");
    lab.crash(leader);
    assert_eq!(succeed(&mut lab, one, "consul kv get -stale city"), "Oslo");
    for (line, problem) in [
        ("consul kv get city", "Error querying Consul agent: "),
        ("consul kv put city Rome", "Error! Failed writing data: "),
    ] {
        let mut fresh = cluster(3, 1);
        fresh.crash(leader);
        let began = fresh.run.now();
        assert_eq!(fail(&mut fresh, one, line), format!("{problem}{NO_LEADER}"));
        let waited = fresh.run.now() - began;
        let expected = 7 * SECOND - CLOCK..7 * SECOND + TOLERANCE;
        assert!(expected.contains(&waited), "{waited} µs");
    }
    next_leader(&mut lab, leader);
    assert_eq!(succeed(&mut lab, other, "consul kv get city"), "Oslo");
    succeed(&mut lab, other, "consul kv put city Rome");
    lab.restart(leader);
    settle(&mut lab);
    assert_eq!(
        succeed(&mut lab, leader, "consul kv get -stale city"),
        "Rome"
    );
    assert_promises(&mut lab);
}

#[test]
fn a_leader_that_is_cut_off_steps_down_after_its_lease() {
    for seed in 1..=20 {
        let mut lab = cluster(3, seed);
        lab.run_for(seed * SECOND / 7);
        let leader = lab.leader();
        let other = followers(&mut lab)[0];
        succeed(&mut lab, other, "consul kv put city Oslo");
        let began = lab.run.now();
        let since = next_event(&lab.run);
        isolate(&mut lab, leader);
        let failed = fail(&mut lab, leader, "consul kv put city Rome");
        let lost = "leadership lost while committing log";
        let problem = format!("Unexpected response code: 500 ({lost})");
        assert_eq!(failed, format!("Error! Failed writing data: {problem}"));
        let steps_down = |node: NodeId, event: &NodeEvent| {
            let is_follower = matches!(
                event,
                NodeEvent::Became {
                    role: Role::Follower,
                    ..
                }
            );
            node == leader && is_follower
        };
        let after = first(&lab.run, since, steps_down).expect("it steps down") - began;
        let lease = 5 * SECOND / 2;
        let expected = lease - TOLERANCE..=lease + TOLERANCE;
        assert!(expected.contains(&after), "seed {seed}: {after} µs");

        // The side of the minority answers stale reads only.
        let stale = "curl -i 'http://127.0.0.1:PORT/v1/kv/city?stale&raw'";
        let port = 8499 + u16::from(leader.number());
        let page = succeed(&mut lab, leader, &stale.replace("PORT", &port.to_string()));
        assert!(page.contains("X-Consul-Knownleader: false"), "{page}");
        assert!(page.ends_with("Oslo"), "{page}");
        assert!(fail(&mut lab, leader, "consul kv get city").ends_with(NO_LEADER));
        assert!(fail(&mut lab, leader, "consul kv put city Rome").ends_with(NO_LEADER));

        next_leader(&mut lab, leader);
        succeed(&mut lab, other, "consul kv put size 3");
        lab.act(Action::Heal);
        settle(&mut lab);
        // The write in flight was lost in the election: the old leader alone had it.
        assert_eq!(succeed(&mut lab, leader, "consul kv get city"), "Oslo");
        assert_eq!(succeed(&mut lab, leader, "consul kv get -stale size"), "3");
        assert_promises(&mut lab);
    }
}

#[test]
fn a_leader_that_was_paused_can_give_an_old_answer_but_no_consistent_one() {
    let mut lab = cluster(3, 1);
    let leader = lab.leader();
    let other = followers(&mut lab)[0];
    succeed(&mut lab, other, "consul kv put city Oslo");
    lab.act(Action::Pause { node: leader });
    next_leader(&mut lab, leader);
    succeed(&mut lab, other, "consul kv put city Rome");
    let port = 8499 + u16::from(leader.number());
    let consistent = format!("curl 'http://127.0.0.1:{port}/v1/kv/city?consistent&raw'");
    let lines = ["consul kv get city", &consistent];
    let reads = lines.map(|line| lab.type_line_without_waiting(leader, line));
    lab.act(Action::Resume { node: leader });
    lab.run_for(SECOND);
    lab.console.poll(&mut lab.run);
    let answers = reads.map(|read| glassraft_tests::printed(&lab.entry(read)));
    assert_eq!(answers, ["Oslo", "Rome"]);
    assert_eq!(succeed(&mut lab, leader, "consul kv get city"), "Rome");
    assert_promises(&mut lab);
    let verdict = lab.console.observer().verdict(Promise::Linearizability);
    assert!(!verdict.is_held(), "{verdict:?}");
}

#[test]
fn a_new_leader_needs_two_rounds() {
    let mut spans = Vec::new();
    for seed in 1..=50 {
        let mut lab = cluster(3, seed);
        lab.run_for(seed * SECOND / 7);
        let leader = lab.leader();
        let began = lab.run.now();
        lab.crash(leader);
        next_leader(&mut lab, leader);
        spans.push(lab.run.now() - began);
    }
    spans.sort_unstable();
    // Each round takes 5 s at least, and few need a third.
    assert!(spans[0] >= 10 * SECOND - HEARTBEAT, "{spans:?}");
    assert!(spans[40] <= 25 * SECOND, "{spans:?}");
}

/// The lease runs from the fault, however the followers fall silent. In earlier runs, it ran from the last heartbeat.
#[test]
fn a_leader_outlasts_its_followers_by_its_whole_lease() {
    let lasts = |behaviour, seed: u64| {
        let mut lab = cluster_under(behaviour, 3, seed);
        lab.run_for(seed * SECOND / 7);
        let others = followers(&mut lab);
        let began = lab.run.now();
        lab.crash(others[0]);
        lab.act(Action::Pause { node: others[1] });
        lab.until("the leader steps down", |frame| frame.leader().is_none());
        (lab.run.now() - began).abs_diff(5 * SECOND / 2) <= TOLERANCE
    };
    assert!((1..=15).all(|seed| lasts(Behaviour::PRESENT, seed)));
    assert!(!(1..=15).all(|seed| lasts(Behaviour(12), seed)));
}

/// A follower that knows a leader refuses only other candidates. In earlier runs, it refused that leader as well.
#[test]
fn a_restarted_leader_that_stands_first_wins_at_once() {
    let wins = |behaviour, seed| {
        let mut lab = cluster_under(behaviour, 3, seed);
        lab.run_for(2 * SECOND);
        let old = lab.leader();
        lab.crash(old);
        lab.run_for(SECOND / 10);
        lab.restart(old);
        lab.until("a candidate", |frame| {
            frame
                .nodes
                .iter()
                .any(|node| node.role() == Some(Role::Candidate))
        });
        let stands_first = lab.run.frame().nodes[old.index()].role() == Some(Role::Candidate);
        lab.run_for(SECOND / 10);
        stands_first.then(|| {
            lab.run
                .frame()
                .leader()
                .is_some_and(|leader| leader.node == old)
        })
    };
    for (behaviour, expected) in [(Behaviour::PRESENT, true), (Behaviour(12), false)] {
        let results = Vec::from_iter((1..=30).filter_map(|seed| wins(behaviour, seed)));
        assert!(
            results.len() > 3 && results.iter().all(|won| *won == expected),
            "{results:?}"
        );
    }
}

#[test]
fn a_follower_with_a_new_disk_copies_the_log() {
    let mut lab = cluster(3, 1);
    let follower = followers(&mut lab)[0];
    let leader = lab.leader();
    succeed(&mut lab, leader, "consul kv put city Oslo");
    lab.crash(follower);
    lab.act(Action::Wipe { node: follower });
    lab.restart(follower);
    lab.run_for(3 * SECOND);
    let state = |node| &contents(&lab.run, node).state;
    assert_eq!(state(follower), state(leader));
    assert_eq!(lab.leader(), leader);
}

#[test]
fn a_follower_that_was_away_for_long_gets_a_snapshot() {
    let mut lab = cluster(3, 1);
    let follower = followers(&mut lab)[0];
    lab.crash(follower);
    // The snapshots are taken after Autopilot has removed the follower.
    lab.run_for(30 * SECOND);
    lab.act(Action::Workload {
        workload: Workload {
            clients: 100,
            read_percent: 0,
            think: DurationRange {
                min_us: 1_000,
                max_us: 2_000,
            },
            ..Workload::default()
        },
    });
    lab.until("two snapshots", |frame| {
        frame.nodes.iter().any(|node| node.first_index > 10_240)
    });
    lab.act(Action::Workload {
        workload: Workload::default(),
    });
    let since = next_event(&lab.run);
    lab.restart(follower);
    lab.run_for(5 * SECOND);
    let installs = |node: NodeId, event: &NodeEvent| {
        node == follower && matches!(event, NodeEvent::LogReset { .. })
    };
    assert!(first(&lab.run, since, installs).is_some());
    let leader = lab.leader();
    assert_eq!(
        contents(&lab.run, follower).state,
        contents(&lab.run, leader).state
    );
    let (text, _) = run_line(&mut lab, follower, "consul kv put city Oslo");
    assert_eq!(text, "Success! Data written to: city");
    assert_promises(&mut lab);
}
