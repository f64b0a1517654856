//! The global flags of a line, and what they mean for the client's connections.

use glassraft_base::etcd_api::{AuthenticateRequest, client_url};
use glassraft_base::{Micros, NodeId};
use glassraft_world::Dial;

use crate::failed_endpoints::FailedEndpoints;

use super::flags::FlagSet;
use super::print::Printer;

/// The address of a node, as it was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Endpoint {
    pub(crate) text: String,
    pub(crate) node: NodeId,
}

impl Endpoint {
    /// The address of a node without a scheme.
    pub(crate) fn of_node(node: NodeId) -> Self {
        let url = client_url(node.number().into());
        let text = url.trim_start_matches("http://").to_owned();
        Self { text, node }
    }
}

/// The global flags of a line.
#[derive(Debug)]
pub(crate) struct ClientOptions {
    /// The endpoints that the client may connect to. There is at least one.
    pub(crate) endpoints: Vec<Endpoint>,
    /// The timeout of each request.
    pub(crate) timeout_us: Micros,
    pub(crate) printer: Printer,
    /// The distinct nodes behind the endpoints, in the order in which the client tries them, and how the client pings them.
    dial: Dial,
}

impl ClientOptions {
    pub(crate) fn new(endpoints: Vec<Endpoint>, printer: Printer, flags: &FlagSet) -> Self {
        let mut nodes = Vec::new();
        for endpoint in &endpoints {
            if !nodes.contains(&endpoint.node) {
                nodes.push(endpoint.node);
            }
        }
        let mut dial = Dial::new(nodes);
        if let Some(time_us) = flags.duration_us("keepalive-time") {
            dial.keepalive_time_us = time_us;
        }
        if let Some(timeout_us) = flags.duration_us("keepalive-timeout") {
            dial.keepalive_timeout_us = timeout_us;
        }
        Self {
            endpoints,
            timeout_us: flags.command_timeout_us(),
            printer,
            dial,
        }
    }

    /// The options for a program that sends no requests.
    pub(crate) fn local(node: NodeId) -> Self {
        Self {
            endpoints: vec![Endpoint::of_node(node)],
            timeout_us: 0,
            printer: Printer::default(),
            dial: Dial::new(vec![node]),
        }
    }

    /// The distinct nodes behind the endpoints, in the order in which the client tries them.
    pub(crate) fn nodes(&self) -> &[NodeId] {
        &self.dial.endpoints
    }

    /// Lets the client try those nodes last at which earlier commands have failed.
    pub(crate) fn avoid(&mut self, failed: &FailedEndpoints) {
        failed.move_to_end(&mut self.dial.endpoints);
    }

    /// What the world has to know about the client of a call. `None` if the call's own node says it all.
    pub(crate) fn dial(&self, login: Option<AuthenticateRequest>) -> Option<Dial> {
        if self.dial.endpoints.len() == 1 && login.is_none() {
            return None;
        }
        Some(Dial {
            login,
            ..self.dial.clone()
        })
    }
}
