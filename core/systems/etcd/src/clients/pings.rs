//! gRPC's keep-alive pings, by which a client notices a paused node. A crash needs none, because it closes the connections.

use glassraft_base::RequestId;
use glassraft_world::{ScheduledEvent, World};

use super::requests::abandon_request_connection;
use super::state::ClientTimer;
use super::streams::abandon_stream_connection;
use crate::Etcd;

/// Pings the node of a request or stream, and closes the connection if the answer is overdue.
pub(crate) fn on_ping_timer(world: &mut World<Etcd>, id: RequestId) {
    let environment = &mut world.environment;
    let clients = &mut environment.clients;
    let (node, caller, connection) = if let Some(stream) = clients.streams.get_mut(&id) {
        if stream.backlog.is_some() {
            // A paused client notices nothing.
            stream.connection.heard_at = environment.now;
        }
        (stream.node, &stream.caller, &mut stream.connection)
    } else if let Some(request) = clients.requests.get_mut(id) {
        (request.node, &request.caller, &mut request.connection)
    } else {
        return;
    };
    let Some(dial) = caller.endpoints.dial() else {
        return;
    };
    if connection.ping_at != Some(environment.now) {
        return;
    }
    let node_answers = environment.nodes[node.index()].backlog.is_none();
    match connection.ping(environment.now, dial, node_answers) {
        Some(at) => environment
            .queue
            .push(at, ScheduledEvent::Client(ClientTimer::Ping(id))),
        None if clients.streams.contains_key(&id) => abandon_stream_connection(world, id),
        None => abandon_request_connection(world, id),
    }
}
