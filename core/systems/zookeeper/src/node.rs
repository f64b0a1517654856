//! The server on one node.

use glassraft_base::{Clock, Micros, NodeId};
use glassraft_world::{
    DurableState, LazyContents, Message as _, Node, NodeClock, NodeEvent, NodeHost, Note, Parts,
    Setup, ShownContents, System, World, report_start,
};

use super::ZooKeeper;
use super::clients::{Client, ClientTimer, Clients, Heard, Sent};
use super::clients::{close_connections, on_client_timer, start_operation};
use super::contents::ZooKeeperContents;
use super::effects::{Effect, Effects};
use super::message::{Body, Message};
use super::server::Server;
use super::storage::{Files, Storage};

impl Parts for ZooKeeper {
    type Node = ZooKeeperNode;
    type Message = Message;
    type Clients = Clients;
    type Program = Client;
    type Heard = Heard;
    type Pool = ();
    type ClientMessage = Sent;
    type Timer = ClientTimer;

    const KEEPS_CONNECTIONS: bool = true;
}

/// A node with its server.
#[derive(Clone)]
pub(crate) struct ZooKeeperNode {
    node: NodeId,
    nodes: u8,
    tick_us: Micros,
    clock: NodeClock,
    /// What the disk has while the server does not run.
    files: Files,
    server: Option<Server>,
    /// Numbers the server's connections to leaders, over all its starts.
    next_connection: u32,
    shown: ShownContents,
}

impl ZooKeeperNode {
    /// A node that has not started.
    pub(super) fn new(node: NodeId, nodes: u8, tick_us: Micros) -> Self {
        Self {
            node,
            nodes,
            tick_us,
            clock: NodeClock::default(),
            files: Files::new(nodes),
            server: None,
            // Both ends of a connection use its number, so no two nodes may choose the same.
            next_connection: u32::from(node.number()) << 24,
            shown: ShownContents::default(),
        }
    }

    pub(super) fn start(&mut self, host: &mut NodeHost<'_, ZooKeeper>) {
        report_start(self.files.current_epoch, self.nodes, host);
        self.server = Some(Server::start(
            self.node,
            self.nodes,
            host.environment.behaviour,
            Storage::new(self.files.clone()),
            self.next_connection,
            self.clock.now_ms(host),
        ));
        self.finish(Effects::default(), host);
    }

    /// Lets the server do something, and carries out the effects.
    fn with_server(
        &mut self,
        host: &mut NodeHost<'_, ZooKeeper>,
        f: impl FnOnce(&mut Server, u64, &mut Effects),
    ) {
        let now_ms = self.clock.now_ms(host);
        let mut effects = Effects::default();
        if let Some(server) = &mut self.server {
            f(server, now_ms, &mut effects);
            self.finish(effects, host);
        }
    }

    fn finish(&mut self, effects: Effects, host: &mut NodeHost<'_, ZooKeeper>) {
        for effect in effects.list {
            match effect {
                Effect::Send(to, mut message) => {
                    if let Some((server, zxid)) = self.server.as_ref().zip(message.change()) {
                        host.note(Note::AboutEntry(
                            message.packet(self.node, to),
                            server.storage.files.index_through(zxid),
                        ));
                    }
                    host.send(to, &mut message);
                }
                Effect::Tell(socket, what) => {
                    host.environment.tell_program(socket.client, (socket, what));
                }
                Effect::Milestone(reached) => host.note(Note::Milestone(self.node, reached)),
                Effect::Event(event) => host.emit(event),
                Effect::Write => host.start_write(),
            }
        }
        if let Some(server) = &self.server {
            let contents = ZooKeeperContents::of(server, &self.clock.time);
            self.clock.show_deadline(self.node, server.wait_ms(), host);
            self.shown.update(contents, LazyContents::is_same_as, host);
        }
        self.schedule(host);
    }

    /// Asks for a call at the next time at which something is due.
    fn schedule(&mut self, host: &mut NodeHost<'_, ZooKeeper>) {
        if let Some(server) = &self.server {
            self.clock.wake_at(server.next_deadline(), host);
        }
    }

    /// Stops the server. The oldest `synced` of its writes are durable.
    fn stop(&mut self, synced: usize) -> Option<DurableState> {
        let server = self.server.take()?;
        self.next_connection = server.next_connection;
        self.shown = ShownContents::default();
        let (files, durable) = server.storage.crash(synced);
        self.files = files;
        Some(durable)
    }
}

impl Node<ZooKeeper> for ZooKeeperNode {
    fn is_running(&self) -> bool {
        self.server.is_some()
    }

    fn next_tick_us(&self) -> Micros {
        self.tick_us
    }

    /// The server has timers of its own.
    fn tick(&mut self, _: Clock, _: &mut NodeHost<'_, ZooKeeper>) {}

    fn set_clock(&mut self, clock: Clock, host: &mut NodeHost<'_, ZooKeeper>) {
        self.clock.set(clock, host);
        self.schedule(host);
    }

    fn jump_clock(&mut self, span_us: Micros) {
        self.clock.jump(span_us);
    }

    fn deliver(&mut self, from: NodeId, message: &mut Message, host: &mut NodeHost<'_, ZooKeeper>) {
        let message = std::mem::take(message);
        self.with_server(host, |server, now_ms, effects| {
            server.deliver(from, message, now_ms, effects);
        });
    }

    fn receive(&mut self, sent: Sent, host: &mut NodeHost<'_, ZooKeeper>) {
        let Sent(client, message) = sent;
        self.with_server(host, |server, now_ms, effects| {
            server.on_client(client, message, now_ms, effects);
        });
    }

    fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut NodeHost<'_, ZooKeeper>) {
        self.with_server(host, |server, now_ms, effects| {
            server.on_synced(writes, is_lie, now_ms, effects);
        });
    }

    fn wake(&mut self, host: &mut NodeHost<'_, ZooKeeper>) {
        let now_ms = self.clock.now_ms(host);
        // A call for which a later time was planned is obsolete.
        self.clock.wake_ms = self.clock.wake_ms.filter(|planned_ms| *planned_ms > now_ms);
        self.with_server(host, Server::wake);
    }

    fn crash(&mut self, synced: usize, host: &mut NodeHost<'_, ZooKeeper>) {
        let connections = self.server.as_ref().map(Server::connections);
        let Some(durable) = self.stop(synced) else {
            return;
        };
        host.emit(NodeEvent::Crashed(Box::new(durable)));
        for (to, connection) in connections.unwrap_or_default() {
            let mut message = Message {
                connection,
                body: Body::Closed,
            };
            host.send(to, &mut message);
        }
    }

    fn restart(&mut self, clock: Clock, host: &mut NodeHost<'_, ZooKeeper>) {
        self.clock.set(clock, host);
        self.start(host);
    }

    fn wipe(&mut self) {
        self.files = Files::new(self.nodes);
    }
}

impl System for ZooKeeper {
    fn new_clients(seed: u64) -> Clients {
        Clients::new(seed)
    }

    fn fork(world: &World<Self>) -> Option<World<Self>> {
        Some(world.clone())
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        _: u64,
        _: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> ZooKeeperNode {
        let mut started = ZooKeeperNode::new(node, setup.nodes, setup.options.tick_us);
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
