//! The session's commands that move through the run, and what follows from them outside of playback.

use glassraft_base::Micros;
use glassraft_console::EventOrTime;
use glassraft_run::{Frame, ReplayTarget, SeekError};
use glassraft_world::promises::Verdict;

use crate::browser;
use crate::model::{CommandError, Notice, Speed};
use crate::session::shared::work::Work;
use crate::session::state::Session;

use super::pace::whole_us;
use super::playback::{Directions, Halt, Playback, Source, repeat, replay_target};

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
            if self.playback.needs_to_look_ahead(&self.branches) {
                self.playback
                    .look_ahead(&self.branches, &self.directions(), over_budget);
            }
            return Ok(());
        };
        self.drive(|playback, source| playback.play(source, speed, passed_ms, over_budget))
    }

    /// Goes to the beginning of the next phase that is told at a speed.
    pub(crate) fn skip_phase(&mut self, speed: Speed) -> Result<(), CommandError> {
        self.finish_step();
        self.drive(|playback, source| playback.skip_phase(source, speed))
    }

    /// Lets playback move the run, and then does what follows from where it has stopped.
    fn drive(
        &mut self,
        play: impl FnOnce(&mut Playback, &mut Source<'_>) -> Result<Option<Halt>, CommandError>,
    ) -> Result<(), CommandError> {
        let mut source = Source {
            directions: &self.directions(),
            branches: &mut self.branches,
            console: &mut self.console,
        };
        let halt = play(&mut self.playback, &mut source)?;
        self.run_checks();
        match halt {
            Some(Halt::AtStop) => self.arrive_at_stop(),
            Some(Halt::AtViolation) => self.report_violation(),
            None => {}
        }
        Ok(())
    }

    /// What the other parts of the session ask of playback at the shown moment.
    pub(crate) fn directions(&self) -> Directions {
        let guidance = self.guidance();
        let first_action = self.run().action(self.origin.prepared());
        let first_own_event = match first_action {
            Some((_, receipt)) if guidance.script.is_none() => {
                Some(guidance.task_start.unwrap_or(receipt.events.start))
            }
            _ => None,
        };
        Directions {
            voice: self.voice,
            first_own_event,
            script: guidance.script,
            is_followed: self.follows(),
            noticed_at: self.noticed_at(),
            is_waited_for: guidance.is_waiting,
        }
    }

    /// Brings the caption up to date, unless a step is on its way to another moment.
    pub(crate) fn tell(&mut self, speed: Speed, is_moving: bool) {
        if !self.stepping.is_gliding() {
            self.playback
                .tell(&self.branches, &self.directions(), speed, is_moving);
        }
    }

    /// Whether time passes though the run is paused.
    pub(crate) fn needs_time(&self) -> bool {
        self.stepping.is_gliding() || self.playback.serves_console(&self.console)
    }

    /// The newest time that may be seen. A lesson does not give away what follows.
    pub(crate) fn visible_end(&self) -> Micros {
        match self.guidance().script {
            None => self.end(),
            Some(script) => script.reached.max(self.playback.now()),
        }
    }

    /// Tells the user which property has been violated first.
    fn report_violation(&mut self) {
        let observer = self.console.observer();
        if let Some((promise, at)) = observer.first_violation()
            && let Verdict::Violated { evidence, .. } = observer.verdict(promise)
        {
            self.notice = Some(Notice::PromiseBroken {
                promise,
                at,
                evidence: evidence.to_string(),
            });
        }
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
