//! What client programs ask and hear, as requests and responses.
//!
//! The history of the clients and the linearizability checker know the requests of etcd. A command that
//! reads or writes one key means the same in each system, so both judge all of them.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use bytes::Bytes;

use crate::systems;
use glassraft_base::RequestId;
use glassraft_base::etcd_api::{
    Compare, CompareResult, CompareTarget, DeleteRangeRequest, DeleteRangeResponse, Error,
    KeyValue, PutRequest, PutResponse, RangeRequest, RangeResponse, Request, RequestOp,
    RequestUnion, Response, ResponseOp, ResponseUnion, TargetUnion, TxnRequest, TxnResponse,
};
use glassraft_raft::TABLE_KEYS;
use glassraft_world::orders::Order;
use glassraft_world::{Action, Event, EventKind, KeyAccess, Outcome, ProgramEvent, SystemKind};

use super::history::{NOT_COUNTED, append_request, is_append};

/// The maximum number of keys that are left out of the judgement. After that, the rest of the run is undecided.
const MAX_UNJUDGED: usize = 1_000;

/// What an event of a client program means for the checks.
pub(super) enum Observed {
    /// A request or its response.
    Operation(Event),
    /// The start of a command that can change any key in a way that the checks do not follow.
    OtherWrite,
}

/// The open operations of client programs, by the number of the program.
#[derive(Clone, Debug, Default)]
pub(super) struct ProgramOperations {
    open: BTreeMap<RequestId, (RequestId, Rc<Request>)>,
    started: u64,
    /// Whether a student's program was asked for one of the `unjudged` keys.
    pub(super) has_skipped_read: bool,
    /// The keys that were changed in a way that the checks do not follow.
    unjudged: BTreeSet<Bytes>,
}

impl ProgramOperations {
    /// Stops judging the keys of a table once the user loads or makes entries, because those write keys without a client's request.
    pub(super) fn observe_action(&mut self, action: &Action) {
        let makes_entries = match action.order() {
            Some(Order::Load(rows)) => rows.iter().any(|row| !row.log.is_empty()),
            Some(Order::Propose { .. } | Order::ProposeRival | Order::Hand { .. }) => true,
            _ => false,
        };
        if makes_entries {
            self.unjudged.extend(TABLE_KEYS.map(Bytes::from));
        }
    }

    /// Whether a request is left out of the judgement.
    fn skips(&mut self, system: SystemKind, request: &Request) -> bool {
        let is_skipped = self.unjudged.contains(key_of(request));
        self.has_skipped_read |= is_skipped
            && system == SystemKind::Maelstrom
            && matches!(request, Request::Range(_) | Request::Txn(_));
        is_skipped
    }

    /// The start or the end of an operation, if the event is one.
    pub(super) fn observe(&mut self, system: SystemKind, event: &Event) -> Option<Observed> {
        let EventKind::Program {
            id: program,
            node,
            event: step,
        } = &event.kind
        else {
            return None;
        };
        let kind = match step {
            ProgramEvent::Typed(words) => {
                let request = match (systems::info(system).operation)(words)? {
                    KeyAccess::Read(key) => read_request(key),
                    KeyAccess::Write(key, value) => write_request(key, value),
                    KeyAccess::Replace(key, from, to) => replace_request(&key, from, to),
                    KeyAccess::Append(key, text) => {
                        Request::Put(append_request(key.into(), text.into()))
                    }
                    KeyAccess::Delete(key) => Request::DeleteRange(DeleteRangeRequest {
                        key: key.into(),
                        ..DeleteRangeRequest::default()
                    }),
                    KeyAccess::OtherWrite(Some(key)) if self.unjudged.len() < MAX_UNJUDGED => {
                        self.unjudged.insert(key.into());
                        return None;
                    }
                    KeyAccess::OtherWrite(_) => return Some(Observed::OtherWrite),
                };
                if self.skips(system, &request) {
                    return None;
                }
                self.started += 1;
                let id = RequestId(self.started);
                let request = Rc::new(request);
                self.open.insert(*program, (id, Rc::clone(&request)));
                EventKind::Requested {
                    id,
                    node: *node,
                    request,
                    client: None,
                    is_external: false,
                }
            }
            ProgramEvent::Printed(output) => {
                let outcome = output.outcome?;
                let (id, request) = self.open.remove(program)?;
                let outcome = if self.skips(system, &request) {
                    Outcome::Unknown
                } else {
                    outcome
                };
                let result = match outcome {
                    Outcome::Done => Ok(response_to(&request, output.value().map(str::to_owned))),
                    Outcome::Refused | Outcome::Unknown => Err(Error::ConnectionClosed),
                };
                EventKind::Responded {
                    id,
                    node: *node,
                    result: Rc::new(result),
                    unknown: outcome == Outcome::Unknown,
                }
            }
            // The request of a client that was killed may or may not take effect.
            ProgramEvent::Ended(_) => EventKind::Responded {
                id: self.open.remove(program)?.0,
                node: *node,
                result: Rc::new(Err(Error::ConnectionClosed)),
                unknown: true,
            },
            _ => return None,
        };
        let event = Event::new(event.at, event.cause(), kind);
        Some(Observed::Operation(event))
    }
}

/// The key of a read or a write.
fn key_of(request: &Request) -> &[u8] {
    match request {
        Request::Range(range) => &range.key,
        Request::Put(put) => &put.key,
        Request::DeleteRange(delete) => &delete.key,
        Request::Txn(txn) => txn.compare.first().map_or(&[], |compare| &compare.key),
        _ => &[],
    }
}

fn read_request(key: String) -> Request {
    Request::Range(RangeRequest {
        key: key.into(),
        ..RangeRequest::default()
    })
}

fn write_request(key: String, value: String) -> Request {
    Request::Put(PutRequest {
        key: key.into(),
        value: value.into(),
        ..PutRequest::default()
    })
}

/// A write that happens only if the key has a value. If it was refused, the client learns nothing.
fn replace_request(key: &str, from: String, to: String) -> Request {
    let compare = Compare {
        result: CompareResult::Equal.into(),
        target: CompareTarget::Value.into(),
        key: key.to_owned().into(),
        target_union: Some(TargetUnion::Value(from.into())),
        ..Compare::default()
    };
    let Request::Put(put) = write_request(key.to_owned(), to) else {
        unreachable!("a write is a put");
    };
    Request::Txn(TxnRequest {
        compare: vec![compare],
        success: vec![RequestOp {
            request: Some(RequestUnion::Put(put)),
        }],
        failure: Vec::new(),
    })
}

fn response_to(request: &Request, value: Option<String>) -> Response {
    let pair = value.map(|text| KeyValue {
        key: Bytes::copy_from_slice(key_of(request)),
        value: text.into(),
        ..KeyValue::default()
    });
    match request {
        Request::Txn(_) => Response::Txn(TxnResponse {
            succeeded: true,
            responses: vec![ResponseOp {
                response: Some(ResponseUnion::Put(PutResponse::default())),
            }],
            ..TxnResponse::default()
        }),
        Request::Range(_) => Response::Range(RangeResponse {
            count: i64::from(pair.is_some()),
            kvs: pair.into_iter().collect(),
            ..RangeResponse::default()
        }),
        Request::DeleteRange(_) => Response::DeleteRange(DeleteRangeResponse {
            deleted: NOT_COUNTED,
            ..DeleteRangeResponse::default()
        }),
        Request::Put(put) if is_append(put) => Response::Put(PutResponse {
            prev_kv: pair,
            ..PutResponse::default()
        }),
        _ => Response::Put(PutResponse::default()),
    }
}
