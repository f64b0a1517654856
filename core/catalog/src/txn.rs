//! Transactions (`etcdserver/txn/txn.go`).
//!
//! A transaction runs in three steps. First all conditions are evaluated against the store as
//! it is, those of nested transactions included: this gives the [`TxnPath`]. Then all
//! operations on the path are checked. Only then is the first one applied.

use std::cmp::Ordering;

use glassraft_base::etcd_api::{
    Compare, CompareResult, CompareTarget, Error, KeyRange, KeyValue, PutRequest, RangeRequest,
    RequestOp, RequestUnion, ResponseHeader, ResponseOp, ResponseUnion, TargetUnion, TxnRequest,
    TxnResponse,
};

use super::{Catalog, WriteTxn};

/// Whether each transaction succeeds, in depth-first order: the outer one, then those nested in
/// the branch it takes.
#[derive(Debug)]
struct TxnPath(Vec<bool>);

impl TxnPath {
    fn of(catalog: &Catalog, txn: &TxnRequest) -> Self {
        let mut path = Self(Vec::new());
        path.extend(catalog, txn);
        path
    }

    fn extend(&mut self, catalog: &Catalog, txn: &TxnRequest) {
        let succeeds = txn
            .compare
            .iter()
            .all(|compare| compare_holds(catalog, compare));
        self.0.push(succeeds);
        for op in branch(txn, succeeds) {
            if let Some(RequestUnion::Txn(inner)) = &op.request {
                self.extend(catalog, inner);
            }
        }
    }
}

fn branch(txn: &TxnRequest, succeeds: bool) -> &[RequestOp] {
    if succeeds { &txn.success } else { &txn.failure }
}

/// Calls `visit` for every operation on the path. Nested transactions are entered, not
/// visited.
fn visit_ops<'a>(
    txn: &'a TxnRequest,
    path: &mut impl Iterator<Item = bool>,
    visit: &mut impl FnMut(&'a RequestUnion) -> Result<(), Error>,
) -> Result<(), Error> {
    let succeeds = path.next().unwrap_or_default();
    for op in branch(txn, succeeds) {
        match &op.request {
            Some(RequestUnion::Txn(inner)) => visit_ops(inner, path, visit)?,
            Some(other) => visit(other)?,
            None => {}
        }
    }
    Ok(())
}

/// Whether a condition holds for all keys in its range. A missing key compares as one with all
/// numbers 0, but no comparison with its value holds.
fn compare_holds(catalog: &Catalog, compare: &Compare) -> bool {
    let range = KeyRange::new(&compare.key, &compare.range_end);
    let mut found = catalog.visible(&range, catalog.revision()).peekable();
    if found.peek().is_none() {
        return compare.target() != CompareTarget::Value
            && compare_matches(compare, &KeyValue::default());
    }
    found.all(|version| compare_matches(compare, &version.kv))
}

fn compare_matches(compare: &Compare, kv: &KeyValue) -> bool {
    // An operand of another type than the target counts as 0 or as an empty value. An unknown
    // target compares as equal, and an unknown result always holds.
    let operand = compare.target_union.as_ref();
    let order = match CompareTarget::from_i32(compare.target) {
        Some(CompareTarget::Version) => kv.version.cmp(&match operand {
            Some(TargetUnion::Version(version)) => *version,
            _ => 0,
        }),
        Some(CompareTarget::Create) => kv.create_revision.cmp(&match operand {
            Some(TargetUnion::CreateRevision(revision)) => *revision,
            _ => 0,
        }),
        Some(CompareTarget::Mod) => kv.mod_revision.cmp(&match operand {
            Some(TargetUnion::ModRevision(revision)) => *revision,
            _ => 0,
        }),
        Some(CompareTarget::Lease) => kv.lease.cmp(&match operand {
            Some(TargetUnion::Lease(lease)) => *lease,
            _ => 0,
        }),
        Some(CompareTarget::Value) => kv.value[..].cmp(match operand {
            Some(TargetUnion::Value(value)) => value,
            _ => b"",
        }),
        None => Ordering::Equal,
    };
    match CompareResult::from_i32(compare.result) {
        Some(CompareResult::Equal) => order == Ordering::Equal,
        Some(CompareResult::NotEqual) => order != Ordering::Equal,
        Some(CompareResult::Greater) => order == Ordering::Greater,
        Some(CompareResult::Less) => order == Ordering::Less,
        None => true,
    }
}

/// Checks that a put will succeed (`checkRequestPut`).
fn check_put(catalog: &Catalog, put: &PutRequest) -> Result<(), Error> {
    if put.lease != 0 && catalog.lease(put.lease).is_none() {
        return Err(Error::LeaseNotFound);
    }
    if (put.ignore_value || put.ignore_lease) && catalog.get(&put.key).is_none() {
        return Err(Error::KeyNotFound);
    }
    Ok(())
}

/// Checks that a range can be read (`checkRequestRange`). Unlike outside a transaction, a
/// negative revision counts as compacted after the first compaction.
fn check_range(catalog: &Catalog, range: &RangeRequest) -> Result<(), Error> {
    match range.revision {
        0 => Ok(()),
        revision if revision > catalog.revision() => Err(Error::FutureRevision),
        revision if revision < catalog.compacted() => Err(Error::Compacted),
        _ => Ok(()),
    }
}

/// Checks all operations on the path, in their order.
fn check(catalog: &Catalog, txn: &TxnRequest, path: &TxnPath) -> Result<(), Error> {
    visit_ops(txn, &mut path.0.iter().copied(), &mut |op| match op {
        RequestUnion::Put(put) => check_put(catalog, put),
        RequestUnion::Range(range) => check_range(catalog, range),
        RequestUnion::DeleteRange(_) | RequestUnion::Txn(_) => Ok(()),
    })
}

/// Whether an operation may fail although [`check`] has passed: a put that keeps the value or
/// the lease fails if the transaction has already deleted the key. A real etcd server then
/// stops with "unexpected error during txn".
fn may_fail_midway(txn: &TxnRequest, path: &TxnPath) -> bool {
    let mut keeps = false;
    let mut deletes = false;
    let visited = visit_ops(txn, &mut path.0.iter().copied(), &mut |op| {
        match op {
            RequestUnion::Put(put) => keeps |= put.ignore_value || put.ignore_lease,
            RequestUnion::DeleteRange(_) => deletes = true,
            RequestUnion::Range(_) | RequestUnion::Txn(_) => {}
        }
        Ok(())
    });
    visited.is_ok() && keeps && deletes
}

impl Catalog {
    /// Runs a transaction for which [`TxnRequest::is_read_only`] holds.
    ///
    /// # Errors
    /// A revision is compacted or in the future, or an operation is not a range.
    pub fn read_txn(&self, request: &TxnRequest) -> Result<TxnResponse, Error> {
        let path = TxnPath::of(self, request);
        check(self, request, &path)?;
        let succeeded = path.0.first().copied().unwrap_or_default();
        let mut responses = Vec::new();
        for op in branch(request, succeeded) {
            let Some(RequestUnion::Range(range)) = &op.request else {
                return Err(Error::KeyNotFound);
            };
            responses.push(response_op(ResponseUnion::Range(self.range(range)?)));
        }
        Ok(TxnResponse {
            header: Some(ResponseHeader {
                revision: self.revision(),
                ..ResponseHeader::default()
            }),
            succeeded,
            responses,
        })
    }
}

impl WriteTxn<'_> {
    /// Runs a transaction that [`glassraft_base::etcd_api::Request::validate`] has accepted.
    ///
    /// # Errors
    /// The error of an operation; the store is unchanged.
    pub fn txn(&mut self, request: &TxnRequest) -> Result<TxnResponse, Error> {
        let path = TxnPath::of(self.catalog, request);
        check(self.catalog, request, &path)?;
        let before =
            may_fail_midway(request, &path).then(|| (self.catalog.clone(), self.changes.clone()));
        match self.apply(request, &mut path.0.iter().copied()) {
            Ok(response) => Ok(TxnResponse {
                header: Some(self.header()),
                ..response
            }),
            Err(error) => {
                if let Some((catalog, changes)) = before {
                    *self.catalog = catalog;
                    self.changes = changes;
                }
                Err(error)
            }
        }
    }

    /// Applies the operations on the path. The responses of nested transactions have empty
    /// headers, as etcd's.
    fn apply(
        &mut self,
        request: &TxnRequest,
        path: &mut impl Iterator<Item = bool>,
    ) -> Result<TxnResponse, Error> {
        let succeeded = path.next().unwrap_or_default();
        let ops = branch(request, succeeded);
        let mut responses = Vec::with_capacity(ops.len());
        for op in ops {
            responses.push(match &op.request {
                Some(RequestUnion::Range(range)) => {
                    let response = self.catalog.range_at(range, self.revision())?;
                    response_op(ResponseUnion::Range(response))
                }
                Some(RequestUnion::Put(put)) => response_op(ResponseUnion::Put(self.put(put)?)),
                Some(RequestUnion::DeleteRange(delete)) => {
                    response_op(ResponseUnion::DeleteRange(self.delete_range(delete)))
                }
                Some(RequestUnion::Txn(inner)) => {
                    response_op(ResponseUnion::Txn(self.apply(inner, path)?))
                }
                None => ResponseOp::default(),
            });
        }
        Ok(TxnResponse {
            header: Some(ResponseHeader::default()),
            succeeded,
            responses,
        })
    }
}

fn response_op(response: ResponseUnion) -> ResponseOp {
    ResponseOp {
        response: Some(response),
    }
}
