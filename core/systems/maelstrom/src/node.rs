//! A node, as the world sees it: lines go in, and lines come out.

use std::rc::Rc;

use glassraft_base::{Change, Clock, Contents, Micros, NodeId, Role};
use glassraft_world::raft_log::{Entries, LogEntry};
use glassraft_world::{
    Action, ActionError, DurableState, LogLine, Node, NodeEvent, NodeHost, Parts, Remark, Service,
    Setup, System, World, report_start,
};

use super::Maelstrom;
use super::clients::{on_deadline, send_held, start_operation};
use super::hints::{Hints, Mistake};
use super::host_note::HostNote;
use super::message::{self, Envelope, Message, Receiver};
use super::report::ReportLine;
use super::services::{ask_service, on_service_arrival};
use super::state::{Client, ClientTimer, Clients};

/// How long a program may take to answer `init` before the app says so.
const INIT_LIMIT_US: Micros = 10_000_000;

const UNANSWERED: &str = "the program has not answered init in 10 seconds: each message needs a line end, and a flush after it";

const SERVICES: &str = " (the services are lin-kv, seq-kv, lww-kv and lin-tso)";

impl Parts for Maelstrom {
    type Node = ProgramNode;
    type Message = Message;
    type Clients = Clients;
    type Program = Client;
    /// The line with the reply.
    type Heard = Rc<str>;
    type Pool = ();
    /// The line with a client's request.
    type ClientMessage = Rc<str>;
    type Timer = ClientTimer;
}

/// A node with its program.
pub(crate) struct ProgramNode {
    node: NodeId,
    nodes: u8,
    tick_us: Micros,
    runs: bool,
    /// How long the answer to `init` has been awaited; `None` if it is not awaited.
    unanswered_us: Option<Micros>,
    /// The last role and term that the program has reported.
    role: Option<(Role, u64)>,
    /// How many entries are committed, as it was reported last.
    commit: u64,
    /// The log, as it was reported last.
    log: Vec<LogEntry>,
    hints: Hints,
}

impl ProgramNode {
    pub(super) fn is_up(&self) -> bool {
        self.runs
    }

    fn start(&mut self, host: &mut NodeHost<'_, Maelstrom>) {
        self.runs = true;
        self.unanswered_us = Some(0);
        self.role = None;
        self.commit = 0;
        if !std::mem::take(&mut self.log).is_empty() {
            // It is not known what the program has kept.
            host.emit(NodeEvent::LogReset { before: 0 });
        }
        report_start(0, self.nodes, host);
        self.hints = Hints::default();
        // Some libraries leave out an `in_reply_to` of 0.
        let number = host
            .environment
            .behaviour
            .has(Change::WholeMaelstrom)
            .into();
        self.hear(message::init(self.node, self.nodes, number).into(), host);
    }

    fn hear(&mut self, line: Rc<str>, host: &mut NodeHost<'_, Maelstrom>) {
        self.hints.on_hear();
        host.emit(NodeEvent::Heard(line));
    }

    /// Says why a client may have got no reply. `lacks_topology`: its request has waited for this program.
    pub(super) fn explain_timeout(
        &mut self,
        lacks_topology: bool,
        host: &mut NodeHost<'_, Maelstrom>,
    ) {
        let hint = if lacks_topology {
            let text = format!("{} has not answered topology with topology_ok", self.node);
            self.hints.once(Mistake::Topology, &text)
        } else {
            self.hints.on_timeout(self.node, host.now())
        };
        let is_awake = self.runs && host.environment.node(self.node).backlog.is_none();
        if is_awake && let Some(text) = hint {
            host.emit(mistake(text));
        }
    }

    /// Passes on a line that the program has printed.
    fn print(&mut self, line: &str, host: &mut NodeHost<'_, Maelstrom>) {
        let is_whole = host.environment.behaviour.has(Change::WholeMaelstrom);
        let any_body = |error| {
            if !is_whole {
                return Err(error);
            }
            Envelope::with_any_body(line).ok_or(error)
        };
        let envelope = match serde_json::from_str(line).or_else(any_body) {
            Ok(envelope) => envelope,
            Err(error) => {
                let text = format!(
                    "not a message ({error}): each is one line of JSON, and all else belongs to standard error: {line}"
                );
                host.emit(mistake(text));
                return;
            }
        };
        let hint = self.hints.on_print(self.node, &envelope, host.now());
        if is_whole && let Some(text) = hint {
            host.emit(mistake(text));
        }
        if is_whole && let Some(service) = Service::by_name(&envelope.dest) {
            return ask_service(host.environment, self.node, service, line);
        }
        match Receiver::parse(&envelope.dest) {
            Some(Receiver::Node(to)) if to == self.node => self.hear(line.into(), host),
            Some(Receiver::Node(to)) if to.number() <= self.nodes => {
                host.send(to, &mut Message::new(line, &envelope.body));
            }
            // The answer to `init` or to `topology`.
            Some(Receiver::Client(client)) if client.0 == 0 => {
                self.unanswered_us = None;
                if envelope.body.kind == "topology_ok" {
                    host.environment.clients.unconfirmed.remove(&self.node);
                }
            }
            Some(Receiver::Client(client)) if host.environment.programs.has_started(client) => {
                host.environment.tell_program(client, line.into());
            }
            receiver => {
                let may_be_service = is_whole && receiver.is_none() && envelope.dest.len() > 3;
                let known = if may_be_service { SERVICES } else { "" };
                let text = format!("there is no node {}{known}: {line}", envelope.dest);
                let remark = Remark::NoReceiver {
                    receiver: envelope.dest.to_string(),
                    kind: envelope.body.kind.to_string(),
                };
                host.emit(NodeEvent::Logged(LogLine::of_remark(text, remark)));
            }
        }
    }

    /// Shows a line of standard error, and what it reports.
    fn log(&mut self, line: &str, host: &mut NodeHost<'_, Maelstrom>) {
        let Some(line) = ReportLine::parse(line) else {
            host.emit(match ReportLine::mistake(line) {
                Some(why) => mistake(format!("not a report ({why}): {line}")),
                None => NodeEvent::Logged(HostNote::log_line(line)),
            });
            return;
        };
        // Entries between two reports can be missing, for example after a restart. Then the log is unknown.
        let entries = usize::try_from(line.kept())
            .ok()
            .filter(|kept| *kept <= self.log.len())
            .and_then(|kept| Some((kept, line.entries(kept)?)));
        let length = entries.as_ref().map(|(kept, new)| kept + new.len());
        let report = line.with_length(length);
        // A report can leave out what has not changed.
        let term = report.term.or(self.role.map(|(_, term)| term)).unwrap_or(0);
        if let Some(role) = report.raft_role()
            && self.role != Some((role, term))
        {
            self.role = Some((role, term));
            host.emit(NodeEvent::Became {
                role,
                term,
                leader: (role == Role::Leader).then_some(self.node),
            });
        }
        if let Some((kept, entries)) = entries {
            self.replace_log(kept, entries, host);
        }
        if let Some(index) = report.commit.filter(|commit| *commit != self.commit) {
            self.commit = index;
            host.emit(NodeEvent::Committed { index });
        }
        host.emit(NodeEvent::Updated(Contents::new(report)));
    }

    /// Replaces all entries but the first `kept` ones, and reports what has changed.
    fn replace_log(&mut self, kept: usize, new: Vec<LogEntry>, host: &mut NodeHost<'_, Maelstrom>) {
        let before = self.log.len();
        let pairs = self.log[kept..].iter().zip(&new);
        let same = kept + pairs.take_while(|(old, reported)| old == reported).count();
        self.log.truncate(same);
        self.log.extend(new.into_iter().skip(same - kept));
        let first_changed = if same == self.log.len() && same < before {
            // The log has only become shorter. Reporting its last entry as appended again tells frames to drop all entries after it.
            same.saturating_sub(1)
        } else {
            same
        };
        let entries: Entries = self.log[first_changed..].iter().cloned().collect();
        if !entries.is_empty() {
            let through = self.log.len() as u64;
            host.emit(NodeEvent::Appended { entries });
            host.emit(NodeEvent::Synced { through });
        } else if before > 0 && self.log.is_empty() {
            host.emit(NodeEvent::LogReset { before: 0 });
        }
    }
}

/// The event of a line that tells the student what is wrong with the program.
fn mistake(text: String) -> NodeEvent {
    NodeEvent::Logged(LogLine::of_remark(text, Remark::Mistake))
}

impl Node<Maelstrom> for ProgramNode {
    fn is_running(&self) -> bool {
        self.runs
    }

    fn next_tick_us(&self) -> Micros {
        self.tick_us
    }

    /// Notices that the program has not answered `init` in time. A program needs no ticks, because it uses the machine's clock.
    fn tick(&mut self, _: Clock, host: &mut NodeHost<'_, Maelstrom>) {
        let Some(waited) = &mut self.unanswered_us else {
            return;
        };
        *waited += self.tick_us;
        if *waited >= INIT_LIMIT_US {
            self.unanswered_us = None;
            host.emit(mistake(UNANSWERED.to_owned()));
        }
    }

    fn set_clock(&mut self, _: Clock, _: &mut NodeHost<'_, Maelstrom>) {}

    fn jump_clock(&mut self, _: Micros) {}

    fn deliver(&mut self, _: NodeId, message: &mut Message, host: &mut NodeHost<'_, Maelstrom>) {
        if let Some(line) = message.line.take() {
            self.hear(line, host);
        }
    }

    fn receive(&mut self, line: Rc<str>, host: &mut NodeHost<'_, Maelstrom>) {
        self.hear(line, host);
    }

    /// Does nothing, because a program keeps its files on the real disk.
    fn on_synced(&mut self, _: usize, _: bool, _: &mut NodeHost<'_, Maelstrom>) {}

    fn wake(&mut self, _: &mut NodeHost<'_, Maelstrom>) {}

    fn crash(&mut self, _: usize, host: &mut NodeHost<'_, Maelstrom>) {
        if std::mem::take(&mut self.runs) {
            // Frames keep the last report of the program.
            let entries = self.log.len() as u64;
            host.emit(NodeEvent::Crashed(Box::new(DurableState {
                term: self.role.map_or(0, |(_, term)| term),
                vote: None,
                commit: self.commit,
                from: entries + 1,
                restored: Entries::new(),
                first: 1,
                snapshot: 0,
                database: None,
            })));
        }
    }

    fn restart(&mut self, _: Clock, host: &mut NodeHost<'_, Maelstrom>) {
        self.start(host);
    }

    fn wipe(&mut self) {}
}

impl System for Maelstrom {
    const HAS_MAELSTROM_CLIENTS: bool = true;

    fn new_clients(seed: u64) -> Clients {
        Clients::new(seed)
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        _: u64,
        _: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> ProgramNode {
        let mut started = ProgramNode {
            node,
            nodes: setup.nodes,
            tick_us: setup.options.tick_us,
            runs: false,
            unanswered_us: None,
            role: None,
            commit: 0,
            log: Vec::new(),
            hints: Hints::default(),
        };
        host.environment.clients.nodes = setup.nodes;
        started.start(host);
        started
    }

    fn check(world: &World<Self>, action: &Action) -> Result<(), ActionError> {
        match action {
            // A process that was stopped may have printed something before.
            Action::Output { node, .. } => {
                if world.existing_member(*node)?.runs {
                    Ok(())
                } else {
                    Err(ActionError::Down(*node))
                }
            }
            _ => Err(ActionError::NotSupported),
        }
    }

    fn execute(world: &mut World<Self>, action: &Action) {
        if let Action::Output {
            node,
            line,
            is_error,
        } = action
        {
            let (member, mut host) = world.member_and_host(*node);
            if *is_error {
                member.log(line, &mut host);
            } else {
                member.print(line, &mut host);
            }
        }
    }

    fn start_operation(world: &mut World<Self>, client: u32) {
        start_operation(world, client);
    }

    fn on_client_timer(world: &mut World<Self>, timer: ClientTimer) {
        match timer {
            ClientTimer::Deadline(client, request) => on_deadline(world, client, request),
            ClientTimer::Held(client, request) => send_held(world, client, request),
            ClientTimer::Service(sent) => on_service_arrival(world, sent),
        }
    }

    /// Forgets the topology that the node's program has received. Its clients learn nothing of a crash, and keep waiting.
    fn disconnect_clients(world: &mut World<Self>, node: NodeId) {
        let state = &mut world.environment.clients;
        state.topologies.remove(&node);
        state.unconfirmed.remove(&node);
    }
}
