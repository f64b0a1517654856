//! A simple model of the catalog that copies all keys for each revision. It shares only the message
//! types with the catalog.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::etcd_api::{
    Compare, DeleteRangeRequest, DeleteRangeResponse, Error, KeyValue, PutRequest, PutResponse,
    RangeRequest, RangeResponse, RequestOp, RequestUnion, ResponseHeader, ResponseOp,
    ResponseUnion, SortTarget, TargetUnion, TxnRequest, TxnResponse,
};
use prost::bytes::Bytes;

use super::header;

type Keyspace = BTreeMap<Bytes, KeyValue>;

/// A change of a key.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct KeyChange {
    pub(crate) revision: i64,
    pub(crate) key: Bytes,
    pub(crate) after: Option<KeyValue>,
}

#[derive(Clone, Debug)]
pub(crate) struct Model {
    /// The keys and values at each revision. Revisions 0 and 1 are empty.
    revisions: Vec<Keyspace>,
    pub(crate) changes: Vec<KeyChange>,
    pub(crate) compacted: i64,
    pub(crate) leases: BTreeMap<i64, i64>,
}

/// A transaction in progress.
struct ModelTxn<'a> {
    model: &'a Model,
    keyspace: Keyspace,
    changes: Vec<KeyChange>,
}

impl Model {
    pub(crate) fn new() -> Self {
        Self {
            revisions: vec![Keyspace::new(); 2],
            changes: Vec::new(),
            compacted: -1,
            leases: BTreeMap::new(),
        }
    }

    pub(crate) fn revision(&self) -> i64 {
        i64::try_from(self.revisions.len()).expect("few revisions") - 1
    }

    pub(crate) fn keyspace(&self, revision: i64) -> &Keyspace {
        &self.revisions[usize::try_from(revision).expect("not below 0")]
    }

    pub(crate) fn keys_of_lease(&self, lease: i64) -> BTreeSet<Bytes> {
        let keyspace = self.keyspace(self.revision()).values();
        let attached = keyspace.filter(|kv| kv.lease == lease);
        attached.map(|kv| kv.key.clone()).collect()
    }

    fn start_txn(&self) -> ModelTxn<'_> {
        ModelTxn {
            model: self,
            keyspace: self.keyspace(self.revision()).clone(),
            changes: Vec::new(),
        }
    }

    fn commit(&mut self, keyspace: Keyspace, changes: Vec<KeyChange>) {
        if !changes.is_empty() {
            self.revisions.push(keyspace);
            self.changes.extend(changes);
        }
    }

    pub(crate) fn put(&mut self, request: &PutRequest) -> Result<PutResponse, Error> {
        if request.lease != 0 && !self.leases.contains_key(&request.lease) {
            return Err(Error::LeaseNotFound);
        }
        let mut txn = self.start_txn();
        let response = txn.put(request)?;
        let keyspace = txn.keyspace;
        let changes = txn.changes;
        self.commit(keyspace, changes);
        Ok(response)
    }

    pub(crate) fn delete_range(&mut self, request: &DeleteRangeRequest) -> DeleteRangeResponse {
        let mut txn = self.start_txn();
        let response = txn.delete_range(request);
        let keyspace = txn.keyspace;
        let changes = txn.changes;
        self.commit(keyspace, changes);
        response
    }

    pub(crate) fn range(&self, request: &RangeRequest) -> Result<RangeResponse, Error> {
        self.start_txn().range(request)
    }

    pub(crate) fn txn(&mut self, request: &TxnRequest) -> Result<TxnResponse, Error> {
        let mut txn = self.start_txn();
        txn.check(request)?;
        let mut response = txn.txn(request)?;
        response.header = header(txn.current_revision());
        let keyspace = txn.keyspace;
        let changes = txn.changes;
        self.commit(keyspace, changes);
        Ok(response)
    }

    pub(crate) fn revoke(&mut self, lease: i64) -> Result<(), Error> {
        let keys = self.keys_of_lease(lease);
        self.leases.remove(&lease).ok_or(Error::LeaseNotFound)?;
        let mut txn = self.start_txn();
        for key in keys {
            txn.delete_range(&DeleteRangeRequest {
                key,
                ..DeleteRangeRequest::default()
            });
        }
        let keyspace = txn.keyspace;
        let changes = txn.changes;
        self.commit(keyspace, changes);
        Ok(())
    }

    pub(crate) fn compact(&mut self, revision: i64) -> Result<(), Error> {
        if revision <= self.compacted {
            return Err(Error::Compacted);
        }
        if revision > self.revision() {
            return Err(Error::FutureRevision);
        }
        self.compacted = revision;
        Ok(())
    }

    /// Whether the catalog still has a version after all compactions so far.
    pub(crate) fn is_kept(&self, change: &KeyChange) -> bool {
        let at = |revision| self.keyspace(revision).get(&change.key);
        // A deletion in the compacted revision is kept.
        let can_be_kept = change.after.is_some() || change.revision == self.compacted;
        change.revision > self.compacted
            || at(self.compacted) == change.after.as_ref() && can_be_kept
    }
}

pub(crate) fn is_within(key: &[u8], first: &[u8], end: &[u8]) -> bool {
    match end {
        b"" => key == first,
        b"\0" => key >= first,
        end => key >= first && key < end,
    }
}

impl ModelTxn<'_> {
    fn current_revision(&self) -> i64 {
        self.model.revision() + i64::from(!self.changes.is_empty())
    }

    fn next_revision(&self) -> i64 {
        self.model.revision() + 1
    }

    fn header(&self) -> Option<ResponseHeader> {
        header(self.current_revision())
    }

    fn put(&mut self, request: &PutRequest) -> Result<PutResponse, Error> {
        let before = self.keyspace.get(&request.key).cloned();
        let keeps_old = request.ignore_value || request.ignore_lease;
        if keeps_old && before.is_none() {
            return Err(Error::KeyNotFound);
        }
        let old = before.clone().unwrap_or_default();
        let after = KeyValue {
            key: request.key.clone(),
            value: [&request.value, &old.value][usize::from(request.ignore_value)].clone(),
            lease: [request.lease, old.lease][usize::from(request.ignore_lease)],
            version: old.version + 1,
            create_revision: match old.create_revision {
                0 => self.next_revision(),
                created => created,
            },
            mod_revision: self.next_revision(),
        };
        self.change(&request.key, Some(after));
        Ok(PutResponse {
            header: self.header(),
            prev_kv: if request.prev_kv { before } else { None },
        })
    }

    fn change(&mut self, key: &Bytes, after: Option<KeyValue>) {
        match &after {
            Some(after) => self.keyspace.insert(key.clone(), after.clone()),
            None => self.keyspace.remove(key),
        };
        self.changes.push(KeyChange {
            revision: self.next_revision(),
            key: key.clone(),
            after,
        });
    }

    fn delete_range(&mut self, request: &DeleteRangeRequest) -> DeleteRangeResponse {
        let within = |kv: &&KeyValue| is_within(&kv.key, &request.key, &request.range_end);
        let deleted: Vec<KeyValue> = self.keyspace.values().filter(within).cloned().collect();
        for kv in &deleted {
            self.change(&kv.key, None);
        }
        DeleteRangeResponse {
            header: self.header(),
            deleted: i64::try_from(deleted.len()).expect("few keys"),
            prev_kvs: if request.prev_kv { deleted } else { Vec::new() },
        }
    }

    fn range(&self, request: &RangeRequest) -> Result<RangeResponse, Error> {
        if request.revision > self.current_revision() {
            return Err(Error::FutureRevision);
        }
        let past = request.revision > 0 && request.revision <= self.model.revision();
        if past && request.revision < self.model.compacted {
            return Err(Error::Compacted);
        }
        let keyspace = if past {
            self.model.keyspace(request.revision)
        } else {
            &self.keyspace
        };
        let within = |kv: &&KeyValue| is_within(&kv.key, &request.key, &request.range_end);
        let all: Vec<KeyValue> = keyspace.values().filter(within).cloned().collect();
        let count = i64::try_from(all.len()).expect("few keys");
        let bounds =
            |revision: i64, min: i64, max: i64| revision >= min && (max == 0 || revision <= max);
        let mut kvs: Vec<KeyValue> = all
            .into_iter()
            .filter(|kv| {
                bounds(
                    kv.mod_revision,
                    request.min_mod_revision,
                    request.max_mod_revision,
                )
            })
            .filter(|kv| {
                let min = request.min_create_revision;
                let max = request.max_create_revision;
                bounds(kv.create_revision, min, max)
            })
            .collect();
        let limit = usize::try_from(request.limit).unwrap_or(0);
        // Without an order or a revision bound, etcd fetches `limit + 1` keys, and sorts only
        // these.
        let is_bounded = request.min_mod_revision != 0
            || request.max_mod_revision != 0
            || request.min_create_revision != 0
            || request.max_create_revision != 0;
        if limit > 0 && request.sort_order == 0 && !is_bounded {
            kvs.truncate(limit + 1);
        }
        let descends = request.sort_order == 2;
        let before = |a: &KeyValue, b: &KeyValue| match request.sort_target {
            0 => a.key.cmp(&b.key),
            1 => a.version.cmp(&b.version),
            2 => a.create_revision.cmp(&b.create_revision),
            3 => a.mod_revision.cmp(&b.mod_revision),
            _ => a.value.cmp(&b.value),
        };
        kvs.sort_by(|a, b| if descends { before(b, a) } else { before(a, b) });
        if request.count_only {
            kvs.clear();
        }
        let more = limit > 0 && kvs.len() > limit;
        if more {
            kvs.truncate(limit);
        }
        for kv in &mut kvs {
            if request.keys_only {
                kv.value.clear();
                // Where etcd needs no value to sort by, it reads its index alone, which has no leases.
                if request.sort_target() != SortTarget::Value {
                    kv.lease = 0;
                }
            }
        }
        Ok(RangeResponse {
            header: self.header(),
            kvs,
            more,
            count,
        })
    }

    /// Comparisons see the state before the transaction.
    fn succeeds(&self, request: &TxnRequest) -> bool {
        request
            .compare
            .iter()
            .all(|compare| self.comparison_holds(compare))
    }

    fn comparison_holds(&self, compare: &Compare) -> bool {
        let keyspace = self.model.keyspace(self.model.revision());
        let within = |kv: &&KeyValue| is_within(&kv.key, &compare.key, &compare.range_end);
        let mut found: Vec<KeyValue> = keyspace.values().filter(within).cloned().collect();
        if found.is_empty() {
            if compare.target == 3 {
                return false;
            }
            found.push(KeyValue::default());
        }
        let number = match compare.target_union {
            Some(TargetUnion::Version(n)) if compare.target == 0 => n,
            Some(TargetUnion::CreateRevision(n)) if compare.target == 1 => n,
            Some(TargetUnion::ModRevision(n)) if compare.target == 2 => n,
            Some(TargetUnion::Lease(n)) if compare.target == 4 => n,
            _ => 0,
        };
        let text = match &compare.target_union {
            Some(TargetUnion::Value(text)) => text.clone(),
            _ => Bytes::new(),
        };
        found.iter().all(|kv| {
            let is = match compare.target {
                0 => kv.version.cmp(&number),
                1 => kv.create_revision.cmp(&number),
                2 => kv.mod_revision.cmp(&number),
                3 => kv.value.cmp(&text),
                _ => kv.lease.cmp(&number),
            };
            match compare.result {
                0 => is.is_eq(),
                1 => is.is_gt(),
                2 => is.is_lt(),
                _ => is.is_ne(),
            }
        })
    }

    fn selected_branch<'a>(&self, request: &'a TxnRequest) -> &'a [RequestOp] {
        if self.succeeds(request) {
            &request.success
        } else {
            &request.failure
        }
    }

    fn check(&self, request: &TxnRequest) -> Result<(), Error> {
        for op in self.selected_branch(request) {
            match op.request.as_ref().expect("no empty operations") {
                RequestUnion::Put(put) => {
                    if put.lease != 0 && !self.model.leases.contains_key(&put.lease) {
                        return Err(Error::LeaseNotFound);
                    }
                    let keeps_old = put.ignore_value || put.ignore_lease;
                    if keeps_old && !self.keyspace.contains_key(&put.key) {
                        return Err(Error::KeyNotFound);
                    }
                }
                RequestUnion::Range(range) => {
                    let revision = range.revision;
                    if revision > self.model.revision() {
                        return Err(Error::FutureRevision);
                    }
                    if revision != 0 && revision < self.model.compacted {
                        return Err(Error::Compacted);
                    }
                }
                RequestUnion::Txn(inner) => self.check(inner)?,
                RequestUnion::DeleteRange(_) => {}
            }
        }
        Ok(())
    }

    fn txn(&mut self, request: &TxnRequest) -> Result<TxnResponse, Error> {
        let mut responses = Vec::new();
        for op in self.selected_branch(request) {
            let response = match op.request.as_ref().expect("no empty operations") {
                RequestUnion::Range(range) => ResponseUnion::Range(self.range(range)?),
                RequestUnion::Put(put) => ResponseUnion::Put(self.put(put)?),
                RequestUnion::DeleteRange(delete) => {
                    ResponseUnion::DeleteRange(self.delete_range(delete))
                }
                RequestUnion::Txn(inner) => ResponseUnion::Txn(self.txn(inner)?),
            };
            responses.push(ResponseOp {
                response: Some(response),
            });
        }
        Ok(TxnResponse {
            header: Some(ResponseHeader::default()),
            succeeded: self.succeeds(request),
            responses,
        })
    }
}
