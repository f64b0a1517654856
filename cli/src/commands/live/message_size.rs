//! etcd's limit for the messages of its clients.
//!
//! tonic has such a limit, too. But it refuses larger messages with a code that etcd's clients take for a compacted
//! revision.

use axum::body::{Body, Bytes};
use axum::extract::Request;
use glassraft_base::etcd_api::{Code, MAX_CLIENT_SEND_BYTES};
use tokio_stream::StreamExt as _;
use tonic::Status;

use super::cluster::Refusal;

/// What precedes a message of gRPC: a flag for compression, and the length in 4 bytes.
const HEADER_BYTES: usize = 5;

/// Refuses a message that is larger than etcd's limit, with the error text of Go's gRPC.
pub(super) fn check_size(bytes: usize) -> Result<(), Refusal> {
    if bytes <= MAX_CLIENT_SEND_BYTES {
        return Ok(());
    }
    Err(Refusal {
        code: Code::ResourceExhausted,
        message: format!(
            "grpc: received message larger than max ({bytes} vs. {MAX_CLIENT_SEND_BYTES})"
        ),
    })
}

/// Ends a call with an error at its first message that is too large, before that is read.
pub(super) fn limit_messages(call: Request) -> Request {
    call.map(|body| {
        let mut messages = Messages::default();
        let chunks = body.into_data_stream().map(move |chunk| {
            let chunk: Bytes = chunk?;
            messages.read(&chunk).map_err(Status::from)?;
            Ok::<_, axum::BoxError>(chunk)
        });
        Body::from_stream(chunks)
    })
}

/// How far the messages of a call have been read.
#[derive(Debug, Default)]
struct Messages {
    /// What has been read of the next header: always less than the whole.
    header: Vec<u8>,
    /// The number of bytes of the current message that are still to come.
    rest_bytes: usize,
}

impl Messages {
    fn read(&mut self, mut chunk: &[u8]) -> Result<(), Refusal> {
        while !chunk.is_empty() {
            let of_message = self.rest_bytes.min(chunk.len());
            self.rest_bytes -= of_message;
            chunk = &chunk[of_message..];
            let of_header = chunk.len().min(HEADER_BYTES - self.header.len());
            self.header.extend(&chunk[..of_header]);
            chunk = &chunk[of_header..];
            if let [_, length @ ..] = &self.header[..]
                && let Ok(length) = <[u8; 4]>::try_from(length)
            {
                self.rest_bytes = u32::from_be_bytes(length) as usize;
                check_size(self.rest_bytes)?;
                self.header.clear();
            }
        }
        Ok(())
    }
}
