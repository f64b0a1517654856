//! `glassraft live --attach`: shows a real cluster in the app.
//!
//! [`poll`] asks each endpoint through a [`client`] for its status, its [`keys`] and its [`latencies`], and [`roster`]
//! works out the members and [`clusters`] behind the endpoints. The flags of [`access`] describe each [`connection`], whose
//! [`transport`] leaves certificates to [`trust`] and [`certificate_syntax`]. [`etcdctl`] is the console. Nothing is recorded, and
//! nothing can be injected.

mod access;
mod address;
mod certificate_syntax;
mod client;
mod clusters;
mod connection;
mod etcdctl;
mod hints;
mod keys;
mod latencies;
mod poll;
mod roster;
mod transport;
mod trust;
mod typed_flags;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Instant;

use anyhow::{Context as _, bail, ensure};
use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use glassraft_base::etcd_api::MemberInfo;
use glassraft_base::{MAX_NODES, NodeId};
use glassraft_console::text_commands;
use glassraft_hosting::local::bind_unused;
use glassraft_share::run_log;
use glassraft_world::{Setup, SystemKind};
use tokio::net::TcpListener;
use tokio::task::{JoinHandle, JoinSet};

use super::app_routes::{self, Followed, Posted, Purpose};
use super::console_lines::LineResult;
use super::feed::Board;
use crate::interrupt;
use crate::server::accept;
use access::{Access, check_count};
use address::Address;
use client::{Client, WRONG_PASSWORD};
use etcdctl::Etcdctl;
use poll::Watcher;
use transport::Routes;

pub(super) use access::AccessOptions;

/// The exit status of a line that is no command here.
const REFUSED: i32 = 127;

/// Serves the app for the cluster until the process is interrupted.
pub(super) async fn serve(
    options: AccessOptions,
    address: SocketAddr,
    token: &str,
) -> anyhow::Result<()> {
    let mut access = options.complete()?;
    let listener = bind_unused(address).with_context(|| {
        format!("cannot listen on {address} (choose another port with --app-port)")
    })?;
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let mut routes = Routes::default();
    let mut clients = logged_in(&access, &mut routes).await?;
    if access.finds_members() {
        access.addresses = listed_addresses(&clients).await?;
        clients = logged_in(&access, &mut routes).await?;
    }
    let setup = Setup {
        nodes: u8::try_from(clients.len())?.min(MAX_NODES),
        ..Setup::default()
    };
    let (board, feed) = Board::new(&(run_log::first_line(&setup, 0) + "\n"));
    let board = Arc::new(board);
    let watcher = Watcher::start(clients, access.hides_values(), Arc::clone(&board)).await;
    let etcdctl = Arc::new(Etcdctl::new(access, watcher, board));
    let required = token.to_owned();
    let run = async move |headers: HeaderMap, uri: Uri, Posted(line): Posted| {
        run_line(&etcdctl, &required, &headers, &uri, line).await
    };
    let lab = Router::new().route("/lab", post(run));
    let service = app_routes::files(feed, token, Followed::RealCluster).merge(lab);
    app_routes::print_addresses(
        String::new(),
        listener.local_addr()?,
        token,
        Followed::RealCluster,
    )?;
    tokio::select! {
        () = accept(&listener, |_| service.clone()) => {}
        interrupted = interrupt::interrupted() => interrupted?,
    }
    Ok(())
}

/// A client for each address. Only a wrong password ends the program: a member that is down may come back.
async fn logged_in(access: &Access, routes: &mut Routes) -> anyhow::Result<Vec<Client>> {
    let clients = Client::all(access, routes)?;
    let logins = clients
        .iter()
        .cloned()
        .map(|client| async move { client.log_in(Instant::now()).await });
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

/// The addresses of the members that have started, in the order of their names. The given addresses that work follow,
/// because a member may advertise one that cannot be reached from here.
async fn listed_addresses(clients: &[Client]) -> anyhow::Result<Vec<Address>> {
    let mut members = Vec::<MemberInfo>::new();
    let mut working = Vec::new();
    let mut failures = Vec::new();
    for client in clients {
        let address = &client.connection().route.address;
        match client.members().await {
            Ok(mut listed) => {
                listed.retain(|new| members.iter().all(|known| known.id != new.id));
                listed.sort_by(|one, other| one.name.cmp(&other.name));
                members.append(&mut listed);
                working.push(address.clone());
            }
            Err(error) => failures.push(format!("{address}: {error}")),
        }
    }
    ensure!(
        !working.is_empty(),
        "--cluster: could not get the member list from any endpoint. {}",
        failures.join(". ")
    );
    check_count(members.len())?;
    let advertised = members
        .iter()
        .flat_map(|member| roster::addresses_of(member, &members));
    let mut seen = BTreeSet::new();
    Ok(advertised
        .chain(working)
        .filter(|address| seen.insert(address.to_string()))
        .collect())
}

async fn run_line(
    etcdctl: &Arc<Etcdctl>,
    token: &str,
    headers: &HeaderMap,
    uri: &Uri,
    line: String,
) -> Response {
    if let Some(refusal) = app_routes::refusal(headers, token) {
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
            result.map_or_else(
                |_| app_routes::stopped(),
                |result| app_routes::printed(uri, result),
            )
        }
    }
}

/// Starts the commands of a text, one after the other. They continue if the caller leaves, and any tab of the app can stop them.
fn start(etcdctl: &Arc<Etcdctl>, node: Option<NodeId>, text: String) -> JoinHandle<LineResult> {
    let etcdctl = Arc::clone(etcdctl);
    tokio::spawn(async move {
        let commands = text_commands(SystemKind::Etcd, &text);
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
