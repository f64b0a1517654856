//! Runs the transcription beside the real nodes.
//!
//! The trace says which input a real node has got, and the transcription gets the same. Its messages are its own: each
//! is compared with the real one when that leaves, and is delivered when that arrives.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use glassraft_base::{Configuration, NodeId, Role, TimerKind};
use glassraft_raft::configuration_of;
use glassraft_run::{NodeFrame, NodeState, Run};
use glassraft_world::orders::{LoadedNode, Order};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageFault, MessageKind, NodeEvent, Note, Packet, Ruling,
};

use super::figure2::{self, Body, Command, Entry, Message, Persistent, Server};
use super::figure13::Snapshot;
use super::lab::assert_frame_matches_nodes;
use super::section6::{Change, Members};
use super::section8::KEY;

pub(crate) fn index(number: u64) -> usize {
    usize::try_from(number).expect("it is small")
}

/// The transcription on one node, with its disk.
struct Twin {
    server: Server,
    /// The states that the disk may have, oldest first. It must have the first, because a message has revealed it.
    disk: Vec<Persistent>,
    /// The messages that wait for the disk, each with its receiver and the state that it reveals.
    outbox: VecDeque<(usize, Message, Persistent)>,
    /// Whether the present step has begun with a read-only query.
    has_query: bool,
}

impl Twin {
    fn new(node: usize, nodes: usize, state: Persistent) -> Self {
        Self {
            disk: vec![state.clone()],
            server: Server::start(node, nodes, state),
            outbox: VecDeque::new(),
            has_query: false,
        }
    }

    fn save(&mut self) {
        self.disk.extend(self.server.between_writes.take());
        if self.disk.last() != Some(&self.server.state) {
            self.disk.push(self.server.state.clone());
        }
        self.server.apply_committed();
    }

    /// Does whatever has become due, at the latest by the end of a step.
    fn conclude(&mut self, answers: &mut BTreeSet<String>) {
        answers.extend(std::iter::from_fn(|| self.server.answer_query()));
        self.server.continue_change();
    }

    /// The real node chooses when to take a snapshot.
    fn reach_snapshot(&mut self, through: u64) {
        if index(through) > self.server.state.discarded {
            self.server.take_snapshot(index(through));
            self.save();
        }
    }

    fn compare(&self, run: &Run, real: &NodeFrame, at: (&str, u64, NodeId)) {
        let server = &self.server;
        let state = real.role().map_or(&self.disk[0], |_| &server.state);
        assert_eq!(persistent(real, state), *state, "{at:?}");
        let role = match real.role() {
            None => return,
            Some(Role::Leader) => figure2::Role::Leader,
            Some(Role::Follower) => figure2::Role::Follower,
            Some(_) => figure2::Role::Candidate,
        };
        assert_eq!(
            (role, index(real.commit), index(real.applied)),
            (server.role, server.commit_index, server.last_applied),
            "{at:?}"
        );
        assert_eq!(members(&real.configuration), *server.members(), "{at:?}");
        let has_timer = role != figure2::Role::Leader
            && server.may_stand()
            && run.frame().raft_settings().timers();
        assert_eq!(real.election_timer.is_some(), has_timer, "{at:?}");
        let text = real.value(KEY).unwrap_or_default();
        assert_eq!(
            String::from_utf8_lossy(&text),
            server.machine.text,
            "{at:?}"
        );
        let queries = real.raft_contents().expect("it has started").queries();
        // The real node forgets an older query whose client has given up.
        let mut expected = server.queries.iter().rev().map(|query| &query.confirmed);
        let mut found = queries.iter().rev().map(|query| servers(&query.confirmed));
        assert_eq!(found.next().as_ref(), expected.next(), "{at:?}");
        assert!(
            found.all(|one| expected.any(|other| *other == one)),
            "{at:?}"
        );
        for progress in run.frame().progress_of(real.node) {
            let peer = progress.peer().index();
            let matched = index(progress.match_index());
            assert_eq!(matched, server.match_index[peer], "{at:?}");
            if progress.peer() != real.node {
                let next = index(progress.next_index());
                assert_eq!(next, server.next_index[peer], "{at:?}");
            }
        }
    }

    fn post(&mut self, to: usize, message: Message) {
        let state = self.server.state.clone();
        self.outbox.push_back((to, message, state));
    }
}

pub(crate) struct Lockstep {
    /// What the transcription has answered to read-only queries.
    pub(crate) answers: BTreeSet<String>,
    twins: Vec<Twin>,
    messages: BTreeMap<EventId, Message>,
    seen: u64,
    what: String,
}

impl Lockstep {
    /// Begins with a run in which at most the initial configuration has been chosen.
    pub(crate) fn new(run: &Run, seed: u64) -> Self {
        let nodes = &run.frame().nodes;
        let snapshot = Rc::new(Snapshot {
            members: members(&nodes[0].configuration),
            ..Snapshot::default()
        });
        let state = Persistent {
            snapshot,
            ..Persistent::default()
        };
        let twins = (0..nodes.len()).map(|node| Twin::new(node, nodes.len(), state.clone()));
        Self {
            answers: BTreeSet::new(),
            twins: twins.collect(),
            messages: BTreeMap::new(),
            seen: 0,
            what: format!("seed {seed}"),
        }
    }

    /// Gives the new events to the transcription, and compares the nodes that they affect.
    pub(crate) fn catch_up(&mut self, run: &Run) {
        let mut is_affected = vec![false; self.twins.len()];
        for (id, event) in run.trace().since(EventId(self.seen)) {
            match event.kind {
                EventKind::Acted { .. } => is_affected.fill(true),
                _ => is_affected[event.node().index()] = true,
            }
            self.observe(run, id, event);
            // The last event of a step can be at another node, such as the loss of a message.
            if event.ends_raft_step() {
                for twin in &mut self.twins {
                    twin.conclude(&mut self.answers);
                    twin.has_query = false;
                }
            }
            self.twins[event.node().index()].save();
        }
        self.seen = run.trace().len();
        assert_frame_matches_nodes(run, &self.what);
        for (twin, real) in self.twins.iter().zip(&run.frame().nodes) {
            if is_affected[real.node.index()] {
                twin.compare(run, real, (&self.what, self.seen, real.node));
            }
        }
    }

    /// A node has to refuse exactly those membership changes that the transcription refuses.
    pub(crate) fn compare_refusal(&self, run: &Run, action: &Action) {
        if let Some(wanted) = change(action)
            && let NodeState::Up(_) = run.frame().nodes[action.node().index()].state
        {
            let next = self.twins[action.node().index()]
                .server
                .next_configuration(&wanted);
            assert_eq!(
                run.check(action).is_ok(),
                next.is_some(),
                "{}, {wanted:?}",
                self.what
            );
        }
    }

    /// With all disks synced, a message that is still waiting would be one that the real node has left out.
    pub(crate) fn assert_nothing_is_owed(&self) {
        for (node, twin) in self.twins.iter().enumerate() {
            let is_overdue = !twin.outbox.is_empty() && twin.disk.len() == 1;
            assert!(!is_overdue, "{}: server {node} owes a reply", self.what);
        }
    }

    fn observe(&mut self, run: &Run, id: EventId, event: &Event) {
        let node = event.node().index();
        let is_loading = event.cause().is_some() && event.cause() == run.frame().loaded_at();
        match &event.kind {
            EventKind::Acted { action, .. } => match (action.order(), &**action) {
                (Some(Order::Load(rows)), _) => self.load(run, rows),
                (Some(Order::Stand { .. }), _) | (_, Action::Campaign { .. }) => self.stand(node),
                _ if let Some(wanted) = change(action) => {
                    let server = &mut self.twins[node].server;
                    server.append_configuration(
                        server.next_configuration(&wanted).expect(&self.what),
                    );
                }
                _ => {}
            },
            EventKind::Sent { packet, .. } => {
                let message = self.message_for(run, id, packet);
                let at = (&self.what, id);
                assert_eq!(fields(&message), fields_of(packet), "{at:?}");
                self.messages.insert(id, message);
            }
            EventKind::Delivered { sent, packet, .. } => {
                let twin = &mut self.twins[node];
                twin.server.restart_timer = false;
                let from = packet.from.index();
                if is_ruled(run, id, Ruling::VoteDisregarded) {
                    return assert!(
                        packet.kind == MessageKind::VoteRequest && twin.server.may_disregard(),
                        "{}, {id:?}",
                        self.what
                    );
                }
                if let Some(reply) = twin.server.receive(from, self.messages[sent].clone()) {
                    twin.post(from, reply);
                }
                let restarts = twin.server.restart_timer
                    && twin.server.may_stand()
                    && run.frame().raft_settings().timers();
                if run.frame().nodes[node].role().is_some() {
                    assert_eq!(
                        step_has(run, id, resets_timer),
                        restarts,
                        "{}, {id:?}",
                        self.what
                    );
                }
            }
            EventKind::Node {
                event: NodeEvent::Updated(_),
                ..
            } if !self.twins[node].has_query && is_ruled(run, id, Ruling::QueryReceived) => {
                self.twins[node].has_query = true;
                self.twins[node].server.on_query();
            }
            EventKind::Node { event: inner, .. } if !is_loading => {
                self.observe_node(run, event.node(), inner);
            }
            _ => {}
        }
    }

    fn observe_node(&mut self, run: &Run, node: NodeId, event: &NodeEvent) {
        let nodes = self.twins.len();
        let twin = &mut self.twins[node.index()];
        match event {
            NodeEvent::TimedOut(TimerKind::Election) => self.stand(node.index()),
            NodeEvent::Appended { entries } if twin.server.role == figure2::Role::Leader => {
                let has_no_op = run.frame().raft_settings().no_op() || twin.has_query;
                for appended in entries.iter().map(command) {
                    match &appended {
                        Command::Configuration(_) => twin.conclude(&mut self.answers),
                        Command::OfClient(line) if line == "noop" && !has_no_op => {}
                        Command::OfClient(_) => twin.server.append(appended),
                    }
                }
            }
            NodeEvent::Became {
                role: Role::Leader, ..
            } if twin.server.role == figure2::Role::Candidate => {
                twin.server.count_vote(node.index());
            }
            NodeEvent::Compacted { snapshot, .. } => twin.reach_snapshot(*snapshot),
            NodeEvent::Synced { through } => twin.server.on_saved(index(*through)),
            NodeEvent::Crashed(durable) => {
                twin.conclude(&mut self.answers);
                twin.reach_snapshot(durable.snapshot);
                let real = &run.frame().nodes[node.index()];
                let saved = twin
                    .disk
                    .iter()
                    .find(|state| persistent(real, state) == **state);
                *twin = Twin::new(node.index(), nodes, saved.expect(&self.what).clone());
            }
            _ => {}
        }
    }

    fn load(&mut self, run: &Run, rows: &[LoadedNode]) {
        for (node, row) in rows.iter().enumerate() {
            let state = persistent(&run.frame().nodes[node], &self.twins[node].server.state);
            let terms: Vec<u64> = state.log.iter().map(|entry| entry.term).collect();
            let vote = row.vote.map(NodeId::index);
            assert_eq!(
                (&terms, state.current_term, state.voted_for),
                (&row.log, row.term, vote)
            );
            self.twins[node] = Twin::new(node, rows.len(), state);
            let server = &mut self.twins[node].server;
            server.commit_index = if row.is_down { 0 } else { index(row.commit) };
            if let Some(next_index) = &row.next_index {
                server.become_leader();
                server.next_index = next_index.iter().copied().map(index).collect();
            }
            self.twins[node].save();
        }
    }

    fn stand(&mut self, node: usize) {
        let server = &mut self.twins[node].server;
        assert!(server.may_stand(), "{}", self.what);
        let request = server.on_election_timeout();
        let voters = server.members().clone();
        for peer in (0..self.twins.len()).filter(|peer| *peer != node && voters.contains(*peer)) {
            self.twins[node].post(peer, request.clone());
        }
    }

    /// What the transcription sends in place of a real message.
    fn message_for(&mut self, run: &Run, id: EventId, packet: &Packet) -> Message {
        let event = run.trace().get(id).expect("it has just happened");
        let cause = event.cause().expect("a message has a cause");
        match run.trace().get(cause).map(|cause| &cause.kind) {
            Some(EventKind::Sent { packet: first, .. }) if first == packet => {
                return self.messages[&cause].clone();
            }
            Some(EventKind::Acted { action, .. }) => {
                if let Action::Message {
                    sent,
                    fault: MessageFault::Duplicate,
                } = &**action
                {
                    return self.messages[sent].clone();
                }
                if matches!(action.order(), Some(Order::Hand { .. })) && id.0 == cause.0 + 1 {
                    let body = Body::RequestVote {
                        last_log_index: index(packet.index.into()),
                        last_log_term: packet.log_term.into(),
                    };
                    let term = packet.term.into();
                    return Message {
                        term,
                        body,
                        round: 0,
                    };
                }
            }
            _ => {}
        }
        let twin = &mut self.twins[packet.from.index()];
        let to = packet.to.index();
        if matches!(packet.kind, MessageKind::Append | MessageKind::Snapshot) {
            assert_eq!(twin.server.role, figure2::Role::Leader, "{}", self.what);
            return twin.server.request_for(to, packet.entries.into());
        }
        let waiting = twin.outbox.pop_front();
        let (receiver, message, revealed) =
            waiting.unwrap_or_else(|| panic!("{}: Figure 2 sends no {packet:?}", self.what));
        assert_eq!(receiver, to, "{}", self.what);
        let older = twin.disk.iter().position(|state| *state == revealed);
        twin.disk.drain(..older.unwrap_or(0));
        message
    }
}

/// Whether the Raft step that begins with an event has an event of some kind.
fn step_has(run: &Run, first: EventId, is_wanted: impl Fn(&Event) -> bool) -> bool {
    let mut events = run.trace().since(first).map(|(_, event)| event);
    events
        .find(|event| is_wanted(event) || event.ends_raft_step())
        .is_some_and(is_wanted)
}

fn is_ruled(run: &Run, first: EventId, wanted: Ruling) -> bool {
    step_has(run, first, |event| {
        rulings(event).any(|ruling| ruling == wanted)
    })
}

fn resets_timer(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Node {
            event: NodeEvent::TimerReset { .. },
            ..
        }
    )
}

pub(crate) fn rulings(event: &Event) -> impl Iterator<Item = Ruling> {
    event.notes().iter().filter_map(|note| match note {
        Note::Ruled(_, ruling) => Some(*ruling),
        _ => None,
    })
}

fn servers(nodes: &[NodeId]) -> BTreeSet<usize> {
    nodes.iter().map(|node| node.index()).collect()
}

fn members(configuration: &Configuration) -> Members {
    Members {
        old: Some(servers(&configuration.outgoing)).filter(|old| !old.is_empty()),
        new: servers(&configuration.voters),
    }
}

fn change(action: &Action) -> Option<Change> {
    match action.order()? {
        Order::Reconfigure(nodes) => Some(Change::Joint(servers(nodes))),
        Order::AddMember(node) => Some(Change::Add(node.index())),
        Order::RemoveMember(node) => Some(Change::Remove(node.index())),
        _ => None,
    }
}

fn command(entry: &LogEntry) -> Command {
    match configuration_of(entry) {
        Some(configuration) => Command::Configuration(members(&configuration)),
        None => Command::OfClient(entry.as_command().expect("it is a command").to_owned()),
    }
}

/// What a real node keeps on disk. A frame shows neither the state machine in a snapshot nor the initial configuration,
/// so these are taken from the state with which the result is compared.
fn persistent(node: &NodeFrame, compared: &Persistent) -> Persistent {
    let log = node.log.iter().map(|entry| Entry {
        term: entry.term(),
        command: command(entry),
    });
    let mut snapshot = Snapshot::clone(&compared.snapshot);
    snapshot.last_included_index = index(node.snapshot_index);
    if let Some(real) = node
        .raft_contents()
        .and_then(|contents| contents.snapshot())
    {
        snapshot.last_included_term = real.term;
        snapshot.members = members(&real.configuration);
    }
    Persistent {
        current_term: node.term,
        voted_for: node.vote.map(NodeId::index),
        log: log.collect(),
        discarded: index(node.first_index - 1),
        snapshot: Rc::new(snapshot),
    }
}

/// The kind, whether it refuses, its two terms, and then index, entries and commitIndex.
type Fields = (MessageKind, bool, [u64; 2], [usize; 3]);

fn fields(message: &Message) -> Fields {
    let (kind, refuses, log_term, indexes) = match message.body {
        Body::RequestVote {
            last_log_index,
            last_log_term,
        } => {
            let indexes = [last_log_index, 0, 0];
            (MessageKind::VoteRequest, false, last_log_term, indexes)
        }
        Body::VoteReply { granted } => (MessageKind::VoteResponse, !granted, 0, [0; 3]),
        Body::AppendEntries(ref call) => {
            let indexes = [call.prev_log_index, call.entries.len(), call.leader_commit];
            (MessageKind::Append, false, call.prev_log_term, indexes)
        }
        Body::InstallSnapshot(ref snapshot) => (
            MessageKind::Snapshot,
            false,
            snapshot.last_included_term,
            [snapshot.last_included_index, 0, 0],
        ),
        Body::SnapshotReply {
            is_refused,
            last_included_index,
        } => (
            MessageKind::AppendResponse,
            is_refused,
            0,
            // The packet tells such a reply from others by repeating the index.
            [last_included_index, 0, last_included_index],
        ),
        Body::AppendReply {
            success,
            prev_log_index,
            entry_count,
        } => {
            let taken = if success { entry_count } else { 0 };
            let indexes = [prev_log_index + taken, taken, 0];
            (MessageKind::AppendResponse, !success, 0, indexes)
        }
    };
    (kind, refuses, [message.term, log_term], indexes)
}

fn fields_of(packet: &Packet) -> Fields {
    let terms = [packet.term, packet.log_term].map(u64::from);
    let numbers = [packet.index, packet.entries.into(), packet.commit];
    let indexes = numbers.map(|number| index(number.into()));
    (packet.kind, packet.reject, terms, indexes)
}
