//! Paused processes, as during a long garbage collection or after `SIGSTOP`.

use crate::action_error::ensure;
use crate::nodes::Node as _;
use crate::simulation::{System, World};
use crate::{ActionError, EventId};
use glassraft_base::NodeId;

use super::BacklogItem;

impl<S: System> World<S> {
    pub(crate) fn check_pause(&self, node: NodeId) -> Result<(), ActionError> {
        ensure(self.member(node)?.is_running(), ActionError::Down(node))?;
        ensure(!self.is_paused(node), ActionError::AlreadyPaused(node))
    }

    pub(crate) fn check_resume(&self, node: NodeId) -> Result<(), ActionError> {
        let is_running = self.member(node)?.is_running();
        let error = if is_running {
            ActionError::NotPaused(node)
        } else {
            ActionError::Down(node)
        };
        ensure(self.is_paused(node), error)
    }

    /// Whether a node runs and its process is paused.
    #[must_use]
    pub fn is_paused(&self, node: NodeId) -> bool {
        let env = self.environment.nodes.get(node.index());
        env.is_some_and(|env| env.backlog.is_some())
    }

    pub(crate) fn pause(&mut self, node: NodeId) {
        let env = self.environment.node(node);
        env.backlog = Some(Box::default());
        env.up_since = None;
    }

    /// Resumes a process, which handles its backlog in the order of arrival. If that halts
    /// the node, the rest of the backlog is lost as in a crash.
    pub(crate) fn resume(&mut self, node: NodeId) {
        let now = self.now();
        let env = self.environment.node(node);
        let Some(backlog) = env.backlog.take() else {
            return;
        };
        env.up_since = Some(now);
        let resumed = self.environment.cause;
        if backlog.is_clock_stopped {
            self.resume_clock(node);
        }
        for item in backlog.into_items() {
            self.environment.begin_step(resumed);
            self.process_backlog_item(node, item, resumed);
            self.halt_failed_nodes();
        }
    }

    /// Schedules the ticks of a clock again. A paused node has none in the queue, so a world
    /// in which nothing else happens comes to an end.
    fn resume_clock(&mut self, node: NodeId) {
        let now = self.now();
        let next_at = self.environment.node(node).clock.skip_to(now);
        self.environment.schedule_tick(node, next_at);
        self.update_member_clock(node);
    }

    fn process_backlog_item(
        &mut self,
        node: NodeId,
        item: BacklogItem<S::ClientMessage>,
        resumed: Option<EventId>,
    ) {
        if let BacklogItem::Message(slot) = item {
            self.deliver_message(node, slot);
            return;
        }
        let (member, mut host) = self.member_and_host(node);
        if !member.is_running() {
            return;
        }
        match item {
            BacklogItem::Message(_) => {}
            BacklogItem::Tick => {
                self.tick_member(node, resumed);
                self.update_member_clock(node);
            }
            BacklogItem::Sync => self.complete_sync(node, resumed),
            BacklogItem::Wake => self.wake_member(node),
            BacklogItem::Input(input) => member.receive(input, &mut host),
        }
    }
}
