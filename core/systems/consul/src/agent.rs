//! The services of a node, as its own agent knows them.
//!
//! The agent keeps them in files, and writes changes to the catalog of the servers (anti-entropy).

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::NodeId;

use super::http::ServiceDefinition;
use super::state::{
    CONSUL_SERVICE, Catalog, Check, CheckStatus, Command, NodeEntry, Registration, Service,
};

/// The time between two comparisons with the catalog.
const COMPARE_MS: u64 = 60_000;

/// The time between two attempts to write a change (`syncRetryInterval`).
const RETRY_MS: u64 = 15_000;

/// A check that its service has to keep passing.
#[derive(Clone, Debug)]
struct TtlCheck {
    check: Check,
    ttl_ms: u64,
    /// When the check turns critical; `None` if it already is.
    expires_at_ms: Option<u64>,
}

/// The services and checks that were registered at an agent.
#[derive(Clone, Debug)]
pub(super) struct Agent {
    node: NodeId,
    services: BTreeMap<String, Service>,
    /// The checks by their identifier.
    checks: BTreeMap<String, TtlCheck>,
    /// The services of which the catalog may not know the newest state.
    changed: BTreeSet<String>,
    compare_at_ms: u64,
    retry_at_ms: u64,
}

impl Agent {
    pub(super) fn new(node: NodeId) -> Self {
        Self {
            node,
            services: BTreeMap::new(),
            checks: BTreeMap::new(),
            changed: BTreeSet::new(),
            compare_at_ms: COMPARE_MS,
            retry_at_ms: 0,
        }
    }

    pub(super) fn services(&self) -> &BTreeMap<String, Service> {
        &self.services
    }

    /// Registers a service. Returns its identifier.
    pub(super) fn register(&mut self, definition: &ServiceDefinition, now_ms: u64) -> String {
        let service = definition.service();
        let id = service.id.clone();
        self.checks.retain(|_, check| check.check.service_id != id);
        if let Some((check, ttl_ms)) = definition.check() {
            let is_critical = check.status == CheckStatus::Critical;
            let check = TtlCheck {
                expires_at_ms: (!is_critical).then_some(now_ms + ttl_ms),
                check,
                ttl_ms,
            };
            self.checks.insert(check.check.id.clone(), check);
        }
        self.services.insert(id.clone(), service);
        self.change(&id, now_ms);
        id
    }

    /// Takes note of a change, which the caller writes to the catalog at once.
    fn change(&mut self, service: &str, now_ms: u64) {
        self.changed.insert(service.to_owned());
        self.retry_at_ms = now_ms + RETRY_MS;
    }

    /// Removes a service. Returns whether there was one.
    pub(super) fn deregister(&mut self, id: &str, now_ms: u64) -> bool {
        let was_there = self.services.remove(id).is_some();
        if was_there {
            self.checks.retain(|_, check| check.check.service_id != id);
            self.change(id, now_ms);
        }
        was_there
    }

    /// Sets the state of a check. Returns the identifier of its service if there is such a check.
    pub(super) fn update(
        &mut self,
        id: &str,
        status: CheckStatus,
        note: &str,
        now_ms: u64,
    ) -> Option<String> {
        let check = self.checks.get_mut(id)?;
        check.expires_at_ms = Some(now_ms + check.ttl_ms);
        check.check.status = status;
        note.clone_into(&mut check.check.output);
        let service = check.check.service_id.clone();
        self.change(&service, now_ms);
        Some(service)
    }

    /// The next time at which something is due.
    pub(super) fn next_deadline_ms(&self) -> u64 {
        let expiries = self.checks.values().filter_map(|check| check.expires_at_ms);
        let retry = (!self.changed.is_empty()).then_some(self.retry_at_ms);
        let dates = expiries.chain(retry);
        dates.fold(self.compare_at_ms, u64::min)
    }

    /// Turns the checks critical that were not renewed, and compares the services with the catalog.
    /// Returns the services to write to the catalog now.
    pub(super) fn tick(&mut self, now_ms: u64, catalog: &Catalog) -> Vec<String> {
        for check in self.checks.values_mut() {
            if check.expires_at_ms.is_some_and(|at| at <= now_ms) {
                check.expires_at_ms = None;
                check.check.status = CheckStatus::Critical;
                "TTL expired".clone_into(&mut check.check.output);
                self.changed.insert(check.check.service_id.clone());
                self.retry_at_ms = now_ms;
            }
        }
        if now_ms >= self.compare_at_ms {
            self.compare_at_ms = now_ms + COMPARE_MS;
            self.compare(catalog);
        }
        if self.changed.is_empty() || now_ms < self.retry_at_ms {
            return Vec::new();
        }
        self.retry_at_ms = now_ms + RETRY_MS;
        self.changed.iter().cloned().collect()
    }

    fn compare(&mut self, catalog: &Catalog) {
        let node = self.node.to_string();
        let is_known = |service: &Service| {
            let known = catalog.service(&node, &service.id);
            known.is_some_and(|known| {
                let same = Service {
                    create_index: known.create_index,
                    modify_index: known.modify_index,
                    ..service.clone()
                };
                **known == same
            })
        };
        let unknown = self
            .services
            .values()
            .filter(|service| !is_known(service))
            .map(|service| service.id.clone());
        let on_node = catalog.services.keys().filter(|(of, _)| **of == *node);
        let left = on_node
            .filter(|(_, id)| !self.services.contains_key(&**id) && **id != *CONSUL_SERVICE)
            .map(|(_, id)| id.to_string());
        self.changed.extend(unknown.chain(left).collect::<Vec<_>>());
    }

    /// The change that brings a service to the catalog.
    pub(super) fn command(&self, id: &str, node: NodeEntry) -> Command {
        let Some(service) = self.services.get(id) else {
            return Command::Deregister {
                node: node.node,
                service: id.to_owned(),
            };
        };
        let checks = self
            .checks
            .values()
            .map(|check| &check.check)
            .filter(|check| check.service_id == id);
        Command::Register(Box::new(Registration {
            node,
            service: Some(service.clone()),
            checks: checks.cloned().collect(),
        }))
    }

    /// Notes that the catalog knows a service as `command` has described it.
    pub(super) fn on_synced(&mut self, id: &str, command: &Command, node: NodeEntry) {
        if self.command(id, node) == *command {
            self.changed.remove(id);
        }
    }
}
