//! The server and the sentinel on one node.

use std::collections::VecDeque;

use glassraft_base::{Clock, Contents, Micros, NodeId};
use glassraft_world::raft_log::Entries;
use glassraft_world::{
    DurableState, DurationRange, Message as _, Node, NodeClock, NodeEvent, NodeHost, Note, Parts,
    RandomPurpose, RandomStream, Setup, ShownContents, System, World, report_start,
};

use super::Redis;
use super::address::Process;
use super::clients::{Cli, ClientTimer, Clients, Heard, ToNode};
use super::clients::{close_connections, on_client_timer, pass_on_reply, start_operation};
use super::contents::{RedisContents, SentinelContents, ServerContents};
use super::effects::{Effect, Effects};
use super::message::{Body, Message};
use super::sentinel::{Memory, Sentinel};
use super::server::{Saved, Server};

/// The pause between two ticks of a sentinel. It is drawn anew each time.
const SENTINEL_PERIOD: DurationRange = DurationRange {
    min_us: 50_000,
    max_us: 100_000,
};

impl Parts for Redis {
    type Node = RedisNode;
    type Message = Message;
    type Clients = Clients;
    type Program = Cli;
    type Heard = Heard;
    type Pool = ();
    type ClientMessage = ToNode;
    type Timer = ClientTimer;

    const KEEPS_CONNECTIONS: bool = true;

    // A sentinel tries to connect again once a second.
    const MAX_RESEND_PAUSE_US: Micros = 1_000_000;
}

/// A node with its two programs.
#[derive(Clone)]
pub(crate) struct RedisNode {
    node: NodeId,
    nodes: u8,
    tick_us: Micros,
    /// What the server has on its disk.
    saved: Saved,
    /// The configuration file of the sentinel.
    memory: Memory,
    clock: NodeClock,
    random: RandomStream,
    server: Option<Server>,
    /// The running sentinel; `None` while the node is down.
    sentinel: Option<Sentinel>,
    next_sentinel_ms: u64,
    shown: ShownContents,
}

impl RedisNode {
    /// A node that has not started. All servers have the same empty data, so replicas need no copy.
    pub(super) fn new(node: NodeId, nodes: u8, tick_us: Micros, seed: u64) -> Self {
        let memory = Memory::new(nodes);
        Self {
            node,
            nodes,
            tick_us,
            saved: Saved {
                position: Some((super::LongId(seed | 1 << 63), 0)),
                primary: (node != memory.primary).then_some(memory.primary),
                ..Saved::default()
            },
            memory,
            clock: NodeClock::default(),
            random: RandomStream::new(seed, RandomPurpose::Program, node),
            server: None,
            sentinel: None,
            next_sentinel_ms: 0,
            shown: ShownContents::default(),
        }
    }

    /// Starts both programs.
    pub(super) fn start(&mut self, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        report_start(self.saved.epoch, self.nodes, host);
        let memory = self.memory.clone();
        let identity = (self.node, self.nodes, host.environment.behaviour);
        let sentinel = Sentinel::start(identity, memory, now_ms);
        self.sentinel = Some(sentinel);
        self.next_sentinel_ms = now_ms;
        self.start_server(host);
    }

    fn start_server(&mut self, host: &mut NodeHost<'_, Redis>) {
        // Among replicas with the same data, the sentinels take the one with the smallest identifier.
        let id = u64::from(self.random.below(u32::MAX)) << 24 | u64::from(self.node.number()) << 16;
        let mut effects = Effects::of(Process::Server);
        let identity = (self.node, self.nodes, host.environment.behaviour);
        let now_ms = self.clock.now_ms(host);
        let server = Server::start(identity, id, &self.saved, now_ms, &mut effects);
        self.server = Some(server);
        if self.saved.primary.is_none() && self.saved.data.is_empty() {
            // A primary has nothing on its disk until it saves. The others have the copy it sent them.
            self.saved.position = None;
        }
        self.finish(effects, host);
    }

    /// The primary that the sentinel would name; `None` while the node is down.
    pub(super) fn known_primary(&self) -> Option<NodeId> {
        self.sentinel.as_ref().map(Sentinel::primary_for_clients)
    }

    /// Whether a program runs.
    pub(super) fn runs(&self, process: Process) -> bool {
        match process {
            Process::Server => self.server.is_some(),
            Process::Sentinel => self.sentinel.is_some(),
        }
    }

    /// Lets a program handle a message.
    fn handle(&mut self, from: NodeId, message: Message, now_ms: u64) -> Effects {
        let process = message.to;
        let mut effects = Effects::of(process);
        match (process, &mut self.server, &mut self.sentinel) {
            (Process::Server, Some(server), _) => {
                server.deliver(from, message, now_ms, &mut effects);
            }
            (Process::Sentinel, _, Some(sentinel)) => {
                sentinel.deliver(from, message, now_ms, &mut self.random, &mut effects);
            }
            _ if matches!(message.body, Body::Closed) => {}
            _ => effects.send(from, message.from, Body::Closed),
        }
        effects
    }

    /// Carries out the effects of a program, those on the other program of the node included.
    fn finish(&mut self, effects: Effects, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        let mut waiting = VecDeque::from(effects.list);
        while let Some(effect) = waiting.pop_front() {
            match effect {
                Effect::Milestone(reached) => host.note(Note::Milestone(self.node, reached)),
                Effect::Event(event) => host.emit(event),
                Effect::Reply(session, reply) => pass_on_reply(host.environment, session, reply),
                Effect::Push(session, reply) => {
                    let message = Heard::Message(reply);
                    host.environment.tell_program(session, message);
                }
                Effect::Send(to, message) if to == self.node => {
                    waiting.extend(self.handle(to, message, now_ms).list);
                }
                Effect::Send(to, mut message) if to.number() <= self.nodes => {
                    if message.has_write()
                        && let Some(server) = self.server.as_ref()
                    {
                        host.note(Note::AboutEntry(
                            message.packet(self.node, to),
                            server.writes,
                        ));
                    }
                    host.send(to, &mut message);
                }
                Effect::Send(nowhere, message) => {
                    let refusal = Message {
                        from: message.to,
                        to: message.from,
                        body: Body::Closed,
                    };
                    waiting.extend(self.handle(nowhere, refusal, now_ms).list);
                }
            }
        }
        self.save(host);
        self.show(host);
        self.schedule(host);
    }

    /// Keeps what the programs have written to their files, and notices the end of the server.
    fn save(&mut self, host: &mut NodeHost<'_, Redis>) {
        if let Some(sentinel) = &self.sentinel {
            self.memory = sentinel.memory.clone();
        }
        let Some(server) = &mut self.server else {
            return;
        };
        if let Some(saved) = server.saved.take() {
            self.saved = saved;
        }
        if server.config.get("appendonly") == Some("yes") {
            self.saved = server.save();
        }
        let settings = server.settings();
        self.saved.config = settings.config;
        self.saved.primary = settings.primary;
        self.saved.epoch = settings.epoch;
        if server.is_shut_down {
            self.close_connections(Process::Server, host);
            self.server = None;
            self.report_crash(host);
            close_connections(host.environment, self.node, Some(Process::Server));
        }
    }

    /// Tells the other nodes that a program's connections are closed.
    fn close_connections(&self, process: Process, host: &mut NodeHost<'_, Redis>) {
        for to in NodeId::first(self.nodes).filter(|to| *to != self.node) {
            for receiver in [Process::Server, Process::Sentinel] {
                let mut message = Message {
                    from: process,
                    to: receiver,
                    body: Body::Closed,
                };
                host.send(to, &mut message);
            }
        }
    }

    /// Reports what is left of the server's data on the disk.
    fn report_crash(&self, host: &mut NodeHost<'_, Redis>) {
        let writes = self.saved.writes;
        host.emit(NodeEvent::Crashed(Box::new(DurableState {
            term: self.saved.epoch,
            vote: None,
            commit: 0,
            from: writes + 1,
            restored: Entries::new(),
            first: 1,
            snapshot: 0,
            database: None,
        })));
    }

    /// Tells frames what the programs hold.
    fn show(&mut self, host: &mut NodeHost<'_, Redis>) {
        let Some(sentinel) = &self.sentinel else {
            return;
        };
        let contents = RedisContents {
            server: self.server.as_ref().map(ServerContents::of),
            sentinel: SentinelContents::of(sentinel),
        };
        self.clock
            .show_deadline(self.node, sentinel.wait_ms(self.clock.now_ms(host)), host);
        self.shown.update(contents, RedisContents::is_same_as, host);
    }

    /// Asks for a call at the next time at which something is due.
    fn schedule(&mut self, host: &mut NodeHost<'_, Redis>) {
        if self.sentinel.is_none() {
            return;
        }
        let deadline = self.server.as_ref().and_then(Server::next_deadline);
        let next_ms = deadline.map_or(self.next_sentinel_ms, |at| at.min(self.next_sentinel_ms));
        self.clock.wake_at(next_ms, host);
    }
}

impl Node<Redis> for RedisNode {
    fn is_running(&self) -> bool {
        self.sentinel.is_some()
    }

    fn lacks_server(&self) -> bool {
        self.sentinel.is_some() && self.server.is_none()
    }

    fn restart_server(&mut self, host: &mut NodeHost<'_, Redis>) {
        self.start_server(host);
    }

    fn next_tick_us(&self) -> Micros {
        self.tick_us
    }

    fn tick(&mut self, _: Clock, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        let mut effects = Effects::of(Process::Server);
        if let Some(server) = &mut self.server {
            server.tick(now_ms, &mut effects);
        }
        self.finish(effects, host);
    }

    fn set_clock(&mut self, clock: Clock, host: &mut NodeHost<'_, Redis>) {
        self.clock.set(clock, host);
        self.schedule(host);
    }

    fn jump_clock(&mut self, span_us: Micros) {
        self.clock.jump(span_us);
    }

    fn deliver(&mut self, from: NodeId, message: &mut Message, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        let effects = self.handle(from, std::mem::take(message), now_ms);
        self.finish(effects, host);
    }

    fn receive(&mut self, input: ToNode, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        let mut effects = Effects::of(Process::Server);
        match input {
            ToNode::Command(id, Process::Server, command) => {
                if let Some(server) = &mut self.server {
                    server.execute(id, &command, now_ms, &mut effects);
                }
            }
            ToNode::Command(id, Process::Sentinel, command) => {
                effects = Effects::of(Process::Sentinel);
                if let Some(sentinel) = &mut self.sentinel {
                    let reply = sentinel.execute(&command, now_ms, &mut self.random, &mut effects);
                    effects.reply(id, reply);
                }
            }
            ToNode::Disconnect(id) => {
                if let Some(server) = &mut self.server {
                    server.disconnect(id);
                }
            }
            ToNode::StartServer => {
                self.start_server(host);
                return;
            }
        }
        self.finish(effects, host);
    }

    /// The files of both programs are written at once, so no write is ever pending.
    fn on_synced(&mut self, _: usize, _: bool, _: &mut NodeHost<'_, Redis>) {}

    fn wake(&mut self, host: &mut NodeHost<'_, Redis>) {
        let now_ms = self.clock.now_ms(host);
        self.clock.wake_ms = None;
        let is_due = self.server.as_ref().and_then(Server::next_deadline);
        if is_due.is_some_and(|at_ms| at_ms <= now_ms) {
            let mut effects = Effects::of(Process::Server);
            if let Some(server) = &mut self.server {
                server.tick(now_ms, &mut effects);
            }
            self.finish(effects, host);
        }
        let mut effects = Effects::of(Process::Sentinel);
        if self.next_sentinel_ms <= now_ms
            && let Some(sentinel) = &mut self.sentinel
        {
            sentinel.tick(now_ms, &mut self.random, &mut effects);
            self.next_sentinel_ms = now_ms + self.random.draw(SENTINEL_PERIOD) / 1_000;
        }
        self.finish(effects, host);
    }

    fn crash(&mut self, _: usize, host: &mut NodeHost<'_, Redis>) {
        let Some(sentinel) = self.sentinel.take() else {
            return;
        };
        let kept = RedisContents {
            server: self.server.take().map(|server| ServerContents {
                data: self.saved.data.clone(),
                ..ServerContents::of(&server)
            }),
            sentinel: SentinelContents::of(&sentinel),
        };
        host.note(Note::Kept(self.node, Contents::new(kept)));
        self.shown = ShownContents::default();
        self.report_crash(host);
        self.close_connections(Process::Server, host);
        self.close_connections(Process::Sentinel, host);
    }

    fn restart(&mut self, clock: Clock, host: &mut NodeHost<'_, Redis>) {
        self.clock.set(clock, host);
        self.start(host);
    }

    fn wipe(&mut self) {
        let new = Self::new(self.node, self.nodes, self.tick_us, 0);
        self.saved = Saved {
            position: None,
            ..new.saved
        };
        self.memory = new.memory;
    }
}

impl System for Redis {
    fn new_clients(_: u64) -> Clients {
        Clients::default()
    }

    fn fork(world: &World<Self>) -> Option<World<Self>> {
        Some(world.clone())
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        seed: u64,
        _: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> RedisNode {
        let mut started = RedisNode::new(node, setup.nodes, setup.options.tick_us, seed);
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
        close_connections(&mut world.environment, node, None);
    }
}
