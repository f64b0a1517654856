//! The environment as one member sees it.

use std::rc::Rc;

use crate::environment::{Environment, FailedNode};
use crate::network::Transmission;
use crate::queue::{EventQueue, ScheduledEvent};
use crate::{EventKind, Message as _, NodeEvent, Note, Parts, PeerProgress};
use glassraft_base::{Clock, HaltReason, Micros, NodeId};

/// The program on a node, as the world calls it.
pub trait Node<S: Parts> {
    /// Whether the program runs. It may be paused.
    fn is_running(&self) -> bool;

    /// Whether the node's server has ended while another of its programs still runs. Frames show such a node as down.
    fn lacks_server(&self) -> bool {
        false
    }

    /// Starts the server that the node lacks, and leaves its other programs alone.
    fn restart_server(&mut self, _: &mut NodeHost<'_, S>) {}

    /// Whether the node has left its cluster for good.
    fn is_removed(&self) -> bool {
        false
    }

    /// The cluster that the node belongs to. Clusters refuse each other's messages.
    fn cluster_id(&self) -> u64 {
        0
    }

    /// Whether a message is meant for a removed node that this node has replaced. If so, this node refuses the message.
    fn is_mistaken_by(&self, _sender: &Self, _message: &S::Message) -> bool {
        false
    }

    /// The progress that a Raft leader holds, in no order. Tests compare frames with it.
    fn progress(&self) -> Vec<PeerProgress> {
        Vec::new()
    }

    /// The time between two ticks of the clock from the next start on, in µs.
    fn next_tick_us(&self) -> Micros;

    /// Handles a tick of the node's clock. `clock` gives the times of the next ones.
    fn tick(&mut self, clock: Clock, host: &mut NodeHost<'_, S>);

    /// Handles a change of the clock's rate.
    fn set_clock(&mut self, clock: Clock, host: &mut NodeHost<'_, S>);

    /// Lets the clock jump ahead. [`Self::set_clock`] follows.
    fn jump_clock(&mut self, span_us: Micros);

    /// Handles a message of another node. The content may be moved out of `message`.
    fn deliver(&mut self, from: NodeId, message: &mut S::Message, host: &mut NodeHost<'_, S>);

    /// Handles what a client sends.
    fn receive(&mut self, input: S::ClientMessage, host: &mut NodeHost<'_, S>);

    /// The oldest `writes` of the pending disk writes are durable, or the disk says so (`is_lie`).
    fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut NodeHost<'_, S>);

    /// Handles a time for which the node has asked to be woken.
    fn wake(&mut self, host: &mut NodeHost<'_, S>);

    /// Stops the program without warning. The oldest `synced` of the pending disk writes are durable.
    fn crash(&mut self, synced: usize, host: &mut NodeHost<'_, S>);

    /// Stops the program because of a fatal error.
    fn halt(&mut self, reason: HaltReason, host: &mut NodeHost<'_, S>) {
        host.emit(NodeEvent::Halted { reason });
        self.crash(0, host);
    }

    /// Starts the program again, from what the disk has.
    fn restart(&mut self, clock: Clock, host: &mut NodeHost<'_, S>);

    /// Deletes what the disk has, while the program does not run.
    fn wipe(&mut self);
}

/// The world, as the program on one node calls it.
pub struct NodeHost<'a, S: Parts> {
    pub environment: &'a mut Environment<S>,
    pub(crate) node: NodeId,
}

impl<S: Parts> Environment<S> {
    /// The world as the program on one node sees it.
    pub fn host(&mut self, node: NodeId) -> NodeHost<'_, S> {
        NodeHost {
            environment: self,
            node,
        }
    }

    /// Since when two nodes are connected, which they are while both run and the link between them is up in both directions.
    pub(crate) fn connected_since(&self, one: NodeId, other: NodeId) -> Option<Micros> {
        if !self.share_cluster(one, other) {
            return None;
        }
        let up_since = |node: NodeId| self.nodes.get(node.index())?.up_since;
        let both_since = up_since(one)?.max(up_since(other)?);
        Some(both_since.max(self.network.links.connected_since(one, other)?))
    }
}

impl<S: Parts> NodeHost<'_, S> {
    /// The virtual time. It does not change during a call to a node.
    pub fn now(&self) -> Micros {
        self.environment.now
    }

    /// The node that is called.
    pub fn node(&self) -> NodeId {
        self.node
    }

    /// Records a fact beside the events of the present Raft step.
    pub fn note(&mut self, note: Note) {
        self.environment.notes.push(note);
    }

    /// Ends the Raft step of a node that does not lead: it has done everything that follows from one input.
    #[inline]
    pub fn end_raft_step(&mut self) {
        if self.environment.node(self.node).progress.is_some() {
            self.note_progress(None);
        }
        self.environment.end_raft_step(self.node);
    }

    /// Ends the Raft step of a leader. `progress` is what it holds now, in any order.
    pub fn end_leader_step(&mut self, progress: impl Iterator<Item = PeerProgress>) {
        let environment = &mut *self.environment;
        let present = &mut environment.sorted_progress;
        present.clear();
        present.extend(progress);
        present.sort_by_key(PeerProgress::peer);
        if environment.nodes[self.node.index()].progress.as_deref() != Some(present) {
            let peers = Rc::from(&present[..]);
            self.note_progress(Some(peers));
        }
        self.environment.end_raft_step(self.node);
    }

    fn note_progress(&mut self, present: Option<Rc<[PeerProgress]>>) {
        let leader = self.node;
        let peers = present.clone().unwrap_or_default();
        let earlier = std::mem::replace(&mut self.environment.node(leader).progress, present);
        let is_other = |member: &&PeerProgress| member.peer() != leader;
        let others = earlier
            .as_deref()
            .unwrap_or_default()
            .iter()
            .filter(is_other);
        self.note(Note::Progress {
            leader,
            is_about_others: others.ne(peers.iter().filter(is_other)),
            peers,
        });
    }

    /// Records an event inside the node.
    pub fn emit(&mut self, event: NodeEvent) {
        let node = self.node;
        let sets_timer = matches!(
            event,
            NodeEvent::TimerReset { .. } | NodeEvent::Became { .. }
        );
        let has_halted = matches!(event, NodeEvent::Halted { .. });
        let id = self.environment.emit(EventKind::Node { node, event });
        if sets_timer {
            self.environment.node(node).timer_set_by = Some(id);
        }
        if has_halted {
            self.environment.failed_node = Some(FailedNode { node, halt: None });
        }
    }

    /// Tells the world that the program has crashed in the middle of the present call.
    pub fn report_crash(&mut self) {
        let node = self.node;
        self.environment.failed_node = Some(FailedNode { node, halt: None });
    }

    /// Sends a message to another node. The content is moved out of `message`.
    pub fn send(&mut self, to: NodeId, message: &mut S::Message) {
        let environment = &mut *self.environment;
        let packet = message.packet(self.node, to);
        if let Some(measured) = &mut environment.measurements {
            *measured.sent_bytes.entry((self.node, to)).or_default() += message.size();
        }
        let connection = (self.node, to, message.connection());
        if S::KEEPS_CONNECTIONS && environment.network.broken.contains(connection) {
            environment.send_over_broken_connection(packet, message);
            return;
        }
        if environment.is_stalled(connection) {
            environment.send_over_connection(packet, message);
            return;
        }
        let links = &mut environment.network.links;
        match links.send_undisturbed(environment.now, &packet) {
            Some(arrives_at) => environment.send_over_healthy_link(packet, arrives_at, message),
            None => environment.send_over_faulty_link(packet, message),
        }
    }

    /// Sends a message that the user has decided to drop.
    pub fn send_and_drop(&mut self, to: NodeId, message: &mut S::Message) {
        let packet = message.packet(self.node, to);
        self.environment.send_and_drop(packet, message);
    }

    /// Sends a message that the user has decided to hold.
    pub fn send_and_hold(&mut self, to: NodeId, message: &mut S::Message) {
        let environment = &mut *self.environment;
        let packet = message.packet(self.node, to);
        let slot = environment.network.next_slot();
        // With any later arrival, the message is held at the very start of its way.
        let transmission = Transmission::undisturbed(environment.now + 1);
        let sent = environment.send_message(packet, &transmission, message);
        if environment.network.reschedule(slot, None).is_some() {
            environment.emit(EventKind::Rerouted {
                sent,
                slot,
                to,
                arrives_at: None,
            });
        }
    }

    /// Takes the node's messages out of the network, and forgets all past and scheduled events. This is for a caller
    /// that runs a node without letting time pass.
    pub fn take_sent(&mut self) -> Vec<(NodeId, S::Message)> {
        let environment = &mut *self.environment;
        environment.events.clear();
        environment.notes.clear();
        environment.queue = EventQueue::default();
        let slots = environment.network.slots_of(self.node).into_iter();
        let taken = slots.filter_map(|slot| {
            let (in_flight, message) = environment.network.remove(slot)?;
            Some((in_flight.packet.to, *message))
        });
        taken.collect()
    }

    /// Starts a disk write. [`Node::on_synced`] follows once it is durable. A node whose disk is full
    /// halts after the present call.
    pub fn start_write(&mut self) {
        let environment = &mut *self.environment;
        let node = self.node;
        let cause = environment.cause;
        let disk = &mut environment.node(node).disk;
        if disk.is_full() {
            let halt = Some(HaltReason::DiskFull);
            environment.failed_node = Some(FailedNode { node, halt });
        } else if let Some(sync_us) = disk.write(cause) {
            environment.schedule_sync(node, sync_us);
        }
    }

    /// The whole duration of the sync that the disk is busy with; 0 while it is idle.
    #[inline]
    pub fn running_sync_us(&self) -> Micros {
        self.environment.nodes[self.node.index()]
            .disk
            .running_sync_us()
    }

    /// Starts a write to the node's database, for which nothing waits. Returns how long it takes; `None` if it will not
    /// be durable.
    pub fn write_to_database(&mut self) -> Option<Micros> {
        self.environment.node(self.node).disk.write_to_database()
    }

    /// When the present connection to another node was made; `None` while there is none.
    pub fn connected_since(&self, peer: NodeId) -> Option<Micros> {
        self.environment.connected_since(self.node, peer)
    }

    /// Schedules a call of [`Node::wake`].
    pub fn wake_at(&mut self, at: Micros) {
        let environment = &mut *self.environment;
        let node = self.node;
        let cause = environment.cause;
        let env = environment.node(node);
        env.wake_set_by = cause;
        let incarnation = env.incarnation;
        // After a jump of the node's clock, the time may be in the past.
        let at = at.max(environment.now);
        let wake = ScheduledEvent::Wake { node, incarnation };
        environment.queue.push(at, wake);
    }
}
