//! Writes and transactions.

use glassraft_base::etcd_api::{
    AuthStatusRequest, Compare, Error, LeaseGrantRequest, RangeRequest, Request, Response,
    ResponseUnion, TargetUnion, TxnResponse,
};
use glassraft_base::{Micros, NodeId};
use glassraft_tests::{Lab, get, n, put};
use glassraft_world::{Action, EventId, EventKind};

use super::{SECOND, compact, grant, isolate, put_op, range_op, revision, status, txn};

/// Sends a request with this timeout, and waits for the result.
fn call_with_timeout(
    lab: &mut Lab,
    node: NodeId,
    request: Request,
    timeout_us: Micros,
) -> Result<Response, Error> {
    let id = lab.act(Action::Request {
        node,
        request,
        timeout_us,
    });
    (*lab.outcome(id.expect("a request has an ID"))).clone()
}

fn is_missing(key: &str) -> Compare {
    Compare {
        key: key.to_owned().into(),
        target: 1,
        target_union: Some(TargetUnion::CreateRevision(0)),
        ..Compare::default()
    }
}

fn txn_response(response: Result<Response, Error>) -> TxnResponse {
    match response {
        Ok(Response::Txn(response)) => response,
        other => panic!("unexpected response: {other:?}"),
    }
}

fn at_revision(key: &str, revision: i64) -> Request {
    Request::Range(RangeRequest {
        key: key.to_owned().into(),
        revision,
        serializable: true,
        ..RangeRequest::default()
    })
}

/// The last index of a node's log.
fn last_index(lab: &mut Lab, node: NodeId) -> u64 {
    lab.run.frame().node(node).expect("it exists").last_index()
}

#[test]
fn a_transaction_is_one_log_entry_and_one_revision() {
    let mut lab = Lab::with_leader(3, 1);
    let leader = lab.leader();
    let follower = lab.follower();
    let before = last_index(&mut lab, leader);
    let both = txn(
        vec![is_missing("/a")],
        vec![put_op("/a", "1"), put_op("/b", "2"), range_op("/a", false)],
        vec![range_op("/a", false)],
    );
    let first = txn_response(lab.call(follower, both.clone()));
    assert!(first.succeeded);
    assert_eq!(
        first.header.unwrap().revision,
        2,
        "both puts have one revision"
    );
    let second = txn_response(lab.call(leader, both));
    assert!(!second.succeeded);
    assert_eq!(second.header.unwrap().revision, 2);
    match &second.responses[0].response {
        Some(ResponseUnion::Range(range)) => assert_eq!(range.kvs[0].value, "1"),
        other => panic!("{other:?}"),
    }
    lab.run_for(SECOND);
    assert_eq!(last_index(&mut lab, leader), before + 2);
    lab.assert_frame_and_leaders("after two transactions");
}

/// Like a range, a linearizable one needs a quorum, and a serializable one is answered immediately.
#[test]
fn a_read_only_transaction_creates_no_log_entry() {
    let mut lab = Lab::with_leader(3, 2);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.call(leader, put("/a", "1")).unwrap();
    lab.run_for(SECOND);
    let before = last_index(&mut lab, leader);
    let read = |serializable| {
        txn(
            vec![is_missing("/a")],
            vec![],
            vec![range_op("/a", serializable)],
        )
    };
    for serializable in [false, true] {
        let response = txn_response(lab.call(follower, read(serializable)));
        assert!(!response.succeeded && response.responses.len() == 1);
    }
    assert_eq!(last_index(&mut lab, leader), before);
    isolate(&mut lab, 3);
    let requested_at = lab.run.now();
    txn_response(lab.call(follower, read(true)));
    assert_eq!(lab.run.now(), requested_at);
    let response = lab.call(follower, read(false));
    assert_eq!(response, Err(Error::DeadlineExceeded));
}

#[test]
fn only_one_of_several_concurrent_transactions_creates_a_key() {
    for seed in 0..10 {
        let mut lab = Lab::with_leader(5, seed);
        let requests: Vec<_> = (1..=5)
            .map(|node| {
                let mine = vec![put_op("/lock", &format!("n{node}"))];
                let seen = vec![range_op("/lock", false)];
                lab.request(n(node), txn(vec![is_missing("/lock")], mine, seen))
            })
            .collect();
        let responses: Vec<_> = requests
            .into_iter()
            .map(|id| txn_response((*lab.outcome(id)).clone()))
            .collect();
        let won = responses
            .iter()
            .filter(|response| response.succeeded)
            .count();
        assert_eq!(won, 1, "seed {seed}");
        let winner = responses
            .iter()
            .position(|response| response.succeeded)
            .unwrap()
            + 1;
        for loser in responses.iter().filter(|response| !response.succeeded) {
            match &loser.responses[0].response {
                Some(ResponseUnion::Range(range)) => {
                    assert_eq!(range.kvs[0].value, format!("n{winner}"), "seed {seed}");
                }
                other => panic!("{other:?}"),
            }
        }
    }
}

#[test]
fn a_compaction_applies_to_every_node() {
    let mut lab = Lab::with_leader(3, 3);
    let leader = lab.leader();
    let follower = lab.follower();
    for value in ["1", "2", "3"] {
        lab.call(leader, put("/a", value)).unwrap();
    }
    let future = lab.call(follower, compact(9));
    assert_eq!(future, Err(Error::FutureRevision));
    let response = lab.call(follower, compact(3));
    assert_eq!(revision(&response), 4);
    assert_eq!(lab.call(leader, compact(3)), Err(Error::Compacted));
    lab.run_for(SECOND);
    for node in 1..=3 {
        let past = lab.call(n(node), at_revision("/a", 2));
        assert_eq!(past, Err(Error::Compacted), "n{node}");
        match lab.call(n(node), at_revision("/a", 3)) {
            Ok(Response::Range(range)) => assert_eq!(range.kvs[0].value, "2"),
            other => panic!("{other:?}"),
        }
    }
}

/// A member without a leader gives up after seven seconds. It has not proposed the request, so the client repeats it.
/// With a real cluster, `etcdctl put --command-timeout=30s` succeeds 0.9 s after the other members start again.
#[test]
fn a_write_without_a_leader_is_repeated_until_there_is_one() {
    let mut lab = Lab::with_leader(3, 11);
    let follower = lab.follower();
    isolate(&mut lab, 3);
    lab.run_for(5 * SECOND);
    let patient = lab.act(Action::Request {
        node: follower,
        request: put("/a", "1"),
        timeout_us: 30 * SECOND,
    });
    lab.run_for(12 * SECOND);
    lab.act(Action::Heal);
    let result = lab.outcome(patient.expect("a request has an ID"));
    assert_eq!(revision(&result), 2);
    let leader = lab.leader();
    match lab.call(leader, get("/a")) {
        Ok(Response::Range(range)) => assert_eq!(range.kvs[0].version, 1),
        other => panic!("{other:?}"),
    }
}

/// No member has ever proposed the request, so its result is known.
#[test]
fn a_write_without_a_leader_fails_at_the_deadline_of_its_client() {
    let mut lab = Lab::with_leader(3, 11);
    let follower = lab.follower();
    isolate(&mut lab, 3);
    lab.run_for(5 * SECOND);
    let requested_at = lab.run.now();
    let response = call_with_timeout(&mut lab, follower, put("/a", "1"), 9 * SECOND);
    assert_eq!(response, Err(Error::DeadlineExceeded));
    assert_eq!(lab.run.now(), requested_at + 9 * SECOND);
    assert!(!last_is_unknown(&lab));
    lab.act(Action::Heal);
    lab.until("a leader", |frame| frame.leader().is_some());
    lab.run_for(5 * SECOND);
    let leader = lab.leader();
    match lab.call(leader, get("/a")) {
        Ok(Response::Range(range)) => assert_eq!(range.count, 0),
        other => panic!("{other:?}"),
    }
}

/// etcd's client repeats a grant, unlike other writes. So it can hear that its own lease exists.
#[test]
fn a_repeated_grant_may_have_taken_effect_before() {
    let mut lab = Lab::with_leader(3, 12);
    let leader = lab.leader();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    lab.crash(others[0]);
    lab.crash(others[1]);
    let grant = lab.act(Action::Request {
        node: leader,
        request: Request::LeaseGrant(LeaseGrantRequest { ttl: 100, id: 7 }),
        timeout_us: 30 * SECOND,
    });
    lab.run_for(8 * SECOND);
    lab.restart(others[0]);
    let result = lab.outcome(grant.expect("a request has an ID"));
    assert_eq!(*result, Err(Error::LeaseExists));
    assert!(last_is_unknown(&lab));
}

/// The event of the timeout says that the result is unknown.
#[test]
fn a_write_that_timed_out_can_still_be_committed() {
    let mut lab = Lab::with_leader(3, 12);
    let leader = lab.leader();
    let others: Vec<NodeId> = (1..=3).map(n).filter(|node| *node != leader).collect();
    lab.crash(others[0]);
    lab.crash(others[1]);
    // The leader has not noticed yet that it lost its quorum.
    let put = txn(vec![], vec![put_op("/a", "1")], vec![]);
    let response = call_with_timeout(&mut lab, leader, put, 20 * SECOND);
    assert_eq!(response, Err(Error::Timeout));
    assert!(last_is_unknown(&lab));
    assert_eq!(lab.run.frame().node(leader).unwrap().keyspace.len(), 0);
    lab.restart(others[0]);
    lab.until("the leader to apply the write", |frame| {
        frame
            .node(leader)
            .is_some_and(|node| node.keyspace.len() == 1)
    });
}

/// etcd's client repeats every read but this one, which etcd writes to the log.
#[test]
fn the_status_of_authentication_is_asked_only_once() {
    let mut lab = Lab::with_leader(3, 12);
    let leader = lab.leader();
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.crash(node);
    }
    let status = Request::AuthStatus(AuthStatusRequest {});
    let response = call_with_timeout(&mut lab, leader, status, 20 * SECOND);
    assert_eq!(response, Err(Error::Timeout));
    let read = call_with_timeout(&mut lab, leader, get("/a"), 20 * SECOND);
    assert_eq!(read, Err(Error::DeadlineExceeded));
}

/// Whether the result of the last finished request is unknown.
fn last_is_unknown(lab: &Lab) -> bool {
    let events = lab.run.trace().since(EventId(0));
    let mut results = events.filter_map(|(_, event)| match &event.kind {
        EventKind::Responded { unknown, .. } => Some(*unknown),
        _ => None,
    });
    results.next_back().expect("a request has finished")
}

#[test]
fn too_large_requests_and_transactions_are_refused() {
    let mut lab = Lab::with_leader(1, 13);
    let half = "x".repeat(800_000);
    let both = txn(
        vec![],
        vec![put_op("/a", &half), put_op("/b", &half)],
        vec![],
    );
    assert_eq!(lab.call(n(1), both), Err(Error::RequestTooLarge));
    let one = txn(vec![], vec![put_op("/a", &half)], vec![]);
    lab.call(n(1), one).unwrap();
    let ops = (0..129).map(|at| put_op(&format!("/{at}"), "")).collect();
    assert_eq!(
        lab.call(n(1), txn(vec![], ops, vec![])),
        Err(Error::TooManyOps)
    );
}

/// A member has at most 5000 pending requests of all kinds.
#[test]
fn a_member_refuses_requests_when_too_many_are_pending() {
    let mut lab = Lab::with_leader(3, 14);
    let follower = lab.follower();
    isolate(&mut lab, 3);
    lab.run_for(4 * SECOND);
    let requests = [
        put("/a", "1"),
        txn(vec![], vec![range_op("/a", false)], vec![]),
        Request::LeaseKeepAlive(glassraft_base::etcd_api::LeaseKeepAliveRequest { id: 7 }),
        grant(60),
    ];
    for request in requests.iter().cycle().take(5_000) {
        lab.request(follower, request.clone());
    }
    for request in requests {
        // The client retries repeatable requests until its timeout.
        let response = lab.call(follower, request);
        assert_eq!(response, Err(Error::TooManyRequests));
    }
    // Status requests are not limited.
    status(&mut lab, follower);
}
