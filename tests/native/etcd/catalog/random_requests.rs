//! Random requests with few keys, so that they conflict often.

use glassraft_base::etcd_api::{
    Changes, Compare, DeleteRangeRequest, Error, PutRequest, RangeRequest, Request, RequestOp,
    TargetUnion, TxnRequest, TxnResponse,
};
use glassraft_catalog::Catalog;
use glassraft_tests::recordings::Random;
use prost::bytes::Bytes;

use super::model::Model;
use super::op;

/// A request to the catalog or to the model.
#[derive(Clone, Debug)]
pub(crate) enum CatalogRequest {
    Put(PutRequest),
    Delete(DeleteRangeRequest),
    Txn(TxnRequest),
    Range(RangeRequest),
    Compact(i64),
    Grant(i64),
    Revoke(i64),
}

/// The number of different lease IDs.
const LEASES: u64 = 4;

fn key(random: &mut Random) -> Bytes {
    let keys = ["a", "ab", "b", "c", "d", "dd", "e", "\0", "\u{7f}"];
    keys[random.index(keys.len())].into()
}

fn value(random: &mut Random) -> Bytes {
    Bytes::from("x".repeat(random.index(4)))
}

fn range_end(random: &mut Random) -> Bytes {
    match random.below(6) {
        0..3 => Bytes::new(),
        3 => "\0".into(),
        _ => key(random),
    }
}

fn lease(random: &mut Random) -> i64 {
    let lease = i64::try_from(random.below(LEASES) + 1).expect("few leases");
    if random.chance(50) { 0 } else { lease }
}

/// A random revision: mostly the current one, an old one, or an invalid one.
pub(crate) fn revision(random: &mut Random, newest: i64) -> i64 {
    match random.below(8) {
        0..4 => 0,
        4 => -1,
        5 => newest + 1,
        _ => i64::try_from(random.magnitude(20)).expect("small") % (newest + 1),
    }
}

fn put(random: &mut Random) -> PutRequest {
    let ignore_value = random.chance(12);
    let ignore_lease = random.chance(12);
    PutRequest {
        key: key(random),
        value: if ignore_value {
            Bytes::new()
        } else {
            value(random)
        },
        lease: if ignore_lease { 0 } else { lease(random) },
        prev_kv: random.chance(50),
        ignore_value,
        ignore_lease,
    }
}

fn delete(random: &mut Random) -> DeleteRangeRequest {
    DeleteRangeRequest {
        key: key(random),
        range_end: range_end(random),
        prev_kv: random.chance(50),
    }
}

pub(crate) fn range(random: &mut Random, newest: i64) -> RangeRequest {
    let mut bound = || match random.below(5) {
        0 => i64::try_from(random.below(40)).expect("small"),
        _ => 0,
    };
    RangeRequest {
        min_mod_revision: bound(),
        max_mod_revision: bound(),
        min_create_revision: bound(),
        max_create_revision: bound(),
        key: key(random),
        range_end: range_end(random),
        limit: i64::try_from(random.below(5)).expect("small") - 1,
        revision: revision(random, newest),
        sort_order: i32::try_from(random.below(3)).expect("small"),
        sort_target: i32::try_from(random.below(5)).expect("small"),
        serializable: random.chance(50),
        keys_only: random.chance(20),
        count_only: random.chance(20),
    }
}

fn compare(random: &mut Random) -> Compare {
    let number = i64::try_from(random.below(30)).expect("small");
    let small = number % 4;
    Compare {
        result: i32::try_from(random.below(4)).expect("small"),
        target: i32::try_from(random.below(5)).expect("small"),
        key: key(random),
        target_union: match random.below(7) {
            0 => Some(TargetUnion::Version(small)),
            1 => Some(TargetUnion::CreateRevision(number)),
            2 => Some(TargetUnion::ModRevision(number)),
            3 => Some(TargetUnion::Value(value(random))),
            4 => Some(TargetUnion::Lease(small)),
            _ => None,
        },
        range_end: range_end(random),
    }
}

fn txn(random: &mut Random, newest: i64, depth: u32) -> TxnRequest {
    let success = ops(random, newest, depth);
    let failure = ops(random, newest, depth);
    TxnRequest {
        compare: (0..random.below(3)).map(|_| compare(random)).collect(),
        success,
        failure,
    }
}

fn ops(random: &mut Random, newest: i64, depth: u32) -> Vec<RequestOp> {
    let count = random.below(4);
    let any = |_| match random.below(8) {
        0..3 => op(put(random)),
        3..5 => op(delete(random)),
        5 if depth > 0 => op(txn(random, newest, depth - 1)),
        _ => op(range(random, newest)),
    };
    (0..count).map(any).collect()
}

/// A random request that etcd's API layer accepts.
pub(crate) fn random_request(random: &mut Random, newest: i64) -> CatalogRequest {
    loop {
        let request = match random.below(20) {
            0..7 => CatalogRequest::Put(put(random)),
            7..9 => CatalogRequest::Delete(delete(random)),
            9..14 => CatalogRequest::Txn(txn(random, newest, 2)),
            14..17 => CatalogRequest::Range(range(random, newest)),
            17 => CatalogRequest::Compact(revision(random, newest)),
            18 => {
                CatalogRequest::Grant(i64::try_from(random.below(LEASES) + 1).expect("few leases"))
            }
            _ => {
                CatalogRequest::Revoke(i64::try_from(random.below(LEASES) + 1).expect("few leases"))
            }
        };
        let api_request = match &request {
            CatalogRequest::Put(put) => Request::Put(put.clone()),
            CatalogRequest::Delete(delete) => Request::DeleteRange(delete.clone()),
            CatalogRequest::Txn(txn) => Request::Txn(txn.clone()),
            _ => return request,
        };
        if api_request.validate().is_ok() {
            return request;
        }
    }
}

/// Applies a request to the catalog. Returns the changes, and the response in a comparable form.
pub(crate) fn apply(catalog: &mut Catalog, request: &CatalogRequest) -> (Changes, String) {
    let mut changes = Changes::new();
    let response = match request {
        CatalogRequest::Put(put) => {
            let mut write = catalog.write();
            let response = write.put(put);
            changes = write.end();
            format!("{response:?}")
        }
        CatalogRequest::Delete(delete) => {
            let mut write = catalog.write();
            let response = write.delete_range(delete);
            changes = write.end();
            format!("{response:?}")
        }
        CatalogRequest::Txn(txn) => {
            let reads = txn.is_read_only().then(|| catalog.read_txn(txn));
            let mut write = catalog.write();
            let response = write.txn(txn);
            changes = write.end();
            if let Some(read) = reads {
                assert_eq!(read, response, "read-only: {txn:?}");
            }
            format!("{response:?}")
        }
        CatalogRequest::Range(range) => format!("{:?}", catalog.range(range)),
        CatalogRequest::Compact(revision) => format!("{:?}", catalog.compact(*revision)),
        CatalogRequest::Grant(id) => {
            let granted = catalog.grant_lease(*id, 60, 2);
            format!("{:?}", granted.map(|granted| granted.ttl))
        }
        CatalogRequest::Revoke(id) => {
            let revoked = catalog.revoke_lease(*id, None);
            let response = format!("{:?}", revoked.as_ref().map(|_| ()));
            changes = revoked.unwrap_or_default();
            response
        }
    };
    (changes, response)
}

/// Applies a request to the model. Returns the response in the same form as [`apply`].
pub(crate) fn apply_to_model(model: &mut Model, request: &CatalogRequest) -> String {
    match request {
        CatalogRequest::Put(put) => format!("{:?}", model.put(put)),
        CatalogRequest::Delete(delete) => format!("{:?}", model.delete_range(delete)),
        CatalogRequest::Txn(txn) => {
            let response: Result<TxnResponse, Error> = model.txn(txn);
            format!("{response:?}")
        }
        CatalogRequest::Range(range) => format!("{:?}", model.range(range)),
        CatalogRequest::Compact(revision) => format!("{:?}", model.compact(*revision)),
        CatalogRequest::Grant(id) => {
            let granted = if model.leases.contains_key(id) {
                Err(Error::LeaseExists)
            } else {
                Ok(60)
            };
            model.leases.entry(*id).or_insert(60);
            format!("{granted:?}")
        }
        CatalogRequest::Revoke(id) => format!("{:?}", model.revoke(*id)),
    }
}
