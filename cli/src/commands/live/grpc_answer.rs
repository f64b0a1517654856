//! The responses and errors that all gRPC services share.

use std::future::Future;
use std::pin::Pin;

use bytes::Bytes;
use glassraft_base::etcd_api::Error;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Code, Status};

use super::cluster::Refusal;
use super::endpoint::Node;

/// The maximum number of responses that wait for the connection.
pub(super) const MAX_BUFFERED: usize = 16;

impl From<Refusal> for Status {
    fn from(refusal: Refusal) -> Self {
        Self::new(Code::from_i32(refusal.code as i32), refusal.message)
    }
}

pub(super) fn undecodable() -> Status {
    Status::internal("grpc: failed to unmarshal the received message")
}

pub(super) type Answer<T> =
    Pin<Box<dyn Future<Output = Result<tonic::Response<T>, Status>> + Send>>;

/// Responds with the messages that `send` gives to the client, and with its error.
pub(super) fn respond<F>(
    send: impl FnOnce(mpsc::Sender<Result<Bytes, Status>>) -> F,
) -> Answer<ReceiverStream<Result<Bytes, Status>>>
where
    F: Future<Output = Result<(), Status>> + Send + 'static,
{
    let (client, responses) = mpsc::channel(MAX_BUFFERED);
    let sent = send(client.clone());
    tokio::spawn(async move {
        if let Err(status) = sent.await {
            let _client_left = client.send(Err(status)).await;
        }
    });
    let responses = tonic::Response::new(ReceiverStream::new(responses));
    Box::pin(std::future::ready(Ok(responses)))
}

/// Refuses a call that a learner does not serve.
pub(super) async fn refuse_at_learner(node: &Node) -> Result<(), Status> {
    if super::health::status(node).await?.is_learner {
        Err(Refusal::from(Error::NotSupportedForLearner).into())
    } else {
        Ok(())
    }
}
