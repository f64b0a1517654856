//! What the menu of a selected node says about its state.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_world::SystemKind;

use crate::session::Store;
use crate::ui::cluster::menu::node_facts;

use super::alternatives::at_rest;

fn facts(store: &Store, node: NodeId) -> BTreeMap<&'static str, String> {
    BTreeMap::from_iter(node_facts(&store.view(), node))
}

#[test]
fn the_state_of_a_node_is_what_it_knows_itself() {
    let store = at_rest(SystemKind::Etcd, 3, 7);
    let leader = store.view().frame.leader().expect("it is at rest").node;
    let follower = NodeId::first(3).find(|node| *node != leader).unwrap();
    let committed = store.view().frame.max_commit();
    let up_to = |index: u64| format!("up to entry {index}");
    store.type_still(leader, &format!("partition {leader} | rest"));
    store.type_still(leader, "etcdctl put k v");

    let of_leader = facts(&store, leader);
    assert_eq!(of_leader["Log"], up_to(committed + 1));
    for name in ["On disk", "Committed", "Applied"] {
        assert_eq!(of_leader[name], up_to(committed), "{name}");
    }
    assert_eq!(of_leader["Voted for"], leader.to_string());
    assert!(!of_leader.contains_key("Election timer"));

    let of_follower = facts(&store, follower);
    assert_eq!(of_follower["Known leader"], leader.to_string());
    assert_eq!(of_follower["Log"], up_to(committed));
    assert!(of_follower["Election timer"].ends_with("left"));

    store.type_still(leader, &format!("kill {follower}"));
    let names = Vec::from_iter(facts(&store, follower).into_keys());
    assert_eq!(names, ["Log", "Voted for"]);
}

#[test]
fn a_system_without_raft_has_none_of_its_variables() {
    for system in [SystemKind::Redis, SystemKind::ZooKeeper] {
        let store = at_rest(system, 3, 7);
        assert!(NodeId::first(3).all(|node| facts(&store, node).is_empty()));
    }
}
