//! Changes of etcd's members wait until it accepts them.

use glassraft_lessons::questions::MembershipChange::{self, Add, Promote, Remove};
use glassraft_lessons::questions::{Arrangement, Obstacle, Preparation, is_awaited};
use glassraft_run::NodeState;
use glassraft_tests::{Lab, n};

fn change(lab: &mut Lab, wanted: MembershipChange) -> Result<Option<Preparation>, Obstacle> {
    Ok(Arrangement::Members(wanted).play(&mut lab.run)?.preparation)
}

#[test]
fn changes_succeed_one_after_the_other_from_the_start_of_a_run() {
    for nodes in 1..=6 {
        let mut lab = Lab::new(nodes, 7);
        let new = n(nodes + 1);
        let first = change(&mut lab, Add(new, true)).expect("it waits");
        assert_eq!(matches!(first, Some(Preparation::Waited(_))), nodes > 1);
        for next in [Promote(new), Remove(n(1)), Add(n(1), false), Remove(new)] {
            assert_eq!(
                change(&mut lab, next).err(),
                None,
                "{nodes} nodes: {next:?}"
            );
            lab.run_for(300_000);
        }
        lab.run_for(5_000_000);
        let frame = lab.run.frame();
        let leader = frame.followed_leader().expect("all are up");
        assert_eq!(leader.configuration.voters.len(), usize::from(nodes));
        assert_eq!(frame.nodes[new.index()].state, NodeState::Removed);
    }
}

#[test]
fn a_change_that_cannot_work_says_why_and_starts_no_node() {
    let mut lab = Lab::with_leader(3, 7);
    lab.crash(n(3));
    let too_few = Obstacle::TooFewConnected {
        connected: 2,
        needed: 3,
    };
    assert_eq!(change(&mut lab, Add(n(4), false)), Err(too_few.clone()));
    assert_eq!(change(&mut lab, Remove(n(2))), Err(too_few));
    lab.crash(n(2));
    assert_eq!(change(&mut lab, Add(n(4), false)), Err(Obstacle::NoLeader));
    assert_eq!(lab.run.frame().nodes.len(), 3);
    assert_eq!(
        change(&mut Lab::new(1, 7), Remove(n(1))),
        Err(Obstacle::LastVoter)
    );
}

#[test]
fn the_lines_for_a_live_cluster_wait_too() {
    let mut lab = Lab::with_leader(3, 7);
    let lines = Arrangement::Members(Add(n(4), false)).lines(&lab.run);
    let (node, text) = lines.expect("there is a leader");
    for line in text.lines() {
        assert!(!is_awaited(lab.run.frame(), n(4)));
        assert_eq!(lab.type_line(node, line).exit, Some(0), "{line}");
    }
    assert!(is_awaited(lab.run.frame(), n(4)));
}
