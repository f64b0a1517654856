//! Starts, crashes and halts of nodes.

use crate::environment::{Environment, FailedNode};
use crate::faults::BacklogItem;
use crate::random::{RandomPurpose, RandomStream};
use crate::simulation::{System, World};
use crate::{ActionError, DurationRange, LossReason, Parts};
use glassraft_base::{Clock, NodeId};

use super::Node as _;

impl<S: System> World<S> {
    pub(crate) fn check_crash(&self, node: NodeId) -> Result<(), ActionError> {
        if self.existing_member(node)?.is_running() {
            Ok(())
        } else {
            Err(ActionError::AlreadyDown(node))
        }
    }

    pub(crate) fn check_restart(&self, node: NodeId) -> Result<(), ActionError> {
        if !self.existing_member(node)?.is_running() {
            S::check_restart(self, node)
        } else if self.is_paused(node) {
            Err(ActionError::AlreadyPaused(node))
        } else if self.members[node.index()].lacks_server() {
            Ok(())
        } else {
            Err(ActionError::AlreadyUp(node))
        }
    }

    pub(crate) fn check_wipe(&self, node: NodeId) -> Result<(), ActionError> {
        if self.existing_member(node)?.is_running() {
            Err(ActionError::NotDown(node))
        } else {
            Ok(())
        }
    }

    /// Starts a node of the initial cluster.
    pub(crate) fn start_node(&mut self, node: NodeId) {
        self.environment.begin_step(None);
        let clock = self.start_clock(node);
        let host = &mut self.environment.host(node);
        let member = S::start_node(node, &self.setup, self.seed, clock, host);
        self.environment.node(node).cluster_id = member.cluster_id();
        self.add_member(member);
    }

    /// Starts the clock of a new machine; the first tick comes at a random time within the
    /// first tick interval.
    pub fn start_clock(&mut self, node: NodeId) -> Clock {
        let tick_us = self.setup.options.tick_us;
        let phases = DurationRange {
            min_us: 1,
            max_us: tick_us,
        };
        let phase_us = RandomStream::new(self.seed, RandomPurpose::ClockPhase, node).draw(phases);
        let environment = &mut self.environment;
        let now = environment.now;
        let clock = Clock::new(tick_us, 0, now + phase_us);
        let env = environment.node(node);
        env.clock = clock;
        env.up_since = Some(now);
        environment.schedule_tick(node, now + phase_us);
        clock
    }

    pub(crate) fn restart(&mut self, node: NodeId) {
        let member = &mut self.members[node.index()];
        if member.lacks_server() {
            member.restart_server(&mut self.environment.host(node));
            return;
        }
        S::prepare_restart(self, node);
        let tick_us = self.members[node.index()].next_tick_us();
        let environment = &mut self.environment;
        let now = environment.now;
        let env = environment.node(node);
        env.incarnation += 1;
        env.up_since = Some(now);
        env.clock = Clock::new(tick_us, env.clock.rate_ppm(), now);
        // The first tick comes one interval after the start.
        let first_tick_at = env.clock.tick();
        let clock = env.clock;
        environment.schedule_tick(node, first_tick_at);
        self.members[node.index()].restart(clock, &mut environment.host(node));
    }

    pub(crate) fn crash(&mut self, node: NodeId) {
        let env = self.environment.node(node);
        let has_synced = env
            .backlog
            .as_ref()
            .is_some_and(|backlog| backlog.has_sync());
        let synced_writes = env.disk.crash(has_synced);
        let host = &mut self.environment.host(node);
        self.members[node.index()].crash(synced_writes, host);
        self.disconnect_node(node);
    }

    /// Halts a node that cannot write to its disk, and disconnects a node that halted by
    /// itself.
    #[inline]
    pub(crate) fn halt_failed_nodes(&mut self) {
        if let Some(failed) = self.environment.failed_node.take() {
            self.halt_failed_node(failed);
        }
    }

    #[cold]
    fn halt_failed_node(&mut self, FailedNode { node, halt }: FailedNode) {
        let environment = &mut self.environment;
        if let Some(reason) = halt {
            self.members[node.index()].halt(reason, &mut environment.host(node));
            // The member has reported that it halted.
            environment.failed_node = None;
        }
        environment.node(node).disk.crash(false);
        self.disconnect_node(node);
    }

    /// Drops the backlog of a stopped node, and breaks the connections of its clients.
    pub fn disconnect_node(&mut self, node: NodeId) {
        let environment = &mut self.environment;
        let env = environment.node(node);
        env.up_since = None;
        for item in env
            .backlog
            .take()
            .into_iter()
            .flat_map(|backlog| backlog.into_items())
        {
            if let BacklogItem::Message(slot) = item {
                environment.lose_message(slot, LossReason::ReceiverDown);
            }
        }
        S::disconnect_clients(self, node);
    }

    /// Updates the cluster of a node whose member was replaced.
    pub fn update_cluster_id(&mut self, node: NodeId) {
        let cluster_id = self.members[node.index()].cluster_id();
        let environment = &mut self.environment;
        environment.node(node).cluster_id = cluster_id;
        let mut existing = environment.nodes.iter().take(self.members.len());
        environment.has_several_clusters = existing.any(|env| env.cluster_id != cluster_id);
    }
}

impl<S: Parts> Environment<S> {
    /// Whether two nodes belong to the same cluster.
    pub fn share_cluster(&self, one: NodeId, other: NodeId) -> bool {
        let cluster_id = |node: NodeId| self.nodes.get(node.index()).map(|env| env.cluster_id);
        cluster_id(one) == cluster_id(other)
    }
}
