//! The election timer and the heartbeat timer. They count the ticks of the node's clock, unless the user has given
//! their durations, which then hold to the microsecond.

use glassraft_base::{Micros, TimerKind, shown_us, virtual_us};
use glassraft_world::NodeEvent;

use crate::changes;
use crate::configuration::has_majority;
use crate::replication::Occasion;
use crate::server::{Host, Server};

impl Server {
    /// Advances the node's timer by one tick of its clock.
    pub(crate) fn tick(&mut self, host: &mut Host<'_>) {
        if self.is_leader() {
            self.tick_heartbeat_timer(host);
        } else {
            self.tick_election_timer(host);
        }
        // Only a node that starts from a table, or has deferred them, can have left committed entries unapplied.
        if self.machine.settings.timers() && self.last_applied < self.raft.commit_index() {
            self.persist_and_apply(host);
        }
    }

    /// Lets a follower or a candidate start an election once its timeout has passed.
    fn tick_election_timer(&mut self, host: &mut Host<'_>) {
        if !self.counts_ticks() {
            return;
        }
        self.timer.elapsed += 1;
        if self
            .timeout_ticks()
            .is_some_and(|ticks| self.timer.elapsed >= ticks)
        {
            self.time_out(host);
        }
    }

    /// Starts an election, because the election timer has expired.
    fn time_out(&mut self, host: &mut Host<'_>) {
        if self.machine.timeouts.len() > 1 {
            self.machine.timeouts.remove(0);
        }
        host.emit(NodeEvent::TimedOut(TimerKind::Election));
        self.raft.reach(changes::AT_TIMEOUT);
        self.campaign(true, |_| true, host);
    }

    /// Restarts the election timer. Each term has a random timeout, from `election_ticks` to just below twice that.
    pub(crate) fn reset_timer(&mut self, host: &mut Host<'_>) {
        let term = self.raft.term();
        if self
            .timer
            .timeout
            .is_none_or(|(drawn_in, _)| drawn_in != term)
        {
            let least = self.machine.election_ticks;
            self.timer.timeout = Some((term, least + self.machine.random.below(least)));
            let range = self.machine.timeout_range;
            self.timer.drawn_us = range.map(|given| self.machine.random.draw(given));
        }
        if self.is_leader() {
            self.reset_heartbeat_timer(host);
        } else {
            let given_us = self.machine.timeouts.first().copied();
            self.restart_timer(given_us.or(self.timer.drawn_us), host);
        }
    }

    /// Lets a leader send heartbeats once their interval has passed.
    fn tick_heartbeat_timer(&mut self, host: &mut Host<'_>) {
        self.replication.tick();
        self.timer.elapsed = self.timer.elapsed.saturating_add(1);
        if self.counts_ticks() && self.timer.elapsed >= self.machine.heartbeat_ticks {
            self.send_heartbeats(Occasion::Idle, host);
        }
    }

    fn send_heartbeats(&mut self, occasion: Occasion, host: &mut Host<'_>) {
        host.emit(NodeEvent::TimedOut(TimerKind::Heartbeat));
        self.reset_heartbeat_timer(host);
        self.replicate_to_all(occasion, host);
    }

    pub(crate) fn reset_heartbeat_timer(&mut self, host: &mut Host<'_>) {
        self.restart_timer(self.machine.settings.heartbeat_us().map(Micros::from), host);
    }

    /// Restarts the timer, with the exact duration that the user has given, if any.
    fn restart_timer(&mut self, given_us: Option<Micros>, host: &mut Host<'_>) {
        let rate = self.machine.clock.rate_ppm();
        self.timer.elapsed = 0;
        self.timer.deadline = given_us.map(|span_us| host.now() + virtual_us(span_us, rate));
        self.report_timer(host);
    }

    fn timeout_ticks(&self) -> Option<u32> {
        let (_, drawn) = self.timer.timeout?;
        Some(changes::election_timeout(drawn, &self.machine))
    }

    /// Whether the timer runs. The user can stop it, and a node that may not stand has no election timer.
    pub(crate) fn timer_runs(&self) -> bool {
        let settings = changes::timer_settings(self.machine.settings, self.raft.role());
        if self.is_leader() {
            settings.sending()
        } else {
            settings.timers() && self.may_stand()
        }
    }

    /// Whether ticks can make the timer expire: it runs, and the user has given it no exact duration.
    fn counts_ticks(&self) -> bool {
        self.timer.deadline.is_none() && self.timer_runs()
    }

    /// Tells the world when the timer will expire, if it runs.
    pub(crate) fn report_timer(&self, host: &mut Host<'_>) {
        if !self.timer_runs() {
            return;
        }
        if !self.is_leader()
            && let Some(ticks) = self.timeout_ticks()
        {
            let earlier_ticks = ticks.saturating_sub(self.timer.elapsed + 1);
            let last_tick_at = self.machine.clock.tick_at(earlier_ticks.into());
            let expires_at = self.timer.deadline.unwrap_or(last_tick_at);
            host.emit(NodeEvent::TimerReset { expires_at });
        }
        if let Some(at) = self.timer.deadline {
            host.wake_at(at);
        }
    }

    /// Whether the node has heard from the leader of its term within the minimum election timeout. A leader must
    /// have heard from a majority, or else a deposed one could withhold its vote from newer members for ever.
    pub(crate) fn knows_working_leader(&self, now: Micros) -> bool {
        let machine = &self.machine;
        let clock = self.machine.clock;
        let least_us = machine.minimum_timeout_us();
        let is_recent = |at: &Micros| shown_us(now - at, clock.rate_ppm()) < least_us;
        let hears =
            |node| node == machine.node || self.timer.heard_at.get(&node).is_some_and(is_recent);
        if self.is_leader() {
            has_majority(self.raft.configuration(), hears)
        } else {
            self.raft.leader().is_some_and(hears)
        }
    }
}

// What the user can do to timers and clocks.
impl Server {
    /// Lets a timer with a given duration expire, if its time has come.
    pub(crate) fn wake(&mut self, host: &mut Host<'_>) {
        if !self.timer_runs() || self.timer.deadline.is_none_or(|at| at > host.now()) {
            return;
        }
        if self.is_leader() {
            self.send_heartbeats(Occasion::Urgent, host);
        } else {
            self.time_out(host);
        }
    }

    /// Replaces the election timeout of the current term.
    pub(crate) fn set_timeout(&mut self, ticks: u32, host: &mut Host<'_>) {
        self.timer.timeout = Some((self.raft.term(), ticks));
        self.timer.chosen_in = Some(self.raft.term());
        self.report_timer(host);
    }

    /// Draws the running election timeout again, among those that have not passed yet.
    pub(crate) fn redraw_timeout(&mut self, host: &mut Host<'_>) {
        if self.is_leader() || !self.timer_runs() || !self.machine.timeouts.is_empty() {
            return;
        }
        let timer = &mut self.timer;
        let machine = &mut self.machine;
        if let (Some(mut range), Some(drawn_us), Some(at)) = (
            machine.timeout_range,
            &mut timer.drawn_us,
            &mut timer.deadline,
        ) {
            let rate = machine.clock.rate_ppm();
            let passed_us = drawn_us.saturating_sub(shown_us(at.saturating_sub(host.now()), rate));
            range.min_us = range.min_us.max(passed_us);
            *drawn_us = machine.random.draw(range);
            *at = host.now() + virtual_us(*drawn_us - passed_us, rate);
        } else if let Some((term, ticks)) = &mut timer.timeout
            && timer.chosen_in != Some(*term)
        {
            let end = 2 * machine.election_ticks;
            let least = (timer.elapsed + 1).clamp(machine.election_ticks, end - 1);
            *ticks = least + machine.random.below(end - least);
        }
        self.report_timer(host);
    }

    /// Moves the deadline for a clock that is about to get another rate.
    pub(crate) fn change_rate(&mut self, rate_ppm: i32, now: Micros) {
        if let Some(at) = &mut self.timer.deadline {
            let left_us = shown_us(at.saturating_sub(now), self.machine.clock.rate_ppm());
            *at = now + virtual_us(left_us, rate_ppm);
        }
    }

    /// Moves the deadline for a clock that jumps ahead. The world adds the ticks of the jump.
    pub(crate) fn jump_clock(&mut self, span_us: Micros) {
        if let Some(at) = &mut self.timer.deadline {
            *at = at.saturating_sub(virtual_us(span_us, self.machine.clock.rate_ppm()));
        }
    }
}
