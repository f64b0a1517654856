//! etcd's gRPC services.
//!
//! The messages are encoded and decoded by the core, so the codec only passes their bytes on.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use glassraft_base::etcd_api::{
    MAX_REQUEST_BYTES, RangeRequest, RangeResponse, RangeStreamResponse, Request, Response,
    SnapshotRequest, StreamRequest,
};
use prost::Message;
use tokio::sync::mpsc;
use tokio_stream::StreamExt as _;
use tokio_stream::adapters::Peekable;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use tonic::codec::Streaming;
use tonic::metadata::MetadataMap;
use tonic::server::{Grpc, ServerStreamingService, StreamingService, UnaryService};

use super::cluster::Caller;
use super::concurrency;
use super::counted_codec::CountedCodec;
use super::endpoint::Node;
use super::grpc_answer::{Answer, MAX_BUFFERED, refuse_at_learner, respond, undecodable};
use super::grpc_health as health;
use super::message_size::limit_messages;
use super::metrics::{Call, Watches, client_version};
use super::snapshot;

/// The package of the services in [`Request::METHODS`].
const PACKAGE: &str = "etcdserverpb.";

/// Handles a call.
pub(super) async fn serve(node: Node, request: axum::extract::Request) -> axum::response::Response {
    let path = request.uri().path().trim_start_matches('/').to_owned();
    let metrics = node.cluster.metrics.of(node.id);
    let codec = CountedCodec(Arc::clone(&metrics));
    let mut grpc = Grpc::new(codec);
    let request = limit_messages(request);
    let client = client_version(request.headers()).to_owned();
    let begin = |kind| Call::begin(&metrics, kind, &path, &client);
    let (call, response) = match &*path {
        "etcdserverpb.Watch/Watch" | "etcdserverpb.Lease/LeaseKeepAlive" => {
            let kind = if path.ends_with("Watch") {
                WATCH
            } else {
                KEEP_ALIVE
            };
            let call = begin("bidi_stream");
            (call, grpc.streaming(Stream { node, kind }, request).await)
        }
        "etcdserverpb.Maintenance/Snapshot" => {
            let call = begin("server_stream");
            (
                call,
                grpc.server_streaming(Snapshot { node }, request).await,
            )
        }
        "etcdserverpb.KV/RangeStream" => {
            let call = begin("server_stream");
            (
                call,
                grpc.server_streaming(RangeStream { node }, request).await,
            )
        }
        "grpc.health.v1.Health/Watch" => {
            let call = begin("server_stream");
            let watch = health::Watch { node };
            (call, grpc.server_streaming(watch, request).await)
        }
        "v3electionpb.Election/Observe" => {
            let call = begin("server_stream");
            (call, grpc.server_streaming(Observe { node }, request).await)
        }
        "grpc.health.v1.Health/Check" => {
            let call = begin("unary");
            (call, grpc.unary(health::Check { node }, request).await)
        }
        "grpc.health.v1.Health/List" => {
            let call = begin("unary");
            (call, grpc.unary(health::List { node }, request).await)
        }
        _ => {
            let Some(method) = Method::named(&path) else {
                return Status::unimplemented(format!("unknown method {path}")).into_http();
            };
            let call = begin("unary");
            (call, grpc.unary(Unary { node, method }, request).await)
        }
    };
    call.watch(response)
}

/// The caller of a call to a node, from the call's metadata.
fn caller(node: &Node, metadata: &MetadataMap) -> Caller {
    let text = |name| metadata.get(name).and_then(|value| value.to_str().ok());
    Caller {
        node: node.id,
        token: text("token").or(text("authorization")).map(str::to_owned),
        requires_leader: text("hasleader") == Some("true"),
    }
}

/// The time that the client waits, as gRPC writes it: `5000m` for 5 s.
fn timeout(metadata: &MetadataMap) -> Option<Duration> {
    let text = metadata.get("grpc-timeout")?.to_str().ok()?;
    let (digits, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let number: u64 = digits.parse().ok()?;
    Some(match unit {
        "H" => Duration::from_secs(number.saturating_mul(3_600)),
        "M" => Duration::from_secs(number.saturating_mul(60)),
        "S" => Duration::from_secs(number),
        "m" => Duration::from_millis(number),
        "u" => Duration::from_micros(number),
        "n" => Duration::from_nanos(number),
        _ => return None,
    })
}

/// A method with one request and one response.
#[derive(Clone, Copy, Debug)]
enum Method {
    /// The method with this number.
    Etcd(u8),
    Concurrency(concurrency::Method),
}

impl Method {
    fn named(path: &str) -> Option<Self> {
        let name = path.strip_prefix(PACKAGE);
        let mut methods = Request::METHODS.iter();
        match methods.find(|(method, _)| Some(*method) == name) {
            Some((_, number)) => Some(Self::Etcd(*number)),
            None => concurrency::Method::named(path).map(Self::Concurrency),
        }
    }
}

struct Unary {
    node: Node,
    method: Method,
}

impl UnaryService<Bytes> for Unary {
    type Response = Bytes;
    type Future = Answer<Bytes>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        let method = self.method;
        Box::pin(async move {
            let caller = caller(&node, request.metadata());
            let timeout = timeout(request.metadata());
            let message = request.into_inner();
            let response = match method {
                Method::Etcd(number) => {
                    let decoded = Request::decode(number, &message).ok_or_else(undecodable)?;
                    let mut response = node.cluster.request(caller, decoded, timeout).await?;
                    node.addresses.advertise(&mut response);
                    response.encode()
                }
                Method::Concurrency(method) => method.call(&node, &caller, &message).await?,
            };
            Ok(tonic::Response::new(response.into()))
        })
    }
}

/// The numbers of the streams' kinds (`StreamRequest::number`).
const WATCH: u8 = 0;
const KEEP_ALIVE: u8 = 1;

/// A watch or a keep-alive stream.
struct Stream {
    node: Node,
    kind: u8,
}

impl StreamingService<Bytes> for Stream {
    type Response = Bytes;
    type ResponseStream = Peekable<ReceiverStream<Result<Bytes, Status>>>;
    type Future = Answer<Self::ResponseStream>;

    fn call(&mut self, request: tonic::Request<Streaming<Bytes>>) -> Self::Future {
        let caller = caller(&self.node, request.metadata());
        let node = self.node.clone();
        let kind = self.kind;
        let answer = respond(async move |client| {
            carry(&node, caller, kind, request.into_inner(), &client).await
        });
        Box::pin(async move {
            let mut responses = answer.await?.into_inner().peekable();
            // etcd sends the headers together with the first response. Clients test their leases with proxies that drop
            // bytes for a while, and a response whose headers were dropped would break the whole connection.
            if kind == KEEP_ALIVE {
                responses.peek().await;
            }
            Ok(tonic::Response::new(responses))
        })
    }
}

/// Carries the messages of a stream until one side ends it.
async fn carry(
    node: &Node,
    caller: Caller,
    kind: u8,
    mut requests: Streaming<Bytes>,
    client: &mpsc::Sender<Result<Bytes, Status>>,
) -> Result<(), Status> {
    let decode = |message: &Bytes| StreamRequest::decode(kind, message).ok_or_else(undecodable);
    let Some(first) = requests.message().await? else {
        return Ok(());
    };
    let mut watches = Watches::new(node.cluster.metrics.of(node.id));
    let (stream, mut responses) = node.cluster.open_stream(caller, decode(&first)?);
    let mut has_ended = false;
    let mut open_requests = 1_u64;
    loop {
        // A client may close its side of a stream at once and still wait for responses. A keep-alive stream then ends when all
        // its requests are answered, whereas a watch stream stays open.
        if has_ended && kind == KEEP_ALIVE && open_requests == 0 {
            return Ok(());
        }
        tokio::select! {
            request = requests.message(), if !has_ended => match request? {
                Some(message) => {
                    stream.send(decode(&message)?);
                    open_requests += 1;
                }
                None => has_ended = true,
            },
            response = responses.recv() => {
                let Some(response) = response else {
                    return Ok(());
                };
                let response = response?;
                watches.observe(&response);
                open_requests = open_requests.saturating_sub(1);
                if client.send(Ok(response.encode().into())).await.is_err() {
                    return Ok(());
                }
            }
            () = client.closed() => return Ok(()),
        }
    }
}

/// Sends a snapshot in parts.
struct Snapshot {
    node: Node,
}

impl ServerStreamingService<Bytes> for Snapshot {
    type Response = Bytes;
    type ResponseStream = ReceiverStream<Result<Bytes, Status>>;
    type Future = Answer<Self::ResponseStream>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        Box::pin(async move {
            let caller = caller(&node, request.metadata());
            let timeout = timeout(request.metadata());
            let snapshot = Request::Snapshot(SnapshotRequest::default());
            let response = node.cluster.request(caller, snapshot, timeout).await?;
            let Response::Snapshot(whole) = response else {
                return Err(undecodable());
            };
            let (client, responses) = mpsc::channel(MAX_BUFFERED);
            tokio::spawn(async move {
                for part in snapshot::parts(&whole) {
                    let part = Response::Snapshot(part).encode();
                    if client.send(Ok(part.into())).await.is_err() {
                        return;
                    }
                }
            });
            Ok(tonic::Response::new(ReceiverStream::new(responses)))
        })
    }
}

/// The number of keys in the first chunk of a `RangeStream` (`server/etcdserver/v3_server.go`,
/// `initialStreamChunkLimit`).
const FIRST_CHUNK_KEYS: usize = 10;

/// The number of keys in the next chunk: chunks come near the size of the largest request (`adjustChunkLimit`).
fn next_chunk_keys(keys: usize, bytes: usize) -> usize {
    if bytes < MAX_REQUEST_BYTES / 2 {
        keys * 2
    } else if bytes > MAX_REQUEST_BYTES * 2 {
        (keys / 2).max(1)
    } else {
        keys
    }
}

/// Sends the keys of a range in chunks. The last one has the header, the count, and whether there are more keys.
struct RangeStream {
    node: Node,
}

impl ServerStreamingService<Bytes> for RangeStream {
    type Response = Bytes;
    type ResponseStream = ReceiverStream<Result<Bytes, Status>>;
    type Future = Answer<Self::ResponseStream>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        let caller = caller(&node, request.metadata());
        let timeout = timeout(request.metadata());
        respond(async move |client| {
            refuse_at_learner(&node).await?;
            let range = RangeRequest::decode(request.into_inner()).map_err(|_| undecodable())?;
            if let Some(what) = range.unsupported_in_stream() {
                let text = format!("RangeStream does not support {what}");
                return Err(Status::unimplemented(text));
            }
            let response = node.cluster.request(caller, Request::Range(range), timeout);
            let Response::Range(mut whole) = response.await? else {
                return Err(undecodable());
            };
            let mut keys = FIRST_CHUNK_KEYS;
            loop {
                let rest = whole.kvs.split_off(keys.min(whole.kvs.len()));
                let is_last = rest.is_empty();
                let kvs = std::mem::replace(&mut whole.kvs, rest);
                let range_response = if is_last {
                    RangeResponse {
                        kvs,
                        ..whole.clone()
                    }
                } else {
                    RangeResponse {
                        kvs,
                        ..RangeResponse::default()
                    }
                };
                let chunk = RangeStreamResponse {
                    range_response: Some(range_response),
                }
                .encode_to_vec();
                keys = next_chunk_keys(keys, chunk.len());
                let sent = client.send(Ok(chunk.into())).await;
                if is_last || sent.is_err() {
                    return Ok(());
                }
            }
        })
    }
}

/// Sends each leader of an election.
struct Observe {
    node: Node,
}

impl ServerStreamingService<Bytes> for Observe {
    type Response = Bytes;
    type ResponseStream = ReceiverStream<Result<Bytes, Status>>;
    type Future = Answer<Self::ResponseStream>;

    fn call(&mut self, request: tonic::Request<Bytes>) -> Self::Future {
        let node = self.node.clone();
        let caller = caller(&node, request.metadata());
        let message = request.into_inner();
        respond(async move |client| concurrency::observe(&node, &caller, &message, &client).await)
    }
}
