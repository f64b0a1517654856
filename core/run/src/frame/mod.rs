//! The state of the whole cluster, folded from events.
//!
//! A [`Frame`] is the state after one event. [`Frame::apply`] turns it into the state after the
//! next one, and reads nothing but the event. Large parts are persistent or reference-counted, so
//! a copy of a frame shares what does not change afterwards. Nodes share their logs
//! ([`SharedLog`]) and keys ([`SharedKeyspace`]) with each other as far as they agree.

mod answers;
mod catalogs;
mod client_moves;
mod compare;
mod electorate;
mod exchange;
mod followed_leader;
mod in_flight;
mod informative_messages;
mod key_frames;
mod key_index;
mod kubernetes_work;
mod lease_timers;
mod links;
mod logs;
mod merge;
mod mishaps;
mod node;
mod notes;
mod origins;
mod other_systems;
mod paper_raft;
mod programs;
mod progress;
mod real_cluster;
mod revisions;
mod shared_keyspace;
mod shared_log;
mod stream_use;
mod streams;
mod timeouts;
mod unsent_votes;

pub use answers::{asked_by_command, told_by_program};
pub use compare::{NodeComparison, compare_nodes};
pub use exchange::{Asked, Exchange, Failure, Told};
pub use in_flight::{InFlightMessage, InFlightMessages};
pub use informative_messages::{Gist, News, Votes};
pub(super) use key_frames::KeyFrames;
pub use key_index::KeyIndex;
pub use lease_timers::{LeaseTimer, LeaseTimers};
pub use links::{LinkOverride, LinkOverrides};

pub use node::{ElectionTimer, Machine, NodeFrame, NodeState};
pub use programs::{ProgramFrame, ProgramFrames};
pub use real_cluster::{
    Catalogs, ClusterReport, MemberCatalog, MemberMetrics, MemberReport, read_report, report_text,
};
pub use shared_keyspace::{Keyspace, SharedKeyspace};
pub use shared_log::SharedLog;
pub use stream_use::StreamUse;
pub use streams::{StreamFrame, StreamFrames};

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::etcd_api::{self, MemberInfo, Response};
use glassraft_base::{BrokenRules, MAX_NODES, Micros, NodeId, NodeOptions, RequestId, Role};
use glassraft_raft::{RuleChanges, Settings};
use glassraft_world::orders::LoadedNode;
use glassraft_world::{
    Action, DurationRange, Event, EventId, EventKind, Exercise, LossReason, MessageFault,
    NodeEvent, Packet, PeerProgress, ProgramEvent, StreamEvent, Topology, Workload,
    founded_cluster,
};

/// How long a lost message or a [`Mishap`] stays in the frame.
pub const LOSS_SHOWN_US: Micros = 600_000;

/// The maximum number of lost messages in a frame. The oldest are dropped.
const MAX_LOST_MESSAGES: usize = 64;

/// A message that was lost recently.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LostMessage {
    /// The event in which the message was sent.
    pub sent: EventId,
    /// The message.
    pub packet: Packet,
    /// When the message was sent.
    pub sent_at: Micros,
    /// When the message would have arrived; `None` if a user held it.
    pub arrives_at: Option<Micros>,
    /// When the message was lost.
    pub at: Micros,
    /// Why the message was lost.
    pub reason: LossReason,
    /// How far the message had travelled, from 0 to 1.
    pub progress: f64,
}

/// The latest crash of a node, or the latest deletion of entries from its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mishap {
    /// The event in which it has happened.
    pub event: EventId,
    /// The node that it has happened to.
    pub node: NodeId,
    /// The index and the term of each entry that a leader's entries have pushed out. A crash has none.
    pub overwritten: Rc<[(u64, u64)]>,
    at: Micros,
}

/// A request without a response so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenRequest {
    /// The node that the request was sent to.
    pub node: NodeId,
    /// Whether Kubernetes has sent the request for itself.
    pub is_background: bool,
}

/// The state of the cluster after an event.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// The number of events applied so far.
    pub events: u64,
    /// The time of the last event.
    pub at: Micros,
    /// The nodes by [`NodeId::index`].
    pub nodes: Vec<Rc<NodeFrame>>,
    /// For each term the index of its last entry that a node has committed. The entry stays committed when this node
    /// crashes.
    committed: Rc<BTreeMap<u64, u64>>,
    /// The links that a user changed.
    pub links: Rc<LinkOverrides>,
    /// The messages in flight, including those that wait for a paused receiver.
    pub in_flight: InFlightMessages,
    /// The messages lost within [`LOSS_SHOWN_US`], oldest first.
    pub lost_messages: VecDeque<LostMessage>,
    /// The open requests.
    pub requests: BTreeMap<RequestId, OpenRequest>,
    /// The highest id of a request or stream so far.
    pub requests_started: u64,
    /// How many commands client programs have read so far.
    pub commands_typed: u64,
    /// The current workload.
    pub workload: Rc<Workload>,
    /// The open request of each workload client.
    pub clients: BTreeMap<u32, RequestId>,
    /// The open streams.
    pub streams: Rc<StreamFrames>,
    /// The client programs that run; etcd has none.
    pub programs: Rc<ProgramFrames>,
    /// The members in the last response that listed them; empty before the first.
    pub members: Rc<Vec<MemberInfo>>,
    /// The last workload that had clients, apart from those that end a test.
    pub last_test: Option<Rc<Workload>>,
    /// The neighbours in the last workload that has broadcast numbers.
    pub topology: Topology,
    /// Whether programs have asked each of [`Service::ALL`](glassraft_world::Service::ALL).
    pub uses_service: [bool; 4],
    /// The number of messages sent so far.
    pub messages_sent: u64,
    /// The last message that was sent or that a user duplicated, and that event. If the same
    /// message is sent again and names this event as its cause, it is a copy.
    last_original: Option<(EventId, Packet)>,
    /// The rules that nodes were set to break during the run.
    newly_broken: BrokenRules,
    /// The progress of each leader, as of the end of its last step.
    progress: Rc<BTreeMap<NodeId, Rc<[PeerProgress]>>>,
    /// The settings of the paper's Raft.
    raft_settings: Settings,
    changed_rules: RuleChanges,
    /// The event in which the nodes were given a table to start from.
    loaded_at: Option<EventId>,
    loaded_rows: Rc<[LoadedNode]>,
    initial_members: Option<Rc<[NodeId]>>,
    given_timeouts: Rc<BTreeMap<NodeId, DurationRange>>,
    /// The origins of each node's values, by [`NodeId::index`].
    origins: Rc<[revisions::Origins; MAX_NODES as usize]>,
    /// The commit index that each node had in its memory when it last crashed.
    commit_at_crash: Rc<BTreeMap<NodeId, u64>>,
    has_broken_assumptions: bool,
    mishaps: Rc<BTreeMap<NodeId, Mishap>>,
    exchanges: Rc<exchange::Exchanges>,
    noted: notes::Noted,
    /// For each node whose vote waits for its disk, the last message that announces it.
    unsent_votes: Rc<Vec<Packet>>,
}

impl Frame {
    /// The state before the first event.
    #[must_use]
    pub fn new(nodes: u8) -> Self {
        Self {
            events: 0,
            at: 0,
            nodes: NodeId::first(nodes)
                .map(|node| Rc::new(NodeFrame::new(node)))
                .collect(),
            committed: Rc::default(),
            links: Rc::default(),
            in_flight: InFlightMessages::default(),
            lost_messages: VecDeque::new(),
            requests: BTreeMap::new(),
            requests_started: 0,
            commands_typed: 0,
            workload: Rc::default(),
            clients: BTreeMap::new(),
            streams: Rc::default(),
            programs: Rc::default(),
            members: Rc::default(),
            last_test: None,
            topology: Topology::default(),
            uses_service: [false; 4],
            messages_sent: 0,
            last_original: None,
            newly_broken: BrokenRules::default(),
            progress: Rc::default(),
            raft_settings: Settings::default(),
            changed_rules: RuleChanges::default(),
            loaded_at: None,
            loaded_rows: Rc::default(),
            initial_members: None,
            given_timeouts: Rc::default(),
            origins: Rc::default(),
            commit_at_crash: Rc::default(),
            has_broken_assumptions: false,
            mishaps: Rc::default(),
            noted: notes::Noted::default(),
            exchanges: Rc::default(),
            unsent_votes: Rc::default(),
        }
    }

    /// The rules that nodes were set to break up to now. `options` are those of the run. Later settings
    /// remove none, because the harm stays.
    #[must_use]
    pub fn broken_rules(&self, options: &NodeOptions) -> BrokenRules {
        self.newly_broken.union(options.all_broken_rules())
    }

    /// The state of a node; `None` if the cluster has no such node yet.
    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&Rc<NodeFrame>> {
        self.nodes.get(node.index())
    }

    /// The leader with the highest term. Leaders of older terms may not know of it yet.
    #[must_use]
    pub fn leader(&self) -> Option<&Rc<NodeFrame>> {
        self.nodes
            .iter()
            .filter(|node| node.role() == Some(Role::Leader))
            .max_by_key(|node| node.term)
    }

    /// The peer URLs of a node, separated by commas: those in `members`, or the default one.
    #[must_use]
    pub fn peer_urls(&self, node: NodeId) -> String {
        let name = node.to_string();
        match self.members.iter().find(|member| member.name == name) {
            Some(member) => member.peer_urls.join(","),
            None => etcd_api::peer_url(node.number().into()),
        }
    }

    /// Whether kube-apiserver keeps its objects in this cluster.
    #[must_use]
    pub fn has_kubernetes(&self) -> bool {
        let mut nodes = self.nodes.iter();
        nodes.any(|node| node.has_kubernetes())
    }

    /// The highest commit index of any node.
    #[must_use]
    pub fn max_commit(&self) -> u64 {
        self.nodes.iter().map(|node| node.commit).max().unwrap_or(0)
    }

    /// Applies the next event. Costs O(log n) in the size of the frame.
    #[inline]
    pub fn apply(&mut self, event: &Event) {
        let id = EventId(self.events);
        self.events += 1;
        self.at = event.at;
        self.expire_lost_messages();
        match &event.kind {
            EventKind::Node { node, event: inner } => {
                match inner {
                    NodeEvent::Committed { index } => self.commit(*node, *index),
                    NodeEvent::Applied { index, changes } => {
                        self.note_origins(*node, *index, changes);
                    }
                    NodeEvent::Restored(_) => self.inherit_origins(*node),
                    NodeEvent::Appended { entries } => self.note_overwritten(id, *node, entries),
                    NodeEvent::Crashed(_) => {
                        self.note_mishap(id, *node, Rc::default());
                        self.note_commit_at_crash(*node);
                        self.release_votes(|vote| vote.from == *node);
                    }
                    NodeEvent::Service(message) => {
                        self.uses_service[message.service as usize] = true;
                    }
                    _ => {}
                }
                if let Some(frame) = self.node_mut(*node) {
                    frame.apply(event.at, inner);
                    if frame.keyspace.needs_merge() || frame.log.needs_merge() {
                        self.merge_shared(*node);
                    }
                }
                if matches!(inner, NodeEvent::Became { .. }) {
                    if !self.changed_rules.is_empty() {
                        self.apply_changed_rules(*node);
                    }
                    if self.loaded_at.is_some() && event.cause() == self.loaded_at {
                        self.apply_loaded_votes(*node);
                    }
                }
            }
            EventKind::Sent {
                packet,
                arrives_at,
                slot,
            } => {
                self.messages_sent += 1;
                self.release_votes(|vote| vote == packet);
                let mut message = InFlightMessage::new(id, *packet, event.at, *arrives_at);
                message.is_copy = self.last_original.is_some_and(|(original_id, original)| {
                    Some(original_id) == event.cause() && original == *packet
                });
                self.last_original = Some((id, *packet));
                self.in_flight.insert(*slot, message);
            }
            EventKind::Delivered { slot, packet, .. } => {
                self.in_flight.clear(*slot);
                if packet.kind.is_vote() && !packet.reject {
                    self.count_vote(packet);
                }
            }
            _ => self.apply_rare(id, event),
        }
        if !event.notes().is_empty() {
            self.apply_notes(event);
        }
    }

    /// Applies the kinds of events that are rare. They are not inlined, which keeps
    /// [`Self::apply`] small and fast for all others.
    #[inline(never)]
    fn apply_rare(&mut self, event_id: EventId, event: &Event) {
        self.note_exchange(event);
        match &event.kind {
            EventKind::Node { .. } | EventKind::Sent { .. } | EventKind::Delivered { .. } => {}
            EventKind::Lost {
                sent,
                packet,
                slot,
                reason,
            } => {
                let message = self.in_flight.remove(*slot);
                self.add_lost_message(LostMessage {
                    sent: *sent,
                    packet: *packet,
                    sent_at: message.map_or(event.at, |message| message.sent_at),
                    arrives_at: message.and_then(|message| message.arrives_at),
                    at: event.at,
                    reason: *reason,
                    progress: message.map_or(0.0, |message| message.progress(event.at)),
                });
            }
            EventKind::Acted { action, .. } => self.apply_action(event_id, action),
            EventKind::Rerouted {
                slot, arrives_at, ..
            } => self.in_flight.reschedule(*slot, event.at, *arrives_at),
            EventKind::Requested {
                id,
                node,
                request,
                client,
                is_external,
            } => {
                let open = OpenRequest {
                    node: *node,
                    is_background: self.is_background_request(request, *is_external),
                };
                self.requests.insert(*id, open);
                self.requests_started = id.0;
                if let Some(client) = client {
                    self.clients.insert(*client, *id);
                }
            }
            EventKind::Responded { id, result, .. } => {
                self.requests.remove(id);
                self.clients.retain(|_, request| request != id);
                let members = result.as_ref().as_ref().map_or(&[][..], Response::members);
                if !members.is_empty() {
                    self.members = Rc::new(members.to_vec());
                }
            }
            EventKind::Stream {
                id,
                node,
                event: inner,
                ..
            } => self.apply_stream_event(event, *id, *node, inner),
            EventKind::Program {
                id,
                node,
                event: inner,
            } => self.apply_program_event(event.at, *id, *node, inner),
        }
    }

    fn apply_stream_event(
        &mut self,
        event: &Event,
        id: RequestId,
        node: NodeId,
        inner: &StreamEvent,
    ) {
        self.requests_started = self.requests_started.max(id.0);
        let is_up = self
            .node(node)
            .is_some_and(|node| node.role().is_some() && !node.is_starting);
        let streams = Rc::make_mut(&mut self.streams);
        match inner {
            StreamEvent::Opened(request) => {
                let stream = StreamFrame::new(event.at, node, !is_up, request);
                streams.insert(id, Rc::new(stream));
            }
            StreamEvent::Closed(_) => {
                streams.remove(&id);
            }
            StreamEvent::Sent(_) | StreamEvent::Received(_) | StreamEvent::Broke(_) => {
                if let Some(stream) = streams.get_mut(&id) {
                    Rc::make_mut(stream).apply(event, inner);
                }
            }
        }
    }

    fn apply_program_event(
        &mut self,
        at: Micros,
        id: RequestId,
        node: NodeId,
        event: &ProgramEvent,
    ) {
        self.requests_started = self.requests_started.max(id.0);
        if matches!(event, ProgramEvent::Typed(_)) {
            self.commands_typed += 1;
        }
        let programs = Rc::make_mut(&mut self.programs);
        match event {
            ProgramEvent::Started(words) => {
                let program = ProgramFrame::new(at, node, Rc::clone(words));
                programs.insert(id, Rc::new(program));
            }
            ProgramEvent::Ended(_) => {
                programs.remove(&id);
            }
            ProgramEvent::Moved(moved) => self.move_client(id, moved.from, node),
            _ => {
                if let Some(program) = programs.get_mut(&id) {
                    Rc::make_mut(program).apply(event);
                }
            }
        }
    }

    /// Applies the effects of an action that no other event reports.
    fn apply_action(&mut self, id: EventId, action: &Action) {
        self.apply_timeouts(action);
        self.note_assumptions(action);
        if matches!(action, Action::Wipe { .. } | Action::Join { .. })
            || founded_cluster(action).is_some()
        {
            Rc::make_mut(&mut self.origins)[action.node().index()] = revisions::Origins::default();
        }
        if let Action::Options { options, .. } = action {
            self.newly_broken = self.newly_broken.union(options.all_broken_rules());
        }
        match action {
            Action::Message {
                sent,
                fault: MessageFault::Duplicate,
            } => {
                let original = self.in_flight.get(*sent);
                self.last_original = original.map(|message| (id, message.packet));
            }
            Action::Join { node } => {
                let known = u8::try_from(self.nodes.len()).unwrap_or(u8::MAX);
                let new = NodeId::first(node.number()).skip(known.into());
                self.nodes
                    .extend(new.map(|added| Rc::new(NodeFrame::new(added))));
                self.nodes[node.index()] = Rc::new(NodeFrame::new(*node));
            }
            Action::Link { from, to, change } => {
                Rc::make_mut(&mut self.links).change(*from, *to, *change);
            }
            Action::Partition { groups } => {
                let nodes: Vec<NodeId> = self.nodes.iter().map(|node| node.node).collect();
                Rc::make_mut(&mut self.links).partition(&nodes, groups);
            }
            _ if let Some(config) = founded_cluster(action) => {
                // The new cluster uses the default peer URLs.
                self.members = Rc::default();
                if let Some(frame) = self.node_mut(action.node()) {
                    frame.wipe();
                    frame.bootstrap(&config);
                }
            }
            Action::Order { order, .. } => self.apply_order(id, order),
            Action::Heal => Rc::make_mut(&mut self.links).heal(),
            Action::Workload { workload } => {
                if workload.exercise == Some(Exercise::Broadcast) {
                    self.topology = workload.maelstrom.topology;
                }
                self.workload = Rc::new(workload.clone());
                if workload.clients > 0 && !workload.maelstrom.is_final {
                    self.last_test = Some(Rc::clone(&self.workload));
                }
            }
            Action::Pause { node }
            | Action::Resume { node }
            | Action::Disk { node, .. }
            | Action::Clock { node, .. }
            | Action::Options { node, .. } => {
                if let Some(frame) = self.node_mut(*node) {
                    frame.apply_action(action);
                }
            }
            Action::Wipe { node } => {
                if let Some(frame) = self.node_mut(*node) {
                    frame.wipe();
                }
            }
            _ => {}
        }
    }

    fn node_mut(&mut self, node: NodeId) -> Option<&mut NodeFrame> {
        self.nodes.get_mut(node.index()).map(Rc::make_mut)
    }

    #[cold]
    fn merge_shared(&mut self, node: NodeId) {
        let node = node.index();
        if self.nodes[node].keyspace.needs_merge() {
            merge::merge_keyspaces(&mut self.nodes, node);
        }
        if self.nodes[node].log.needs_merge() {
            merge::merge_logs(&mut self.nodes, node);
        }
    }

    fn add_lost_message(&mut self, message: LostMessage) {
        if self.lost_messages.len() == MAX_LOST_MESSAGES {
            self.lost_messages.pop_front();
        }
        self.lost_messages.push_back(message);
    }

    fn expire_lost_messages(&mut self) {
        let since = self.at.saturating_sub(LOSS_SHOWN_US);
        while self
            .lost_messages
            .front()
            .is_some_and(|message| message.at < since)
        {
            self.lost_messages.pop_front();
        }
    }
}
