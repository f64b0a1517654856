//! Manual changes of single messages.

use glassraft_run::{Frame, InFlightMessage, NodeFrame};
use glassraft_tests::{Lab, put};
use glassraft_world::{
    Action, ActionError, EventId, EventKind, LossReason, MessageFault, MessageKind, Packet, Setup,
};

use super::{change_message, find_message, wait_for_message};

/// A candidate in a cluster of five needs two votes in addition to its own.
#[test]
fn dropped_votes_decide_an_election() {
    for delivered in [1, 2] {
        let mut lab = Lab::new(5, 17);
        let is_vote = |packet: &Packet| packet.kind == MessageKind::VoteResponse && !packet.reject;
        let term = wait_for_message(&mut lab, "a vote", is_vote).packet.term;
        let mut votes = 0;
        let of_term = |frame: &Frame| find_message(frame, |it| is_vote(it) && it.term == term);
        let is_over = |frame: &Frame| {
            let later = |node: &NodeFrame| node.term > u64::from(term);
            frame.leader().is_some() || frame.nodes.iter().any(|node| later(node))
        };
        while !is_over(lab.run.frame()) {
            let Some(vote) = of_term(lab.run.frame()) else {
                lab.run.step();
                continue;
            };
            votes += 1;
            if votes <= delivered {
                change_message(&mut lab, vote.sent, MessageFault::Deliver);
            } else {
                change_message(&mut lab, vote.sent, MessageFault::Drop);
                let loss = *lab.run.frame().lost_messages.back().unwrap();
                assert_eq!(loss.reason, LossReason::Dropped);
            }
        }
        assert!(votes >= 2);
        assert_eq!(lab.run.frame().leader().is_some(), delivered == 2);
    }
}

fn in_flight(lab: &Lab, sent: EventId) -> InFlightMessage {
    let message = lab.run.frame().in_flight.get(sent);
    *message.expect("the message is still in flight")
}

fn refused(lab: &mut Lab, sent: EventId, fault: MessageFault) -> ActionError {
    let result = lab.run.act(Action::Message { sent, fault });
    result.expect_err("the action is refused")
}

#[test]
fn a_held_message_arrives_after_its_release() {
    let mut lab = Lab::with_leader(3, 18);
    let heartbeat = wait_for_message(&mut lab, "a heartbeat", |packet| {
        packet.kind == MessageKind::Heartbeat
    });
    let sent = heartbeat.sent;
    change_message(&mut lab, sent, MessageFault::Hold);
    lab.run_for(3_000_000);
    assert_eq!(in_flight(&lab, sent).arrives_at, None);
    for fault in [
        MessageFault::Hold,
        MessageFault::Delay(1),
        MessageFault::Duplicate,
    ] {
        assert_eq!(
            refused(&mut lab, sent, fault),
            ActionError::MessageHeld(sent)
        );
    }
    let before = lab.run.trace().len();
    change_message(&mut lab, sent, MessageFault::Release);
    let delivered = lab.run.trace().get(EventId(before + 1)).unwrap();
    assert!(matches!(delivered.kind, EventKind::Delivered { sent: id, .. } if id == sent));
    assert_eq!(delivered.cause(), Some(EventId(before)));
    assert_eq!(
        refused(&mut lab, sent, MessageFault::Drop),
        ActionError::NoSuchMessage(sent)
    );
}

/// The event queue still has the original arrival, which must be ignored, even if another message
/// uses the slot by then.
#[test]
fn a_delayed_message_arrives_later() {
    let mut lab = Lab::with_leader(3, 19);
    let heartbeat = wait_for_message(&mut lab, "a heartbeat", |packet| {
        packet.kind == MessageKind::Heartbeat
    });
    let sent = heartbeat.sent;
    let at = heartbeat.arrives_at.unwrap();
    let faults = [
        MessageFault::Delay(300_000),
        MessageFault::Hold,
        MessageFault::Release,
    ];
    change_message(&mut lab, sent, faults[0]);
    let moved = lab.run.frame().in_flight.get(sent).unwrap().arrives_at;
    assert_eq!(moved, Some(at + 300_000));
    lab.run.advance(at + 299_999);
    assert!(lab.run.frame().in_flight.get(sent).is_some());
    lab.run.advance(at + 300_000);
    assert!(lab.run.frame().in_flight.get(sent).is_none());
    let arrivals = lab.run.trace().since(EventId(0)).filter(
        |(_, event)| matches!(event.kind, EventKind::Delivered { sent: id, .. } if id == sent),
    );
    assert_eq!(
        arrivals.map(|(_, event)| event.at).collect::<Vec<_>>(),
        [at + 300_000]
    );
    let next = wait_for_message(&mut lab, "a heartbeat", |packet| {
        packet.kind == MessageKind::Heartbeat
    });
    change_message(&mut lab, next.sent, MessageFault::Deliver);
    for _ in 0..500 {
        lab.run.step();
        let now = lab.run.now();
        for flight in lab.run.frame().in_flight.by_age() {
            assert!(flight.arrives_at.is_none_or(|due| due >= now), "{flight:?}");
        }
    }
}

#[test]
fn a_duplicated_message_arrives_twice_and_is_applied_once() {
    let mut lab = Lab::with_leader(3, 20);
    let leader = lab.leader();
    lab.request(leader, put("a", "1"));
    let append = wait_for_message(&mut lab, "an append", |packet| packet.entries == 1);
    let before = lab.run.trace().len();
    change_message(&mut lab, append.sent, MessageFault::Duplicate);
    let copy = lab.run.trace().get(EventId(before + 1)).unwrap();
    assert_eq!(copy.cause(), Some(EventId(before)));
    assert!(matches!(&copy.kind, EventKind::Sent { packet, .. } if *packet == append.packet));
    lab.run_for(1_000_000);
    let copies = [append.sent, EventId(before + 1)].map(|id| {
        let mut events = lab.run.trace().since(EventId(before));
        events
            .find_map(|(_, event)| match event.kind {
                EventKind::Delivered { sent, .. } if sent == id => Some(event.at),
                _ => None,
            })
            .expect("the message arrived")
    });
    assert_eq!(copies[0], copies[1]);
    let frame = lab.run.frame();
    assert!(
        frame
            .nodes
            .iter()
            .all(|node| node.last_index() == 2 && node.revision == 2)
    );
}

/// A held message stays where it is, and a delayed one continues from there.
#[test]
fn a_manual_change_does_not_move_a_message() {
    let mut lab = Lab::with_leader(3, 19);
    let heartbeat = wait_for_message(&mut lab, "a heartbeat", |packet| {
        packet.kind == MessageKind::Heartbeat
    });
    let sent = heartbeat.sent;
    let arrives_at = heartbeat.arrives_at.unwrap();
    assert!(heartbeat.progress(heartbeat.sent_at) == 0.0 && heartbeat.progress(arrives_at) == 1.0);
    let middle = u64::midpoint(heartbeat.sent_at, arrives_at);
    lab.run.advance(middle);
    let before = in_flight(&lab, sent).progress(middle);
    assert!((before - 0.5).abs() < 0.001);
    change_message(&mut lab, sent, MessageFault::Delay(1_000_000));
    let delayed = in_flight(&lab, sent);
    assert!(delayed.is_delayed && delayed.progress(middle) == before);
    assert!(delayed.progress(arrives_at) < 0.6);
    assert_eq!(delayed.progress(arrives_at + 1_000_000), 1.0);
    change_message(&mut lab, sent, MessageFault::Duplicate);
    let flights = lab.run.frame().in_flight.by_age();
    let copies = flights.iter().filter(|flight| flight.is_copy);
    assert_eq!(
        copies.map(|copy| copy.packet).collect::<Vec<_>>(),
        [delayed.packet]
    );
    change_message(&mut lab, sent, MessageFault::Hold);
    let held = in_flight(&lab, sent);
    assert!(!held.is_delayed && held.arrives_at.is_none());
    assert_eq!(held.progress(arrives_at + 5_000_000), before);
    change_message(&mut lab, sent, MessageFault::Drop);
    assert_eq!(
        lab.run.frame().lost_messages.back().unwrap().progress,
        before
    );
}

#[test]
fn only_random_copies_are_marked_as_copies() {
    for (duplicate_ppm, has_copies) in [(0, false), (300_000, true)] {
        let mut setup = Setup::default();
        setup.network.duplicate_ppm = duplicate_ppm;
        let mut lab = Lab::with_setup(setup, 5);
        let mut copies = 0;
        let mut next_event = 0;
        for _ in 0..3_000 {
            lab.run.step();
            let flights = lab.run.frame().in_flight.by_age();
            let new = flights.iter().filter(|flight| flight.sent.0 >= next_event);
            copies += new.filter(|flight| flight.is_copy).count();
            next_event = lab.run.frame().events;
        }
        assert_eq!(
            copies > 50,
            has_copies,
            "{copies} copies at {duplicate_ppm}"
        );
        assert!(
            has_copies || copies == 0,
            "{copies} copies without duplication"
        );
    }
}
