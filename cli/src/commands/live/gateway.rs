//! etcd's JSON gateway.

use std::convert::Infallible;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request as HttpRequest, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse as _, Response as HttpResponse};
use glassraft_base::etcd_api::gateway::{
    KEEP_ALIVE_PATH, MessageSchema, UnmarshalError, WATCH_PATH, parse_keep_alive_request,
    parse_watch_request, request_for_path, response_json, stream_response_json,
};
use glassraft_base::etcd_api::{Code, Request, Response, StreamRequest};
use http_body_util::BodyExt as _;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;

use super::cluster::{Caller, Refusal};
use super::endpoint::Node;
use super::json::{json_response, refused, status_of, stream_error};
use super::message_size::check_size;
use super::{concurrency, grpc, health, snapshot};
use crate::server::is_foreign;

/// The largest body of a request. etcd limits only the message in it, to an eighth of this size.
const MAX_BODY_BYTES: usize = 16 * 1024 * 1024;

/// How much of a larger body is read before it is refused. A connection that is closed while its client still sends is
/// reset, and the client may lose the response.
const MAX_DISCARDED_BYTES: usize = 1024 * 1024 * 1024;

/// The maximum number of responses that wait for the connection.
const MAX_BUFFERED: usize = 16;

/// Everything that a node serves at its address.
pub(super) fn routes(node: Node) -> Router {
    Router::new()
        .merge(health::routes())
        .fallback(call)
        .with_state(node)
}

/// The paths of the calls before etcd 3.4. They still work here.
const OLD_PATHS: &str = "/v3beta/";

/// A gRPC call, or a call of the JSON gateway.
async fn call(State(node): State<Node>, request: HttpRequest) -> HttpResponse {
    let content = request.headers().get(header::CONTENT_TYPE);
    if content.is_some_and(|content| content.as_bytes().starts_with(b"application/grpc")) {
        return grpc::serve(node, request).await;
    }
    if is_foreign(request.headers()) {
        return (
            StatusCode::FORBIDDEN,
            "requests from other websites are not allowed\n",
        )
            .into_response();
    }
    let typed = request.uri().path();
    let is_old = typed.starts_with(OLD_PATHS);
    let path = typed.replacen(OLD_PATHS, "/v3/", 1);
    if request.method() != Method::POST {
        return if is_call(&path) {
            (StatusCode::METHOD_NOT_ALLOWED, "Method Not Allowed\n").into_response()
        } else {
            (StatusCode::NOT_FOUND, "Not Found\n").into_response()
        };
    }
    let caller = caller(&node, request.headers());
    let Some(body) = read_body(request.into_body()).await else {
        return refused(&Refusal {
            code: Code::ResourceExhausted,
            message: "glassraft: the request body is larger than 16 MiB".to_owned(),
        });
    };
    let Ok(body) = String::from_utf8(body) else {
        return refused(&invalid("the request body is not valid UTF-8".to_owned()));
    };
    let mut response = json_call(&node, caller, &path, &body)
        .await
        .unwrap_or_else(|refusal| refused(&refusal));
    if is_old {
        // Code 299 is for texts that people should see.
        let note = HeaderValue::from_static(
            "299 - \"current versions of etcd use /v3/ instead of /v3beta/\"",
        );
        response.headers_mut().insert(header::WARNING, note);
    }
    response
}

/// The whole body; `None` if it is too large, or breaks off.
async fn read_body(mut body: Body) -> Option<Vec<u8>> {
    let mut kept = Vec::new();
    let mut length = 0;
    while length <= MAX_DISCARDED_BYTES
        && let Some(frame) = body.frame().await
    {
        let data = frame.ok()?.into_data().unwrap_or_default();
        length += data.len();
        if length <= MAX_BODY_BYTES {
            kept.extend_from_slice(&data);
        }
    }
    (length <= MAX_BODY_BYTES).then_some(kept)
}

/// Whether a path is that of a call.
fn is_call(path: &str) -> bool {
    let requests = Request::PATHS.iter().map(|(known, _)| *known);
    let streams = StreamRequest::PATHS.iter().map(|(known, _)| *known);
    requests.chain(streams).any(|known| known == path)
        || MessageSchema::of_concurrency_call(path).is_some()
}

fn caller(node: &Node, headers: &HeaderMap) -> Caller {
    let token = headers.get(header::AUTHORIZATION);
    Caller {
        node: node.id,
        token: token.and_then(|token| token.to_str().ok().map(str::to_owned)),
        requires_leader: false,
    }
}

async fn json_call(
    node: &Node,
    caller: Caller,
    path: &str,
    body: &str,
) -> Result<HttpResponse, Refusal> {
    let parsed = |request: Result<StreamRequest, UnmarshalError>| {
        request.map_err(|error| invalid(error.to_string()))
    };
    if path == WATCH_PATH {
        return Ok(stream(node, caller, parsed(parse_watch_request(body))?).await);
    }
    if path == KEEP_ALIVE_PATH {
        let request = parsed(parse_keep_alive_request(body))?;
        return Ok(stream(node, caller, request).await);
    }
    if let Some(method) = concurrency::Method::named(path)
        && let Some((request, response)) = MessageSchema::of_concurrency_call(path)
    {
        let message = request
            .proto_from_json(body)
            .map_err(|error| invalid(error.to_string()))?;
        check_size(message.len())?;
        let answer = method.call(node, &caller, &message.into()).await?;
        return Ok(json_response(
            StatusCode::OK,
            response.json_from_proto(&answer),
        ));
    }
    let request = request_for_path(path, body).map_err(|error| match error.to_string() {
        message if message == "Not Found" => Refusal {
            code: Code::NotFound,
            message,
        },
        message => invalid(message),
    })?;
    check_size(request.encoded_len())?;
    let mut response = node.cluster.request(caller, request, None).await?;
    if let Response::Snapshot(whole) = &response {
        let parts = snapshot::parts(whole).into_iter();
        let lines = parts.map(|part| {
            format!(
                "{{\"result\":{}}}\n",
                response_json(&Response::Snapshot(part))
            )
        });
        return Ok(json_response(StatusCode::OK, lines.collect()));
    }
    node.addresses.advertise(&mut response);
    Ok(json_response(StatusCode::OK, response_json(&response)))
}

/// Opens a stream with one message, and sends the responses, one a line. A keep-alive stream ends after
/// its response. A stream that begins with an error has its HTTP status.
async fn stream(node: &Node, caller: Caller, request: StreamRequest) -> HttpResponse {
    if let Err(refusal) = check_size(request.encode().len()) {
        return json_response(status_of(&refusal), stream_error(&refusal));
    }
    let is_single = matches!(request, StreamRequest::LeaseKeepAlive(_));
    let (stream, mut responses) = node.cluster.open_stream(caller, request);
    let mut response = responses.recv().await;
    if let Some(Err(refusal)) = &response {
        return json_response(status_of(refusal), stream_error(refusal));
    }
    let (client, lines) = mpsc::channel::<Result<Bytes, Infallible>>(MAX_BUFFERED);
    tokio::spawn(async move {
        let _open = stream;
        loop {
            let (line, is_last) = match response {
                Some(Ok(response)) => (stream_response_json(&response), is_single),
                Some(Err(refusal)) => (stream_error(&refusal), true),
                None => return,
            };
            if client.send(Ok(format!("{line}\n").into())).await.is_err() || is_last {
                return;
            }
            response = tokio::select! {
                next = responses.recv() => next,
                () = client.closed() => return,
            };
        }
    });
    let body = Body::from_stream(ReceiverStream::new(lines));
    ([(header::CONTENT_TYPE, "application/json")], body).into_response()
}

fn invalid(message: String) -> Refusal {
    Refusal {
        code: Code::InvalidArgument,
        message,
    }
}
