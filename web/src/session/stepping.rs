//! Steps, forwards and back, and their animation.

use glassraft_core::base::Micros;
use glassraft_core::narration::{describe, describe_message_step};
use glassraft_core::trace::{SEARCH_LIMIT_US, Search, StepKind};
use glassraft_core::world::EventId;

use crate::browser;
use crate::model::CommandError;

use super::captions::Caption;
use super::glide::{GLIDE_MS, Glide, GlideTarget};
use super::state::Session;
use super::work::Work;

impl Session {
    /// Shows the next event of a kind. If it has not happened yet, the run continues up to it,
    /// unless no such event follows soon.
    pub(super) fn step(&mut self, kind: StepKind) -> Result<(), CommandError> {
        self.wait.cancel();
        let shown = self.picture.frame.events;
        match self.run().next_event_of(kind, shown) {
            Ok(Some(id)) => self.start_glide(GlideTarget::Forward(kind, id)),
            // The next event has not happened yet.
            Ok(None) if self.follows() => Ok(()),
            Ok(None) if kind == StepKind::Event => self.search(kind),
            Ok(None) => {
                let copy = self.copy_up_to(self.end() + SEARCH_LIMIT_US)?;
                self.start_work(Work::LookAhead(copy, kind))
            }
            // The next events are no longer recorded, so their kinds are unknown.
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Lets the run continue up to the next event of a kind.
    pub(super) fn search(&mut self, kind: StepKind) -> Result<(), CommandError> {
        let shown = self.picture.frame.events;
        match Search::new(self.run(), kind, shown) {
            Ok(search) => self.start_work(Work::Search(search, kind)),
            Err(_) => self.go_to(shown + 1),
        }
    }

    /// Shows the previous event of a kind. Before the first one is the beginning of the run.
    pub(super) fn step_back(&mut self, kind: StepKind) -> Result<(), CommandError> {
        let shown = self.picture.frame.events;
        let events = match self.run().previous_event_of(kind, shown) {
            Ok(Some(id)) => id.0 + 1,
            Ok(None) => 0,
            Err(_) => shown.saturating_sub(1),
        };
        let is_at_beginning = self
            .run()
            .event_count_at(0)
            .is_ok_and(|first| events <= first);
        self.start_glide(GlideTarget::Back(
            kind,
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
        let now = self.picture.now;
        match to.filter(|to| *to != now && !browser::prefers_reduced_motion()) {
            Some(to) => {
                self.glide = Some(Glide {
                    origin: (self.picture.frame.clone(), now),
                    to,
                    target,
                    passed_ms: 0.0,
                });
                Ok(())
            }
            None => self.show_target(target),
        }
    }

    /// Shows the next moment of the animation.
    pub(super) fn continue_glide(&mut self, passed_ms: f64) -> Result<(), CommandError> {
        let Some(glide) = &mut self.glide else {
            return Ok(());
        };
        glide.passed_ms += passed_ms;
        let part = glide.passed_ms / GLIDE_MS;
        if part >= 1.0 {
            return self.finish_glide();
        }
        let from = glide.origin.1;
        let at = if glide.to >= from {
            from + share(glide.to - from, part)
        } else {
            from - share(from - glide.to, part)
        };
        // Moments that are no longer recorded are skipped.
        if let Ok(frame) = self.run().frame_at(at) {
            self.picture.frame = frame;
            self.picture.now = at;
        }
        Ok(())
    }

    /// Shows the end of the step that is under way. Every command of the user does so first.
    pub(super) fn finish_glide(&mut self) -> Result<(), CommandError> {
        match self.glide.take() {
            Some(glide) => {
                (self.picture.frame, self.picture.now) = glide.origin;
                self.show_target(glide.target)
            }
            None => Ok(()),
        }
    }

    fn show_target(&mut self, target: GlideTarget) -> Result<(), CommandError> {
        match target {
            GlideTarget::Forward(kind, id) => {
                self.show_step(kind, id);
                Ok(())
            }
            GlideTarget::Back(kind, events) => {
                self.go_to(events)?;
                self.describe_step(kind);
                Ok(())
            }
        }
    }

    /// Names the last step in the headline, unless the narrator already did.
    pub(super) fn describe_step(&mut self, kind: StepKind) {
        let events = self.picture.frame.events;
        let Some(last) = events.checked_sub(1).map(EventId) else {
            return;
        };
        let trace = self.run().trace();
        let first = match kind {
            StepKind::Message | StepKind::Change => trace.trigger(last),
            _ => last,
        };
        let newest = self.picture.captions.newest();
        if newest.is_some_and(|caption| caption.events > first.0) {
            return;
        }
        let sentence = match kind {
            StepKind::Message => describe_message_step(trace, last),
            _ => trace.get(last).map(describe),
        };
        if let Some(sentence) = sentence {
            let at = self.picture.frame.at;
            let caption = Caption {
                sentence,
                at,
                events,
            };
            self.picture.captions.push(caption, browser::now_ms(), true);
        }
    }

    /// Shows all events up to and including this one, with which a step ends.
    pub(super) fn show_step(&mut self, kind: StepKind, id: EventId) {
        let next = EventId(self.picture.frame.events);
        let events = self.branches.run().trace().since(next);
        for (_, event) in events.take_while(|(each, _)| *each <= id) {
            self.picture.apply(event, true);
        }
        self.picture.set_time(self.picture.frame.at);
        self.describe_step(kind);
        if self.picture.frame.events == self.event_count() {
            self.live = true;
            self.console.poll(self.branches.run_mut());
        }
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a part of a time is not longer"
)]
fn share(time: Micros, part: f64) -> Micros {
    (time as f64 * part.clamp(0.0, 1.0)) as Micros
}
