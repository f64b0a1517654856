//! Everything around the members: time, the queue, the network, disks, clients and events.

use std::rc::Rc;

use smallvec::SmallVec;

use glassraft_base::{Behaviour, Clock, HaltReason, Micros, NodeId};

use super::annotation::{Annotation, Marks};
use super::clients::{Programs, WorkloadClients};
use super::faults::Backlog;
use super::network::Network;
use super::nodes::Disk;
use super::queue::{EventQueue, ScheduledEvent};
use super::{
    Event, EventId, EventKind, Measurements, Message as _, Note, Packet, Parts, PeerProgress, Setup,
};

/// The state of a node outside its member.
#[derive(Clone, Debug)]
pub struct NodeEnv<I> {
    /// The number of starts. An event scheduled for an earlier incarnation is ignored.
    pub incarnation: u32,
    pub(crate) cluster_id: u64,
    pub disk: Disk,
    pub(crate) clock: Clock,
    /// The input that arrived since the process was paused; `None` unless it is paused.
    pub backlog: Option<Box<Backlog<I>>>,
    /// The time of the last start or resumption; `None` while crashed or paused.
    pub(crate) up_since: Option<Micros>,
    /// The event that last reset the election timer: the cause of its next timeout.
    pub(crate) timer_set_by: Option<EventId>,
    /// The cause of the member's last call to `wake_at`.
    pub(crate) wake_set_by: Option<EventId>,
    /// The progress that was last noted; `None` unless the node led then.
    pub(crate) progress: Option<Rc<[PeerProgress]>>,
}

/// A node that failed in the current step.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FailedNode {
    pub(crate) node: NodeId,
    /// Why the member has to halt; `None` if it halted by itself.
    pub(crate) halt: Option<HaltReason>,
}

/// Everything but the programs on the nodes.
pub struct Environment<S: Parts> {
    pub behaviour: Behaviour,
    pub now: Micros,
    pub queue: EventQueue<S::Timer>,
    pub network: Network<S::Message>,
    /// The environment of each possible node, in the order of their numbers.
    pub nodes: Vec<NodeEnv<S::ClientMessage>>,
    pub clients: S::Clients,
    pub programs: Programs<S::Program, S::Heard>,
    pub workload: WorkloadClients,
    /// Whether nodes belong to different clusters.
    pub(crate) has_several_clusters: bool,
    /// Whether a node may take another for a removed one that it replaces.
    pub has_replaced_nodes: bool,
    pub(crate) failed_node: Option<FailedNode>,
    /// The events of the current step, in the list of the caller of `World`.
    pub(crate) events: Vec<Event>,
    /// The cause of the next event.
    pub cause: Option<EventId>,
    /// What has been measured; `None` unless the caller has switched measurements on.
    pub(crate) measurements: Option<Box<Measurements>>,
    next_event: EventId,
    /// Whether the next event is the first one of an action, or of a step of the world.
    pub(crate) is_next_first: bool,
    first_event_of_step: EventId,
    /// The event after the last Raft step that has ended.
    after_raft_step: EventId,
    /// The notes that have no event yet. They go to the last event of their step or, if that has none, of the next step.
    pub(crate) notes: Vec<Note>,
    /// Room in which a leader's progress is sorted, so that comparing it allocates nothing.
    pub(crate) sorted_progress: Vec<PeerProgress>,
    pub pool: S::Pool,
}

impl<S: Parts<Clients: Clone, Program: Clone, Heard: Clone, ClientMessage: Clone>> Clone
    for Environment<S>
{
    fn clone(&self) -> Self {
        Self {
            queue: self.queue.clone(),
            network: self.network.clone(),
            nodes: self.nodes.clone(),
            clients: self.clients.clone(),
            programs: self.programs.clone(),
            workload: self.workload.clone(),
            notes: self.notes.clone(),
            // None of these affects what happens next.
            events: Vec::new(),
            measurements: None,
            sorted_progress: Vec::new(),
            pool: S::Pool::default(),
            ..*self
        }
    }
}

impl<S: Parts> Environment<S> {
    /// The environment at the start of a run.
    pub fn new(setup: &Setup, seed: u64, clients: S::Clients) -> Self {
        let nodes = NodeId::first(setup.system.max_nodes()).map(|node| NodeEnv {
            incarnation: 0,
            cluster_id: 0,
            disk: Disk::new(setup.disk.sync, seed, node),
            clock: Clock::new(setup.options.tick_us, 0, 0),
            backlog: None,
            up_since: None,
            timer_set_by: None,
            wake_set_by: None,
            progress: None,
        });
        Self {
            behaviour: setup.behaviour,
            now: 0,
            queue: EventQueue::default(),
            network: Network::new(setup, seed),
            nodes: nodes.collect(),
            clients,
            programs: Programs::default(),
            workload: WorkloadClients::new(seed),
            has_several_clusters: false,
            has_replaced_nodes: false,
            failed_node: None,
            events: Vec::new(),
            cause: None,
            measurements: None,
            next_event: EventId(0),
            is_next_first: true,
            first_event_of_step: EventId(0),
            after_raft_step: EventId(0),
            notes: Vec::new(),
            sorted_progress: Vec::new(),
            pool: S::Pool::default(),
        }
    }

    /// The machine of a node.
    pub fn node(&mut self, node: NodeId) -> &mut NodeEnv<S::ClientMessage> {
        &mut self.nodes[node.index()]
    }

    /// Begins a group of events: `cause` is the cause of the first, which in turn is the
    /// cause of the others.
    pub fn begin_step(&mut self, cause: Option<EventId>) {
        self.cause = cause;
        self.first_event_of_step = self.next_event;
    }

    /// Records an event.
    pub fn emit(&mut self, kind: EventKind) -> EventId {
        let id = self.next_event;
        self.next_event.0 += 1;
        let marks = Marks {
            cause: self.cause,
            is_first: std::mem::take(&mut self.is_next_first),
            ..Marks::default()
        };
        self.events.push(Event {
            at: self.now,
            kind,
            annotation: Annotation::new(marks, SmallVec::new()),
        });
        if self
            .cause
            .is_none_or(|cause| cause < self.first_event_of_step)
        {
            self.cause = Some(id);
        }
        id
    }

    /// Records an event about a message, and beside it the fields that the packet lacks.
    #[inline]
    pub(crate) fn emit_about(
        &mut self,
        packet: Packet,
        message: &S::Message,
        kind: EventKind,
    ) -> EventId {
        let id = self.emit(kind);
        if let Some(full) = message.in_full(packet)
            && let Some(event) = self.events.last_mut()
        {
            event.annotation.add_notes([Note::Message(full)]);
        }
        id
    }

    /// Adds a note to the last event of the present step, or to that of the next step if this one has none.
    pub fn note(&mut self, note: Note) {
        self.notes.push(note);
    }

    /// Marks the events since the last Raft step as one Raft step of a node, as far as they belong to the current group of events. Most
    /// ticks of a clock emit no event, and so make no step.
    #[inline]
    pub(crate) fn end_raft_step(&mut self, node: NodeId) {
        let next = self.next_event.0;
        if next > self.first_event_of_step.0 && next > self.after_raft_step.0 {
            self.mark_raft_step(node);
            self.attach_notes();
        } else if !self.notes.is_empty() {
            // These notes would count as part of the step whose event takes the notes.
            self.notes
                .retain(|note| !matches!(note, Note::Waiting(_) | Note::Reached(_)));
        }
    }

    fn mark_raft_step(&mut self, node: NodeId) {
        let first = self.first_event_of_step.max(self.after_raft_step);
        self.after_raft_step = self.next_event;
        let count = usize::try_from(self.next_event.0 - first.0).unwrap_or(usize::MAX);
        let earlier = self.events.len().saturating_sub(count);
        let step = &mut self.events[earlier..];
        if let Some(event) = step.first_mut() {
            event
                .annotation
                .change_marks(|marks| marks.begins_step_of = Some(node));
        }
        if let Some(event) = step.last_mut() {
            event
                .annotation
                .change_marks(|marks| marks.ends_step = true);
        }
    }

    /// Moves the notes to the last event. Nobody may have read that event yet.
    #[inline]
    pub(crate) fn attach_notes(&mut self) {
        if !self.notes.is_empty()
            && let Some(last) = self.events.last_mut()
        {
            last.annotation.add_notes(self.notes.drain(..));
        }
    }

    /// Schedules an event for `delay_us` from now.
    pub fn schedule_after(&mut self, delay_us: Micros, event: ScheduledEvent<S::Timer>) {
        self.queue.push(self.now.saturating_add(delay_us), event);
    }
}
