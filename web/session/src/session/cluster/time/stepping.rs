//! Steps, forwards and back, as the session takes them and the view shows them.

use glassraft_base::NodeId;
use glassraft_explanation::stop::{Stop, acknowledged};
use glassraft_lessons::advance::begin_write;
use glassraft_run::{StepBy, StepKind};
use glassraft_world::{EventId, RaftMessage, SystemKind};

use crate::model::CommandError;
use crate::session::shared::work::Deferred;
use crate::session::state::Session;
use crate::session::view::View;

use super::step_animation::GlideTarget;
use super::stepping_state::{Driver, Effect, Parts, SteppingState};

impl View {
    /// The members that a leader knows to have an entry, in the order in which it has learned so.
    pub fn acknowledged(&self, leader: NodeId, index: u64) -> Vec<NodeId> {
        acknowledged(
            &self.throttled.insight.acknowledgements,
            &self.frame,
            leader,
            index,
        )
    }

    /// The message that has arrived at the instant at which the run is paused.
    pub fn arrived(&self) -> Option<RaftMessage> {
        let subject = self.throttled.insight.subject.as_ref()?;
        let (message, id) = subject.message?;
        (!self.playing
            && subject.at == self.now
            && id.0 == subject.events.start
            && !subject.is_loss())
        .then_some(message)
    }

    /// Whether captions name a write by its key as well as its value.
    pub fn names_keys(&self) -> bool {
        let subject = self.throttled.insight.subject.as_ref();
        subject.is_some_and(|stop| stop.names_keys)
    }

    /// The stop at which the run is paused.
    pub fn stop(&self) -> Option<&Stop> {
        if self.playing {
            return None;
        }
        self.throttled.insight.stop.as_deref()
    }
}

impl Session {
    /// Sends a write, and shows the moment at which the leader appends it. If there is no leader, it waits for one first.
    pub(crate) fn step_through(&mut self, node: NodeId, line: &str) -> Result<(), CommandError> {
        self.stepping.begin(&mut self.playback);
        let has_programs = self.setup().system_kind() == SystemKind::Maelstrom;
        if has_programs || self.remote_to_act_on().is_some() {
            // Another process runs this cluster, and its events are yet to come.
            return self.submit(node, line.to_owned());
        }
        if self.needs_branch() {
            self.fork(Deferred::Nothing)?;
            self.finish_opening()?;
            self.announce_branch(&[], line);
        }
        if let Some(observer) = self.seen_by {
            self.submit(node, line.to_owned())?;
            return self.step_as(observer);
        }
        begin_write(&mut self.console, self.branches.run_mut(), node, line);
        let last = EventId(self.event_count().saturating_sub(1));
        self.run_checks();
        let target = GlideTarget::Forward(StepKind::Change.into(), last);
        self.take_step(|_, parts| Ok(parts.show(target)))
    }

    pub(crate) fn step(&mut self, by: StepBy) -> Result<(), CommandError> {
        if let Some(node) = self.seen_by {
            return self.step_as(node);
        }
        if self.step_towards_outcome(by)? {
            return Ok(());
        }
        let driver = if self.follows() {
            Driver::Process
        } else if self.guidance().is_scripted() {
            Driver::Lesson
        } else {
            Driver::Console
        };
        self.take_step(|stepping, parts| stepping.forward(parts, by, driver))
    }

    pub(crate) fn step_back(&mut self, by: StepBy) -> Result<(), CommandError> {
        if let Some(events) = self.previous_observation() {
            return self.go_to(events);
        }
        if self.step_back_at_outcome(by)? {
            return Ok(());
        }
        self.take_step(|stepping, parts| Ok(stepping.back(parts, by)))
    }

    /// Shows the end of the step that is under way. Every command of the user does so first.
    pub(crate) fn finish_glide(&mut self) -> Result<(), CommandError> {
        self.take_step(|stepping, parts| Ok(stepping.finish_glide(parts)))
    }

    /// Calls `step` with the parts of the session that it moves, and then carries out the effect that it returns.
    pub(crate) fn take_step(
        &mut self,
        step: impl FnOnce(&mut SteppingState, Parts<'_>) -> Result<Effect, CommandError>,
    ) -> Result<(), CommandError> {
        let parts = Parts {
            branches: &mut self.branches,
            console: &mut self.console,
            playback: &mut self.playback,
        };
        let effect = step(&mut self.stepping, parts)?;
        self.carry_out(effect)
    }

    fn carry_out(&mut self, effect: Effect) -> Result<(), CommandError> {
        match effect {
            Effect::Nothing => Ok(()),
            Effect::Start(work) => self.start_work(work),
            Effect::GoTo(events) => self.go_to(events),
            Effect::GoBackTo(events, by) => {
                self.go_to(events)?;
                self.playback.describe_step(self.branches.run(), by);
                Ok(())
            }
        }
    }
}
