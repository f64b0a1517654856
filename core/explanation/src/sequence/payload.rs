//! What requests, log entries and messages are about.

use std::rc::Rc;

use glassraft_base::etcd_api::{
    CompareResult, Operation, Request, RequestUnion, TargetUnion, TxnRequest,
};
use glassraft_run::{Frame, Trace};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Packet};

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
    pub(super) fn of_entry(entry: &LogEntry) -> Option<Self> {
        let txn = match entry.request().and_then(|asked| asked.operation.as_ref()) {
            Some(Operation::Txn(txn)) => Some(txn),
            _ => None,
        };
        Some(Self::new(Subject::of_entry(entry), txn)).filter(|payload| payload.value.is_some())
    }

    /// The value that a message carries, as far as the events tell. `step` is the first event of its step.
    pub(super) fn of_message(
        trace: &Trace,
        frame: &Frame,
        step: u64,
        packet: &Packet,
    ) -> Option<Self> {
        match (packet.kind, packet.label, packet.entries) {
            (MessageKind::Append, 0, 1..) => {
                let last = u64::from(packet.index) + u64::from(packet.entries);
                Self::of_entry(frame.node(packet.from)?.entry(last)?)
            }
            // The other systems do not count by the index of the log, but they send a new entry at once.
            (MessageKind::Append, _, 1) => {
                let events = trace.since(EventId(step));
                let trigger = trace.trigger(EventId(step));
                let same_step = events.take_while(|(id, _)| trace.trigger(*id) == trigger);
                let mut appended = same_step.filter_map(|(_, event)| match &event.kind {
                    EventKind::Node {
                        node,
                        event: NodeEvent::Appended { entries },
                    } if *node == packet.from => Some(entries),
                    _ => None,
                });
                match (&appended.next()?[..], appended.next()) {
                    ([only], None) => Self::of_entry(only),
                    _ => None,
                }
            }
            (MessageKind::Proposal, 0, 1) => match &trace.get(EventId(step))?.kind {
                EventKind::Requested { request, .. } => {
                    Some(Self::of_request(request)).filter(|asked| asked.value.is_some())
                }
                _ => None,
            },
            _ => None,
        }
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
