//! What requests and log entries are about.

use std::rc::Rc;

use glassraft_base::etcd_api::{
    CompareResult, Operation, Request, RequestUnion, TargetUnion, TxnRequest,
};
use glassraft_world::raft_log::LogEntry;

use crate::narration::Subject;

/// What a request or a log entry is about.
#[derive(Clone, Debug, PartialEq)]
pub struct Payload {
    /// The operation and its key.
    pub subject: Subject,
    /// The value that is written, also in a transaction.
    pub value: Option<Rc<[u8]>>,
    /// The revision at which a compare-and-swap expects its key.
    pub revision: Option<i64>,
    /// Whether the request is a read that a node answers without asking the leader.
    pub is_serializable: bool,
}

/// The number of bytes that are kept of a value. A label has room for fewer.
const MAX_VALUE_BYTES: usize = 96;

pub(super) fn kept(value: &[u8]) -> Rc<[u8]> {
    value[..value.len().min(MAX_VALUE_BYTES)].into()
}

impl Payload {
    pub(super) fn of_request(request: &Request) -> Self {
        let txn = match request {
            Request::Txn(txn) => Some(txn),
            _ => None,
        };
        Self {
            is_serializable: matches!(request, Request::Range(range) if range.serializable),
            ..Self::new(Subject::of_request(request), txn)
        }
    }

    /// What an entry writes; `None` if it writes no value.
    pub fn of_entry(entry: &LogEntry) -> Option<Self> {
        let txn = match entry.request().and_then(|asked| asked.operation.as_ref()) {
            Some(Operation::Txn(txn)) => Some(txn),
            _ => None,
        };
        Some(Self::new(Subject::of_entry(entry), txn)).filter(|payload| payload.value.is_some())
    }

    fn new(subject: Subject, txn: Option<&TxnRequest>) -> Self {
        let put = txn.and_then(|txn| match &txn.success[..] {
            [only] => match only.request.as_ref()? {
                RequestUnion::Put(put) if !put.value.is_empty() => Some(&put.value[..]),
                _ => None,
            },
            _ => None,
        });
        let revision = txn.and_then(|txn| match &txn.compare[..] {
            [only] if only.result == CompareResult::Equal as i32 => match only.target_union {
                Some(TargetUnion::ModRevision(revision)) => Some(revision),
                _ => None,
            },
            _ => None,
        });
        Self {
            value: subject.value().or(put).map(kept),
            subject,
            revision,
            is_serializable: false,
        }
    }
}
