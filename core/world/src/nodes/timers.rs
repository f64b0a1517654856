//! The scheduled events of a node: ticks of its clock, ends of syncs and wake-ups.

use crate::environment::Environment;
use crate::queue::ScheduledEvent;
use crate::simulation::{System, World};
use crate::{EventId, Parts};
use glassraft_base::{Micros, NodeId};

use super::Node as _;

impl<S: System> World<S> {
    /// Whether a node still runs in an incarnation for which an event was scheduled.
    fn is_current_incarnation(&self, node: NodeId, incarnation: u32) -> bool {
        let index = node.index();
        self.environment.nodes[index].incarnation == incarnation && self.members[index].is_running()
    }

    pub(crate) fn on_tick(&mut self, node: NodeId, incarnation: u32) {
        if !self.is_current_incarnation(node, incarnation) {
            return;
        }
        let environment = &mut self.environment;
        let env = environment.node(node);
        if let Some(backlog) = &mut env.backlog {
            backlog.tick();
            backlog.is_clock_stopped = true;
            return;
        }
        let cause = env.timer_set_by;
        let next_at = env.clock.tick();
        let tick = ScheduledEvent::Tick { node, incarnation };
        environment.queue.push(next_at, tick);
        self.tick_member(node, cause);
    }

    pub(crate) fn tick_member(&mut self, node: NodeId, cause: Option<EventId>) {
        self.environment.cause = cause;
        let clock = self.environment.node(node).clock;
        let (member, mut host) = self.member_and_host(node);
        member.tick(clock, &mut host);
    }

    /// Hands a changed clock to the member, which reports the new time of its election
    /// timeout.
    pub(crate) fn update_member_clock(&mut self, node: NodeId) {
        let clock = self.environment.node(node).clock;
        let (member, mut host) = self.member_and_host(node);
        member.set_clock(clock, &mut host);
    }

    pub(crate) fn on_wake(&mut self, node: NodeId, incarnation: u32) {
        if !self.is_current_incarnation(node, incarnation) {
            return;
        }
        match &mut self.environment.node(node).backlog {
            Some(backlog) => backlog.wake(),
            None => self.wake_member(node),
        }
    }

    pub(crate) fn wake_member(&mut self, node: NodeId) {
        let set_by = self.environment.node(node).wake_set_by;
        // At the end of a pause, the resumption is the cause.
        self.environment.cause = self.environment.cause.or(set_by);
        let (member, mut host) = self.member_and_host(node);
        member.wake(&mut host);
    }

    pub(crate) fn on_sync(&mut self, node: NodeId, incarnation: u32) {
        if !self.is_current_incarnation(node, incarnation) {
            return;
        }
        match &mut self.environment.node(node).backlog {
            Some(backlog) => backlog.sync(),
            None => self.complete_sync(node, None),
        }
    }

    /// Ends a node's running sync. Without a `cause`, that of the first write counts.
    pub(crate) fn complete_sync(&mut self, node: NodeId, cause: Option<EventId>) {
        let environment = &mut self.environment;
        let sync = environment.node(node).disk.complete_sync();
        environment.cause = cause.or(sync.cause);
        if let Some(sync_us) = sync.next_us {
            environment.schedule_sync(node, sync_us);
        }
        let (member, mut host) = self.member_and_host(node);
        member.on_synced(sync.writes, sync.is_lie, &mut host);
    }
}

impl<S: Parts> Environment<S> {
    pub(crate) fn schedule_tick(&mut self, node: NodeId, at: Micros) {
        let incarnation = self.node(node).incarnation;
        let tick = ScheduledEvent::Tick { node, incarnation };
        self.queue.push(at, tick);
    }

    pub(crate) fn schedule_sync(&mut self, node: NodeId, sync_us: Micros) {
        let incarnation = self.node(node).incarnation;
        let sync = ScheduledEvent::Sync { node, incarnation };
        if let Some(measured) = &mut self.measurements {
            measured.syncs.push((node, sync_us));
        }
        self.schedule_after(sync_us, sync);
    }
}
