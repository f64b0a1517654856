//! The client of an etcdctl command: it sends requests, opens streams, reads input and prints.

use std::collections::VecDeque;
use std::fmt::Display;
use std::ops::ControlFlow::{self, Break, Continue};
use std::rc::Rc;
use std::task::Poll;

use crate::context::{CommandContext, Process};
use crate::lab::unhealthy_reason;
use crate::machines::{note, presented};
use glassraft_base::etcd_api::{
    AuthenticateRequest, Error, Request, RequestResult, Response, StreamRequest, StreamResponse,
    client_url,
};
use glassraft_base::stdio::{CommandOutput, OutputLine, StdStream, lines};
use glassraft_base::{Change, MAX_TIME_US, Micros, NodeId, RequestId, invariant};
use glassraft_run::Run;
use glassraft_world::{Action, ProgramAction};

use super::exit::ERROR;
use super::leader_monitor::{LeaderMonitor, refuses_stream};
use super::print::{Printer, ResponseText};
use super::stdin::Stdin;

/// The address of a node, as it was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Endpoint {
    pub(crate) text: String,
    pub(crate) node: NodeId,
}

impl Endpoint {
    /// The address of a node without a scheme.
    pub(crate) fn of_node(node: NodeId) -> Self {
        let url = client_url(node.number().into());
        let text = url.trim_start_matches("http://").to_owned();
        Self { text, node }
    }
}

/// The global flags of a line.
#[derive(Debug)]
pub(crate) struct ClientOptions {
    /// The endpoints that the client may connect to. There is at least one.
    pub(crate) endpoints: Vec<Endpoint>,
    /// The timeout of each request.
    pub(crate) timeout_us: Micros,
    pub(crate) printer: Printer,
}

impl ClientOptions {
    /// The options for a program that sends no requests.
    pub(crate) fn local(node: NodeId) -> Self {
        Self {
            endpoints: vec![Endpoint::of_node(node)],
            timeout_us: 0,
            printer: Printer::default(),
        }
    }
}

/// An event that a program has waited for.
#[derive(Debug)]
pub(crate) enum ClientEvent {
    Started,
    /// A request has ended.
    Response(RequestResult, SentTo),
    /// A response on a stream. Streams are numbered from 0 as they are opened.
    StreamResponse(usize, Rc<StreamResponse>),
    /// The server has closed a stream.
    StreamClosed(usize, Option<Error>),
    /// A line of standard input; `None` at its end.
    InputLine(Option<String>),
    /// The nested command has ended with this status.
    CommandExited(i32),
    TimerExpired,
    /// SIGINT or SIGTERM. Only programs that need cleanup get it.
    Interrupted,
}

/// Where and when a request was sent.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SentTo {
    /// The requests of a client are numbered from 0.
    pub(crate) number: usize,
    pub(crate) node: NodeId,
    pub(crate) at: Micros,
}

/// A request without a response.
#[derive(Debug)]
struct OpenRequest {
    id: RequestId,
    sent: SentTo,
    request: Request,
    /// Whether the client gets a new token first. Then `id` is that of the login.
    renews_token: bool,
}

/// The user who has logged in.
#[derive(Debug)]
struct Account {
    /// The user's token; `None` while authentication is disabled.
    token: Option<String>,
    login: AuthenticateRequest,
}

/// The state of a client between two polls.
#[derive(Debug)]
pub(crate) struct ClientState {
    options: ClientOptions,
    pub(crate) stdin: Stdin,
    account: Option<Account>,
    /// Events that precede all others.
    pub(crate) pending: VecDeque<ClientEvent>,
    requests: Vec<OpenRequest>,
    sent_requests: usize,
    /// The streams by their numbers; `None` once closed.
    streams: Vec<Option<RequestId>>,
    stream_events: VecDeque<ClientEvent>,
    pub(super) monitor: Option<LeaderMonitor>,
    /// The command that `lock` and `watch` run.
    pub(crate) nested: Option<Box<dyn Process>>,
    /// Whether the program waits for a line of standard input.
    pub(crate) reads_line: bool,
    pub(crate) timer: Option<Micros>,
    pub(crate) printed: Vec<OutputLine>,
}

impl ClientState {
    pub(crate) fn new(options: ClientOptions, stdin: Stdin) -> Self {
        invariant!(!options.endpoints.is_empty());
        Self {
            options,
            stdin,
            account: None,
            pending: VecDeque::from([ClientEvent::Started]),
            requests: Vec::new(),
            sent_requests: 0,
            streams: Vec::new(),
            stream_events: VecDeque::new(),
            monitor: None,
            nested: None,
            reads_line: false,
            timer: None,
            printed: Vec::new(),
        }
    }

    pub(crate) fn has_open_requests(&self) -> bool {
        !self.requests.is_empty()
    }

    /// The next event for the program. `None` if it has to wait.
    pub(crate) fn next_event(&mut self, context: &mut CommandContext<'_>) -> Option<ClientEvent> {
        let pending = self.pending.pop_front();
        pending
            .or_else(|| self.poll_command(context))
            .or_else(|| self.poll_requests(context.run))
            .or_else(|| self.poll_streams(context.run))
            .or_else(|| self.poll_monitor(context.run))
            .or_else(|| self.poll_stdin())
            .or_else(|| {
                self.timer.take_if(|at| *at <= context.run.now())?;
                Some(ClientEvent::TimerExpired)
            })
    }

    fn poll_command(&mut self, context: &mut CommandContext<'_>) -> Option<ClientEvent> {
        let mut inner = context.with_input(context.input);
        inner.depth += 1;
        let output = self.nested.as_mut()?.poll(&mut inner, &mut self.printed)?;
        self.nested = None;
        self.printed.extend(output.lines);
        Some(ClientEvent::CommandExited(output.exit))
    }

    fn poll_requests(&mut self, run: &mut Run) -> Option<ClientEvent> {
        let mut requests = self.requests.iter().enumerate();
        let (index, result) =
            requests.find_map(|(index, open)| Some((index, run.take_result(open.id)?)))?;
        let mut open = self.requests.remove(index);
        if let Some(next) = self.next_attempt(&mut open, &result, run.now())
            && let Ok(Some(id)) = run.act(next)
        {
            open.id = id;
            self.requests.push(open);
            return None;
        }
        Some(ClientEvent::Response(result, open.sent))
    }

    /// What the client sends if a node does not accept its token any more: it logs in again, and repeats the request
    /// (`client/v3/retry_interceptor.go`, `shouldRefreshToken`).
    fn next_attempt(
        &mut self,
        open: &mut OpenRequest,
        result: &RequestResult,
        now: Micros,
    ) -> Option<Action> {
        let account = self.account.as_mut()?;
        match &**result {
            Ok(Response::Authenticate(response)) if open.renews_token => {
                account.token = Some(response.token.clone());
            }
            Err(Error::AuthNotEnabled) if open.renews_token => account.token = None,
            Err(Error::InvalidAuthToken | Error::AuthOldRevision | Error::UserEmpty)
                if !open.renews_token => {}
            _ => return None,
        }
        open.renews_token = !open.renews_token;
        let request = if open.renews_token {
            Request::Authenticate(account.login.clone())
        } else {
            open.request.clone()
        };
        let waited_us = now - open.sent.at;
        Some(self.as_user(Action::Request {
            node: open.sent.node,
            request,
            timeout_us: self.options.timeout_us.saturating_sub(waited_us),
        }))
    }

    /// An action of the user who has logged in.
    fn as_user(&self, action: Action) -> Action {
        let account = self.account.as_ref();
        match account.and_then(|account| account.token.clone()) {
            Some(token) => Action::WithToken {
                token,
                action: Box::new(action),
            },
            None => action,
        }
    }

    fn poll_streams(&mut self, run: &mut Run) -> Option<ClientEvent> {
        if let Some(event) = self.stream_events.pop_front() {
            return Some(event);
        }
        let mut dropped = 0;
        for (number, stream) in self.streams.iter_mut().enumerate() {
            let Some(update) = stream.and_then(|id| run.take_stream_update(id)) else {
                continue;
            };
            dropped += update.dropped;
            let responses = update.responses.into_iter();
            self.stream_events
                .extend(responses.map(|response| ClientEvent::StreamResponse(number, response)));
            if let Some(ended) = update.ended {
                *stream = None;
                let closed = ClientEvent::StreamClosed(number, ended.err());
                self.stream_events.push_back(closed);
            }
        }
        if dropped > 0 {
            let text =
                format!("{dropped} responses were dropped here because too many were queued");
            self.printed.extend(lines(StdStream::Stderr, &text));
        }
        self.stream_events.pop_front()
    }

    fn poll_monitor(&mut self, run: &mut Run) -> Option<ClientEvent> {
        let number = self.monitor.take_if(|it| it.has_expired(run))?.stream;
        let stream = self.streams[number].take()?;
        let _already_closed = run.act(Action::CloseStream { stream });
        Some(ClientEvent::StreamClosed(number, Some(Error::NoLeader)))
    }

    fn poll_stdin(&mut self) -> Option<ClientEvent> {
        if !self.reads_line {
            return None;
        }
        let Poll::Ready(line) = self.stdin.poll_line() else {
            return None;
        };
        self.reads_line = false;
        Some(ClientEvent::InputLine(line))
    }

    /// Pauses the streams and the nested command, or lets them continue.
    pub(crate) fn pause(&mut self, context: &mut CommandContext<'_>, pause: bool) {
        for stream in self.streams.iter().flatten() {
            let action = Action::Program {
                program: *stream,
                input: ProgramAction::pause(pause),
            };
            let _already_closed = context.run.act(action);
        }
        if let Some(nested) = &mut self.nested {
            nested.pause(context, pause);
        }
    }

    /// Cancels the pending requests, and closes the streams and the nested command.
    pub(crate) fn close(&mut self, context: &mut CommandContext<'_>) {
        let behaviour = context.run.recording().setup.behaviour;
        if behaviour.has(Change::CancelledRequests) {
            for open in self.requests.drain(..) {
                let _already_ended = context.run.act(Action::CancelRequest { request: open.id });
                let _unread = context.run.take_result(open.id);
            }
        }
        for stream in self.streams.drain(..).flatten() {
            let _already_closed = context.run.act(Action::CloseStream { stream });
        }
        if let Some(mut nested) = self.nested.take() {
            nested.close(context);
        }
    }
}

/// A client while its program handles an event. A method that can end the program returns the
/// exit status as [`Break`].
pub(crate) struct Client<'a> {
    pub(crate) state: &'a mut ClientState,
    pub(crate) context: CommandContext<'a>,
}

impl Client<'_> {
    pub(crate) fn now(&self) -> Micros {
        self.context.run.now()
    }

    pub(crate) fn printer(&self) -> Printer {
        self.state.options.printer
    }

    pub(crate) fn endpoints(&self) -> &[Endpoint] {
        &self.state.options.endpoints
    }

    /// The texts of the endpoints, separated by blanks.
    pub(crate) fn endpoint_list(&self) -> String {
        let endpoints = self.endpoints().iter();
        let texts: Vec<&str> = endpoints.map(|endpoint| endpoint.text.as_str()).collect();
        texts.join(" ")
    }

    pub(crate) fn print(&mut self, text: &str) {
        self.state.printed.extend(lines(StdStream::Stdout, text));
    }

    pub(crate) fn print_error(&mut self, text: &str) {
        self.state.printed.extend(lines(StdStream::Stderr, text));
    }

    /// Prints an error and exits.
    pub(crate) fn fail<T>(&mut self, error: impl Display, exit: i32) -> ControlFlow<i32, T> {
        self.print_error(&format!("Error: {error}"));
        Break(exit)
    }

    /// Prints an output and exits with its status.
    pub(crate) fn exit_with<T>(&mut self, output: CommandOutput) -> ControlFlow<i32, T> {
        self.state.printed.extend(output.lines);
        Break(output.exit)
    }

    /// The response of a request. Prints the error and exits if the request failed.
    pub(crate) fn response<'r>(
        &mut self,
        result: &'r RequestResult,
    ) -> ControlFlow<i32, &'r Response> {
        match &**result {
            Ok(response) => Continue(response),
            Err(error) => self.fail_request(error, ERROR),
        }
    }

    /// Prints the error of a request and exits. etcd gives no reason for calling a cluster unhealthy, so a note does.
    pub(crate) fn fail_request<T>(&mut self, error: &Error, exit: i32) -> ControlFlow<i32, T> {
        let ended = self.fail(error, exit);
        if *error == Error::Unhealthy {
            let reason = unhealthy_reason(self.context.run, self.connected_node());
            self.state.printed.push(note(format!("etcd changes its members only while enough of them are connected, which takes `sleep 5' after a start. {reason}")));
        }
        ended
    }

    pub(crate) fn print_response(
        &mut self,
        response: &Response,
        text: &ResponseText,
    ) -> ControlFlow<i32> {
        let shown = presented(self.context.run, response);
        self.print_result(self.printer().response(&shown, text))
    }

    /// Prints a formatted text. Exits if the output format does not support it.
    pub(crate) fn print_result(
        &mut self,
        formatted: Result<String, CommandOutput>,
    ) -> ControlFlow<i32> {
        match formatted {
            Ok(text) => {
                self.print(&text);
                Continue(())
            }
            Err(output) => self.exit_with(output),
        }
    }

    /// Waits for a line of standard input.
    pub(crate) fn read_line(&mut self) -> ControlFlow<i32> {
        self.state.reads_line = true;
        Continue(())
    }

    pub(crate) fn wait_until(&mut self, at: Micros) -> ControlFlow<i32> {
        self.state.timer = Some(at);
        Continue(())
    }

    /// Runs another command of the console.
    pub(crate) fn run_command(&mut self, words: &[String]) -> ControlFlow<i32> {
        let start = self.context.start_nested;
        self.state.nested = Some(start(&mut self.context, words));
        Continue(())
    }

    /// Sends the token, if there is one, with all further requests. The login gets another when a node refuses it.
    pub(crate) fn log_in(&mut self, token: Option<String>, login: AuthenticateRequest) {
        self.state.account = Some(Account { token, login });
    }

    /// Lets requests take as long as the server needs, where etcdctl sets no timeout. The limit
    /// of the lab is a day.
    pub(crate) fn disable_timeout(&mut self) {
        self.state.options.timeout_us = MAX_TIME_US;
    }

    pub(crate) fn open_requests(&self) -> usize {
        self.state.requests.len()
    }

    /// Sends a request to the first endpoint that is up.
    pub(crate) fn send(&mut self, request: Request) -> ControlFlow<i32> {
        self.send_to(self.connected_node(), request)?;
        Continue(())
    }

    /// Sends a request to a node. Returns its number.
    pub(crate) fn send_to(&mut self, node: NodeId, request: Request) -> ControlFlow<i32, usize> {
        let (number, at) = (self.state.sent_requests, self.now());
        self.state.sent_requests += 1;
        let sent = SentTo { number, node, at };
        // The client itself refuses a request that is too large. A member that has never started has no node yet.
        let exists = self
            .context
            .run
            .frame()
            .node(node)
            .ok_or(Error::DeadlineExceeded);
        if let Err(error) = request.check_client_size().and(exists) {
            let refused = ClientEvent::Response(Rc::new(Err(error)), sent);
            self.state.pending.push_back(refused);
            return Continue(number);
        }
        let id = self.act(Action::Request {
            node,
            request: request.clone(),
            timeout_us: self.state.options.timeout_us,
        })?;
        let open = id.map(|id| OpenRequest {
            id,
            sent,
            request,
            renews_token: false,
        });
        self.state.requests.extend(open);
        Continue(number)
    }

    /// Opens a stream at the first endpoint that is up. Returns its number.
    pub(crate) fn open_stream(&mut self, request: StreamRequest) -> ControlFlow<i32, usize> {
        let node = self.connected_node();
        let stream = self.act(Action::OpenStream { node, request })?;
        self.state.streams.push(stream);
        Continue(self.state.streams.len() - 1)
    }

    /// Opens a stream that ends if its member has no leader (`WithRequireLeader`).
    pub(crate) fn open_stream_with_leader(
        &mut self,
        request: StreamRequest,
    ) -> ControlFlow<i32, usize> {
        let (node, stream) = (self.connected_node(), self.state.streams.len());
        if self
            .context
            .run
            .setup()
            .behaviour
            .has(Change::LeaderlessCalls)
        {
            if refuses_stream(self.context.run, node) {
                self.state.streams.push(None);
                self.state
                    .pending
                    .push_back(ClientEvent::StreamClosed(stream, Some(Error::NoLeader)));
                return Continue(stream);
            }
            self.state.monitor = Some(LeaderMonitor {
                stream,
                node,
                deadline: None,
            });
        }
        self.open_stream(request)
    }

    pub(crate) fn send_on_stream(&mut self, number: usize, request: StreamRequest) {
        if let Some(stream) = self.state.streams.get(number).copied().flatten() {
            let action = Action::SendOnStream { stream, request };
            let _reported_as_closed = self.context.run.act(action);
        }
    }

    pub(crate) fn close_stream(&mut self, number: usize) {
        self.state.stream_events.retain(|event| {
            !matches!(event, ClientEvent::StreamResponse(of, _) | ClientEvent::StreamClosed(of, _)
                if *of == number)
        });
        let stream = self.state.streams.get_mut(number).and_then(Option::take);
        if let Some(stream) = stream {
            let _already_closed = self.context.run.act(Action::CloseStream { stream });
        }
    }

    /// The first endpoint that is up, or else the first of all.
    pub(crate) fn connected_node(&self) -> NodeId {
        let frame = self.context.run.frame();
        let is_up = |node: &NodeId| {
            frame
                .node(*node)
                .is_some_and(|known| known.role().is_some())
        };
        let mut nodes = self.endpoints().iter().map(|endpoint| endpoint.node);
        let up = nodes.clone().find(is_up);
        up.or_else(|| nodes.next()).unwrap_or(self.context.node)
    }

    /// Applies an action as the user who has logged in. Exits if it is impossible.
    fn act(&mut self, action: Action) -> ControlFlow<i32, Option<RequestId>> {
        let action = self.state.as_user(action);
        match self.context.run.act(action) {
            Ok(id) => Continue(id),
            Err(error) => self.fail(error, ERROR),
        }
    }
}
