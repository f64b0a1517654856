//! Accepts connections, and serves HTTP/1 and HTTP/2 on them.

use std::net::IpAddr;
use std::time::Duration;

use axum::{Router, middleware};
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto;
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_rustls::TlsAcceptor;

use crate::open_file_limit::report_if_exhausted;

use super::authority::Corrected;
use super::cross_origin::refuse_websites;

/// The maximum number of connections to a node. Further ones are closed at once.
const MAX_CONNECTIONS: usize = 1_000;

/// The maximum number of concurrent calls on a connection.
const MAX_CALLS: u32 = 10_000;

/// How long a client may take for the handshake of TLS (`client/pkg/transport/listener_tls.go`,
/// `tlsHandshakeTimeout`).
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// Accepts connections. Dropping this closes all of them, as a crash does, except those that have become WebSockets.
pub(crate) async fn accept(listener: &TcpListener, service: impl Fn(IpAddr) -> Router) {
    accept_with(listener, None, service).await;
}

/// Like [`accept`], with TLS if there is an acceptor.
pub(crate) async fn accept_with(
    listener: &TcpListener,
    tls: Option<&TlsAcceptor>,
    service: impl Fn(IpAddr) -> Router,
) {
    let mut connections = JoinSet::new();
    loop {
        tokio::select! {
            accepted = listener.accept() => {
                // An error is about this connection only, or too many files are open.
                let Ok((stream, _)) = accepted.inspect_err(report_if_exhausted) else {
                    tokio::time::sleep(Duration::from_millis(10)).await;
                    continue;
                };
                if let Ok(local) = stream.local_addr()
                    && connections.len() < MAX_CONNECTIONS
                {
                    let mut service = service(local.ip());
                    // With TLS, the browser itself detects DNS rebinding, because the certificate has another name.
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

/// Serves a connection, after the handshake of TLS if the server has a certificate.
async fn handle(stream: TcpStream, tls: Option<TlsAcceptor>, service: Router) {
    let _slower = stream.set_nodelay(true);
    let Some(tls) = tls else {
        return serve_http(stream, service).await;
    };
    // The handshake fails if one side does not trust the other's certificate. The client learns why.
    if let Ok(Ok(stream)) = tokio::time::timeout(HANDSHAKE_TIMEOUT, tls.accept(stream)).await {
        serve_http(stream, service).await;
    }
}

/// Serves HTTP/1 for JSON and pages, and HTTP/2 for gRPC.
async fn serve_http(stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static, service: Router) {
    let mut server = auto::Builder::new(TokioExecutor::new());
    // Like etcd, the server sends no date, which would change the state of the header compression every second.
    server
        .http2()
        .max_concurrent_streams(MAX_CALLS)
        .auto_date_header(false);
    let service = TowerToHyperService::new(service);
    let served =
        server.serve_connection_with_upgrades(TokioIo::new(Corrected::new(stream)), service);
    // The client left, or does not speak HTTP.
    let _ended = served.await;
}
