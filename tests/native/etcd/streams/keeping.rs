//! Leases that a client keeps alive on a stream.

use glassraft_base::etcd_api::{
    Error, LeaseGrantRequest, LeaseKeepAliveRequest, LeaseRevokeRequest, Request, StreamRequest,
    StreamResponse,
};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_tests::{CLIENT_TIMEOUT_US, Lab};
use glassraft_world::{Action, EventId, EventKind, StreamEvent};

use super::{SECOND_US, apply_everywhere, others};

const LEASE: i64 = 7;

fn keep_alive(id: i64) -> StreamRequest {
    StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id })
}

/// A cluster with a lease that a client keeps alive at the chosen node. Returns the leader, the
/// node and the stream.
fn lab_with_kept_lease(
    ttl: i64,
    choose: impl Fn(NodeId) -> NodeId,
) -> (Lab, NodeId, NodeId, RequestId) {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let node = choose(leader);
    let grant = Request::LeaseGrant(LeaseGrantRequest { id: LEASE, ttl });
    apply_everywhere(&mut lab, leader, grant);
    let request = keep_alive(LEASE);
    let stream = lab.act(Action::OpenStream { node, request }).unwrap();
    (lab, leader, node, stream)
}

fn follower(leader: NodeId) -> NodeId {
    others(leader)[0]
}

/// Whether the current leader has the lease.
fn is_alive(lab: &Lab) -> bool {
    let leader = lab.run.frame().leader();
    leader.is_some_and(|leader| leader.lease_timers.get(LEASE).is_some())
}

/// The events of a stream, with their times.
fn stream_events(lab: &Lab, stream: RequestId) -> Vec<(Micros, StreamEvent)> {
    let events = lab.run.trace().since(EventId(0));
    events
        .filter_map(|(_, event)| match &event.kind {
            EventKind::Stream {
                id,
                event: stream_event,
                ..
            } if *id == stream => Some((event.at, stream_event.clone())),
            _ => None,
        })
        .collect()
}

fn sent_at(lab: &Lab, stream: RequestId) -> Vec<Micros> {
    let stream_events = stream_events(lab, stream).into_iter();
    let sent = stream_events.filter(|(_, stream_event)| {
        matches!(stream_event, StreamEvent::Opened(_) | StreamEvent::Sent(_))
    });
    sent.map(|(at, _)| at).collect()
}

fn ttls(lab: &mut Lab, stream: RequestId) -> Vec<i64> {
    let update = lab.run.take_stream_update(stream).unwrap();
    let ttls = update.responses.iter().map(|response| match &**response {
        StreamResponse::LeaseKeepAlive(response) => response.ttl,
        other => panic!("{other:?}"),
    });
    ttls.collect()
}

fn ended(lab: &mut Lab, stream: RequestId) -> Option<Result<(), Error>> {
    lab.run.take_stream_update(stream).unwrap().ended
}

/// The client sends a keep-alive after a third of the TTL, and checks for that every half second.
#[test]
fn a_lease_lives_while_a_stream_keeps_it_alive() {
    for choose in [std::convert::identity, follower] {
        let (mut lab, _, _, stream) = lab_with_kept_lease(5, choose);
        lab.run_for(30 * SECOND_US);
        assert!(is_alive(&lab));
        let sent = sent_at(&lab, stream);
        let pauses: Vec<Micros> = sent.windows(2).map(|pair| pair[1] - pair[0]).collect();
        let is_half_second = |pause: &Micros| pause.is_multiple_of(SECOND_US / 2);
        assert!(pauses.iter().all(is_half_second), "{pauses:?}");
        let is_third_of_ttl = |pause: &Micros| (2 * SECOND_US..=5 * SECOND_US / 2).contains(pause);
        assert!(
            pauses.len() >= 11 && pauses.iter().all(is_third_of_ttl),
            "{pauses:?}"
        );
        // The last response can still be in flight.
        let ttls = ttls(&mut lab, stream);
        assert!(ttls.iter().all(|ttl| *ttl == 5) && sent.len() - ttls.len() <= 1);
        // The lease expires after the client has closed the stream.
        lab.act(Action::CloseStream { stream });
        lab.run_for(7 * SECOND_US);
        assert!(!is_alive(&lab));
    }
}

#[test]
fn the_stream_ends_when_its_lease_is_revoked() {
    let (mut lab, leader, _, stream) = lab_with_kept_lease(5, follower);
    lab.run_for(3 * SECOND_US);
    let revoke = Request::LeaseRevoke(LeaseRevokeRequest { id: LEASE });
    apply_everywhere(&mut lab, leader, revoke);
    lab.run_for(3 * SECOND_US);
    let update = lab.run.take_stream_update(stream).unwrap();
    assert_eq!(update.ended, Some(Ok(())));
    let Some(StreamResponse::LeaseKeepAlive(last)) = update.responses.last().map(|last| &**last)
    else {
        panic!("{update:?}");
    };
    assert_eq!((last.id, last.ttl), (LEASE, 0));
    let request = keep_alive(99);
    let other = lab.act(Action::OpenStream {
        node: leader,
        request,
    });
    assert_eq!(ended(&mut lab, other.unwrap()), Some(Ok(())));
}

#[test]
fn two_leases_can_share_a_stream() {
    let (mut lab, leader, _, stream) = lab_with_kept_lease(5, follower);
    let grant = Request::LeaseGrant(LeaseGrantRequest { id: 8, ttl: 20 });
    apply_everywhere(&mut lab, leader, grant);
    lab.act(Action::SendOnStream {
        stream,
        request: keep_alive(8),
    });
    let revoke = Request::LeaseRevoke(LeaseRevokeRequest { id: LEASE });
    apply_everywhere(&mut lab, leader, revoke);
    lab.run_for(60 * SECOND_US);
    let update = lab.run.take_stream_update(stream).unwrap();
    assert_eq!(update.ended, None);
    let shown = lab.run.frame().streams.get(&stream).unwrap();
    let leases: Vec<i64> = shown.leases.iter().map(|kept| kept.lease).collect();
    assert_eq!(leases, [8]);
    assert!(
        lab.run
            .frame()
            .node(leader)
            .unwrap()
            .lease_timers
            .get(8)
            .is_some()
    );
}

/// An isolated node cannot renew the lease. The client gives up when the TTL must be over; the node
/// itself would have retried for seven seconds.
#[test]
fn a_client_without_responses_ends_the_stream_after_the_ttl() {
    let (mut lab, leader, node, stream) = lab_with_kept_lease(5, follower);
    lab.run_for(10 * SECOND_US);
    let is_response = |(_, stream_event): &(Micros, StreamEvent)| {
        matches!(stream_event, StreamEvent::Received(_))
    };
    let (last, _) = stream_events(&lab, stream)
        .into_iter()
        .rfind(is_response)
        .unwrap();
    lab.act(Action::Partition {
        groups: vec![vec![node], vec![leader, others(leader)[1]]],
    });
    lab.run_for(15 * SECOND_US);
    assert_eq!(ended(&mut lab, stream), Some(Err(Error::DeadlineExceeded)));
    let (closed_at, _) = stream_events(&lab, stream).pop().unwrap();
    let after = closed_at - last;
    assert!(
        (5 * SECOND_US..=11 * SECOND_US / 2).contains(&after),
        "{after}"
    );
    assert!(!is_alive(&lab));
}

#[test]
fn a_client_of_a_paused_node_ends_the_stream_after_the_ttl() {
    let (mut lab, _, node, stream) = lab_with_kept_lease(5, follower);
    lab.run_for(3 * SECOND_US);
    lab.act(Action::Pause { node });
    lab.run_for(20 * SECOND_US);
    assert_eq!(ended(&mut lab, stream), Some(Err(Error::DeadlineExceeded)));
    assert!(!is_alive(&lab));
    lab.act(Action::Resume { node });
    lab.run_for(5 * SECOND_US);
    assert!(lab.run.frame().streams.is_empty());
}

#[test]
fn a_lease_survives_a_crash_of_the_node_and_a_leader_change() {
    let (mut lab, leader, node, stream) = lab_with_kept_lease(10, follower);
    lab.run_for(5 * SECOND_US);
    lab.crash(node);
    lab.run_for(2 * SECOND_US);
    lab.restart(node);
    lab.run_for(20 * SECOND_US);
    assert!(is_alive(&lab));
    lab.crash(leader);
    lab.until("another leader", |frame| frame.leader().is_some());
    lab.run_for(30 * SECOND_US);
    assert!(is_alive(&lab));
    assert_eq!(ended(&mut lab, stream), None);
    let stream_events = stream_events(&lab, stream);
    let breaks = stream_events
        .iter()
        .filter(|(_, stream_event)| matches!(stream_event, StreamEvent::Broke(_)));
    assert_eq!(breaks.count(), 1);
}

/// The node breaks the stream after seven seconds without a leader. The client reopens it before
/// the TTL is over.
#[test]
fn a_lease_with_a_long_ttl_survives_a_partition() {
    let (mut lab, leader, node, stream) = lab_with_kept_lease(60, follower);
    lab.run_for(15 * SECOND_US);
    lab.act(Action::Partition {
        groups: vec![vec![node], vec![leader, others(leader)[1]]],
    });
    lab.run_for(30 * SECOND_US);
    lab.act(Action::Heal);
    lab.run_for(120 * SECOND_US);
    assert!(is_alive(&lab));
    assert_eq!(ended(&mut lab, stream), None);
    let stream_events = stream_events(&lab, stream);
    let without_leader =
        |stream_event: &StreamEvent| matches!(stream_event, StreamEvent::Broke(Error::NoLeader));
    assert!(
        stream_events
            .iter()
            .any(|(_, stream_event)| without_leader(stream_event)),
        "{stream_events:?}"
    );
}

#[test]
fn a_keep_alive_to_a_stopped_node_gives_up_after_three_seconds() {
    let mut lab = Lab::with_leader(3, 7);
    let node = lab.follower();
    lab.crash(node);
    let start = lab.run.now();
    let request = keep_alive(LEASE);
    let stream = lab.act(Action::OpenStream { node, request }).unwrap();
    lab.run_for(CLIENT_TIMEOUT_US);
    assert_eq!(ended(&mut lab, stream), Some(Err(Error::DeadlineExceeded)));
    let (at, _) = stream_events(&lab, stream).pop().unwrap();
    assert_eq!(at - start, 7 * SECOND_US / 2);
}
