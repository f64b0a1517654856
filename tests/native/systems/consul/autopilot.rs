//! Autopilot removes dead servers, and lets them return.

use glassraft_base::{Behaviour, Configuration, NodeId};
use glassraft_sample::sample;
use glassraft_tests::chaos::Dice;
use glassraft_tests::{Lab, n};
use glassraft_world::{Action, NodeEvent};

use super::lab::{
    SECOND, assert_promises, cluster, cluster_under, contents, fail, first, followers, isolate,
    next_event, run_line, succeed,
};

const WRITE: &str = "consul kv put city Oslo";
const PEERS: &str = "consul operator raft list-peers";

/// The row of a node in the table that a command prints at the leader.
fn row(lab: &mut Lab, line: &str, node: NodeId) -> Option<String> {
    let leader = lab.leader();
    let table = succeed(lab, leader, line);
    table
        .lines()
        .find(|row| row.starts_with(&node.to_string()))
        .map(str::to_owned)
}

fn await_voters(lab: &mut Lab, count: usize) {
    lab.until("the voters change", |frame| {
        frame
            .leader()
            .is_some_and(|leader| leader.configuration.voters.len() == count)
    });
}

fn crash_one_by_one(lab: &mut Lab) {
    for number in [5, 4, 3] {
        lab.crash(n(number));
        lab.run_for(120 * SECOND);
    }
}

/// Ends all faults, and asserts that every server becomes a voter with the same state.
fn assert_reunion(lab: &mut Lab, nodes: u8, seed: u64) {
    for node in NodeId::first(nodes) {
        for action in [Action::Resume { node }, Action::Restart { node }] {
            let _unnecessary = lab.run.act(action);
        }
    }
    lab.act(Action::Heal);
    lab.run_for(300 * SECOND);
    for node in &lab.run.frame().nodes {
        assert_eq!(
            *node.configuration,
            Configuration::of_first(nodes),
            "seed {seed}"
        );
        assert_eq!(
            contents(&lab.run, node.node).state,
            contents(&lab.run, n(1)).state,
            "seed {seed}"
        );
    }
    assert_promises(lab);
}

/// The quorum shrinks with each removal, but the last two voters need each other, and removed servers cannot stand in.
#[test]
fn two_of_five_servers_accept_writes_if_the_others_crash_one_by_one() {
    for seed in 1..=5 {
        let mut lab = cluster(5, seed);
        crash_one_by_one(&mut lab);
        succeed(&mut lab, n(1), WRITE);
        succeed(&mut lab, n(1), "expect majority");
        let peers = succeed(&mut lab, n(1), "curl -s localhost:8500/v1/status/peers");
        assert_eq!(peers, r#"["10.0.0.1:8300","10.0.0.2:8300"]"#);

        lab.crash(n(2));
        lab.run_for(10 * SECOND);
        for number in [3, 4, 5] {
            lab.restart(n(number));
        }
        lab.run_for(60 * SECOND);
        assert!(fail(&mut lab, n(1), WRITE).contains("No cluster leader"));
        succeed(&mut lab, n(1), "expect not majority");
        assert_reunion(&mut lab, 5, seed);
    }
}

/// Without a quorum, there is no leader that could remove anything.
#[test]
fn a_majority_that_crashes_at_once_is_not_removed() {
    let mut lab = cluster(5, 1);
    let leader = lab.leader();
    for node in &followers(&mut lab)[..3] {
        lab.crash(*node);
    }
    lab.run_for(120 * SECOND);
    assert!(fail(&mut lab, leader, WRITE).contains("No cluster leader"));
    assert_eq!(
        succeed(&mut lab, leader, "consul members")
            .matches("failed")
            .count(),
        3
    );
}

/// Saved runs replay without Autopilot.
#[test]
fn an_earlier_behaviour_keeps_its_dead_voters() {
    let mut lab = cluster_under(Behaviour(12), 5, 1);
    crash_one_by_one(&mut lab);
    assert!(fail(&mut lab, n(1), WRITE).contains("No cluster leader"));
}

/// The commands show the same stages as those of a real Consul 1.7.3.
#[test]
fn a_dead_server_leaves_and_returns_as_a_non_voter() {
    let mut lab = cluster(5, 1);
    let leader = lab.leader();
    let node = followers(&mut lab)[0];
    succeed(&mut lab, node, "consul services register -name=web");
    let crashed_at = lab.run.now();
    lab.crash(node);
    await_voters(&mut lab, 4);
    assert!((5 * SECOND..20 * SECOND).contains(&(lab.run.now() - crashed_at)));
    succeed(&mut lab, leader, "until quiet");
    assert!(
        row(&mut lab, "consul members", node)
            .unwrap()
            .contains("left")
    );
    assert_eq!(row(&mut lab, PEERS, node), None);
    assert_eq!(row(&mut lab, "consul catalog nodes", node), None);
    assert_eq!(
        succeed(&mut lab, leader, "consul catalog services"),
        "consul"
    );

    let restarted_at = lab.run.now();
    lab.restart(node);
    lab.run_for(2 * SECOND);
    assert!(
        row(&mut lab, "consul members", node)
            .unwrap()
            .contains("alive")
    );
    assert!(row(&mut lab, PEERS, node).unwrap().contains("false"));
    succeed(&mut lab, leader, "show --logs");
    await_voters(&mut lab, 5);
    assert!((10 * SECOND..22 * SECOND).contains(&(lab.run.now() - restarted_at)));
    assert!(row(&mut lab, PEERS, node).unwrap().contains("true"));
    lab.run_for(60 * SECOND);
    assert!(succeed(&mut lab, leader, "consul catalog services").contains("web"));
}

/// The configuration is on the disk, and a new leader does not take a server for alive that it has never heard.
#[test]
fn a_removal_outlasts_a_restart_of_the_other_servers() {
    let mut lab = cluster(5, 1);
    crash_one_by_one(&mut lab);
    for node in [n(1), n(2)] {
        lab.crash(node);
        lab.restart(node);
    }
    await_voters(&mut lab, 2);
    succeed(&mut lab, n(1), WRITE);
    assert_eq!(row(&mut lab, PEERS, n(5)), None);
}

/// A server that was cut off regards all others as failed, which must not cost them their votes when it returns.
#[test]
fn a_server_returns_from_a_pause_or_a_partition_and_displaces_no_other() {
    for seed in sample(8, 1..=40) {
        let mut lab = cluster(5, seed);
        let since = next_event(&lab.run);
        if seed % 4 == 0 {
            lab.act(Action::Pause { node: n(5) });
        } else {
            isolate(&mut lab, n(5));
        }
        await_voters(&mut lab, 4);
        lab.run_for(3 * seed * SECOND);
        assert_reunion(&mut lab, 5, seed);
        let displaces = |_, event: &NodeEvent| match event {
            NodeEvent::Configured { configuration } => {
                !NodeId::first(4).all(|node| configuration.is_voter(node))
            }
            _ => false,
        };
        assert_eq!(first(&lab.run, since, displaces), None, "seed {seed}");
    }
}

/// Faults strike while a configuration is on its way, and no acknowledged write is lost.
#[test]
fn faults_in_the_middle_of_changes_lose_nothing() {
    for seed in sample(8, 1..=100) {
        let mut lab = cluster(5, seed);
        let mut dice = Dice::new(seed);
        let mut acknowledged = Vec::new();
        for key in 0..20 {
            let any = n(u8::try_from(dice.roll(5) + 1).unwrap());
            if run_line(&mut lab, any, &format!("timeout 1 consul kv put {key} yes")).1 == 0 {
                acknowledged.push(key);
            }
            run_until_configured(&mut lab);
            lab.run_for(dice.roll(15_000));
            let faults = [
                "kill leader",
                "cut leader",
                "pause leader",
                &format!("kill {any}"),
                &format!("cut {any}"),
                "restart all",
                "restart all",
                "resume all",
                "heal",
                "heal",
            ];
            run_line(
                &mut lab,
                any,
                faults[usize::try_from(dice.roll(10)).unwrap()],
            );
        }
        assert_reunion(&mut lab, 5, seed);
        assert!(!acknowledged.is_empty());
        for key in acknowledged {
            assert_eq!(
                succeed(&mut lab, n(1), &format!("consul kv get {key}")),
                "yes"
            );
        }
    }
}

/// Runs until a server changes its configuration, or for 40 s.
fn run_until_configured(lab: &mut Lab) {
    let end = lab.run.now() + 40 * SECOND;
    let mut since = next_event(&lab.run);
    while lab.run.step_until(end).is_some()
        && first(&lab.run, since, |_, event| {
            matches!(event, NodeEvent::Configured { .. })
        })
        .is_none()
    {
        since = next_event(&lab.run);
    }
}
