//! The operations of clients, as input for a linearizability checker.
//!
//! An operation takes effect
//! - at one moment between its start and its end, if its outcome is [`OperationOutcome::Ok`];
//! - never, if it is [`OperationOutcome::Failed`];
//! - at any moment after its start, or never, if it is [`OperationOutcome::Unknown`] or the
//!   operation has not ended.

use std::collections::VecDeque;
use std::rc::Rc;

use bytes::Bytes;

use glassraft_base::etcd_api::{Error, KeyValue, PutRequest, Request, Response};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{Event, EventId, EventKind};

/// The maximum size of a history. The oldest operations are dropped.
pub const MAX_HISTORY_BYTES: u64 = 32 << 20;

/// The size of an operation, and of each key in its response, without keys and values. With small
/// operations, a history has about 100 000.
const OVERHEAD_BYTES: u64 = 256;

/// An event and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventTime {
    pub event: EventId,
    /// The time, in µs since the start of the run.
    pub at: Micros,
}

/// The outcome of an operation, as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationOutcome {
    /// The operation took effect.
    Ok,
    /// The operation has not taken effect, and never will.
    Failed,
    /// The client cannot know whether the operation took effect, or still will.
    Unknown,
}

/// The end of an operation.
#[derive(Clone, Debug, PartialEq)]
pub struct Completion {
    /// When the operation ended.
    pub when: EventTime,
    /// Whether the operation took effect.
    pub outcome: OperationOutcome,
    /// The response, or the error that the client got.
    pub result: Rc<Result<Response, Error>>,
}

/// Stands for the count in the response to a deletion, in a system that does not tell it.
pub(super) const NOT_COUNTED: i64 = -1;

/// etcd has no request that appends to a value, so a put that contradicts itself, and that etcd refuses, stands for one.
/// The pair in its response is the result.
pub(super) fn append_request(key: Bytes, text: Bytes) -> PutRequest {
    PutRequest {
        key,
        value: text,
        lease: i64::MIN,
        ignore_value: true,
        ignore_lease: true,
        ..PutRequest::default()
    }
}

/// Whether this is an [`append_request`].
pub(super) fn is_append(put: &PutRequest) -> bool {
    put.ignore_value && put.ignore_lease && put.lease == i64::MIN
}

/// A request of a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientOperation {
    /// The id of the request.
    pub id: RequestId,
    /// The number of the workload client; `None` for a user, who can have several requests at a
    /// time.
    pub client: Option<u32>,
    /// The node that got the request.
    pub node: NodeId,
    pub request: Rc<Request>,
    /// When the operation started.
    pub start: EventTime,
    /// The end of the operation; `None` while it is open.
    pub end: Option<Completion>,
}

impl ClientOperation {
    /// The key, or the first one of a range; `None` if the request has no key.
    #[must_use]
    pub fn key(&self) -> Option<&Bytes> {
        match &*self.request {
            Request::Range(range) => Some(&range.key),
            Request::Put(put) => Some(&put.key),
            Request::DeleteRange(delete) => Some(&delete.key),
            _ => None,
        }
    }

    /// Whether the operation's response may be old by the client's own choice: a serializable read, or one of an old revision.
    #[must_use]
    pub fn may_be_old(&self) -> bool {
        match &*self.request {
            Request::Range(range) => range.serializable || range.revision > 0,
            Request::Txn(txn) => txn.is_serializable(),
            _ => false,
        }
    }

    /// The end of the key range, in the form of etcd's `range_end`; empty for a single key.
    #[must_use]
    pub fn range_end(&self) -> &[u8] {
        match &*self.request {
            Request::Range(range) => &range.range_end,
            Request::DeleteRange(delete) => &delete.range_end,
            _ => &[],
        }
    }

    /// The value that the operation writes; `None` for reads, appends and deletions.
    #[must_use]
    pub fn written_value(&self) -> Option<&Bytes> {
        match &*self.request {
            Request::Put(put) if !is_append(put) => Some(&put.value),
            _ => None,
        }
    }

    /// The text that the operation adds to a value, if it is an `append` of the paper's Raft. [`Self::kvs`] then has
    /// the result.
    #[must_use]
    pub fn appended_text(&self) -> Option<&Bytes> {
        match &*self.request {
            Request::Put(put) if is_append(put) => Some(&put.value),
            _ => None,
        }
    }

    /// The outcome; `None` while the operation is open.
    #[must_use]
    pub fn outcome(&self) -> Option<OperationOutcome> {
        self.end.as_ref().map(|end| end.outcome)
    }

    /// The keys and values in the response: the result of a read, or the previous values that a
    /// write asked for. `None` if there was no response.
    #[must_use]
    pub fn kvs(&self) -> Option<&[KeyValue]> {
        let answer = self.end.as_ref()?.result.as_ref().as_ref().ok()?;
        Some(answer.kvs())
    }

    /// How much the operation counts towards [`MAX_HISTORY_BYTES`].
    fn cost_bytes(&self) -> u64 {
        let pairs = self
            .kvs()
            .unwrap_or_default()
            .iter()
            .map(|kv| OVERHEAD_BYTES + (kv.key.len() + kv.value.len()) as u64);
        OVERHEAD_BYTES + self.request.encoded_len() as u64 + pairs.sum::<u64>()
    }
}

/// The newest operations of a run.
#[derive(Clone, Debug)]
pub struct ClientHistory {
    /// The operations by id, which is the order in which they started.
    operations: VecDeque<ClientOperation>,
    cost_bytes: u64,
    /// The limit on the total cost of the operations that are kept; at most [`MAX_HISTORY_BYTES`].
    max_cost_bytes: u64,
    dropped: u64,
}

impl Default for ClientHistory {
    fn default() -> Self {
        Self {
            operations: VecDeque::new(),
            cost_bytes: 0,
            max_cost_bytes: MAX_HISTORY_BYTES,
            dropped: 0,
        }
    }
}

impl ClientHistory {
    /// The history of a run that has not started.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Keeps fewer operations: at most `bytes` in place of [`MAX_HISTORY_BYTES`].
    pub fn limit(&mut self, bytes: u64) {
        self.max_cost_bytes = bytes.min(MAX_HISTORY_BYTES);
        self.enforce_limit();
    }

    /// The operations, in the order of their starts.
    pub fn operations(&self) -> impl DoubleEndedIterator<Item = &ClientOperation> {
        self.operations.iter()
    }

    /// The operation with this id, unless it was dropped.
    #[must_use]
    pub fn get(&self, id: RequestId) -> Option<&ClientOperation> {
        self.operations.get(self.index_of(id)?)
    }

    /// The number of dropped operations.
    #[must_use]
    pub fn dropped(&self) -> u64 {
        self.dropped
    }

    /// Adds the next event. The end of an operation costs O(log n), all else O(1).
    pub fn observe(&mut self, event_id: EventId, event: &Event) {
        let now = EventTime {
            event: event_id,
            at: event.at,
        };
        match &event.kind {
            EventKind::Requested {
                id,
                node,
                request,
                client,
                is_external: _,
            } => self.start(ClientOperation {
                id: *id,
                client: *client,
                node: *node,
                request: Rc::clone(request),
                start: now,
                end: None,
            }),
            EventKind::Responded {
                id,
                result,
                unknown,
                ..
            } => self.end(*id, now, result, *unknown),
            _ => {}
        }
    }

    fn start(&mut self, operation: ClientOperation) {
        self.cost_bytes += operation.cost_bytes();
        self.operations.push_back(operation);
        self.enforce_limit();
    }

    fn end(
        &mut self,
        id: RequestId,
        when: EventTime,
        result: &Rc<Result<Response, Error>>,
        unknown: bool,
    ) {
        let Some(index) = self.index_of(id) else {
            return;
        };
        let outcome = match (&**result, unknown) {
            (Ok(_), _) => OperationOutcome::Ok,
            (Err(error), false) if !error.may_follow_write() => OperationOutcome::Failed,
            (Err(_), _) => OperationOutcome::Unknown,
        };
        let operation = &mut self.operations[index];
        self.cost_bytes -= operation.cost_bytes();
        operation.end = Some(Completion {
            when,
            outcome,
            result: Rc::clone(result),
        });
        self.cost_bytes += operation.cost_bytes();
        self.enforce_limit();
    }

    /// Drops the oldest operations beyond the limit.
    fn enforce_limit(&mut self) {
        while self.cost_bytes > self.max_cost_bytes {
            let Some(oldest) = self.operations.pop_front() else {
                return;
            };
            self.cost_bytes -= oldest.cost_bytes();
            self.dropped += 1;
        }
    }

    fn index_of(&self, id: RequestId) -> Option<usize> {
        let found = self
            .operations
            .binary_search_by_key(&id, |operation| operation.id);
        found.ok()
    }
}
