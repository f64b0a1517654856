//! The lines of each question do to a cluster what the question says, and the button writes what can be typed.

use glassraft_core::base::NodeId;
use glassraft_core::console::Console;
use glassraft_core::systems;
use glassraft_core::trace::{NodeState, Run};
use glassraft_core::world::{Setup, SystemKind};

use crate::model::WhatIf;
use crate::session::{SessionCommand, Store};
use crate::words::systems::{first_key, write_line};

use super::{next_book, plain, try_what_if};

/// Types lines, and lets time pass until they have ended. All must succeed.
fn submit(run: &mut Run, node: NodeId, lines: &str) {
    let mut console = Console::new();
    console.submit_text(run, node, lines);
    let limit = run.now() + 60_000_000;
    console.advance_until_idle(run, limit, || false);
    for entry in console.entries() {
        assert_eq!(entry.exit, Some(0), "{entry:?}");
    }
}

/// A cluster with *dune* at the moment at which the lines of a question have ended, and its leader before.
fn after(system: SystemKind, seed: u64, question: WhatIf) -> (Run, NodeId) {
    let mut run = Run::new(Setup::of_system(system), seed).expect("the setup is valid");
    submit(
        &mut run,
        NodeId::new(1).expect("1 is a node"),
        "until leader\nsleep 2",
    );
    let leader = run.frame().leader().expect("it was waited for").node;
    let write = write_line(system, first_key(system), "dune", true);
    submit(&mut run, leader, &format!("{write}\nsleep 2"));

    let mut copy = Run::replay(run.recording()).expect("it was recorded");
    copy.advance(run.now());
    let store = Store::still(copy);
    store.show_time(run.now());
    let Some(SessionCommand::RunLine(node, lines)) = try_what_if(&store.view(), question) else {
        panic!("{system:?}, seed {seed}: {question:?} is not possible");
    };
    submit(&mut run, node, &lines);
    (run, leader)
}

/// The number of running nodes that have a value.
fn copies(run: &Run, value: &str) -> usize {
    let key = first_key(run.setup().system_kind()).as_bytes();
    let running = run
        .frame()
        .nodes
        .iter()
        .filter(|node| node.role().is_some());
    running
        .filter(|node| node.held(key).as_deref() == Some(value.as_bytes()))
        .count()
}

fn wait(run: &mut Run) {
    run.advance(run.now() + 40_000_000);
}

#[test]
fn a_slow_leader_is_replaced() {
    for system in systems::all() {
        let (mut run, old) = after(system, 7, WhatIf::SlowLeader);
        wait(&mut run);
        let state = run.frame().node(old).map(|node| node.state);
        assert!(matches!(state, Some(NodeState::Paused(_))), "{system:?}");
        let leader = run.frame().leader().map(|node| node.node);
        assert!(leader.is_some_and(|new| new != old), "{system:?}");
    }
}

#[test]
fn all_that_restart_at_once_have_their_value_again() {
    for system in [SystemKind::Etcd, SystemKind::ZooKeeper, SystemKind::Consul] {
        let (mut run, _) = after(system, 7, WhatIf::AllRestart);
        assert!(run.frame().leader().is_none(), "{system:?}");
        wait(&mut run);
        assert_eq!(copies(&run, "dune"), run.frame().nodes.len(), "{system:?}");
    }
}

#[test]
fn after_an_ok_the_others_learn_of_the_commit_from_the_next_leader() {
    for seed in 0..10 {
        let (mut run, old) = after(SystemKind::Etcd, seed, WhatIf::DiesAfterOk);
        assert_eq!(run.frame().node(old).and_then(|node| node.role()), None);
        run.advance(run.now() + 500_000);
        assert_eq!(copies(&run, "emma"), 0, "seed {seed}");
        wait(&mut run);
        assert_eq!(copies(&run, "emma"), 4, "seed {seed}");
    }
}

#[test]
fn only_redis_loses_the_write_of_a_leader_that_dies_after_its_ok() {
    for system in systems::ALL.map(SystemKind::from) {
        let (mut run, _) = after(system, 7, WhatIf::DiesAfterOk);
        wait(&mut run);
        assert_eq!(
            copies(&run, "emma") == 0,
            system == SystemKind::Redis,
            "{system:?}"
        );
    }
}

#[test]
fn the_next_book_is_another_one() {
    assert_eq!(next_book(None), "dune");
    assert_eq!(next_book(Some(b"dune")), "emma");
    assert_eq!(next_book(Some(b"walden")), "dune");
    assert_eq!(next_book(Some(b"ubik")), "dune");
}

#[test]
fn only_plain_keys_are_typed() {
    assert_eq!(plain(b"/shelf/4"), Some("/shelf/4"));
    assert_eq!(plain(b"a b"), None);
    assert_eq!(plain(b"--x"), None);
    assert_eq!(plain(&[0xff]), None);
}
