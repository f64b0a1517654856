//! Steps, forwards and back, and their animation.

use glassraft_base::NodeId;
use glassraft_explanation::stop::{Stop, acknowledged, horizon, next_stop, previous_stop};
use glassraft_lessons::advance::{begin_write, run_to_stop};
use glassraft_run::{Replay, Search, StepBy, StepKind};
use glassraft_world::{Event, EventId, RaftMessage, SystemKind};

use crate::browser;
use crate::model::CommandError;

use super::glide::GlideTarget;
use super::state::Session;
use super::view::View;
use super::work::{Deferred, Work};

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
        self.throttled
            .insight
            .stop
            .as_deref()
            .filter(|_| !self.playing)
    }
}

impl Session {
    /// Sends a write, and shows the moment at which the leader appends it. If there is no leader, it waits for one first.
    pub(super) fn step_through(&mut self, node: NodeId, line: &str) -> Result<(), CommandError> {
        self.playback.begin_step();
        let has_programs = self.setup().system_kind() == SystemKind::Maelstrom;
        if has_programs || self.remote_to_act_on().is_some() {
            // Another process runs this cluster, and its events are yet to come.
            return self.submit(node, line.to_owned());
        }
        if !self.playback.is_live() || self.scripted().is_some() || self.follows() {
            self.fork(Deferred::Nothing)?;
            self.finish_opening()?;
            self.announce_branch(&[], line);
        }
        begin_write(&mut self.console, self.branches.run_mut(), node, line);
        let last = EventId(self.event_count().saturating_sub(1));
        self.run_checks();
        self.show_target(GlideTarget::Forward(StepKind::Change.into(), last))
    }

    /// Shows the next event of a kind. If it has not happened yet, the run continues up to it,
    /// unless no such event follows soon.
    pub(super) fn step(&mut self, by: StepBy) -> Result<(), CommandError> {
        self.playback.begin_step();
        let shown = self.playback.frame().events;
        match next_stop(self.run(), by, shown) {
            Ok(Some(id)) => self.start_glide(GlideTarget::Forward(by, id)),
            // The next event has not happened yet.
            Ok(None) if self.follows() => Ok(()),
            Ok(None) if by == StepKind::Event.into() => self.search(by),
            Ok(None) => {
                // A copy of the run would lack what the waiting commands are going to do.
                if self.scripted().is_none()
                    && let Some(id) = run_to_stop(&mut self.console, self.branches.run_mut(), by)
                {
                    return self.start_glide(GlideTarget::Forward(by, id));
                }
                self.playback.stay_behind(self.branches.run());
                let limit = horizon(self.run());
                let copy = self.playback.take_copy(self.branches.run(), limit)?;
                self.start_work(Work::LookAhead(copy, by))
            }
            // The next events are no longer recorded, so their kinds are unknown.
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Takes the step that a copy of the run, which is ahead of it, has found.
    pub(super) fn finish_look_ahead(
        &mut self,
        copy: Box<Replay>,
        by: StepBy,
    ) -> Result<(), CommandError> {
        let next = next_stop(copy.run(), by, self.playback.frame().events);
        // Without a Raft log, the next stop depends on all effects of this one's trigger, which may take the world several steps.
        let trace = copy.run().trace();
        let needed = next.ok().flatten().and_then(|id| {
            if trace.system_kind().has_raft_log() {
                return Some(id.0 + 1);
            }
            (id.0..=trace.len()).find(|later| trace.trigger(EventId(*later)) != trace.trigger(id))
        });
        self.playback.keep_copy(copy);
        match next {
            Ok(Some(id)) if matches!(by, StepBy::Kind(StepKind::Change) | StepBy::Raft) => {
                let run = self.branches.run_mut();
                while Some(run.trace().len()) < needed && run.step().is_some() {}
                self.start_glide(GlideTarget::Forward(by, id))
            }
            Ok(None) => {
                let kind = by.kind().unwrap_or(StepKind::Change);
                self.playback.wait_mut().report_nothing_follows(kind);
                Ok(())
            }
            _ => self.search(by),
        }
    }

    /// Lets the run continue up to the next event of a kind.
    fn search(&mut self, by: StepBy) -> Result<(), CommandError> {
        let shown = self.playback.frame().events;
        match Search::by(self.run(), by, shown) {
            Ok(search) => self.start_work(Work::Search(search, by)),
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Shows the previous event of a kind. Before the first one is the beginning of the run.
    pub(super) fn step_back(&mut self, by: StepBy) -> Result<(), CommandError> {
        self.playback.begin_step();
        let shown = self.playback.frame().events;
        let events = match previous_stop(self.run(), by, shown) {
            Ok(Some(id)) => id.0 + 1,
            Ok(None) => 0,
            Err(_) => shown.saturating_sub(1),
        };
        let is_at_beginning = self
            .run()
            .event_count_at(0)
            .is_ok_and(|first| events <= first);
        self.start_glide(GlideTarget::Back(
            by,
            if is_at_beginning { 0 } else { events },
        ))
    }

    /// Starts the animation of a step. If there is nothing to animate, or the user prefers less motion, the end is
    /// shown at once.
    pub(super) fn start_glide(&mut self, target: GlideTarget) -> Result<(), CommandError> {
        let events = match target {
            GlideTarget::Forward(_, id) => id.0 + 1,
            GlideTarget::Back(_, events) => events,
        };
        let last = events.checked_sub(1).map(EventId);
        let to = last
            .and_then(|last| self.run().trace().get(last))
            .map(|event| event.at);
        let now = self.playback.now();
        let is_animated = cfg!(target_family = "wasm") && !browser::prefers_reduced_motion();
        match to.filter(|to| *to != now && is_animated) {
            Some(to) => {
                self.playback.start_glide(to, target);
                Ok(())
            }
            None => self.show_target(target),
        }
    }

    /// Shows the next moment of the animation.
    pub(super) fn continue_glide(&mut self, passed_ms: f64) -> Result<(), CommandError> {
        if self.playback.continue_glide(self.branches.run(), passed_ms) {
            self.finish_glide()?;
        }
        Ok(())
    }

    /// Shows the end of the step that is under way. Every command of the user does so first.
    pub(super) fn finish_glide(&mut self) -> Result<(), CommandError> {
        match self.playback.end_glide() {
            Some(target) => self.show_target(target),
            None => Ok(()),
        }
    }

    fn show_target(&mut self, target: GlideTarget) -> Result<(), CommandError> {
        match target {
            GlideTarget::Forward(by, id) => {
                self.playback.show_step(self.branches.run(), by, id);
                if self.playback.frame().events == self.event_count() {
                    self.console.poll(self.branches.run_mut());
                }
                // A command may have acted since, and the user's next action must not come after what is not shown.
                if self
                    .run()
                    .trace()
                    .get(EventId(id.0 + 1))
                    .is_some_and(Event::is_first_of_step)
                {
                    self.playback.stay_behind(self.branches.run());
                }
                Ok(())
            }
            GlideTarget::Back(by, events) => {
                self.go_to(events)?;
                self.playback.describe_step(self.branches.run(), by);
                Ok(())
            }
        }
    }
}
