//! Runs that were recorded by earlier versions.

use glassraft_base::Behaviour;
use glassraft_base::etcd_api::{
    PutRequest, Request, RequestUnion, StreamRequest, TxnRequest, WatchRequest, WatchRequestUnion,
};
use glassraft_run::RecordedAction;
use glassraft_world::Action;

/// Whether a run with these actions can take another course than in the version that recorded it. Only runs of the first
/// behaviours can: each later one is simulated as it was.
pub fn may_differ<'a>(
    recorded: Behaviour,
    actions: impl IntoIterator<Item = &'a RecordedAction>,
) -> bool {
    recorded < Behaviour::FIRST_EXACT
        && actions
            .into_iter()
            .any(|recorded_action| match &recorded_action.action {
                Action::Output { .. } => true,
                action => recorded < Behaviour(2) && has_other_result(action),
            })
}

/// Whether an action on etcd can have another result than with behaviour 1.
fn has_other_result(action: &Action) -> bool {
    match action {
        Action::Request { request, .. } => !is_answered_as_before(request),
        Action::External { action, .. } => has_other_result(action),
        Action::OpenStream { request, .. } | Action::SendOnStream { request, .. } => {
            match request {
                StreamRequest::Watch(WatchRequest { request }) => match request {
                    Some(WatchRequestUnion::Create(watch)) => {
                        watch.start_revision < 0 || watch.progress_notify
                    }
                    Some(WatchRequestUnion::Progress(_)) => true,
                    Some(WatchRequestUnion::Cancel(_)) | None => false,
                },
                StreamRequest::LeaseKeepAlive(_) => false,
            }
        }
        // Users are checked in another order.
        Action::WithToken { .. } => true,
        _ => false,
    }
}

fn is_answered_as_before(request: &Request) -> bool {
    match request {
        Request::Put(put) => has_one_check(put),
        Request::DeleteRange(_)
        | Request::LeaseGrant(_)
        | Request::LeaseRevoke(_)
        | Request::LeaseKeepAlive(_)
        | Request::LeaseTimeToLive(_)
        | Request::LeaseLeases(_)
        | Request::MoveLeader(_) => true,
        Request::Range(range) => !range.keys_only,
        Request::Txn(txn) => has_one_kind_of_error(txn),
        _ => false,
    }
}

/// Whether at most the lease or the old value of a put can be missing. Both are checked in another order now.
fn has_one_check(put: &PutRequest) -> bool {
    put.lease == 0 || !(put.ignore_value || put.ignore_lease)
}

/// Whether the order in which etcd checks the operations does not matter.
fn has_one_kind_of_error(txn: &TxnRequest) -> bool {
    let mut operations = txn.success.iter().chain(&txn.failure);
    operations.all(|operation| match &operation.request {
        Some(RequestUnion::Range(range)) => range.revision == 0 && !range.keys_only,
        Some(RequestUnion::Txn(_)) => false,
        Some(RequestUnion::Put(put)) => has_one_check(put),
        Some(RequestUnion::DeleteRange(_)) | None => true,
    })
}
