//! The address of one node for clients. It refuses connections while the node is down.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{MemberInfo, Response, client_url};
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::watch;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

use super::cluster::{Cluster, Process, Served, start_of};
use crate::server::accept_with;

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
                eprintln!("glassraft: {node} cannot listen on {address}: {error}");
                // Callers need not wait for this node to accept connections.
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
