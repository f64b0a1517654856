//! Requests and responses on streams as text.

use std::fmt::Write as _;

use glassraft_base::etcd_api::{
    Event as WatchEvent, EventType, StreamRequest, StreamResponse, WatchCreateRequest,
    WatchRequest, WatchRequestUnion, WatchResponse,
};

use super::escape::escape_bytes;
use super::values::{change_text, push_nonzero, push_range_end};

pub(super) fn stream_request_text(request: &StreamRequest) -> String {
    match request {
        StreamRequest::Watch(WatchRequest { request }) => match request {
            Some(WatchRequestUnion::Create(create)) => create_text(create),
            Some(WatchRequestUnion::Cancel(cancel)) => format!("cancel:{}", cancel.watch_id),
            Some(WatchRequestUnion::Progress(_)) => "progress".to_owned(),
            None => "nothing".to_owned(),
        },
        StreamRequest::LeaseKeepAlive(request) => format!("keep-alive:{:x}", request.id),
    }
}

fn create_text(create: &WatchCreateRequest) -> String {
    let mut text = format!("watch:{}", escape_bytes(&create.key));
    push_range_end(&mut text, &create.range_end);
    for filter in &create.filters {
        let _ = write!(text, " filter={filter}");
    }
    push_nonzero(
        &mut text,
        [
            ("start_revision", create.start_revision),
            ("progress_notify", create.progress_notify.into()),
            ("prev_kv", create.prev_kv.into()),
            ("watch_id", create.watch_id),
            ("fragment", create.fragment.into()),
        ],
    );
    text
}

pub(super) fn stream_response_text(response: &StreamResponse) -> String {
    let revision = response.header().map_or(0, |header| header.revision);
    match response {
        StreamResponse::Watch(response) => watch_response_text(response, revision),
        StreamResponse::LeaseKeepAlive(response) => {
            let id = response.id;
            let ttl = response.ttl;
            format!("keep-alive:{id:x} ttl={ttl} revision={revision}")
        }
    }
}

fn watch_response_text(response: &WatchResponse, revision: i64) -> String {
    let mut text = format!("watch:{} revision={revision}", response.watch_id);
    for (name, is_set) in [
        ("created", response.created),
        ("canceled", response.canceled),
        ("fragment", response.fragment),
    ] {
        if is_set {
            let _ = write!(text, " {name}");
        }
    }
    push_nonzero(&mut text, [("compacted", response.compact_revision)]);
    if !response.cancel_reason.is_empty() {
        let reason = escape_bytes(response.cancel_reason.as_bytes());
        let _ = write!(text, " reason={reason}");
    }
    if !response.events.is_empty() {
        let events: Vec<String> = response.events.iter().map(watch_event_text).collect();
        let _ = write!(text, " [{}]", events.join(" "));
    }
    text
}

fn watch_event_text(event: &WatchEvent) -> String {
    let Some(kv) = &event.kv else {
        return "nothing".to_owned();
    };
    let is_delete = event.r#type == i32::from(EventType::Delete);
    let mut text = change_text(kv, is_delete);
    if kv.lease != 0 {
        let _ = write!(text, " lease={:x}", kv.lease);
    }
    if let Some(before) = &event.prev_kv {
        let value = escape_bytes(&before.value);
        let _ = write!(text, " before={value} before-mod={}", before.mod_revision);
    }
    text
}
