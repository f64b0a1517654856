//! The addresses of agents. Their HTTP ports are those of a cluster on one machine.

use glassraft_base::NodeId;

const HTTP_HOST: &str = "127.0.0.1";

/// The HTTP port of n1. Each further node has the next one.
const FIRST_HTTP_PORT: u16 = 8500;

/// The address of an agent's HTTP interface.
pub(super) fn http(node: NodeId) -> String {
    let port = FIRST_HTTP_PORT + u16::from(node.number() - 1);
    format!("{HTTP_HOST}:{port}")
}

/// The node whose agent has this HTTP address.
pub(super) fn at_http(address: &str) -> Option<NodeId> {
    let address = address.strip_prefix("http://").unwrap_or(address);
    let (host, digits) = address.split_once(':')?;
    let port: u16 = digits.parse().ok()?;
    let number = u8::try_from(port.checked_sub(FIRST_HTTP_PORT)? + 1).ok()?;
    if !matches!(host, HTTP_HOST | "localhost") {
        return None;
    }
    NodeId::new(number)
}

/// The address of a node's machine.
pub(super) fn ip(node: NodeId) -> String {
    format!("10.0.0.{}", node.number())
}

/// The address at which a server takes the calls of other servers.
pub(super) fn rpc(node: NodeId) -> String {
    format!("{}:8300", ip(node))
}
