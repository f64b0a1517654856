//! Questions to the servers and sentinels, and what follows from the replies.

use crate::address::Process;
use crate::effects::Effects;
use crate::message::{Body, Hello, Report};
use glassraft_base::{Change, NodeId};
use glassraft_world::Milestone;

use super::instance::{Health, Reconfiguration, Step};
use super::state::Sentinel;

/// The pauses between two questions of each kind.
const PING_MS: u64 = 1_000;
pub(super) const INFO_MS: u64 = 10_000;
const HELLO_MS: u64 = 2_000;

/// How long a server has to claim that it is a second primary before it is corrected.
const PATIENCE_MS: u64 = 4 * HELLO_MS;

/// A longer pause between two ticks means that the process or its clock was disturbed.
const TILT_TRIGGER_MS: u64 = 2_000;
pub(super) const TILT_MS: u64 = 30_000;
/// A wait of more than a day is not shown as a timer.
const MAX_SHOWN_WAIT_MS: u64 = 86_400_000;

impl Sentinel {
    /// Notices that the process was paused or that the clock has jumped.
    pub(super) fn check_clock(&mut self, now_ms: u64, effects: &mut Effects) {
        let passed_ms = now_ms.saturating_sub(self.last_tick_ms);
        self.last_tick_ms = now_ms;
        if passed_ms > TILT_TRIGGER_MS {
            if self.tilt_until_ms.is_none() {
                effects.reach(Milestone::Tilted);
                effects.log("+tilt #tilt mode entered");
            }
            self.tilt_until_ms = Some(now_ms + TILT_MS);
        } else if self
            .tilt_until_ms
            .is_some_and(|until_ms| until_ms <= now_ms)
        {
            self.tilt_until_ms = None;
            effects.log("-tilt #tilt mode exited");
        }
    }

    /// Sends the questions that are due.
    pub(super) fn ask_everyone(&mut self, now_ms: u64, effects: &mut Effects) {
        let ping_ms = PING_MS.min(self.memory.settings.down_after_ms);
        let hello = Hello {
            sentinel: self.node,
            epoch: self.memory.epoch,
            primary: self.announced_primary(),
            primary_epoch: self.memory.primary_epoch,
        };
        let primary = self.memory.primary;
        let is_urgent = self.failover.is_some()
            || self
                .servers
                .get(&primary)
                .is_some_and(|server| server.health.is_down());
        for (node, server) in &mut self.servers {
            if ping(&mut server.health, ping_ms, now_ms) {
                effects.send(*node, Process::Server, Body::Ping);
            }
            if !server.health.is_connected {
                continue;
            }
            let is_cut_off = server
                .report
                .as_ref()
                .is_some_and(|report| report.link_down_ms > 0);
            let info_ms = if *node != primary && (is_urgent || is_cut_off) {
                PING_MS
            } else {
                INFO_MS
            };
            if server
                .asked_ms
                .is_none_or(|asked_ms| now_ms > asked_ms + info_ms)
            {
                server.asked_ms = Some(now_ms);
                effects.send(*node, Process::Server, Body::Info);
            }
            if now_ms > server.greeted_ms + HELLO_MS {
                server.greeted_ms = now_ms;
                effects.send(*node, Process::Server, Body::Hello(hello));
            }
        }
        for (node, peer) in &mut self.peers {
            if ping(&mut peer.health, ping_ms, now_ms) {
                effects.send(*node, Process::Sentinel, Body::Ping);
            }
        }
    }

    /// Lets the next hello go out at once.
    pub(super) fn greet_soon(&mut self) {
        for server in self.servers.values_mut() {
            server.greeted_ms = 0;
        }
    }

    /// The primary in a hello. After a promotion it is the new one already.
    fn announced_primary(&self) -> NodeId {
        self.failover
            .as_ref()
            .filter(|failover| failover.step == Step::Reconfigure)
            .and_then(|failover| failover.promoted)
            .unwrap_or(self.memory.primary)
    }

    /// The primary to which the sentinel sends its clients.
    pub(crate) fn primary_for_clients(&self) -> NodeId {
        if self.behaviour.has(Change::RedisFailoverStates) {
            self.announced_primary()
        } else {
            self.memory.primary
        }
    }

    pub(super) fn on_pong(&mut self, from: NodeId, sender: Process, now_ms: u64) {
        if let Some(health) = self.health_mut(from, sender) {
            health.is_connected = true;
            health.silent_since_ms = None;
            health.replied_ms = now_ms;
        }
    }

    pub(super) fn on_closed(&mut self, from: NodeId, sender: Process) {
        if let Some(health) = self.health_mut(from, sender) {
            health.is_connected = false;
        }
    }

    fn health_mut(&mut self, node: NodeId, process: Process) -> Option<&mut Health> {
        match process {
            Process::Server => self.servers.get_mut(&node).map(|server| &mut server.health),
            Process::Sentinel => self.peers.get_mut(&node).map(|peer| &mut peer.health),
        }
    }

    /// From when until when the sentinel waits for an overdue reply of the primary, or for its next chance to replace it.
    pub(crate) fn wait_ms(&self, now_ms: u64) -> Option<(u64, u64)> {
        let settings = &self.memory.settings;
        let health = &self.servers.get(&self.memory.primary)?.health;
        let (since_ms, span_ms) = if self.failover.is_some() || self.tilt_until_ms.is_some() {
            return None;
        } else if health.is_down() {
            (
                self.agreed_down_since_ms.and(self.failover_started_ms)?,
                2 * settings.failover_timeout_ms,
            )
        } else {
            (health.silent_since_ms?, settings.down_after_ms)
        };
        (now_ms > since_ms + PING_MS && span_ms <= MAX_SHOWN_WAIT_MS)
            .then(|| (since_ms, since_ms + span_ms))
    }

    /// Decides which programs are down.
    pub(super) fn form_opinions(&mut self, now_ms: u64, effects: &mut Effects) {
        let after_ms = self.memory.settings.down_after_ms;
        let checks_role = self.behaviour.has(Change::SentinelPrimaryRole);
        let mut changes = Vec::new();
        for (node, server) in &mut self.servers {
            // A primary that stays a replica is as good as down (`sentinelCheckSubjectivelyDown`).
            let has_left = checks_role
                && *node == self.memory.primary
                && !server.is_primary
                && now_ms > server.role_since_ms + after_ms + 2 * INFO_MS;
            if let Some(is_down) = judge(&mut server.health, has_left, after_ms, now_ms) {
                changes.push((*node, Process::Server, is_down));
            }
        }
        for (node, peer) in &mut self.peers {
            if let Some(is_down) = judge(&mut peer.health, false, after_ms, now_ms) {
                changes.push((*node, Process::Sentinel, is_down));
            }
        }
        for (node, process, is_down) in changes {
            let name = match process {
                Process::Sentinel => self.peer_name(node),
                Process::Server if node == self.memory.primary => self.primary_name(),
                Process::Server => self.replica_name(node),
            };
            if is_down && (node, process) == (self.memory.primary, Process::Server) {
                effects.reach(Milestone::PrimarySuspected(node));
            }
            let sign = if is_down { '+' } else { '-' };
            effects.log(format!("{sign}sdown {name}"));
        }
    }

    /// Handles what a server says about itself.
    pub(super) fn on_report(
        &mut self,
        node: NodeId,
        report: Report,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let is_primary = node == self.memory.primary;
        let name = if is_primary {
            self.primary_name()
        } else {
            self.replica_name(node)
        };
        let Some(server) = self.servers.get_mut(&node) else {
            return;
        };
        if let Some(last) = &server.report
            && last.run_id != report.run_id
        {
            effects.log(format!("+reboot {name}"));
        }
        if server.is_primary != report.primary.is_none() {
            server.is_primary = report.primary.is_none();
            server.role_since_ms = now_ms;
        }
        let last = server.report.as_ref().map(|last| last.primary);
        if last != Some(report.primary) {
            server.follows_since_ms = now_ms;
        }
        let follows = report.primary;
        let is_link_up = report.is_link_up;
        server.report = Some(report);
        server.reported_ms = now_ms;
        if self.tilt_until_ms.is_some() || is_primary {
            return;
        }
        match follows {
            None => self.on_second_primary(node, now_ms, effects),
            Some(followed) => {
                self.on_replica_report(node, followed, is_link_up, now_ms, effects);
            }
        }
    }

    /// Handles a server that should be a replica, but reports that it is a primary.
    fn on_second_primary(&mut self, node: NodeId, now_ms: u64, effects: &mut Effects) {
        let is_promoted = self.failover.as_ref().is_some_and(|failover| {
            failover.promoted == Some(node) && failover.step == Step::WaitForPromotion
        });
        if is_promoted {
            self.on_promoted(node, now_ms, effects);
            return;
        }
        let has_claimed_long = self.servers.get(&node).is_some_and(|server| {
            server.health.was_up_for(PATIENCE_MS, now_ms)
                && now_ms > server.role_since_ms + PATIENCE_MS
        });
        if self.failover.is_none() && has_claimed_long && self.is_primary_sane(now_ms) {
            effects.log(format!("+convert-to-slave {}", self.replica_name(node)));
            self.order_to_follow(node, self.memory.primary, effects);
        }
    }

    fn on_replica_report(
        &mut self,
        node: NodeId,
        followed: NodeId,
        is_link_up: bool,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if let Some(failover) = &self.failover {
            let promoted = failover.promoted;
            self.on_reconfigured(node, Some(followed) == promoted, is_link_up, effects);
            return;
        }
        let span_ms = self.memory.settings.failover_timeout_ms;
        let is_slow = self.behaviour.has(Change::SentinelPatience);
        let is_patient = self.servers.get(&node).is_some_and(|server| {
            if is_slow {
                server.health.was_up_for(span_ms, now_ms)
                    && now_ms > server.follows_since_ms + span_ms
            } else {
                now_ms > server.role_since_ms + PATIENCE_MS && !server.health.is_down()
            }
        });
        if followed != self.memory.primary && is_patient && self.is_primary_sane(now_ms) {
            effects.log(format!("+fix-slave-config {}", self.replica_name(node)));
            self.order_to_follow(node, self.memory.primary, effects);
        }
    }

    /// Notes how far a replica has come with following the promoted one.
    fn on_reconfigured(
        &mut self,
        node: NodeId,
        follows_promoted: bool,
        is_link_up: bool,
        effects: &mut Effects,
    ) {
        let name = self.replica_name(node);
        let Some(server) = self.servers.get_mut(&node) else {
            return;
        };
        if server.reconfiguration == Reconfiguration::Sent && follows_promoted {
            server.reconfiguration = Reconfiguration::InProgress;
            effects.log(format!("+slave-reconf-inprog {name}"));
        }
        if server.reconfiguration == Reconfiguration::InProgress && is_link_up {
            server.reconfiguration = Reconfiguration::Done;
            effects.log(format!("+slave-reconf-done {name}"));
        }
    }

    pub(super) fn order_to_follow(&mut self, node: NodeId, primary: NodeId, effects: &mut Effects) {
        let epoch = self.memory.primary_epoch;
        let primary = Some(primary);
        effects.send(node, Process::Server, Body::ReplicaOf { primary, epoch });
    }

    /// Whether the known primary is up and says that it is one.
    fn is_primary_sane(&self, now_ms: u64) -> bool {
        self.servers
            .get(&self.memory.primary)
            .is_some_and(|server| {
                let report = server.report.as_ref();
                let is_primary = report.is_some_and(|report| report.primary.is_none());
                is_primary && !server.health.is_down() && now_ms <= server.reported_ms + 2 * INFO_MS
            })
    }

    /// Handles what another sentinel knows. The newest epoch wins everywhere.
    pub(super) fn on_hello(&mut self, hello: &Hello, now_ms: u64, effects: &mut Effects) {
        if let Some(peer) = self.peers.get_mut(&hello.sentinel) {
            peer.greeted_ms = now_ms;
        }
        if hello.epoch > self.memory.epoch {
            self.memory.epoch = hello.epoch;
            effects.log(format!("+new-epoch {}", hello.epoch));
        }
        if hello.primary_epoch > self.memory.primary_epoch {
            self.memory.primary_epoch = hello.primary_epoch;
            if hello.primary != self.memory.primary {
                let name = self.peer_name(hello.sentinel);
                effects.log(format!("+config-update-from {name}"));
                self.switch_primary(hello.primary, now_ms, effects);
            }
        }
    }
}

/// Returns whether a ping is due, and if so records it as sent. A ping also retries a broken connection.
fn ping(health: &mut Health, period_ms: u64, now_ms: u64) -> bool {
    let is_due = if health.is_connected {
        now_ms > health.replied_ms + period_ms && now_ms > health.pinged_ms + period_ms / 2
    } else {
        now_ms > health.pinged_ms + period_ms || health.silent_since_ms.is_none()
    };
    if is_due {
        health.pinged_ms = now_ms;
        health.silent_since_ms.get_or_insert(now_ms);
    }
    is_due
}

/// Decides whether a program is down, because it is silent or `has_left` its role. Returns `None` if that has not changed.
fn judge(health: &mut Health, has_left: bool, after_ms: u64, now_ms: u64) -> Option<bool> {
    let silent_ms = health
        .silent_since_ms
        .map_or(0, |since_ms| now_ms - since_ms);
    let is_down = silent_ms > after_ms || has_left;
    if is_down == health.is_down() {
        return None;
    }
    if is_down {
        health.down_since_ms = Some(now_ms);
    } else {
        health.was_down_ms = health.down_since_ms.take().map(|_| now_ms);
    }
    Some(is_down)
}
