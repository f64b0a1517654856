//! Actions of an administrator: wiping disks, transferring leadership, changing settings.

use glassraft_base::etcd_api::member_id;
use glassraft_base::{HaltReason, NodeId, NodeOptions, ReadMode, Role};
use glassraft_run::{Machine, NodeState};
use glassraft_tests::{Lab, add, get, n, put, remove, role};
use glassraft_world::{
    Action, ActionError, ClockChange, DiskChange, EventId, EventKind, NodeEvent, Setup,
};

/// Restarts a node that can ask no other whether it has been a member before.
fn restart_alone(lab: &mut Lab, node: NodeId) {
    lab.act(Action::Partition {
        groups: vec![vec![node]],
    });
    lab.restart(node);
    lab.act(Action::Heal);
}

#[test]
fn a_wiped_voter_can_vote_twice_in_one_term() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    // Slow enough that the second vote request is in flight for a while.
    setup.network.latency.min_us = 100_000;
    setup.network.latency.max_us = 100_000;
    setup.disk.sync.min_us = 1_000;
    setup.disk.sync.max_us = 1_000;
    let mut lab = Lab::with_setup(setup, 1);
    // n1 and n3 campaign in the same term. n2 votes for n1 and is wiped before n3's request
    // arrives.
    lab.act(Action::Campaign { node: n(1) });
    lab.run_for(50_000);
    lab.act(Action::Campaign { node: n(3) });
    lab.until("n2's vote for n1", |frame| {
        let node = frame.node(n(2)).unwrap();
        node.vote == Some(n(1))
            && frame
                .in_flight
                .by_age()
                .iter()
                .any(|flight| flight.packet.from == n(2))
    });
    lab.crash(n(2));
    lab.act(Action::Wipe { node: n(2) });
    lab.assert_frame_and_leaders("wiped");
    restart_alone(&mut lab, n(2));
    lab.until("two leaders", |frame| {
        let leads = |node| role(frame, node) == Some(Role::Leader);
        leads(n(1)) && leads(n(3))
    });
    let frame = lab.run.frame();
    assert_eq!(
        frame.node(n(1)).unwrap().term,
        frame.node(n(3)).unwrap().term
    );
}

/// The leader's progress shows that the follower acknowledged entries that its log no longer has.
/// etcd panics in this case.
#[test]
fn a_wiped_follower_halts_when_its_leader_contacts_it() {
    let mut lab = Lab::with_leader(3, 10);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.succeed(leader, put("a", "1"));
    lab.run_for(1_000_000);
    let wipe = Action::Wipe { node: follower };
    assert_eq!(
        lab.run.act(wipe.clone()),
        Err(ActionError::NotDown(follower))
    );
    lab.crash(follower);
    lab.act(wipe);
    assert_eq!(lab.run.view(follower).unwrap().entries.len(), 0);
    restart_alone(&mut lab, follower);
    lab.until("the follower to halt", |frame| {
        role(frame, follower).is_none()
    });
    let reason = HaltReason::LogLost;
    let halted = EventKind::Node {
        node: follower,
        event: NodeEvent::Halted { reason },
    };
    let stopped = {
        let mut events = lab.run.trace().since(EventId(0));
        events.any(|(_, event)| event.kind == halted)
    };
    assert!(stopped);
    lab.assert_frame_and_leaders("halted");
    // A new leader has no progress for it, and sends the whole log.
    lab.crash(leader);
    lab.restart(leader);
    restart_alone(&mut lab, follower);
    lab.until("every node to apply every entry", |frame| {
        frame.nodes.iter().all(|node| {
            node.role().is_some() && node.applied == frame.max_commit() && node.applied > 2
        })
    });
    lab.assert_frame_and_leaders("caught up");
}

#[test]
fn leadership_can_be_transferred() {
    let mut lab = Lab::with_leader(5, 11);
    let transfer = |node, to| Action::TransferLeader { node, to };
    let leader = lab.leader();
    let to = lab.follower();
    let term = lab.run.frame().leader().unwrap().term;
    assert_eq!(
        lab.run.act(transfer(to, leader)),
        Err(ActionError::NotLeader(to))
    );
    assert_eq!(
        lab.run.act(transfer(leader, n(9))),
        Err(ActionError::NotVoter(n(9)))
    );
    lab.act(transfer(leader, to));
    lab.until("the target to lead", |frame| {
        role(frame, to) == Some(Role::Leader)
    });
    assert_eq!(lab.run.frame().leader().unwrap().term, term + 1);
    lab.until("the old leader to follow", |frame| {
        role(frame, leader) == Some(Role::Follower)
    });
}

#[test]
fn a_node_can_be_made_to_campaign() {
    let mut lab = Lab::new(5, 12);
    lab.act(Action::Campaign { node: n(4) });
    assert_eq!(role(lab.run.frame(), n(4)), Some(Role::Candidate));
    lab.until("n4 to lead", |frame| {
        role(frame, n(4)) == Some(Role::Leader)
    });
}

#[test]
fn election_timeouts_can_be_set_manually() {
    for favourite in (1..=5).map(n) {
        let mut lab = Lab::new(5, 13);
        for node in (1..=5).map(n) {
            let ticks = if node == favourite { 10 } else { 19 };
            lab.act(Action::ElectionTimeout { node, ticks });
            lab.assert_frame_and_leaders("chosen");
        }
        lab.until("a leader", |frame| frame.leader().is_some());
        assert_eq!(lab.leader(), favourite);
        for ticks in [9, 20] {
            let node = n(1);
            let action = Action::ElectionTimeout { node, ticks };
            assert!(matches!(
                lab.run.act(action),
                Err(ActionError::OutOfBounds { .. })
            ));
        }
    }
}

#[test]
fn a_paused_node_refuses_administrative_actions() {
    let mut lab = Lab::with_leader(3, 11);
    let node = lab.leader();
    let to = lab.follower();
    lab.act(Action::Pause { node });
    for action in [
        Action::Pause { node },
        Action::Campaign { node },
        Action::TransferLeader { node, to },
        Action::ElectionTimeout { node, ticks: 12 },
        Action::Reconfigure {
            node,
            voters: vec![node],
            learners: Vec::new(),
        },
    ] {
        assert_eq!(lab.run.act(action), Err(ActionError::AlreadyPaused(node)));
    }
    lab.act(Action::Resume { node });
    lab.act(Action::TransferLeader { node, to });
}

#[test]
fn a_wipe_keeps_the_machine() {
    let mut lab = Lab::with_leader(3, 16);
    lab.run_for(6_000_000);
    let node = lab.follower();
    lab.crash(node);
    lab.act(Action::Disk {
        node,
        change: DiskChange::Full(true),
    });
    let change = ClockChange::Rate(7);
    lab.act(Action::Clock { node, change });
    let machine = lab.run.frame().node(node).unwrap().machine;
    lab.act(Action::Wipe { node });
    assert_eq!(lab.run.frame().node(node).unwrap().machine, machine);
    assert!(machine.disk_full && machine.clock_ppm == 7);
}

#[test]
fn a_join_replaces_the_machine() {
    let mut lab = Lab::with_leader(3, 16);
    lab.run_for(6_000_000);
    let leader = lab.leader();
    let node = lab.follower();
    lab.succeed(leader, remove(member_id(node.raft_id())));
    lab.until("the member's removal", |frame| {
        frame.node(node).unwrap().state == NodeState::Removed
    });
    lab.act(Action::Disk {
        node,
        change: DiskChange::Full(true),
    });
    lab.act(Action::Join { node });
    let machine = lab.run.frame().node(node).unwrap().machine;
    assert_eq!(machine, Machine::default());
    lab.run_for(6_000_000);
    lab.succeed(leader, add(node.number(), false));
    // If the disk were still full, the node would halt when it writes.
    lab.until("the new member to apply every entry", |frame| {
        let held = frame.node(node).unwrap();
        held.applied > 0 && held.applied == frame.max_commit()
    });
    assert!(role(lab.run.frame(), node).is_some());
}

#[test]
fn node_options_take_effect_at_the_next_start() {
    let mut lab = Lab::with_leader(3, 14);
    let node = lab.follower();
    let set = |options| Action::Options {
        node,
        options: Box::new(options),
    };
    let wrong = NodeOptions {
        read_mode: ReadMode::Lease,
        check_quorum: false,
        ..NodeOptions::default()
    };
    assert!(matches!(
        lab.run.act(set(wrong)),
        Err(ActionError::OutOfBounds { .. })
    ));
    lab.act(set(NodeOptions {
        snapshot_entries: 3,
        catch_up_entries: 0,
        read_mode: ReadMode::Lease,
        tick_us: 50_000,
        ..NodeOptions::default()
    }));
    let leader = lab.leader();
    for key in 0..10 {
        lab.succeed(leader, put(&key.to_string(), "x"));
    }
    assert_eq!(lab.run.frame().node(node).unwrap().snapshot_index, 0);
    lab.crash(node);
    lab.restart(node);
    lab.until("its first snapshot", |frame| {
        frame.node(node).unwrap().snapshot_index > 0
    });
    assert_eq!(lab.run.frame().node(leader).unwrap().snapshot_index, 0);
    lab.act(Action::TransferLeader {
        node: leader,
        to: node,
    });
    lab.until("the node to lead", |frame| {
        role(frame, node) == Some(Role::Leader)
    });
    lab.until("its first entry applied", |frame| {
        frame
            .leader()
            .is_some_and(|new| new.applied == new.last_index())
    });
    // With a lease, the leader answers a read without messages.
    let sent = lab.run.frame().messages_sent;
    let read = lab.request(node, get("1"));
    assert!(
        lab.run
            .take_result(read)
            .is_some_and(|outcome| outcome.is_ok())
    );
    assert_eq!(lab.run.frame().messages_sent, sent);
}
