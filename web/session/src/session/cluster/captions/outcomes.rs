//! The outcome of the user's actions: showing it, stepping to it, and skipping to it.

use std::cell::RefMut;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::outcome::{LONGEST_EPISODE_US, Outcome, Standing};
use glassraft_explanation::stop::{Finder, MAX_WAIT_US, Stop, has_own_stops, previous_stop};
use glassraft_explanation::story::{Stage, Stories};
use glassraft_run::{Run, StepBy};
use glassraft_world::{Event, EventId};

use crate::model::CommandError;
use crate::session::cluster::time::step_animation::GlideTarget;
use crate::session::state::Session;

/// Where a step forwards leads.
enum Next {
    Stop(EventId),
    Outcome(Rc<Outcome>),
    /// The episode has ended without a further stop or an outcome.
    Nothing,
}

impl Session {
    /// Where things stand at the shown moment. `None` in a lesson or a task, which may ask about just that; while only one node's knowledge
    /// is shown; and for a real cluster, whose logs and links the app cannot see.
    pub(crate) fn standing(&self) -> Option<Rc<Standing>> {
        let is_real = self
            .remote
            .as_ref()
            .is_some_and(|remote| remote.report.is_some());
        if self.guidance().is_open() || self.seen_by.is_some() || is_real {
            return None;
        }
        let frame = self.playback.frame();
        let stories = self.stories();
        self.caches
            .standing(self.run(), stories.outcomes(), frame)
            .map(Rc::new)
    }

    /// The stories of the active branch, which have seen at least the shown events.
    pub(crate) fn stories(&self) -> RefMut<'_, Stories> {
        let events = self.playback.frame().events;
        self.playback
            .schedule()
            .recorded(self.branch(), self.run(), events)
    }

    fn awaits_outcome(&self) -> bool {
        self.playback
            .awaits_outcome(&self.branches, &self.directions())
    }

    fn holding_outcome(&self) -> Option<Rc<Outcome>> {
        self.playback
            .holding_outcome(&self.branches, &self.directions())
    }

    /// Takes a step towards an outcome, and returns whether there was one.
    pub(crate) fn step_towards_outcome(&mut self, by: StepBy) -> Result<bool, CommandError> {
        let shown = self.playback.shown();
        let trace = self.run().trace();
        let is_between_steps = shown.events >= trace.dropped()
            && trace
                .get(EventId(shown.events))
                .is_none_or(Event::is_first_of_step);
        if !is_between_steps || !has_own_stops(self.run(), by) || !self.awaits_outcome() {
            return Ok(false);
        }
        self.stepping.begin(&mut self.playback);
        let mut finder = Finder::new(by, self.playback.frame().clone());
        let next = self.search(|stories, run| {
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
            Next::Stop(id) => self.take_step(|stepping, parts| {
                Ok(stepping.start_glide(parts, GlideTarget::Forward(by, id)))
            })?,
            Next::Outcome(outcome) => self.show_outcome(&outcome),
            Next::Nothing => return Ok(false),
        }
        Ok(true)
    }

    /// Takes a step back if it leaves an outcome or arrives at one, and returns whether it has.
    pub(crate) fn step_back_at_outcome(&mut self, by: StepBy) -> Result<bool, CommandError> {
        let shown = self.playback.shown();
        let Some(first) = self.directions().first_own_event else {
            return Ok(false);
        };
        let last = self
            .stories()
            .outcomes()
            .all()
            .rfind(|it| it.at <= shown.at)
            .cloned();
        let Some(outcome) = last.filter(|it| it.events > first && has_own_stops(self.run(), by))
        else {
            return Ok(false);
        };
        self.stepping.begin(&mut self.playback);
        let run = self.run();
        let ends_stop = Stop::around(run, EventId(shown.events - 1))
            .is_some_and(|stop| stop.is_step && stop.events.end == shown.events);
        let is_shown = self.playback.told().outcome.is_some()
            && !(ends_stop && self.playback.present_event().is_some());
        if is_shown {
            return if ends_stop {
                self.go_to(shown.events).map(|()| true)
            } else {
                Ok(false)
            };
        }
        let is_next = previous_stop(run, by, shown.events)
            .is_ok_and(|stop| stop.is_some_and(|id| time_of(run, id) < outcome.at));
        if is_next {
            self.show_outcome(&outcome);
        }
        Ok(is_next)
    }

    /// Shows the next outcome. That of a question comes after all of its actions.
    pub(crate) fn skip_to_outcome(&mut self) {
        self.finish_step();
        let shown = self.playback.shown();
        let last_action = self
            .run()
            .action_count()
            .checked_sub(1)
            .and_then(|index| self.run().action(index));
        let acted = match last_action {
            Some((_, receipt)) if self.is_in_script() => receipt.events.end,
            _ => 0,
        };
        if self
            .directions()
            .first_own_event
            .is_none_or(|first| first >= shown.events)
        {
            return self.skip_first_election();
        }
        let holding = self.holding_outcome();
        let is_provisional = holding.as_ref().is_some_and(|it| it.is_provisional());
        if !self.awaits_outcome() && !is_provisional && acted <= shown.events {
            if let Some(holding) = holding {
                // The user has stepped beyond the outcome, through elections that lead nowhere.
                self.show_just_after(self.playback.frame().at.max(holding.at - 1));
            }
            return;
        }
        self.stepping.begin(&mut self.playback);
        let next = self.search(|stories, run| {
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
            return self.show_newest();
        };
        self.show_outcome(&outcome);
        if outcome.is_provisional() {
            // The outcome is withdrawn if the election that has just begun brings a lasting leader.
            self.playback
                .look_ahead(&self.branches, &self.directions(), || false);
            if self.holding_outcome().is_none() {
                self.skip_to_outcome();
            }
        }
    }

    /// The first election is not the user's doing and has no outcome, so skipping leads to the moment at which the cluster is at rest.
    fn skip_first_election(&mut self) {
        if self.needs_branch() || self.run().action_count() > 0 {
            return;
        }
        self.search(|stories, run| {
            let events = run.trace().len();
            stories.read(run, events);
            let latest = stories.phases().until(events, run.now()).next();
            latest
                .is_none_or(|phase| phase.stage == Stage::Rest)
                .then_some(Next::Nothing)
        });
        self.show_newest();
    }

    /// Looks at the recorded events, and then lets the run continue unless another process drives it.
    fn search(&mut self, mut find: impl FnMut(&mut Stories, &Run) -> Option<Next>) -> Next {
        let recorded = find(&mut self.stories(), self.branches.run());
        if recorded.is_some() || self.follows() {
            return recorded.unwrap_or(Next::Nothing);
        }
        self.playback.drop_copy();
        let mut limit = self.end() + MAX_WAIT_US;
        if self.setup().system_kind().is_alternative() {
            limit += LONGEST_EPISODE_US;
        }
        let branch = self.branch();
        let schedule = self.playback.schedule();
        let found = self
            .console
            .advance_until_found(self.branches.run_mut(), limit, |run| {
                find(&mut schedule.recorded(branch, run, 0), run)
            });
        self.run_checks();
        found.unwrap_or(Next::Nothing)
    }

    /// A replay ends at an event, just before the outcome that follows it. If that outcome is shown, the run catches up, so
    /// that the next action begins a new episode.
    pub(crate) fn keep_outcome(&mut self) {
        if let Some(at) = self
            .playback
            .told()
            .outcome
            .as_ref()
            .map(|outcome| outcome.at)
            && (self.event_count(), self.end() + 1) == (self.playback.frame().events, at)
        {
            self.branches.run_mut().advance(at);
        }
    }

    fn show_outcome(&mut self, outcome: &Outcome) {
        self.show_just_after(outcome.at - 1);
    }

    /// Shows the state after all events of an instant, but not as their stop.
    fn show_just_after(&mut self, at: Micros) {
        if self.end() <= at && !self.follows() {
            self.console
                .advance_to(self.branches.run_mut(), at + 1, || false);
        }
        if let Ok(frame) = self.run().frame_at(at) {
            let now = if frame.events == self.event_count() {
                self.end().max(at + 1)
            } else {
                at + 1
            };
            self.show_frame(frame, Some(now));
        }
    }
}

fn time_of(run: &Run, id: EventId) -> Micros {
    run.trace().get(id).map_or(0, |event| event.at)
}
