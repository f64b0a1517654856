//! A cluster of `glassraft live`, asked by gRPC, with the same interface as
//! [`SimulatedEtcd`](crate::simulated::SimulatedEtcd).

use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use bytes::Bytes;
use glassraft_base::etcd_api::gateway::{self, response_json, stream_response_json};
use glassraft_base::etcd_api::{Request, Response, StreamResponse};
use glassraft_tests::live_process::LiveProcess;
use prost::Message;
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use tonic::Status;
use tonic::client::Grpc;
use tonic::codegen::http::uri::PathAndQuery;
use tonic::transport::{Channel, Endpoint};

use codec::BytesCodec;

/// The codec of the program itself, which has no library.
#[path = "../../../cli/src/commands/live/codec.rs"]
mod codec;

/// The longest wait for a response.
const TIMEOUT: Duration = Duration::from_secs(60);

/// The longest message that is read.
const MAX_BYTES: usize = 64 * 1024 * 1024;

/// A process with one member.
pub(crate) struct LiveEtcd {
    _process: LiveProcess,
    runtime: Runtime,
    client: Grpc<Channel>,
}

impl LiveEtcd {
    /// Starts a process, and connects to it.
    pub(crate) fn start() -> Result<Self> {
        // `cargo xtask' builds both programs into the same folder.
        let program = std::env::current_exe()?.with_file_name("glassraft");
        let process = LiveProcess::start(&program, &["--nodes", "1", "--network", "fast"])
            .with_context(|| program.display().to_string())?;
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()?;
        let endpoint = Endpoint::from_shared(process.nodes[0].clone())?.timeout(TIMEOUT);
        let channel = runtime.block_on(endpoint.connect())?;
        Ok(Self {
            _process: process,
            runtime,
            client: Grpc::new(channel).max_decoding_message_size(MAX_BYTES),
        })
    }

    /// Sends a request, and returns the response as the JSON gateway would.
    pub(crate) fn call(&mut self, token: &str, path: &str, body: &str) -> Result<String> {
        let request = match gateway::request_for_path(path, body) {
            Ok(request) => request,
            Err(error) => {
                let what = error.message;
                return Ok(json!({"code": 3, "message": what}).to_string());
            }
        };
        let number = request.number();
        let mut methods = Request::METHODS.iter();
        let method = methods.find(|(_, known)| *known == number);
        let (method, _) = method.context("every call has a method")?;
        let is_stream = path == gateway::KEEP_ALIVE_PATH;
        let result = if is_stream {
            self.first_response(token, method, request.encode())
        } else {
            let message = message(token, Bytes::from(request.encode()))?;
            let client = &mut self.client;
            self.runtime.block_on(async {
                client.ready().await.map_err(|error| unreachable(&error))?;
                let response = client.unary(message, uri(method), BytesCodec).await;
                response.map(tonic::Response::into_inner)
            })
        };
        Ok(match result {
            Ok(bytes) => {
                let response = Response::decode(number, &bytes).context("an invalid response")?;
                if is_stream {
                    format!("{{\"result\":{}}}", response_json(&response))
                } else {
                    response_json(&response)
                }
            }
            Err(status) => {
                let what = status.message();
                let code = status.code() as i32;
                json!({"code": code, "message": what}).to_string()
            }
        })
    }

    /// Opens a stream with a message, and returns the first response.
    fn first_response(
        &mut self,
        token: &str,
        method: &str,
        request: Vec<u8>,
    ) -> Result<Bytes, Status> {
        let mut responses = self.responses(token, method, request, |_| true)?;
        responses
            .pop()
            .ok_or_else(|| Status::internal("the stream has no response"))
    }

    /// Opens a stream with a message, and returns the responses up to the first one that meets the condition.
    fn responses(
        &mut self,
        token: &str,
        method: &str,
        request: Vec<u8>,
        mut condition: impl FnMut(&Bytes) -> bool,
    ) -> Result<Vec<Bytes>, Status> {
        let stream = tokio_stream::once(Bytes::from(request));
        let message =
            message(token, stream).map_err(|error| Status::internal(error.to_string()))?;
        let client = &mut self.client;
        self.runtime.block_on(async {
            client.ready().await.map_err(|error| unreachable(&error))?;
            let mut opened = client
                .streaming(message, uri(method), BytesCodec)
                .await?
                .into_inner();
            let mut responses = Vec::new();
            while let Some(response) = opened.message().await? {
                let is_last = condition(&response);
                responses.push(response);
                if is_last {
                    break;
                }
            }
            Ok(responses)
        })
    }

    /// Creates a watcher, and returns its first response.
    pub(crate) fn first_watch_response(&mut self, token: &str, body: &str) -> Result<Value> {
        let request = gateway::parse_watch_request(body)?.encode();
        let line = match self.first_response(token, WATCH, request) {
            Ok(response) => watch_json(&response)?,
            // The gateway reports it in the stream. Only the text and the code are those of gRPC.
            Err(status) => bail!("a watch fails: {status}"),
        };
        Ok(line)
    }

    /// Creates a watcher, and returns its responses up to the first one that meets the condition.
    pub(crate) fn watch(
        &mut self,
        body: &str,
        mut condition: impl FnMut(&Value) -> bool,
    ) -> Result<Vec<Value>> {
        let request = gateway::parse_watch_request(body)?.encode();
        let is_last = |bytes: &Bytes| watch_json(bytes).is_ok_and(|line| condition(&line));
        let responses = self.responses("", WATCH, request, is_last)?;
        responses.iter().map(watch_json).collect()
    }
}

const WATCH: &str = "Watch/Watch";

fn watch_json(response: &Bytes) -> Result<Value> {
    let response = StreamResponse::Watch(Message::decode(response.clone())?);
    Ok(serde_json::from_str(&stream_response_json(&response))?)
}

fn uri(method: &str) -> PathAndQuery {
    let path = format!("/etcdserverpb.{method}");
    path.parse().expect("a method is a valid path")
}

fn unreachable(error: &tonic::transport::Error) -> Status {
    Status::unavailable(error.to_string())
}

/// A message with an auth token, unless that is empty.
fn message<T>(token: &str, message: T) -> Result<tonic::Request<T>> {
    let mut request = tonic::Request::new(message);
    if !token.is_empty() {
        request.metadata_mut().insert("token", token.parse()?);
    }
    Ok(request)
}
