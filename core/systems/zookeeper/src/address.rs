//! What all servers and clients are configured with: their version, and the addresses of one machine.

use glassraft_base::NodeId;

/// The version, and the date of the build. This build has a placeholder where others name the commit.
pub(super) const VERSION: &str = "3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC";

/// The host of all servers.
pub(super) const HOST: &str = "127.0.0.1";

/// The ports of the server on n1: for clients, for followers and for elections.
const CLIENT_PORT: u16 = 2181;
const QUORUM_PORT: u16 = 2888;
const ELECTION_PORT: u16 = 3888;

fn port(first: u16, node: NodeId) -> u16 {
    first + u16::from(node.number() - 1)
}

/// The port at which a server takes clients.
pub(super) fn client_port(node: NodeId) -> u16 {
    port(CLIENT_PORT, node)
}

/// The address at which a server takes clients.
pub(super) fn client_address(node: NodeId) -> String {
    format!("{HOST}:{}", client_port(node))
}

/// The address at which a leader takes followers.
pub(super) fn quorum_address(node: NodeId) -> String {
    format!("{HOST}:{}", port(QUORUM_PORT, node))
}

/// The port at which a leader takes followers.
pub(super) fn quorum_port(node: NodeId) -> u16 {
    port(QUORUM_PORT, node)
}

/// The port at which a server takes the votes of others.
pub(super) fn election_port(node: NodeId) -> u16 {
    port(ELECTION_PORT, node)
}

/// The server that takes clients at a port.
pub(super) fn server_at(port: u16) -> Option<NodeId> {
    let index = port.checked_sub(CLIENT_PORT)?;
    NodeId::new(u8::try_from(index + 1).ok()?)
}

/// The configuration of an ensemble, as the node `/zookeeper/config` has it.
pub(super) fn configuration(nodes: u8) -> String {
    let servers = NodeId::first(nodes).map(|node| {
        let quorum = quorum_port(node);
        let election = election_port(node);
        let number = node.number();
        format!("server.{number}={HOST}:{quorum}:{election}:participant\n")
    });
    servers.chain(["version=0".to_owned()]).collect()
}
