//! An election timer whose range the user has given.
//!
//! The raft crate counts whole ticks, always draws up to twice its minimum, and cannot change that while it runs. This timer
//! measures the time instead, and sets the crate's count to "just begun" or "expired" before the crate looks at it. The
//! crate still decides when the timer restarts, by setting its count to 0, and what happens when it expires.

use glassraft_base::{Clock, LocalTime, Micros};
use glassraft_world::DurationRange;

use crate::member::identity::Identity;

use super::raft_node::RaftNode;

#[derive(Clone, Debug)]
pub(super) struct ExactTimer {
    range: DurationRange,
    pub(super) time: LocalTime,
    /// What `time` showed when the timer last restarted.
    started_us: Micros,
    /// The timeout of the current term. A leader uses the minimum, as the period of CheckQuorum.
    timeout_us: Micros,
}

impl ExactTimer {
    /// A timer that starts at the next call of [`Self::follow`].
    pub(super) fn new(range: DurationRange, clock: Clock, now: Micros) -> Self {
        let mut time = LocalTime::default();
        time.set_rate(now, clock.rate_ppm());
        Self {
            range,
            time,
            started_us: time.at(now),
            timeout_us: range.min_us,
        }
    }

    pub(super) fn expires_at(&self) -> Micros {
        self.time.when(self.started_us + self.timeout_us)
    }

    /// Restarts the timer if the crate has restarted its own.
    pub(super) fn follow(&mut self, raft: &mut RaftNode, identity: &Identity, now: Micros) {
        if raft.take_timer_restart() {
            self.started_us = self.time.at(now);
            self.timeout_us = if raft.is_leader() {
                self.range.min_us
            } else {
                identity.election_timeout_us(raft.term(), self.range)
            };
        }
    }

    pub(super) fn redraw(&mut self, identity: &Identity, term: u64, now: Micros) {
        let mut range = self.range;
        let passed_us = self.time.at(now).saturating_sub(self.started_us);
        range.min_us = (passed_us + 1).clamp(range.min_us, range.max_us);
        self.timeout_us = identity.election_timeout_us(term, range);
    }

    /// Lets the next tick of the crate end the timeout if, and only if, its time is up.
    pub(super) fn prepare_tick(&self, raft: &mut RaftNode, now: Micros) {
        if now >= self.expires_at() {
            raft.expire_timer();
        } else {
            raft.restart_timer();
        }
    }

    /// Marks the raft crate's timer as expired once the minimum timeout has passed, because with CheckQuorum a follower ignores candidates
    /// only until then.
    pub(super) fn prepare_message(&self, raft: &mut RaftNode, now: Micros) {
        if !raft.is_leader() && self.time.at(now) >= self.started_us + self.range.min_us {
            raft.expire_timer();
        }
    }
}
