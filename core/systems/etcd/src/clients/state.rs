//! The state of all clients.

use std::rc::Rc;

use glassraft_base::RequestId;
use glassraft_base::etcd_api::{Request, StreamRequest};

use super::pending_requests::{Caller, ClientRequests};
use super::streams::ClientStreams;

#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    pub(crate) requests: ClientRequests,
    pub(crate) streams: ClientStreams,
    /// The client of the request or stream that is being started.
    pub(crate) caller: Caller,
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
