//! Chooses the endpoint for each attempt of a request or stream.
//!
//! etcd's client connects to all of its endpoints, and uses those that are ready in turn (gRPC's `round_robin`). A member that is
//! cut off from its peers is still ready, because its connection works. gRPC begins at a random endpoint, whereas a client here
//! begins at the one that its call names, so that a lecturer knows which node to crash. The console names another after a failure.

use glassraft_base::{MAX_NODES, NodeId, RequestId};
use glassraft_world::{
    CallKind, ClientMove, Environment, MoveReason, ProgramEvent, ScheduledEvent, World,
};

use super::connection::{Connection, Endpoints};
use super::state::ClientTimer;
use crate::Etcd;
use crate::member::Member;

/// The endpoints that are ready, in the order in which a client tries them. The client's present node comes first, unless it
/// has failed the call, in which case it comes last.
pub(super) fn ready_endpoints(
    world: &World<Etcd>,
    endpoints: &Endpoints,
    present: NodeId,
    has_failed: bool,
) -> Vec<NodeId> {
    let mut nodes = match endpoints {
        Endpoints::One => vec![present],
        Endpoints::All => NodeId::first(MAX_NODES).collect(),
        Endpoints::Listed(dial) => dial.endpoints.clone(),
    };
    if let Some(place) = nodes.iter().position(|node| *node == present) {
        nodes.rotate_left(place + usize::from(has_failed));
    }
    nodes.retain(|node| world.member(*node).is_ok_and(Member::serves_clients));
    if endpoints.dial().is_some() {
        // A paused process never completes the handshake of a new connection.
        nodes.retain(|node| !world.is_paused(*node));
    }
    nodes
}

/// A request or stream that is about to connect.
#[derive(Clone)]
pub(super) struct Call {
    pub(super) id: RequestId,
    pub(super) kind: CallKind,
    pub(super) endpoints: Endpoints,
    /// The node of the last attempt.
    pub(super) node: NodeId,
    /// How the last attempt has failed, if it reached its node.
    pub(super) failure: Option<MoveReason>,
}

/// Connects a call to a node, and starts its pings. A move is reported, except for the workload, which moves all the time.
pub(super) fn connect(
    environment: &mut Environment<Etcd>,
    call: &Call,
    node: NodeId,
) -> Connection {
    if node != call.node && call.endpoints.dial().is_some() {
        let moved = ClientMove {
            call: call.kind,
            from: call.node,
            reason: call.failure.unwrap_or(MoveReason::Unreachable),
        };
        environment.emit_program(call.id, node, ProgramEvent::Moved(moved));
    }
    let connection = Connection::new(environment.now, &call.endpoints);
    if let Some(at) = connection.ping_at {
        environment
            .queue
            .push(at, ScheduledEvent::Client(ClientTimer::Ping(call.id)));
    }
    connection
}
