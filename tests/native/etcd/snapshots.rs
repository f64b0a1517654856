//! Log compaction and snapshots.

use glassraft_base::NodeId;
use glassraft_run::{Frame, Run};
use glassraft_tests::chaos::XorShift;
use glassraft_tests::{Lab, n, put, trace};
use glassraft_world::{
    Action, EventId, EventKind, LossReason, MessageKind, NodeEvent, RestoredState, Setup,
};

/// A cluster with these options that has elected a leader.
fn with_snapshots(nodes: u8, seed: u64, snapshot_entries: u32, catch_up_entries: u32) -> Lab {
    let mut setup = Setup {
        nodes,
        ..Setup::default()
    };
    setup.options.snapshot_entries = snapshot_entries;
    setup.options.catch_up_entries = catch_up_entries;
    let mut lab = Lab::with_setup(setup, seed);
    lab.until("a leader, and its first entry on every node", |frame| {
        frame.leader().is_some() && frame.nodes.iter().all(|node| node.applied > 0)
    });
    lab
}

/// Puts one key after the other, and waits for each result.
fn fill(lab: &mut Lab, node: NodeId, keys: std::ops::Range<u32>) {
    for key in keys {
        let id = lab.request(node, put(&format!("k{}", key % 20), &key.to_string()));
        assert!(lab.outcome(id).is_ok(), "k{key}");
    }
}

fn all_entries_applied(frame: &Frame) -> bool {
    let commit = frame.max_commit();
    frame
        .nodes
        .iter()
        .all(|node| node.role().is_some() && node.applied == commit)
}

fn restored_at(lab: &Lab, node: NodeId) -> Vec<RestoredState> {
    let events = lab.run.trace().since(EventId(0));
    let restored = events.filter_map(|(_, event)| match &event.kind {
        EventKind::Node {
            node: at,
            event: NodeEvent::Restored(restored),
        } if *at == node => Some((**restored).clone()),
        _ => None,
    });
    restored.collect()
}

#[test]
fn a_log_is_compacted_after_snapshot_entries() {
    let mut lab = with_snapshots(3, 1, 10, 4);
    let leader = lab.leader();
    fill(&mut lab, leader, 0..9);
    lab.run_for(1_000_000);
    for node in &lab.run.frame().nodes {
        assert_eq!(
            (node.snapshot_index, node.first_index, node.last_index()),
            (0, 1, 10)
        );
    }
    fill(&mut lab, leader, 9..10);
    lab.run_for(1_000_000);
    for node in &lab.run.frame().nodes {
        // Like etcd's `triggerSnapshot`: when more than `snapshot_entries` entries were applied.
        assert_eq!(
            (node.snapshot_index, node.first_index, node.last_index()),
            (11, 8, 11)
        );
    }
    lab.assert_frame_and_leaders("after the first snapshot");
}

#[test]
fn a_follower_far_behind_receives_a_snapshot() {
    for seed in 0..5 {
        let mut lab = with_snapshots(3, seed, 10, 2);
        let leader = lab.leader();
        let follower = lab.follower();
        lab.crash(follower);
        fill(&mut lab, leader, 0..40);
        lab.restart(follower);
        lab.until("the follower to catch up", all_entries_applied);
        lab.assert_frame_and_leaders("caught up");
        let restored = restored_at(&lab, follower);
        assert_eq!(restored.len(), 1, "seed {seed}");
        let catalog = lab.run.view(leader).unwrap().catalog.cloned();
        assert_eq!(lab.run.view(follower).unwrap().catalog.cloned(), catalog);
        fill(&mut lab, leader, 40..45);
        lab.until("the new entries on every node", all_entries_applied);
        assert_eq!(restored_at(&lab, follower).len(), 1, "seed {seed}");
    }
}

/// The leader keeps `catch_up_entries` entries before the snapshot for this case.
#[test]
fn a_follower_slightly_behind_receives_entries() {
    let mut lab = with_snapshots(3, 2, 10, 30);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.crash(follower);
    fill(&mut lab, leader, 0..25);
    assert!(lab.run.frame().node(leader).unwrap().snapshot_index > 0);
    lab.restart(follower);
    lab.until("the follower to catch up", all_entries_applied);
    assert!(restored_at(&lab, follower).is_empty());
}

#[test]
fn a_restarted_node_has_its_catalog_at_once() {
    for seed in 0..5 {
        let mut lab = with_snapshots(3, seed, 10, 3);
        let leader = lab.leader();
        fill(&mut lab, leader, 0..27);
        lab.until("every node to apply every entry", all_entries_applied);
        lab.run_for(1_000_000);
        let before = lab.run.view(leader).unwrap().catalog.cloned();
        for node in (1..=3).map(n) {
            lab.crash(node);
        }
        for node in (1..=3).map(n) {
            lab.restart(node);
            let held = lab.run.view(node).unwrap();
            assert!(
                held.snapshot_index > 0 && held.first_index > 1,
                "seed {seed}, {node}"
            );
            assert_eq!(held.catalog.cloned(), before, "seed {seed}, {node}");
            assert!(restored_at(&lab, node).is_empty(), "seed {seed}, {node}");
        }
        lab.assert_frame_and_leaders("after all restarts");
        lab.until("a leader that has applied its own entry", |frame| {
            frame.leader().is_some_and(|new| {
                new.applied == new.last_index() && new.entry(new.last_index()).is_some()
            }) && all_entries_applied(frame)
        });
        for node in (1..=3).map(n) {
            assert_eq!(lab.run.view(node).unwrap().catalog.cloned(), before);
        }
    }
}

/// The leader crashes at different moments around its first snapshot.
#[test]
fn the_log_is_compacted_only_after_the_snapshot_is_synced() {
    let mut lost_a_snapshot = false;
    for after_us in (0..1_000_000).step_by(50_000) {
        let mut setup = Setup {
            nodes: 3,
            ..Setup::default()
        };
        setup.disk.sync.min_us = 200_000;
        setup.disk.sync.max_us = 250_000;
        setup.options.snapshot_entries = 5;
        setup.options.catch_up_entries = 0;
        let mut lab = Lab::with_setup(setup, 3);
        lab.until("a leader that has applied its first entry", |frame| {
            frame.leader().is_some_and(|leader| leader.applied > 0)
        });
        let leader = lab.leader();
        for key in 0..6 {
            lab.request(leader, put(&key.to_string(), "x"));
        }
        lab.run_for(after_us);
        let applied = lab.run.frame().node(leader).unwrap().applied;
        lab.crash(leader);
        lab.assert_frame_and_leaders(&format!("crashed after {after_us} µs"));
        let held = lab.run.view(leader).unwrap();
        assert!(
            held.first_index <= held.snapshot_index + 1,
            "after {after_us} µs"
        );
        assert!(held.commit >= held.snapshot_index, "after {after_us} µs");
        lost_a_snapshot |= applied > 6 && held.snapshot_index == 0;
        lab.restart(leader);
        lab.until("the old leader to catch up", all_entries_applied);
        lab.assert_frame_and_leaders("caught up");
    }
    assert!(
        lost_a_snapshot,
        "no crash happened between a snapshot and its sync"
    );
}

#[test]
fn a_crash_reverts_an_unsynced_snapshot() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.disk.sync.min_us = 300_000;
    setup.disk.sync.max_us = 300_000;
    setup.options.snapshot_entries = 5;
    setup.options.catch_up_entries = 0;
    let mut lab = Lab::with_setup(setup, 5);
    lab.until("a leader, and its first entry on every node", |frame| {
        frame.leader().is_some() && frame.nodes.iter().all(|node| node.applied > 0)
    });
    let leader = lab.leader();
    let follower = lab.follower();
    fill(&mut lab, leader, 0..3);
    lab.until("every node to apply every entry", all_entries_applied);
    lab.run_for(1_000_000);
    lab.crash(follower);
    let before = lab.run.frame().node(follower).unwrap().log.clone();
    fill(&mut lab, leader, 3..20);
    lab.restart(follower);
    lab.until("the follower to install the snapshot", |frame| {
        frame
            .node(follower)
            .is_some_and(|node| node.snapshot_index > 0)
    });
    lab.assert_frame_and_leaders("installed");
    assert_eq!(lab.run.frame().node(follower).unwrap().synced, 0);
    lab.crash(follower);
    lab.assert_frame_and_leaders("crashed");
    let node = lab.run.frame().node(follower).unwrap().clone();
    assert_eq!((node.snapshot_index, node.first_index), (0, 1));
    assert_eq!(node.log, before);
    lab.restart(follower);
    lab.until("the follower to catch up", all_entries_applied);
    lab.assert_frame_and_leaders("caught up");
}

#[test]
fn a_lost_snapshot_is_sent_again() {
    let mut lab = with_snapshots(3, 6, 10, 0);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.crash(follower);
    fill(&mut lab, leader, 0..30);
    lab.restart(follower);
    let is_snapshot = |kind: &EventKind| match kind {
        EventKind::Sent { packet, .. } => packet.kind == MessageKind::Snapshot,
        _ => false,
    };
    while !lab
        .run
        .trace()
        .since(EventId(0))
        .any(|(_, event)| is_snapshot(&event.kind))
    {
        lab.run.step();
    }
    lab.crash(follower);
    lab.run_for(200_000);
    let lost = lab.run.trace().since(EventId(0)).any(|(_, event)| {
        matches!(&event.kind, EventKind::Lost { packet, reason, .. }
            if packet.kind == MessageKind::Snapshot && *reason == LossReason::ReceiverDown)
    });
    assert!(lost, "the snapshot was not lost");
    lab.restart(follower);
    lab.until("the follower to catch up", all_entries_applied);
    assert_eq!(lab.leader(), leader);
}

#[test]
fn random_runs_with_snapshots_are_reproducible() {
    for seed in 0..6 {
        let mut lab = with_snapshots(3, seed, 7, 2);
        let mut random = XorShift::new(seed);
        for step in 0..1_500_u64 {
            lab.run.step();
            let dice = random.draw();
            let node = n(u8::try_from(dice % 3).unwrap() + 1);
            match dice / 128 % 30 {
                0 => drop(lab.run.act(Action::Crash { node })),
                1 | 2 => drop(lab.run.act(Action::Restart { node })),
                3..=9 => drop(lab.request(node, put(&format!("k{}", dice / 16 % 7), "x"))),
                _ => {}
            }
            lab.assert_frame_and_leaders(&format!("step {step}"));
        }
        let again = Run::replay(lab.run.recording()).unwrap();
        let trace = trace(&lab.run);
        assert!(
            trace.starts_with(&glassraft_tests::trace(&again)),
            "seed {seed}"
        );
        assert!(trace.contains("compacted"), "seed {seed}");
    }
}
