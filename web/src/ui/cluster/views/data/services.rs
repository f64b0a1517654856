//! The services in Consul's catalog, and their health.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_consul::{Catalog, CheckStatus, ConsulContents};
use glassraft_run::{Frame, NodeFrame};

/// The service as which the servers register themselves.
const OWN_SERVICE: &str = "consul";

/// A service on a node.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::ui::cluster::views) struct Instance {
    pub(in crate::ui::cluster::views) id: String,
    node: Rc<str>,
}

fn catalog(server: &NodeFrame) -> Option<&Catalog> {
    let contents = server.contents.as_ref()?.get::<ConsulContents>()?;
    Some(&contents.state.catalog)
}

/// The instances that users have registered, as far as any server knows them.
pub(in crate::ui::cluster::views) fn instances(frame: &Frame) -> BTreeSet<Instance> {
    let catalogs = frame.nodes.iter().filter_map(|server| catalog(server));
    catalogs
        .flat_map(|catalog| catalog.services.keys())
        .map(|(node, id)| Instance {
            id: id.to_string(),
            node: Rc::clone(node),
        })
        .filter(|instance| instance.id != OWN_SERVICE)
        .collect()
}

impl Instance {
    pub(in crate::ui::cluster::views) fn label(&self) -> String {
        format!("{} ({})", self.id, self.node)
    }

    /// The worst status of its own checks and those of its node, according to a server that knows the instance.
    pub(in crate::ui::cluster::views) fn health(&self, server: &NodeFrame) -> Option<&'static str> {
        let catalog = catalog(server)?;
        catalog
            .services
            .get(&(Rc::clone(&self.node), self.id.as_str().into()))?;
        let own = catalog.checks.values().filter(|check| {
            *check.node == *self.node
                && (check.service_id.is_empty() || check.service_id == self.id)
        });
        let worst = own.map(|check| check.status).max();
        Some(worst.unwrap_or(CheckStatus::Passing).name())
    }
}
