//! The queue for a lock or an election (`client/v3/concurrency/{key,mutex,election}.go`).
//!
//! Each client creates a key below a common prefix, named by its lease. The client with the
//! oldest key owns the lock, or is the leader. Each other client watches the newest key older
//! than its own, so that a deleted key wakes up one client only. An expired lease deletes its
//! key.

use bytes::Bytes;

use super::{
    Compare, CompareResult, CompareTarget, DeleteRangeRequest, LeaderKey, PutRequest, RangeRequest,
    RangeResponse, Request, RequestOp, RequestUnion, ResponseUnion, SortOrder, SortTarget,
    TargetUnion, TxnRequest, TxnResponse, WatchCreateRequest, WatchRequest, WatchRequestUnion,
    prefix_range_end,
};

/// One client's key in the queue for a lock or an election. Its methods build requests, but do not send them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueKey {
    prefix: Bytes,
    key: Bytes,
    lease: i64,
    value: Bytes,
    /// The revision at which the key was created; 0 until then.
    create_revision: i64,
}

impl QueueKey {
    /// A key in the queue `name`. The value is the proposal of a candidate, and empty for a
    /// lock.
    #[must_use]
    pub fn new(name: &[u8], lease: i64, value: Bytes) -> Self {
        let prefix = prefix(name);
        Self {
            key: [&prefix, format!("{lease:x}").as_bytes()].concat().into(),
            prefix,
            lease,
            value,
            create_revision: 0,
        }
    }

    /// The key of the leader of an election, as it is named in the leader's requests.
    #[must_use]
    pub fn of_leader(leader: &LeaderKey) -> Self {
        Self {
            prefix: prefix(&leader.name),
            key: leader.key.clone(),
            lease: leader.lease,
            value: Bytes::new(),
            create_revision: leader.rev,
        }
    }

    /// The key itself.
    #[must_use]
    pub fn key(&self) -> &Bytes {
        &self.key
    }

    /// The revision at which the key was created; 0 before.
    #[must_use]
    pub fn create_revision(&self) -> i64 {
        self.create_revision
    }

    /// Creates the key, or gets it if it exists from an earlier attempt.
    #[must_use]
    pub fn create_request(&self) -> Request {
        let put = PutRequest {
            key: self.key.clone(),
            value: self.value.clone(),
            lease: self.lease,
            ..PutRequest::default()
        };
        Request::Txn(TxnRequest {
            compare: vec![self.compare_create_revision(0)],
            success: vec![operation(RequestUnion::Put(put))],
            failure: vec![operation(RequestUnion::Range(self.get()))],
        })
    }

    /// Takes the create revision from the response to [`QueueKey::create_request`]. If the key existed
    /// with another value, returns the request that replaces it.
    pub fn set_created(&mut self, response: &TxnResponse) -> Option<Request> {
        let operation = response.responses.first();
        let existing = match operation.and_then(|operation| operation.response.as_ref()) {
            Some(ResponseUnion::Range(range)) => range.kvs.first(),
            _ => None,
        };
        self.create_revision = match existing {
            Some(kv) => kv.create_revision,
            None => response.header.as_ref().map_or(0, |header| header.revision),
        };
        let is_outdated = existing.is_some_and(|kv| kv.value != self.value);
        is_outdated.then(|| self.proclaim_request(self.value.clone()))
    }

    /// Gets the newest key that is older than this one.
    #[must_use]
    pub fn predecessor_request(&self) -> Request {
        Request::Range(RangeRequest {
            max_create_revision: self.create_revision - 1,
            sort_order: SortOrder::Descend as i32,
            ..oldest(&self.prefix)
        })
    }

    /// Watches the predecessor until it is deleted. `None` if there is no predecessor.
    #[must_use]
    pub fn predecessor_watch(response: &RangeResponse) -> Option<WatchRequest> {
        let predecessor = response.kvs.first()?;
        let revision = response.header.as_ref().map_or(0, |header| header.revision);
        Some(watch_from(&predecessor.key, &Bytes::new(), revision))
    }

    /// Gets the key.
    #[must_use]
    pub fn get_request(&self) -> Request {
        Request::Range(self.get())
    }

    /// Releases the lock, or leaves the queue for it.
    #[must_use]
    pub fn unlock_request(&self) -> Request {
        Request::DeleteRange(self.delete())
    }

    /// Resigns from leadership, unless the key has been created anew.
    #[must_use]
    pub fn resign_request(&self) -> Request {
        Request::Txn(TxnRequest {
            compare: vec![self.compare_create_revision(self.create_revision)],
            success: vec![operation(RequestUnion::DeleteRange(self.delete()))],
            failure: Vec::new(),
        })
    }

    /// Announces another value, if the key was not created anew.
    #[must_use]
    pub fn proclaim_request(&self, value: Bytes) -> Request {
        let put = PutRequest {
            key: self.key.clone(),
            value,
            lease: self.lease,
            ..PutRequest::default()
        };
        Request::Txn(TxnRequest {
            compare: vec![self.compare_create_revision(self.create_revision)],
            success: vec![operation(RequestUnion::Put(put))],
            failure: Vec::new(),
        })
    }

    /// Gets the key of the owner or leader.
    #[must_use]
    pub fn owner_request(name: &[u8]) -> Request {
        Request::Range(oldest(&prefix(name)))
    }

    fn get(&self) -> RangeRequest {
        RangeRequest {
            key: self.key.clone(),
            ..RangeRequest::default()
        }
    }

    fn delete(&self) -> DeleteRangeRequest {
        DeleteRangeRequest {
            key: self.key.clone(),
            ..DeleteRangeRequest::default()
        }
    }

    fn compare_create_revision(&self, revision: i64) -> Compare {
        Compare {
            result: CompareResult::Equal as i32,
            target: CompareTarget::Create as i32,
            key: self.key.clone(),
            target_union: Some(TargetUnion::CreateRevision(revision)),
            range_end: Bytes::new(),
        }
    }
}

/// The name of the lock or election that a key belongs to, by its form: below the name, it has the identifier of a
/// lease.
#[must_use]
pub fn lock_name(key: &[u8]) -> Option<&[u8]> {
    let slash = key.iter().rposition(|byte| *byte == b'/')?;
    let name = &key[..slash];
    let lease = &key[slash + 1..];
    let is_lease = matches!(lease.len(), 15 | 16)
        && lease
            .iter()
            .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    is_lease.then_some(name)
}

/// The common prefix of the keys in a queue.
fn prefix(name: &[u8]) -> Bytes {
    [name, b"/"].concat().into()
}

/// The oldest key with a prefix.
fn oldest(prefix: &Bytes) -> RangeRequest {
    RangeRequest {
        key: prefix.clone(),
        range_end: prefix_range_end(prefix),
        limit: 1,
        sort_order: SortOrder::Ascend as i32,
        sort_target: SortTarget::Create as i32,
        ..RangeRequest::default()
    }
}

fn operation(request: RequestUnion) -> RequestOp {
    RequestOp {
        request: Some(request),
    }
}

/// Watches a key or a range from a revision.
#[must_use]
pub fn watch_from(key: &Bytes, range_end: &Bytes, start_revision: i64) -> WatchRequest {
    let create = WatchCreateRequest {
        key: key.clone(),
        range_end: range_end.clone(),
        start_revision,
        ..WatchCreateRequest::default()
    };
    WatchRequest {
        request: Some(WatchRequestUnion::Create(create)),
    }
}
