//! How streams open, carry requests and responses, break and close.

use std::rc::Rc;

use crate::Etcd;
use crate::clients::balancer::{Call, connect};
use crate::clients::state::ClientMessage;
use glassraft_base::etcd_api::{Error, StreamRequest, WatchRequestUnion};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{
    Action, ActionError, CallKind, ProgramEvent, Simulation as _, StreamEvent, World, ensure,
    ensure_valid,
};

use super::connecting::{choose_node, has_room, reconnect};
use super::responses::{
    emit_stream_event, end_stream, interrupt_stream, on_stream_response, schedule_stream_timer,
};
use super::state::{ClientStream, MAX_ON_STREAM, MAX_STREAMS};

/// The limit on the size of an auth token. etcd's own tokens have about 20 bytes.
const MAX_AUTH_TOKEN_BYTES: usize = 100;

pub(crate) fn check_open_stream(world: &World<Etcd>, node: NodeId) -> Result<(), ActionError> {
    world.member(node)?;
    let error = ActionError::TooManyStreams(node, MAX_STREAMS);
    ensure(has_room(world, node), error)
}

pub(crate) fn check_send_on_stream(
    world: &World<Etcd>,
    id: RequestId,
    request: &StreamRequest,
) -> Result<(), ActionError> {
    let stream = world
        .environment
        .clients
        .streams
        .get(&id)
        .ok_or(ActionError::NoSuchStream(id))?;
    ensure(stream.accepts(request), ActionError::WrongStreamKind(id))?;
    let adds_to_stream = match request {
        StreamRequest::Watch(request) => {
            matches!(request.request, Some(WatchRequestUnion::Create(_)))
        }
        StreamRequest::LeaseKeepAlive(request) => !stream.keeps_alive(request.id),
    };
    let has_room = !adds_to_stream || !stream.is_full(world.now());
    ensure(has_room, ActionError::TooManyOnStream(id, MAX_ON_STREAM))
}

pub(crate) fn check_close_stream(world: &World<Etcd>, id: RequestId) -> Result<(), ActionError> {
    let is_open = world.environment.clients.streams.contains_key(&id);
    ensure(is_open, ActionError::NoSuchStream(id))
}

pub(crate) fn check_token(
    world: &World<Etcd>,
    token: &str,
    action: &Action,
) -> Result<(), ActionError> {
    ensure_valid(
        token.len() <= MAX_AUTH_TOKEN_BYTES,
        "a token",
        "at most 100 bytes",
    )?;
    ensure_valid(
        action.is_plain_call(),
        "an action that carries a token",
        "a request or the opening of a stream",
    )?;
    world.check(action)
}

pub(crate) fn check_external(world: &World<Etcd>, action: &Action) -> Result<(), ActionError> {
    ensure_valid(
        action.is_call(),
        "an external client's action",
        "a request or the opening of a stream",
    )?;
    world.check(action)
}

pub(crate) fn open_stream(
    world: &mut World<Etcd>,
    node: NodeId,
    request: StreamRequest,
) -> RequestId {
    let id = world.environment.clients.requests.next_id();
    let caller = world.environment.clients.take_caller();
    let mut call = Call {
        id,
        kind: match request {
            StreamRequest::Watch(_) => CallKind::Watch,
            StreamRequest::LeaseKeepAlive(_) => CallKind::KeepAlive,
        },
        endpoints: caller.endpoints.clone(),
        node,
        failure: None,
    };
    let ready = choose_node(world, &call);
    call.node = ready.unwrap_or(node);
    let environment = &mut world.environment;
    let request = Rc::new(request);
    let event = StreamEvent::Opened(Rc::clone(&request));
    let opened = emit_stream_event(environment, id, call.node, event);
    let now = environment.now;
    let mut stream = ClientStream::new(call.node, caller, now, opened, &request);
    if ready.is_some() {
        stream.on_connect(call.node, connect(environment, &call, call.node));
    } else {
        stream.schedule_reconnect(now);
    }
    stream.on_request(now, &request);
    environment.clients.streams.insert(id, stream);
    if let Some(error) = refusal_of_external_stream(world, id) {
        end_stream(&mut world.environment, id, Some(error));
        return id;
    }
    deliver_stream_request(world, id, request);
    schedule_stream_timer(&mut world.environment, id);
    id
}

/// Why an external client cannot open its stream now. (A simulated one tries again.)
fn refusal_of_external_stream(world: &World<Etcd>, id: RequestId) -> Option<Error> {
    let stream = world.environment.clients.streams.get(&id)?;
    let member = &world.members[stream.node.index()];
    if !stream.caller.is_external {
        None
    } else if !member.serves_clients() {
        Some(Error::ConnectionClosed)
    } else {
        let lacks_leader = !world.is_paused(stream.node) && !member.knows_leader();
        (stream.caller.requires_leader && lacks_leader).then_some(Error::NoLeader)
    }
}

/// Counts the checks at which the node of a stream has known no leader, and breaks the stream after several.
fn check_stream_leader(world: &mut World<Etcd>, id: RequestId) {
    let now = world.now();
    let Some(stream) = world.environment.clients.streams.get_mut(&id) else {
        return;
    };
    let member = &world.members[stream.node.index()];
    let interval_us = member.options().election_timeout_us();
    let is_paused = world.environment.nodes[stream.node.index()]
        .backlog
        .is_some();
    let knows_leader = is_paused || member.knows_leader();
    if stream.check_leader(now, interval_us, knows_leader) {
        schedule_stream_timer(&mut world.environment, id);
    } else {
        close_stream_at_node(world, id);
        interrupt_stream(&mut world.environment, id, Error::NoLeader, true);
    }
}

/// Sends a request of the user on a stream.
pub(crate) fn send_on_stream(world: &mut World<Etcd>, id: RequestId, request: StreamRequest) {
    let now = world.environment.now;
    let Some(stream) = world.environment.clients.streams.get_mut(&id) else {
        return;
    };
    stream.on_request(now, &request);
    send_stream_request(world, id, request);
    schedule_stream_timer(&mut world.environment, id);
}

pub(crate) fn close_stream(world: &mut World<Etcd>, id: RequestId) {
    close_stream_at_node(world, id);
    end_stream(&mut world.environment, id, None);
}

/// Pauses the process of a stream's client, or lets it continue.
pub(crate) fn pause_stream(world: &mut World<Etcd>, id: RequestId, pause: bool) {
    let environment = &mut world.environment;
    let Some(stream) = environment.clients.streams.get_mut(&id) else {
        return;
    };
    if stream.backlog.is_some() == pause {
        return;
    }
    let node = stream.node;
    let backlog = stream.backlog.take().unwrap_or_default();
    stream.backlog = pause.then(Vec::new);
    let event = if pause {
        ProgramEvent::Paused
    } else {
        ProgramEvent::Resumed
    };
    environment.emit_program(id, node, event);
    for result in backlog {
        on_stream_response(environment, id, result);
    }
    schedule_stream_timer(environment, id);
}

fn send_stream_request(world: &mut World<Etcd>, id: RequestId, request: StreamRequest) {
    let environment = &mut world.environment;
    let Some(node) = environment
        .clients
        .streams
        .get(&id)
        .map(|stream| stream.node)
    else {
        return;
    };
    let request = Rc::new(request);
    emit_stream_event(
        environment,
        id,
        node,
        StreamEvent::Sent(Rc::clone(&request)),
    );
    deliver_stream_request(world, id, request);
}

/// Delivers a request to the node, or to the backlog of a paused one, if the stream is
/// connected.
fn deliver_stream_request(world: &mut World<Etcd>, id: RequestId, request: Rc<StreamRequest>) {
    let environment = &mut world.environment;
    let stream = environment.clients.streams.get(&id);
    let Some(stream) = stream.filter(|stream| stream.is_connected) else {
        return;
    };
    let node = stream.node;
    let token = stream.caller.token.clone();
    if let Some(backlog) = &mut environment.node(node).backlog {
        if !backlog.request(ClientMessage::StreamRequest(id, request, token)) {
            close_stream_at_node(world, id);
            let error = Error::ConnectionClosed;
            interrupt_stream(&mut world.environment, id, error, false);
        }
        return;
    }
    let (member, mut host) = world.member_and_host(node);
    let token_or_empty = token.as_deref().unwrap_or("");
    member.stream_request(id, &request, token_or_empty, &mut host);
}

/// Closes the node's side of a stream, if the stream is connected.
fn close_stream_at_node(world: &mut World<Etcd>, id: RequestId) {
    let environment = &mut world.environment;
    let stream = environment.clients.streams.get(&id);
    let Some(stream) = stream.filter(|stream| stream.is_connected) else {
        return;
    };
    let index = stream.node.index();
    match &mut environment.nodes[index].backlog {
        Some(backlog) => backlog.end(ClientMessage::CloseStream(id)),
        None => world.members[index].close_stream(id),
    }
}

/// Connects a broken stream again, sends due keep-alive requests, or gives up.
pub(crate) fn on_stream_timer(world: &mut World<Etcd>, id: RequestId) {
    let environment = &mut world.environment;
    let now = environment.now;
    let Some(stream) = environment.clients.streams.get_mut(&id) else {
        return;
    };
    if stream.timer_at != Some(now) || stream.backlog.is_some() {
        return;
    }
    stream.timer_at = None;
    environment.cause = Some(stream.cause);
    if stream.is_leader_check_due(now) {
        check_stream_leader(world, id);
        return;
    }
    if stream.has_expired(now) {
        close_stream_at_node(world, id);
        let error = Some(Error::DeadlineExceeded);
        end_stream(&mut world.environment, id, error);
        return;
    }
    let requests = if stream.should_reconnect(now) {
        reconnect(world, id).unwrap_or_default()
    } else {
        stream.due_requests(now)
    };
    for request in requests {
        send_stream_request(world, id, request);
    }
    schedule_stream_timer(&mut world.environment, id);
}

/// Closes the connection of a stream whose node is paused. The node will not act on the stream's unread requests.
pub(crate) fn abandon_stream_connection(world: &mut World<Etcd>, id: RequestId) {
    let environment = &mut world.environment;
    let Some(stream) = environment.clients.streams.get(&id) else {
        return;
    };
    environment.cause = Some(stream.cause);
    if let Some(backlog) = &mut environment.nodes[stream.node.index()].backlog {
        backlog.discard_requests(
            |input| matches!(input, ClientMessage::StreamRequest(of, ..) if *of == id),
        );
    }
    close_stream_at_node(world, id);
    interrupt_stream(&mut world.environment, id, Error::ConnectionClosed, false);
}

/// Breaks the connections of all streams to a stopped node.
pub(crate) fn disconnect_streams(world: &mut World<Etcd>, node: NodeId) {
    let streams = world.environment.clients.streams.iter();
    let connected: Vec<RequestId> = streams
        .filter(|(_, stream)| stream.node == node && stream.is_connected)
        .map(|(id, _)| *id)
        .collect();
    for id in connected {
        let error = Error::ConnectionClosed;
        interrupt_stream(&mut world.environment, id, error, false);
    }
}
