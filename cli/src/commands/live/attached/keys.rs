//! Reads the first keys of a member in pages, so that neither side holds many large values at once.

use bytes::Bytes;
use glassraft_base::etcd_api::{KeyValue, RangeRequest, RangeResponse, Request, Response};
use glassraft_base::kubernetes::Head;
use tonic::Code;

use super::client::{Client, failure};

/// The maximum number of keys that a member is asked for: one more than the app lists, so that it knows of more.
const MAX_KEYS: usize = 1_001;

/// The number of keys in the first page, and in the largest.
const FIRST_PAGE_KEYS: usize = 16;
const MAX_PAGE_KEYS: usize = 128;

/// The size at which a page aims, judging by the largest value in the previous one.
const PAGE_BYTES: usize = 4 << 20;

/// The errors after which a smaller page may succeed.
const TOO_LARGE: [Code; 3] = [
    Code::OutOfRange,
    Code::ResourceExhausted,
    Code::DeadlineExceeded,
];

/// How much of a value is shown, and the largest object of Kubernetes that the app gets.
const MAX_VALUE_BYTES: usize = 1_000;
const MAX_OBJECT_BYTES: usize = 4_000;

/// The first keys as the member itself has them, all at the revision of the first page.
pub(super) async fn first_keys(client: &Client, keys_only: bool) -> Result<RangeResponse, String> {
    let mut all = RangeResponse::default();
    let mut page_keys = FIRST_PAGE_KEYS;
    loop {
        let last = all.kvs.last().map_or(&[][..], |kv| &kv.key);
        let request = Request::Range(RangeRequest {
            key: [last, b"\0"].concat().into(),
            range_end: Bytes::from_static(b"\0"),
            limit: page_keys.min(MAX_KEYS - all.kvs.len()) as i64,
            revision: all.header.as_ref().map_or(0, |header| header.revision),
            serializable: true,
            keys_only,
            ..RangeRequest::default()
        });
        let page = match client.call(&request).await {
            Ok(Response::Range(page)) => page,
            Err(status) if page_keys > 1 && TOO_LARGE.contains(&status.code()) => {
                page_keys = page_keys.div_ceil(FIRST_PAGE_KEYS);
                continue;
            }
            other => return Err(failure(other)),
        };
        if all.header.is_none() {
            all.header = page.header;
            all.count = page.count;
        }
        all.more = page.more;
        all.kvs.extend(page.kvs.iter().map(shortened));
        let largest = page
            .kvs
            .iter()
            .map(|kv| kv.key.len() + kv.value.len())
            .max();
        if !all.more || all.kvs.len() >= MAX_KEYS {
            return Ok(all);
        }
        let Some(bytes) = largest else {
            return Ok(all);
        };
        page_keys = (PAGE_BYTES / bytes.max(1)).clamp(1, MAX_PAGE_KEYS.min(page_keys * 4));
    }
}

/// Copies what is shown of a key, so that the page's memory can be freed.
fn shortened(kv: &KeyValue) -> KeyValue {
    let value = match Head::read(&kv.key, &kv.value) {
        // A truncated Kubernetes object would not be recognised, so the app would show its raw bytes, which can be a secret.
        Some(_) if kv.value.len() > MAX_OBJECT_BYTES => "…".as_bytes(),
        Some(_) => &kv.value,
        None => &kv.value[..kv.value.len().min(MAX_VALUE_BYTES)],
    };
    KeyValue {
        key: Bytes::copy_from_slice(&kv.key),
        value: Bytes::copy_from_slice(value),
        ..*kv
    }
}
