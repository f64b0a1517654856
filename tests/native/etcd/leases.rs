//! Leases: expiry, keep-alives, and the effect of leader changes, clocks and partitions.

use glassraft_base::etcd_api::{
    Error, LeaseGrantRequest, LeaseGrantResponse, LeaseKeepAliveRequest, LeaseKeepAliveResponse,
    LeaseLeasesRequest, LeaseLeasesResponse, LeaseRevokeRequest, LeaseTimeToLiveRequest,
    LeaseTimeToLiveResponse, PutRequest, Request, Response,
};
use glassraft_base::{Micros, NodeId, NodeOptions, Role};
use glassraft_run::LeaseTimer;
use glassraft_tests::{Lab, get, n, put};
use glassraft_world::{
    Action, ClockChange, EventId, EventKind, LinkChange, MessageKind, NodeEvent, Setup,
};

const SECOND: Micros = 1_000_000;

fn grant(lab: &mut Lab, node: NodeId, id: i64, ttl: i64) -> Result<LeaseGrantResponse, Error> {
    let request = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
    match lab.call(node, request)? {
        Response::LeaseGrant(response) => Ok(response),
        other => panic!("unexpected response: {other:?}"),
    }
}

fn keep_alive(lab: &mut Lab, node: NodeId, id: i64) -> Result<LeaseKeepAliveResponse, Error> {
    let request = Request::LeaseKeepAlive(LeaseKeepAliveRequest { id });
    match lab.call(node, request)? {
        Response::LeaseKeepAlive(response) => Ok(response),
        other => panic!("unexpected response: {other:?}"),
    }
}

fn time_to_live(
    lab: &mut Lab,
    node: NodeId,
    id: i64,
    keys: bool,
) -> Result<LeaseTimeToLiveResponse, Error> {
    let request = Request::LeaseTimeToLive(LeaseTimeToLiveRequest { id, keys });
    match lab.call(node, request)? {
        Response::LeaseTimeToLive(response) => Ok(response),
        other => panic!("unexpected response: {other:?}"),
    }
}

fn leases(lab: &mut Lab, node: NodeId) -> Vec<i64> {
    let response = lab.call(node, Request::LeaseLeases(LeaseLeasesRequest {}));
    match response {
        Ok(Response::LeaseLeases(LeaseLeasesResponse { leases, .. })) => {
            leases.iter().map(|lease| lease.id).collect()
        }
        other => panic!("unexpected response: {other:?}"),
    }
}

fn put_on(lab: &mut Lab, node: NodeId, key: &str, lease: i64) {
    let put = Request::Put(PutRequest {
        key: key.to_owned().into(),
        lease,
        ..PutRequest::default()
    });
    lab.call(node, put).expect("the lease exists");
}

fn count(lab: &mut Lab, node: NodeId, key: &str) -> i64 {
    match lab.call(node, get(key)) {
        Ok(Response::Range(range)) => range.count,
        other => panic!("unexpected response: {other:?}"),
    }
}

/// The number of messages of a kind that were sent so far.
fn sent(lab: &Lab, kind: MessageKind) -> usize {
    let events = lab.run.trace().since(EventId(0));
    let of_kind = events.filter(
        |(_, event)| matches!(event.kind, EventKind::Sent { packet, .. } if packet.kind == kind),
    );
    of_kind.count()
}

/// The leader's timer of a lease.
fn lease_timer(lab: &Lab, leader: NodeId, id: i64) -> Option<LeaseTimer> {
    let node = lab.run.frame().node(leader).expect("the node exists");
    node.lease_timers.get(id).copied()
}

/// Waits for a leader that has a timer for lease 7.
fn wait_for_timer(lab: &mut Lab) -> NodeId {
    lab.until("a leader with a timer for the lease", |frame| {
        let leader = frame.leader();
        leader.is_some_and(|leader| leader.lease_timers.get(7).is_some())
    });
    lab.leader()
}

/// A cluster whose leader has a clock of this rate.
fn with_leader_clock(rate_ppm: i32) -> (Lab, NodeId) {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    lab.act(Action::Clock {
        node: leader,
        change: ClockChange::Rate(rate_ppm),
    });
    (lab, leader)
}

#[test]
fn lease_ids_are_generated_and_short_ttls_are_raised() {
    let mut lab = Lab::with_leader(3, 1);
    let leader = lab.leader();
    let follower = lab.follower();
    let first = grant(&mut lab, follower, 0, 60).unwrap();
    let second = grant(&mut lab, leader, 0, 60).unwrap();
    assert!(first.id > 0 && second.id > 0 && first.id != second.id);
    assert_eq!((first.ttl, second.ttl), (60, 60));
    assert_eq!(grant(&mut lab, leader, 8, 1).unwrap().ttl, 2);
    assert_eq!(grant(&mut lab, leader, -5, -3).unwrap().ttl, 2);
    assert_eq!(grant(&mut lab, leader, 8, 9), Err(Error::LeaseExists));
    assert_eq!(
        grant(&mut lab, leader, 9, 9_000_000_001),
        Err(Error::LeaseTtlTooLarge)
    );
    let revoke = Request::LeaseRevoke(LeaseRevokeRequest { id: 99 });
    assert_eq!(lab.call(leader, revoke), Err(Error::LeaseNotFound));
    let mut setup = Setup {
        nodes: 1,
        ..Setup::default()
    };
    setup.options.election_ticks = 25;
    let mut slow = Lab::with_setup(setup, 1);
    slow.until("a leader", |frame| frame.leader().is_some());
    // 37 ticks of 100 ms.
    assert_eq!(grant(&mut slow, n(1), 8, 1).unwrap().ttl, 4);
}

/// Other members forward lease requests to the leader, which takes a round trip.
#[test]
fn only_the_leader_tracks_the_remaining_ttl() {
    let mut lab = Lab::with_leader(3, 2);
    let leader = lab.leader();
    let follower = lab.follower();
    grant(&mut lab, leader, 7, 100).unwrap();
    put_on(&mut lab, follower, "/b", 7);
    put_on(&mut lab, follower, "/a", 7);
    lab.run_for(10 * SECOND);
    let requested_at = lab.run.now();
    let response = time_to_live(&mut lab, leader, 7, true).unwrap();
    assert_eq!(
        lab.run.now(),
        requested_at,
        "the leader responds immediately"
    );
    assert!((85..=90).contains(&response.ttl), "{}", response.ttl);
    assert_eq!(response.granted_ttl, 100);
    assert_eq!(response.keys, ["/a", "/b"]);
    assert_eq!(sent(&lab, MessageKind::LeaseRequest), 0);
    let header = response.header;
    let forwarded = time_to_live(&mut lab, follower, 7, false).unwrap();
    assert!(
        lab.run.now() >= requested_at + 80_000,
        "a request and a response"
    );
    assert!((85..=90).contains(&forwarded.ttl) && forwarded.keys.is_empty());
    assert_ne!(
        forwarded.header, header,
        "the member that received the request responds"
    );
    assert_eq!(sent(&lab, MessageKind::LeaseRequest), 1);
    assert_eq!(sent(&lab, MessageKind::LeaseResponse), 1);
    for node in [leader, follower] {
        let renewed = keep_alive(&mut lab, node, 7).unwrap();
        assert_eq!((renewed.id, renewed.ttl), (7, 100));
        let left = time_to_live(&mut lab, node, 7, false).unwrap().ttl;
        assert!(left >= 99);
        assert_eq!(keep_alive(&mut lab, node, 999).unwrap().ttl, 0);
        let unknown = time_to_live(&mut lab, node, 999, true).unwrap();
        assert_eq!((unknown.ttl, unknown.granted_ttl), (-1, 0));
    }
}

#[test]
fn leases_are_listed_in_order_of_expiry() {
    let mut lab = Lab::with_leader(3, 3);
    let leader = lab.leader();
    let follower = lab.follower();
    for (id, ttl) in [(20, 50), (-3, 100), (5, 60)] {
        grant(&mut lab, leader, id, ttl).unwrap();
    }
    assert_eq!(leases(&mut lab, leader), [20, 5, -3]);
    keep_alive(&mut lab, follower, 20).unwrap();
    lab.run_for(30 * SECOND);
    keep_alive(&mut lab, leader, 5).unwrap();
    assert_eq!(leases(&mut lab, leader), [20, 5, -3]);
    keep_alive(&mut lab, leader, 20).unwrap();
    assert_eq!(leases(&mut lab, leader), [20, 5, -3]);
    lab.run_for(SECOND);
    let mut everywhere = leases(&mut lab, follower);
    everywhere.sort_unstable();
    assert_eq!(everywhere, [-3, 5, 20]);
}

/// The leader looks for expired leases at intervals, and revokes the lease in one entry.
#[test]
fn an_expired_lease_deletes_its_keys_in_one_revision() {
    let mut lab = Lab::with_leader(3, 4);
    let follower = lab.follower();
    grant(&mut lab, follower, 7, 5).unwrap();
    let granted_at = lab.run.now();
    for key in ["/a", "/b", "/c"] {
        put_on(&mut lab, follower, key, 7);
    }
    let leader = lab.leader();
    let deadline = lease_timer(&lab, leader, 7).unwrap();
    assert_eq!(deadline.ttl_s, 5);
    assert_eq!(deadline.expires_at, deadline.renewed_at + 5 * SECOND);
    assert!(deadline.renewed_at <= granted_at);
    lab.run.advance(deadline.expires_at);
    assert_eq!(lab.run.frame().node(leader).unwrap().keyspace.len(), 3);
    // The leader revokes within half a second; replication takes a round trip.
    lab.run_for(SECOND);
    lab.assert_frame_and_leaders("after a lease expired");
    for node in &lab.run.frame().nodes {
        assert!(node.keyspace.is_empty(), "{}", node.node);
        assert_eq!(node.revision, 5, "{}", node.node);
        assert!(node.lease_timers.iter().next().is_none());
    }
    assert_eq!(time_to_live(&mut lab, follower, 7, true).unwrap().ttl, -1);
    assert!(leases(&mut lab, leader).is_empty());
}

#[test]
fn a_lease_lives_while_it_is_kept_alive() {
    let mut lab = Lab::with_leader(3, 5);
    let follower = lab.follower();
    grant(&mut lab, follower, 7, 3).unwrap();
    put_on(&mut lab, follower, "/a", 7);
    for _ in 0..20 {
        lab.run_for(SECOND);
        assert_eq!(keep_alive(&mut lab, follower, 7).unwrap().ttl, 3);
    }
    assert_eq!(count(&mut lab, follower, "/a"), 1);
    lab.run_for(5 * SECOND);
    assert_eq!(count(&mut lab, follower, "/a"), 0);
    assert_eq!(keep_alive(&mut lab, follower, 7).unwrap().ttl, 0);
}

/// The remaining TTL is not replicated, so a new leader extends each lease by its whole TTL and an
/// election timeout.
#[test]
fn a_new_leader_restarts_the_ttl() {
    for seed in 0..5 {
        let mut lab = Lab::with_leader(3, seed);
        let old = lab.leader();
        grant(&mut lab, old, 7, 10).unwrap();
        put_on(&mut lab, old, "/a", 7);
        lab.run_for(8 * SECOND);
        assert!(time_to_live(&mut lab, old, 7, false).unwrap().ttl <= 2);
        lab.crash(old);
        let leader = wait_for_timer(&mut lab);
        let time = lease_timer(&lab, leader, 7).unwrap();
        assert_eq!(time.renewed_at, lab.run.now());
        assert_eq!(time.expires_at, time.renewed_at + 11 * SECOND);
        // In whole seconds, as etcd rounds.
        assert_eq!(time_to_live(&mut lab, leader, 7, false).unwrap().ttl, 10);
        lab.run.advance(time.expires_at - 1);
        assert_eq!(count(&mut lab, leader, "/a"), 1);
        lab.run_for(SECOND);
        assert_eq!(count(&mut lab, leader, "/a"), 0);
        lab.restart(old);
        lab.run_for(3 * SECOND);
        lab.assert_frame_and_leaders("after a leader change");
    }
}

/// An isolated leader steps down and stops its lease timers. A follower without a leader cannot
/// forward a keep-alive.
#[test]
fn a_lease_does_not_expire_without_a_quorum() {
    let mut lab = Lab::with_leader(3, 6);
    let old = lab.leader();
    grant(&mut lab, old, 7, 2).unwrap();
    put_on(&mut lab, old, "/a", 7);
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != old).collect();
    let groups = vec![vec![old], vec![others[0]], vec![others[1]]];
    lab.act(Action::Partition { groups });
    lab.run_for(9 * SECOND);
    assert_ne!(
        lab.run.frame().node(old).unwrap().role(),
        Some(Role::Leader)
    );
    assert_eq!(lease_timer(&lab, old, 7), None);
    let id = lab
        .act(Action::Request {
            node: old,
            request: Request::LeaseKeepAlive(LeaseKeepAliveRequest { id: 7 }),
            timeout_us: 8 * SECOND,
        })
        .expect("a request has an ID");
    let requested_at = lab.run.now();
    // The member waits for a leader until its own time limit, and the client does not ask again.
    assert_eq!(*lab.outcome(id), Err(Error::NoLeader));
    assert_eq!((lab.run.now() - requested_at) / SECOND, 7);
    lab.act(Action::Heal);
    let leader = wait_for_timer(&mut lab);
    assert_eq!(
        count(&mut lab, leader, "/a"),
        1,
        "the whole TTL starts again"
    );
    lab.run_for(4 * SECOND);
    assert_eq!(count(&mut lab, leader, "/a"), 0);
}

/// A follower repeats a lost request, and sends it to the new leader after a leader change.
#[test]
fn lease_requests_survive_message_loss_and_leader_changes() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    let follower = lab.follower();
    grant(&mut lab, leader, 7, 100).unwrap();
    lab.act(Action::Link {
        from: follower,
        to: leader,
        change: LinkChange::Loss(500_000),
    });
    for _ in 0..10 {
        assert_eq!(keep_alive(&mut lab, follower, 7).unwrap().ttl, 100);
    }
    assert!(sent(&lab, MessageKind::LeaseRequest) > 12);
    lab.act(Action::Link {
        from: follower,
        to: leader,
        change: LinkChange::Loss(0),
    });
    let request = Request::LeaseTimeToLive(LeaseTimeToLiveRequest { id: 7, keys: false });
    let id = lab.request(follower, request);
    lab.crash(leader);
    match &*lab.outcome(id) {
        Ok(Response::LeaseTimeToLive(response)) => assert!(response.ttl >= 100),
        other => panic!("{other:?}"),
    }
}

/// A keep-alive of an expired lease waits until the lease is revoked, and then reports a TTL of 0.
#[test]
fn an_expired_lease_cannot_be_kept_alive() {
    let mut lab = Lab::with_leader(3, 9);
    let leader = lab.leader();
    let follower = lab.follower();
    grant(&mut lab, leader, 7, 2).unwrap();
    let time = lease_timer(&lab, leader, 7).unwrap();
    lab.run.advance(time.expires_at);
    for node in [leader, follower] {
        assert_eq!(keep_alive(&mut lab, node, 7).unwrap().ttl, 0);
        assert_eq!(lease_timer(&lab, leader, 7), None);
    }
}

#[test]
fn leases_expire_by_the_leaders_clock() {
    let (mut lab, leader) = with_leader_clock(1_000_000);
    grant(&mut lab, leader, 7, 10).unwrap();
    let time = lease_timer(&lab, leader, 7).unwrap();
    assert_eq!(time.expires_at, time.renewed_at + 5 * SECOND);
    lab.run_for(6 * SECOND);
    assert!(leases(&mut lab, leader).is_empty());
}

#[test]
fn a_jump_of_the_leaders_clock_shortens_its_leases() {
    let (mut lab, leader) = with_leader_clock(0);
    grant(&mut lab, leader, 7, 20).unwrap();
    let granted = lease_timer(&lab, leader, 7).unwrap();
    for _ in 0..10 {
        lab.act(Action::Clock {
            node: leader,
            change: ClockChange::Jump(SECOND / 2),
        });
        lab.run_for(SECOND);
    }
    let left = lease_timer(&lab, leader, 7).unwrap();
    assert_eq!(left.expires_at, granted.expires_at - 5 * SECOND);
    lab.run.advance(left.expires_at + SECOND);
    assert!(leases(&mut lab, leader).is_empty());
}

#[test]
fn at_most_a_thousand_expired_leases_are_revoked_per_second() {
    let mut lab = Lab::with_leader(1, 10);
    for id in 1..=2_000 {
        lab.request(n(1), Request::LeaseGrant(LeaseGrantRequest { ttl: 5, id }));
    }
    lab.until("all leases", |frame| {
        frame.node(n(1)).unwrap().lease_timers.iter().count() == 2_000
    });
    let granted_at = lab.run.now();
    lab.run.advance(granted_at + 5_400_000);
    let left = lab
        .run
        .frame()
        .node(n(1))
        .unwrap()
        .lease_timers
        .iter()
        .count();
    assert!((1_000..2_000).contains(&left), "{left}");
    lab.run.advance(granted_at + 8_000_000);
    assert!(
        lab.run
            .frame()
            .node(n(1))
            .unwrap()
            .lease_timers
            .iter()
            .next()
            .is_none()
    );
}

#[test]
fn leases_survive_restarts_and_snapshots() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.options.snapshot_entries = 5;
    setup.options.catch_up_entries = 0;
    let mut lab = Lab::with_setup(setup, 11);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    let follower = lab.follower();
    lab.crash(follower);
    grant(&mut lab, leader, 7, 60).unwrap();
    for key in ["/a", "/b", "/c", "/d", "/e", "/f", "/g"] {
        put_on(&mut lab, leader, key, 7);
    }
    lab.restart(follower);
    lab.run_for(3 * SECOND);
    assert!(lab.run.trace().since(EventId(0)).any(|(_, event)| matches!(
        &event.kind,
        EventKind::Node { node, event: NodeEvent::Restored(_) } if *node == follower
    )));
    for node in 1..=3 {
        lab.crash(n(node));
    }
    for node in 1..=3 {
        lab.restart(n(node));
    }
    wait_for_timer(&mut lab);
    for node in 1..=3 {
        let response = time_to_live(&mut lab, n(node), 7, true).unwrap();
        assert_eq!((response.keys.len(), response.granted_ttl), (7, 60));
    }
}

/// Each member raises a short TTL to its own minimum. The client hears the follower's, whereas the leader's counts.
#[test]
fn members_with_different_election_timeouts_violate_no_property() {
    for (leader_ticks, follower_ticks, told_s, lasts_s) in
        [(6, 10, 2, 1), (10, 6, 1, 2), (100, 10, 2, 15)]
    {
        let options = |election_ticks| NodeOptions {
            election_ticks,
            ..NodeOptions::default()
        };
        let setup = Setup {
            nodes: 3,
            options: options(leader_ticks),
            ..Setup::default()
        };
        let mut lab = Lab::with_setup(setup, 7);
        lab.run_for(30 * SECOND);
        let leader = lab.leader();
        let node = lab.follower();
        lab.act(Action::Options {
            node,
            options: Box::new(options(follower_ticks)),
        });
        lab.crash(node);
        lab.restart(node);
        lab.run_for(15 * SECOND);
        assert_eq!(grant(&mut lab, node, 7, 1).unwrap().ttl, told_s);
        let lease = time_to_live(&mut lab, leader, 7, false).unwrap();
        assert_eq!(lease.granted_ttl, lasts_s);
        for _ in 0..20 {
            lab.run_for(SECOND);
            lab.succeed(leader, put("a", "1"));
        }
        assert_eq!(time_to_live(&mut lab, leader, 7, false).unwrap().ttl, -1);
        lab.console.poll(&mut lab.run);
        assert_eq!(lab.console.observer().first_violation(), None);
    }
}
