//! How requests start, are sent and end.

use std::rc::Rc;

use crate::base::{Micros, NodeId, RequestId};
use crate::etcd_api::{Error, Request, Response};
use crate::systems::etcd::Etcd;
use crate::world::{ActionError, Environment, EventKind, ScheduledEvent, World, ensure};

use super::pending::{MAX_REQUESTS, PendingRequest, RetryDecision};
use super::state::{ClientMessage, ClientTimer};

impl World<Etcd> {
    pub(crate) fn check_request(&self, node: NodeId) -> Result<(), ActionError> {
        self.member(node)?;
        let is_full = self.environment.clients.requests.is_full();
        ensure(!is_full, ActionError::TooManyRequests(MAX_REQUESTS))
    }

    /// Starts a request of the user, or of a `client` of the workload.
    pub(crate) fn start_request(
        &mut self,
        node: NodeId,
        request: Request,
        timeout_us: Micros,
        client: Option<u32>,
    ) -> RequestId {
        let environment = &mut self.environment;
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
        let checked = request.check_client_size();
        let pending = PendingRequest::new(node, request, requested, client, caller);
        environment.clients.requests.insert(id, pending);
        if let Err(error) = checked {
            environment.end_request(id, Err(error));
            return id;
        }
        environment.schedule_after(
            timeout_us,
            ScheduledEvent::Client(ClientTimer::Deadline(id)),
        );
        self.send_request(id);
        id
    }

    pub(crate) fn on_request_retry(&mut self, id: RequestId) {
        let pending = self.environment.clients.requests.get(id);
        self.environment.cause = pending.map(|pending| pending.requested);
        self.send_request(id);
    }

    /// Sends a request to its node, or schedules the next attempt if the node is unreachable.
    fn send_request(&mut self, id: RequestId) {
        self.redirect_from_failed_node(id);
        let environment = &mut self.environment;
        let Some(pending) = environment.clients.requests.get(id) else {
            return;
        };
        let node = pending.node;
        let (request, caller) = (Rc::clone(&pending.request), pending.caller.clone());
        let token = caller.token;
        let member = &mut self.members[node.index()];
        if !member.serves_clients() {
            environment.retry_to_connect(id);
        } else if let Some(backlog) = &mut environment.node(node).backlog {
            if backlog.request(ClientMessage::Request(id, request, token)) {
                environment.clients.requests.mark_sent(id);
            } else {
                environment.retry_to_connect(id);
            }
        } else if caller.requires_leader && !member.knows_leader() {
            environment.end_request(id, Err(Error::NoLeader));
        } else {
            environment.clients.requests.mark_sent(id);
            let token = token.as_deref().unwrap_or("");
            member.request(id, request, token, &mut environment.host(node));
        }
    }

    pub(crate) fn on_request_deadline(&mut self, id: RequestId) {
        self.give_up_request(id, Error::DeadlineExceeded);
    }

    pub(crate) fn check_cancel_request(&self, id: RequestId) -> Result<(), ActionError> {
        let is_open = self.environment.clients.requests.get(id).is_some();
        ensure(is_open, ActionError::NoSuchRequest(id))
    }

    /// Ends a request whose client does not wait any longer.
    pub(crate) fn give_up_request(&mut self, id: RequestId, error: Error) {
        let environment = &mut self.environment;
        let Some(pending) = environment.clients.requests.get(id) else {
            return;
        };
        let is_sent = pending.is_sent();
        let index = pending.node.index();
        if let Some(backlog) = &mut environment.nodes[index].backlog {
            if is_sent {
                backlog.end(ClientMessage::Cancel(id));
            }
        } else if self.members[index].cancel(id) {
            environment.clients.requests.mark_dropped(id);
        }
        environment.end_request(id, Err(error));
    }

    /// Breaks the connections of all requests at a stopped node.
    pub(crate) fn disconnect_requests(&mut self, node: NodeId) {
        let environment = &mut self.environment;
        for request in environment.clients.requests.sent_to(node) {
            environment.fail_request(request, Error::ConnectionClosed);
        }
    }
}

impl Environment<Etcd> {
    fn retry_to_connect(&mut self, id: RequestId) {
        match self.clients.requests.take_connect_pause(id) {
            Some(pause_us) => {
                self.schedule_after(pause_us, ScheduledEvent::Client(ClientTimer::Retry(id)));
            }
            None => self.end_request(id, Err(Error::ConnectionClosed)),
        }
    }

    /// Ends a request with an error, unless its client repeats it.
    pub(crate) fn fail_request(&mut self, id: RequestId, error: Error) {
        match self.clients.requests.on_failure(id, error, self.behaviour) {
            Some(RetryDecision::RetryAfter(pause_us)) => {
                self.schedule_after(pause_us, ScheduledEvent::Client(ClientTimer::Retry(id)));
            }
            Some(RetryDecision::Fail(error)) => self.end_request(id, Err(error)),
            None => {}
        }
    }

    pub(crate) fn end_request(&mut self, id: RequestId, result: Result<Response, Error>) {
        let Some(pending) = self.clients.requests.remove(id) else {
            return;
        };
        // Without another cause, a time limit ran out that started with the request.
        self.cause = self.cause.or(Some(pending.requested));
        let error = result.as_ref().err();
        let unknown = error.is_some_and(|error| pending.has_unknown_outcome(error, self.behaviour));
        let answered = self.emit(EventKind::Responded {
            id,
            node: pending.node,
            result: Rc::new(result),
            unknown,
        });
        if let Some(client) = pending.client {
            self.end_operation(client, answered);
        }
    }
}
