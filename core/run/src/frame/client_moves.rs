//! Clients that turn to another node: those of etcd move to another endpoint, and those of the paper's Raft search for the leader.

use std::rc::Rc;

use glassraft_base::{NodeId, RequestId};

use super::Frame;
use super::exchange::Arrival;

impl Frame {
    /// The request or stream that has moved to a node since the user's last action and is still open there, and the node that it has left.
    #[must_use]
    pub fn moved_to(&self, node: NodeId) -> Option<(RequestId, NodeId)> {
        let Arrival { call, from } = *self.exchanges.arrivals.get(&node)?;
        let is_there = match self.streams.get(&call) {
            Some(stream) => stream.node == node && !stream.is_broken,
            None => self.requests.get(&call)?.node == node,
        };
        is_there.then_some((call, from))
    }

    /// The node that the user's client beside this one has asked last.
    #[must_use]
    pub fn server_of_client(&self, beside: NodeId) -> NodeId {
        *self.exchanges.servers.get(&beside).unwrap_or(&beside)
    }

    pub(super) fn note_server(&mut self, beside: NodeId, server: NodeId) {
        if self.server_of_client(beside) != server {
            let exchanges = Rc::make_mut(&mut self.exchanges);
            exchanges.servers.insert(beside, server);
        }
    }

    pub(super) fn move_client(&mut self, call: RequestId, from: NodeId, to: NodeId) {
        if let Some(request) = self.requests.get_mut(&call) {
            request.node = to;
        } else if let Some(shared) = Rc::make_mut(&mut self.streams).get_mut(&call) {
            let stream = Rc::make_mut(shared);
            stream.node = to;
            stream.is_broken = false;
        }
        let exchanges = Rc::make_mut(&mut self.exchanges);
        exchanges.arrivals.insert(to, Arrival { call, from });
        if let Some(exchange) = exchanges.latest.iter_mut().rfind(|own| own.client == call) {
            exchange.node = to;
        }
    }
}
