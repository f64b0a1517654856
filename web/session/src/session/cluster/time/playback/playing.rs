//! Moving on in real time.
//!
//! A leader replicates an entry in a few milliseconds, but the caption that says so takes seconds to read. The schedule says when
//! the next phase begins, so the run slows down until the present one lasts as long as its caption, and it speeds up where a phase
//! only waits. The run is advanced just as far as the picture.
//!
//! An animation frame is played in *legs*. A leg has a constant pace, and ends at the next event or phase at the latest, so the
//! captions do not depend on how many frames the computer draws.

use glassraft_base::Micros;
use glassraft_console::Console;
use glassraft_explanation::story::{Content, Stage};
use glassraft_run::Branches;
use glassraft_world::EventId;

use crate::model::{CommandError, Speed};
use crate::session::cluster::time::pace::{self, US_PER_MS, whole_us};

use super::{Directions, Playback};

/// At the highest speed: the virtual time between two checks of the time budget, and the maximum
/// virtual time per animation frame, in µs. Without that maximum, an idle cluster (all nodes are
/// down, for example) would skip hours in one frame.
const MAX_SPEED_STEP_US: Micros = 50_000;
const MAX_SPEED_FRAME_US: Micros = 20_000_000;

/// How many times as fast the messages fly in a phase that only repeats what has been told.
const REPETITION_SPEEDUP: f64 = 6.0;

/// Where the events come from: the active branch, and the console whose commands act on it as time passes.
pub(crate) struct Source<'a> {
    pub(crate) branches: &'a mut Branches,
    pub(crate) console: &'a mut Console,
    pub(crate) directions: &'a Directions,
}

/// Why playback has paused the run, where its caller has to do something about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Halt {
    /// The stop of the script has been reached.
    AtStop,
    /// A property has been violated for the first time.
    AtViolation,
}

type Played = Result<Option<Halt>, CommandError>;

impl Playback {
    /// Plays for `passed_ms` of real time. Later frames do not make up for the time that is lost once `over_budget` returns `true`.
    pub(crate) fn play(
        &mut self,
        source: &mut Source<'_>,
        speed: Speed,
        passed_ms: f64,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Played {
        let speed = if self.wait.is_at_full_speed() {
            Speed::Max
        } else {
            speed
        };
        if self.waits_for_captions(source.branches, source.directions, speed) {
            return self.play_in_legs(source, speed, passed_ms, over_budget);
        }
        self.pass(passed_ms);
        let mut limit = Micros::MAX;
        if self.may_hold(source) {
            // A single animation frame could otherwise pass the outcome.
            if !self.look_ahead(source.branches, source.directions, over_budget) {
                return Ok(None);
            }
            self.tell(source.branches, source.directions, speed, true);
            limit = self
                .end_of_caption(source, speed)
                .filter(|end| *end > self.now())
                .unwrap_or(limit);
        }
        if self.stop_at_outcome(source) {
            return Ok(None);
        }
        let Some(flight_ms) = speed.flight_ms() else {
            return self.play_at_full_speed(source, limit, over_budget);
        };
        let passed_us = whole_us(passed_ms * US_PER_MS * self.usual_pace(source, flight_ms));
        self.move_to(
            source,
            limit.min(self.now() + passed_us.max(1)),
            over_budget,
        )
    }

    /// Lets real time pass, in which the caption is read.
    pub(crate) fn pass(&mut self, passed_ms: f64) {
        self.told.pass(passed_ms);
    }

    /// Finds out what comes next, unless the story cannot set the pace. Returns `false` if that has to continue in a later frame.
    pub(crate) fn look_ahead(
        &mut self,
        branches: &Branches,
        directions: &Directions,
        over_budget: impl FnMut() -> bool,
    ) -> bool {
        let shown = self.shown();
        !self.follows_story(branches, directions)
            || self.schedule.look_ahead(branches, shown, over_budget)
    }

    /// Whether the coming phases are wanted but not known yet, so that even a paused run needs another frame.
    pub(crate) fn needs_to_look_ahead(&self, branches: &Branches) -> bool {
        self.told.course.is_some() && self.schedule.horizon(branches, self.shown()).is_none()
    }

    /// Whether time passes for the console's commands though the run is paused.
    pub(crate) fn serves_console(&self, console: &Console) -> bool {
        let is_asked =
            console.advances_time() && !self.wait.holds_commands() || self.wait.is_for_commands();
        self.live && is_asked
    }

    /// Whether playing shows recorded events. The last stop of a script can be at the newest moment.
    pub(crate) fn plays_recording(&self, directions: &Directions) -> bool {
        !self.live || directions.stop().is_some()
    }

    /// Plays as far as the budget allows, but not beyond the time `limit`.
    fn play_at_full_speed(
        &mut self,
        source: &mut Source<'_>,
        limit: Micros,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Played {
        let start = self.now();
        if self.plays_recording(source.directions) {
            return self.play_recorded(
                source,
                limit.min(start + MAX_SPEED_FRAME_US / 4),
                over_budget,
            );
        }
        let mut halt = None;
        while !over_budget()
            && !self.wait.is_pause_requested()
            && self.now() < limit.min(start + MAX_SPEED_FRAME_US)
        {
            halt = self.play_live(
                source,
                limit.min(self.now() + MAX_SPEED_STEP_US),
                over_budget,
            );
        }
        Ok(halt)
    }

    fn play_in_legs(
        &mut self,
        source: &mut Source<'_>,
        speed: Speed,
        mut left_ms: f64,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Played {
        let served_console = self.serves_console(source.console);
        while self.look_ahead(source.branches, source.directions, over_budget) {
            self.tell(source.branches, source.directions, speed, true);
            if self.stop_at_outcome(source) {
                return Ok(None);
            }
            let (end, spent_ms) = self.plan_leg(source, speed, left_ms);
            let halt = self.move_to(source, end, over_budget)?;
            self.pass(spent_ms);
            left_ms -= spent_ms;
            // Playing ends at a pause, or when a command has had the time that it needed.
            if self.wait.is_pause_requested()
                || served_console && !self.serves_console(source.console)
            {
                self.told.moment = None;
                return Ok(halt);
            }
            if left_ms <= 0.0
                || over_budget()
                || !self.follows_story(source.branches, source.directions)
            {
                return Ok(None);
            }
        }
        // The picture waits until it is known what comes next, but the caption is already being read.
        self.pass(left_ms);
        Ok(None)
    }

    /// The virtual time at which the next leg ends, and the real time that it takes, which is at most `left_ms`.
    fn plan_leg(&self, source: &Source<'_>, speed: Speed, left_ms: f64) -> (Micros, f64) {
        let now = self.now();
        let unread_ms = self.told.unread_ms;
        let end_of_caption = self.end_of_caption(source, speed);
        let us_per_ms = US_PER_MS * self.pace(source, speed, end_of_caption);
        let span_ms = if unread_ms > 0.0 {
            left_ms.min(unread_ms)
        } else {
            left_ms
        };
        let mut furthest = now + whole_us(span_ms * us_per_ms).max(1);
        if unread_ms > 0.0
            && let Some(end) = end_of_caption
            && end > now
        {
            // Rounding must not take the run into the next phase before the caption has been read.
            furthest = furthest.min(end - 1);
        }
        let run = source.branches.run();
        let unshown = run.trace().get(EventId(self.frame().events));
        let next_event_at = unshown.map(|event| event.at).or(run.next_at());
        let horizon = self.schedule.horizon(source.branches, self.shown());
        let limits = [next_event_at, end_of_caption, horizon]
            .into_iter()
            .flatten();
        let end = limits.fold(furthest, Micros::min).max(now);
        if end == furthest && (end > now || next_event_at != Some(now)) {
            (end, span_ms)
        } else if end == now {
            (end, 0.0)
        } else {
            (end, span_ms.min((end - now) as f64 / us_per_ms))
        }
    }

    /// The time at which another caption is due. If looking ahead has found none yet, this is the time that it has reached.
    fn end_of_caption(&self, source: &Source<'_>, speed: Speed) -> Option<Micros> {
        let horizon = self.schedule.horizon(source.branches, self.shown())?;
        match self.next_caption_at(source.branches, source.directions, speed) {
            Some(at) if at <= horizon => Some(at),
            _ => (self.told.awaits_outcome && self.told.outcome.is_none()).then_some(horizon),
        }
    }

    /// The pace under the present caption, which lasts until the virtual time `end` if that is known.
    fn pace(&self, source: &Source<'_>, speed: Speed, end: Option<Micros>) -> f64 {
        let flight_ms = speed.flight_ms().unwrap_or_default();
        let phase = self.told.phase.as_ref().map(|told| &told.phase);
        let repeats = phase.is_some_and(|own| {
            matches!(
                own.content,
                Content::Series | Content::Retries | Content::StandsInVain(_)
            )
        });
        let usual = self.usual_pace(
            source,
            if repeats {
                flight_ms / REPETITION_SPEEDUP
            } else {
                flight_ms
            },
        );
        let Some(end) = end else {
            return usual;
        };
        let span_us = end.saturating_sub(self.now());
        let through_wait = usual.max(pace::through_wait(span_us, self.told.unread_ms, flight_ms));
        let outcome = self.told.outcome.as_ref();
        let wanted = match phase {
            Some(own) if own.stage == Stage::Timers => through_wait,
            // A script has a pace of its own for all the rest.
            _ if source.directions.script.is_some() => usual,
            Some(own) if own.is_part_of_story() && outcome.is_none() => {
                let setup = source.branches.run().setup();
                match pace::while_news_flies(self.frame(), setup, self.now(), flight_ms) {
                    Some(_) => {
                        usual * pace::speedup_after_caption(self.told.overtime_ms, flight_ms)
                    }
                    None => through_wait,
                }
            }
            _ if outcome.is_some_and(|told| told.is_provisional()) => through_wait,
            _ => usual,
        };
        if self.told.unread_ms > 0.0 {
            wanted.min(span_us as f64 / (self.told.unread_ms * US_PER_MS))
        } else {
            wanted
        }
    }

    /// The pace at the shown moment if no caption had to be waited for.
    fn usual_pace(&self, source: &Source<'_>, flight_ms: f64) -> f64 {
        let Source {
            branches,
            console,
            directions,
        } = source;
        let setup = branches.run().setup();
        if let Some(noticed_at) = directions.noticed_at {
            return pace::after_observation(
                setup,
                self.now().saturating_sub(noticed_at),
                flight_ms,
            );
        }
        if let Some(script) = &directions.script {
            return script.pace.at(self.now(), flight_ms);
        }
        let is_waited_for = directions.is_waited_for
            || self.told.awaits_outcome
            || self.wait.is_waiting()
            || console.advances_time();
        pace::of_frame(self.frame(), setup, self.now(), flight_ms, is_waited_for)
    }

    /// Moves on to a time, or until a wait ends or the run has to pause.
    fn move_to(
        &mut self,
        source: &mut Source<'_>,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Played {
        if self.plays_recording(source.directions) {
            self.play_recorded(source, at, over_budget)
        } else {
            Ok(self.play_live(source, at, over_budget))
        }
    }

    /// Runs the world up to a time, and shows what has happened.
    fn play_live(
        &mut self,
        source: &mut Source<'_>,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Option<Halt> {
        let Source {
            branches,
            console,
            directions,
        } = source;
        // A command that lets time pass ends first, and a single node does not know of a violation.
        let may_halt = console.observer().violations() == 0
            && !console.advances_time()
            && directions.noticed_at.is_none();
        self.copy = None;
        if branches.run().has_ended() {
            self.wait.request_pause();
        }
        let result = self
            .wait
            .advance(console, branches.run_mut(), at, over_budget);
        self.catch_up_until(branches.run(), at);
        if let Some(result) = result {
            self.wait
                .finish(result, self.picture.frame.events, self.picture.now);
        }
        console.poll(branches.run_mut());
        self.catch_up_until(branches.run(), at);
        if !may_halt || console.observer().first_violation().is_none() {
            return None;
        }
        self.wait.request_pause();
        Some(Halt::AtViolation)
    }

    /// Plays events of the past up to a time. After the last one the run is live again.
    fn play_recorded(
        &mut self,
        source: &Source<'_>,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Played {
        self.wait.dismiss();
        let shown_at = self.now();
        let next_check = self.wait.condition().map_or(at, |condition| {
            condition.next_check_at(shown_at).max(shown_at)
        });
        let stop = source.directions.stop();
        let until = stop.map_or(at, |stop| stop.at).min(next_check).min(at);
        let run = source.branches.run();
        let Some(mut due) = self.past_events(run, until, over_budget)? else {
            return Ok(None);
        };
        if let Some(stop) = stop {
            let left = stop.events.saturating_sub(self.frame().events);
            due.truncate(usize::try_from(left).unwrap_or(usize::MAX));
        }
        self.show_recorded(
            run,
            &due,
            until,
            source.console.observer().first_violation(),
        );
        let shown = self.shown();
        if stop.is_none_or(|stop| shown.events < stop.events || shown.at < stop.at) {
            return Ok(None);
        }
        self.wait.request_pause();
        Ok(Some(Halt::AtStop))
    }
}
