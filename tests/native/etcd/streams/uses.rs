//! What a frame says of clients with open streams.

use glassraft_run::StreamUse;
use glassraft_tests::{Lab, n};

#[test]
fn a_frame_says_who_holds_a_lock_who_waits_and_who_watches() {
    let mut lab = Lab::with_leader(3, 1);
    let door = || "/door".into();
    lab.type_line_without_waiting(n(2), "etcdctl lock /door --ttl=3 &");
    lab.type_line(n(1), "sleep 1");
    lab.type_line_without_waiting(n(3), "etcdctl lock /door --ttl=3 &");
    lab.type_line_without_waiting(n(1), "etcdctl watch /shelf/4 &");
    lab.type_line(n(1), "sleep 1");
    let frame = lab.run.frame();
    let watched = "/shelf/4".into();
    assert_eq!(frame.stream_use(n(1)), Some(StreamUse::Watches(watched)));
    assert_eq!(frame.stream_use(n(2)), Some(StreamUse::Holds(door())));
    assert_eq!(frame.stream_use(n(3)), Some(StreamUse::Queues(door())));

    // The lease of a killed client expires, and the next one gets the lock.
    lab.type_line(n(2), "kill -9 %1");
    lab.type_line(n(1), "sleep 8");
    let later = lab.run.frame();
    assert_eq!(later.stream_use(n(2)), None);
    assert_eq!(later.stream_use(n(3)), Some(StreamUse::Holds(door())));
}

#[test]
fn a_client_of_a_crashed_node_connects_again() {
    let mut lab = Lab::with_leader(3, 1);
    lab.type_line_without_waiting(n(2), "etcdctl watch /shelf/4 &");
    lab.type_line(n(1), "sleep 1");
    lab.type_line(n(1), "kill n2");
    let frame = lab.run.frame();
    assert_eq!(frame.stream_use(n(2)), Some(StreamUse::Reconnects));
}
