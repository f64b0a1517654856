//! The world: steps from event to event, and takes the user's actions.

use std::any::Any;
use std::fmt::Debug;
use std::rc::Rc;

use glassraft_base::{Clock, Micros, NodeId, RequestId, invariant};

use super::action_error::ensure;
use super::environment::Environment;
use super::nodes::{Node, NodeHost};
use super::queue::ScheduledEvent;
use super::random::next_seed;
use super::{
    Action, ActionError, Event, EventKind, Measurements, Parts, PeerProgress, Setup, SetupError,
    Simulation,
};

/// A system whose nodes and clients live in a world: etcd, or one of its alternatives.
///
/// The world does the rest: time, network, disks, clocks and their faults.
pub trait System: Parts<Node: Node<Self>, Program: ProgramHandler<Self>> {
    /// Whether clients can work as those of Maelstrom ([`Workload`](super::Workload)).
    const HAS_MAELSTROM_CLIENTS: bool = false;

    /// The clients at the start of a run.
    fn new_clients(seed: u64) -> Self::Clients;

    /// Starts the program on a node of the initial cluster.
    fn start_node(
        node: NodeId,
        setup: &Setup,
        seed: u64,
        clock: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> Self::Node;

    /// Copies the world if the system supports it, as [`Simulation::fork`] describes.
    fn fork(_: &World<Self>) -> Option<World<Self>> {
        None
    }

    /// Checks whether one of the system's own actions is possible now. Only etcd and the paper's Raft have such
    /// actions: the administrators of others send commands.
    ///
    /// # Errors
    /// The reason for which it is not.
    fn check(_: &World<Self>, _: &Action) -> Result<(), ActionError> {
        Err(ActionError::NotSupported)
    }

    /// Executes one of the system's own actions of a client ([`Action::is_by_client`]). Returns the number
    /// of the request or stream that it starts.
    fn call(_: &mut World<Self>, _: Action) -> Option<RequestId> {
        None
    }

    /// Executes one of the system's own actions that does not come from a client. The action's event has already been emitted.
    fn execute(_: &mut World<Self>, _: &Action) {}

    /// Checks whether the program on a stopped node can start again.
    ///
    /// # Errors
    /// The reason for which it cannot.
    fn check_restart(_: &World<Self>, _: NodeId) -> Result<(), ActionError> {
        Ok(())
    }

    /// Prepares the start of a stopped node.
    fn prepare_restart(_: &mut World<Self>, _: NodeId) {}

    /// Begins the next operation of a client of the workload, which has finished thinking.
    fn start_operation(world: &mut World<Self>, client: u32);

    /// Handles a time for which a client has asked.
    fn on_client_timer(world: &mut World<Self>, timer: Self::Timer);

    /// Breaks the connections to a node that has stopped.
    fn disconnect_clients(world: &mut World<Self>, node: NodeId);
}

/// What the world calls when something happens to a system's client program. The defaults are for systems without
/// such programs.
pub trait ProgramHandler<S: System>: Debug + Sized {
    /// The names of the programs.
    const NAMES: &'static [&'static str] = &[];

    /// Starts a program with its words, the name among them. It may end at once.
    fn start(_: &mut World<S>, _: RequestId, _: NodeId, _: Vec<String>) {}

    /// The user types a line.
    fn read_line(_: &mut World<S>, _: RequestId, _: Vec<String>) {}

    /// The user presses Ctrl-C.
    fn interrupt(_: &mut World<S>, _: RequestId) {}

    /// Ends a program from outside, with this exit status.
    fn end(_: &mut World<S>, _: RequestId, _: i32) {}

    /// Handles what the program hears on its connection.
    fn hear(_: &mut Environment<S>, _: RequestId, _: S::Heard) {}

    /// Closes the connection of a program that does not read it. Returns what the program hears of that.
    fn close(_: &mut Environment<S>, _: RequestId) -> Option<S::Heard> {
        None
    }

    /// Does what was due while the program was paused.
    fn catch_up(_: &mut World<S>, _: RequestId) {}
}

/// A cluster with its network, disks and clients at one moment.
///
/// The world keeps no events: each step appends its events to the list of the caller.
pub struct World<S: System> {
    pub setup: Setup,
    /// The programs by node number.
    pub members: Vec<S::Node>,
    pub environment: Environment<S>,
    pub seed: u64,
    steps: u64,
}

impl<S: System<Node: Clone>> Clone for World<S>
where
    Environment<S>: Clone,
{
    fn clone(&self) -> Self {
        Self {
            setup: self.setup.clone(),
            members: self.members.clone(),
            environment: self.environment.clone(),
            ..*self
        }
    }
}

impl<S: System> World<S> {
    /// Creates a world at time 0 and starts every node.
    ///
    /// # Errors
    /// A field of the setup is out of bounds.
    pub fn new(setup: Setup, seed: u64, events: &mut Vec<Event>) -> Result<Self, SetupError> {
        setup.validate()?;
        let mut world = Self {
            members: Vec::new(),
            environment: Environment::new(&setup, seed, S::new_clients(seed)),
            seed,
            steps: 0,
            setup,
        };
        world.with_event_sink(events, |world| {
            for node in NodeId::first(world.setup.nodes) {
                world.start_node(node);
            }
        });
        Ok(world)
    }

    /// Runs `f` and appends the events that it emits to `events`.
    fn with_event_sink<R>(&mut self, events: &mut Vec<Event>, f: impl FnOnce(&mut Self) -> R) -> R {
        std::mem::swap(events, &mut self.environment.events);
        let earlier = self.environment.events.len();
        self.environment.is_next_first = true;
        let result = f(self);
        if self.environment.events.len() > earlier {
            self.environment.attach_notes();
        }
        std::mem::swap(events, &mut self.environment.events);
        result
    }

    /// The virtual time, in µs since the run began.
    #[must_use]
    pub(crate) fn now(&self) -> Micros {
        self.environment.now
    }

    fn dispatch(&mut self, scheduled: ScheduledEvent<S::Timer>) {
        match scheduled {
            ScheduledEvent::Tick { node, incarnation } => self.on_tick(node, incarnation),
            ScheduledEvent::Arrival { slot, tag } => self.on_arrival(slot, tag),
            ScheduledEvent::Sync { node, incarnation } => self.on_sync(node, incarnation),
            ScheduledEvent::Wake { node, incarnation } => self.on_wake(node, incarnation),
            ScheduledEvent::Resend(connection) => self.on_resend(connection),
            ScheduledEvent::Think(client) => S::start_operation(self, client),
            ScheduledEvent::Client(timer) => S::on_client_timer(self, timer),
        }
    }

    /// Executes an action that was checked. The actions of clients have events of their own;
    /// every other action is recorded as [`EventKind::Acted`].
    fn execute(&mut self, action: Action) -> Option<RequestId> {
        if action.is_by_client() {
            return match action {
                Action::StartProgram { node, words } if self.has_programs() => {
                    Some(self.start_program(node, words))
                }
                Action::Program { program, input } if self.has_programs() => {
                    self.on_program_input(program, input);
                    None
                }
                action => S::call(self, action),
            };
        }
        let action = Rc::new(action);
        self.environment.emit(EventKind::Acted {
            node: action.node(),
            action: Rc::clone(&action),
        });
        self.execute_recorded(&action);
        None
    }

    /// Whether the system has client programs. The streams of etcd's clients can be paused, too.
    fn has_programs(&self) -> bool {
        !S::Program::NAMES.is_empty()
    }

    fn execute_recorded(&mut self, action: &Action) {
        match action {
            Action::Crash { node } => self.crash(*node),
            Action::Restart { node } => self.restart(*node),
            Action::Pause { node } => self.pause(*node),
            Action::Resume { node } => self.resume(*node),
            Action::Disk { node, change } => self.environment.node(*node).disk.change(*change),
            Action::Clock { node, change } => self.change_clock(*node, *change),
            Action::Link { from, to, change } => {
                let now = self.environment.now;
                let links = &mut self.environment.network.links;
                links.change(now, *from, *to, *change);
            }
            Action::Partition { groups } => self.partition(groups),
            Action::Heal => self.heal(),
            Action::Message { sent, fault } => self.apply_message_fault(*sent, *fault),
            Action::Workload { workload } => self.environment.start_workload(workload),
            Action::Wipe { node } => self.members[node.index()].wipe(),
            _ => S::execute(self, action),
        }
    }

    /// Gives the network and the disks other random numbers, and lets `at_node` pass the new seed to each node.
    pub fn reseed(&mut self, number: u32, at_node: fn(&mut S::Node, u64, &mut NodeHost<'_, S>)) {
        self.seed = next_seed(self.seed, number);
        self.environment.network.links.reseed(self.seed);
        for node in NodeId::first(self.setup.system.max_nodes()) {
            self.environment.node(node).disk.reseed(self.seed, node);
            if let Some(member) = self.members.get_mut(node.index()) {
                at_node(member, self.seed, &mut self.environment.host(node));
            }
        }
    }

    /// Adds the program of the next node.
    pub fn add_member(&mut self, member: S::Node) {
        self.members.push(member);
        let capacity = &mut self.environment.network.capacity;
        capacity.divide_among(self.members.len());
        invariant!(self.members.len() <= self.environment.nodes.len());
    }

    /// A node's member, for the check of an action.
    pub fn member(&self, node: NodeId) -> Result<&S::Node, ActionError> {
        let member = self.members.get(node.index());
        member.ok_or(ActionError::NoSuchNode(node))
    }

    /// The member on a node that was not removed from its cluster.
    pub fn existing_member(&self, node: NodeId) -> Result<&S::Node, ActionError> {
        let member = self.member(node)?;
        ensure(!member.is_removed(), ActionError::Removed(node))?;
        Ok(member)
    }

    /// The member on a node that runs and is not paused.
    pub fn active_member(&self, node: NodeId) -> Result<&S::Node, ActionError> {
        let member = self.existing_member(node)?;
        ensure(member.is_running(), ActionError::Down(node))?;
        ensure(!self.is_paused(node), ActionError::AlreadyPaused(node))?;
        Ok(member)
    }

    /// The program on a node, and the host through which it calls the world.
    #[inline]
    pub fn member_and_host(&mut self, node: NodeId) -> (&mut S::Node, NodeHost<'_, S>) {
        let host = self.environment.host(node);
        (&mut self.members[node.index()], host)
    }

    /// Passes something from a client to the program on a node, or to the backlog of a paused one. Returns
    /// whether it was taken: the backlog has a limit.
    pub fn send_input(&mut self, node: NodeId, input: S::ClientMessage) -> bool {
        if let Some(backlog) = &mut self.environment.node(node).backlog {
            return backlog.request(input);
        }
        let (member, mut host) = self.member_and_host(node);
        member.receive(input, &mut host);
        true
    }
}

impl<S: System> Simulation for World<S> {
    fn now(&self) -> Micros {
        self.now()
    }

    fn fork(&self) -> Option<Box<dyn Simulation>> {
        Some(Box::new(S::fork(self)?))
    }

    fn steps(&self) -> u64 {
        self.steps
    }

    fn next_at(&self) -> Option<Micros> {
        self.environment.queue.next_at()
    }

    fn advance_time_to(&mut self, at: Micros) {
        let next = self.next_at().unwrap_or(at);
        self.environment.now = self.now().max(at.min(next));
    }

    fn program(&self, node: NodeId) -> Option<&dyn Any> {
        let member = self.members.get(node.index())?;
        Some(member)
    }

    fn progress(&self, node: NodeId) -> Vec<PeerProgress> {
        let member = self.members.get(node.index());
        member.map_or_else(Vec::new, Node::progress)
    }

    fn connected_since(&self, one: NodeId, other: NodeId) -> Option<Micros> {
        self.environment.connected_since(one, other)
    }

    fn take_measurements(&mut self) -> Measurements {
        let measured = self.environment.measurements.get_or_insert_default();
        std::mem::take(measured)
    }

    fn step_until(&mut self, until: Micros, events: &mut Vec<Event>) -> bool {
        let Some((at, scheduled)) = self.environment.queue.pop(until) else {
            return false;
        };
        self.environment.now = at;
        self.steps += 1;
        self.environment.begin_step(None);
        self.with_event_sink(events, |world| {
            world.dispatch(scheduled);
            world.halt_failed_nodes();
        });
        true
    }

    fn act(
        &mut self,
        action: Action,
        events: &mut Vec<Event>,
    ) -> Result<Option<RequestId>, ActionError> {
        self.check(&action)?;
        self.environment.begin_step(None);
        Ok(self.with_event_sink(events, |world| {
            let id = world.execute(action);
            world.halt_failed_nodes();
            id
        }))
    }

    fn check(&self, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Crash { node } => self.check_crash(*node),
            Action::Restart { node } => self.check_restart(*node),
            Action::Pause { node } => self.check_pause(*node),
            Action::Resume { node } => self.check_resume(*node),
            Action::Disk { node, change } => self.check_disk_change(*node, *change),
            Action::Clock { node, change } => self.check_clock_change(*node, *change),
            Action::Link { from, to, change } => self.check_link_change(*from, *to, *change),
            Action::Partition { groups } => self.check_partition(groups),
            Action::Heal => Ok(()),
            Action::Message { sent, fault } => self.check_message_fault(*sent, *fault),
            Action::Workload { workload } => {
                let is_general = !workload.lin_kv && workload.exercise.is_none();
                ensure(
                    S::HAS_MAELSTROM_CLIENTS || is_general,
                    ActionError::NotSupported,
                )?;
                workload.check()
            }
            Action::Wipe { node } => self.check_wipe(*node),
            Action::StartProgram { node, words } => self.check_start_program(*node, words),
            Action::Program { program, .. } if self.has_programs() => self.check_program(*program),
            Action::Request { .. }
            | Action::WithToken { .. }
            | Action::External { .. }
            | Action::CancelRequest { .. }
            | Action::OpenStream { .. }
            | Action::SendOnStream { .. }
            | Action::CloseStream { .. }
            | Action::Program { .. }
            | Action::Dial(_)
            | Action::Memo { .. }
            | Action::Output { .. }
            | Action::Campaign { .. }
            | Action::ElectionTimeout { .. }
            | Action::TimeoutRange(_)
            | Action::TransferLeader { .. }
            | Action::Options { .. }
            | Action::Join { .. }
            | Action::Reconfigure { .. }
            | Action::Restore { .. }
            | Action::NewCluster { .. }
            | Action::Order { .. }
            | Action::Reseed { .. } => S::check(self, action),
        }
    }
}
