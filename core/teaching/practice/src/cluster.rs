//! Real nodes that do nothing unless they are told to.

use glassraft_base::{Behaviour, Micros, NodeId};
use glassraft_logs::{Row, Table};
use glassraft_run::Run;
use glassraft_world::orders::{LoadedNode, Order, RuleChange, Setting};
use glassraft_world::{DurationRange, EventId, EventKind, Packet, Setup, SystemKind};

/// The behaviour under which the questions were first generated.
const BEHAVIOUR: Behaviour = Behaviour(7);

/// The time of a message or a disk write. It is constant, so that the result of an order depends on no random number.
const DELAY_US: Micros = 10;

/// The time after an order, which is enough for 30 round trips.
const PAUSE_US: Micros = 1_000;

/// What all nodes hold at one moment, by [`NodeId::index`].
pub(crate) type State = Vec<LoadedNode>;

/// A cluster of the paper's Raft in manual mode.
pub(crate) struct Cluster(Run);

impl Cluster {
    pub(crate) fn new(nodes: u8) -> Self {
        let mut setup = Setup::of_system(SystemKind::Raft);
        setup.nodes = nodes;
        setup.behaviour = BEHAVIOUR;
        let latency = &mut setup.network.latency;
        latency.min_us = DELAY_US;
        latency.max_us = DELAY_US;
        setup.disk.sync = DurationRange {
            min_us: DELAY_US,
            max_us: DELAY_US,
        };
        let mut cluster = Self(Run::new(setup, 0).expect("a constant setup"));
        cluster.0.stop_keeping_frames();
        cluster.tell_all(&Order::Set(Setting::Timers(false)));
        cluster.tell_all(&Order::Set(Setting::Sending(false)));
        cluster
    }

    /// Nodes in a state that a run has reached, which follow Figure 2 apart from one change.
    pub(crate) fn at(state: &State, change: Option<RuleChange>) -> Self {
        let mut cluster = Self::new(u8::try_from(state.len()).unwrap_or(u8::MAX));
        // No question shows lastApplied, matchIndex or the votes received, and it may have changed the commitIndex or the role on which
        // they depend, so they are cleared.
        let mut nodes = state.clone();
        for node in &mut nodes {
            node.applied = None;
            node.match_index = None;
            node.votes = None;
        }
        cluster.tell_all(&Order::Load(nodes));
        if let Some(change) = change {
            cluster.tell_all(&Order::Set(Setting::Break(change)));
        }
        cluster
    }

    fn tell_all(&mut self, order: &Order) {
        let accepted = self.0.act(order.action());
        accepted.expect("a new cluster takes any setting, and any state of real nodes");
    }

    /// Gives a node an order, and returns all messages that follow from it. There are none if it is refused.
    pub(crate) fn tell(&mut self, node: NodeId, order: &Order) -> Vec<Packet> {
        let first = EventId(self.0.trace().len());
        if self.0.act(order.at(node)).is_ok() {
            self.0.advance(self.0.now() + PAUSE_US);
        }
        let events = self.0.trace().since(first);
        let sent = events.filter_map(|(_, event)| match event.kind {
            EventKind::Sent { packet, .. } => Some(packet),
            _ => None,
        });
        sent.collect()
    }

    /// Lets a node stand in a term. Its requests are lost, apart from those to the nodes that it `reaches`.
    pub(crate) fn stand(&mut self, node: NodeId, term: u64, reaches: impl Fn(NodeId) -> bool) {
        let all = NodeId::first(self.0.setup().nodes);
        let asks = all.filter(|to| *to != node && reaches(*to)).collect();
        self.tell(node, &Order::Stand { term, asks });
    }

    pub(crate) fn propose(&mut self, leader: NodeId, count: u64) {
        if count > 0 {
            self.tell(leader, &Order::Propose { count });
        }
    }

    /// Lets a leader send its entries up to an index, in as many round trips as it takes.
    pub(crate) fn replicate(&mut self, leader: NodeId, to: NodeId, last: u64) -> Vec<Packet> {
        let through = Some(last);
        let once = false;
        self.tell(leader, &Order::Replicate { to, through, once })
    }

    pub(crate) fn node(&self, node: NodeId) -> LoadedNode {
        let real = self.0.real_raft_node(node);
        real.expect("a node of this cluster")
    }

    pub(crate) fn state(&self) -> State {
        let all = NodeId::first(self.0.setup().nodes);
        all.map(|node| self.node(node)).collect()
    }
}

/// The nodes of a state with their names.
pub(crate) fn named(state: &State) -> impl Iterator<Item = (NodeId, &LoadedNode)> {
    NodeId::first(u8::try_from(state.len()).unwrap_or(u8::MAX)).zip(state)
}

pub(crate) fn logs_of(state: &State) -> Vec<Vec<u64>> {
    state.iter().map(|node| node.log.clone()).collect()
}

pub(crate) fn leads(node: &LoadedNode) -> bool {
    node.next_index.is_some()
}

pub(crate) fn highest_term(state: &State) -> u64 {
    state.iter().map(|node| node.term).max().unwrap_or(0)
}

/// The state after all nodes have restarted.
pub(crate) fn restarted(state: &State) -> State {
    let mut nodes = state.clone();
    for node in &mut nodes {
        node.commit = 0;
        node.next_index = None;
    }
    nodes
}

/// A state as a table in a lesson.
pub(crate) fn table_of(state: &State) -> String {
    let rows = state.iter().map(|node| {
        Row::new(Some(node.log.clone()))
            .with_term(Some(node.term))
            .with_vote(Some(node.vote))
            .with_commit(Some(node.commit))
            .with_leading(leads(node))
    });
    let table = Table::of_rows(rows.collect(), 1);
    table.expect("a run stays within the limits").to_string()
}
