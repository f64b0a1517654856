//! Open streams, as their clients see them.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::etcd_api::StreamRequest;
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_etcd::{ClientLeases, ClientWatchers};
use glassraft_world::{Event, StreamEvent};

/// An open stream.
#[derive(Clone, Debug, PartialEq)]
pub struct StreamFrame {
    /// The node that the stream is connected to, or reconnects to.
    pub node: NodeId,
    /// When the client opened the stream.
    pub opened_at: Micros,
    /// Whether the stream is disconnected. The client will reconnect.
    pub is_broken: bool,
    /// The watchers of the client.
    pub watchers: ClientWatchers,
    /// The leases that the client keeps alive.
    pub leases: ClientLeases,
    /// The number of responses that the client received.
    pub responses_received: u64,
}

/// All open streams.
pub type StreamFrames = BTreeMap<RequestId, Rc<StreamFrame>>;

impl StreamFrame {
    /// A stream that a client opens with its first request.
    pub(super) fn new(
        opened_at: Micros,
        node: NodeId,
        is_broken: bool,
        request: &StreamRequest,
    ) -> Self {
        let mut stream = Self {
            node,
            opened_at,
            is_broken,
            watchers: ClientWatchers::default(),
            leases: ClientLeases::new(opened_at),
            responses_received: 0,
        };
        stream.send(opened_at, request);
        stream
    }

    pub(super) fn apply(&mut self, event: &Event, inner: &StreamEvent) {
        match inner {
            StreamEvent::Opened(_) | StreamEvent::Closed(_) => {}
            StreamEvent::Sent(request) => {
                // Requests with a cause are sent by the client library, and only while it is
                // connected: keep-alives, and after a reconnect the watch requests from before.
                let is_automatic = event.cause().is_some();
                self.is_broken &= !is_automatic;
                let is_repeated = is_automatic && matches!(**request, StreamRequest::Watch(_));
                if !is_repeated {
                    self.send(event.at, request);
                }
            }
            StreamEvent::Received(response) => {
                self.responses_received += 1;
                self.watchers.on_stream_response(response);
                self.leases.on_stream_response(event.at, response);
            }
            StreamEvent::Broke(_) => {
                self.is_broken = true;
                self.watchers.on_disconnect();
                self.leases.on_disconnect();
            }
        }
    }

    fn send(&mut self, now: Micros, request: &StreamRequest) {
        match request {
            StreamRequest::Watch(request) => self.watchers.on_request(!self.is_broken, request),
            StreamRequest::LeaseKeepAlive(request) => {
                self.leases.on_request(now, !self.is_broken, request.id);
            }
        }
    }
}
