//! Finds the next or the previous step, and animates the way there.

use glassraft_base::Micros;
use glassraft_console::Console;
use glassraft_explanation::stop::{has_own_stops, horizon, next_stop, previous_stop};
use glassraft_lessons::advance::run_to_stop;
use glassraft_run::{Branches, Replay, Search, StepBy, StepKind};
use glassraft_world::{Event, EventId};

use crate::browser;
use crate::model::CommandError;
use crate::session::shared::work::Work;

use super::playback::Playback;
use super::step_animation::{Glide, GlideTarget};

#[derive(Default)]
pub(crate) struct SteppingState {
    /// The step that is being animated. Meanwhile the picture shows a moment between its start and its end.
    glide: Option<Glide>,
    has_stepped: bool,
}

/// The parts of the session that a step moves.
pub(crate) struct Parts<'a> {
    pub(crate) branches: &'a mut Branches,
    pub(crate) console: &'a mut Console,
    pub(crate) playback: &'a mut Playback,
}

/// Who drives the run beyond its latest event: the console, a lesson or another process.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Driver {
    Console,
    Lesson,
    /// Another process, whose events a step has to wait for.
    Process,
}

/// What the session still has to do for a step.
pub(crate) enum Effect {
    Nothing,
    Start(Work),
    /// Show the moment after this many events.
    GoTo(u64),
    /// Show the moment after this many events, and name the step that has ended there.
    GoBackTo(u64, StepBy),
}

impl SteppingState {
    pub(crate) fn has_stepped(&self) -> bool {
        self.has_stepped
    }

    pub(crate) fn is_gliding(&self) -> bool {
        self.glide.is_some()
    }

    /// Drops the step of a run that was replaced.
    pub(crate) fn forget_run(&mut self) {
        self.glide = None;
    }

    /// Leaves the run to the user's steps, so that nothing else moves it.
    pub(crate) fn begin(&mut self, playback: &mut Playback) {
        playback.wait_mut().cancel();
        playback.wait_mut().hold_commands(true);
        self.has_stepped = true;
    }

    /// Shows the next event of a kind. If it has not happened yet, the run continues up to it,
    /// unless no such event follows soon.
    pub(crate) fn forward(
        &mut self,
        parts: Parts<'_>,
        by: StepBy,
        driver: Driver,
    ) -> Result<Effect, CommandError> {
        self.begin(parts.playback);
        let shown = parts.playback.frame().events;
        Ok(match next_stop(parts.branches.run(), by, shown) {
            Ok(Some(id)) => self.start_glide(parts, GlideTarget::Forward(by, id)),
            // The next event has not happened yet.
            Ok(None) if driver == Driver::Process => Effect::Nothing,
            Ok(None) if by == StepKind::Event.into() => parts.search(by),
            Ok(None) => {
                // A copy of the run would lack what the waiting commands are going to do.
                if driver == Driver::Console
                    && let Some(id) = run_to_stop(parts.console, parts.branches.run_mut(), by)
                {
                    return Ok(self.start_glide(parts, GlideTarget::Forward(by, id)));
                }
                let run = parts.branches.run();
                parts.playback.stay_behind(run);
                let copy = parts.playback.take_copy(run, horizon(run))?;
                Effect::Start(Work::LookAhead(copy, by))
            }
            // The next events are no longer recorded, so their kinds are unknown.
            Err(_) => Effect::GoTo(shown + 1),
        })
    }

    /// Takes the step that a copy of the run, which is ahead of it, has found.
    pub(crate) fn finish_look_ahead(
        &mut self,
        parts: Parts<'_>,
        copy: Box<Replay>,
        by: StepBy,
    ) -> Effect {
        let next = next_stop(copy.run(), by, parts.playback.frame().events);
        // In a student's program, the next stop depends on all effects of this one's trigger, which may take the world several steps.
        let trace = copy.run().trace();
        let needed = next.ok().flatten().and_then(|id| {
            if has_own_stops(copy.run(), by) {
                return Some(id.0 + 1);
            }
            (id.0..=trace.len()).find(|later| trace.trigger(EventId(*later)) != trace.trigger(id))
        });
        parts.playback.keep_copy(copy);
        match next {
            Ok(Some(id)) if matches!(by, StepBy::Kind(StepKind::Change) | StepBy::Raft) => {
                let run = parts.branches.run_mut();
                while Some(run.trace().len()) < needed && run.step().is_some() {}
                self.start_glide(parts, GlideTarget::Forward(by, id))
            }
            Ok(None) => {
                let kind = by.kind().unwrap_or(StepKind::Change);
                parts.playback.wait_mut().report_nothing_follows(kind);
                Effect::Nothing
            }
            _ => parts.search(by),
        }
    }

    /// Shows the previous event of a kind. Before the first one is the beginning of the run.
    pub(crate) fn back(&mut self, parts: Parts<'_>, by: StepBy) -> Effect {
        self.begin(parts.playback);
        let run = parts.branches.run();
        let shown = parts.playback.frame().events;
        let events = match previous_stop(run, by, shown) {
            Ok(Some(id)) => id.0 + 1,
            Ok(None) => 0,
            Err(_) => shown.saturating_sub(1),
        };
        let is_at_beginning = run.event_count_at(0).is_ok_and(|first| events <= first);
        let target = GlideTarget::Back(by, if is_at_beginning { 0 } else { events });
        self.start_glide(parts, target)
    }

    /// Starts the animation of a step. If there is nothing to animate, or the user prefers less motion, the end is
    /// shown at once.
    pub(crate) fn start_glide(&mut self, parts: Parts<'_>, target: GlideTarget) -> Effect {
        let events = match target {
            GlideTarget::Forward(_, id) => id.0 + 1,
            GlideTarget::Back(_, events) => events,
        };
        let last = events.checked_sub(1).map(EventId);
        let to = last
            .and_then(|last| parts.branches.run().trace().get(last))
            .map(|event| event.at);
        let is_animated = cfg!(target_family = "wasm") && !browser::prefers_reduced_motion();
        match to.filter(|to| *to != parts.playback.now() && is_animated) {
            Some(to) => {
                self.animate(parts.playback, to, target);
                Effect::Nothing
            }
            None => parts.show(target),
        }
    }

    /// Starts the animation from the shown moment to a time.
    pub(crate) fn animate(&mut self, playback: &Playback, to: Micros, target: GlideTarget) {
        let origin = (playback.frame().clone(), playback.now());
        self.glide = Some(Glide::new(origin, to, target));
    }

    /// Shows the next moment of the animation, or its end.
    pub(crate) fn continue_glide(&mut self, parts: Parts<'_>, passed_ms: f64) -> Effect {
        let glide = self.glide.as_mut();
        let Some(at) = glide.and_then(|glide| glide.advance(passed_ms)) else {
            return self.finish_glide(parts);
        };
        // Moments that are no longer recorded are skipped.
        if let Ok(frame) = parts.branches.run().frame_at(at) {
            parts.playback.show_in_passing(frame, at);
        }
        Effect::Nothing
    }

    /// Shows the end of the step that is under way. The picture first goes back to where the step began, because the
    /// narrator has seen none of the moments in between.
    pub(crate) fn finish_glide(&mut self, parts: Parts<'_>) -> Effect {
        let Some(((frame, at), target)) = self.glide.take().map(Glide::into_ends) else {
            return Effect::Nothing;
        };
        parts.playback.show_in_passing(frame, at);
        parts.show(target)
    }
}

impl Parts<'_> {
    /// Lets the run continue up to the next event of a kind.
    fn search(self, by: StepBy) -> Effect {
        let shown = self.playback.frame().events;
        match Search::by(self.branches.run(), by, shown) {
            Ok(search) => Effect::Start(Work::Search(search, by)),
            Err(_) => Effect::GoTo(shown + 1),
        }
    }

    /// Shows the end of a step at once.
    pub(crate) fn show(self, target: GlideTarget) -> Effect {
        let (by, id) = match target {
            GlideTarget::Forward(by, id) => (by, id),
            GlideTarget::Back(by, events) => return Effect::GoBackTo(events, by),
        };
        self.playback.show_step(self.branches.run(), by, id);
        if self.playback.frame().events == self.branches.run().trace().len() {
            self.console.poll(self.branches.run_mut());
        }
        // A command may have acted since, and the user's next action must not come after what is not shown.
        let run = self.branches.run();
        if run
            .trace()
            .get(EventId(id.0 + 1))
            .is_some_and(Event::is_first_of_step)
        {
            self.playback.stay_behind(run);
        }
        Effect::Nothing
    }
}
