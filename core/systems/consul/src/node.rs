//! A node with its agent, as the world calls it.

use raft::eraftpb::ConfState;

use glassraft_base::{Change, Clock, LocalTime, Micros, NodeId, Role};
use glassraft_world::raft_log::{EntryPool, LogStorage};
use glassraft_world::{
    LazyContents, Node, NodeClock, NodeEvent, NodeHost, Note, Parts, PeerProgress, RandomPurpose,
    RandomStream, Setup, ShownContents, System, World,
};

use super::Consul;
use super::agent::Agent;
use super::clients::{AgentRequest, ClientTimer, Process};
use super::clients::{close_connections, on_client_timer, on_response, start_operation};
use super::contents::ConsulContents;
use super::effects::{Effect, Effects};
use super::message::{Body, Liveness, Message};
use super::server::Server;
use super::snapshot::Snapshot;

impl Parts for Consul {
    type Node = ConsulNode;
    type Message = Message;
    type Clients = ();
    type Program = Process;
    type Heard = ();
    type Pool = EntryPool;
    type ClientMessage = AgentRequest;
    type Timer = ClientTimer;

    const KEEPS_CONNECTIONS: bool = true;
}

/// A node with its agent, which is a server.
#[derive(Clone)]
pub(crate) struct ConsulNode {
    node: NodeId,
    nodes: u8,
    tick_us: Micros,
    seed: u64,
    clock: NodeClock,
    random: RandomStream,
    program: Program,
    shown: ShownContents,
}

#[derive(Clone)]
enum Program {
    // Boxed: a server is much larger than its files.
    Running(Box<Server>),
    Stopped(Box<Files>),
}

/// What a node has on its disk.
#[derive(Clone)]
struct Files {
    log: LogStorage<Snapshot>,
    agent: Agent,
}

impl Files {
    /// The configuration names all servers (`bootstrap_expect`).
    fn new(node: NodeId, nodes: u8) -> Box<Self> {
        let voters = NodeId::first(nodes).map(NodeId::raft_id).collect();
        Box::new(Self {
            log: LogStorage::new(ConfState {
                voters,
                ..ConfState::default()
            }),
            agent: Agent::new(node),
        })
    }
}

impl ConsulNode {
    /// A node that has not started.
    pub(super) fn new(node: NodeId, nodes: u8, tick_us: Micros, seed: u64) -> Self {
        Self {
            node,
            nodes,
            tick_us,
            seed,
            clock: NodeClock::default(),
            random: RandomStream::new(seed, RandomPurpose::Program, node),
            program: Program::Stopped(Files::new(node, nodes)),
            shown: ShownContents::default(),
        }
    }

    /// Starts the agent with what the disk has.
    pub(super) fn start(&mut self, host: &mut NodeHost<'_, Consul>) {
        let empty = Program::Stopped(Files::new(self.node, self.nodes));
        let Program::Stopped(files) = std::mem::replace(&mut self.program, empty) else {
            return;
        };
        let now = host.now();
        let run = (self.seed, host.environment.behaviour);
        let pool = &mut host.environment.pool;
        let mut effects = Effects::new(now, self.clock.time, &mut self.random, pool);
        let identity = (self.node, self.nodes);
        let server = Server::start(identity, run, files.log, files.agent, &mut effects);
        let list = effects.list;
        self.program = Program::Running(Box::new(server));
        self.finish(list, host);
    }

    /// Calls the server, and carries out what it wants to do.
    fn with_server(
        &mut self,
        host: &mut NodeHost<'_, Consul>,
        call: impl FnOnce(&mut Server, &mut Effects<'_>),
    ) {
        let Program::Running(server) = &mut self.program else {
            return;
        };
        let now = host.now();
        let pool = &mut host.environment.pool;
        let mut effects = Effects::new(now, self.clock.time, &mut self.random, pool);
        server.wake_up(&mut effects);
        call(server, &mut effects);
        let list = effects.list;
        self.finish(list, host);
    }

    fn finish(&mut self, effects: Vec<Effect>, host: &mut NodeHost<'_, Consul>) {
        let is_idle = effects.is_empty();
        for effect in effects {
            match effect {
                Effect::Milestone(reached) => host.note(Note::Milestone(self.node, reached)),
                Effect::Event(event) => host.emit(event),
                Effect::Note(note) => host.note(note),
                Effect::Write => host.start_write(),
                Effect::Respond(call, response) => on_response(host.environment, call, response),
                Effect::Send(to, body) => host.send(to, &mut Message(body)),
            }
        }
        if let Program::Running(server) = &self.program {
            let contents = contents_of(server, &self.clock.time);
            self.clock.show_deadline(self.node, server.wait_ms(), host);
            self.shown.update(contents, LazyContents::is_same_as, host);
            // A message that waits in the inbox has not reached Raft, which therefore has not ignored it either.
            let is_deferred = is_idle && !server.inbox.is_empty();
            match (is_deferred, server.raft.role()) {
                (true, _) => {}
                (false, Role::Leader) => host.end_leader_step(server.raft.progress()),
                (false, _) => host.end_raft_step(),
            }
        }
        self.schedule(host);
    }

    /// Asks for a call at the next time at which something is due.
    fn schedule(&mut self, host: &mut NodeHost<'_, Consul>) {
        if let Program::Running(server) = &self.program {
            self.clock.wake_at(server.next_deadline_ms(), host);
        }
    }
}

fn contents_of(server: &Server, time: &LocalTime) -> LazyContents<ConsulContents> {
    let virtual_time = |at_ms: &u64| time.when(at_ms * 1_000);
    let leadership = server.leadership.as_ref();
    let sessions = leadership.map(|leadership| &leadership.sessions);
    let contact = if server.is_leader() {
        None
    } else {
        server.last_contact_ms
    };
    let liveness = |node| {
        if server.has_left(node) {
            Liveness::Failed
        } else {
            server.membership.liveness(node)
        }
    };
    let unlisted = ConsulContents {
        state: server.state.clone(),
        leader: server.reported.leader,
        is_leader: server.is_leader(),
        last_contact_at: contact.as_ref().map(virtual_time),
        sessions_end_at: Vec::new(),
        lock_delays: server
            .lock_delays
            .iter()
            .map(|(key, at_ms)| (key.to_string(), virtual_time(at_ms)))
            .collect(),
        members: NodeId::first(server.nodes)
            .map(|node| (node, liveness(node)))
            .collect(),
        blocked_queries: server.calls.blocked.len(),
    };
    LazyContents::new(unlisted, sessions, *time)
}

impl Node<Consul> for ConsulNode {
    fn is_running(&self) -> bool {
        matches!(self.program, Program::Running(_))
    }

    fn progress(&self) -> Vec<PeerProgress> {
        match &self.program {
            Program::Running(server) => server.raft.progress().collect(),
            Program::Stopped(_) => Vec::new(),
        }
    }

    fn next_tick_us(&self) -> Micros {
        self.tick_us
    }

    /// The agent has timers of its own. A tick only shows that the process runs, and which of a leader's connections work.
    fn tick(&mut self, _: Clock, host: &mut NodeHost<'_, Consul>) {
        if let Program::Running(server) = &mut self.program
            && let Some(leadership) = &mut server.leadership
            && server.behaviour.has(Change::ConsulLeaderLease)
        {
            let now_ms = self.clock.time.at(host.now()) / 1_000;
            leadership
                .lease
                .keep_contact(now_ms, |peer| host.connected_since(peer).is_some());
        }
        self.with_server(host, |_, _| {});
    }

    fn set_clock(&mut self, clock: Clock, host: &mut NodeHost<'_, Consul>) {
        self.clock.set(clock, host);
        self.schedule(host);
    }

    fn jump_clock(&mut self, span_us: Micros) {
        self.clock.jump(span_us);
    }

    fn deliver(&mut self, from: NodeId, message: &mut Message, host: &mut NodeHost<'_, Consul>) {
        let Message(body) = std::mem::take(message);
        self.with_server(host, |server, effects| server.deliver(from, body, effects));
    }

    fn receive(&mut self, input: AgentRequest, host: &mut NodeHost<'_, Consul>) {
        let AgentRequest { call, request } = input;
        self.with_server(host, |server, effects| {
            server.request(call, &request, effects);
        });
    }

    fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut NodeHost<'_, Consul>) {
        self.with_server(host, |server, effects| {
            server.on_synced(writes, is_lie, effects);
        });
    }

    fn wake(&mut self, host: &mut NodeHost<'_, Consul>) {
        self.clock.wake_ms = None;
        self.with_server(host, Server::tick);
    }

    fn crash(&mut self, synced: usize, host: &mut NodeHost<'_, Consul>) {
        let stopped = Program::Stopped(Files::new(self.node, self.nodes));
        match std::mem::replace(&mut self.program, stopped) {
            Program::Running(server) => {
                let (log, agent, durable) = server.crash(synced);
                self.program = Program::Stopped(Box::new(Files { log, agent }));
                host.emit(NodeEvent::Crashed(Box::new(durable)));
                for to in NodeId::first(self.nodes).filter(|to| *to != self.node) {
                    host.send(to, &mut Message(Body::Closed));
                }
                host.end_raft_step();
            }
            stopped @ Program::Stopped(_) => self.program = stopped,
        }
        self.shown = ShownContents::default();
    }

    fn restart(&mut self, clock: Clock, host: &mut NodeHost<'_, Consul>) {
        self.clock.set(clock, host);
        self.start(host);
    }

    fn wipe(&mut self) {
        self.program = Program::Stopped(Files::new(self.node, self.nodes));
    }
}

impl System for Consul {
    fn new_clients(_: u64) {}

    fn fork(world: &World<Self>) -> Option<World<Self>> {
        Some(world.clone())
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        seed: u64,
        _: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> ConsulNode {
        let mut started = ConsulNode::new(node, setup.nodes, setup.options.tick_us, seed);
        started.start(host);
        started
    }

    fn start_operation(world: &mut World<Self>, client: u32) {
        start_operation(world, client);
    }

    fn on_client_timer(world: &mut World<Self>, timer: ClientTimer) {
        on_client_timer(world, timer);
    }

    fn disconnect_clients(world: &mut World<Self>, node: NodeId) {
        close_connections(&mut world.environment, node);
    }
}
