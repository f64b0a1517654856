//! Runs the transcription of Figure 2 beside the real nodes.
//!
//! The trace says which input a real node has got, and the transcription gets the same. Its messages are its own: each
//! is compared with the real one when that leaves, and is delivered when that arrives.

use std::collections::{BTreeMap, VecDeque};

use glassraft_core::base::{NodeId, Role, TimerKind};
use glassraft_core::logs::Table;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::systems::raft::{LoadedNode, Order, Request, Setting};
use glassraft_core::trace::{NodeFrame, Run};
use glassraft_core::world::{
    Action, DiskChange, Event, EventId, EventKind, MessageFault, MessageKind, NodeEvent, Packet,
    Workload,
};
use glassraft_tests::chaos::{Dice, random_fault};

use super::figure2::{self, Body, Entry, Message, Persistent, Server};
use super::lab::{assert_frame_matches_nodes, random_node, random_request, setup, violated};

const RUNS: u64 = 60;
const STEPS: u64 = 1_200;

fn index(number: u64) -> usize {
    usize::try_from(number).expect("it is small")
}

/// The transcription on one node, with its disk.
struct Twin {
    server: Server,
    /// The states that the disk may have, oldest first. It must have the first, because a message has revealed it.
    disk: Vec<Persistent>,
    /// The messages that wait for the disk, each with its receiver and the state that it reveals.
    outbox: VecDeque<(usize, Message, Persistent)>,
}

impl Twin {
    fn new(node: usize, nodes: usize, state: Persistent) -> Self {
        Self {
            disk: vec![state.clone()],
            server: Server::start(node, nodes, state),
            outbox: VecDeque::new(),
        }
    }

    fn save(&mut self) {
        if self.disk.last() != Some(&self.server.state) {
            self.disk.push(self.server.state.clone());
        }
        while self.server.apply_next().is_some() {}
    }

    fn post(&mut self, to: usize, message: Message) {
        let state = self.server.state.clone();
        self.outbox.push_back((to, message, state));
    }
}

struct Lockstep {
    twins: Vec<Twin>,
    messages: BTreeMap<EventId, Message>,
    seen: u64,
    what: String,
}

impl Lockstep {
    /// Gives the new events to the transcription, and compares all nodes.
    fn catch_up(&mut self, run: &Run) {
        for (id, event) in run.trace().since(EventId(self.seen)) {
            self.observe(run, id, event);
            self.twins[event.node().index()].save();
        }
        self.seen = run.trace().len();
        assert_frame_matches_nodes(run, &self.what);
        for (twin, real) in self.twins.iter().zip(&run.frame().nodes) {
            let (server, at) = (&twin.server, (&self.what, self.seen, real.node));
            assert_eq!(persistent(real), server.state, "{at:?}");
            let role = match real.role() {
                None => continue,
                Some(Role::Leader) => figure2::Role::Leader,
                Some(Role::Follower) => figure2::Role::Follower,
                Some(_) => figure2::Role::Candidate,
            };
            assert_eq!(
                (role, index(real.commit), index(real.applied)),
                (server.role, server.commit_index, server.last_applied),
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
    }

    fn observe(&mut self, run: &Run, id: EventId, event: &Event) {
        let node = event.node().index();
        let is_loading = event.cause().is_some() && event.cause() == run.frame().loaded_at();
        match &event.kind {
            EventKind::Acted { action, .. } => match (Order::of(action), &**action) {
                (Some(Order::Load(rows)), _) => self.load(run, &rows),
                (Some(Order::Stand { .. }), _) | (_, Action::Campaign { .. }) => self.stand(node),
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
                if let Some(reply) = twin.server.receive(from, self.messages[sent].clone()) {
                    twin.post(from, reply);
                }
                let restarts = twin.server.restart_timer && run.frame().raft_settings().timers();
                assert_eq!(resets_timer(run, id), restarts, "{}, {id:?}", self.what);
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
                let commands = entries.iter().filter_map(LogEntry::as_command);
                let has_no_op = run.frame().raft_settings().no_op();
                for command in commands.filter(|command| *command != "noop" || has_no_op) {
                    twin.server.on_client_command(command.to_owned());
                }
            }
            NodeEvent::Synced { through } => twin.server.on_saved(index(*through)),
            NodeEvent::Crashed(_) => {
                let saved = persistent(&run.frame().nodes[node.index()]);
                assert!(twin.disk.contains(&saved), "{}, {node}", self.what);
                *twin = Twin::new(node.index(), nodes, saved);
            }
            _ => {}
        }
    }

    fn load(&mut self, run: &Run, rows: &[LoadedNode]) {
        for (node, row) in rows.iter().enumerate() {
            let state = persistent(&run.frame().nodes[node]);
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
        let request = self.twins[node].server.on_election_timeout();
        for peer in (0..self.twins.len()).filter(|peer| *peer != node) {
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
                if matches!(Order::of(action), Some(Order::Hand { .. })) && id.0 == cause.0 + 1 {
                    let body = Body::RequestVote {
                        last_log_index: index(packet.index.into()),
                        last_log_term: packet.log_term.into(),
                    };
                    let term = packet.term.into();
                    return Message { term, body };
                }
            }
            _ => {}
        }
        let (twin, to) = (&mut self.twins[packet.from.index()], packet.to.index());
        if packet.kind == MessageKind::Append {
            assert_eq!(twin.server.role, figure2::Role::Leader, "{}", self.what);
            return twin.server.append_entries_for(to, packet.entries.into());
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

/// Whether the Raft step that begins with an event resets the election timer.
fn resets_timer(run: &Run, first: EventId) -> bool {
    for (_, event) in run.trace().since(first) {
        if let EventKind::Node { event: inner, .. } = &event.kind
            && matches!(inner, NodeEvent::TimerReset { .. })
        {
            return true;
        }
        if event.ends_raft_step() {
            break;
        }
    }
    false
}

fn persistent(node: &NodeFrame) -> Persistent {
    let log = node.log.iter().map(|entry| Entry {
        term: entry.term(),
        command: entry.as_command().expect("it is a command").to_owned(),
    });
    Persistent {
        current_term: node.term,
        voted_for: node.vote.map(NodeId::index),
        log: log.collect(),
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

/// A cluster on a bad network, with slow disks in half of the runs.
pub(crate) fn random_run(seed: u64, dice: &mut Dice) -> Run {
    let mut setup = setup(index(2 + dice.roll(6)));
    setup.network.loss_ppm = dice.choose(&[0, 50_000, 200_000]);
    setup.network.duplicate_ppm = dice.choose(&[0, 100_000]);
    setup.network.reorder_ppm = dice.choose(&[0, 300_000]);
    setup.disk.sync.max_us = dice.choose(&[30_000, 300_000]);
    Run::new(setup, seed).expect("the setup is valid")
}

/// A fault, or an order that a correct node could have thought of by itself.
pub(crate) fn random_action(dice: &mut Dice, run: &Run) -> Action {
    let frame = run.frame();
    let (node, to) = (random_node(dice, frame), random_node(dice, frame));
    let leader = frame.leader().map_or(node, |leader| leader.node);
    match dice.roll(16) {
        0 => Action::Crash { node },
        1..=3 => Action::Restart { node },
        4 => Action::Campaign { node },
        5 => Order::Stand {
            term: frame.nodes[node.index()].term + 1 + dice.roll(2),
            asks: vec![to],
        }
        .at(node),
        6 | 7 => Order::Propose {
            count: 1 + dice.roll(3),
        }
        .at(leader),
        8 => Order::Replicate {
            to,
            through: Some(dice.roll(12)),
            once: dice.roll(2) == 0,
        }
        .at(leader),
        9 => {
            let (is_on, is_usual) = (dice.roll(2) == 0, dice.roll(4) > 0);
            let limit = dice.choose(&[None, Some(1), Some(3)]);
            let settings = [
                Setting::NoOp(is_on),
                Setting::MaxEntries(limit),
                Setting::Timers(is_usual),
                Setting::Sending(is_usual),
            ];
            Order::Set(dice.choose(&settings)).action()
        }
        // A vote request that arrives after the election, which chance alone hardly ever brings about.
        10 if frame.leader().is_some() => {
            let winner = &frame.nodes[leader.index()];
            let last = winner.entry(winner.last_index());
            let request = Request::RequestVote {
                term: winner.term,
                last_log_index: winner.last_index(),
                last_log_term: last.map_or(0, LogEntry::term),
            };
            let from = leader;
            Order::Hand { from, request }.at(node)
        }
        _ => random_fault(dice.draw(), frame),
    }
}

/// Returns the highest index that was committed.
fn compare(seed: u64, has_table: bool) -> u64 {
    let mut dice = Dice::new(seed);
    let mut run = random_run(seed, &mut dice);
    let nodes = run.frame().nodes.len();
    let twins = (0..nodes).map(|node| Twin::new(node, nodes, Persistent::default()));
    let mut lockstep = Lockstep {
        twins: twins.collect(),
        messages: BTreeMap::new(),
        seen: 0,
        what: format!("seed {seed}"),
    };
    if has_table {
        let order = Order::load(&Table::random(seed, nodes, 10));
        run.act(order.expect("it is possible").action())
            .expect("nothing has happened");
        lockstep.catch_up(&run);
    }
    let workload = Workload {
        clients: 2,
        ..Workload::default()
    };
    run.act(Action::Workload { workload }).expect("it is valid");
    let mut committed = 0;
    for _ in 0..STEPS {
        if dice.roll(20) == 0 {
            let action = random_action(&mut dice, &run);
            // Figure 2 relies on its disk.
            let change = DiskChange::Lies(true);
            if !matches!(action, Action::Disk { change: of, .. } if of == change) {
                let _may_be_refused = run.act(action);
            }
        } else {
            run.step_until(run.now() + 100_000);
        }
        lockstep.catch_up(&run);
        committed = committed.max(run.frame().max_commit());
    }
    for (twin, real) in lockstep.twins.iter().zip(&run.frame().nodes) {
        // With all disks synced, a message that is still waiting would be one that the real node has left out.
        let revealed = twin.outbox.front().map(|(.., state)| state);
        let is_overdue = revealed.is_some() && twin.disk.len() == 1;
        assert!(!is_overdue, "seed {seed}: {} owes a reply", real.node);
    }
    assert_eq!(violated(&mut run), None, "seed {seed}");
    committed
}

#[test]
fn the_nodes_follow_figure_2_from_empty_logs() {
    let committed: u64 = (0..RUNS).map(|seed| compare(seed, false)).sum();
    assert!(committed > 5 * RUNS, "{committed} entries");
}

#[test]
fn the_nodes_follow_figure_2_from_tables() {
    let committed: u64 = (RUNS..2 * RUNS).map(|seed| compare(seed, true)).sum();
    assert!(committed > 5 * RUNS, "{committed} entries");
}

/// Hand-made messages and lying disks break the assumptions of the raft crate, which must not get to panic about it.
#[test]
fn no_hand_made_message_panics_a_node() {
    let (mut taken, mut refused, mut halts) = (0, 0, 0);
    for seed in 0..300 {
        let mut dice = Dice::new(seed);
        let mut run = random_run(seed, &mut dice);
        let nodes = run.frame().nodes.len();
        let fast = Setting::FastBackUp(dice.roll(2) == 0);
        run.act(Order::Set(fast).action()).expect("it is valid");
        let arbitrary = Order::load(&Table::arbitrary(seed, nodes, 8));
        let order = arbitrary.or_else(|_| Order::load(&Table::random(seed, nodes, 8)));
        run.act(order.expect("a random table is possible").action())
            .expect("nothing has happened");
        for _ in 0..60 {
            let node = random_node(&mut dice, run.frame());
            let hand = Order::Hand {
                from: random_node(&mut dice, run.frame()),
                request: random_request(&mut dice, &run.frame().nodes[node.index()]),
            };
            if run.act(hand.at(node)).is_ok() {
                taken += 1;
                halts += u32::from(run.frame().nodes[node.index()].role().is_none());
            } else {
                refused += 1;
            }
            let _may_be_refused = run.act(random_action(&mut dice, &run));
            run.advance(run.now() + dice.choose(&[0, 20_000, 400_000]));
            assert_frame_matches_nodes(&run, &format!("seed {seed}"));
        }
        // The checks must cope with whatever has become of the logs.
        violated(&mut run);
    }
    let is_varied = taken > 3_000 && refused > 1_000 && halts > 30;
    assert!(is_varied, "{taken} taken, {refused} refused, {halts} halts");
}
