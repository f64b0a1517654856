//! Playing, stepping and seeking.

use glassraft_base::Micros;
use glassraft_console::EventOrTime;
use glassraft_run::{Frame, ReplayTarget, SeekError};
use glassraft_world::promises::Verdict;

use crate::browser;
use crate::model::{CommandError, Notice, Speed};
use crate::session::shared::work::Work;
use crate::session::state::Session;

use super::pace::{self, whole_us};
use super::playback::{repeat, replay_target};

/// At the highest speed: the virtual time between two checks of the time budget, and the maximum
/// virtual time per animation frame, in µs. Without that maximum, an idle cluster (all nodes are
/// down, for example) would skip hours in one frame.
const MAX_SPEED_STEP_US: Micros = 50_000;
const MAX_SPEED_FRAME_US: Micros = 20_000_000;

/// How far to run to a moment in the future.
const FUTURE_LIMIT: &str = "within 24h";

impl Session {
    /// Continues the work in the background, or else plays for `passed_ms` of real time. Stops at
    /// `deadline_ms` of the browser's clock. Later frames do not make up for the lost time.
    pub(crate) fn advance(
        &mut self,
        passed_ms: f64,
        speed: Option<Speed>,
        deadline_ms: f64,
    ) -> Result<(), CommandError> {
        let over_budget = || browser::now_ms() >= deadline_ms;
        if self.is_busy() {
            return self.continue_work(over_budget);
        }
        if self.stepping.is_gliding() {
            return self.take_step(|stepping, parts| Ok(stepping.continue_glide(parts, passed_ms)));
        }
        if self.follows() {
            let passed_us = whole_us(passed_ms * 1_000.0);
            self.continue_following(passed_us, speed.is_some(), over_budget)?;
            if self.playback.is_live() {
                self.playback.pass(passed_ms);
                return Ok(());
            }
        }
        let Some(speed) = speed else {
            return Ok(());
        };
        let speed = if self.playback.wait().is_at_full_speed() {
            Speed::Max
        } else {
            speed
        };
        if let Some(flight_ms) = speed.flight_ms().filter(|_| self.waits_for_captions(speed)) {
            return self.play_paced(passed_ms, speed, flight_ms, over_budget);
        }
        self.playback.pass(passed_ms);
        let start = self.playback.now();
        let passed_us = speed
            .flight_ms()
            .map(|flight_ms| whole_us(passed_ms * 1_000.0 * self.usual_pace(flight_ms)).max(1));
        if self.plays_recording() {
            let at = start + passed_us.unwrap_or(MAX_SPEED_FRAME_US / 4);
            return self.play_recorded(at, over_budget);
        }
        if let Some(passed_us) = passed_us {
            self.advance_live(start + passed_us, over_budget);
        } else {
            while !over_budget() && self.end() < start + MAX_SPEED_FRAME_US {
                self.advance_live(self.end() + MAX_SPEED_STEP_US, over_budget);
                if self.playback.wait().is_pause_requested() {
                    break;
                }
            }
        }

        Ok(())
    }

    /// The virtual time per real time at the shown moment, if no caption has to be waited for.
    pub(crate) fn usual_pace(&mut self, flight_ms: f64) -> f64 {
        let (events, now) = (self.playback.frame().events, self.playback.now());
        let is_waited_for = self
            .outcomes()
            .is_some_and(|all| all.is_waiting(events, now))
            || self.console.advances_time()
            || self.playback.wait().is_waiting()
            || self.coursework.task_waits(now);
        self.observer_pace(flight_ms)
            .or_else(|| self.lesson_pace(flight_ms))
            .or_else(|| self.pace_of_alternative(flight_ms))
            .unwrap_or_else(|| {
                pace::of_frame(
                    self.playback.frame(),
                    self.setup(),
                    now,
                    flight_ms,
                    is_waited_for,
                )
            })
    }

    /// Whether playing shows recorded events. The last pause of a lesson can be at the newest moment.
    pub(crate) fn plays_recording(&self) -> bool {
        !self.playback.is_live() || self.next_stop().is_some()
    }

    /// Whether time passes though the run is paused.
    pub(crate) fn needs_time(&self) -> bool {
        let wait = self.playback.wait();
        let serves_console =
            self.console.advances_time() && !wait.holds_commands() || wait.is_for_commands();
        self.stepping.is_gliding() || self.playback.is_live() && serves_console
    }

    /// Pauses the run, because a promise was broken for the first time.
    fn pause_at_violation(&mut self) {
        let observer = self.console.observer();
        if let Some((promise, at)) = observer.first_violation()
            && let Verdict::Violated { evidence, .. } = observer.verdict(promise)
        {
            self.notice = Some(Notice::PromiseBroken {
                promise,
                at,
                evidence: evidence.to_string(),
            });
            self.playback.wait_mut().request_pause();
        }
    }

    /// Runs the world up to a time, or until the wait ends.
    fn advance_live(&mut self, at: Micros, over_budget: impl FnMut() -> bool) {
        self.run_ahead(at, over_budget);
        self.catch_up();
    }

    /// Runs the world up to a time without showing it. Returns whether a wait or a violation has ended it, which is shown at once.
    pub(crate) fn run_ahead(&mut self, at: Micros, over_budget: impl FnMut() -> bool) -> bool {
        let needed_time = self.needs_time();
        // A command that lets time pass ends first.
        let may_pause = self.console.observer().violations() == 0 && !self.console.advances_time();
        self.playback.drop_copy();
        let (wait, run) = (self.playback.wait_mut(), self.branches.run_mut());
        let result = wait.advance(&mut self.console, run, at, over_budget);
        self.run_checks();
        if may_pause && self.seen_by.is_none() {
            self.pause_at_violation();
        }
        let has_ended = result.is_some()
            || self.playback.wait().is_pause_requested()
            || needed_time && !self.needs_time();
        if has_ended {
            self.catch_up();
        }
        if let Some(result) = result {
            let shown = self.playback.shown();
            self.playback
                .wait_mut()
                .finish(result, shown.events, shown.at);
        }
        self.console.poll(self.branches.run_mut());
        has_ended
    }

    /// Plays events of the past up to a time. After the last one the run is live again.
    pub(crate) fn play_recorded(
        &mut self,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        self.playback.wait_mut().dismiss();
        let shown_at = self.playback.now();
        let next_check = self.playback.wait().condition().map_or(at, |condition| {
            condition.next_check_at(shown_at).max(shown_at)
        });
        let stop = self.next_stop();
        let until = stop.map_or(at, |stop| stop.at).min(next_check).min(at);
        let run = self.branches.run();
        let Some(mut due) = self.playback.past_events(run, until, over_budget)? else {
            return Ok(());
        };
        if let Some(stop) = stop {
            let left = stop.events.saturating_sub(self.playback.frame().events);
            due.truncate(usize::try_from(left).unwrap_or(usize::MAX));
        }
        let violation = self.console.observer().first_violation();
        self.playback.play(run, &due, until, violation);
        let shown = self.playback.shown();
        if stop.is_some_and(|stop| shown.events >= stop.events && shown.at >= stop.at) {
            self.coursework.arrive();
            self.playback.wait_mut().request_pause();
        }
        Ok(())
    }

    /// Runs until a condition holds.
    pub(crate) fn run_until(&mut self, line: &str, full_speed: bool) -> Result<(), CommandError> {
        self.finish_step();
        let condition = self
            .playback
            .parse_condition(line)
            .map_err(CommandError::Line)?;
        self.playback.wait_mut().start(condition, full_speed);
        Ok(())
    }

    /// Why a line is not a valid condition.
    pub fn condition_error(&self, line: &str) -> Option<String> {
        self.playback.parse_condition(line).err()
    }

    /// Shows the event or time that a text names. Returns `true` if it is in the future, so
    /// that the run has to play to it.
    pub(crate) fn go_to_moment(&mut self, text: &str) -> Result<bool, CommandError> {
        let moment = EventOrTime::parse(text).map_err(CommandError::Line)?;
        self.finish_step();
        match moment {
            EventOrTime::Event(id) if id.0 < self.event_count() => self.go_to(id.0 + 1)?,
            EventOrTime::Time(at) if at <= self.end() => self.seek(at)?,
            _ => {
                self.show_newest();
                self.run_until(&format!("{moment} {FUTURE_LIMIT}"), true)?;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Shows the moment after this many events. The beginning of the run is the moment at which
    /// its nodes have started.
    pub(crate) fn go_to(&mut self, events: u64) -> Result<(), CommandError> {
        if events == 0 {
            return self.seek(0);
        }
        let events = events.min(self.event_count());
        let frame = self.run().frame_after(events);
        self.show_or_replay(frame, None, replay_target(events))
    }

    /// Shows the moment at a time.
    pub(crate) fn seek(&mut self, at: Micros) -> Result<(), CommandError> {
        let at = at.min(self.visible_end());
        let frame = self.run().frame_at(at);
        self.show_or_replay(frame, Some(at), ReplayTarget::Time(at))
    }

    /// Shows a recorded moment, or starts a replay to one that is no longer recorded.
    fn show_or_replay(
        &mut self,
        frame: Result<Frame, SeekError>,
        at: Option<Micros>,
        target: ReplayTarget,
    ) -> Result<(), CommandError> {
        match frame {
            Ok(frame) => self.show_frame(frame, at),
            Err(SeekError::Future) => {}
            Err(SeekError::Dropped) => {
                let replay = repeat(self.run(), target)?;
                self.start_work(Work::Seek(replay))?;
            }
        }
        Ok(())
    }

    /// Shows the newest moment.
    pub(crate) fn show_newest(&mut self) {
        self.playback.show_newest(self.branches.run());
    }

    /// Shows the newest moment if a past one is shown. If not, the caption stays.
    pub(crate) fn ensure_live(&mut self) {
        if !self.playback.is_live() {
            self.show_newest();
        }
    }

    /// Shows a frame, at its own time if `at` is `None`.
    pub(crate) fn show_frame(&mut self, frame: Frame, at: Option<Micros>) {
        self.playback.show_frame(self.branches.run(), frame, at);
    }

    /// Shows the remaining events of a step, before a command that needs the newest moment.
    pub(crate) fn finish_step(&mut self) {
        if self.playback.is_live() {
            self.catch_up();
        }
    }

    /// Shows all events of the run.
    pub(crate) fn catch_up(&mut self) {
        self.playback.catch_up(self.branches.run());
        self.run_checks();
    }

    /// Checks the promises up to the newest event.
    pub(crate) fn run_checks(&mut self) {
        self.findings.check(&mut self.console, self.branches.run());
    }
}
