//! The state of all clients.

use std::rc::Rc;

use glassraft_base::etcd_api::{Request, StreamRequest};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::Dial;

use super::connection::Endpoints;
use super::pending_requests::{Caller, ClientRequests};
use super::proposals::Proposals;
use super::streams::ClientStreams;

#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    pub(crate) requests: ClientRequests,
    pub(crate) streams: ClientStreams,
    pub(crate) proposals: Proposals,
    /// The client of the request or stream that is being started.
    pub(crate) caller: Caller,
    /// The configuration for the user's next call.
    pub(crate) dial: Option<Dial>,
}

impl Clients {
    /// The client of the call that the user is starting. An external client chooses its endpoints by itself.
    pub(crate) fn take_caller(&mut self) -> Caller {
        let mut caller = self.caller.clone();
        if let Some(dial) = self.dial.take()
            && !caller.is_external
        {
            caller.endpoints = Endpoints::Listed(Rc::new(dial));
        }
        caller
    }

    /// Whether a client has given up its connection to a node. A node that was paused answers before it finds that out.
    pub(crate) fn has_left(&self, id: RequestId, node: NodeId) -> bool {
        if let Some(stream) = self.streams.get(&id) {
            let is_there = stream.is_connected && stream.node == node;
            return stream.caller.endpoints.dial().is_some() && !is_there;
        }
        self.requests.get(id).is_some_and(|request| {
            let is_there = request.is_sent() && request.node == node;
            request.caller.endpoints.dial().is_some() && !is_there
        })
    }
}

/// What a client does at a later time.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// The client sends its request again.
    Retry(RequestId),
    /// The client gives up its request.
    Deadline(RequestId),
    /// The client reconnects a stream, keeps leases alive, or gives up the stream.
    Stream(RequestId),
    /// The client checks whether the node of a request or stream still answers.
    Ping(RequestId),
}

/// What a client sends to its node. Requests come with the client's auth token.
#[derive(Clone, Debug)]
pub(crate) enum ClientMessage {
    /// A request outside any stream, with the client's auth token.
    Request(RequestId, Rc<Request>, Option<Rc<str>>),
    /// The client of a request gave up.
    Cancel(RequestId),
    /// A request on a stream.
    StreamRequest(RequestId, Rc<StreamRequest>, Option<Rc<str>>),
    /// The client of a stream closed it.
    CloseStream(RequestId),
}
