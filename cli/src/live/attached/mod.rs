//! `glassraft live --attach`: the page of a real cluster.
//!
//! [`poll`] asks each member through a [`client`], over the [`transport`] that the flags of [`access`] describe, and reads
//! [`latencies`] from its metrics. [`etcdctl`] is the console. Nothing is recorded, and nothing can be injected.

mod access;
mod client;
mod etcdctl;
mod latencies;
mod poll;
mod transport;

use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::{Context as _, bail};
use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use glassraft_core::base::NodeId;
use glassraft_core::console::text_commands_of;
use glassraft_core::share::run_log;
use glassraft_core::world::{Setup, SystemKind};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

use super::cluster::LineResult;
use super::feed::Board;
use super::options::Options;
use super::page::{self, Followed, Purpose};
use crate::interrupt;
use crate::server::accept;
use access::Access;
use client::{Client, WRONG_PASSWORD};
use etcdctl::Etcdctl;
use poll::Watcher;

pub(super) use access::AccessOptions;

/// The exit status of a line that is no command here.
const REFUSED: i32 = 127;

/// Serves the page of the cluster until the process is interrupted.
pub(super) async fn serve(options: Options) -> anyhow::Result<()> {
    let mut access = options.access.complete()?;
    let address = SocketAddr::new(options.listen, options.port.saturating_sub(1));
    let listener = TcpListener::bind(address)
        .await
        .with_context(|| format!("cannot listen on {address} (choose another port with --port)"))?;
    if access.finds_members() {
        let urls = listed_urls(&access).await?;
        access.set_urls(urls.iter().map(String::as_str))?;
    }
    let clients = logged_in(&access).await?;
    if !options.listen.is_loopback() && !access.hides_values() {
        eprintln!(
            "glassraft: anyone who can reach the app can read the cluster's values; use --keys-only to hide them"
        );
    }
    let setup = Setup {
        nodes: u8::try_from(clients.len())?,
        ..Setup::default()
    };
    let (board, feed) = Board::new(&(run_log::first_line(&setup, 0) + "\n"));
    let board = Arc::new(board);
    Watcher::start(
        &access.urls,
        clients,
        access.hides_values(),
        Arc::clone(&board),
    )
    .await;
    let etcdctl = Arc::new(Etcdctl::new(access, board));
    let token = options.token.clone();
    let run = async move |headers: HeaderMap, uri: Uri, line: String| {
        run_line(&etcdctl, &token, &headers, &uri, line).await
    };
    let lab = Router::new().route("/lab", post(run));
    let service = page::files(feed, &options.token, Followed::Cluster).merge(lab);
    page::print_addresses(String::new(), listener.local_addr()?, &options.token)?;
    tokio::select! {
        () = accept(&listener, |_| service.clone()) => {}
        interrupted = interrupt::interrupted() => interrupted?,
    }
    Ok(())
}

/// A client for each address. Only a wrong password ends the program: a member that is down may come back.
async fn logged_in(access: &Access) -> anyhow::Result<Vec<Client>> {
    let last_token = watch::Sender::new(None);
    let created = access
        .urls
        .iter()
        .map(|url| Client::new(url, access, last_token.clone()));
    let clients = created.collect::<anyhow::Result<Vec<_>>>()?;
    let logins = clients
        .iter()
        .cloned()
        .map(|client| async move { client.log_in().await });
    let results = logins.collect::<JoinSet<_>>().join_all().await;
    match results
        .into_iter()
        .filter_map(Result::err)
        .find(|error| error.contains(WRONG_PASSWORD))
    {
        Some(error) => bail!("--user: {error}"),
        None => Ok(clients),
    }
}

/// The first address of each member that has started, in the order of their names.
async fn listed_urls(access: &Access) -> anyhow::Result<Vec<String>> {
    let mut failures = Vec::new();
    for (url, client) in access.urls.iter().zip(logged_in(access).await?) {
        match client.members().await {
            Ok(mut members) => {
                members.sort_by(|one, other| one.name.cmp(&other.name));
                return Ok(members
                    .into_iter()
                    .filter_map(|member| member.client_urls.into_iter().next())
                    .collect());
            }
            Err(error) => failures.push(format!("{url}: {error}")),
        }
    }
    bail!(
        "--cluster: could not get the member list from any endpoint. {}",
        failures.join(". ")
    )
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
        let commands = text_commands_of(SystemKind::Etcd, &text);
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
