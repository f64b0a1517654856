//! A running sentinel.

use std::collections::BTreeMap;

use crate::address::{self, HOST, Process};
use crate::effects::Effects;
use crate::long_id::LongId;
use crate::message::{Body, Message};
use glassraft_base::{Behaviour, NodeId};
use glassraft_world::RandomStream;

use super::instance::{Failover, Peer, Watched};

/// The name under which the primary is known.
pub(super) const MASTER: &str = "mymaster";

/// The settings of a sentinel, with the defaults of Redis 7.0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    pub(crate) down_after_ms: u64,
    pub(crate) failover_timeout_ms: u64,
    pub(crate) quorum: usize,
    pub(crate) parallel_syncs: usize,
}

/// What a sentinel keeps in its configuration file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Memory {
    /// The newest epoch that the sentinel knows. Every election has one of its own.
    pub(crate) epoch: u64,
    pub(crate) primary: NodeId,
    /// The epoch of the election that chose the known primary.
    pub(crate) primary_epoch: u64,
    /// The sentinel's last vote, which it cast in `vote_epoch`.
    pub(crate) vote: Option<NodeId>,
    pub(crate) vote_epoch: u64,
    pub(crate) settings: Settings,
}

impl Memory {
    /// The configuration of a new cluster: n1 is the primary, and a majority has to agree.
    pub(crate) fn new(nodes: u8) -> Self {
        Self {
            epoch: 0,
            primary: NodeId::new(1).expect("numbers start at 1"),
            primary_epoch: 0,
            vote: None,
            vote_epoch: 0,
            settings: Settings {
                down_after_ms: 30_000,
                failover_timeout_ms: 180_000,
                quorum: usize::from(nodes) / 2 + 1,
                parallel_syncs: 1,
            },
        }
    }
}

/// The identifier of the sentinel on a node.
pub(crate) fn id(node: NodeId) -> LongId {
    LongId(0x5e47_1e00 + u64::from(node.number()))
}

#[derive(Clone, Debug)]
pub(crate) struct Sentinel {
    pub(crate) node: NodeId,
    pub(super) behaviour: Behaviour,
    pub(crate) memory: Memory,
    pub(super) servers: BTreeMap<NodeId, Watched>,
    pub(super) peers: BTreeMap<NodeId, Peer>,
    /// Since when enough sentinels agree that the primary is down.
    pub(crate) agreed_down_since_ms: Option<u64>,
    pub(crate) failover: Option<Failover>,
    /// When the sentinel last started a failover or voted for another sentinel.
    pub(super) failover_started_ms: Option<u64>,
    /// Whether the log already says that the next failover has to wait.
    pub(super) has_logged_delay: bool,
    pub(super) last_tick_ms: u64,
    /// When the sentinel leaves TILT mode, in which it does not trust its clock.
    pub(crate) tilt_until_ms: Option<u64>,
}

impl Sentinel {
    /// Starts from the configuration file.
    pub(crate) fn start(
        (node, nodes, behaviour): (NodeId, u8, Behaviour),
        memory: Memory,
        now_ms: u64,
    ) -> Self {
        let others = NodeId::first(nodes).filter(|other| *other != node);
        let servers = NodeId::first(nodes);
        Self {
            node,
            behaviour,
            servers: servers
                .map(|server| (server, Watched::new(server == memory.primary, now_ms)))
                .collect(),
            memory,
            peers: others.map(|peer| (peer, Peer::new(now_ms))).collect(),
            agreed_down_since_ms: None,
            failover: None,
            failover_started_ms: None,
            has_logged_delay: false,
            last_tick_ms: now_ms,
            tilt_until_ms: None,
        }
    }

    /// Handles what is due ten to twenty times a second.
    pub(crate) fn tick(&mut self, now_ms: u64, random: &mut RandomStream, effects: &mut Effects) {
        self.check_clock(now_ms, effects);
        self.ask_everyone(now_ms, effects);
        if self.tilt_until_ms.is_some() {
            return;
        }
        self.form_opinions(now_ms, effects);
        self.check_agreement(now_ms, effects);
        let has_started = self.start_failover_if_needed(now_ms, random, effects);
        if has_started {
            self.ask_for_votes(now_ms, true, effects);
        }
        self.continue_failover(now_ms, random, effects);
        self.ask_for_votes(now_ms, false, effects);
    }

    /// Handles a message of a server or of another sentinel.
    pub(crate) fn deliver(
        &mut self,
        from: NodeId,
        message: Message,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) {
        match (message.from, message.body) {
            (sender, Body::Closed) => self.on_closed(from, sender),
            (sender, Body::Pong) => self.on_pong(from, sender, now_ms),
            (sender, Body::Ping) => effects.send(from, sender, Body::Pong),
            (_, Body::Report(report)) => self.on_report(from, *report, now_ms, effects),
            (_, Body::HelloFrom(hello)) => self.on_hello(&hello, now_ms, effects),
            (_, Body::AskVote { epoch, candidate }) => {
                let vote = self.vote_for(epoch, candidate, now_ms, random, effects);
                effects.send(from, Process::Sentinel, Body::Vote(vote));
            }
            (_, Body::Vote(vote)) => self.on_vote(from, vote, now_ms, effects),
            // Only servers get these messages.
            (
                _,
                Body::Connect
                | Body::Connected
                | Body::Sync { .. }
                | Body::Continue { .. }
                | Body::FullSync(_)
                | Body::Stream { .. }
                | Body::Ack { .. }
                | Body::Info
                | Body::Hello(_)
                | Body::ReplicaOf { .. },
            ) => {}
        }
    }

    /// Whether this sentinel gets no reply from the primary.
    pub(crate) fn is_primary_down(&self) -> bool {
        let primary = self.servers.get(&self.memory.primary);
        primary.is_some_and(|server| server.health.is_down())
    }

    /// The smallest number of sentinels that form a majority.
    pub(super) fn majority(&self) -> usize {
        let sentinels = self.peers.len() + 1;
        sentinels / 2 + 1
    }

    /// Makes another server the known primary.
    pub(super) fn switch_primary(&mut self, primary: NodeId, now_ms: u64, effects: &mut Effects) {
        let old = std::mem::replace(&mut self.memory.primary, primary);
        effects.log(format!(
            "+switch-master {MASTER} {} {}",
            address::words(old),
            address::words(primary)
        ));
        self.failover = None;
        // The minimum time between two failovers applies to one primary only.
        self.failover_started_ms = None;
        self.agreed_down_since_ms = None;
        for (node, server) in &mut self.servers {
            *server = Watched::new(*node == primary, now_ms);
        }
        let others = self.servers.keys().filter(|node| **node != primary);
        // The old primary is the newest of the replicas.
        let replicas = others.copied().filter(|node| *node != old).chain([old]);
        for replica in replicas {
            effects.log(format!("+slave {}", replica_name(replica, primary)));
        }
        for peer in self.peers.values_mut() {
            peer.forget_vote();
        }
    }

    /// The primary in a line of the log.
    pub(super) fn primary_name(&self) -> String {
        format!("master {MASTER} {}", address::words(self.memory.primary))
    }

    /// Another server in a line of the log.
    pub(super) fn replica_name(&self, node: NodeId) -> String {
        replica_name(node, self.memory.primary)
    }

    /// Another sentinel in a line of the log.
    pub(super) fn peer_name(&self, node: NodeId) -> String {
        format!(
            "sentinel {} {HOST} {} @ {MASTER} {}",
            id(node),
            Process::Sentinel.port(node),
            address::words(self.memory.primary)
        )
    }
}

fn replica_name(node: NodeId, primary: NodeId) -> String {
    format!(
        "slave {} {} @ {MASTER} {}",
        address::server(node),
        address::words(node),
        address::words(primary)
    )
}
