//! A connection to one endpoint of a real cluster, which sends single requests.

use std::time::Duration;

use anyhow::Context as _;
use axum::http::{self, header};
use bytes::Bytes;
use glassraft_base::etcd_api::{Request, Response};
use http_body_util::{BodyExt as _, Empty, Limited};
use tokio::time::timeout;
use tonic::Status;
use tonic::client::Grpc;
use tonic::transport::{Channel, Endpoint};

use crate::commands::live::codec::BytesCodec;

use super::access::Access;
use super::hints::with_hint;
use super::transport::Route;

/// The largest response that is read.
const MAX_ANSWER_BYTES: usize = 64 * 1024 * 1024;

/// The shortest time between two pings, as in etcd's Go client. etcd closes a connection that pings it too often.
const MIN_PING_INTERVAL: Duration = Duration::from_secs(10);

pub(super) const NOT_ETCD: &str = "the response does not look like etcd's";

pub(super) struct Connection {
    pub(super) route: Route,
    channel: Channel,
    /// A separate channel for keys, so that the status never waits behind them.
    bulk_channel: Channel,
    timeout: Duration,
}

impl Connection {
    /// Creates a connection that is only opened by its first call, and again after a failure.
    pub(super) fn new(route: Route, access: &Access) -> anyhow::Result<Self> {
        // The route has the TLS, so this scheme has none.
        let endpoint = Endpoint::from_shared(format!("http://{}", route.address.authority()))
            .with_context(|| format!("--attach {}", route.address))?
            .connect_timeout(access.time("dial-timeout")?)
            .http2_keep_alive_interval(access.time("keepalive-time")?.max(MIN_PING_INTERVAL))
            .keep_alive_timeout(access.time("keepalive-timeout")?);
        let open = |way: Route| {
            endpoint
                .connect_with_connector_lazy(tower::service_fn(move |_| way.clone().connect(b"h2")))
        };
        Ok(Self {
            channel: open(route.clone()),
            bulk_channel: open(route.clone()),
            timeout: access.time("command-timeout")?,
            route,
        })
    }

    /// Sends a request. The message of an error says why it failed, and what helps.
    pub(super) async fn call(
        &self,
        request: &Request,
        token: Option<&str>,
    ) -> Result<Response, Status> {
        let status = match timeout(self.timeout, self.send(request, token)).await {
            Ok(Ok(response)) => return Ok(response),
            Ok(Err(status)) => status,
            Err(_) => {
                return Err(Status::deadline_exceeded(format!(
                    "no response within {} s",
                    self.timeout.as_secs_f64()
                )));
            }
        };
        // If there was no response, the last cause says most: "Connection refused".
        let last = anyhow::Chain::new(&status)
            .skip(1)
            .last()
            .map(ToString::to_string);
        let reason = match last {
            Some(cause) => {
                let diagnosis = timeout(self.timeout, self.route.clone().diagnose()).await;
                diagnosis.ok().flatten().unwrap_or(cause)
            }
            None => status.message().to_owned(),
        };
        Err(Status::new(status.code(), with_hint(&reason)))
    }

    async fn send(&self, request: &Request, token: Option<&str>) -> Result<Response, Status> {
        let number = request.number();
        let known = Request::METHODS.iter().find(|(_, of)| *of == number);
        let path = format!("/etcdserverpb.{}", known.map_or("", |(method, _)| method));
        let method = path
            .parse()
            .map_err(|_| Status::internal("invalid method"))?;
        let mut message = tonic::Request::new(Bytes::from(request.encode()));
        if let Some(text) = token {
            let value = text
                .parse()
                .map_err(|_| Status::internal("the token contains invalid characters"))?;
            message.metadata_mut().insert("token", value);
        }
        let channel = match request {
            Request::Range(_) => &self.bulk_channel,
            _ => &self.channel,
        };
        let mut grpc = Grpc::new(channel.clone()).max_decoding_message_size(MAX_ANSWER_BYTES);
        grpc.ready()
            .await
            .map_err(|error| Status::from_error(Box::new(error)))?;
        let response = grpc.unary(message, method, BytesCodec).await?;
        Response::decode(number, &response.into_inner()).ok_or_else(|| Status::internal(NOT_ETCD))
    }

    /// The text of `/metrics`; `None` if the member does not serve it here.
    pub(super) async fn metrics(&self) -> Option<String> {
        let fetch = async {
            let stream = self.route.clone().connect(b"http/1.1").await.ok()?;
            let (mut sender, connection) =
                hyper::client::conn::http1::handshake(stream).await.ok()?;
            // The connection's task ends when the sender is dropped.
            tokio::spawn(connection);
            let request =
                http::Request::get("/metrics").header(header::HOST, self.route.address.authority());
            let response = sender
                .send_request(request.body(Empty::<Bytes>::new()).ok()?)
                .await
                .ok()?;
            let body = Limited::new(response.into_body(), MAX_ANSWER_BYTES)
                .collect()
                .await
                .ok()?;
            String::from_utf8(body.to_bytes().into()).ok()
        };
        timeout(self.timeout, fetch).await.ok()?
    }
}
