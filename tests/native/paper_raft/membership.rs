//! Changes of the membership (§6).

use glassraft_base::{NodeId, Role};
use glassraft_tests::{Lab, n};

use super::lab::{SECOND, violated};
use super::story::{assert_refused, cluster, manual, node, order, say, tell};

/// A node's configuration, such as `123+345`, or `+345` if it is not joint.
fn members(lab: &Lab, number: u8) -> String {
    let digits = |nodes: &[NodeId]| -> String {
        nodes
            .iter()
            .map(|member| member.number().to_string())
            .collect()
    };
    let configuration = &node(lab, number).configuration;
    format!(
        "{}+{}",
        digits(&configuration.outgoing),
        digits(&configuration.voters)
    )
}

fn in_joint_consensus() -> Lab {
    let mut lab = manual(5, "members n1,n2,n3");
    tell(&mut lab, 1, "stand 1 n2; reconfigure n3,n4,n5");
    lab
}

#[test]
fn a_leader_needs_both_majorities_and_resigns_when_its_removal_is_committed() {
    let mut lab = in_joint_consensus();
    tell(&mut lab, 1, "replicate n2 -; replicate n4 -");
    assert_eq!((node(&lab, 1).commit, &*members(&lab, 4)), (0, "123+345"));
    assert_refused(&mut lab, 1, "reconfigure n1", "previous membership change");
    tell(&mut lab, 1, "replicate n5 -; replicate n4 -");
    assert_eq!((node(&lab, 1).commit, &*members(&lab, 1)), (1, "+345"));
    assert_eq!(node(&lab, 1).role(), Some(Role::Leader));
    tell(&mut lab, 1, "replicate n5 -");
    let old = node(&lab, 1);
    assert_eq!(
        (old.commit, old.role(), old.vote),
        (2, Some(Role::Follower), Some(n(1)))
    );
    assert_refused(&mut lab, 1, "stand 2 -", "a member");
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_configuration_survives_a_restart_but_not_a_truncation() {
    let mut lab = in_joint_consensus();
    lab.crash(n(1));
    lab.restart(n(1));
    assert_eq!(members(&lab, 1), "123+345");
    tell(&mut lab, 2, "stand 2 n3; propose 1; replicate n1 -");
    assert_eq!(members(&lab, 1), "+123");
    tell(&mut lab, 1, "stand 3 n2");
    assert_eq!(node(&lab, 1).role(), Some(Role::Leader));
}

#[test]
fn a_later_leader_finishes_the_change() {
    let mut lab = in_joint_consensus();
    tell(&mut lab, 1, "replicate n3 -");
    tell(&mut lab, 3, "stand 2 n4,n5");
    assert_eq!(node(&lab, 3).role(), Some(Role::Candidate));
    tell(&mut lab, 3, "stand 2 n2; set sending on; propose 1");
    assert_eq!((node(&lab, 3).commit, &*members(&lab, 5)), (3, "+345"));
}

#[test]
fn a_node_that_is_being_removed_can_be_the_only_one_to_win() {
    let mut lab = manual(2, "set no-op on");
    tell(&mut lab, 1, "stand 1 n2");
    assert_refused(&mut lab, 1, "remove-member n1", "own term");
    tell(&mut lab, 1, "replicate n2 -; remove-member n1");
    lab.crash(n(1));
    lab.restart(n(1));
    tell(&mut lab, 2, "stand 2 n1");
    tell(&mut lab, 1, "stand 3 -");
    assert!(
        [1, 2]
            .iter()
            .all(|each| node(&lab, *each).role() == Some(Role::Candidate))
    );
    tell(&mut lab, 1, "stand 4 n2; replicate n2 -");
    tell(&mut lab, 2, "stand 5 -");
    assert_eq!(node(&lab, 2).role(), Some(Role::Leader));
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_non_voter_catches_up_but_does_not_count() {
    let mut lab = cluster(3, "members n1,n2");
    tell(&mut lab, 1, "stand 1 n2; propose 2");
    assert_eq!(
        (node(&lab, 3).last_index(), node(&lab, 3).election_timer),
        (0, None)
    );
    lab.crash(n(2));
    tell(&mut lab, 1, "replicate n3 -; propose 1");
    assert_eq!((node(&lab, 3).last_index(), node(&lab, 1).commit), (3, 2));
    tell(&mut lab, 1, "add-member n3");
    assert_eq!(node(&lab, 1).commit, 4);
}

#[test]
fn a_removed_node_does_not_depose_the_leader() {
    let mut lab = cluster(3, "set no-op on");
    tell(&mut lab, 1, "stand 1 n2,n3; remove-member n3");
    lab.run_for(6 * SECOND);
    assert!(node(&lab, 3).term > 2);
    assert_eq!((node(&lab, 1).term, node(&lab, 2).term), (1, 1));
    // Without a majority, the leader cannot tell a removed node from one that a later leader has added.
    lab.crash(n(2));
    lab.until("n1 hears n3", |frame| frame.nodes[0].term > 1);
}

#[test]
fn a_follower_that_has_not_heard_of_a_removal_keeps_its_leader() {
    let mut lab = manual(3, "set no-op on");
    tell(
        &mut lab,
        1,
        "stand 1 n2; replicate n2 -; remove-member n3; replicate n2 1",
    );
    for (number, words) in [
        (1, "replicate n2 1"),
        (3, "timeouts 200000"),
        (1, "set timers on"),
    ] {
        lab.act(order(number, words));
    }
    lab.run_for(SECOND * 3 / 4);
    assert!(node(&lab, 3).term > 2);
    assert_eq!((node(&lab, 2).term, &*members(&lab, 2)), (1, "+123"));
}

#[test]
fn clients_get_past_the_hints_of_removed_nodes() {
    let mut lab = cluster(5, "members n1,n2,n3; set timers off");
    tell(&mut lab, 1, "stand 1 n2; reconfigure n4,n5");
    tell(&mut lab, 5, "stand 2 n4");
    for number in 1..=5 {
        assert_eq!(say(&mut lab, number, "put k 1"), "OK", "n{number}");
    }
}

#[test]
fn senseless_changes_are_refused() {
    let mut lab = manual(3, "members n1");
    tell(&mut lab, 1, "stand 1 -; propose 1");
    for (words, reason) in [
        ("remove-member n1", "at least 1"),
        ("remove-member n2", "a member"),
        ("add-member n1", "outside"),
        ("add-member n4", "no node n4"),
        ("reconfigure -", "at least 1"),
        ("reconfigure n1", "different"),
        ("reconfigure n2,n2", "only once"),
        ("members n2", "before the first election"),
    ] {
        assert_refused(&mut lab, 1, words, reason);
    }
    assert_refused(&mut lab, 2, "add-member n2", "not the leader");
}
