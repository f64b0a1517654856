//! The entries of the Raft log.

use glassraft_world::raft_log::{self, Effect};
use serde::{Deserialize, Serialize};

use super::catalog::{CONSUL_SERVICE, Check, NodeEntry, SERF_HEALTH, Service};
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

    /// The command as frames show it.
    pub(crate) fn shown(&self) -> raft_log::Command {
        let other = |words: &[&str]| raft_log::Command::new(Effect::Other, words);
        match self {
            Self::Key(operation) => operation.shown(),
            Self::Transaction(operations) => {
                let mut words = vec!["txn".to_owned()];
                words.extend(operations.iter().map(|part| format!("[{}]", part.shown())));
                raft_log::Command::new(Effect::Other, &words)
            }
            Self::CreateSession(session) => other(&["session", &session.id, "on", &session.node]),
            Self::DestroySession(id) => other(&["end", "session", id]),
            Self::Register(registration) => registration.shown(),
            Self::Deregister { node, service } => other(&["deregister", node, service]),
            Self::DeregisterNode(node) => other(&["deregister", node]),
        }
    }
}

impl Registration {
    fn shown(&self) -> raft_log::Command {
        let mut words = vec!["register".to_owned(), self.node.node.clone()];
        words.extend(self.service.iter().map(|service| service.id.clone()));
        for check in &self.checks {
            words.push(format!("{}={}", check.id, check.status.name()));
        }
        let is_of_server = self
            .service
            .as_ref()
            .is_some_and(|service| service.id == CONSUL_SERVICE);
        let effect = match self.checks.first() {
            Some(check) if is_of_server && check.id == SERF_HEALTH => Effect::ServerHealth,
            _ => Effect::Other,
        };
        raft_log::Command::new(effect, &words)
    }
}
