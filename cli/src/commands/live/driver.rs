//! The thread that owns the run, and lets it follow the real time.

use std::collections::HashMap;
use std::sync::mpsc::{self as thread_mpsc, RecvTimeoutError};
use std::time::{Duration, Instant};

use glassraft_base::etcd_api::{Code, Error, Request, Response, StreamRequest, StreamResponse};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_console::{Console, EntryId, MAX_WAITING, prompt_node, text_commands};
use glassraft_run::soak::FaultPlan;
use glassraft_run::{NodeFrame, NodeState, RecordedAction, Run};
use glassraft_share::limits::MAX_AT_US;
use glassraft_share::{PackedLog, run_log};
use glassraft_world::{Action, ActionError, EventId, EventKind, NodeEvent, StreamEvent};
use tokio::sync::{mpsc, oneshot, watch};

use super::client_tokens::ClientTokens;
use super::console_lines::{LineResult, Lines};
use super::feed::Publisher;
use super::metrics::{Metrics, Observer};
use super::record::Resumed;
use crate::programs::{Heard, Programs};

/// The longest pause of the thread, so that the app knows the time.
const MAX_PAUSE_US: Micros = 50_000;

/// How many responses wait for a client that does not read them. Then its stream ends. One change can give
/// a response for each of 1 000 watchers.
pub(super) const MAX_WAITING_RESPONSES: usize = 16_384;

/// How many commands wait for the thread. Then their callers wait, too.
pub(super) const MAX_WAITING_COMMANDS: usize = 10_000;

/// How many commands the thread executes before it lets time pass.
const MAX_COMMANDS_AT_ONCE: usize = 256;

/// The number of actions at which the user is warned that a run has a limit.
const MANY_ACTIONS: usize = 900_000;

const HOUR_US: Micros = 3_600_000_000;

/// Why a call failed: an error of etcd, or a limit of this process.
#[derive(Clone, Debug)]
pub(super) struct Refusal {
    pub(super) code: Code,
    pub(super) message: String,
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        Self {
            code: error.code(),
            message: error.message(),
        }
    }
}

impl From<ActionError> for Refusal {
    fn from(error: ActionError) -> Self {
        Self {
            code: Code::ResourceExhausted,
            message: format!("glassraft: {error}"),
        }
    }
}

impl Refusal {
    fn too_slow() -> Self {
        Self {
            code: Code::ResourceExhausted,
            message: format!(
                "glassraft: the client has left {MAX_WAITING_RESPONSES} responses on this stream unread"
            ),
        }
    }

    pub(super) fn stopped() -> Self {
        Error::Stopped.into()
    }
}

/// What is known of the client of a call.
#[derive(Clone, Debug)]
pub(super) struct Caller {
    pub(super) node: NodeId,
    pub(super) token: Option<String>,
    pub(super) requires_leader: bool,
}

impl Caller {
    fn action(self, action: Action, tokens: &ClientTokens) -> Action {
        let action = match self.token {
            Some(token) => Action::WithToken {
                token: tokens.of_run(&token),
                action: Box::new(action),
            },
            None => action,
        };
        Action::External {
            action: Box::new(action),
            requires_leader: self.requires_leader,
        }
    }
}

pub(super) type Responses = mpsc::Sender<Result<StreamResponse, Refusal>>;

/// An input of the thread.
pub(super) enum Command {
    Request {
        ticket: u64,
        caller: Caller,
        request: Box<Request>,
        timeout_us: Micros,
        reply: oneshot::Sender<Result<Response, Refusal>>,
    },
    OpenStream {
        ticket: u64,
        caller: Caller,
        request: StreamRequest,
        responses: Responses,
    },
    SendOnStream {
        ticket: u64,
        request: StreamRequest,
    },
    GiveUp {
        ticket: u64,
    },
    Line {
        ticket: u64,
        node: Option<NodeId>,
        line: String,
        /// Where the result goes, or `None` if the caller does not wait for it.
        reply: Option<oneshot::Sender<LineResult>>,
    },
    StopLine(EntryId),
    Act {
        actions: Vec<Action>,
        reply: oneshot::Sender<Result<(), ActionError>>,
    },
    Log(oneshot::Sender<PackedLog>),
    Test(oneshot::Sender<Option<FaultPlan>>),
    Query(Box<dyn FnOnce(&Run) + Send>),
    /// What the process of a program has done.
    Program(Heard),
}

pub(super) fn micros(duration: Duration) -> Micros {
    Micros::try_from(duration.as_micros()).unwrap_or(Micros::MAX)
}

/// What a ticket stands for.
enum Open {
    Request(RequestId, oneshot::Sender<Result<Response, Refusal>>),
    Stream(RequestId, Responses),
    Lines(Lines),
}

/// The process of a node, with the number of its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Process {
    Running(u64),
    /// The node accepts connections, but sends no responses.
    Paused(u64),
    /// The node runs, but accepts no connections until a leader knows it.
    Starting,
    Down,
}

impl Process {
    fn new(node: &NodeFrame, start: u64) -> Self {
        match node.state {
            NodeState::Up(_) | NodeState::Paused(_) if node.is_starting => Self::Starting,
            NodeState::Up(_) => Self::Running(start),
            NodeState::Paused(_) => Self::Paused(start),
            NodeState::Down | NodeState::Removed => Self::Down,
        }
    }

    /// The number of the process's start, if the node accepts connections.
    pub(super) fn start(self) -> Option<u64> {
        match self {
            Self::Running(start) | Self::Paused(start) => Some(start),
            Self::Starting | Self::Down => None,
        }
    }
}

/// The state of the thread.
pub(super) struct Driver {
    run: Run,
    console: Console,
    publisher: Publisher,
    limits: run_log::Checker,
    client_tokens: ClientTokens,
    commands: thread_mpsc::Receiver<Command>,
    processes: watch::Sender<Vec<Process>>,
    /// How often each node has started.
    starts: HashMap<NodeId, u64>,
    observer: Observer,
    programs: Option<Programs>,
    started: Instant,
    /// The time of the run when the thread started.
    started_us: Micros,
    has_warned: bool,
    /// The number of events whose results were passed on.
    delivered: u64,
    open: HashMap<u64, Open>,
    /// The tickets of requests and streams.
    tickets: HashMap<RequestId, u64>,
    /// The callers whose commands have all ended. Their replies wait until `processes` has told the nodes' listeners of any crash
    /// or restart that the commands caused.
    ended_lines: Vec<Lines>,
}

impl Driver {
    pub(super) fn new(
        resumed: Resumed,
        publisher: Publisher,
        commands: thread_mpsc::Receiver<Command>,
        processes: watch::Sender<Vec<Process>>,
        metrics: Metrics,
        mut programs: Option<Programs>,
    ) -> Self {
        let Resumed {
            mut run,
            console,
            limits,
        } = resumed;
        // The run may have had a leader before this thread began.
        let mut observer = Observer::new(metrics);
        for (_, event) in run.trace().since(EventId(0)) {
            observer.observe(&run, event);
            if let Some(programs) = &mut programs {
                programs.observe(event);
            }
        }
        observer.measure(&mut run);
        Self {
            limits,
            client_tokens: ClientTokens::default(),
            publisher,
            processes,
            starts: HashMap::new(),
            observer,
            programs,
            has_warned: false,
            started: Instant::now(),
            started_us: run.now(),
            delivered: run.trace().len(),
            run,
            console,
            commands,
            open: HashMap::new(),
            tickets: HashMap::new(),
            ended_lines: Vec::new(),
        }
    }

    /// Runs until all handles of the cluster are gone.
    pub(super) fn drive(mut self) {
        loop {
            self.advance();
            let command = match self.commands.recv_timeout(self.pause()) {
                Ok(command) => command,
                Err(RecvTimeoutError::Timeout) => continue,
                Err(RecvTimeoutError::Disconnected) => return,
            };
            self.advance();
            self.execute(command);
            for _ in 1..MAX_COMMANDS_AT_ONCE {
                match self.commands.try_recv() {
                    Ok(next) => self.execute(next),
                    Err(_) => break,
                }
            }
        }
    }

    fn now_us(&self) -> Micros {
        self.started_us + micros(self.started.elapsed())
    }

    /// The time until the run has something to do.
    fn pause(&self) -> Duration {
        let now = self.now_us();
        let next = self
            .run
            .next_at()
            .into_iter()
            .chain(self.console.next_deadline())
            .min()
            .unwrap_or(Micros::MAX)
            .min(now + MAX_PAUSE_US);
        Duration::from_micros(next.saturating_sub(now))
    }

    /// Advances the run to the present time.
    fn advance(&mut self) {
        self.publisher.add_actions(&mut self.run);
        let now = self.now_us();
        while self.run.now() < now {
            self.console.advance_to(&mut self.run, now, || true);
            self.deliver();
        }
        self.end_lines();
        self.deliver();
        if let Some(programs) = &mut self.programs {
            for action in programs.judge(self.console.observer(), &self.run) {
                let _at_limit = self.act(action);
            }
            self.deliver();
        }
        self.warn_of_limit();
        self.publisher.publish(&mut self.run, &self.console);
        let nodes = self.run.frame().nodes.iter();
        let processes: Vec<Process> = nodes
            .map(|node| Process::new(node, self.starts.get(&node.node).copied().unwrap_or(0)))
            .collect();
        self.processes.send_if_modified(|known| {
            let is_changed = *known != processes;
            *known = processes;
            is_changed
        });
        for lines in self.ended_lines.drain(..) {
            let _caller_left = lines.reply.send(lines.result);
        }
    }

    fn warn_of_limit(&mut self) {
        let actions = self.run.action_count();
        let is_old = self.run.now() >= MAX_AT_US - HOUR_US;
        if (actions >= MANY_ACTIONS || is_old) && !self.has_warned {
            self.has_warned = true;
            eprintln!(
                "glassraft: the run has {actions} requests and faults, and will reject new ones at 1000000 or after \
                 a day. Restart the program to begin a new run, with a different file if you use --record."
            );
        }
    }

    /// Passes the results of new events on to the clients.
    fn deliver(&mut self) {
        let mut too_slow = Vec::new();
        for (event_id, event) in self.run.trace().since(EventId(self.delivered)) {
            self.delivered = event_id.0 + 1;
            self.observer.observe(&self.run, event);
            if let Some(programs) = &mut self.programs {
                programs.observe(event);
            }
            match &event.kind {
                EventKind::Responded { id, result, .. } => {
                    let ticket = self.tickets.remove(id);
                    let open = ticket.and_then(|ticket| self.open.remove(&ticket));
                    if let Some(Open::Request(_, reply)) = open {
                        let mut answer = (**result).clone().map_err(Refusal::from);
                        if let Ok(response) = &mut answer {
                            self.client_tokens.hand_out(response);
                        }
                        let _client_left = reply.send(answer);
                    }
                }
                EventKind::Node {
                    node,
                    event: NodeEvent::Started { .. },
                } => *self.starts.entry(*node).or_default() += 1,
                EventKind::Stream {
                    id,
                    event: StreamEvent::Received(response),
                    ..
                } => {
                    let ticket = self.tickets.get(id);
                    let open = ticket.and_then(|ticket| self.open.get(ticket));
                    if let Some(Open::Stream(_, responses)) = open {
                        let is_last = responses.capacity() == 1;
                        let response = if is_last {
                            Err(Refusal::too_slow())
                        } else {
                            Ok((**response).clone())
                        };
                        let _client_left = responses.try_send(response);
                        too_slow.extend(is_last.then(|| self.tickets[id]));
                    }
                }
                EventKind::Stream {
                    id,
                    event: StreamEvent::Closed(error),
                    ..
                } => {
                    let ticket = self.tickets.remove(id);
                    let open = ticket.and_then(|ticket| self.open.remove(&ticket));
                    if let (Some(Open::Stream(_, responses)), Some(error)) = (open, error) {
                        let _client_left = responses.try_send(Err(error.clone().into()));
                    }
                }
                _ => {}
            }
        }
        self.observer.measure(&mut self.run);
        for ticket in too_slow {
            self.give_up(ticket);
        }
    }

    /// Starts the next commands of callers, and replies to those whose commands have all ended.
    fn end_lines(&mut self) {
        loop {
            let console = &self.console;
            let ended: Vec<_> = self
                .open
                .extract_if(|_, open| match open {
                    // A job in the background does not need its caller.
                    Open::Lines(lines) => console
                        .entry(lines.running)
                        .is_none_or(|entry| entry.exit.is_some() || entry.job.is_some()),
                    Open::Request(..) | Open::Stream(..) => false,
                })
                .collect();
            if ended.is_empty() {
                return;
            }
            for (ticket, open) in ended {
                if let Open::Lines(mut lines) = open {
                    lines.add_output(&self.console);
                    self.start_next(ticket, lines);
                }
            }
        }
    }

    /// Starts the next command of a caller, or replies if there is none.
    fn start_next(&mut self, ticket: u64, mut lines: Lines) {
        let Some((named_node, line)) = lines.waiting.pop_front() else {
            return self.ended_lines.push(lines);
        };
        // Choose the default node for each line, because the previous line may have killed its own node.
        let node = named_node.unwrap_or_else(|| prompt_node(self.run.frame()));
        self.console.set_prompt_chosen(named_node.is_some());
        lines.running = self.console.submit(&mut self.run, node, &line);
        self.open.insert(ticket, Open::Lines(lines));
    }

    /// Runs the commands of a text one after the other.
    fn start_lines(
        &mut self,
        ticket: u64,
        node: Option<NodeId>,
        text: &str,
        reply: oneshot::Sender<LineResult>,
    ) {
        let commands = text_commands(self.run.setup().system, text);
        if commands.len() > MAX_WAITING {
            let _caller_left = reply.send(LineResult {
                output: format!("bash: at most {MAX_WAITING} commands can be sent at once\n"),
                exit: 1,
                has_failed: true,
            });
            return;
        }
        let waiting = commands
            .into_iter()
            .map(|command| (command.prompt_node().or(node), command.text));
        self.start_next(ticket, Lines::new(waiting.collect(), reply));
        self.end_lines();
    }

    fn execute(&mut self, command: Command) {
        match command {
            Command::Request {
                ticket,
                caller,
                request,
                timeout_us,
                reply,
            } => {
                let request = Action::Request {
                    node: caller.node,
                    request: *request,
                    timeout_us,
                };
                match self.act_for(caller, request) {
                    Ok(id) => self.add(ticket, id, Open::Request(id, reply)),
                    Err(refusal) => {
                        let _client_left = reply.send(Err(refusal));
                    }
                }
            }
            Command::OpenStream {
                ticket,
                caller,
                request,
                responses,
            } => {
                let open = Action::OpenStream {
                    node: caller.node,
                    request,
                };
                match self.act_for(caller, open) {
                    Ok(id) => self.add(ticket, id, Open::Stream(id, responses)),
                    Err(refusal) => {
                        let _client_left = responses.try_send(Err(refusal));
                    }
                }
            }
            Command::SendOnStream { ticket, request } => {
                if let Some(Open::Stream(stream, responses)) = self.open.get(&ticket) {
                    let stream = *stream;
                    let responses = responses.clone();
                    if let Err(error) = self.act(Action::SendOnStream { stream, request }) {
                        let _client_left = responses.try_send(Err(error.into()));
                        self.give_up(ticket);
                    }
                }
            }
            Command::GiveUp { ticket } => self.give_up(ticket),
            Command::Line {
                ticket,
                node,
                line,
                reply,
            } => {
                let frame = self.run.frame();
                let node = node.filter(|node| frame.node(*node).is_some());
                match reply {
                    Some(reply) => self.start_lines(ticket, node, &line, reply),
                    None => {
                        self.console.set_prompt_chosen(node.is_some());
                        let node = node.unwrap_or_else(|| prompt_node(frame));
                        self.console.submit_text(&mut self.run, node, &line);
                    }
                }
            }
            Command::StopLine(entry) => self.console.stop(&mut self.run, entry),
            Command::Act { actions, reply } => {
                let mut actions = actions.into_iter();
                let result = actions.try_for_each(|action| self.act(action).map(drop));
                let _caller_left = reply.send(result);
            }
            Command::Log(reply) => {
                self.publisher.add_actions(&mut self.run);
                let _caller_left = reply.send(self.publisher.log());
            }
            Command::Test(reply) => {
                let test = self.programs.as_ref().map(|all| all.test(self.run.now()));
                let _caller_left = reply.send(test);
            }
            Command::Query(query) => query(&self.run),
            Command::Program(heard) => self.hear_program(heard),
        }
        self.deliver();
    }

    /// Records what a program has printed, and the end of its process.
    fn hear_program(&mut self, heard: Heard) {
        let actions = self.programs.as_mut().map(|all| all.actions(heard));
        for action in actions.into_iter().flatten() {
            match self.act(action) {
                // The node may have crashed since then.
                Ok(_) | Err(ActionError::Down(_) | ActionError::AlreadyDown(_)) => {}
                Err(error) => {
                    // The record is full: what the programs do cannot be shown any more.
                    eprintln!("glassraft: stopping the programs: {error}");
                    if let Some(programs) = &mut self.programs {
                        programs.end();
                    }
                    return;
                }
            }
        }
    }

    /// Takes the action of a client. Returns the number of its request or stream.
    fn act_for(&mut self, caller: Caller, action: Action) -> Result<RequestId, Refusal> {
        let id = self.act(caller.action(action, &self.client_tokens))?;
        Ok(id.expect("requests and streams have numbers"))
    }

    /// Takes an action that is within the limits.
    fn act(&mut self, action: Action) -> Result<Option<RequestId>, ActionError> {
        let action = RecordedAction {
            step: self.run.steps(),
            at: self.run.now(),
            action,
        };
        self.limits.check(&action)?;
        self.run.act(action.action)
    }

    fn add(&mut self, ticket: u64, id: RequestId, open: Open) {
        self.open.insert(ticket, open);
        self.tickets.insert(id, ticket);
    }

    /// Ends what a ticket stands for, if it has not ended.
    fn give_up(&mut self, ticket: u64) {
        let action = match self.open.remove(&ticket) {
            Some(Open::Request(request, _)) => Action::CancelRequest { request },
            Some(Open::Stream(stream, _)) => Action::CloseStream { stream },
            Some(Open::Lines(lines)) => {
                return self.console.stop(&mut self.run, lines.running);
            }
            None => return,
        };
        // At the limit of actions, this is refused, and the node completes the request.
        let _at_limit = self.run.act(action);
    }
}
