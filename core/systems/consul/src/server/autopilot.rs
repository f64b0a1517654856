//! Autopilot, with which a leader removes dead servers from the configuration and lets them return (`raft-autopilot` 0.1.6).
//!
//! Every 10 s, the leader removes the servers that gossip regards as failed, but fewer than half of the voters. A removed server
//! that turns out to be alive is added as a non-voter at once, and is promoted in the first round after it has been healthy for
//! 10 s. Each change concerns one server, and waits until the previous one is committed.

use glassraft_base::{Change, Configuration, NodeId};
use glassraft_world::Milestone;

use crate::effects::Effects;
use crate::message::Liveness;
use crate::{address, configurations, uuid};

use super::state::{Server, ServerChange};

/// The time between two rounds (`AutopilotInterval`).
const ROUND_MS: u64 = 10_000;

/// How long a non-voter has to be healthy before it is promoted (`server_stabilization_time`).
const STABILIZATION_MS: u64 = 10_000;

/// The most entries that a healthy server lacks (`max_trailing_logs`).
const MAX_TRAILING_ENTRIES: u64 = 250;

impl Server {
    /// Whether a server has been removed, and has not been seen alive since.
    pub(crate) fn has_left(&self, node: NodeId) -> bool {
        !self.configurations.includes(node) && !self.membership.is_known_to_live(node)
    }

    /// The time of the next round, if it may change something.
    pub(super) fn next_autopilot_deadline_ms(&self) -> Option<u64> {
        if !self.runs_autopilot() {
            return None;
        }
        let has_work = !self.configurations.latest().learners.is_empty()
            || self
                .configurations
                .servers()
                .any(|node| self.has_failed(node));
        has_work.then_some(self.autopilot_at_ms)
    }

    /// Checks the health of the non-voters, and plans the changes of a round that is due.
    pub(super) fn tick_autopilot(&mut self, now_ms: u64) {
        self.track_health(now_ms);
        let Some(overdue_ms) = now_ms.checked_sub(self.autopilot_at_ms) else {
            return;
        };
        // The rounds keep the rhythm that they have had since the server started, whoever leads.
        self.autopilot_at_ms = now_ms + ROUND_MS - overdue_ms % ROUND_MS;
        if !self.runs_autopilot() {
            return;
        }
        let dead = self.removable_servers();
        if let Some(leadership) = &mut self.leadership {
            let promotions = leadership
                .healthy_since_ms
                .iter()
                .filter(|(_, since_ms)| now_ms >= **since_ms + STABILIZATION_MS)
                .map(|(node, _)| (*node, ServerChange::Promote));
            let removals = dead.into_iter().map(|node| (node, ServerChange::Remove));
            leadership.planned_changes = promotions.chain(removals).collect();
        }
    }

    /// Appends the next configuration, if a change is waiting and the latest one is committed.
    pub(super) fn change_configuration(&mut self, effects: &mut Effects<'_>) {
        if !self.runs_autopilot() || !self.configurations.is_committed(self.raft.commit_index()) {
            return;
        }
        let Some((node, change)) = self.next_change() else {
            return;
        };
        let next = changed(self.configurations.latest(), node, change);
        if !self
            .raft
            .propose(configurations::encode(&next).into_bytes())
        {
            return;
        }
        let (command, milestone) = match change {
            ServerChange::Remove => ("RemoveServer", Milestone::ServerRemoved(node)),
            ServerChange::Add => ("AddNonvoter", Milestone::ServerAdded(node)),
            ServerChange::Promote => ("AddVoter", Milestone::ServerPromoted(node)),
        };
        effects.reach(milestone);
        effects.log(format!(
            "agent.server.raft: updating configuration: command={command} server-id={} server-addr={}",
            uuid::of_node(self.seed, node),
            address::rpc(node)
        ));
    }

    /// A change of one server is only safe once the leader has committed an entry of its own term.
    fn runs_autopilot(&self) -> bool {
        self.behaviour.has(Change::ConsulAutopilot)
            && self
                .leadership
                .as_ref()
                .is_some_and(|leadership| leadership.is_ready)
    }

    fn has_failed(&self, node: NodeId) -> bool {
        self.membership.liveness(node) == Liveness::Failed
    }

    fn removable_servers(&self) -> Vec<NodeId> {
        let Configuration {
            voters, learners, ..
        } = &**self.configurations.latest();
        let has_failed = |node: &&NodeId| self.has_failed(**node);
        let minority = voters
            .iter()
            .filter(has_failed)
            .take((voters.len() - 1) / 2);
        learners
            .iter()
            .filter(has_failed)
            .chain(minority)
            .copied()
            .collect()
    }

    fn track_health(&mut self, now_ms: u64) {
        let non_voters = self.configurations.latest().learners.iter().copied();
        let healthy = Vec::from_iter(non_voters.filter(|node| self.is_healthy(*node, now_ms)));
        if let Some(leadership) = &mut self.leadership {
            leadership
                .healthy_since_ms
                .retain(|node, _| healthy.contains(node));
            for node in healthy {
                leadership.healthy_since_ms.entry(node).or_insert(now_ms);
            }
        }
    }

    fn is_healthy(&self, node: NodeId, now_ms: u64) -> bool {
        let needed = self
            .raft
            .last_index()
            .saturating_sub(MAX_TRAILING_ENTRIES)
            .max(1);
        !self.has_failed(node)
            && self
                .raft
                .progress()
                .any(|known| known.peer() == node && known.match_index() >= needed)
            && self
                .leadership
                .as_ref()
                .is_some_and(|leadership| leadership.lease.is_in_contact(node, now_ms))
    }

    /// The first planned change that still makes sense, or else the addition of a server that has returned.
    fn next_change(&mut self) -> Option<(NodeId, ServerChange)> {
        while let Some((node, change)) = self.leadership.as_mut()?.planned_changes.pop_front() {
            if self.has_failed(node) == (change == ServerChange::Remove) {
                return Some((node, change));
            }
        }
        NodeId::first(self.nodes)
            .find(|node| !self.configurations.includes(*node) && !self.has_left(*node))
            .map(|node| (node, ServerChange::Add))
    }
}

fn changed(configuration: &Configuration, node: NodeId, change: ServerChange) -> Configuration {
    let mut next = configuration.clone();
    next.voters.retain(|voter| *voter != node);
    next.learners.retain(|learner| *learner != node);
    match change {
        ServerChange::Remove => {}
        ServerChange::Add => next.learners.push(node),
        ServerChange::Promote => next.voters.push(node),
    }
    next.voters.sort();
    next.learners.sort();
    next
}
