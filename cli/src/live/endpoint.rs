//! The address of one node for clients. It refuses connections while the node is down.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::http::uri::Authority;
use axum::http::{StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse as _, Response as HttpResponse};
use glassraft_core::base::NodeId;
use glassraft_core::etcd_api::{MemberInfo, Response, client_url};
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto;
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

use super::authority::Corrected;
use super::cluster::{Cluster, Process, Served, start_of};

/// The maximum number of connections to a node. Further ones are closed at once.
const MAX_CONNECTIONS: usize = 1_000;

/// The maximum number of concurrent calls on a connection.
const MAX_CALLS: u32 = 10_000;

/// How long a client may take for the handshake of TLS (`client/pkg/transport/listener_tls.go`,
/// `tlsHandshakeTimeout`).
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// The pause before a node tries to listen again, if another program has its port.
const PORT_RETRY: Duration = Duration::from_secs(1);

/// A node, as its services need it.
#[derive(Clone, Debug)]
pub(super) struct Node {
    pub(super) id: NodeId,
    pub(super) cluster: Cluster,
    pub(super) addresses: Addresses,
}

/// The addresses of all nodes, from that of the first.
#[derive(Clone, Debug)]
pub(super) struct Addresses {
    pub(super) has_tls: bool,
    pub(super) ip: IpAddr,
    /// The ports, by node.
    pub(super) ports: Arc<[u16]>,
}

impl Addresses {
    /// The addresses for a client that has reached this machine at another one.
    pub(super) fn at(&self, ip: IpAddr) -> Self {
        Self { ip, ..self.clone() }
    }

    pub(super) fn of(&self, node: NodeId) -> SocketAddr {
        SocketAddr::new(self.ip, self.ports[node.index()])
    }

    pub(super) fn url(&self, node: NodeId) -> String {
        let scheme = if self.has_tls { "https" } else { "http" };
        format!("{scheme}://{}", self.of(node))
    }

    /// Replaces the nodes' addresses in the simulated network by those that clients can reach.
    pub(super) fn advertise(&self, response: &mut Response) {
        let members: Vec<&mut MemberInfo> = match response {
            Response::MemberAdd(added) => {
                added.members.iter_mut().chain(&mut added.member).collect()
            }
            Response::MemberRemove(all)
            | Response::MemberUpdate(all)
            | Response::MemberPromote(all)
            | Response::MemberList(all) => all.members.iter_mut().collect(),
            _ => return,
        };
        for url in members
            .into_iter()
            .flat_map(|member| &mut member.client_urls)
        {
            let count = u8::try_from(self.ports.len()).unwrap_or(u8::MAX);
            let node = NodeId::first(count).find(|node| client_url(node.raft_id()) == *url);
            if let Some(node) = node {
                *url = self.url(node);
            }
        }
    }
}

/// Serves a node for as long as the process runs. `reserved` already listens at its address. `service` is
/// made for each connection, from the address at which the client has reached this machine.
pub(super) async fn serve(
    node: NodeId,
    address: SocketAddr,
    mut reserved: Option<TcpListener>,
    tls: Option<TlsAcceptor>,
    service: impl Fn(IpAddr) -> Router,
    mut processes: watch::Receiver<Vec<Process>>,
    served: watch::Sender<Served>,
) {
    let start = |all: &Vec<Process>| start_of(all, node);
    let serves = |present| {
        served.send_modify(|all| {
            all.insert(node, present);
        });
    };
    loop {
        serves(None);
        // The node may be added later, or never.
        let exists = processes.borrow().len() > node.index();
        let held = if reserved.is_none() && exists {
            hold(address)
        } else {
            None
        };
        let present = match processes.wait_for(|all| start(all).is_some()).await {
            Ok(all) => start(&all),
            Err(_) => return,
        };
        drop(held);
        let listener = match reserved.take() {
            Some(listener) => Ok(listener),
            None => TcpListener::bind(address).await,
        };
        let listener = match listener {
            Ok(listener) => listener,
            Err(error) => {
                eprintln!("glassraft: {node} cannot listen at {address}: {error}");
                // Callers need not wait for it.
                serves(present);
                let is_over = processes.wait_for(|all| start(all) != present);
                let _still_up = timeout(PORT_RETRY, is_over).await;
                continue;
            }
        };
        serves(present);
        tokio::select! {
            () = accept_with(&listener, tls.as_ref(), &service) => {}
            // A crash and a restart can follow each other at once.
            _ = processes.wait_for(|all| start(all) != present) => {}
        }
    }
}

/// Takes the port of a node that is down, without listening. Clients are refused as before, but no other cluster gets the
/// port, to which they would connect. `None` if another program has it already.
fn hold(address: SocketAddr) -> Option<TcpSocket> {
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4(),
        SocketAddr::V6(_) => TcpSocket::new_v6(),
    }
    .ok()?;
    // Closed connections can still be in the system. On Windows, the option means something else.
    #[cfg(unix)]
    socket.set_reuseaddr(true).ok()?;
    socket.bind(address).ok()?;
    Some(socket)
}

/// Accepts connections. Dropping this closes all of them, as a crash does, except those that have become WebSockets.
pub(crate) async fn accept(listener: &TcpListener, service: impl Fn(IpAddr) -> Router) {
    accept_with(listener, None, service).await;
}

async fn accept_with(
    listener: &TcpListener,
    tls: Option<&TlsAcceptor>,
    service: impl Fn(IpAddr) -> Router,
) {
    let mut connections = JoinSet::new();
    loop {
        tokio::select! {
            accepted = listener.accept() => {
                // An error is about this connection only, or too many files are open.
                let Ok((stream, _)) = accepted else {
                    tokio::time::sleep(Duration::from_millis(10)).await;
                    continue;
                };
                if let Ok(local) = stream.local_addr()
                    && connections.len() < MAX_CONNECTIONS
                {
                    let mut service = service(local.ip());
                    // With TLS, the browser finds out: the certificate has another name.
                    if local.ip().is_loopback() && tls.is_none() {
                        service = service.layer(middleware::from_fn(refuse_websites));
                    }
                    connections.spawn(handle(stream, tls.cloned(), service));
                }
            }
            Some(_) = connections.join_next() => {}
        }
    }
}

/// What containers and Prometheus ask for by the name of a service. It tells nothing of the keys, and `/lab` needs the token.
const OPEN_TO_NAMES: [&str; 6] = [
    "/health", "/livez", "/readyz", "/metrics", "/version", "/lab",
];

/// Refuses a browser that reaches this machine by the name of a website, whose pages could read all keys
/// then (DNS rebinding).
async fn refuse_websites(request: Request, next: Next) -> HttpResponse {
    let value = request.headers().get(header::HOST);
    let host: Option<Authority> = value.and_then(|host| host.to_str().ok()?.parse().ok());
    let is_website = host.is_some_and(|host| {
        let name = host.host().trim_matches(['[', ']']);
        name != "localhost" && name.parse::<IpAddr>().is_err()
    });
    if is_website && !OPEN_TO_NAMES.contains(&request.uri().path()) {
        (StatusCode::FORBIDDEN, "use localhost or an IP address\n").into_response()
    } else {
        next.run(request).await
    }
}

/// Serves a connection, after the handshake of TLS if the server has a certificate.
async fn handle(stream: TcpStream, tls: Option<TlsAcceptor>, service: Router) {
    let _slower = stream.set_nodelay(true);
    let Some(tls) = tls else {
        return serve_http(stream, service).await;
    };
    // It fails if one side does not trust the other's certificate. The client learns why.
    if let Ok(Ok(stream)) = tokio::time::timeout(HANDSHAKE_TIMEOUT, tls.accept(stream)).await {
        serve_http(stream, service).await;
    }
}

/// Serves HTTP/1 for JSON and pages, and HTTP/2 for gRPC.
async fn serve_http(stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static, service: Router) {
    let mut server = auto::Builder::new(TokioExecutor::new());
    server.http2().max_concurrent_streams(MAX_CALLS);
    let service = TowerToHyperService::new(service);
    let served =
        server.serve_connection_with_upgrades(TokioIo::new(Corrected::new(stream)), service);
    // The client left, or does not speak HTTP.
    let _ended = served.await;
}
