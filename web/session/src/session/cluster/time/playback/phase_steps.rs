//! The usual step, which plays one movement and stops at the still of a phase or at an outcome.

use std::rc::Rc;

use glassraft_explanation::story::{Content, Phase, PlannedStep};
use glassraft_run::Run;
use glassraft_world::SystemKind;

use crate::session::cluster::captions::told_phase::ToldPhase;

use super::step_animation::{Destination, GlideTarget};
use super::telling::Selection;
use super::{Playback, Source, StepEnd};

impl Playback {
    /// Takes the next step, for which the run continues if it has to. `None` if no phase and no outcome follows.
    pub(crate) fn step_to_phase(&mut self, source: &mut Source<'_>) -> Option<StepEnd> {
        if !self.has_phase_steps(source) {
            return None;
        }
        self.begin_stepping();
        loop {
            self.look_ahead(source.branches, source.directions, || false);
            let Some(next) = self.next_destination(source) else {
                self.stay_behind(source.branches.run());
                return None;
            };
            if !self.is_interrupted_before(source, &next) {
                return Some(self.start_glide(source, GlideTarget::Still(next)));
            }
        }
    }

    /// Goes back to the step before; `None` if there is none.
    pub(crate) fn step_back_to_phase(&mut self, source: &mut Source<'_>) -> Option<StepEnd> {
        if !self.has_phase_steps(source) {
            return None;
        }
        self.begin_stepping();
        self.look_ahead(source.branches, source.directions, || false);
        if self.told.phase.is_none()
            && self.present_event().is_some()
            && self.next_destination(source).is_none()
        {
            // Small steps have led here from the last phase, so they also lead back.
            return None;
        }
        let now = self.now();
        // An outcome comes before the action that is taken at its time.
        let outcomes_before = now + u64::from(self.told.outcome.is_none());
        let selection = Selection::of_steps(source.directions);
        let previous =
            self.schedule
                .with_future(source.branches, self.frame().events, |stories, trace| {
                    let planned = stories
                        .phases()
                        .steps(trace)
                        .rev()
                        .filter(|step| step.may_precede(now));
                    let step = planned
                        .map(PlannedStep::at_still)
                        .find(|step| step.at < now && selection.includes(stories, step));
                    let outcome = selection.previous_outcome_at(stories, outcomes_before);
                    let found = outcome
                        .map(Destination::Outcome)
                        .into_iter()
                        .chain(step.map(Destination::Step));
                    found.max_by_key(Destination::at)
                })?;
        source.branches.run().event_count_at(previous.at()).ok()?;
        Some(self.start_glide(source, GlideTarget::Still(previous)))
    }

    /// Whether the phases tell all that matters. They do not in manual mode, for example, or after a table of logs, where each message is
    /// the point.
    fn has_phase_steps(&self, source: &Source<'_>) -> bool {
        let Source {
            branches,
            directions,
            ..
        } = source;
        branches.run().setup().system != SystemKind::Maelstrom
            && directions.script.is_none()
            && !directions.is_followed
            && self.follows_story(branches, directions)
            && self.frame().loaded_at().is_none()
            && self.stories(branches).outcomes().can_tell(self.frame())
    }

    fn next_destination(&self, source: &Source<'_>) -> Option<Destination> {
        let shown = self.shown();
        let horizon = self.schedule.horizon(source.branches, shown)?;
        let selection = Selection::of_steps(source.directions);
        let is_new = |step: &Phase| {
            if self.told.outcome.is_some() && step.events > shown.events {
                // The next action is often taken at the very time of an outcome.
                return step.at >= shown.at;
            }
            // A phase that shares its instant with an earlier one begins a microsecond late, which alone is no movement.
            let is_shown = step.events <= shown.events && self.present_event().is_some();
            step.at > shown.at + u64::from(is_shown)
        };
        let next = self
            .schedule
            .with_future(source.branches, shown.events, |stories, trace| {
                let planned = stories
                    .phases()
                    .steps(trace)
                    .filter(|step| step.may_follow(shown.at));
                let step = planned
                    .map(PlannedStep::at_still)
                    .find(|step| is_new(step) && selection.includes(stories, step));
                let outcome = selection.next_outcome_at(stories, shown.at);
                let found = outcome
                    .map(Destination::Outcome)
                    .into_iter()
                    .chain(step.map(Destination::Step));
                found.min_by_key(Destination::at)
            })?;
        (next.at() <= horizon).then_some(next)
    }

    /// Lets the run continue up to a destination. Returns whether a command of the console has acted first, which changes what comes next.
    fn is_interrupted_before(
        &mut self,
        source: &mut Source<'_>,
        destination: &Destination,
    ) -> bool {
        let run = source.branches.run_mut();
        let at = destination.at();
        let events = match destination {
            Destination::Step(step) => step.events,
            Destination::Outcome(_) => 0,
        };
        if run.now() >= at && run.trace().len() >= events {
            return false;
        }
        self.copy = None;
        let actions = run.action_count();
        loop {
            let has_acted = |later: &Run| (later.action_count() > actions).then_some(());
            if source
                .console
                .advance_until_found(run, at, has_acted)
                .is_some()
            {
                return true;
            }
            // Several nodes may take a step at the destination's instant.
            if run.trace().len() >= events || run.step_until(at).is_none() {
                return false;
            }
        }
    }

    /// Shows the end of a step with its caption.
    pub(super) fn show_destination(&mut self, source: &mut Source<'_>, destination: Destination) {
        let step = match destination {
            Destination::Outcome(at) => return self.show_just_after(source, at - 1),
            Destination::Step(step) => step,
        };
        let run = source.branches.run();
        let Ok(frame) = run.frame_at(step.at) else {
            // The run has met its limit on the way.
            return self.show_newest(run);
        };
        let events = frame.events;
        self.show_frame(run, frame, Some(step.at));
        let stories = self.schedule.stories(source.branches, events);
        // If the user plays on, playback keeps the step's caption. It drops a count, which the next message would make false.
        self.told.latest = stories
            .phases()
            .until(events, step.at)
            .next()
            .filter(|latest| !is_count(&step, latest))
            .cloned();
        drop(stories);
        self.tell_step(run, Phase { events, ..step });
    }

    /// Gives the shown moment the caption of the step that stops there.
    pub(crate) fn tell_step(&mut self, run: &Run, step: Phase) {
        self.told.phase = ToldPhase::new(run, step).map(Rc::new);
        self.told.moment = Some(self.shown());
    }
}

/// Whether a step tells a single event of a phase that has a caption of its own.
fn is_count(step: &Phase, phase: &Phase) -> bool {
    step.content == Content::Stop && step.content != phase.content
}
