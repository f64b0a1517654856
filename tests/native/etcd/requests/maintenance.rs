//! Maintenance requests: status, hashes, snapshots and leader transfers.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    AlarmAction, Error, HashKvRequest, HashRequest, MemberListRequest, MoveLeaderRequest,
    RangeRequest, Request, Response, SnapshotRequest, VERSION, member_id,
};
use glassraft_catalog::Catalog;
use glassraft_tests::{Lab, add, n, put};
use glassraft_world::Action;

use super::{SECOND, alarm, compact, grant, isolate, range_op, status, txn};

#[test]
fn status_reports_the_state_of_the_member() {
    let mut lab = Lab::with_leader(3, 6);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.call(leader, put("/a", "1")).unwrap();
    lab.run_for(SECOND);
    let leader_id = member_id(leader.number().into());
    for node in [leader, follower] {
        let status = status(&mut lab, node);
        let frame = lab.run.frame().node(node).unwrap();
        assert_eq!(status.version, VERSION);
        assert_eq!(status.leader, leader_id);
        assert_eq!(status.raft_term, frame.term);
        assert_eq!(status.raft_index, frame.commit);
        assert_eq!(status.raft_applied_index, frame.applied);
        assert_eq!(status.header.unwrap().revision, 2);
        assert!(status.errors.is_empty() && !status.is_learner);
        assert!(status.db_size >= status.db_size_in_use && status.db_size_in_use > 0);
    }
    isolate(&mut lab, 3);
    lab.run_for(5 * SECOND);
    let alone = status(&mut lab, follower);
    assert_eq!(alone.leader, 0);
    assert_eq!(alone.errors, ["etcdserver: no leader"]);
}

#[test]
fn members_with_the_same_applied_index_have_the_same_hashes() {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    for value in ["1", "2", "3"] {
        lab.call(leader, put("/a", value)).unwrap();
    }
    lab.run_for(SECOND);
    let mut hashes = Vec::new();
    let mut key_hashes = Vec::new();
    for node in 1..=3 {
        match lab.call(n(node), Request::Hash(HashRequest {})) {
            Ok(Response::Hash(response)) => hashes.push(response.hash),
            other => panic!("{other:?}"),
        }
        for revision in [0, 3] {
            let request = Request::HashKv(HashKvRequest { revision });
            match lab.call(n(node), request) {
                Ok(Response::HashKv(response)) => {
                    assert_eq!(response.header.unwrap().revision, 4);
                    assert_eq!(response.compact_revision, -1);
                    key_hashes.push((revision, response.hash));
                }
                other => panic!("{other:?}"),
            }
        }
    }
    hashes.dedup();
    assert_eq!(hashes.len(), 1);
    assert!(key_hashes.chunks(2).all(|pair| pair == &key_hashes[..2]));
    assert_ne!(key_hashes[0].1, key_hashes[1].1);
    let future = Request::HashKv(HashKvRequest { revision: 9 });
    assert_eq!(lab.call(leader, future), Err(Error::FutureRevision));
    lab.call(leader, compact(3)).unwrap();
    // The hash of the compacted revision is kept.
    lab.call(leader, Request::HashKv(HashKvRequest { revision: 3 }))
        .unwrap();
    let past = Request::HashKv(HashKvRequest { revision: 2 });
    assert_eq!(lab.call(leader, past), Err(Error::Compacted));
}

#[test]
fn a_snapshot_contains_the_catalog() {
    let mut lab = Lab::with_leader(3, 8);
    let leader = lab.leader();
    lab.call(leader, put("/a", "1")).unwrap();
    lab.call(leader, grant(60)).unwrap();
    match lab.call(leader, Request::Snapshot(SnapshotRequest {})) {
        Ok(Response::Snapshot(snapshot)) => {
            let held = lab.run.view(leader).and_then(|view| view.catalog);
            assert_eq!(Catalog::decode(&snapshot.blob).as_ref(), held);
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn move_leader_responds_after_the_transfer() {
    let mut lab = Lab::with_leader(3, 9);
    let leader = lab.leader();
    let follower = lab.follower();
    let to = |id| Request::MoveLeader(MoveLeaderRequest { target_id: id });
    let of = |node: NodeId| to(member_id(node.number().into()));
    assert_eq!(lab.call(follower, of(leader)), Err(Error::NotLeader));
    assert_eq!(lab.call(leader, to(777)), Err(Error::BadLeaderTransferee));
    lab.call(leader, of(leader)).unwrap();
    assert_eq!(lab.leader(), leader);
    let response = lab.call(leader, of(follower)).unwrap();
    assert_eq!(response.header(), None);
    assert_eq!(lab.leader(), follower);
    // The request fails if the transfer does not complete.
    lab.crash(leader);
    let requested_at = lab.run.now();
    let failed = lab.call(follower, of(leader));
    assert_eq!(failed, Err(Error::DeadlineExceeded));
    assert_eq!(lab.run.now(), requested_at + 5 * SECOND);
    assert_eq!(lab.leader(), follower);
}

#[test]
fn a_learner_refuses_most_requests() {
    let mut lab = Lab::with_leader(3, 10);
    let leader = lab.leader();
    lab.run_for(6 * SECOND);
    let added = lab.call(leader, add(4, true));
    let id = match added {
        Ok(Response::MemberAdd(added)) => added.member.unwrap().id,
        other => panic!("{other:?}"),
    };
    lab.act(Action::Join { node: n(4) });
    lab.run_for(3 * SECOND);
    assert!(status(&mut lab, n(4)).is_learner);
    let mut serializable = RangeRequest {
        key: "/a".into(),
        serializable: true,
        ..RangeRequest::default()
    };
    let allowed = Request::Range(serializable.clone());
    lab.call(n(4), allowed).unwrap();
    serializable.serializable = false;
    for refused in [
        Request::Range(serializable),
        // The request is refused before it is validated.
        put("", "1"),
        txn(vec![], vec![range_op("/a", true)], vec![]),
        grant(60),
        Request::MemberList(MemberListRequest::default()),
        Request::Hash(HashRequest {}),
        alarm(AlarmAction::Get, 0),
    ] {
        let response = lab.call(n(4), refused);
        assert_eq!(response, Err(Error::NotSupportedForLearner));
    }
    let move_to_learner = Request::MoveLeader(MoveLeaderRequest { target_id: id });
    assert_eq!(
        lab.call(leader, move_to_learner),
        Err(Error::BadLeaderTransferee)
    );
}
