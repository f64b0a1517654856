//! Read-only queries (§8).

use glassraft_tests::{Lab, n};

use super::lab::{SECOND, violated};
use super::story::{cluster, manual, node, order, say, tell};

fn waiting(lab: &Lab) -> usize {
    node(lab, 1)
        .raft_contents()
        .expect("it has reported")
        .queries()
        .len()
}

#[test]
fn only_the_first_read_of_a_new_leader_needs_an_entry() {
    let mut lab = cluster(3, "set read-index on");
    tell(&mut lab, 1, "stand 1 n2");
    say(&mut lab, 1, "put k 1");
    lab.crash(n(1));
    lab.run_for(5 * SECOND);
    let leader = lab.leader().number();
    for number in [2, 3] {
        assert_eq!(say(&mut lab, number, "get k"), "\"1\"");
    }
    assert_eq!(node(&lab, leader).last_index(), 2);
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_heartbeat_from_before_the_query_confirms_nothing() {
    let mut lab = manual(3, "set read-index on");
    tell(&mut lab, 1, "stand 1 n2; propose 1; replicate n2 -");
    lab.act(order(1, "replicate n2 -"));
    lab.type_line_without_waiting(n(1), "get k");
    lab.run_for(400_000);
    assert_eq!(waiting(&lab), 1);
    tell(&mut lab, 1, "replicate n2 -");
    assert_eq!(waiting(&lab), 0);
}

#[test]
fn a_confirmed_query_waits_for_a_commit_in_the_leaders_term() {
    let mut lab = manual(3, "set read-index on");
    tell(&mut lab, 1, "stand 1 n2");
    lab.type_line_without_waiting(n(1), "get k");
    tell(&mut lab, 1, "replicate n2 0");
    assert_eq!(waiting(&lab), 1);
    tell(&mut lab, 1, "replicate n2 1");
    assert_eq!(waiting(&lab), 0);
}
