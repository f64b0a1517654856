//! Streams between clients and nodes: watchers and lease keep-alives.

mod breaks;
mod chaos;
mod keeping;
mod limits;
mod uses;
mod watching;

use glassraft_base::etcd_api::{
    DeleteRangeRequest, Error, Event, EventType, Request, StreamRequest, StreamResponse,
    WatchCreateRequest, WatchRequest, WatchRequestUnion, WatchResponse,
};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_tests::{Lab, n};
use glassraft_world::Action;

const SECOND_US: Micros = 1_000_000;

/// A client with a watch stream, and the responses that it has received.
struct Client {
    stream: RequestId,
    responses: Vec<WatchResponse>,
    ended: Option<Result<(), Error>>,
}

impl Client {
    fn open(lab: &mut Lab, node: NodeId, request: StreamRequest) -> Self {
        let stream = lab.act(Action::OpenStream { node, request });
        Self {
            stream: stream.expect("a stream has an ID"),
            responses: Vec::new(),
            ended: None,
        }
    }

    fn send(&self, lab: &mut Lab, request: WatchRequestUnion) {
        lab.act(Action::SendOnStream {
            stream: self.stream,
            request: StreamRequest::Watch(WatchRequest {
                request: Some(request),
            }),
        });
    }

    /// Returns the responses since the last call.
    fn receive(&mut self, lab: &mut Lab) -> &[WatchResponse] {
        let known = self.responses.len();
        let update = lab.run.take_stream_update(self.stream).unwrap_or_default();
        assert_eq!(update.dropped, 0);
        self.ended = update.ended.or(self.ended.take());
        let watched = update.responses.iter().map(|response| match &**response {
            StreamResponse::Watch(response) => response.clone(),
            other => panic!("{other:?}"),
        });
        self.responses.extend(watched);
        &self.responses[known..]
    }

    /// All received changes, as `key=value@revision` or `-key@revision`.
    fn changes(&mut self, lab: &mut Lab) -> Vec<String> {
        self.receive(lab);
        let events = self.responses.iter().flat_map(|response| &response.events);
        events.map(change).collect()
    }
}

fn change(event: &Event) -> String {
    let kv = event.kv.as_ref().expect("a change has a key");
    let key = String::from_utf8_lossy(&kv.key);
    let revision = kv.mod_revision;
    if event.r#type == i32::from(EventType::Delete) {
        format!("-{key}@{revision}")
    } else {
        format!("{key}={}@{revision}", String::from_utf8_lossy(&kv.value))
    }
}

fn watch_from(key: &str, start_revision: i64) -> WatchCreateRequest {
    WatchCreateRequest {
        key: key.to_owned().into(),
        start_revision,
        ..WatchCreateRequest::default()
    }
}

fn delete(key: &str) -> Request {
    Request::DeleteRange(DeleteRangeRequest {
        key: key.to_owned().into(),
        ..DeleteRangeRequest::default()
    })
}

/// Sends a request, and waits until all running nodes have applied it.
fn apply_everywhere(lab: &mut Lab, node: NodeId, request: Request) {
    lab.succeed(node, request);
    lab.run_for(SECOND_US);
}

fn others(leader: NodeId) -> Vec<NodeId> {
    [n(1), n(2), n(3)]
        .into_iter()
        .filter(|node| *node != leader)
        .collect()
}
