//! The catalog: nodes, services and their health checks.

use std::rc::Rc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};

/// The check of every node by the gossip of the agents.
pub const SERF_HEALTH: &str = "serfHealth";

/// The service of the servers themselves, which the leader registers.
pub(crate) const CONSUL_SERVICE: &str = "consul";

/// The state of a check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum CheckStatus {
    /// The check has succeeded.
    Passing,
    /// The check has a warning.
    Warning,
    /// The check has failed, or was never made.
    #[default]
    Critical,
}

impl CheckStatus {
    /// The name in the HTTP interface.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Passing => "passing",
            Self::Warning => "warning",
            Self::Critical => "critical",
        }
    }
}

/// A node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct NodeEntry {
    /// The identifier.
    #[serde(rename = "ID")]
    pub id: String,
    /// The name, such as `n1`.
    pub node: String,
    /// The address of the machine.
    pub address: String,
    /// The data centre.
    pub datacenter: String,
    /// The index at which the node was registered.
    pub create_index: u64,
    /// The index of the last change.
    pub modify_index: u64,
}

/// An instance of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct Service {
    /// The identifier, unique on its node.
    #[serde(rename = "ID")]
    pub id: String,
    /// The name, which all instances share.
    pub service: String,
    /// Labels for selection.
    pub tags: Vec<String>,
    /// The address; empty for that of the node.
    pub address: String,
    pub port: u16,
    /// The index at which the instance was registered.
    pub create_index: u64,
    /// The index of the last change.
    pub modify_index: u64,
}

/// A health check of a node or of a service on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct Check {
    pub node: String,
    /// The identifier, unique on its node.
    #[serde(rename = "CheckID")]
    pub id: String,
    pub name: String,
    /// The state.
    pub status: CheckStatus,
    /// What the check has said last.
    pub output: String,
    /// The service that is checked; empty for a check of the node.
    #[serde(rename = "ServiceID")]
    pub service_id: String,
    /// The name of the service that is checked.
    pub service_name: String,
    /// The index at which the check was registered.
    pub create_index: u64,
    /// The index of the last change.
    pub modify_index: u64,
}

/// The place of a service or check: its node and its identifier.
type Place = (Rc<str>, Rc<str>);

/// Nodes, services and checks. Copies share what does not change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Catalog {
    /// The nodes by name.
    pub nodes: OrdMap<Rc<str>, Rc<NodeEntry>>,
    /// The services by node and identifier.
    pub services: OrdMap<Place, Rc<Service>>,
    /// The checks by node and identifier.
    pub checks: OrdMap<Place, Rc<Check>>,
    /// The index of the last change.
    pub index: u64,
}

fn place(node: &str, id: &str) -> Place {
    (node.into(), id.into())
}

impl Catalog {
    /// A service on a node.
    #[must_use]
    pub fn service(&self, node: &str, id: &str) -> Option<&Rc<Service>> {
        self.services.get(&place(node, id))
    }

    /// A check on a node.
    #[must_use]
    pub fn check(&self, node: &str, id: &str) -> Option<&Rc<Check>> {
        self.checks.get(&place(node, id))
    }

    /// The checks on a node.
    pub fn checks_of(&self, node: &str) -> impl Iterator<Item = &Rc<Check>> {
        let checks = self.checks.iter();
        checks
            .filter(move |((of, _), _)| **of == *node)
            .map(|(_, check)| check)
    }

    pub(super) fn put_node(&mut self, index: u64, mut node: NodeEntry) {
        let existing = self.nodes.get(node.node.as_str());
        (node.create_index, node.modify_index) = existing.map_or((index, index), |existing| {
            (existing.create_index, existing.modify_index)
        });
        if existing.is_none_or(|existing| **existing != node) {
            node.modify_index = index;
            self.index = index;
            self.nodes.insert(node.node.as_str().into(), Rc::new(node));
        }
    }

    pub(super) fn put_service(&mut self, index: u64, node: &str, mut service: Service) {
        let existing = self.service(node, &service.id);
        (service.create_index, service.modify_index) = existing
            .map_or((index, index), |existing| {
                (existing.create_index, existing.modify_index)
            });
        if existing.is_none_or(|existing| **existing != service) {
            service.modify_index = index;
            self.index = index;
            let place = place(node, &service.id);
            self.services.insert(place, Rc::new(service));
        }
    }

    pub(super) fn put_check(&mut self, index: u64, node: &str, mut check: Check) {
        node.clone_into(&mut check.node);
        let existing = self.check(node, &check.id);
        (check.create_index, check.modify_index) = existing.map_or((index, index), |existing| {
            (existing.create_index, existing.modify_index)
        });
        if existing.is_none_or(|existing| **existing != check) {
            check.modify_index = index;
            self.index = index;
            let place = place(node, &check.id);
            self.checks.insert(place, Rc::new(check));
        }
    }

    /// Removes a node with its services and checks.
    pub(super) fn remove_node(&mut self, index: u64, node: &str) {
        if self.nodes.remove(node).is_none() {
            return;
        }
        self.index = index;
        let places = self.services.keys().chain(self.checks.keys());
        for place in Vec::from_iter(places.filter(|(of, _)| **of == *node).cloned()) {
            self.services.remove(&place);
            self.checks.remove(&place);
        }
    }

    /// Removes a service with its checks. Returns the identifiers of these checks.
    pub(super) fn remove_service(&mut self, index: u64, node: &str, id: &str) -> Vec<String> {
        if self.services.remove(&place(node, id)).is_none() {
            return Vec::new();
        }
        self.index = index;
        let checks: Vec<String> = self
            .checks_of(node)
            .filter(|check| check.service_id == id)
            .map(|check| check.id.clone())
            .collect();
        for check in &checks {
            self.checks.remove(&place(node, check));
        }
        checks
    }
}
