//! What a client does with the responses on its stream.

use std::rc::Rc;

use crate::Etcd;
use crate::clients::pending_requests::RETRY_PAUSE_US;
use crate::clients::state::ClientTimer;
use glassraft_base::etcd_api::{Code, Error, Response, StreamResponse};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, EventId, EventKind, ScheduledEvent, StreamEvent};

/// The maximum number of responses that wait for a paused client. The next one ends the stream.
const MAX_BACKLOG: usize = 1_000;

pub(super) fn emit_stream_event(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    node: NodeId,
    event: StreamEvent,
) -> EventId {
    // A stream that is being opened is not in the list yet.
    let stream = environment.clients.streams.get(&id);
    let caller = stream.map_or(&environment.clients.caller, |stream| &stream.caller);
    let is_external = caller.is_external;
    environment.emit(EventKind::Stream {
        id,
        node,
        event,
        is_external,
    })
}

/// Handles a response of the node, or the error with which it ended the stream.
pub(crate) fn on_stream_response(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    result: Result<StreamResponse, Error>,
) {
    let Some(stream) = environment.clients.streams.get_mut(&id) else {
        return;
    };
    if let Some(backlog) = &mut stream.backlog {
        if backlog.len() < MAX_BACKLOG {
            backlog.push(result);
        } else {
            end_stream(environment, id, Some(Error::ConnectionClosed));
        }
        return;
    }
    let node = stream.node;
    match result {
        Ok(response) => receive_on_stream(environment, id, node, &Rc::new(response)),
        Err(error) if stream.is_fatal(&error) => end_stream(environment, id, Some(error)),
        Err(error) => interrupt_stream(environment, id, error, true),
    }
}

fn receive_on_stream(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    node: NodeId,
    response: &Rc<StreamResponse>,
) {
    let event = StreamEvent::Received(Rc::clone(response));
    let received = emit_stream_event(environment, id, node, event);
    let now = environment.now;
    let stream = environment.clients.streams.get_mut(&id);
    if stream.is_some_and(|stream| stream.on_response(now, received, response)) {
        end_stream(environment, id, None);
    } else {
        schedule_stream_timer(environment, id);
    }
}

/// Handles the response to a keep-alive request, which the member treats as a request of
/// its own.
#[cold]
pub(crate) fn on_keepalive_response(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    result: Result<Response, Error>,
) {
    match result {
        Ok(Response::LeaseKeepAlive(response)) => {
            on_stream_response(
                environment,
                id,
                Ok(StreamResponse::LeaseKeepAlive(response)),
            );
        }
        Ok(_) => {}
        Err(error) => on_stream_response(environment, id, Err(error)),
    }
}

/// Lets a broken stream connect, now that its login has ended. A login that has timed out is repeated. After a refusal, the client goes
/// on with its old token, so that the node reports the error on the stream.
pub(crate) fn on_login(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    node: NodeId,
    result: &Result<Response, Error>,
) {
    let Some(stream) = environment.clients.streams.get_mut(&id) else {
        return;
    };
    if let Ok(Response::Authenticate(response)) = result {
        stream.caller.token = Some(response.token.as_str().into());
    }
    let is_temporary =
        |error: &Error| matches!(error.code(), Code::Unavailable | Code::DeadlineExceeded);
    if !result.as_ref().is_err_and(is_temporary) {
        stream.logged_in_at = Some(node);
    }
    stream.reconnect_at = Some(environment.now + RETRY_PAUSE_US);
    schedule_stream_timer(environment, id);
}

/// Breaks the connection of a stream. A simulated client will connect again.
pub(super) fn interrupt_stream(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    error: Error,
    is_node_reachable: bool,
) {
    let Some(stream) = environment.clients.streams.get(&id) else {
        return;
    };
    if stream.caller.is_external {
        end_stream(environment, id, Some(error));
        return;
    }
    let node = stream.node;
    let broke = emit_stream_event(environment, id, node, StreamEvent::Broke(error.clone()));
    let now = environment.now;
    if let Some(broken) = environment.clients.streams.get_mut(&id) {
        broken.connection.fail(&error);
        broken.discard_unread(environment.behaviour);
        broken.on_disconnect(now, broke, is_node_reachable);
    }
    schedule_stream_timer(environment, id);
}

/// Closes a stream for good.
pub(super) fn end_stream(environment: &mut Environment<Etcd>, id: RequestId, error: Option<Error>) {
    if let Some(stream) = environment.clients.streams.get(&id) {
        emit_stream_event(environment, id, stream.node, StreamEvent::Closed(error));
        environment.clients.streams.remove(&id);
    }
}

pub(super) fn schedule_stream_timer(environment: &mut Environment<Etcd>, id: RequestId) {
    let Some(stream) = environment.clients.streams.get_mut(&id) else {
        return;
    };
    // A client that was paused is late.
    let at = stream.next_timer_at().map(|at| at.max(environment.now));
    if let Some(at) = at
        && stream.timer_at != Some(at)
        && stream.backlog.is_none()
    {
        stream.timer_at = Some(at);
        environment
            .queue
            .push(at, ScheduledEvent::Client(ClientTimer::Stream(id)));
    }
}
