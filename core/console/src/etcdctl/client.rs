//! The client of an etcdctl command: it sends requests, opens streams, reads input and prints.

use std::collections::VecDeque;
use std::fmt::Display;
use std::ops::ControlFlow::{self, Break, Continue};
use std::rc::Rc;
use std::task::Poll;

use crate::context::{CommandContext, Process};
use crate::failed_endpoints::FailedEndpoints;
use crate::lab::unhealthy_reason;
use crate::machines::{note, presented};
use glassraft_base::etcd_api::{
    AuthenticateRequest, Code, Error, Request, RequestResult, Response, StreamRequest,
    StreamResponse,
};
use glassraft_base::stdio::{CommandOutput, Failure, OutputLine, StdStream, lines};
use glassraft_base::{Change, MAX_TIME_US, Micros, NodeId, RequestId, invariant};
use glassraft_run::{NodeState, Run};
use glassraft_world::{Action, ActionError, ProgramAction};

use super::exit::ERROR;
use super::leader_monitor::{LeaderMonitor, refuses_stream};
use super::options::{ClientOptions, Endpoint};
use super::print::{Printer, ResponseText};
use super::stdin::Stdin;

/// An event that a program has waited for.
#[derive(Debug)]
pub(crate) enum ClientEvent {
    Started,
    /// A request has ended.
    Response(RequestResult, SentTo),
    /// The login of [`Client::connect_and_send`] has failed, so its request was not sent.
    LoginFailed(Error, SentTo),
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

/// Where a request may go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Route {
    /// Any endpoint may answer.
    Balanced,
    /// The request is about one node.
    Direct,
    /// The request is about one node, at which the user has yet to log in.
    AfterLogin,
}

/// A request without a response.
#[derive(Debug)]
struct OpenRequest {
    id: RequestId,
    sent: SentTo,
    request: Request,
    route: Route,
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
    /// The node at which the latest call began that any endpoint may answer.
    chosen_node: Option<NodeId>,
    /// Whether such a call has failed in a way that another endpoint might have avoided.
    was_unavailable: bool,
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
            chosen_node: None,
            was_unavailable: false,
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
        let event = self.poll(context)?;
        if let ClientEvent::StreamClosed(_, Some(error)) = &event {
            self.was_unavailable |= is_unavailable(error);
        }
        Some(event)
    }

    fn poll(&mut self, context: &mut CommandContext<'_>) -> Option<ClientEvent> {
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
        let had_to_log_in = open.route == Route::AfterLogin;
        if let Some(next) = self.next_attempt(&mut open, &result, run.now())
            && let Ok(Some(id)) = self.start_call(run, next, open.route)
        {
            open.id = id;
            self.requests.push(open);
            // A request after the first login may be answered at once. A refused token waits for the next poll, so it cannot spin.
            return if had_to_log_in {
                self.poll_requests(run)
            } else {
                None
            };
        }
        if let Err(error) = &*result
            && open.route == Route::Balanced
        {
            self.was_unavailable |= is_unavailable(error);
        }
        Some(match &*result {
            Err(error) if open.route == Route::AfterLogin => {
                ClientEvent::LoginFailed(error.clone(), open.sent)
            }
            _ => ClientEvent::Response(result, open.sent),
        })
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
        if open.route == Route::AfterLogin {
            open.route = Route::Direct;
            open.sent.at = now;
        }
        open.renews_token = !open.renews_token;
        let request = if open.renews_token {
            Request::Authenticate(account.login.clone())
        } else {
            open.request.clone()
        };
        let waited_us = now - open.sent.at;
        Some(Action::Request {
            node: open.sent.node,
            request,
            timeout_us: self.options.timeout_us.saturating_sub(waited_us),
        })
    }

    /// Sends a request or opens a stream, as the user who has logged in. The world moves a balanced call among the endpoints.
    fn start_call(
        &self,
        run: &mut Run,
        call: Action,
        route: Route,
    ) -> Result<Option<RequestId>, ActionError> {
        let login = match (&call, &self.account) {
            (Action::OpenStream { .. }, Some(account)) => Some(account.login.clone()),
            _ => None,
        };
        let call = self.as_user(call);
        if route == Route::Balanced
            && run.setup().behaviour.has(Change::EndpointFailover)
            && let Some(dial) = self.options.dial(login)
        {
            // The endpoints apply to the next call in the run. If this call were refused, another client's call would get them.
            run.check(&call)?;
            run.act(Action::Dial(dial.clone()))?;
        }
        run.act(call)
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
                self.monitor.take_if(|monitor| monitor.stream == number);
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
        let number = self.monitor.as_ref()?.stream;
        let stream = self.streams[number]?;
        let node = run.frame().streams.get(&stream)?.node;
        self.monitor.take_if(|it| it.has_expired(run, node))?;
        self.streams[number] = None;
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

    /// Tells later commands if the chosen endpoint has failed this one, or has not answered before the command was ended.
    fn record_failure(&self, failed: &mut FailedEndpoints) {
        let mut requests = self.requests.iter();
        let is_unanswered = requests.any(|open| open.route == Route::Balanced);
        if let Some(node) = self.chosen_node
            && self.options.nodes().len() > 1
            && (self.was_unavailable || is_unanswered)
        {
            failed.record(node);
        }
    }

    /// Cancels the pending requests, and closes the streams and the nested command.
    pub(crate) fn close(&mut self, context: &mut CommandContext<'_>) {
        self.record_failure(context.failed_endpoints);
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
        let output = CommandOutput::failure(format!("Error: {error}"), exit);
        self.exit_with(output.reporting(Failure::Request))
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

    /// Sends a request to any endpoint that is ready.
    pub(crate) fn send(&mut self, request: Request) -> ControlFlow<i32> {
        let node = self.choose_node();
        self.send_by(Route::Balanced, node, request)?;
        Continue(())
    }

    /// Sends a request to one node. Returns its number.
    pub(crate) fn send_to(&mut self, node: NodeId, request: Request) -> ControlFlow<i32, usize> {
        self.send_by(Route::Direct, node, request)
    }

    /// Like [`Self::send_to`], but logs in at that node first, because etcdctl makes a new client for it (`mustClient`).
    pub(crate) fn connect_and_send(
        &mut self,
        node: NodeId,
        request: Request,
    ) -> ControlFlow<i32, usize> {
        let behaviour = self.context.run.setup().behaviour;
        if self.state.account.is_some() && behaviour.has(Change::LoginAtEachEndpoint) {
            self.send_by(Route::AfterLogin, node, request)
        } else {
            self.send_to(node, request)
        }
    }

    fn send_by(&mut self, route: Route, node: NodeId, request: Request) -> ControlFlow<i32, usize> {
        let number = self.state.sent_requests;
        let at = self.now();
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
        let renews_token = route == Route::AfterLogin;
        let first = match &self.state.account {
            Some(account) if renews_token => Request::Authenticate(account.login.clone()),
            _ => request.clone(),
        };
        let call = Action::Request {
            node,
            request: first,
            timeout_us: self.state.options.timeout_us,
        };
        let id = self.start_call(call, route)?;
        let open = id.map(|id| OpenRequest {
            id,
            sent,
            request,
            route,
            renews_token,
        });
        self.state.requests.extend(open);
        Continue(number)
    }

    /// Opens a stream at any endpoint that is ready. Returns its number.
    pub(crate) fn open_stream(&mut self, request: StreamRequest) -> ControlFlow<i32, usize> {
        let node = self.choose_node();
        let stream = self.start_call(Action::OpenStream { node, request }, Route::Balanced)?;
        self.state.streams.push(stream);
        Continue(self.state.streams.len() - 1)
    }

    /// Opens a stream that ends if its member has no leader (`WithRequireLeader`).
    pub(crate) fn open_stream_with_leader(
        &mut self,
        request: StreamRequest,
    ) -> ControlFlow<i32, usize> {
        let node = self.choose_node();
        let stream = self.state.streams.len();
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

    /// Chooses the node for a call that any endpoint may answer.
    fn choose_node(&mut self) -> NodeId {
        let node = self.connected_node();
        self.state.chosen_node = Some(node);
        node
    }

    /// The node at which the client begins its next call: that of its open stream, or else its first endpoint that is up. The world
    /// goes on to the other endpoints if this one cannot serve the call.
    pub(crate) fn connected_node(&self) -> NodeId {
        let frame = self.context.run.frame();
        let fails_over = self
            .context
            .run
            .setup()
            .behaviour
            .has(Change::EndpointFailover);
        let mut streams = self.state.streams.iter().flatten();
        if fails_over && let Some(stream) = streams.find_map(|id| frame.streams.get(id)) {
            return stream.node;
        }
        let is_up = |node: &NodeId| match frame.node(*node) {
            Some(known) if fails_over => {
                matches!(known.state, NodeState::Up(_)) && !known.is_starting
            }
            Some(known) => known.role().is_some(),
            None => false,
        };
        let mut nodes = self.state.options.nodes().iter().copied();
        let up = nodes.clone().find(is_up);
        up.or_else(|| nodes.next()).unwrap_or(self.context.node)
    }

    /// Sends a request or opens a stream. Exits if that is impossible.
    fn start_call(&mut self, call: Action, route: Route) -> ControlFlow<i32, Option<RequestId>> {
        match self.state.start_call(self.context.run, call, route) {
            Ok(id) => Continue(id),
            Err(error) => self.fail(error, ERROR),
        }
    }
}

/// Whether an error says that the member could not serve the call, and not that the call itself was wrong.
fn is_unavailable(error: &Error) -> bool {
    matches!(error.code(), Code::Unavailable | Code::DeadlineExceeded)
}
