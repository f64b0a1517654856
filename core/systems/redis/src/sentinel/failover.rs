//! The replacement of a primary that is down.

use std::cmp::Reverse;

use crate::address::Process;
use crate::effects::Effects;
use crate::message::Body;
use glassraft_base::{Change, NodeId};
use glassraft_world::{Milestone, RandomStream};

use super::instance::{Failover, Reconfiguration, Step};
use super::state::Sentinel;
use super::watch::INFO_MS;

/// How long a sentinel waits to be elected, unless `failover-timeout` is shorter.
const ELECTION_MS: u64 = 10_000;

/// How old the last reply of a replica may be.
const MAX_SILENCE_MS: u64 = 5_000;

impl Sentinel {
    /// Starts a failover if the sentinels agree that the primary is down.
    pub(super) fn start_failover_if_needed(
        &mut self,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) -> bool {
        if self.agreed_down_since_ms.is_none() || self.failover.is_some() {
            return false;
        }
        let pause_ms = 2 * self.memory.settings.failover_timeout_ms;
        if let Some(last_ms) = self.failover_started_ms
            && now_ms < last_ms + pause_ms
        {
            if !std::mem::replace(&mut self.has_logged_delay, true) {
                let seconds = (last_ms + pause_ms) / 1_000;
                effects.log(format!(
                    "Next failover delay: I will not start a failover before {seconds} s"
                ));
            }
            return false;
        }
        self.start_failover(false, now_ms, random, effects);
        true
    }

    pub(super) fn start_failover(
        &mut self,
        is_ordered: bool,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) {
        self.memory.epoch += 1;
        let epoch = self.memory.epoch;
        effects.log(format!("+new-epoch {epoch}"));
        effects.log(format!("+try-failover {}", self.primary_name()));
        self.failover_started_ms = Some(now_ms + u64::from(random.below(1_000)));
        self.has_logged_delay = false;
        self.failover = Some(Failover {
            step: Step::WaitForVotes,
            epoch,
            promoted: None,
            started_ms: now_ms,
            since_ms: now_ms,
            is_ordered,
        });
        for server in self.servers.values_mut() {
            server.reconfiguration = Reconfiguration::None;
        }
    }

    /// Takes the next step of a running failover, if it is possible.
    pub(super) fn continue_failover(
        &mut self,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) {
        let Some(failover) = self.failover.clone() else {
            return;
        };
        let timeout_ms = self.memory.settings.failover_timeout_ms;
        let is_late = now_ms > failover.since_ms + timeout_ms;
        match failover.step {
            Step::WaitForVotes => self.count_votes(&failover, now_ms, random, effects),
            Step::SelectReplica => match self.select_replica(now_ms) {
                None => {
                    effects.reach(Milestone::NoSuitableReplica);
                    self.abort_failover("no-good-slave", effects);
                }
                Some(replica) => {
                    let name = self.replica_name(replica);
                    effects.log(format!("+selected-slave {name}"));
                    effects.log(format!("+failover-state-send-slaveof-noone {name}"));
                    effects.reach(Milestone::ReplicaSelected(replica));
                    self.set_step(Step::Promote, Some(replica), now_ms);
                }
            },
            Step::Promote => {
                let replica = failover.promoted.unwrap_or(self.memory.primary);
                let server = self.servers.get(&replica);
                if server.is_some_and(|server| server.health.is_connected) {
                    let epoch = failover.epoch;
                    let order = Body::ReplicaOf {
                        primary: None,
                        epoch,
                    };
                    effects.send(replica, Process::Server, order);
                    let name = self.replica_name(replica);
                    effects.log(format!("+failover-state-wait-promotion {name}"));
                    self.set_step(Step::WaitForPromotion, Some(replica), now_ms);
                } else if is_late {
                    self.abort_failover("slave-timeout", effects);
                }
            }
            Step::WaitForPromotion if is_late => self.abort_failover("slave-timeout", effects),
            Step::WaitForPromotion => {}
            Step::Reconfigure => self.reconfigure_replicas(&failover, is_late, now_ms, effects),
        }
    }

    fn count_votes(
        &mut self,
        failover: &Failover,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) {
        let winner = self.election_winner(failover.epoch, now_ms, random, effects);
        if winner == Some(self.node) || failover.is_ordered {
            let name = self.primary_name();
            effects.log(format!("+elected-leader {name}"));
            effects.log(format!("+failover-state-select-slave {name}"));
            if !failover.is_ordered {
                effects.reach(Milestone::FailoverAuthorised);
            }
            self.set_step(Step::SelectReplica, None, now_ms);
        } else if now_ms > self.election_ends_ms(failover) {
            effects.reach(Milestone::FailoverUnauthorised(
                self.memory
                    .settings
                    .failover_timeout_ms
                    .saturating_mul(2_000),
            ));
            self.abort_failover("not-elected", effects);
        }
    }

    /// When a sentinel stops waiting for its election (`sentinelFailoverWaitStart`).
    fn election_ends_ms(&self, failover: &Failover) -> u64 {
        if !self.behaviour.has(Change::SentinelElectionTime) {
            return failover.started_ms + ELECTION_MS;
        }
        let started_ms = self.failover_started_ms.unwrap_or(failover.started_ms);
        started_ms + ELECTION_MS.min(self.memory.settings.failover_timeout_ms)
    }

    fn set_step(&mut self, step: Step, promoted: Option<NodeId>, now_ms: u64) {
        if let Some(failover) = &mut self.failover {
            failover.step = step;
            failover.promoted = promoted;
            failover.since_ms = now_ms;
        }
    }

    fn abort_failover(&mut self, why: &str, effects: &mut Effects) {
        effects.log(format!("-failover-abort-{why} {}", self.primary_name()));
        self.failover = None;
    }

    /// The best replica: lowest priority, then most data, then smallest identifier.
    pub(super) fn select_replica(&self, now_ms: u64) -> Option<NodeId> {
        let settings = &self.memory.settings;
        let primary = self.servers.get(&self.memory.primary)?;
        let primary_down_ms = primary
            .health
            .down_since_ms
            .map_or(0, |since_ms| now_ms - since_ms);
        let max_cut_ms = primary_down_ms + 10 * settings.down_after_ms;
        // While the primary is up, replicas are asked for reports less often (`sentinelSelectSlave`).
        let is_up = !primary.health.is_down() && self.behaviour.has(Change::SentinelGoodReplica);
        let max_report_age_ms = if is_up { 3 * INFO_MS } else { MAX_SILENCE_MS };
        let replicas = self
            .servers
            .iter()
            .filter(|(node, _)| **node != self.memory.primary);
        let candidates = replicas.filter_map(|(node, server)| {
            let health = &server.health;
            let report = server.report.as_ref()?;
            let is_good = health.is_connected
                && !health.is_down()
                && now_ms <= health.replied_ms + MAX_SILENCE_MS
                && now_ms <= server.reported_ms + max_report_age_ms
                && report.priority > 0
                && report.link_down_ms <= max_cut_ms;
            let rank = (
                report.priority,
                Reverse(report.offset),
                report.run_id.to_string(),
            );
            is_good.then_some((rank, *node))
        });
        candidates.min().map(|(_, node)| node)
    }

    /// Handles the chosen replica's report that it is now a primary.
    pub(super) fn on_promoted(&mut self, node: NodeId, now_ms: u64, effects: &mut Effects) {
        let epoch = self.failover.as_ref().map(|failover| failover.epoch);
        self.memory.primary_epoch = epoch.unwrap_or(self.memory.epoch);
        effects.log(format!("+promoted-slave {}", self.replica_name(node)));
        effects.log(format!(
            "+failover-state-reconf-slaves {}",
            self.primary_name()
        ));
        self.set_step(Step::Reconfigure, Some(node), now_ms);
        self.greet_soon();
    }

    /// Lets the other replicas follow the new primary, a few at a time. Ends the failover after the last.
    fn reconfigure_replicas(
        &mut self,
        failover: &Failover,
        is_late: bool,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Some(promoted) = failover.promoted else {
            return;
        };
        let old = self.memory.primary;
        let others: Vec<NodeId> = self
            .servers
            .keys()
            .copied()
            .filter(|node| ![old, promoted].contains(node))
            .collect();
        let state_of = |sentinel: &Self, node: &NodeId| {
            let server = sentinel.servers.get(node);
            server.map_or(Reconfiguration::Done, |server| {
                if server.health.is_down() {
                    Reconfiguration::Done
                } else {
                    server.reconfiguration
                }
            })
        };
        let is_running =
            |state| matches!(state, Reconfiguration::Sent | Reconfiguration::InProgress);
        let mut running = others
            .iter()
            .filter(|node| is_running(state_of(self, node)))
            .count();
        for node in &others {
            let is_waiting = state_of(self, node) == Reconfiguration::None;
            if is_waiting && (running < self.memory.settings.parallel_syncs || is_late) {
                self.order_to_follow(*node, promoted, effects);
                effects.log(format!("+slave-reconf-sent {}", self.replica_name(*node)));
                if let Some(server) = self.servers.get_mut(node) {
                    server.reconfiguration = Reconfiguration::Sent;
                }
                running += 1;
            }
        }
        let is_done = others
            .iter()
            .all(|node| state_of(self, node) == Reconfiguration::Done);
        if is_done || is_late {
            let why = if is_done { "" } else { "-for-timeout" };
            effects.log(format!("+failover-end{why} {}", self.primary_name()));
            self.switch_primary(promoted, now_ms, effects);
        }
    }
}
