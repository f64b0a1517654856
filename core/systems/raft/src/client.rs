//! The clients of §8: the program `kv`, and the clients of the workload.
//!
//! A client numbers its commands. It sends each to its own node first, and follows that node's hint to the leader. If
//! no response comes, it sends the command again, with the same number, to the next node. A client sits beside its
//! node, so it reaches only the nodes that its node can reach.

use std::collections::VecDeque;

use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{
    Environment, EventKind, Meaning, Node as _, Note, Outcome, Output, ProgramEvent,
    ProgramHandler, ScheduledEvent, World,
};

use crate::commands::{PROGRAM, is_local_read, parse, printed};
use crate::name::PaperRaft;
use crate::store::{Command, Proposal, Response};

/// The maximum number of lines that wait until a command has ended.
const MAX_TYPED: usize = 1_000;

/// The exit status after Ctrl-C.
const INTERRUPTED: i32 = 130;

/// A command on its way to a node.
#[derive(Clone, Debug)]
pub(crate) struct ClientRequest {
    pub(crate) program: RequestId,
    pub(crate) proposal: Proposal,
    /// Whether the request is a read of the node's own copy.
    pub(crate) is_local: bool,
}

/// What a node tells a client about the command with this serial number.
#[derive(Clone, Debug)]
pub(crate) struct Heard {
    pub(crate) from: NodeId,
    pub(crate) serial: u64,
    pub(crate) answer: Answer,
}

#[derive(Clone, Debug)]
pub(crate) enum Answer {
    Applied(Response),
    /// The node does not lead, and names the leader if it knows one.
    NotLeader(Option<NodeId>),
}

/// A timer that wakes a client. It is obsolete if the client has set a newer one since.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timer {
    program: RequestId,
    number: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// The client reads one line after another.
    Session,
    /// The client ends after the command that it was started with.
    Single,
    /// The client sends one command for this client of the workload.
    Workload(u32),
}

/// A command without a response so far.
#[derive(Clone, Debug)]
struct Call {
    command: Command,
    /// Whether only the client's own node may answer.
    is_local: bool,
    gives_up_at: Micros,
    /// The node that was asked last, or that is to be asked when the timer expires.
    server: NodeId,
    is_sent: bool,
    /// Whether `server` comes from another node's hint.
    is_redirected: bool,
    /// The nodes to which hints have led.
    hinted: Vec<NodeId>,
}

/// A running client.
#[derive(Clone, Debug)]
pub(crate) struct Client {
    name: String,
    kind: Kind,
    serial: u64,
    call: Option<Call>,
    typed: VecDeque<Vec<String>>,
    /// The number of the client's newest timer.
    timer: u64,
}

/// What all clients know of the cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Cluster {
    pub(crate) nodes: u8,
    /// How long a client waits for a response.
    pub(crate) patience_us: Micros,
    /// Whether some node has been outside a configuration. It hears from no leader then, so its hint may be wrong for
    /// ever, and a client follows each hint only once.
    pub(crate) has_outsiders: bool,
}

impl Cluster {
    fn after(self, node: NodeId) -> NodeId {
        NodeId::new(node.number() % self.nodes + 1).unwrap_or(node)
    }

    /// How long a client waits before it tries another node, if it has no fresh hint.
    fn pause_us(self) -> Micros {
        self.patience_us / 10
    }
}

type Env = Environment<PaperRaft>;

impl ProgramHandler<PaperRaft> for Client {
    const NAMES: &'static [&'static str] = &[PROGRAM];

    fn start(world: &mut World<PaperRaft>, id: RequestId, node: NodeId, words: Vec<String>) {
        let is_session = words.len() == 1;
        let kind = if is_session {
            Kind::Session
        } else {
            Kind::Single
        };
        let client = Client::new(id.0.to_string(), kind, 0);
        launch(&mut world.environment, id, node, client, &words);
        if is_session {
            prompt(&mut world.environment, id, node);
        } else {
            let timeout_us = world.setup.options.request_timeout_us();
            begin(world, id, &words[1..], timeout_us);
        }
    }

    fn read_line(world: &mut World<PaperRaft>, id: RequestId, words: Vec<String>) {
        let Some(program) = world.environment.programs.get_mut(id) else {
            return;
        };
        let client = &mut program.state;
        if !words.is_empty() && client.typed.len() < MAX_TYPED {
            client.typed.push_back(words);
        }
        if client.call.is_none() {
            go_on(world, id);
        }
    }

    fn interrupt(world: &mut World<PaperRaft>, id: RequestId) {
        end(&mut world.environment, id, INTERRUPTED);
    }

    fn end(world: &mut World<PaperRaft>, id: RequestId, exit: i32) {
        end(&mut world.environment, id, exit);
    }

    fn hear(env: &mut Env, id: RequestId, heard: Heard) {
        let cluster = env.clients;
        let Some(program) = env.programs.get_mut(id) else {
            return;
        };
        let node = program.node;
        let client = &mut program.state;
        let is_current = client.serial == heard.serial;
        let is_cut = node != heard.from && env.network.links.is_cut(heard.from, node);
        if !is_current || is_cut {
            return;
        }
        let Some(call) = client.call.as_mut() else {
            return;
        };
        match heard.answer {
            Answer::Applied(response) => finish(env, id, printed(&response)),
            Answer::NotLeader(named) if call.is_sent && call.server == heard.from => {
                let hint = named.filter(|leader| !call.hinted.contains(leader));
                if cluster.has_outsiders {
                    call.hinted.extend(hint);
                }
                // Hints can be out of date and lead in a circle, so only the first is followed at once.
                let is_fresh = hint.is_some() && !call.is_redirected;
                call.server = hint.unwrap_or(cluster.after(heard.from));
                call.is_sent = false;
                call.is_redirected = hint.is_some();
                if let Some(leader) = hint {
                    let text = format!("-> redirected to {leader}");
                    remark(env, id, text, Meaning::Redirection(leader));
                }
                set_timer(env, id, if is_fresh { 0 } else { cluster.pause_us() });
            }
            Answer::NotLeader(_) => {}
        }
    }

    fn catch_up(world: &mut World<PaperRaft>, id: RequestId) {
        let program = world.environment.programs.get(id);
        if let Some(program) = program {
            let is_sent = program.state.call.as_ref().is_some_and(|call| call.is_sent);
            let patience_us = world.environment.clients.patience_us;
            let delay_us = if is_sent { patience_us } else { 0 };
            set_timer(&mut world.environment, id, delay_us);
        }
    }
}

impl Client {
    fn new(name: String, kind: Kind, serial: u64) -> Self {
        Self {
            name,
            kind,
            serial,
            call: None,
            typed: VecDeque::new(),
            timer: 0,
        }
    }
}

/// Begins the next command of a client of the workload, at the node whose turn it is.
pub(crate) fn start_operation(world: &mut World<PaperRaft>, number: u32) {
    let env = &mut world.environment;
    let Some(operation) = env.workload.next_operation(number) else {
        return;
    };
    env.cause = Some(operation.cause);
    let turn = operation.sequence % u64::from(env.clients.nodes);
    let Some(node) = NodeId::from_raft(turn + 1) else {
        return;
    };
    let name = if operation.value.is_some() {
        "put"
    } else {
        "get"
    };
    let mut words = vec![PROGRAM.to_owned(), name.to_owned(), operation.key];
    words.extend(operation.value);
    // A client's `sequence` starts at its own number plus one, so this is how many commands it has sent before.
    let earlier = operation.sequence - u64::from(number) - 1;
    let client = Client::new(format!("c{number}"), Kind::Workload(number), earlier);
    let id = env.programs.next_id();
    launch(env, id, node, client, &words);
    begin(world, id, &words[1..], operation.timeout_us);
}

pub(crate) fn on_timer(world: &mut World<PaperRaft>, timer: Timer) {
    let program = world.environment.programs.get(timer.program);
    if program.is_some_and(|it| !it.is_paused() && it.state.timer == timer.number) {
        go_on(world, timer.program);
    }
}

fn launch(env: &mut Env, id: RequestId, node: NodeId, client: Client, words: &[String]) {
    env.emit_program(id, node, ProgramEvent::Started(words.into()));
    env.programs.insert(id, node, client);
}

fn begin(world: &mut World<PaperRaft>, id: RequestId, words: &[String], timeout_us: Micros) {
    let env = &mut world.environment;
    let Some(node) = env.programs.get(id).map(|program| program.node) else {
        return;
    };
    env.emit_program(id, node, ProgramEvent::Typed(words.into()));
    match (parse(words), env.programs.get_mut(id)) {
        (Ok(command), Some(program)) => {
            program.state.serial += 1;
            program.state.call = Some(Call {
                command,
                is_local: is_local_read(words),
                gives_up_at: env.now.saturating_add(timeout_us),
                server: node,
                is_sent: false,
                is_redirected: false,
                hinted: Vec::new(),
            });
            go_on(world, id);
        }
        (Err(refusal), _) => finish(env, id, refusal),
        (Ok(_), None) => {}
    }
}

/// Sends the present command, for the first time or again, or else begins the next one.
fn go_on(world: &mut World<PaperRaft>, id: RequestId) {
    let env = &mut world.environment;
    let cluster = env.clients;
    let Some(program) = env.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let client = &mut program.state;
    let Some(call) = &mut client.call else {
        if let Some(words) = client.typed.pop_front() {
            let timeout_us = world.setup.options.request_timeout_us();
            begin(world, id, &words, timeout_us);
        }
        return;
    };
    if env.now >= call.gives_up_at {
        let text = "Error: no response; the command may still take effect";
        return finish(env, id, Output::response(text, Outcome::Unknown));
    }
    let is_retry = call.is_sent;
    let is_local = call.is_local;
    if is_local && !world.members[node.index()].is_running() {
        let text = format!("Error: {node} is down");
        return finish(env, id, Output::response(text, Outcome::Refused));
    }
    if is_local && is_retry {
        return set_timer(env, id, cluster.patience_us);
    }
    if is_retry {
        call.server = cluster.after(call.server);
        call.is_redirected = false;
    }
    let server = call.server;
    let serial = client.serial;
    let is_cut = server != node && env.network.links.is_cut(node, server);
    call.is_sent = !is_cut && world.members[server.index()].is_running();
    if !call.is_sent {
        call.server = cluster.after(server);
        return set_timer(env, id, cluster.pause_us());
    }
    let proposal = Proposal {
        origin: Some((client.name.clone(), serial)),
        command: call.command.clone(),
    };
    if !matches!(client.kind, Kind::Workload(_)) {
        env.note(Note::Asked {
            beside: node,
            server,
        });
    }
    if is_retry {
        let text = format!("-> no response; sending request {serial} again, to {server}");
        remark(env, id, text, Meaning::Retry);
    }
    set_timer(env, id, cluster.patience_us);
    let request = ClientRequest {
        program: id,
        proposal,
        is_local,
    };
    world.send_input(server, request);
}

/// Replaces the client's timer. It expires no later than the present command's deadline.
fn set_timer(env: &mut Env, id: RequestId, delay_us: Micros) {
    let Some(program) = env.programs.get_mut(id) else {
        return;
    };
    let client = &mut program.state;
    client.timer += 1;
    let timer = Timer {
        program: id,
        number: client.timer,
    };
    let deadline = client.call.as_ref().map(|call| call.gives_up_at);
    let left_us = deadline.map_or(Micros::MAX, |at| at.saturating_sub(env.now));
    env.schedule_after(delay_us.min(left_us), ScheduledEvent::Client(timer));
}

/// Tells a user what the client does. The clients of the workload are silent.
fn remark(env: &mut Env, id: RequestId, text: String, meaning: Meaning) {
    if let Some(program) = env.programs.get(id)
        && !matches!(program.state.kind, Kind::Workload(_))
    {
        env.emit_output(id, program.node, Output::remark(text).with_meaning(meaning));
    }
}

/// Prints the result of the present command.
fn finish(env: &mut Env, id: RequestId, response: Output) {
    let Some(program) = env.programs.get_mut(id) else {
        return;
    };
    program.state.call = None;
    let node = program.node;
    let kind = program.state.kind;
    let has_failed = response.is_failure();
    env.emit_output(id, node, response);
    if kind == Kind::Session {
        prompt(env, id, node);
        // A line may have been typed in the meantime.
        set_timer(env, id, 0);
    } else {
        end(env, id, has_failed.into());
    }
}

fn prompt(env: &mut Env, id: RequestId, node: NodeId) {
    let text = format!("{PROGRAM}> ");
    env.emit_program(id, node, ProgramEvent::Prompted(text.into()));
}

fn end(env: &mut Env, id: RequestId, exit: i32) {
    let Some(program) = env.programs.remove(id) else {
        return;
    };
    let node = program.node;
    let event = ProgramEvent::Ended(exit);
    let ended = env.emit(EventKind::Program { id, node, event });
    if let Kind::Workload(number) = program.state.kind {
        env.end_operation(number, ended);
    }
}
