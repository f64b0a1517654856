//! The safety checks with clusters that were restored from a snapshot during the run.

use glassraft_base::etcd_api::{CLUSTER_TOKEN, RestoreConfig};
use glassraft_world::promises::Promise;
use glassraft_world::{Action, EventId};
use prost::bytes::Bytes;

use super::history::{History, catalog, change, entry, node};

/// The snapshot and the members of the new cluster: nodes 1 and 2.
fn config() -> RestoreConfig {
    RestoreConfig {
        snapshot: Bytes::from(catalog(&[("a", "1")]).encode()),
        members: vec![node(1), node(2)],
        token: CLUSTER_TOKEN.to_owned(),
    }
}

fn restore(history: &mut History, number: u8) {
    history.acts(Action::Restore {
        node: node(number),
        config: Box::new(config()),
    });
}

/// Starts a node of the new cluster.
fn start_restored(history: &mut History, number: u8) -> EventId {
    history.starts(number, RestoreConfig::TERM);
    history.restores(number, 2, RestoreConfig::TERM, &catalog(&[("a", "1")]))
}

/// Nodes 1 to 3 commit three puts in term 5.
fn old_cluster() -> History {
    let mut history = History::default();
    let entries = [entry(1, 5, "a"), entry(2, 5, "b"), entry(3, 5, "c")];
    history.leads(1, 5);
    for number in 1..=3 {
        history.appends(number, &[&entries[0], &entries[1], &entries[2]]);
        history.commits(number, 3);
        history.applies(number, 1, &[change(2, "a", "1")]);
        history.applies(number, 2, &[change(3, "b", "1")]);
        history.applies(number, 3, &[change(4, "c", "1")]);
    }
    history
}

/// Nodes 1 and 2 form the new cluster. It has a leader in the same term as the old one, and a
/// different entry at the same index.
fn new_cluster(history: &mut History) {
    for number in [1, 2] {
        history.crashes(number, 5, 4, &[]);
        history.acts(Action::Wipe { node: node(number) });
        restore(history, number);
    }
    for number in [1, 2] {
        start_restored(history, number);
    }
    history.follows(1, 5);
    history.leads(2, 5);
    for number in [1, 2] {
        history.appends(number, &[&entry(3, 5, "x")]);
        history.commits(number, 3);
        history.applies(number, 3, &[change(3, "x", "1")]);
    }
}

#[test]
fn a_restored_cluster_does_not_conflict_with_the_old_one() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    history.assert_no_violation();
}

#[test]
fn the_safety_properties_apply_to_a_restored_cluster() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    let mut twice = history.clone();
    let second_leader = twice.leads(1, 5);
    twice.assert_only_violation(Promise::ElectionSafety, second_leader);
    let event = history.applies(1, 3, &[change(3, "y", "1")]);
    history.assert_violation(Promise::StateMachineSafety, event);
}

/// A second restore loses the entries that the member had acknowledged. Until it communicates with
/// the others, it counts as a separate cluster.
#[test]
fn a_member_that_is_restored_twice_violates_leader_completeness() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    history.crashes(2, 5, 4, &[]);
    history.acts(Action::Wipe { node: node(2) });
    restore(&mut history, 2);
    start_restored(&mut history, 2);
    history.assert_no_violation();
    history.delivers(1, 2);
    history.assert_no_violation();
    let event = history.leads(2, 6);
    history.assert_only_violation(Promise::LeaderCompleteness, event);
}

#[test]
fn a_cluster_can_be_restored_twice_from_the_same_snapshot() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    new_cluster(&mut history);
    history.delivers(1, 2);
    history.assert_no_violation();
}

/// The new cluster's leader lacks the entries that the old cluster committed.
#[test]
fn clusters_that_communicate_count_as_one() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    history.leads(2, 6);
    history.assert_no_violation();
    let event = history.delivers(3, 2);
    history.assert_only_violation(Promise::LeaderCompleteness, event);
}

#[test]
fn a_joined_node_belongs_to_the_cluster_that_contacts_it() {
    let mut history = old_cluster();
    new_cluster(&mut history);
    history.acts(Action::Join { node: node(4) });
    history.starts(4, 0);
    history.delivers(2, 4);
    history.restores(4, 2, 1, &catalog(&[("a", "1")]));
    history.appends(4, &[&entry(3, 5, "x")]);
    history.applies(4, 3, &[change(3, "x", "1")]);
    history.assert_no_violation();
    let event = history.leads(4, 5);
    history.assert_only_violation(Promise::ElectionSafety, event);
}
