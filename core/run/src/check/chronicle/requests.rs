//! What etcd's requests do with keys.

use glassraft_base::etcd_api::{
    DeleteRangeRequest, KeyRange, PutRequest, RangeRequest, RangeResponse, Request, RequestOp,
    RequestUnion, Response, ResponseUnion, TxnRequest,
};

use super::intent::{Answer, Effect, Form, Intent, Item, MAX_KEYS, ReadIntent, limited, text};

pub(super) fn intent(request: &Request) -> Option<Intent> {
    Some(match request {
        Request::Range(range) => Intent::Read(reading(&[range])),
        Request::Put(put) => Intent::Write(vec![stored(put)]),
        Request::DeleteRange(delete) => Intent::Write(vec![deleted(delete)]),
        Request::Txn(txn) => return intent_of_txn(txn),
        // A revocation deletes only keys with a lease, which count as able to expire at any time.
        Request::LeaseRevoke(_) => Intent::Write(Vec::new()),
        _ => return None,
    })
}

fn intent_of_txn(txn: &TxnRequest) -> Option<Intent> {
    let success = changes(&txn.success);
    let failure = changes(&txn.failure);
    if !success.is_empty() || !failure.is_empty() {
        return Some(Intent::Either(success, failure));
    }
    let operations = txn.success.iter().chain(&txn.failure);
    let ranges = Vec::from_iter(operations.filter_map(|operation| match &operation.request {
        Some(RequestUnion::Range(range)) => Some(range),
        _ => None,
    }));
    let mut read = reading(&ranges);
    if !txn.compare.is_empty() || !txn.failure.is_empty() {
        // A key may be absent from the response only because its branch was not taken.
        read.covers.clear();
    }
    (!ranges.is_empty()).then_some(Intent::Read(read))
}

fn changes(branch: &[RequestOp]) -> Vec<Item> {
    limited(
        branch
            .iter()
            .filter_map(|operation| match &operation.request {
                Some(RequestUnion::Range(_)) => None,
                Some(RequestUnion::Put(put)) => Some(stored(put)),
                Some(RequestUnion::DeleteRange(delete)) => Some(deleted(delete)),
                Some(RequestUnion::Txn(_)) | None => Some(Item::default()),
            }),
    )
}

fn stored(put: &PutRequest) -> Item {
    Item {
        key: text(&put.key),
        value: if put.ignore_value {
            None
        } else {
            text(&put.value)
        },
        lifetime_us: (put.lease != 0 || put.ignore_lease).then_some(0),
        ..Item::default()
    }
}

fn deleted(delete: &DeleteRangeRequest) -> Item {
    if delete.range_end.is_empty() {
        Item::deleted(&delete.key)
    } else if text(&delete.key).and(text(&delete.range_end)).is_some() {
        Item {
            range: Some(KeyRange::new(&delete.key, &delete.range_end)),
            effect: Effect::Delete,
            ..Item::default()
        }
    } else {
        Item::default()
    }
}

fn reading(ranges: &[&RangeRequest]) -> ReadIntent {
    let complete = ranges.iter().filter(|range| {
        let filters = [
            range.min_mod_revision,
            range.max_mod_revision,
            range.min_create_revision,
            range.max_create_revision,
        ];
        filters == [0; 4] && text(&range.key).is_some()
    });
    let lacks_values = ranges
        .iter()
        .any(|range| range.keys_only || range.count_only);
    ReadIntent {
        covers: complete
            .take(MAX_KEYS)
            .map(|range| KeyRange::new(&range.key, &range.range_end))
            .collect(),
        wants_past: ranges.iter().any(|range| range.revision > 0),
        form: if lacks_values {
            Form::Opaque
        } else {
            Form::Plain
        },
    }
}

pub(super) fn answer(response: &Response) -> Answer {
    let (items, has_held) = match response {
        Response::Range(range) => (limited(returned(range)), true),
        Response::Txn(txn) => {
            let ranges = txn
                .responses
                .iter()
                .filter_map(|operation| match &operation.response {
                    Some(ResponseUnion::Range(range)) => Some(range),
                    _ => None,
                });
            (limited(ranges.flat_map(returned)), txn.succeeded)
        }
        _ => (Vec::new(), true),
    };
    Answer { items, has_held }
}

fn returned(range: &RangeResponse) -> impl Iterator<Item = Item> {
    let items = range
        .kvs
        .iter()
        .map(|pair| Item::new(&pair.key, &pair.value));
    items.chain(range.more.then(Item::default))
}
