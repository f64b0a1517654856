//! The effects of etcd's requests.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{
    DeleteRangeRequest, DeleteRangeResponse, KeyValue, PutRequest, PutResponse, RangeRequest,
    RangeResponse, Request, RequestUnion, Response, ResponseUnion, TxnRequest, TxnResponse,
};

use crate::check::history::{NOT_COUNTED, is_append};

use super::effect::{Effect, Step};
use super::keys::{KeySpan, Pair};

/// The ranges that a request may read or write. Empty if the request promises nothing about the
/// order of operations: a serializable read, a read of an old revision, or a request that is not
/// about keys.
pub(super) fn spans(request: &Request) -> Vec<KeySpan> {
    match request {
        Request::Range(range) if !range.serializable && range.revision <= 0 => vec![read(range)],
        Request::Put(put) => vec![KeySpan::key(&put.key)],
        Request::DeleteRange(delete) => vec![deleted(delete)],
        Request::Txn(txn) if !txn.is_serializable() => {
            let mut spans = Vec::new();
            add_txn_spans(txn, &mut spans);
            spans
        }
        _ => Vec::new(),
    }
}

fn add_txn_spans(txn: &TxnRequest, spans: &mut Vec<KeySpan>) {
    let compares = txn.compare.iter();
    spans.extend(compares.map(|compare| KeySpan::new(&compare.key, &compare.range_end)));
    for operation in txn.success.iter().chain(&txn.failure) {
        match &operation.request {
            Some(RequestUnion::Range(range)) => spans.push(read(range)),
            Some(RequestUnion::Put(put)) => spans.push(KeySpan::key(&put.key)),
            Some(RequestUnion::DeleteRange(delete)) => spans.push(deleted(delete)),
            Some(RequestUnion::Txn(inner)) => add_txn_spans(inner, spans),
            None => {}
        }
    }
}

fn read(range: &RangeRequest) -> KeySpan {
    KeySpan::new(&range.key, &range.range_end)
}

fn deleted(delete: &DeleteRangeRequest) -> KeySpan {
    KeySpan::new(&delete.key, &delete.range_end)
}

/// The maximum number of paths through nested transactions that are tried.
const MAX_PATHS: usize = 64;

/// The effects that a request can have, if its client has not seen the response: one for each path
/// through its transactions. None for reads. `None` if there are too many.
pub(super) fn possible(request: &Request) -> Option<Vec<Effect>> {
    let write = match request {
        Request::Put(put) => put_step(put, None),
        Request::DeleteRange(delete) => delete_step(delete),
        Request::Txn(txn) => {
            let effects = paths(txn)?.into_iter().map(|path| {
                let steps = path.compared.into_iter().chain(path.written);
                Effect(steps.collect())
            });
            let writes = |effect: &Effect| effect.written().next().is_some();
            return Some(effects.filter(writes).collect());
        }
        _ => return Some(Vec::new()),
    };
    Some(vec![Effect(vec![write])])
}

/// A way through a transaction and those nested in it.
#[derive(Clone, Debug, Default)]
struct Path {
    /// The conditions, which are all decided before any operation runs.
    compared: Vec<Step>,
    written: Vec<Step>,
}

fn paths(txn: &TxnRequest) -> Option<Vec<Path>> {
    let mut all = Vec::new();
    for (succeeded, branch) in [(true, &txn.success), (false, &txn.failure)] {
        let mut paths = vec![Path {
            compared: vec![compared(txn, succeeded)],
            written: Vec::new(),
        }];
        for operation in branch {
            let next = match &operation.request {
                Some(RequestUnion::Put(put)) => vec![Path::writing(put_step(put, None))],
                Some(RequestUnion::DeleteRange(delete)) => vec![Path::writing(delete_step(delete))],
                Some(RequestUnion::Txn(inner)) => self::paths(inner)?,
                Some(RequestUnion::Range(_)) | None => continue,
            };
            let before = std::mem::take(&mut paths);
            let continued = before
                .iter()
                .flat_map(|path| next.iter().map(|next| path.then(next)));
            paths = continued.take(MAX_PATHS + 1).collect();
        }
        all.extend(paths);
    }
    (all.len() <= MAX_PATHS).then_some(all)
}

impl Path {
    fn writing(step: Step) -> Self {
        Self {
            compared: Vec::new(),
            written: vec![step],
        }
    }

    fn then(&self, next: &Self) -> Self {
        Self {
            compared: [&self.compared[..], &next.compared].concat(),
            written: [&self.written[..], &next.written].concat(),
        }
    }
}

fn delete_step(delete: &DeleteRangeRequest) -> Step {
    Step::Deleted {
        span: deleted(delete),
    }
}

/// The effect of a request with this response.
pub(super) fn seen(request: &Request, response: &Response) -> Effect {
    let mut steps = Vec::new();
    let revision = response.header().map(|header| header.revision);
    match (request, response) {
        (Request::Range(range), Response::Range(found)) => add_range(range, found, &mut steps),
        (Request::Put(put), Response::Put(done)) => add_put(put, done, revision, &mut steps),
        (Request::DeleteRange(delete), Response::DeleteRange(done)) => {
            add_delete(delete, done, &mut steps);
        }
        (Request::Txn(txn), Response::Txn(done)) => {
            add_compares(txn, done, &mut steps);
            add_operations(txn, done, revision, &mut steps);
        }
        _ => {}
    }
    Effect(steps)
}

/// The conditions of a transaction and of those nested in its branch: all are decided before any
/// operation runs.
fn add_compares(txn: &TxnRequest, response: &TxnResponse, steps: &mut Vec<Step>) {
    steps.push(compared(txn, response.succeeded));
    for operation in operations(txn, response) {
        if let (RequestUnion::Txn(inner), ResponseUnion::Txn(done)) = operation {
            add_compares(inner, done, steps);
        }
    }
}

fn add_operations(
    txn: &TxnRequest,
    response: &TxnResponse,
    revision: Option<i64>,
    steps: &mut Vec<Step>,
) {
    for operation in operations(txn, response) {
        match operation {
            (RequestUnion::Range(range), ResponseUnion::Range(found)) if range.revision <= 0 => {
                add_range(range, found, steps);
            }
            (RequestUnion::Put(put), ResponseUnion::Put(done)) => {
                add_put(put, done, revision, steps);
            }
            (RequestUnion::DeleteRange(delete), ResponseUnion::DeleteRange(done)) => {
                add_delete(delete, done, steps);
            }
            (RequestUnion::Txn(inner), ResponseUnion::Txn(done)) => {
                add_operations(inner, done, revision, steps);
            }
            _ => {}
        }
    }
}

/// The operations of the branch that a transaction took, with their responses.
fn operations<'a>(
    txn: &'a TxnRequest,
    response: &'a TxnResponse,
) -> impl Iterator<Item = (&'a RequestUnion, &'a ResponseUnion)> {
    let branch = if response.succeeded {
        &txn.success
    } else {
        &txn.failure
    };
    let both = branch.iter().zip(&response.responses);
    both.filter_map(|(operation, done)| {
        Some((operation.request.as_ref()?, done.response.as_ref()?))
    })
}

fn compared(txn: &TxnRequest, succeeded: bool) -> Step {
    Step::Compared {
        compares: txn.compare.clone(),
        succeeded,
    }
}

fn add_range(range: &RangeRequest, found: &RangeResponse, steps: &mut Vec<Step>) {
    let span = read(range);
    let is_filtered = [
        range.min_mod_revision,
        range.max_mod_revision,
        range.min_create_revision,
        range.max_create_revision,
    ];
    if range.count_only {
        let count = usize::try_from(found.count).unwrap_or(0);
        steps.push(Step::Counted { span, count });
    } else if !found.more && is_filtered == [0; 4] {
        let has_values = !range.keys_only;
        let pairs = found
            .kvs
            .iter()
            .map(|kv| (kv.key.clone(), pair(kv, has_values)))
            .collect();
        steps.push(Step::Read { span, pairs });
    }
}

fn add_put(put: &PutRequest, done: &PutResponse, revision: Option<i64>, steps: &mut Vec<Step>) {
    if put.prev_kv {
        steps.push(Step::Read {
            span: KeySpan::key(&put.key),
            pairs: previous(done.prev_kv.as_slice()),
        });
    }
    steps.push(put_step(put, revision));
    if is_append(put) {
        steps.push(Step::Read {
            span: KeySpan::key(&put.key),
            pairs: previous(done.prev_kv.as_slice()),
        });
    }
}

fn add_delete(delete: &DeleteRangeRequest, done: &DeleteRangeResponse, steps: &mut Vec<Step>) {
    let span = deleted(delete);
    if delete.prev_kv {
        steps.push(Step::Read {
            span: span.clone(),
            pairs: previous(&done.prev_kvs),
        });
    } else if done.deleted != NOT_COUNTED {
        steps.push(Step::Counted {
            span: span.clone(),
            count: usize::try_from(done.deleted).unwrap_or(0),
        });
    }
    steps.push(Step::Deleted { span });
}

fn previous(pairs: &[KeyValue]) -> BTreeMap<bytes::Bytes, Pair> {
    let pairs = pairs.iter().map(|kv| (kv.key.clone(), pair(kv, true)));
    pairs.collect()
}

fn pair(kv: &KeyValue, has_value: bool) -> Pair {
    Pair {
        value: has_value.then(|| kv.value.clone()),
        // Systems without revisions leave 0 here.
        mod_revision: (kv.mod_revision > 0).then_some(kv.mod_revision),
        is_leased: kv.lease != 0,
        ..Pair::default()
    }
}

fn put_step(put: &PutRequest, mod_revision: Option<i64>) -> Step {
    if is_append(put) {
        let key = put.key.clone();
        let text = put.value.clone();
        return Step::Appended { key, text };
    }
    let value = (!put.ignore_value).then(|| put.value.clone());
    Step::Put {
        key: put.key.clone(),
        pair: Pair {
            value,
            mod_revision,
            // The old lease may stay.
            is_leased: put.lease != 0 || put.ignore_lease,
            ..Pair::default()
        },
    }
}
