//! Finds the next or the previous event of a kind, and animates the way there.

use glassraft_base::Micros;

use glassraft_explanation::stop::{has_own_stops, horizon, next_stop, previous_stop};
use glassraft_run::{Replay, Run, Search, SearchProgress, StepBy, StepKind};
use glassraft_world::{Event, EventId};

use crate::browser;
use crate::model::{ClientWrite, CommandError};

use super::advancing::run_to_stop;
use super::first_step_of_write::begin_write;
use super::step_animation::{Glide, GlideTarget};
use super::{Playback, Source};

/// What remains to be done for a step.
pub(crate) enum StepEnd {
    Nothing,
    /// The search for the step takes longer than an animation frame.
    Search(StepSearch),
    /// Show the moment after this many events, which may need a replay.
    GoTo(u64),
    /// Show the moment after this many events, and name the step that has ended there.
    GoBackTo(u64, StepBy),
}

/// A search for the next event of a kind.
pub(crate) enum StepSearch {
    /// It looks at a copy first, so that the run stays where it is if no such event follows soon.
    InCopy(Box<Replay>, StepBy),
    InRun(Search, StepBy),
}

impl Playback {
    pub(crate) fn has_stepped(&self) -> bool {
        self.has_stepped
    }

    /// Whether a step is being animated. Meanwhile the picture shows a moment between its start and its end.
    pub(crate) fn is_gliding(&self) -> bool {
        self.glide.is_some()
    }

    /// Leaves the run to the user's steps, so that nothing else moves it.
    pub(crate) fn begin_stepping(&mut self) {
        self.wait.cancel();
        self.wait.hold_commands(true);
        self.has_stepped = true;
    }

    /// Shows the next event of a kind. If it has not happened yet, the run continues up to it, unless no such event follows soon.
    pub(crate) fn step(
        &mut self,
        source: &mut Source<'_>,
        by: StepBy,
    ) -> Result<StepEnd, CommandError> {
        self.begin_stepping();
        if let Some(end) = self.step_towards_outcome(source, by) {
            return Ok(end);
        }
        let shown = self.frame().events;
        Ok(match next_stop(source.branches.run(), by, shown) {
            Ok(Some(id)) => self.glide_to(source, by, id),
            // Another process has yet to send the next event.
            Ok(None) if source.directions.is_followed => StepEnd::Nothing,
            Ok(None) if by == StepKind::Event.into() => {
                self.search_in_run(source.branches.run(), by)
            }
            Ok(None) => {
                // A copy of the run would lack what the waiting commands are going to do.
                if source.directions.script.is_none()
                    && let Some(id) = run_to_stop(source.console, source.branches.run_mut(), by)
                {
                    return Ok(self.glide_to(source, by, id));
                }
                let run = source.branches.run();
                self.stay_behind(run);
                StepEnd::Search(StepSearch::InCopy(self.take_copy(run, horizon(run))?, by))
            }
            // The next events are no longer recorded, so their kinds are unknown.
            Err(_) => StepEnd::GoTo(shown + 1),
        })
    }

    /// Shows the previous event of a kind. Before the first one is the beginning of the run.
    pub(crate) fn step_back(&mut self, source: &mut Source<'_>, by: StepBy) -> StepEnd {
        self.begin_stepping();
        if let Some(end) = self.step_back_at_outcome(source, by) {
            return end;
        }
        let run = source.branches.run();
        let shown = self.frame().events;
        let events = match previous_stop(run, by, shown) {
            Ok(Some(id)) => id.0 + 1,
            Ok(None) => 0,
            Err(_) => shown.saturating_sub(1),
        };
        let is_at_beginning = run.event_count_at(0).is_ok_and(|first| events <= first);
        self.start_glide(
            source,
            GlideTarget::Back(by, if is_at_beginning { 0 } else { events }),
        )
    }

    /// Sends a write, and shows what its recipient does with it. If there is no leader, it waits for one first.
    pub(crate) fn step_into_write(
        &mut self,
        source: &mut Source<'_>,
        write: &ClientWrite,
    ) -> Result<StepEnd, CommandError> {
        begin_write(source.console, source.branches.run_mut(), write)
            .map_err(CommandError::Write)?;
        let last = EventId(source.branches.run().trace().len().saturating_sub(1));
        Ok(self.show_end_of_step(source, GlideTarget::Forward(StepKind::Change.into(), last)))
    }

    /// Goes on with a search until it has ended or `over_budget` returns `true`.
    pub(crate) fn continue_search(
        &mut self,
        source: &mut Source<'_>,
        search: StepSearch,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<StepEnd, CommandError> {
        Ok(match search {
            StepSearch::InCopy(mut copy, by) => {
                if copy.advance(over_budget).map_err(CommandError::Run)?.done {
                    self.take_step_of_copy(source, copy, by)
                } else {
                    StepEnd::Search(StepSearch::InCopy(copy, by))
                }
            }
            StepSearch::InRun(mut in_run, by) => {
                match in_run.advance(source.branches.run_mut(), &mut over_budget) {
                    SearchProgress::Found(id) => self.glide_to(source, by, id),
                    SearchProgress::NotFound => {
                        self.catch_up(source.branches.run());
                        StepEnd::Nothing
                    }
                    SearchProgress::Searching => StepEnd::Search(StepSearch::InRun(in_run, by)),
                }
            }
        })
    }

    /// Takes the step that a copy of the run, which is ahead of it, has found.
    fn take_step_of_copy(
        &mut self,
        source: &mut Source<'_>,
        copy: Box<Replay>,
        by: StepBy,
    ) -> StepEnd {
        let next = next_stop(copy.run(), by, self.frame().events);
        // In a student's program, the next stop depends on all effects of this one's trigger, which may take the world several steps.
        let trace = copy.run().trace();
        let needed = next.ok().flatten().and_then(|id| {
            if has_own_stops(copy.run(), by) {
                return Some(id.0 + 1);
            }
            (id.0..=trace.len()).find(|later| trace.trigger(EventId(*later)) != trace.trigger(id))
        });
        self.copy = Some(copy);
        match next {
            Ok(Some(id)) if matches!(by, StepBy::Kind(StepKind::Change) | StepBy::Raft) => {
                let run = source.branches.run_mut();
                while Some(run.trace().len()) < needed && run.step().is_some() {}
                if id.0 >= run.trace().len() {
                    // The run has met its limit before the stop that its copy has found.
                    self.catch_up(run);
                    return StepEnd::Nothing;
                }
                self.glide_to(source, by, id)
            }
            Ok(None) => {
                self.wait
                    .report_nothing_follows(by.kind().unwrap_or(StepKind::Change));
                StepEnd::Nothing
            }
            _ => self.search_in_run(source.branches.run(), by),
        }
    }

    /// Lets the run continue up to the next event of a kind.
    fn search_in_run(&self, run: &Run, by: StepBy) -> StepEnd {
        let shown = self.frame().events;
        match Search::by(run, by, shown) {
            Ok(search) => StepEnd::Search(StepSearch::InRun(search, by)),
            Err(_) => StepEnd::GoTo(shown + 1),
        }
    }

    /// Takes the step that ends with a later event.
    pub(crate) fn glide_to(&mut self, source: &mut Source<'_>, by: StepBy, id: EventId) -> StepEnd {
        self.start_glide(source, GlideTarget::Forward(by, id))
    }

    /// Starts the animation of a step. If there is nothing to animate, or the user prefers less motion, the end is shown at once.
    pub(super) fn start_glide(&mut self, source: &mut Source<'_>, target: GlideTarget) -> StepEnd {
        let time_after = |events: u64| {
            Some(
                source
                    .branches
                    .run()
                    .trace()
                    .get(EventId(events.checked_sub(1)?))?
                    .at,
            )
        };
        let to = match &target {
            GlideTarget::Still(destination) => Some(destination.at()),
            GlideTarget::Forward(_, id) => time_after(id.0 + 1),
            GlideTarget::Back(_, events) => time_after(*events),
        };
        let is_animated = cfg!(target_family = "wasm") && !browser::prefers_reduced_motion();
        match to.filter(|at| *at != self.now() && is_animated) {
            Some(at) => {
                self.animate(source.branches.run(), at, target);
                StepEnd::Nothing
            }
            None => self.show_end_of_step(source, target),
        }
    }

    /// Starts the animation from the shown moment to a time.
    pub(super) fn animate(&mut self, run: &Run, to: Micros, target: GlideTarget) {
        self.glide = Some(Glide::new(
            run,
            (self.frame().clone(), self.now()),
            to,
            target,
        ));
    }

    /// Shows the next moment of the animation, or its end.
    pub(crate) fn continue_glide(&mut self, source: &mut Source<'_>, passed_ms: f64) -> StepEnd {
        let Some(at) = self
            .glide
            .as_mut()
            .and_then(|glide| glide.advance(passed_ms))
        else {
            return self.finish_glide(source);
        };
        // Moments that are no longer recorded are skipped.
        if let Ok(frame) = source.branches.run().frame_at(at) {
            self.show_in_passing(frame, at);
        }
        StepEnd::Nothing
    }

    /// Shows the end of the step that is under way. The picture first goes back to where the step began, because the
    /// narrator has seen none of the moments in between.
    pub(crate) fn finish_glide(&mut self, source: &mut Source<'_>) -> StepEnd {
        let Some(((frame, at), target)) = self.glide.take().map(Glide::into_ends) else {
            return StepEnd::Nothing;
        };
        self.show_in_passing(frame, at);
        self.show_end_of_step(source, target)
    }

    fn show_end_of_step(&mut self, source: &mut Source<'_>, target: GlideTarget) -> StepEnd {
        let (by, id) = match target {
            GlideTarget::Still(destination) => {
                self.show_destination(source, destination);
                return StepEnd::Nothing;
            }
            GlideTarget::Forward(by, id) => (by, id),
            GlideTarget::Back(by, events) => return StepEnd::GoBackTo(events, by),
        };
        self.show_step(source.branches.run(), by, id);
        if self.frame().events == source.branches.run().trace().len() {
            source.console.poll(source.branches.run_mut());
        }
        // A command may have acted since, and the user's next action must not come after what is not shown.
        let run = source.branches.run();
        if run
            .trace()
            .get(EventId(id.0 + 1))
            .is_some_and(Event::is_first_of_step)
        {
            self.stay_behind(run);
        }
        StepEnd::Nothing
    }
}
