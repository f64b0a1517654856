//! What has happened in a run, as far as conditions ask for it: crashes, elections, rejections, reads and writes.

use std::collections::VecDeque;

use crate::systems;
use glassraft_base::etcd_api::{RangeRequest, Request, RequestUnion, Response, TxnRequest};
use glassraft_base::{HaltReason, Micros, NodeId, RequestId, Role};
use glassraft_world::{
    Event, EventId, EventKind, KeyAccess, NodeEvent, Note, Outcome, Output, ProgramEvent,
    SystemKind,
};

/// The maximum number of crashes, of elections, of rejections, and of reads and writes together. The oldest are forgotten.
const MAX_RECORDS: usize = 1_000;

/// The longest key or value that is kept. A longer one counts as unknown.
const MAX_TEXT_BYTES: usize = 256;

/// What Redis answers to a command in a transaction, which it has not executed yet.
const QUEUED: &str = "QUEUED";

/// A read of one key, or a request that can change keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Access {
    /// The number of the request, or of the client program.
    id: RequestId,
    pub node: NodeId,
    pub is_write: bool,
    /// `None` if it can be any key.
    pub key: Option<String>,
    /// What a plain write stores, or what a read has returned.
    pub value: Option<String>,
    pub started: EventId,
    /// `None` while it is open.
    pub end: Option<(EventId, Outcome)>,
    /// The time of its end.
    pub ended_at: Option<Micros>,
    /// Whether a read has returned what a write had replaced that was confirmed before the read began.
    pub is_old: bool,
}

impl Access {
    /// Whether the operation has succeeded.
    pub fn is_ok(&self) -> bool {
        matches!(self.end, Some((_, Outcome::Done)))
    }

    /// Whether the operation has failed.
    pub fn has_failed(&self) -> bool {
        self.end.is_some_and(|(_, outcome)| outcome.is_failure())
    }

    fn can_change(&self, key: Option<&str>) -> bool {
        self.is_write && (self.key.is_none() || self.key.as_deref() == key)
    }

    fn was_confirmed_before(&self, event: EventId) -> bool {
        matches!(self.end, Some((end, Outcome::Done)) if end < event)
    }
}

/// The crashes, elections, reads and writes of a run, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chronicle {
    pub crashes: VecDeque<(EventId, NodeId)>,
    /// The nodes that became leaders.
    pub elections: VecDeque<(EventId, NodeId)>,
    /// The nodes that rejected an append because their logs did not match.
    pub rejections: VecDeque<(EventId, NodeId)>,
    pub accesses: VecDeque<Access>,
    /// The node that is about to stop because it was removed, which is no crash.
    leaving: Option<NodeId>,
    /// The time of the last event.
    now: Micros,
}

impl Chronicle {
    /// Reads the next event of a run.
    pub fn observe(&mut self, system: SystemKind, id: EventId, event: &Event) {
        self.now = event.at;
        for note in event.notes() {
            if let Note::Rejected(node) = note {
                record(&mut self.rejections, (id, *node));
            }
        }
        match &event.kind {
            EventKind::Node { node, event: inner } => self.observe_node(id, *node, inner),
            EventKind::Requested {
                id: number,
                node,
                request,
                ..
            } => self.begin(id, *number, *node, access_of(request)),
            EventKind::Responded {
                id: number,
                result,
                unknown,
                ..
            } => match &**result {
                Ok(response) => self.end(id, *number, Outcome::Done, || value_of(response)),
                Err(_) if *unknown => self.end(id, *number, Outcome::Unknown, || None),
                Err(_) => self.end(id, *number, Outcome::Refused, || None),
            },
            EventKind::Program {
                id: number,
                node,
                event: ProgramEvent::Typed(words),
            } => self.begin(id, *number, *node, (systems::info(system).operation)(words)),
            EventKind::Program {
                id: number,
                event: ProgramEvent::Printed(output),
                ..
            } => self.observe_output(system, id, *number, output),
            _ => {}
        }
    }

    /// The other writes that can take effect on the key of a write after it.
    pub fn rivals<'a>(&'a self, write: &'a Access) -> impl Iterator<Item = &'a Access> {
        self.accesses.iter().rev().filter(|other| {
            other.can_change(write.key.as_deref())
                && other.started != write.started
                && !other.was_confirmed_before(write.started)
                && !matches!(other.end, Some((_, Outcome::Refused)))
        })
    }

    fn observe_node(&mut self, id: EventId, node: NodeId, event: &NodeEvent) {
        match event {
            NodeEvent::Halted {
                reason: HaltReason::Removed,
            } => self.leaving = Some(node),
            NodeEvent::Crashed(_) if self.leaving == Some(node) => self.leaving = None,
            NodeEvent::Crashed(_) => record(&mut self.crashes, (id, node)),
            NodeEvent::Became {
                role: Role::Leader, ..
            } => record(&mut self.elections, (id, node)),
            _ => {}
        }
    }

    fn observe_output(
        &mut self,
        system: SystemKind,
        id: EventId,
        number: RequestId,
        output: &Output,
    ) {
        let Some(outcome) = output.outcome else {
            return;
        };
        if system == SystemKind::Redis && output.text == QUEUED {
            // `MULTI` stands for all commands of its transaction.
            let is_queued = |access: &Access| access.id == number && access.end.is_none();
            self.accesses.retain(|access| !is_queued(access));
            return;
        }
        self.end(id, number, outcome, || {
            (systems::info(system).value)(&output.text)
        });
    }

    fn begin(&mut self, started: EventId, id: RequestId, node: NodeId, asked: Option<KeyAccess>) {
        let (is_write, key, value) = match asked {
            None => return,
            Some(KeyAccess::Read(key)) => (false, Some(key), None),
            Some(KeyAccess::Write(key, value)) => (true, Some(key), Some(value)),
            Some(
                KeyAccess::Replace(key, ..) | KeyAccess::Append(key, _) | KeyAccess::Delete(key),
            ) => (true, Some(key), None),
            Some(KeyAccess::OtherWrite(key)) => (true, key, None),
        };
        let access = Access {
            id,
            node,
            is_write,
            key: key.filter(|text| text.len() <= MAX_TEXT_BYTES),
            value: value.filter(|text| text.len() <= MAX_TEXT_BYTES),
            started,
            end: None,
            ended_at: None,
            is_old: false,
        };
        record(&mut self.accesses, access);
    }

    fn end(
        &mut self,
        event: EventId,
        id: RequestId,
        outcome: Outcome,
        returned: impl FnOnce() -> Option<String>,
    ) {
        let last = self.accesses.iter().rposition(|access| access.id == id);
        let Some(index) = last.filter(|index| self.accesses[*index].end.is_none()) else {
            return;
        };
        self.accesses[index].end = Some((event, outcome));
        self.accesses[index].ended_at = Some(self.now);
        if outcome == Outcome::Done && !self.accesses[index].is_write {
            let value = returned();
            self.accesses[index].is_old = self.is_old(&self.accesses[index], value.as_deref());
            self.accesses[index].value = value.filter(|text| text.len() <= MAX_TEXT_BYTES);
        }
    }

    /// Whether a write that was confirmed before a read has certainly replaced the value that the read returned.
    fn is_old(&self, read: &Access, value: Option<&str>) -> bool {
        let newest_first = self.accesses.iter().rev();
        let mut writes = newest_first.filter(|write| write.can_change(read.key.as_deref()));
        let Some(newest) = writes.find(|write| write.was_confirmed_before(read.started)) else {
            return false;
        };
        let writes_another =
            |write: &Access| write.value.is_some() && write.value.as_deref() != value;
        writes_another(newest)
            && self.rivals(newest).all(writes_another)
            && (value.is_none() || writes.any(|write| write.value.as_deref() == value))
    }
}

fn record<T>(records: &mut VecDeque<T>, new: T) {
    if records.len() == MAX_RECORDS {
        records.pop_front();
    }
    records.push_back(new);
}

/// What a request of etcd does with keys.
fn access_of(request: &Request) -> Option<KeyAccess> {
    let text = |bytes: &[u8]| {
        let short = Some(bytes).filter(|_| bytes.len() <= MAX_TEXT_BYTES)?;
        str::from_utf8(short).ok().map(str::to_owned)
    };
    match request {
        Request::Range(range) if reads_one_value(range) => text(&range.key).map(KeyAccess::Read),
        Request::Put(put) => Some(match (text(&put.key), text(&put.value)) {
            (Some(key), Some(value)) if put.lease == 0 && !put.ignore_value => {
                KeyAccess::Write(key, value)
            }
            (key, _) => KeyAccess::OtherWrite(key),
        }),
        Request::DeleteRange(delete) if delete.range_end.is_empty() => {
            Some(KeyAccess::OtherWrite(text(&delete.key)))
        }
        Request::Txn(txn) if only_reads(txn) => None,
        Request::DeleteRange(_) | Request::Txn(_) | Request::LeaseRevoke(_) => {
            Some(KeyAccess::OtherWrite(None))
        }
        _ => None,
    }
}

/// Whether a read asks for the present value of one key.
fn reads_one_value(range: &RangeRequest) -> bool {
    let plain = RangeRequest {
        key: range.key.clone(),
        serializable: range.serializable,
        ..RangeRequest::default()
    };
    *range == plain
}

fn only_reads(txn: &TxnRequest) -> bool {
    let mut operations = txn.success.iter().chain(&txn.failure);
    operations.all(|operation| matches!(operation.request, Some(RequestUnion::Range(_))))
}

/// The first value in a response, cut just beyond the length that is kept.
fn value_of(response: &Response) -> Option<String> {
    let value = &response.kvs().first()?.value;
    let start = &value[..value.len().min(MAX_TEXT_BYTES + 1)];
    Some(String::from_utf8_lossy(start).into_owned())
}
