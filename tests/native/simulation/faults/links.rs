//! Links that lose, duplicate, reorder and delay messages.

use glassraft_tests::{Lab, n, put};
use glassraft_world::{
    Action, EventId, EventKind, Latency, LatencyShape, LinkChange, LossReason, MessageFault,
    MessageKind, Setup,
};

use super::{
    change_all_links, change_link, change_message, count_losses, events_since, others,
    wait_for_message,
};

#[test]
fn writes_succeed_despite_message_loss() {
    let mut setup = Setup::default();
    setup.network.loss_ppm = 100_000;
    for seed in 0..5 {
        let mut lab = Lab::with_setup(setup.clone(), seed);
        lab.until("a leader", |frame| frame.leader().is_some());
        let before = lab.run.trace().len();
        let mut done = 0;
        for key in 0..10 {
            let node = n(key % 5 + 1);
            let id = lab.request(node, put(&key.to_string(), "x"));
            done += u32::from(lab.outcome(id).is_ok());
        }
        assert!(done >= 5, "seed {seed}: {done} of 10");
        assert!(
            count_losses(&lab, before, LossReason::Chance) > 20,
            "seed {seed}"
        );
        change_all_links(&mut lab, LinkChange::Loss(0));
        let healed = lab.run.trace().len();
        lab.until("the same revision on every node", |frame| {
            let first = frame.nodes[0].revision;
            first > i64::from(done) && frame.nodes.iter().all(|node| node.revision == first)
        });
        lab.run_for(1_000_000);
        let late = count_losses(&lab, healed, LossReason::Chance);
        assert!(
            late < 20,
            "seed {seed}: only messages in flight can still be lost"
        );
    }
}

#[test]
fn a_randomly_lost_message_disappears_halfway() {
    let mut lab = Lab::with_leader(3, 1);
    change_all_links(&mut lab, LinkChange::Loss(1_000_000));
    lab.run_for(2_000_000);
    let loss = lab.run.frame().lost_messages.back().copied().unwrap();
    assert_eq!(loss.reason, LossReason::Chance);
    let arrives_at = loss.arrives_at.unwrap();
    assert!(loss.sent_at < loss.at && loss.at < arrives_at);
    assert!((loss.progress - 0.5).abs() < 0.001);
}

#[test]
fn duplicate_messages_are_applied_once() {
    let mut setup = Setup::default();
    setup.network.duplicate_ppm = 1_000_000;
    let mut lab = Lab::with_setup(setup, 5);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    for key in 0..10 {
        let id = lab.request(leader, put("a", &key.to_string()));
        assert!(lab.outcome(id).is_ok());
    }
    let sent = events_since(&lab, 0)
        .into_iter()
        .filter(|kind| matches!(kind, EventKind::Sent { .. }))
        .count();
    let copies = lab.run.trace().since(EventId(0)).filter(|(_, event)| {
        let cause = event.cause().and_then(|id| lab.run.trace().get(id));
        matches!(event.kind, EventKind::Sent { .. })
            && cause.is_some_and(|cause| matches!(cause.kind, EventKind::Sent { .. }))
    });
    assert_eq!(copies.count() * 2, sent, "every message has a copy");
    let frame = lab.run.frame();
    assert_eq!(
        frame.leader().unwrap().revision,
        11,
        "exactly ten writes were applied"
    );
}

/// Raft does not recognize duplicate proposals (thesis §6.3). etcd relies on TCP, which does not
/// duplicate messages.
#[test]
fn a_forwarded_proposal_takes_effect_once_whichever_copy_arrives() {
    use MessageFault::{Delay, Deliver, Drop, Duplicate, Hold};
    for fate in [Duplicate, Drop, Deliver, Hold, Delay(500_000)] {
        for is_paused in [false, true] {
            let mut lab = Lab::with_leader(3, 5);
            let node = lab.leader();
            let follower = lab.follower();
            let id = lab.request(follower, put("a", "1"));
            let proposal = wait_for_message(&mut lab, "the proposal", |packet| {
                packet.kind == MessageKind::Proposal
            });
            if is_paused {
                lab.act(Action::Pause { node });
            }
            change_message(&mut lab, proposal.sent, Duplicate);
            change_message(&mut lab, proposal.sent, fate);
            lab.run_for(200_000);
            lab.type_line(n(1), &format!("resume {node}"));
            assert!(lab.outcome(id).is_ok(), "{fate:?}");
            lab.run_for(1_000_000);
            assert!(
                lab.run
                    .frame()
                    .nodes
                    .iter()
                    .all(|other| other.revision == 2),
                "{fate:?}"
            );
        }
    }
}

#[test]
fn writes_succeed_despite_reordering() {
    let mut setup = Setup::default();
    setup.network.reorder_ppm = 500_000;
    setup.network.latency = Latency {
        min_us: 1_000,
        max_us: 300_000,
        shape: LatencyShape::LongTail,
    };
    for seed in 0..5 {
        let mut lab = Lab::with_setup(setup.clone(), seed);
        lab.until("a leader", |frame| frame.leader().is_some());
        let ids: Vec<_> = (0..30)
            .map(|key| {
                lab.run_for(15_000);
                lab.request(n(key % 5 + 1), put("a", &key.to_string()))
            })
            .collect();
        for id in ids {
            assert!(lab.outcome(id).is_ok(), "seed {seed}");
        }
        assert!(
            count_reordered(&lab) > 10,
            "seed {seed}: no message was reordered"
        );
        lab.until("the same log on every node", |frame| {
            let first = &frame.nodes[0].log;
            frame
                .nodes
                .iter()
                .all(|node| node.log == *first && node.revision == 31)
        });
    }
}

/// The number of messages that arrived before an earlier one of the same link.
fn count_reordered(lab: &Lab) -> usize {
    let mut newest = std::collections::BTreeMap::new();
    let mut count = 0;
    for kind in events_since(lab, 0) {
        if let EventKind::Delivered { sent, packet, .. } = kind {
            let last = newest.entry((packet.from, packet.to)).or_insert(sent);
            count += usize::from(sent < *last);
            *last = sent.max(*last);
        }
    }
    count
}

#[test]
fn a_link_without_reordering_keeps_the_order_of_messages() {
    for shape in [
        LatencyShape::Even,
        LatencyShape::Bell,
        LatencyShape::LongTail,
    ] {
        let mut setup = Setup::default();
        setup.network.latency = Latency {
            min_us: 1_000,
            max_us: 300_000,
            shape,
        };
        setup.network.bandwidth_bytes_per_s = 1_000_000;
        let mut lab = Lab::with_setup(setup, 8);
        lab.run_for(10_000_000);
        assert!(lab.run.frame().messages_sent > 500);
        assert_eq!(count_reordered(&lab), 0, "{shape:?}");
    }
}

#[test]
fn latency_shapes_have_the_expected_percentiles() {
    let percentiles = |shape| {
        let mut setup = Setup::default();
        setup.network.latency = Latency {
            min_us: 10_000,
            max_us: 110_000,
            shape,
        };
        setup.network.reorder_ppm = 1_000_000;
        let mut lab = Lab::with_setup(setup, 8);
        lab.run_for(20_000_000);
        let mut latencies: Vec<u64> = lab
            .run
            .trace()
            .since(EventId(0))
            .filter_map(|(_, event)| match event.kind {
                EventKind::Sent { arrives_at, .. } => Some(arrives_at - event.at - 10_000),
                _ => None,
            })
            .collect();
        latencies.sort_unstable();
        let count = latencies.len();
        assert!(count > 1_000 && latencies[count - 1] <= 100_000);
        [
            latencies[count / 10],
            latencies[count / 2],
            latencies[count * 99 / 100],
        ]
    };
    let [even, bell, tail] = [
        LatencyShape::Even,
        LatencyShape::Bell,
        LatencyShape::LongTail,
    ]
    .map(percentiles);
    assert!(even[0] < 15_000 && (45_000..55_000).contains(&even[1]) && even[2] > 95_000);
    assert!(bell[0] > 20_000 && (45_000..55_000).contains(&bell[1]) && bell[2] < 95_000);
    assert!(tail[0] < 2_000 && tail[1] < 12_000 && tail[2] > 40_000);
}

#[test]
fn a_low_bandwidth_delays_large_messages() {
    let mut lab = Lab::with_leader(3, 6);
    let leader = lab.leader();
    let value = "x".repeat(100_000);
    let slow = others(&lab, &[leader])[0];
    change_link(&mut lab, leader, slow, LinkChange::Bandwidth(50_000));
    let id = lab.request(leader, put("a", &value));
    let append = wait_for_message(&mut lab, "the append", |packet| {
        packet.to == slow && packet.entries == 1
    });
    let took_us = append.arrives_at.unwrap() - append.sent_at;
    assert!((2_040_000..2_200_000).contains(&took_us), "{took_us} µs");
    assert!(
        lab.outcome(id).is_ok(),
        "the leader and the other follower are a majority"
    );
}

#[test]
fn a_link_with_a_full_buffer_drops_messages() {
    let mut lab = Lab::with_leader(3, 6);
    let leader = lab.leader();
    let slow = others(&lab, &[leader])[0];
    change_link(&mut lab, leader, slow, LinkChange::Bandwidth(1_000));
    let value = "x".repeat(1_000_000);
    for key in 0..20 {
        if key == 15 {
            assert_eq!(count_losses(&lab, 0, LossReason::NetworkFull), 0);
        }
        let id = lab.request(leader, put(&key.to_string(), &value));
        assert!(
            lab.outcome(id).is_ok(),
            "the leader and the other follower are a majority"
        );
    }
    assert!(count_losses(&lab, 0, LossReason::NetworkFull) > 0);
}
