//! The client's side of a request: starting it, sending it to a member, retrying and giving up.

use std::rc::Rc;

use crate::Etcd;
use crate::member::Member;
use glassraft_base::etcd_api::{Error, Request};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{ActionError, EventKind, ScheduledEvent, World, ensure};

use super::pending_requests::{MAX_REQUESTS, PendingRequest};
use super::responses::{end_request, fail_request, retry_to_connect};
use super::state::{ClientMessage, ClientTimer};

/// Starts a request of the user, or of a `client` of the workload: emits `Requested`, schedules the deadline and sends it.
pub(crate) fn start_request(
    world: &mut World<Etcd>,
    node: NodeId,
    request: Request,
    timeout_us: Micros,
    client: Option<u32>,
) -> RequestId {
    let environment = &mut world.environment;
    let request = Rc::new(request);
    let id = environment.clients.requests.next_id();
    let caller = environment.clients.caller.clone();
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

/// Sends a request to its node, or schedules the next attempt if the node is unreachable.
fn send_request(world: &mut World<Etcd>, id: RequestId) {
    redirect_from_failed_node(world, id);
    let environment = &mut world.environment;
    let Some(pending) = environment.clients.requests.get(id) else {
        return;
    };
    let node = pending.node;
    let (request, caller) = (Rc::clone(&pending.request), pending.caller.clone());
    let token = caller.token;
    let member = &mut world.members[node.index()];
    if !member.serves_clients() {
        retry_to_connect(environment, id);
    } else if let Some(backlog) = &mut environment.node(node).backlog {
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

/// Redirects a workload request to the next node that serves clients, if its own does not or has failed it.
fn redirect_from_failed_node(world: &mut World<Etcd>, id: RequestId) {
    let Some(pending) = world.environment.clients.requests.get(id) else {
        return;
    };
    let serves = world.members[pending.node.index()].serves_clients();
    if pending.client.is_none() || serves && !pending.leaves_node {
        return;
    }
    let next = NodeId::new(pending.node.number() + 1).expect("numbers start at 1");
    if let Some(next) = next_serving_node(world, next) {
        world.environment.clients.requests.redirect(id, next);
    }
}

/// The first node from `first` on that serves clients, with n1 after the last.
pub(super) fn next_serving_node(world: &World<Etcd>, first: NodeId) -> Option<NodeId> {
    let count = u8::try_from(world.members.len()).ok()?;
    let from_first = NodeId::first(count).skip(first.index());
    let mut nodes = from_first.chain(NodeId::first(count).take(first.index()));
    nodes.find(|node| {
        let member = world.members.get(node.index());
        member.is_some_and(Member::serves_clients)
    })
}
