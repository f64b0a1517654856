//! The client's side of a request: starting it, sending it to a member, retrying and giving up.

use std::rc::Rc;

use crate::Etcd;
use glassraft_base::etcd_api::{Error, Request};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{ActionError, CallKind, EventKind, ScheduledEvent, World, ensure};

use super::balancer::{Call, connect, ready_endpoints};
use super::pending_requests::{Caller, MAX_REQUESTS, PendingRequest};
use super::responses::{end_request, fail_request, retry_to_connect};
use super::state::{ClientMessage, ClientTimer};

/// Starts a request of the user, or of a `client` of the workload: emits `Requested`, schedules the deadline and sends it.
pub(crate) fn start_request(
    world: &mut World<Etcd>,
    node: NodeId,
    request: Request,
    timeout_us: Micros,
    client: Option<u32>,
    caller: Caller,
) -> RequestId {
    let ready = ready_endpoints(world, &caller.endpoints, node, false);
    let node = ready.first().copied().unwrap_or(node);
    let environment = &mut world.environment;
    let request = Rc::new(request);
    let id = environment.clients.requests.next_id();
    let requested = environment.emit(EventKind::Requested {
        id,
        node,
        request: Rc::clone(&request),
        client,
        is_external: caller.is_external,
    });
    let size_check = request.check_client_size();
    let pending = PendingRequest::new(node, request, requested, client, caller);
    environment.clients.requests.insert(id, pending);
    if let Err(error) = size_check {
        end_request(environment, id, Err(error));
        return id;
    }
    environment.schedule_after(
        timeout_us,
        ScheduledEvent::Client(ClientTimer::Deadline(id)),
    );
    send_request(world, id);
    id
}

/// Connects a request to the first of its endpoints that is ready, and returns that node.
fn connect_request(world: &mut World<Etcd>, id: RequestId) -> Option<NodeId> {
    let pending = world.environment.clients.requests.get(id)?;
    let call = Call {
        id,
        kind: CallKind::Request,
        endpoints: pending.caller.endpoints.clone(),
        node: pending.node,
        failure: pending.connection.failure,
    };
    let ready = ready_endpoints(world, &call.endpoints, call.node, call.failure.is_some());
    let node = *ready.first()?;
    let connection = connect(&mut world.environment, &call, node);
    let connected = world.environment.clients.requests.get_mut(id)?;
    connected.node = node;
    connected.connection = connection;
    Some(node)
}

/// Sends a request, or schedules the next attempt if no endpoint is ready.
fn send_request(world: &mut World<Etcd>, id: RequestId) {
    let Some(pending) = world.environment.clients.requests.get(id) else {
        return;
    };
    let request = Rc::clone(&pending.request);
    let caller = pending.caller.clone();
    let Some(node) = connect_request(world, id) else {
        retry_to_connect(&mut world.environment, id);
        return;
    };
    let environment = &mut world.environment;
    let token = caller.token;
    let member = &mut world.members[node.index()];
    if let Some(backlog) = &mut environment.node(node).backlog {
        // The node is paused, so the request waits until it resumes.
        if backlog.request(ClientMessage::Request(id, request, token)) {
            environment.clients.requests.mark_sent(id);
        } else {
            retry_to_connect(environment, id);
        }
    } else if caller.requires_leader && !member.knows_leader() {
        end_request(environment, id, Err(Error::NoLeader));
    } else {
        environment.clients.requests.mark_sent(id);
        let token = token.as_deref().unwrap_or("");
        member.request(id, request, token, &mut environment.host(node));
    }
}

/// Tries again to send a request when its retry timer expires.
pub(crate) fn on_request_retry(world: &mut World<Etcd>, id: RequestId) {
    let pending = world.environment.clients.requests.get(id);
    world.environment.cause = pending.map(|pending| pending.requested);
    send_request(world, id);
}

pub(crate) fn on_request_deadline(world: &mut World<Etcd>, id: RequestId) {
    give_up_request(world, id, Error::DeadlineExceeded);
}

/// Checks that the node exists and that there is room for another open request.
pub(crate) fn check_request(world: &World<Etcd>, node: NodeId) -> Result<(), ActionError> {
    world.member(node)?;
    let is_full = world.environment.clients.requests.is_full();
    ensure(!is_full, ActionError::TooManyRequests(MAX_REQUESTS))
}

/// Checks that the request to be cancelled is still open.
pub(crate) fn check_cancel_request(world: &World<Etcd>, id: RequestId) -> Result<(), ActionError> {
    let is_open = world.environment.clients.requests.get(id).is_some();
    ensure(is_open, ActionError::NoSuchRequest(id))
}

/// Ends a request whose client does not wait any longer.
pub(crate) fn give_up_request(world: &mut World<Etcd>, id: RequestId, error: Error) {
    let environment = &mut world.environment;
    let Some(pending) = environment.clients.requests.get(id) else {
        return;
    };
    let is_sent = pending.is_sent();
    let index = pending.node.index();
    if let Some(backlog) = &mut environment.nodes[index].backlog {
        if is_sent {
            backlog.end(ClientMessage::Cancel(id));
        }
    } else if world.members[index].cancel(id) {
        environment.clients.requests.mark_dropped(id);
    }
    end_request(environment, id, Err(error));
}

/// Breaks the connections of all requests at a stopped node.
pub(crate) fn disconnect_requests(world: &mut World<Etcd>, node: NodeId) {
    let environment = &mut world.environment;
    for request in environment.clients.requests.sent_to(node) {
        fail_request(environment, request, Error::ConnectionClosed);
    }
}

/// Closes the connection of a request whose node is paused. The node still finds the request when it resumes, so a write fails with an
/// unknown outcome.
pub(super) fn abandon_request_connection(world: &mut World<Etcd>, id: RequestId) {
    let environment = &mut world.environment;
    let Some(pending) = environment.clients.requests.get(id) else {
        return;
    };
    if let Some(backlog) = &mut environment.nodes[pending.node.index()].backlog {
        backlog.end(ClientMessage::Cancel(id));
    }
    fail_request(environment, id, Error::ConnectionClosed);
}
