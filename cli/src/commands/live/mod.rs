//! `glassraft live`: a cluster in real time, for clients outside of the simulation.
//!
//! [`driver`] owns the run, and [`cluster`] gives access to it. Each node has an address ([`endpoint`]) that
//! speaks etcd's protocols: gRPC ([`grpc`], [`concurrency`]) and JSON ([`gateway`]). Another address serves
//! the app ([`app_routes`]), which repeats the run from what [`feed`] sends. That run has neither the [`passwords`] of
//! clients nor the tokens that they have got ([`client_tokens`]).
//!
//! [`saved_run`] serves the app for a finished run. With `--attach`, [`attached`] asks the members of a real cluster
//! instead.

mod app_routes;
mod attached;
mod client_tokens;
mod cluster;
mod codec;
mod concurrency;
mod console_lines;
mod counted_codec;
mod driver;
mod endpoint;
mod feed;
mod gateway;
mod grpc;
mod grpc_answer;
mod grpc_health;
mod health;
mod json;
mod message_size;
mod metrics;
mod options;
mod passwords;
mod program_test;
mod record;
mod saved_run;
mod settings;
mod snapshot;
mod tls;

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context as _, bail};
use clap::ArgMatches;
use glassraft_base::{MAX_NODES, NodeId};
use glassraft_hosting::local::bind_unused;
use glassraft_share::run_log;
use tokio::net::TcpListener;
use tokio::sync::Mutex;

use crate::interrupt;
use crate::server::accept;
use app_routes::{Followed, Page};
use cluster::{Cluster, start_of};
use endpoint::{Addresses, Node};
use feed::Publisher;
use options::Options;
pub(crate) use options::{command, read_start};
use program_test::ProgramPage;
use record::Record;
pub(crate) use saved_run::show;
use tls::Tls;

/// The node whose address is in the example for `etcdctl`.
const FIRST: NodeId = NodeId::new(1).expect("1 is a valid number");

/// Serves a cluster until the process is interrupted.
///
/// # Errors
/// The options are invalid, a port is not free, or the recording cannot be continued.
pub(crate) fn live(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let options = Options::read(matches)?;
    if options.exits_on_eof {
        interrupt::end_with_input();
    }
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()?;
    if options.access.is_attached {
        let page_address = SocketAddr::new(
            options.listen,
            options.app_port.unwrap_or(options.port.saturating_sub(1)),
        );
        runtime.block_on(attached::serve(
            options.access,
            page_address,
            &options.token,
        ))?;
    } else {
        runtime.block_on(serve(options))?;
    }
    Ok(ExitCode::SUCCESS)
}

async fn serve(options: Options) -> anyhow::Result<()> {
    let tls = Tls::new(&options.tls, options.node_listen)?;
    let (mut reserved, addresses) = reserve_ports(&options)?;
    let beginning = match &options.start {
        Some(start) => record::public_log_of(start.clone()),
        None => run_log::first_line(&options.setup, options.seed) + "\n",
    };
    let Record { log, file } = Record::open(options.record.as_deref(), beginning)?;
    options.check_continued(&log)?;
    if options.program.is_some() && log.lines().nth(1).is_some() {
        bail!("--record: a run that uses --program cannot be continued; record to a new file");
    }
    let (publisher, feed) = Publisher::new(&log, file);
    drop(log);
    let cluster = Cluster::start(publisher, options.command()?, &options.setup)?;
    let acting = app_routes::lab(Page {
        cluster: cluster.clone(),
        token: options.token.as_str().into(),
    });
    let followed = options
        .program
        .as_deref()
        .map_or(Followed::Cluster, Followed::Program);
    let mut page = app_routes::files(feed, &options.token, followed).merge(acting);
    if let Some(program) = &options.program {
        page = page.merge(program_test::routes(ProgramPage {
            cluster: cluster.clone(),
            token: options.token.as_str().into(),
            program: Arc::new(Mutex::new(program.clone())),
            interrupted: interrupt::flag()?,
        }));
    }
    // A run from a file has its own number of nodes.
    let nodes = cluster.query(|run| run.frame().nodes.len()).await;
    let nodes = u8::try_from(nodes.context("the cluster has stopped")?)?;
    let page_listener = reserved.remove(0);
    let mut node_listeners = reserved.into_iter();
    // The nodes of other programs have no address for clients.
    let served_nodes = if options.program.is_none() {
        MAX_NODES
    } else {
        0
    };
    for node in NodeId::first(served_nodes) {
        let processes = cluster.processes.clone();
        let served = cluster.served.clone();
        let is_up = start_of(&processes.borrow(), node).is_some();
        let cluster = cluster.clone();
        let addresses = addresses.clone();
        let address = addresses.of(node);
        let service = move |ip| {
            gateway::routes(Node {
                id: node,
                cluster: cluster.clone(),
                addresses: addresses.at(ip),
            })
        };
        let listener = node_listeners.next().filter(|_| is_up);
        let acceptor = tls.as_ref().map(|tls| tls.acceptor.clone());
        let server = endpoint::serve(
            node, address, listener, acceptor, service, processes, served,
        );
        tokio::spawn(server);
    }
    let page_address = page_listener.local_addr()?;
    let mut text = String::new();
    for node in NodeId::first(nodes.min(served_nodes)) {
        writeln!(text, "{node}    {}", addresses.url(node))?;
    }
    if let Some(flags) = tls.as_ref().and_then(Tls::etcdctl_flags) {
        writeln!(
            text,
            "tls   etcdctl {flags} --endpoints {}",
            addresses.url(FIRST)
        )?;
    }
    if !options.node_listen.is_loopback() {
        eprintln!(
            "glassraft: anyone who can reach the nodes can change the cluster's data and members, even without the token"
        );
    }
    app_routes::print_addresses(text, page_address, &options.token, followed)?;
    tokio::select! {
        () = accept(&page_listener, |_| page.clone()) => {}
        interrupted = interrupt::interrupted() => interrupted?,
    }
    cluster.end_programs();
    Ok(())
}

/// Chooses the addresses of the app and of all possible nodes, and checks that they are free. Also returns
/// listeners for the app and the first nodes, so that no other program takes their ports.
fn reserve_ports(options: &Options) -> anyhow::Result<(Vec<TcpListener>, Addresses)> {
    let mut ports = Vec::new();
    // Open until all ports are chosen, so that they differ.
    let mut listeners = Vec::new();
    let (possible, first) = match options.program {
        None => (MAX_NODES, options.setup.nodes),
        // The nodes of a program have no address for clients.
        Some(_) => (0, 0),
    };
    // By default, the app has the port before that of the first node.
    for place in 0..=u16::from(possible) {
        let chosen = if place == 0 { options.app_port } else { None };
        let port = match options.port {
            _ if let Some(port) = chosen => port,
            0 => 0,
            port => (port - 1)
                .checked_add(place)
                .context("--port is too high to leave a port for every node")?,
        };
        let ip = if place == 0 {
            options.listen
        } else {
            options.node_listen
        };
        let address = SocketAddr::new(ip, port);
        match bind_unused(address) {
            Ok(listener) => {
                ports.push(listener.local_addr()?.port());
                listeners.push(listener);
            }
            // The node for this port does not exist yet.
            Err(_) if place > u16::from(first) => ports.push(port),
            Err(error) if chosen.is_some() => {
                bail!("{address}: {error}; choose another port with --app-port")
            }
            Err(error) => bail!("{address}: {error}; choose other ports with --port"),
        }
    }
    listeners.truncate(1 + usize::from(first));
    let nonblocking = listeners.into_iter().map(|listener| {
        listener.set_nonblocking(true)?;
        TcpListener::from_std(listener)
    });
    let addresses = Addresses {
        has_tls: options.tls.is_used(),
        ip: options.node_listen,
        ports: ports.into_iter().skip(1).collect(),
    };
    Ok((nonblocking.collect::<Result<_, _>>()?, addresses))
}
