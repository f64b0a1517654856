//! How the responses of a member reach its clients.

use crate::Host;
use glassraft_base::etcd_api::StreamResponse;
use std::rc::Rc;

use crate::Etcd;
use glassraft_base::RequestId;
use glassraft_base::etcd_api::{Error, Response};
use glassraft_world::{Environment, EventKind, ScheduledEvent};

use super::pending_requests::RetryDecision;
use super::state::ClientTimer;
use super::streams::{on_keepalive_response, on_login, on_stream_response};

/// Ends a client's request. A keep-alive on a lease stream is answered here, too, with the
/// stream's number.
pub(crate) fn respond(host: &mut Host<'_>, request: RequestId, result: Result<Response, Error>) {
    if host.environment.clients.has_left(request, host.node()) {
        return;
    }
    if host.environment.clients.streams.contains_key(&request) {
        on_keepalive_response(host.environment, request, result);
        return;
    }
    match result {
        Ok(response) => end_request(host.environment, request, Ok(response)),
        Err(error) => fail_request(host.environment, request, error),
    }
}

/// Sends a response on a client's stream; an error ends the stream.
pub(crate) fn respond_on_stream(
    host: &mut Host<'_>,
    stream: RequestId,
    result: Result<StreamResponse, Error>,
) {
    if !host.environment.clients.has_left(stream, host.node()) {
        on_stream_response(host.environment, stream, result);
    }
}

pub(super) fn retry_to_connect(environment: &mut Environment<Etcd>, id: RequestId) {
    match environment.clients.requests.take_connect_pause(id) {
        Some(pause_us) => {
            environment.schedule_after(pause_us, ScheduledEvent::Client(ClientTimer::Retry(id)));
        }
        None => end_request(environment, id, Err(Error::ConnectionClosed)),
    }
}

/// Ends a request with an error, unless its client repeats it.
pub(super) fn fail_request(environment: &mut Environment<Etcd>, id: RequestId, error: Error) {
    match environment
        .clients
        .requests
        .on_failure(id, error, environment.behaviour)
    {
        Some(RetryDecision::RetryAfter(pause_us)) => {
            environment.schedule_after(pause_us, ScheduledEvent::Client(ClientTimer::Retry(id)));
        }
        Some(RetryDecision::Fail(error)) => end_request(environment, id, Err(error)),
        None => {}
    }
}

pub(super) fn end_request(
    environment: &mut Environment<Etcd>,
    id: RequestId,
    result: Result<Response, Error>,
) {
    let Some(pending) = environment.clients.requests.remove(id) else {
        return;
    };
    // Without another cause, a time limit ran out that started with the request.
    environment.cause = environment.cause.or(Some(pending.requested));
    let error = result.as_ref().err();
    let unknown =
        error.is_some_and(|error| pending.has_unknown_outcome(error, environment.behaviour));
    if let Some(stream) = pending.caller.logs_in_for {
        on_login(environment, stream, pending.node, &result);
    }
    let answered = environment.emit(EventKind::Responded {
        id,
        node: pending.node,
        result: Rc::new(result),
        unknown,
    });
    if let Some(client) = pending.client {
        environment.end_operation(client, answered);
    }
}
