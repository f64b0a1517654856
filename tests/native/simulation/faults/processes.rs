//! Paused processes, and clocks with a wrong rate or time.

use glassraft_base::etcd_api::Error;
use glassraft_base::{Role, TimerKind};
use glassraft_run::NodeState;
use glassraft_tests::{Lab, get, put, role};
use glassraft_world::{
    Action, ActionError, ClockChange, EventId, EventKind, LinkChange, LossReason, MessageFault,
    MessageKind, NodeEvent,
};

use super::{change_link, count_losses, events_since, others, partition, wait_for_message};

/// The resumed leader steps down at the first message of the new term.
#[test]
fn a_paused_leader_is_replaced() {
    for seed in 0..10 {
        let mut lab = Lab::with_leader(5, seed);
        let old = lab.leader();
        lab.act(Action::Pause { node: old });
        let paused = NodeState::Paused(Role::Leader);
        assert_eq!(lab.run.frame().node(old).unwrap().state, paused);
        let at_pause = lab.run.trace().len();
        lab.until("another leader", |frame| {
            frame.leader().is_some_and(|leader| leader.node != old)
        });
        lab.run_for(1_000_000);
        let events = lab
            .run
            .trace()
            .since(EventId(at_pause))
            .filter(|(_, event)| match &event.kind {
                EventKind::Node { node, .. } => *node == old,
                EventKind::Delivered { packet, .. } => packet.to == old,
                EventKind::Sent { packet, .. } => packet.from == old,
                _ => false,
            });
        assert_eq!(events.count(), 0, "seed {seed}: the paused node was active");
        let resumed = lab.run.trace().len();
        lab.act(Action::Resume { node: old });
        assert_eq!(
            role(lab.run.frame(), old),
            Some(Role::Follower),
            "seed {seed}"
        );
        let first = lab.run.trace().get(EventId(resumed + 1)).unwrap();
        assert_eq!(first.cause(), Some(EventId(resumed)), "seed {seed}");
        let spans = &lab.run.timeline().spans[old.index()];
        assert!(
            spans
                .iter()
                .any(|span| span.state == NodeState::Paused(Role::Leader))
        );
    }
}

/// All missed ticks count as one, so the follower does not campaign immediately. The delayed
/// messages arrive in their original order.
#[test]
fn a_resumed_follower_gets_one_tick_and_its_messages() {
    let mut lab = Lab::with_leader(3, 11);
    let node = lab.follower();
    let leader = lab.leader();
    change_link(&mut lab, leader, node, LinkChange::Cut(true));
    lab.act(Action::Pause { node });
    lab.run_for(30_000_000);
    let before = lab.run.trace().len();
    lab.act(Action::Resume { node });
    let election = EventKind::Node {
        node,
        event: NodeEvent::TimedOut(TimerKind::Election),
    };
    assert!(!events_since(&lab, before).contains(&election));
    lab.act(Action::Heal);
    lab.act(Action::Pause { node });
    lab.run_for(2_000_000);
    let resumed = lab.run.trace().len();
    lab.act(Action::Resume { node });
    let delivered: Vec<EventId> = events_since(&lab, resumed)
        .into_iter()
        .filter_map(|kind| match kind {
            EventKind::Delivered { sent, .. } => Some(sent),
            _ => None,
        })
        .collect();
    assert!(delivered.len() > 10 && delivered.is_sorted());
}

/// A sync that completed before the crash is kept, although the process did not see its result.
#[test]
fn a_crash_of_a_paused_node_loses_its_queued_messages() {
    let mut lab = Lab::with_leader(3, 12);
    let leader = lab.leader();
    let node = lab.follower();
    lab.request(leader, put("a", "1"));
    lab.until("an entry at the follower that is not synced", |frame| {
        let node = frame.node(node).unwrap();
        node.last_index() == 2 && node.synced == 1
    });
    lab.act(Action::Pause { node });
    lab.run_for(1_000_000);
    assert_eq!(lab.run.frame().node(node).unwrap().synced, 1);
    let request = lab.request(node, get("a"));
    let before = lab.run.trace().len();
    lab.crash(node);
    assert!(count_losses(&lab, before, LossReason::ReceiverDown) > 5);
    assert_eq!(
        lab.run.frame().node(node).unwrap().last_index(),
        2,
        "the entry was synced"
    );
    lab.restart(node);
    assert!(lab.outcome(request).is_ok(), "the client retries the read");
}

/// The node can still execute a queued write after it resumes, so the result of the write is
/// unknown.
#[test]
fn a_request_to_a_paused_node_times_out() {
    let mut lab = Lab::with_leader(3, 13);
    let node = lab.follower();
    lab.act(Action::Pause { node });
    let write = lab.request(node, put("a", "1"));
    let start = lab.run.now();
    assert_eq!(*lab.outcome(write), Err(Error::DeadlineExceeded));
    assert_eq!(lab.run.now() - start, 5_000_000);
    let last = events_since(&lab, lab.run.trace().len() - 1);
    assert!(matches!(
        last[0],
        EventKind::Responded { unknown: true, .. }
    ));
    let answered = lab.request(node, put("b", "1"));
    lab.run_for(1_000_000);
    lab.act(Action::Resume { node });
    assert!(lab.outcome(answered).is_ok());
    lab.until("both keys on every node", |frame| {
        frame.nodes.iter().all(|other| other.keyspace.len() == 2)
    });
}

#[test]
fn a_message_queued_at_a_paused_node_cannot_be_changed() {
    let mut lab = Lab::with_leader(3, 21);
    let node = lab.follower();
    lab.act(Action::Pause { node });
    let waiting = wait_for_message(&mut lab, "a heartbeat", |packet| {
        packet.to == node && packet.kind == MessageKind::Heartbeat
    });
    lab.run.advance(waiting.arrives_at.unwrap());
    let sent = waiting.sent;
    assert!(
        lab.run.frame().in_flight.get(sent).is_some(),
        "the message was not received yet"
    );
    let refused = lab.run.act(Action::Message {
        sent,
        fault: MessageFault::Drop,
    });
    assert_eq!(refused, Err(ActionError::NoSuchMessage(sent)));
}

#[test]
fn a_fast_clock_causes_elections() {
    let mut lab = Lab::with_leader(3, 14);
    lab.run_for(5_000_000);
    let term = lab.run.frame().leader().unwrap().term;
    let node = lab.follower();
    let change = ClockChange::Rate(9_000_000);
    let before = lab.run.trace().len();
    lab.act(Action::Clock { node, change });
    assert_eq!(
        lab.run.frame().node(node).unwrap().machine.clock_ppm,
        9_000_000
    );
    let timer = lab.run.frame().node(node).unwrap().election_timer.unwrap();
    assert!(
        timer.expires_at - timer.reset_at < 300_000,
        "the frame shows the shorter timer"
    );
    let reset = lab.run.trace().get(EventId(before + 1)).unwrap();
    assert_eq!(reset.cause(), Some(EventId(before)));
    lab.until("a higher term", |frame| {
        frame.node(node).unwrap().term > term
    });
}

/// The frame predicts the expiry of a timer, with any clock rate, after a jump, and after a pause.
#[test]
fn an_election_timer_expires_when_the_frame_says() {
    let clock = |node, change| Action::Clock { node, change };
    let rate = |node, ppm| vec![clock(node, ClockChange::Rate(ppm))];
    let node = Lab::with_leader(3, 15).follower();
    let cases = [
        rate(node, -900_000),
        rate(node, -123_457),
        rate(node, 7),
        rate(node, 333_333),
        vec![clock(node, ClockChange::Jump(399_999))],
        vec![Action::Pause { node }, Action::Resume { node }],
        [
            vec![Action::Pause { node }],
            rate(node, 333_333),
            vec![Action::Resume { node }],
        ]
        .concat(),
    ];
    for actions in cases {
        let mut lab = Lab::with_leader(3, 15);
        let rest = others(&lab, &[node]);
        partition(&mut lab, &[&rest]);
        for action in &actions {
            lab.run_for(150_000);
            lab.act(action.clone());
        }
        let timer = lab.run.frame().node(node).unwrap().election_timer;
        let expires_at = timer.unwrap().expires_at;
        lab.run.advance(expires_at - 1);
        let before = lab.run.trace().len();
        lab.run.advance(expires_at);
        let node_event = NodeEvent::TimedOut(TimerKind::Election);
        assert!(
            events_since(&lab, before).contains(&EventKind::Node {
                node,
                event: node_event
            }),
            "{actions:?}"
        );
    }
}

/// The timeout of the new term can end at the same time as that of the old one, and then no event reports the reset.
#[test]
fn a_new_term_resets_the_election_timer_in_the_frame() {
    let mut has_seen_same_expiry = false;
    for seed in 0..60 {
        let mut lab = Lab::with_leader(3, seed);
        let old = lab.leader();
        let rest = others(&lab, &[old]);
        lab.crash(old);
        partition(&mut lab, &[&rest]);
        lab.until("another leader", |frame| frame.leader().is_some());
        lab.restart(old);
        lab.run_for(150_000);
        let was = lab.run.frame().node(old).unwrap().clone();
        lab.act(Action::Heal);
        lab.until("the new term", |frame| {
            frame.node(old).unwrap().term > was.term
        });
        let is = lab.run.frame().node(old).unwrap();
        let [before, after] = [&was, is].map(|node| node.election_timer.unwrap());
        assert!(after.reset_at > before.reset_at + 150_000, "seed {seed}");
        has_seen_same_expiry |= after.expires_at == before.expires_at;
    }
    assert!(has_seen_same_expiry);
}

#[test]
fn a_clock_jump_beyond_the_election_timeout_starts_an_election() {
    let mut lab = Lab::with_leader(3, 16);
    let node = lab.follower();
    let before = lab.run.trace().len();
    let change = ClockChange::Jump(2_000_000);
    lab.act(Action::Clock { node, change });
    let node_event = NodeEvent::TimedOut(TimerKind::Election);
    assert!(events_since(&lab, before).contains(&EventKind::Node {
        node,
        event: node_event
    }));
    assert_eq!(role(lab.run.frame(), node), Some(Role::Candidate));
}
