//! The addresses of servers and sentinels, as on one machine.

use glassraft_base::NodeId;

/// The host of all nodes.
pub(super) const HOST: &str = "127.0.0.1";

/// A program on a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Process {
    /// `redis-server`.
    #[default]
    Server,
    /// `redis-sentinel`.
    Sentinel,
}

impl Process {
    /// The port of the program on n1.
    fn first_port(self) -> u16 {
        match self {
            Self::Server => 6379,
            Self::Sentinel => 26379,
        }
    }

    /// The port of the program on a node.
    #[must_use]
    pub fn port(self, node: NodeId) -> u16 {
        self.first_port() + u16::from(node.number() - 1)
    }

    /// The program at a port, and its node.
    pub(super) fn at_port(port: u16) -> Option<(Self, NodeId)> {
        [Self::Sentinel, Self::Server]
            .into_iter()
            .find_map(|process| {
                let index = port.checked_sub(process.first_port())?;
                let node = NodeId::new(u8::try_from(index + 1).ok()?)?;
                Some((process, node))
            })
    }

    /// The address of the program on a node, as `HOST:PORT`.
    #[must_use]
    pub fn address(self, node: NodeId) -> String {
        format!("{HOST}:{}", self.port(node))
    }
}

pub(super) fn server(node: NodeId) -> String {
    Process::Server.address(node)
}

/// The address of a server, as `HOST PORT`.
pub(super) fn words(node: NodeId) -> String {
    format!("{HOST} {}", Process::Server.port(node))
}
