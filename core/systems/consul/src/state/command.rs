//! The entries of the Raft log.

use glassraft_base::markers::REGISTER;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::catalog::{Check, NodeEntry, Service};
use super::operation::KeyOperation;
use super::session::Session;

/// What an entry of the log does to the state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Command {
    Key(KeyOperation),
    /// Performs all of these operations, or none.
    Transaction(Vec<KeyOperation>),
    CreateSession(Session),
    DestroySession(String),
    Register(Box<Registration>),
    /// Removes a service from a node.
    Deregister {
        node: String,
        service: String,
    },
    /// Removes a node with its services, checks and sessions.
    DeregisterNode(String),
}

/// A node with a service and checks on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Registration {
    pub(crate) node: NodeEntry,
    pub(crate) service: Option<Service>,
    pub(crate) checks: Vec<Check>,
}

impl Command {
    pub(crate) fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).expect("a command has only text keys")
    }

    /// Reads the command in an entry; `None` for the empty entry of a new leader, and for a configuration.
    pub(crate) fn decode(data: &[u8]) -> Option<Self> {
        serde_json::from_slice(data).ok()
    }
}

/// The line that frames show of the entry.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Key(operation) => operation.fmt(f),
            Self::Transaction(operations) => {
                f.write_str("txn")?;
                operations
                    .iter()
                    .try_for_each(|operation| write!(f, " [{operation}]"))
            }
            Self::CreateSession(session) => session.fmt(f),
            Self::DestroySession(id) => write!(f, "end session {id}"),
            Self::Register(registration) => {
                write!(f, "{REGISTER} {}", registration.node.node)?;
                if let Some(service) = &registration.service {
                    write!(f, " {}", service.id)?;
                }
                let mut checks = registration.checks.iter();
                checks.try_for_each(|check| write!(f, " {}={}", check.id, check.status.name()))
            }
            Self::Deregister { node, service } => write!(f, "deregister {node} {service}"),
            Self::DeregisterNode(node) => write!(f, "deregister {node}"),
        }
    }
}
