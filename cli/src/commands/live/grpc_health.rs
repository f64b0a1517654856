//! gRPC's health check (`grpc.health.v1.Health`). A node that is down refuses the connection, so every node that can
//! be asked is serving.

use bytes::Bytes;
use prost::Message;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use tonic::server::{ServerStreamingService, UnaryService};

use super::endpoint::Node;
use super::grpc_answer::{Answer, refuse_at_learner, respond, undecodable};

/// `SERVING` in the field `status` of a response.
const SERVING: &[u8] = &[8, 1];

/// `SERVICE_UNKNOWN` in the field `status` of a response.
const SERVICE_UNKNOWN: &[u8] = &[8, 3];

/// A list of services, of which the one without a name is serving.
const ONE_SERVING: &[u8] = &[10, 6, 10, 0, 18, 2, 8, 1];

#[derive(Clone, PartialEq, Message)]
struct HealthCheckRequest {
    /// The name of a service, or none for the server.
    #[prost(string, tag = "1")]
    service: String,
}

/// Whether the request is about the server. etcd tells nothing about its single services.
fn is_about_server(request: tonic::Request<Bytes>) -> Result<bool, Status> {
    let request = HealthCheckRequest::decode(request.into_inner()).map_err(|_| undecodable())?;
    Ok(request.service.is_empty())
}

pub(super) struct Check {
    pub(super) node: Node,
}

impl UnaryService<Bytes> for Check {
    type Response = Bytes;
    type Future = Answer<Bytes>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        Box::pin(async move {
            refuse_at_learner(&node).await?;
            if is_about_server(request)? {
                Ok(tonic::Response::new(Bytes::from_static(SERVING)))
            } else {
                Err(Status::not_found("unknown service"))
            }
        })
    }
}

pub(super) struct List {
    pub(super) node: Node,
}

impl UnaryService<Bytes> for List {
    type Response = Bytes;
    type Future = Answer<Bytes>;

    fn call(&mut self, _: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        Box::pin(async move {
            refuse_at_learner(&node).await?;
            Ok(tonic::Response::new(Bytes::from_static(ONE_SERVING)))
        })
    }
}

pub(super) struct Watch {
    pub(super) node: Node,
}

impl ServerStreamingService<Bytes> for Watch {
    type Response = Bytes;
    type ResponseStream = ReceiverStream<Result<Bytes, Status>>;
    type Future = Answer<Self::ResponseStream>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        respond(async move |client| {
            refuse_at_learner(&node).await?;
            let status = if is_about_server(request)? {
                SERVING
            } else {
                SERVICE_UNKNOWN
            };
            if client.send(Ok(Bytes::from_static(status))).await.is_ok() {
                // The status stays the same until the connection ends.
                client.closed().await;
            }
            Ok(())
        })
    }
}
