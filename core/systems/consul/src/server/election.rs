//! When a server stands for election, whom it considers for its vote, and when a leader steps down.
//!
//! The timers are those of `hashicorp/raft`. A follower's timer runs freely, and asks only when it fires
//! whether the leader was silent for the heartbeat timeout. A follower that knows a leader refuses its
//! vote to all others until then (`raft.go`, `requestVote`). So the first election after the death of a
//! leader mostly fails, and a new one leads after two rounds: 10 to 25 s. A leader steps down by itself
//! without contact to a majority. A server that was cut off returns with a newer term, which ends the
//! leadership of another once more: there is no pre-vote in this version.

use glassraft_base::{Change, NodeId, Role, TimerKind};
use glassraft_world::NodeEvent;

use crate::address;
use crate::effects::Effects;

use super::state::Server;

/// The time limits, as `raft_multiplier` 5 makes them.
pub(super) const HEARTBEAT_TIMEOUT_MS: u64 = 5_000;
const ELECTION_TIMEOUT_MS: u64 = 5_000;

/// The shortest time between two heartbeats.
const HEARTBEAT_MS: u64 = 500;

impl Server {
    pub(super) fn reset_election_timer(&mut self, min_ms: u64, effects: &mut Effects<'_>) {
        self.election_at_ms = effects.random_timeout(min_ms);
        effects.event(NodeEvent::TimerReset {
            expires_at: effects.virtual_time(self.election_at_ms),
        });
    }

    /// The next time at which Raft has something to do.
    pub(super) fn next_raft_deadline_ms(&self) -> u64 {
        match &self.leadership {
            None => self.election_at_ms,
            Some(leadership) => leadership.heartbeat_at_ms.min(self.lease_ends_at_ms()),
        }
    }

    /// The start and the end of the server's wait before it stands for election. `None` for a leader or a non-voter, or if
    /// the timer will fire too early for an election and start again.
    pub(crate) fn wait_ms(&self) -> Option<(u64, u64)> {
        // At worst, the timer fires just too early, and then runs for twice the timeout.
        let earliest_ms = self.election_at_ms.saturating_sub(3 * HEARTBEAT_TIMEOUT_MS);
        let since_ms = self.last_contact_ms.unwrap_or(0).max(earliest_ms);
        (!self.is_leader()
            && self.is_voter()
            && self.election_at_ms >= since_ms + HEARTBEAT_TIMEOUT_MS)
            .then_some((since_ms, self.election_at_ms))
    }

    /// When a leader steps down, unless it hears from its followers.
    fn lease_ends_at_ms(&self) -> u64 {
        let voters = &self.configurations.latest().voters;
        self.leadership
            .as_ref()
            .map_or(u64::MAX, |leadership| leadership.lease.ends_at_ms(voters))
    }

    /// Handles the timers of Raft that have fired.
    pub(super) fn tick_raft(&mut self, effects: &mut Effects<'_>) {
        let now_ms = effects.now_ms;
        if !self.is_leader() {
            if now_ms >= self.election_at_ms {
                self.on_election_timer(effects);
            }
            return;
        }
        if now_ms >= self.lease_ends_at_ms() {
            effects.event(NodeEvent::TimedOut(TimerKind::CheckQuorum));
            effects.log("agent.server.raft: failed to contact quorum of nodes, stepping down");
            self.raft.step_down();
            return;
        }
        if let Some(leadership) = &mut self.leadership
            && now_ms >= leadership.heartbeat_at_ms
        {
            leadership.heartbeat_at_ms = effects.random_timeout(HEARTBEAT_MS);
            self.raft.ping();
        }
    }

    /// Starts an election, unless the leader was heard within the heartbeat timeout.
    fn on_election_timer(&mut self, effects: &mut Effects<'_>) {
        if self.nodes == 1 && !self.raft.is_log_durable() {
            // The only voter needs no other, and the library relies on a durable log of a winner.
            self.election_at_ms = effects.now_ms + HEARTBEAT_MS;
            return;
        }
        let is_candidate = self.reported.role == Role::Candidate;
        if is_candidate {
            effects.log("agent.server.raft: Election timeout reached, restarting election");
        } else {
            let is_silent = self
                .last_contact_ms
                .is_none_or(|at| effects.now_ms >= at + HEARTBEAT_TIMEOUT_MS);
            if !is_silent {
                self.reset_election_timer(HEARTBEAT_TIMEOUT_MS, effects);
                return;
            }
            if !self.is_voter() {
                self.raft.forget_leader();
                self.reset_election_timer(HEARTBEAT_TIMEOUT_MS, effects);
                return;
            }
            let leader = self.reported.leader.map(address::rpc).unwrap_or_default();
            effects.log(format!(
                "agent.server.raft: heartbeat timeout reached, starting election: last-leader-addr={leader}"
            ));
        }
        effects.event(NodeEvent::TimedOut(TimerKind::Election));
        if self.nodes == 1 && self.behaviour.has(Change::ConsulVotes) {
            self.raft.campaign_as_only_voter();
        } else {
            self.raft.campaign();
        }
        self.reset_election_timer(ELECTION_TIMEOUT_MS, effects);
    }

    fn is_voter(&self) -> bool {
        self.configurations.latest().is_voter(self.node)
    }

    /// Applies the rules of `hashicorp/raft` that come before Raft's own. Returns whether the library gets the request.
    pub(super) fn admit_candidate(
        &mut self,
        candidate: NodeId,
        term: u64,
        effects: &mut Effects<'_>,
    ) -> bool {
        let from = address::rpc(candidate);
        if !self.configurations.includes(candidate) {
            effects.log(format!(
                "agent.server.raft: rejecting vote request since node is not in configuration: from={from}"
            ));
            return false;
        }
        let Some(leader) = self.reported.leader else {
            return true;
        };
        if leader == candidate && self.behaviour.has(Change::ConsulVoteForLeader) {
            // As long as the library knows a leader, it ignores every candidate, even that leader.
            if term > self.raft.term() {
                self.raft.forget_leader();
            }
        } else if !self.is_leader() {
            let leader = address::rpc(leader);
            effects.log(format!(
                "agent.server.raft: rejecting vote request since we have a leader: from={from} leader={leader}"
            ));
        }
        true
    }
}
