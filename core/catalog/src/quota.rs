//! The size of requests and of the store, as counted against the quota
//! (`storage/quota.go`).
//!
//! etcd compares the quota with the size of its database file. This store has no file. It
//! sums up etcd's own estimates of what a request adds.

use glassraft_base::etcd_api::{
    Operation, PutRequest, Request, RequestOp, RequestUnion, TxnRequest, Version,
};

/// The quota's estimate of a version's overhead (`kvOverhead`).
const VERSION_OVERHEAD_BYTES: u64 = 256;

/// The quota's estimate of a lease (`leaseOverhead`).
pub(super) const LEASE_OVERHEAD_BYTES: u64 = 64;

/// The maximum size that an operation may add to the store. `None` for an operation that needs no
/// space, such as a deletion: the NOSPACE alarm does not stop it (`etcdserver/apply/capped.go`).
///
/// The larger branch of a transaction counts, with its nested transactions.
#[must_use]
pub fn operation_cost_bytes(operation: &Operation) -> Option<u64> {
    match operation {
        Operation::Put(put) => Some(put_cost(put)),
        Operation::Txn(txn) => Some(txn_cost(txn)).filter(|&bytes| bytes > 0),
        Operation::LeaseGrant(_) => Some(LEASE_OVERHEAD_BYTES),
        _ => None,
    }
}

/// [`operation_cost_bytes`] of a request that is not proposed yet.
#[must_use]
pub fn request_cost_bytes(request: &Request) -> Option<u64> {
    match request {
        Request::Put(put) => Some(put_cost(put)),
        Request::Txn(txn) => Some(txn_cost(txn)).filter(|&bytes| bytes > 0),
        Request::LeaseGrant(_) => Some(LEASE_OVERHEAD_BYTES),
        _ => None,
    }
}

/// What the put of a key and a value counts against the quota (`costPut`).
fn version_cost(key: &[u8], value: &[u8]) -> u64 {
    VERSION_OVERHEAD_BYTES + key.len() as u64 + value.len() as u64
}

fn put_cost(put: &PutRequest) -> u64 {
    version_cost(&put.key, &put.value)
}

fn txn_cost(txn: &TxnRequest) -> u64 {
    let branch = |ops: &[RequestOp]| ops.iter().map(op_cost).sum::<u64>();
    branch(&txn.success).max(branch(&txn.failure))
}

fn op_cost(op: &RequestOp) -> u64 {
    match &op.request {
        Some(RequestUnion::Put(put)) => put_cost(put),
        Some(RequestUnion::Txn(txn)) => txn_cost(txn),
        _ => 0,
    }
}

/// The size of a version as counted against the quota.
pub(super) fn version_cost_bytes(version: &Version) -> u64 {
    version_cost(&version.kv.key, &version.kv.value)
}
