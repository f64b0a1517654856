//! The storage quota and alarms.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    AlarmAction, AlarmMember, AlarmRequest, AlarmResponse, AlarmType, DefragmentRequest,
    DeleteRangeRequest, Error, LeaseLeasesRequest, Request, RequestUnion, Response, member_id,
};
use glassraft_run::check::RunObserver;
use glassraft_tests::{Lab, get, n, put};
use glassraft_world::Setup;

use super::{SECOND, alarm, compact, grant, op, put_op, range_op, revision, status, txn};

fn delete(key: &str) -> Request {
    Request::DeleteRange(DeleteRangeRequest {
        key: key.to_owned().into(),
        ..DeleteRangeRequest::default()
    })
}

fn alarms(lab: &mut Lab, node: NodeId) -> Vec<AlarmMember> {
    match lab.call(node, alarm(AlarmAction::Get, 0)) {
        Ok(Response::Alarm(AlarmResponse { alarms, .. })) => alarms,
        other => panic!("unexpected response: {other:?}"),
    }
}

/// All members refuse writes that need space, and accept those that free it. The cluster accepts
/// writes again after a compaction, a defragmentation and the deactivation of the alarm, in this
/// order.
#[test]
fn a_full_cluster_accepts_writes_again_after_defragmentation() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.options.quota_bytes = 3_000;
    let mut lab = Lab::with_setup(setup, 4);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    let follower = lab.follower();
    let large = "x".repeat(500);
    for _ in 0..3 {
        lab.call(follower, put("/a", &large)).unwrap();
    }
    assert!(alarms(&mut lab, leader).is_empty());
    // The quota is checked before the request is validated.
    let id = lab.request(follower, put("", &large));
    assert_eq!(*lab.outcome(id), Err(Error::NoSpace));
    let follower_id = member_id(follower.number().into());
    let up = AlarmMember {
        member_id: follower_id,
        alarm: AlarmType::NoSpace.into(),
    };
    assert_eq!(alarms(&mut lab, leader), [up]);
    let errors = status(&mut lab, leader).errors;
    assert_eq!(errors, [format!("memberID:{follower_id} alarm:NOSPACE")]);
    let puts = txn(vec![], vec![put_op("/b", "1")], vec![]);
    for node in [leader, follower] {
        assert_eq!(lab.call(node, put("/b", "1")), Err(Error::NoSpace));
        assert_eq!(lab.call(node, puts.clone()), Err(Error::NoSpace));
        assert_eq!(lab.call(node, grant(60)), Err(Error::NoSpace));
        lab.call(node, get("/a")).unwrap();
        lab.call(node, txn(vec![], vec![range_op("/a", false)], vec![]))
            .unwrap();
    }
    let deletes = txn(
        vec![],
        vec![op(RequestUnion::DeleteRange(DeleteRangeRequest {
            key: "/c".into(),
            ..DeleteRangeRequest::default()
        }))],
        vec![],
    );
    lab.call(leader, deletes).unwrap();
    let at = revision(&lab.call(leader, delete("/a")));
    lab.call(leader, compact(at)).unwrap();
    let deactivate = alarm(AlarmAction::Deactivate, follower_id);
    lab.call(leader, deactivate.clone()).unwrap();
    assert!(alarms(&mut lab, follower).is_empty());
    // The compaction freed space within the file, which is still as large as before.
    assert_eq!(
        lab.call(follower, put("/a", &large.repeat(5))),
        Err(Error::NoSpace)
    );
    for node in 1..=3 {
        let defragment = Request::Defragment(DefragmentRequest {});
        lab.call(n(node), defragment).unwrap();
    }
    let small = status(&mut lab, follower);
    assert_eq!(small.db_size, small.db_size_in_use);
    lab.call(leader, deactivate).unwrap();
    lab.call(follower, put("/a", &large)).unwrap();
}

/// Leases do not expire while the alarm is active, and expire immediately afterwards.
#[test]
fn a_corrupt_alarm_allows_only_reads() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.call(follower, put("/a", "1")).unwrap();
    lab.call(follower, grant(5)).unwrap();
    let corrupt = |action: AlarmAction| {
        Request::Alarm(AlarmRequest {
            action: action.into(),
            member_id: 0,
            alarm: AlarmType::Corrupt.into(),
        })
    };
    lab.call(leader, corrupt(AlarmAction::Activate)).unwrap();
    let reads = txn(vec![], vec![range_op("/a", false)], vec![]);
    let writes = txn(vec![], vec![put_op("/b", "1")], vec![]);
    for node in [leader, follower] {
        for request in [
            put("/b", "1"),
            delete("/a"),
            writes.clone(),
            compact(2),
            grant(60),
        ] {
            assert_eq!(lab.call(node, request), Err(Error::Corrupt));
        }
        lab.call(node, get("/a")).unwrap();
        lab.call(node, reads.clone()).unwrap();
    }
    lab.run_for(30 * SECOND);
    assert_eq!(lease_count(&mut lab, follower), 1);
    lab.call(leader, corrupt(AlarmAction::Deactivate)).unwrap();
    lab.run_for(10 * SECOND);
    assert_eq!(lease_count(&mut lab, follower), 0);
    assert_eq!(revision(&lab.call(follower, put("/b", "1"))), 3);
}

fn lease_count(lab: &mut Lab, node: NodeId) -> usize {
    match lab.call(node, Request::LeaseLeases(LeaseLeasesRequest {})) {
        Ok(Response::LeaseLeases(list)) => list.leases.len(),
        other => panic!("unexpected response: {other:?}"),
    }
}

/// Both puts fit when they are proposed, but not together. As in etcd, the second one is applied,
/// and its client receives an error.
#[test]
fn concurrent_puts_can_exceed_the_quota() {
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.options.quota_bytes = 2_000;
    let mut lab = Lab::with_setup(setup, 5);
    lab.until("a leader", |frame| frame.leader().is_some());
    let leader = lab.leader();
    let large = "x".repeat(1_000);
    let first = lab.request(leader, put("/a", &large));
    let second = lab.request(leader, put("/b", &large));
    lab.outcome(first).as_ref().as_ref().unwrap();
    assert_eq!(*lab.outcome(second), Err(Error::NoSpace));
    assert_eq!(
        alarms(&mut lab, leader).len(),
        3,
        "every member activates its alarm"
    );
    match lab.call(leader, get("/b")) {
        Ok(Response::Range(range)) => assert_eq!(range.count, 1),
        other => panic!("{other:?}"),
    }
    lab.assert_frame_and_leaders("after the quota was exceeded");
    let mut observer = RunObserver::new();
    observer.catch_up(lab.run.trace()).unwrap();
    assert_eq!(observer.first_violation(), None);
}
