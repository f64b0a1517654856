//! Messages of watch streams (`etcdserverpb/rpc.proto`, `mvccpb/kv.proto`).

use crate::etcd_api::schema::{Described, MessageSchema, message, messages};

use super::{KeyValue, ResponseHeader};

messages! {
    /// The type of an event (`mvccpb.Event.EventType`).
    enumeration EventType "mvccpb.Event_EventType" {
        /// The key was put.
        Put("PUT") = 0,
        /// The key was deleted, or its lease has expired.
        Delete("DELETE") = 1,
    }

    /// A change of a key, as watchers get it (`mvccpb.Event`).
    Event {
        /// An [`EventType`].
        r#type("type"): enumeration EventType = 1,
        /// The new version. A deletion has only the key and the mod revision.
        kv: optional KeyValue = 2,
        /// The previous pair, if the watcher requests it.
        prev_kv: optional KeyValue = 3,
    }

    /// Events that a watcher does not get (`WatchCreateRequest.FilterType`).
    enumeration FilterType "etcdserverpb.WatchCreateRequest_FilterType" {
        /// No puts.
        NoPut("NOPUT") = 0,
        /// No deletions.
        NoDelete("NODELETE") = 1,
    }

    /// Creates a watcher of a key or a range (`etcdserverpb.WatchCreateRequest`).
    WatchCreateRequest {
        /// The first key.
        key: bytes = 1,
        /// As in [`super::RangeRequest::range_end`].
        range_end: bytes = 2,
        /// The first revision to watch; 0 for the next one.
        start_revision: int64 = 3,
        /// Whether to send the store's revision from time to time if there are no events.
        progress_notify: bool = 4,
        /// A list of [`FilterType`].
        filters: repeated enumeration FilterType = 5,
        /// Whether events have the previous pair.
        prev_kv: bool = 6,
        /// The identifier on the stream; 0 if the member shall choose one.
        watch_id: int64 = 7,
        /// Whether large responses may be split.
        fragment: bool = 8,
    }

    /// Cancels a watcher (`etcdserverpb.WatchCancelRequest`).
    WatchCancelRequest {
        /// The watcher.
        watch_id: int64 = 1,
    }

    /// Asks for the stream's progress (`etcdserverpb.WatchProgressRequest`).
    WatchProgressRequest {}
}

/// A client's message on a watch stream.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum WatchRequestUnion {
    /// Creates a watcher.
    #[prost(message, tag = "1")]
    Create(WatchCreateRequest),
    /// Cancels a watcher.
    #[prost(message, tag = "2")]
    Cancel(WatchCancelRequest),
    /// Asks for the progress.
    #[prost(message, tag = "3")]
    Progress(WatchProgressRequest),
}

/// A client's message on a watch stream (`etcdserverpb.WatchRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct WatchRequest {
    /// The message.
    #[prost(oneof = "WatchRequestUnion", tags = "1, 2, 3")]
    pub request: Option<WatchRequestUnion>,
}

impl Described for WatchRequest {
    fn schema() -> &'static MessageSchema {
        static SCHEMA: MessageSchema = MessageSchema(&[
            message(1, "create_request", WatchCreateRequest::schema),
            message(2, "cancel_request", WatchCancelRequest::schema),
            message(3, "progress_request", WatchProgressRequest::schema),
        ]);
        &SCHEMA
    }
}

messages! {
    /// A member's message on a watch stream (`etcdserverpb.WatchResponse`).
    WatchResponse {
        header: optional ResponseHeader = 1,
        /// The watcher; -1 for none.
        watch_id: int64 = 2,
        /// Whether this is the response to a [`WatchCreateRequest`].
        created: bool = 3,
        /// Whether the watcher is canceled.
        canceled: bool = 4,
        /// The compacted revision, if the watcher is canceled because of it.
        compact_revision: int64 = 5,
        /// The reason of the cancellation.
        cancel_reason: string = 6,
        /// Whether more fragments of this response follow.
        fragment: bool = 7,
        /// The events, in order.
        events: repeated Event = 11,
    }
}
