//! How streams open, carry requests and responses, break and close.

use std::rc::Rc;

use crate::base::{NodeId, RequestId};
use crate::etcd_api::{Error, Response, StreamRequest, StreamResponse, WatchRequestUnion};
use crate::systems::etcd::Etcd;
use crate::systems::etcd::clients::state::{ClientMessage, ClientTimer};
use crate::world::{
    Action, ActionError, Environment, EventId, EventKind, ProgramEvent, ScheduledEvent,
    Simulation as _, StreamEvent, World, ensure, ensure_valid,
};

use super::state::{ClientStream, MAX_ON_STREAM, MAX_STREAMS};

/// The maximum number of responses that wait for a paused client. The next one ends the stream.
const MAX_BACKLOG: usize = 1_000;

/// etcd's own tokens have about 20 bytes.
const MAX_AUTH_TOKEN_BYTES: usize = 100;

impl World<Etcd> {
    pub(crate) fn check_open_stream(&self, node: NodeId) -> Result<(), ActionError> {
        self.member(node)?;
        let streams = self.environment.clients.streams.values();
        let count = streams.filter(|stream| stream.node == node).count();
        let error = ActionError::TooManyStreams(node, MAX_STREAMS);
        ensure(count < MAX_STREAMS, error)
    }

    pub(crate) fn check_send_on_stream(
        &self,
        id: RequestId,
        request: &StreamRequest,
    ) -> Result<(), ActionError> {
        let stream = self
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
        let has_room = !adds_to_stream || !stream.is_full(self.now());
        ensure(has_room, ActionError::TooManyOnStream(id, MAX_ON_STREAM))
    }

    pub(crate) fn check_close_stream(&self, id: RequestId) -> Result<(), ActionError> {
        let is_open = self.environment.clients.streams.contains_key(&id);
        ensure(is_open, ActionError::NoSuchStream(id))
    }

    pub(crate) fn check_token(&self, token: &str, action: &Action) -> Result<(), ActionError> {
        ensure_valid(
            token.len() <= MAX_AUTH_TOKEN_BYTES,
            "a token",
            "at most 100 bytes",
        )?;
        ensure_valid(
            action.is_plain_call(),
            "what a token is shown with",
            "a request or the opening of a stream",
        )?;
        self.check(action)
    }

    pub(crate) fn check_external(&self, action: &Action) -> Result<(), ActionError> {
        ensure_valid(
            action.is_call(),
            "what an external client does",
            "a request or the opening of a stream",
        )?;
        self.check(action)
    }

    pub(crate) fn open_stream(&mut self, node: NodeId, request: StreamRequest) -> RequestId {
        let environment = &mut self.environment;
        let request = Rc::new(request);
        let id = environment.clients.requests.next_id();
        let event = StreamEvent::Opened(Rc::clone(&request));
        let opened = environment.emit_stream_event(id, node, event);
        let now = environment.now;
        let caller = environment.clients.caller.clone();
        let mut stream = ClientStream::new(node, caller, now, opened, &request);
        if self.members[node.index()].serves_clients() {
            stream.on_connect();
        } else {
            stream.schedule_reconnect(now);
        }
        stream.on_request(now, &request);
        environment.clients.streams.insert(id, stream);
        if let Some(error) = self.refusal_of_external_stream(id) {
            self.environment.end_stream(id, Some(error));
            return id;
        }
        self.deliver_stream_request(id, request);
        self.environment.schedule_stream_timer(id);
        id
    }

    /// Why an external client cannot open its stream now. (A simulated one tries again.)
    fn refusal_of_external_stream(&self, id: RequestId) -> Option<Error> {
        let stream = self.environment.clients.streams.get(&id)?;
        let member = &self.members[stream.node.index()];
        if !stream.caller.is_external {
            None
        } else if !member.serves_clients() {
            Some(Error::ConnectionClosed)
        } else {
            let lacks_leader = !self.is_paused(stream.node) && !member.knows_leader();
            (stream.caller.requires_leader && lacks_leader).then_some(Error::NoLeader)
        }
    }

    /// Counts the checks at which the node of an external stream has known no leader, and ends the
    /// stream after several.
    fn check_stream_leader(&mut self, id: RequestId) {
        let now = self.now();
        let Some(stream) = self.environment.clients.streams.get_mut(&id) else {
            return;
        };
        let member = &self.members[stream.node.index()];
        let interval_us = member.options().election_timeout_us();
        let is_paused = self.environment.nodes[stream.node.index()]
            .backlog
            .is_some();
        let knows_leader = is_paused || member.knows_leader();
        if stream.check_leader(now, interval_us, knows_leader) {
            self.environment.schedule_stream_timer(id);
        } else {
            self.close_stream_at_node(id);
            self.environment.end_stream(id, Some(Error::NoLeader));
        }
    }

    /// Sends a request of the user on a stream.
    pub(crate) fn send_on_stream(&mut self, id: RequestId, request: StreamRequest) {
        let now = self.environment.now;
        let Some(stream) = self.environment.clients.streams.get_mut(&id) else {
            return;
        };
        stream.on_request(now, &request);
        self.send_stream_request(id, request);
        self.environment.schedule_stream_timer(id);
    }

    pub(crate) fn close_stream(&mut self, id: RequestId) {
        self.close_stream_at_node(id);
        self.environment.end_stream(id, None);
    }

    /// Pauses the process of a stream's client, or lets it continue.
    pub(crate) fn pause_stream(&mut self, id: RequestId, pause: bool) {
        let environment = &mut self.environment;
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
            environment.on_stream_response(id, result);
        }
        environment.schedule_stream_timer(id);
    }

    fn send_stream_request(&mut self, id: RequestId, request: StreamRequest) {
        let environment = &mut self.environment;
        let Some(node) = environment
            .clients
            .streams
            .get(&id)
            .map(|stream| stream.node)
        else {
            return;
        };
        let request = Rc::new(request);
        environment.emit_stream_event(id, node, StreamEvent::Sent(Rc::clone(&request)));
        self.deliver_stream_request(id, request);
    }

    /// Delivers a request to the node, or to the backlog of a paused one, if the stream is
    /// connected.
    fn deliver_stream_request(&mut self, id: RequestId, request: Rc<StreamRequest>) {
        let environment = &mut self.environment;
        let stream = environment.clients.streams.get(&id);
        let Some(stream) = stream.filter(|stream| stream.is_connected) else {
            return;
        };
        let (node, token) = (stream.node, stream.caller.token.clone());
        if let Some(backlog) = &mut environment.node(node).backlog {
            if !backlog.request(ClientMessage::StreamRequest(id, request, token)) {
                self.close_stream_at_node(id);
                let error = Error::ConnectionClosed;
                self.environment.interrupt_stream(id, error, false);
            }
            return;
        }
        let (member, mut host) = self.member_and_host(node);
        let token_or_empty = token.as_deref().unwrap_or("");
        member.stream_request(id, &request, token_or_empty, &mut host);
    }

    /// Closes the node's side of a stream, if the stream is connected.
    fn close_stream_at_node(&mut self, id: RequestId) {
        let environment = &mut self.environment;
        let stream = environment.clients.streams.get(&id);
        let Some(stream) = stream.filter(|stream| stream.is_connected) else {
            return;
        };
        let index = stream.node.index();
        match &mut environment.nodes[index].backlog {
            Some(backlog) => backlog.end(ClientMessage::CloseStream(id)),
            None => self.members[index].close_stream(id),
        }
    }

    /// Connects a broken stream again, sends due keep-alive requests, or gives up.
    pub(crate) fn on_stream_timer(&mut self, id: RequestId) {
        let environment = &mut self.environment;
        let now = environment.now;
        let Some(stream) = environment.clients.streams.get_mut(&id) else {
            return;
        };
        if stream.timer_at != Some(now) || stream.backlog.is_some() {
            return;
        }
        stream.timer_at = None;
        environment.cause = Some(stream.cause);
        if stream.caller.is_external {
            self.check_stream_leader(id);
            return;
        }
        if stream.has_expired(now) {
            self.close_stream_at_node(id);
            let error = Some(Error::DeadlineExceeded);
            self.environment.end_stream(id, error);
            return;
        }
        let requests = if !stream.should_reconnect(now) {
            stream.due_requests(now)
        } else if self.members[stream.node.index()].serves_clients() {
            stream.on_connect();
            stream.resume_requests(now)
        } else {
            stream.schedule_reconnect(now);
            Vec::new()
        };
        for request in requests {
            self.send_stream_request(id, request);
        }
        self.environment.schedule_stream_timer(id);
    }

    /// Breaks the connections of all streams to a stopped node.
    pub(crate) fn disconnect_streams(&mut self, node: NodeId) {
        let streams = self.environment.clients.streams.iter();
        let connected: Vec<RequestId> = streams
            .filter(|(_, stream)| stream.node == node && stream.is_connected)
            .map(|(id, _)| *id)
            .collect();
        for id in connected {
            let error = Error::ConnectionClosed;
            self.environment.interrupt_stream(id, error, false);
        }
    }
}

impl Environment<Etcd> {
    fn emit_stream_event(&mut self, id: RequestId, node: NodeId, event: StreamEvent) -> EventId {
        // A stream that is being opened is not in the list yet.
        let stream = self.clients.streams.get(&id);
        let caller = stream.map_or(&self.clients.caller, |stream| &stream.caller);
        let is_external = caller.is_external;
        self.emit(EventKind::Stream {
            id,
            node,
            event,
            is_external,
        })
    }

    /// Handles a response of the node, or the error with which it ended the stream.
    pub(crate) fn on_stream_response(
        &mut self,
        id: RequestId,
        result: Result<StreamResponse, Error>,
    ) {
        let Some(stream) = self.clients.streams.get_mut(&id) else {
            return;
        };
        if let Some(backlog) = &mut stream.backlog {
            if backlog.len() < MAX_BACKLOG {
                backlog.push(result);
            } else {
                self.end_stream(id, Some(Error::ConnectionClosed));
            }
            return;
        }
        let node = stream.node;
        match result {
            Ok(response) => self.receive_on_stream(id, node, &Rc::new(response)),
            Err(error) if stream.is_fatal(&error) => self.end_stream(id, Some(error)),
            Err(error) => self.interrupt_stream(id, error, true),
        }
    }

    fn receive_on_stream(&mut self, id: RequestId, node: NodeId, response: &Rc<StreamResponse>) {
        let event = StreamEvent::Received(Rc::clone(response));
        let received = self.emit_stream_event(id, node, event);
        let now = self.now;
        let stream = self.clients.streams.get_mut(&id);
        if stream.is_some_and(|stream| stream.on_response(now, received, response)) {
            self.end_stream(id, None);
        } else {
            self.schedule_stream_timer(id);
        }
    }

    /// Handles the response to a keep-alive request, which the member treats as a request of
    /// its own.
    #[cold]
    pub(crate) fn on_keepalive_response(&mut self, id: RequestId, result: Result<Response, Error>) {
        match result {
            Ok(Response::LeaseKeepAlive(response)) => {
                self.on_stream_response(id, Ok(StreamResponse::LeaseKeepAlive(response)));
            }
            Ok(_) => {}
            Err(error) => self.on_stream_response(id, Err(error)),
        }
    }

    /// Breaks the connection of a stream. A simulated client will connect again.
    fn interrupt_stream(&mut self, id: RequestId, error: Error, is_node_reachable: bool) {
        let Some(stream) = self.clients.streams.get(&id) else {
            return;
        };
        if stream.caller.is_external {
            self.end_stream(id, Some(error));
            return;
        }
        let node = stream.node;
        let broke = self.emit_stream_event(id, node, StreamEvent::Broke(error));
        let now = self.now;
        if let Some(broken) = self.clients.streams.get_mut(&id) {
            broken.on_disconnect(now, broke, is_node_reachable);
        }
        self.schedule_stream_timer(id);
    }

    /// Closes a stream for good.
    fn end_stream(&mut self, id: RequestId, error: Option<Error>) {
        if let Some(stream) = self.clients.streams.get(&id) {
            self.emit_stream_event(id, stream.node, StreamEvent::Closed(error));
            self.clients.streams.remove(&id);
        }
    }

    fn schedule_stream_timer(&mut self, id: RequestId) {
        let Some(stream) = self.clients.streams.get_mut(&id) else {
            return;
        };
        // A client that was paused is late.
        let at = stream.next_timer_at().map(|at| at.max(self.now));
        if let Some(at) = at
            && stream.timer_at != Some(at)
            && stream.backlog.is_none()
        {
            stream.timer_at = Some(at);
            self.queue
                .push(at, ScheduledEvent::Client(ClientTimer::Stream(id)));
        }
    }
}
