//! Stepping and skipping to the outcome of the user's actions.

use std::cell::RefMut;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::outcome::{LONGEST_EPISODE_US, Outcome};
use glassraft_explanation::stop::{Finder, MAX_WAIT_US, Stop, has_own_stops, previous_stop};
use glassraft_explanation::story::{Stage, Stories};
use glassraft_run::{Branches, Run, StepBy, Trace};
use glassraft_world::{Event, EventId};

use super::{Playback, Source, StepEnd};

/// Where a step forwards leads.
enum Next {
    Stop(EventId),
    Outcome(Rc<Outcome>),
    /// The episode has ended without a further stop or an outcome.
    Nothing,
}

impl Playback {
    /// The stories of the active branch, which have seen at least the shown events.
    pub(crate) fn stories(&self, branches: &Branches) -> RefMut<'_, Stories> {
        self.schedule
            .recorded(branches.active(), branches.run(), self.frame().events)
    }

    /// Looks at the events of the active branch, which reach into the future if playback has looked ahead.
    pub(crate) fn with_future_events<T>(
        &self,
        branches: &Branches,
        look: impl FnOnce(&Trace) -> T,
    ) -> T {
        self.schedule
            .with_future(branches, self.frame().events, |_, trace| look(trace))
    }

    /// Takes a step towards an outcome; `None` if there is no such step.
    pub(super) fn step_towards_outcome(
        &mut self,
        source: &mut Source<'_>,
        by: StepBy,
    ) -> Option<StepEnd> {
        let shown = self.shown();
        let trace = source.branches.run().trace();
        let is_between_steps = shown.events >= trace.dropped()
            && trace
                .get(EventId(shown.events))
                .is_none_or(Event::is_first_of_step);
        if !is_between_steps
            || !has_own_stops(source.branches.run(), by)
            || !self.awaits_outcome(source.branches, source.directions)
        {
            return None;
        }
        let mut finder = Finder::new(by, self.frame().clone());
        let next = self.search_stories(source, |stories, run| {
            loop {
                let stop = finder.next(run.trace(), u64::MAX);
                stories.read(run, stop.map_or(run.trace().len(), |id| id.0 + 1));
                let outcomes = stories.outcomes();
                let first = outcomes.all().find(|outcome| outcome.at > shown.at);
                match (first, stop) {
                    (Some(outcome), _) if stop.is_none_or(|id| time_of(run, id) >= outcome.at) => {
                        break Some(Next::Outcome(Rc::clone(outcome)));
                    }
                    (_, Some(id)) if by != StepBy::Raft && outcomes.is_detour(id) => {}
                    (_, Some(id)) => break Some(Next::Stop(id)),
                    (_, None) => break (!outcomes.is_open()).then_some(Next::Nothing),
                }
            }
        });
        match next {
            Next::Stop(id) => Some(self.glide_to(source, by, id)),
            Next::Outcome(outcome) => Some(self.show_outcome(source, &outcome)),
            Next::Nothing => None,
        }
    }

    /// Takes a step back that leaves an outcome or arrives at one; `None` if there is no such step.
    pub(super) fn step_back_at_outcome(
        &mut self,
        source: &mut Source<'_>,
        by: StepBy,
    ) -> Option<StepEnd> {
        let shown = self.shown();
        let first = source.directions.first_own_event?;
        let run = source.branches.run();
        let last = self
            .stories(source.branches)
            .outcomes()
            .all()
            .rfind(|it| it.at <= shown.at)
            .cloned();
        let outcome = last.filter(|it| it.events > first && has_own_stops(run, by))?;
        let ends_stop = Stop::around(run, EventId(shown.events - 1))
            .is_some_and(|stop| stop.is_step && stop.events.end == shown.events);
        if self.told.outcome.is_some() && !(ends_stop && self.present_event().is_some()) {
            return ends_stop.then_some(StepEnd::GoTo(shown.events));
        }
        let is_next = previous_stop(run, by, shown.events)
            .is_ok_and(|stop| stop.is_some_and(|id| time_of(run, id) < outcome.at));
        is_next.then(|| self.show_outcome(source, &outcome))
    }

    /// Shows the next outcome that follows the first `acted` events.
    pub(crate) fn skip_to_outcome(&mut self, source: &mut Source<'_>, acted: u64) {
        let shown = self.shown();
        if source
            .directions
            .first_own_event
            .is_none_or(|first| first >= shown.events)
        {
            return self.skip_first_election(source);
        }
        let holding = self.holding_outcome(source.branches, source.directions);
        let is_provisional = holding.as_ref().is_some_and(|it| it.is_provisional());
        if !self.awaits_outcome(source.branches, source.directions)
            && !is_provisional
            && acted <= shown.events
        {
            if let Some(passed) = holding {
                // The user has stepped beyond the outcome, through elections that lead nowhere.
                self.show_just_after(source, self.frame().at.max(passed.at - 1));
            }
            return;
        }
        self.begin_stepping();
        let next = self.search_stories(source, |stories, run| {
            stories.read(run, run.trace().len());
            let outcomes = stories.outcomes();
            let first = outcomes
                .all()
                .find(|outcome| outcome.at > shown.at && outcome.events >= acted);
            first
                .cloned()
                .map(Next::Outcome)
                .or((!outcomes.is_unsettled()).then_some(Next::Nothing))
        });
        let Next::Outcome(outcome) = next else {
            return self.show_newest(source.branches.run());
        };
        self.show_outcome(source, &outcome);
        if outcome.is_provisional() {
            // The outcome is withdrawn if the election that has just begun brings a lasting leader.
            self.look_ahead(source.branches, source.directions, || false);
            if self
                .holding_outcome(source.branches, source.directions)
                .is_none()
            {
                self.skip_to_outcome(source, acted);
            }
        }
    }

    /// The first election is not the user's doing and has no outcome, so skipping leads to the moment at which the cluster is at rest.
    fn skip_first_election(&mut self, source: &mut Source<'_>) {
        let is_free =
            self.live && source.directions.script.is_none() && !source.directions.is_followed;
        if !is_free || source.branches.run().action_count() > 0 {
            return;
        }
        self.search_stories(source, |stories, run| {
            let events = run.trace().len();
            stories.read(run, events);
            let latest = stories.phases().until(events, run.now()).next();
            latest
                .is_none_or(|phase| phase.stage == Stage::Rest)
                .then_some(Next::Nothing)
        });
        self.show_newest(source.branches.run());
    }

    /// Looks at the recorded events, and then lets the run continue unless another process drives it.
    fn search_stories(
        &mut self,
        source: &mut Source<'_>,
        mut find: impl FnMut(&mut Stories, &Run) -> Option<Next>,
    ) -> Next {
        let recorded = find(&mut self.stories(source.branches), source.branches.run());
        if recorded.is_some() || source.directions.is_followed {
            return recorded.unwrap_or(Next::Nothing);
        }
        self.copy = None;
        let mut limit = source.branches.run().now() + MAX_WAIT_US;
        if source.branches.run().setup().system.is_alternative() {
            limit += LONGEST_EPISODE_US;
        }
        let branch = source.branches.active();
        let found = source
            .console
            .advance_until_found(source.branches.run_mut(), limit, |run| {
                find(&mut self.schedule.recorded(branch, run, 0), run)
            });
        found.unwrap_or(Next::Nothing)
    }

    /// A replay ends at an event, just before the outcome that follows it. If that outcome is shown, the run catches up, so
    /// that the next action begins a new episode.
    pub(crate) fn keep_outcome(&self, run: &mut Run) {
        if let Some(at) = self.told.outcome.as_ref().map(|outcome| outcome.at)
            && (run.trace().len(), run.now() + 1) == (self.frame().events, at)
        {
            run.advance(at);
        }
    }

    fn show_outcome(&mut self, source: &mut Source<'_>, outcome: &Outcome) -> StepEnd {
        self.show_just_after(source, outcome.at - 1);
        StepEnd::Nothing
    }

    /// Shows the state after all events of an instant, but not as their stop.
    pub(super) fn show_just_after(&mut self, source: &mut Source<'_>, at: Micros) {
        if source.branches.run().now() <= at && !source.directions.is_followed {
            source
                .console
                .advance_to(source.branches.run_mut(), at + 1, || false);
        }
        let run = source.branches.run();
        if let Ok(frame) = run.frame_at(at) {
            let now = if frame.events == run.trace().len() {
                run.now().max(at + 1)
            } else {
                at + 1
            };
            self.show_frame(run, frame, Some(now));
        }
    }
}

fn time_of(run: &Run, id: EventId) -> Micros {
    run.trace().get(id).map_or(0, |event| event.at)
}
