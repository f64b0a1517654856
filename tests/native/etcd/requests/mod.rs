//! Client requests: replication, errors, maintenance and auth. `leases.rs` tests leases.

mod auth;
mod maintenance;
mod quota;
mod random_runs;
mod writes;

use glassraft_base::etcd_api::{
    AlarmAction, AlarmRequest, AlarmType, CompactionRequest, Compare, Error, LeaseGrantRequest,
    PutRequest, RangeRequest, Request, RequestOp, RequestUnion, Response, StatusRequest,
    StatusResponse, TxnRequest,
};
use glassraft_base::{Micros, NodeId};
use glassraft_tests::{Lab, n};
use glassraft_world::Action;

pub(crate) const SECOND: Micros = 1_000_000;

pub(crate) fn op(request: RequestUnion) -> RequestOp {
    RequestOp {
        request: Some(request),
    }
}

pub(crate) fn put_op(key: &str, value: &str) -> RequestOp {
    op(RequestUnion::Put(PutRequest {
        key: key.to_owned().into(),
        value: value.to_owned().into(),
        ..PutRequest::default()
    }))
}

pub(crate) fn range_op(key: &str, serializable: bool) -> RequestOp {
    op(RequestUnion::Range(RangeRequest {
        key: key.to_owned().into(),
        serializable,
        ..RangeRequest::default()
    }))
}

pub(crate) fn txn(
    compare: Vec<Compare>,
    success: Vec<RequestOp>,
    failure: Vec<RequestOp>,
) -> Request {
    Request::Txn(TxnRequest {
        compare,
        success,
        failure,
    })
}

pub(crate) fn compact(revision: i64) -> Request {
    Request::Compaction(CompactionRequest {
        revision,
        physical: true,
    })
}

pub(crate) fn grant(ttl: i64) -> Request {
    Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 })
}

pub(crate) fn alarm(action: AlarmAction, member_id: u64) -> Request {
    Request::Alarm(AlarmRequest {
        action: action.into(),
        member_id,
        alarm: AlarmType::NoSpace.into(),
    })
}

pub(crate) fn status(lab: &mut Lab, node: NodeId) -> StatusResponse {
    match lab.call(node, Request::Status(StatusRequest {})) {
        Ok(Response::Status(status)) => status,
        other => panic!("unexpected response: {other:?}"),
    }
}

pub(crate) fn revision(result: &Result<Response, Error>) -> i64 {
    let response = result.as_ref().expect("the request succeeded");
    response.header().expect("a response has a header").revision
}

/// Cuts all links.
pub(crate) fn isolate(lab: &mut Lab, nodes: u8) {
    let groups = (1..=nodes).map(|node| vec![n(node)]).collect();
    lab.act(Action::Partition { groups });
}
