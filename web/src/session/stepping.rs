//! Steps, forwards and back, and their animation.

use glassraft_core::trace::{SEARCH_LIMIT_US, Search, StepBy, StepKind};
use glassraft_core::world::EventId;

use crate::browser;
use crate::model::CommandError;

use super::glide::GlideTarget;
use super::state::Session;
use super::work::Work;

impl Session {
    /// Shows the next event of a kind. If it has not happened yet, the run continues up to it,
    /// unless no such event follows soon.
    pub(super) fn step(&mut self, by: StepBy) -> Result<(), CommandError> {
        self.playback.wait_mut().cancel();
        let shown = self.playback.frame().events;
        match self.run().next_step_end(by, shown) {
            Ok(Some(id)) => self.start_glide(GlideTarget::Forward(by, id)),
            // The next event has not happened yet.
            Ok(None) if self.follows() => Ok(()),
            Ok(None) if by == StepKind::Event.into() => self.search(by),
            Ok(None) => {
                let limit = self.end() + SEARCH_LIMIT_US;
                let copy = self.playback.take_copy(self.branches.run(), limit)?;
                self.start_work(Work::LookAhead(copy, by))
            }
            // The next events are no longer recorded, so their kinds are unknown.
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Lets the run continue up to the next event of a kind.
    pub(super) fn search(&mut self, by: StepBy) -> Result<(), CommandError> {
        let shown = self.playback.frame().events;
        match Search::by(self.run(), by, shown) {
            Ok(search) => self.start_work(Work::Search(search, by)),
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Shows the previous event of a kind. Before the first one is the beginning of the run.
    pub(super) fn step_back(&mut self, by: StepBy) -> Result<(), CommandError> {
        let shown = self.playback.frame().events;
        let events = match self.run().previous_step_end(by, shown) {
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
        match to.filter(|to| *to != now && !browser::prefers_reduced_motion()) {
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
