//! The machine on which a node runs.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::{Clock, Configuration, Micros, NodeId};
use glassraft_world::orders::LoadedNode;
use glassraft_world::{DurationRange, RandomPurpose, RandomStream, Setup};

use crate::deferral::Deferred;
use crate::settings::Settings;
use crate::store::RaftContents;

/// What a node has apart from its log and its memory. It survives a crash.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
    pub(crate) node: NodeId,
    pub(crate) nodes: u8,
    pub(crate) clock: Clock,
    pub(crate) settings: Settings,
    pub(crate) election_ticks: u32,
    pub(crate) heartbeat_ticks: u32,
    pub(crate) random: RandomStream,
    /// The state machine with which the node starts. It is empty, unless a rule is changed.
    pub(crate) store: RaftContents,
    /// The index up to which the node takes entries for executed when it starts. It is 0, unless a rule is changed.
    pub(crate) executed: u64,
    /// The peers to which the network holds the next message, each with the number of copies.
    pub(crate) copies_to_hold: BTreeMap<NodeId, u64>,
    /// The configuration before the first entry.
    pub(crate) members: Rc<Configuration>,
    /// Whether the node will crash between saving its next snapshot and shortening its log.
    pub(crate) crashes_in_snapshot: bool,
    /// The election timeouts that the user has given, from the present one on. The last is never used up.
    pub(crate) timeouts: Vec<Micros>,
    /// The range of timeouts that the user has given instead.
    pub(crate) timeout_range: Option<DurationRange>,
    /// The shortest election timeout in the cluster when the user last gave one.
    pub(crate) shared_minimum_us: Option<Micros>,
    /// The row of the table from which the node has started.
    pub(crate) row: Option<LoadedNode>,
    pub(crate) deferred: Deferred,
}

impl Machine {
    pub(crate) fn new(node: NodeId, setup: &Setup, seed: u64, clock: Clock) -> Self {
        Self {
            node,
            nodes: setup.nodes,
            clock,
            settings: Settings::default(),
            election_ticks: setup.options.election_ticks,
            heartbeat_ticks: setup.options.heartbeat_ticks,
            random: RandomStream::new(seed, RandomPurpose::Program, node),
            store: RaftContents::default(),
            executed: 0,
            copies_to_hold: BTreeMap::new(),
            members: Rc::new(Configuration::of_first(setup.nodes)),
            crashes_in_snapshot: false,
            timeouts: Vec::new(),
            timeout_range: None,
            shared_minimum_us: None,
            row: None,
            deferred: Deferred::default(),
        }
    }

    pub(crate) fn reseed(&mut self, seed: u64) {
        self.random = RandomStream::new(seed, RandomPurpose::Program, self.node);
    }

    /// The whole ticks in the shortest timeout that the node can draw.
    pub(crate) fn least_timeout_ticks(&self) -> u32 {
        self.timeout_range.map_or(self.election_ticks, |range| {
            u32::try_from(range.min_us / self.clock.tick_us()).unwrap_or(u32::MAX)
        })
    }

    /// The shortest timeout that the node has been given or can draw.
    pub(crate) fn least_timeout_us(&self) -> Micros {
        let range_us = self.timeout_range.map(|range| range.min_us);
        let given_us = self.timeouts.iter().min().copied().or(range_us);
        given_us.unwrap_or(u64::from(self.election_ticks) * self.clock.tick_us())
    }

    /// The minimum election timeout of §6. An exact timeout stands for one draw from a range that all nodes share, so it
    /// is not that minimum itself.
    pub(crate) fn minimum_timeout_us(&self) -> Micros {
        let shared_us = if self.timeouts.is_empty() {
            None
        } else {
            self.shared_minimum_us
        };
        shared_us.unwrap_or_else(|| self.least_timeout_us())
    }

    pub(crate) fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let node = self.node;
        NodeId::first(self.nodes).filter(move |peer| *peer != node)
    }
}
