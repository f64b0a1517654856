//! The messages of streaming calls.

use std::rc::Rc;

use prost::Message;

use super::{
    Error, LeaseKeepAliveRequest, LeaseKeepAliveResponse, ResponseHeader, WatchRequest,
    WatchResponse,
};

/// The watch ID of a response that is for no single watcher (`client/v3/watch.go`).
pub const ALL_WATCHERS: i64 = -1;

/// A client's message on a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamRequest {
    /// A request on a watch stream.
    Watch(WatchRequest),
    /// A request on a keep-alive stream. The client repeats it (`client/v3/lease.go`).
    LeaseKeepAlive(LeaseKeepAliveRequest),
}

/// A member's message on a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamResponse {
    /// A response on a watch stream.
    Watch(WatchResponse),
    /// A response on a keep-alive stream.
    LeaseKeepAlive(LeaseKeepAliveResponse),
}

impl StreamRequest {
    /// The paths of all streams in etcd's JSON gateway, with their numbers.
    pub const PATHS: [(&'static str, u8); 2] = [("/v3/watch", 0), ("/v3/lease/keepalive", 1)];

    /// The number of the streaming call. Files and links contain it, so it never changes.
    #[must_use]
    pub fn number(&self) -> u8 {
        match self {
            Self::Watch(_) => 0,
            Self::LeaseKeepAlive(_) => 1,
        }
    }

    /// The names of the streaming calls in files, by number.
    pub const LABELS: [&'static str; 2] = ["watch", "lease-keep-alive"];

    /// The name of the streaming call in files.
    #[must_use]
    pub fn label(&self) -> &'static str {
        Self::LABELS[usize::from(self.number())]
    }

    /// The request with this number and only default fields; `None` if there is no such call.
    #[must_use]
    pub fn blank(number: u8) -> Option<Self> {
        Self::decode(number, &[])
    }

    /// Encodes the message as protobuf.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Watch(request) => request.encode_to_vec(),
            Self::LeaseKeepAlive(request) => request.encode_to_vec(),
        }
    }

    /// Decodes what [`StreamRequest::encode`] has written; `None` if the bytes are invalid.
    #[must_use]
    pub fn decode(number: u8, bytes: &[u8]) -> Option<Self> {
        Some(match number {
            0 => Self::Watch(Message::decode(bytes).ok()?),
            1 => Self::LeaseKeepAlive(Message::decode(bytes).ok()?),
            _ => return None,
        })
    }
}

impl StreamResponse {
    /// Encodes the message as protobuf.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Watch(response) => response.encode_to_vec(),
            Self::LeaseKeepAlive(response) => response.encode_to_vec(),
        }
    }

    /// The header.
    #[must_use]
    pub fn header(&self) -> Option<&ResponseHeader> {
        match self {
            Self::Watch(response) => response.header.as_ref(),
            Self::LeaseKeepAlive(response) => response.header.as_ref(),
        }
    }
}

/// Everything that the client of a stream received since the last update.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StreamUpdate {
    /// The responses, oldest first. When the client reconnects and resumes a watcher, the second
    /// `created` response is left out, like in etcd's client.
    pub responses: Vec<Rc<StreamResponse>>,
    /// The number of older responses that were dropped.
    pub dropped: u64,
    /// The end of the stream: `Ok` if the client closed it or had no watcher or lease left.
    pub ended: Option<Result<(), Error>>,
}
