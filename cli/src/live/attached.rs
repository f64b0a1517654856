//! `glassraft live --attach`: the page of a real cluster.
//!
//! Each member is asked once a second through etcd's public API. Nothing is recorded, and nothing can be
//! injected.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context as _;
use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use bytes::Bytes;
use glassraft_core::base::NodeId;
use glassraft_core::console::text_commands;
use glassraft_core::etcd_api::{RangeRequest, Request, Response as Answer, StatusRequest};
use glassraft_core::share::run_log;
use glassraft_core::trace::{ClusterReport, MemberReport};
use glassraft_core::world::{Setup, SystemId};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tonic::Status;
use tonic::client::Grpc;
use tonic::transport::{Channel, Endpoint};

use super::cluster::LineResult;
use super::codec::BytesCodec;
use super::endpoint;
use super::etcdctl::Etcdctl;
use super::feed::Board;
use super::options::Options;
use super::page::{self, Followed, Purpose};
use crate::interrupt;

/// The exit status of a line that is no command here.
const REFUSED: i32 = 127;

/// The error of a member before the first request to it.
const NOT_ASKED: &str = "not asked yet";

/// The time between two requests to a member.
const INTERVAL: Duration = Duration::from_secs(1);

/// How long a member may take to answer.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The maximum number of keys that a member is asked for: one more than the page lists, so that it knows of more.
const MAX_KEYS: i64 = 1_001;

/// The largest response that is read: many keys can have large values.
const MAX_ANSWER_BYTES: usize = 64 * 1024 * 1024;

/// How much of a value is shown.
const MAX_VALUE_BYTES: usize = 1_000;

/// Serves the page of the cluster until the process is interrupted.
pub(super) async fn serve(options: Options) -> anyhow::Result<()> {
    let port = options.port.saturating_sub(1);
    let address = SocketAddr::new(options.listen, port);
    let listener = TcpListener::bind(address)
        .await
        .with_context(|| format!("{address}: choose another with --port"))?;
    let nodes = u8::try_from(options.attach.len())?;
    let setup = Setup {
        nodes,
        ..Setup::default()
    };
    let (board, feed) = Board::new(&(run_log::first_line(&setup, 0) + "\n"));
    let board = Arc::new(board);
    let members = options.attach.iter().map(|url| MemberReport {
        url: url.clone(),
        error: NOT_ASKED.to_owned(),
        ..MemberReport::default()
    });
    let report = ClusterReport {
        members: members.collect(),
    };
    board.show_members(&report);
    let report = Arc::new(Mutex::new(report));
    for (place, url) in options.attach.iter().enumerate() {
        let channel = Endpoint::from_shared(url.clone())
            .with_context(|| format!("--attach {url}"))?
            .connect_timeout(TIMEOUT)
            .timeout(TIMEOUT)
            .connect_lazy();
        tokio::spawn(ask(place, channel, Arc::clone(&report), Arc::clone(&board)));
    }
    let etcdctl = Arc::new(Etcdctl::new(options.attach, board));
    let token = options.token.clone();
    let run = async move |headers: HeaderMap, uri: Uri, line: String| {
        run_line(&etcdctl, &token, &headers, &uri, line).await
    };
    let lab = Router::new().route("/lab", post(run));
    let service = page::files(feed, &options.token, Followed::Cluster).merge(lab);
    super::print_page(String::new(), listener.local_addr()?, &options.token)?;
    tokio::select! {
        () = endpoint::accept(&listener, |_| service.clone()) => {}
        interrupted = interrupt::interrupted() => interrupted?,
    }
    Ok(())
}

async fn run_line(
    etcdctl: &Arc<Etcdctl>,
    token: &str,
    headers: &HeaderMap,
    uri: &Uri,
    line: String,
) -> Response {
    if let Some(refusal) = page::refusal(headers, token) {
        return refusal;
    }
    match Purpose::of(uri) {
        Purpose::Stop(entry) => {
            etcdctl.stop(entry);
            StatusCode::OK.into_response()
        }
        Purpose::Start(node) => {
            start(etcdctl, node, line);
            StatusCode::OK.into_response()
        }
        Purpose::Run(node) => {
            let result = start(etcdctl, node, line).await;
            result.map_or_else(|_| page::stopped(), |result| page::printed(uri, result))
        }
    }
}

/// Starts the commands of a text, one after the other. They continue if the caller leaves, and any page can stop it.
fn start(etcdctl: &Arc<Etcdctl>, node: Option<NodeId>, text: String) -> JoinHandle<LineResult> {
    let etcdctl = Arc::clone(etcdctl);
    tokio::spawn(async move {
        let commands = text_commands(SystemId::Etcd, &text);
        let is_blank = |line: &str| line.trim().is_empty();
        if commands.iter().all(|command| is_blank(&command.text)) {
            return etcdctl.run(node, text).await;
        }
        let mut result = LineResult::default();
        for command in commands {
            if is_blank(&command.text) {
                continue;
            }
            let node = command.prompt_node().or(node);
            let ended = etcdctl.run(node, command.text).await;
            result.add(&ended.output, ended.exit);
            // The next commands may need what this one was to do.
            if ended.exit == REFUSED {
                break;
            }
        }
        result
    })
}

/// Polls a member, and publishes the report whenever a response has changed.
async fn ask(place: usize, channel: Channel, report: Arc<Mutex<ClusterReport>>, board: Arc<Board>) {
    let mut client = Grpc::new(channel).max_decoding_message_size(MAX_ANSWER_BYTES);
    loop {
        let known = lock(&report).members[place].clone();
        let answered = ask_once(&mut client, &known).await;
        if known.error == NOT_ASKED && !answered.error.is_empty() {
            eprintln!(
                "glassraft: {} does not answer: {}. It is asked again every second",
                known.url, answered.error
            );
        }
        if answered != known {
            let mut report = lock(&report);
            report.members[place] = answered;
            board.show_members(&report);
        }
        tokio::time::sleep(INTERVAL).await;
    }
}

/// Nothing panics while it holds the lock.
fn lock(report: &Mutex<ClusterReport>) -> std::sync::MutexGuard<'_, ClusterReport> {
    report.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn ask_once(client: &mut Grpc<Channel>, known: &MemberReport) -> MemberReport {
    let applied = |report: &MemberReport| {
        report
            .status
            .as_ref()
            .map(|status| status.raft_applied_index)
    };
    let mut report = MemberReport {
        status: None,
        error: String::new(),
        ..known.clone()
    };
    match call(client, &Request::Status(StatusRequest {})).await {
        Ok(Answer::Status(status)) => report.status = Some(status),
        Ok(_) => {}
        Err(status) => report.error = reason(&status),
    }
    if report.status.is_none() || (applied(&report) == applied(known) && known.error.is_empty()) {
        return report;
    }
    // All keys, as the member itself has them.
    let all = RangeRequest {
        key: Bytes::from_static(b"\0"),
        range_end: Bytes::from_static(b"\0"),
        limit: MAX_KEYS,
        serializable: true,
        ..RangeRequest::default()
    };
    match call(client, &Request::Range(all)).await {
        Ok(Answer::Range(mut keys)) => {
            for kv in &mut keys.kvs {
                kv.value.truncate(MAX_VALUE_BYTES);
            }
            report.keys = Some(keys);
        }
        Ok(_) => {}
        Err(status) => report.error = reason(&status),
    }
    report
}

/// Why a call failed. If there was no response, the last cause says most: "Connection refused".
fn reason(status: &Status) -> String {
    let last = anyhow::Chain::new(status)
        .skip(1)
        .last()
        .map(ToString::to_string);
    last.unwrap_or_else(|| status.message().to_owned())
}

async fn call(client: &mut Grpc<Channel>, request: &Request) -> Result<Answer, Status> {
    let number = request.number();
    let method = Request::METHODS
        .iter()
        .find(|(_, known)| *known == number)
        .map_or("", |(method, _)| method);
    let path = format!("/etcdserverpb.{method}")
        .parse()
        .map_err(|_| Status::internal("an invalid method"))?;
    let unreachable = |error| Status::from_error(Box::new(error));
    client.ready().await.map_err(unreachable)?;
    let request = tonic::Request::new(Bytes::from(request.encode()));
    let response = client.unary(request, path, BytesCodec).await?;
    let answer = Answer::decode(number, &response.into_inner());
    answer.ok_or_else(|| Status::internal("the answer is not that of etcd"))
}
