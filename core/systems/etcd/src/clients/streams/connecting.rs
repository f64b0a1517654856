//! How a stream finds a node, when it is opened and after it has broken.

use glassraft_base::etcd_api::{AuthenticateRequest, Request, StreamRequest};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{CallKind, World};

use super::state::MAX_STREAMS;
use crate::Etcd;
use crate::clients::balancer::{Call, connect, ready_endpoints};
use crate::clients::pending_requests::Caller;
use crate::clients::requests::start_request;

/// How long one login may take. That is enough for several members to give up on it in turn.
const LOGIN_TIMEOUT_US: Micros = 60_000_000;

/// The first ready endpoint that has room for a stream.
///
/// etcd's client may pick a member that refuses the stream at once, because it is a learner or knows no leader. That ends a watch, and
/// sends renewals from node to node throughout an election. Here, such members come last, as if the client had been lucky.
pub(super) fn choose_node(world: &World<Etcd>, call: &Call) -> Option<NodeId> {
    let mut ready = ready_endpoints(world, &call.endpoints, call.node, call.failure.is_some());
    if call.kind == CallKind::KeepAlive || call.failure.is_some() {
        ready.sort_by_key(|node| !world.members[node.index()].knows_leader());
    }
    if call.kind == CallKind::Watch {
        ready.sort_by_key(|node| is_learner(world, *node));
    }
    ready
        .into_iter()
        .find(|node| *node == call.node || has_room(world, *node))
}

fn is_learner(world: &World<Etcd>, node: NodeId) -> bool {
    let configuration = world.members[node.index()].configuration();
    configuration.is_some_and(|known| known.learners.contains(&node))
}

/// Whether a node accepts another stream.
pub(super) fn has_room(world: &World<Etcd>, node: NodeId) -> bool {
    let streams = world.environment.clients.streams.values();
    streams.filter(|stream| stream.node == node).count() < MAX_STREAMS
}

/// Connects a broken stream, and returns the requests that restore it. `None` if the client has to wait for an endpoint or a login.
pub(super) fn reconnect(world: &mut World<Etcd>, id: RequestId) -> Option<Vec<StreamRequest>> {
    let now = world.environment.now;
    let broken = world.environment.clients.streams.get_mut(&id)?;
    // The next attempt is needed unless this one succeeds.
    broken.schedule_reconnect(now);
    let logged_in_at = broken.logged_in_at.take();
    let call = Call {
        id,
        kind: broken.kind(),
        endpoints: broken.caller.endpoints.clone(),
        node: broken.node,
        failure: broken.connection.failure,
    };
    let node = match logged_in_at {
        // Only the node that has answered the login is sure to know the new token.
        Some(node) => choose_node(
            world,
            &Call {
                node,
                failure: None,
                ..call.clone()
            },
        )?,
        None => choose_node(world, &call)?,
    };
    if let Some(login) = call.endpoints.dial().and_then(|dial| dial.login.clone())
        && logged_in_at != Some(node)
    {
        log_in(world, &call, node, login);
        return None;
    }
    let connection = connect(&mut world.environment, &call, node);
    let stream = world.environment.clients.streams.get_mut(&id)?;
    stream.on_connect(node, connection);
    Some(stream.resume_requests(now))
}

/// Asks for a new token, because the node may have forgotten the old one (`streamClientInterceptor`).
fn log_in(world: &mut World<Etcd>, call: &Call, node: NodeId, login: AuthenticateRequest) {
    let clients = &mut world.environment.clients;
    if clients.requests.is_full() {
        return;
    }
    if let Some(stream) = clients.streams.get_mut(&call.id) {
        stream.reconnect_at = None;
    }
    let caller = Caller {
        endpoints: call.endpoints.clone(),
        logs_in_for: Some(call.id),
        ..Caller::default()
    };
    start_request(
        world,
        node,
        Request::Authenticate(login),
        LOGIN_TIMEOUT_US,
        None,
        caller,
    );
}
