//! Partitions and cut links.

use glassraft_base::Role;
use glassraft_base::etcd_api::Error;
use glassraft_run::Frame;
use glassraft_tests::{Lab, n, put, role};
use glassraft_world::{Action, EventKind, LinkChange, LossReason, MessageKind, NodeEvent};

use super::{change_link, count_losses, events_since, others, partition, wait_for_message};

/// The majority elects a new leader. The old leader's uncommitted entry is replaced after the
/// partition.
#[test]
fn a_leader_in_the_minority_steps_down() {
    for seed in 0..10 {
        let mut lab = Lab::with_leader(5, seed);
        let old = lab.leader();
        let other = lab.follower();
        let majority = others(&lab, &[old, other]);
        partition(&mut lab, &[&[old, other], &majority]);
        let lost = lab.request(old, put("lost", "1"));
        lab.until("the old leader to step down", |frame| {
            role(frame, old) != Some(Role::Leader)
        });
        assert_eq!(
            *lab.outcome(lost),
            Err(Error::DeadlineExceeded),
            "seed {seed}"
        );
        let cut = majority.clone();
        lab.until("a leader of the majority", |frame| {
            frame
                .leader()
                .is_some_and(|leader| cut.contains(&leader.node))
        });
        let new = lab.leader();
        let kept = lab.request(new, put("kept", "1"));
        assert!(lab.outcome(kept).is_ok(), "seed {seed}");
        lab.act(Action::Heal);
        lab.until("the committed key, and only that, on every node", |frame| {
            frame.nodes.iter().all(|node| {
                node.keyspace.contains_key(&b"kept"[..])
                    && !node.keyspace.contains_key(&b"lost"[..])
            })
        });
    }
}

#[test]
fn a_follower_that_can_only_receive_gets_every_entry() {
    let mut lab = Lab::with_leader(3, 2);
    let leader = lab.leader();
    let node = lab.follower();
    let before = lab.run.trace().len();
    change_link(&mut lab, node, leader, LinkChange::Cut(true));
    lab.run_for(5_000_000);
    assert_eq!(lab.leader(), leader);
    assert!(count_losses(&lab, before, LossReason::Cut) > 10);
    let links = &lab.run.frame().links;
    assert!(links.get(node, leader).cut && !links.get(leader, node).cut);
    let id = lab.request(leader, put("a", "1"));
    assert!(lab.outcome(id).is_ok());
    let receives = |frame: &Frame| frame.node(node).is_some_and(|node| node.applied == 2);
    lab.until("the follower to apply the entry", receives);
}

/// The other nodes have a leader, so they ignore the vote requests. When the link works again, the
/// higher term forces the leader to step down: the disruptive server of thesis §4.2.3, without
/// PreVote.
#[test]
fn a_follower_that_can_only_send_disrupts_the_leader_later() {
    let mut lab = Lab::with_leader(3, 2);
    let leader = lab.leader();
    let node = lab.follower();
    let term = lab.run.frame().leader().unwrap().term;
    for from in others(&lab, &[node]) {
        change_link(&mut lab, from, node, LinkChange::Cut(true));
    }
    lab.run_for(10_000_000);
    assert_eq!(lab.leader(), leader, "the leader does not change");
    let raised = lab.run.frame().node(node).unwrap().term;
    assert!(raised > term + 2);
    lab.act(Action::Heal);
    lab.until("the old leader to step down", |frame| {
        role(frame, leader) != Some(Role::Leader)
    });
    lab.until("every node to follow a leader of a higher term", |frame| {
        frame.leader().is_some_and(|new| {
            new.term > raised
                && frame
                    .nodes
                    .iter()
                    .all(|other| other.leader == Some(new.node))
        })
    });
}

/// The link is checked when the message arrives, so a repaired link delivers it.
#[test]
fn messages_in_flight_are_lost_when_they_arrive_at_a_cut_link() {
    for heal in [false, true] {
        let mut lab = Lab::with_leader(3, 2);
        let leader = lab.leader();
        let sent = wait_for_message(&mut lab, "a heartbeat", |packet| {
            packet.kind == MessageKind::Heartbeat && packet.from == leader
        });
        let before = lab.run.trace().len();
        change_link(&mut lab, leader, sent.packet.to, LinkChange::Cut(true));
        if heal {
            lab.act(Action::Heal);
        }
        let arrives_at = sent.arrives_at.unwrap();
        lab.run.advance(arrives_at);
        let ends: Vec<bool> = events_since(&lab, before)
            .into_iter()
            .filter_map(|kind| match kind {
                EventKind::Delivered { sent: id, .. } if id == sent.sent => Some(true),
                EventKind::Lost {
                    sent: id,
                    reason: LossReason::Cut,
                    ..
                } if id == sent.sent => Some(false),
                _ => None,
            })
            .collect();
        assert_eq!(ends, [heal]);
    }
}

#[test]
fn three_groups_of_three_nodes_have_no_leader() {
    let mut lab = Lab::with_leader(9, 3);
    let groups = [[1, 2, 3], [4, 5, 6], [7, 8, 9]].map(|group| group.map(n));
    partition(&mut lab, &[&groups[0], &groups[1], &groups[2]]);
    lab.until("the leader to step down", |frame| frame.leader().is_none());
    let term = lab.run.frame().nodes.iter().map(|node| node.term).max();
    let before = lab.run.trace().len();
    lab.run_for(20_000_000);
    assert!(lab.run.frame().leader().is_none());
    let has_leader = events_since(&lab, before).into_iter().any(|kind| {
        matches!(
            kind,
            EventKind::Node {
                event: NodeEvent::Became {
                    role: Role::Leader,
                    ..
                },
                ..
            }
        )
    });
    assert!(!has_leader, "a node became leader with three of nine votes");
    let later = lab.run.frame().nodes.iter().map(|node| node.term).max();
    assert!(later > term, "no node campaigned");
    lab.act(Action::Heal);
    lab.until("a leader", |frame| {
        let leader = frame.leader().map(|leader| leader.node);
        leader.is_some() && frame.nodes.iter().all(|node| node.leader == leader)
    });
}

/// Node 3 is in both groups, and is the only node that can reach a majority.
#[test]
fn only_a_node_in_both_groups_can_lead() {
    for seed in 0..5 {
        let mut lab = Lab::with_leader(5, seed);
        partition(&mut lab, &[&[n(1), n(2), n(3)], &[n(3), n(4), n(5)]]);
        let links = lab.run.frame().links.clone();
        let cut = links.iter().filter(|(_, _, link)| link.cut).count();
        assert_eq!(cut, 8, "two nodes on each side, both directions");
        let id = lab.request(n(3), put("a", "1"));
        lab.until("the key on n3", |frame| {
            let bridge = frame.node(n(3)).unwrap();
            bridge.keyspace.contains_key(&b"a"[..])
        });
        assert!(lab.outcome(id).is_ok(), "seed {seed}");
    }
}

#[test]
fn a_node_in_no_group_is_isolated() {
    let mut lab = Lab::with_leader(3, 4);
    let node = lab.follower();
    let rest = others(&lab, &[node]);
    partition(&mut lab, &[&rest]);
    let id = lab.request(rest[0], put("a", "1"));
    assert!(lab.outcome(id).is_ok());
    lab.run_for(1_000_000);
    assert_eq!(lab.run.frame().node(node).unwrap().applied, 1);
}
