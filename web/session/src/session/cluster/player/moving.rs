//! Playing, stepping and jumping through the run.

use glassraft_base::{Micros, NodeId};
use glassraft_console::EventOrTime;
use glassraft_run::{Frame, ReplayTarget, Run, SEARCH_LIMIT_US, SeekError, StepBy, StepKind};
use glassraft_world::EventId;
use glassraft_world::promises::Verdict;

use crate::model::{ClientWrite, CommandError, Notice, Speed};
use crate::session::cluster::time::playback::{
    Directions, Halt, Playback, Source, StepEnd, repeat, replay_target,
};

use super::Player;
use super::work::Work;

/// How far to run to a moment in the future.
const FUTURE_LIMIT: &str = "within 24h";

impl Player {
    /// Plays for `passed_ms` of real time, or only looks ahead if there is no speed.
    pub(crate) fn play(
        &mut self,
        passed_ms: f64,
        speed: Option<Speed>,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Result<Option<Halt>, CommandError> {
        let Some(speed) = speed else {
            if self.playback.needs_to_look_ahead(&self.branches) {
                self.playback
                    .look_ahead(&self.branches, &self.directions(), over_budget);
            }
            return Ok(None);
        };
        let halt =
            self.drive(|playback, source| playback.play(source, speed, passed_ms, over_budget))?;
        self.report(halt);
        Ok(halt)
    }

    /// Takes the usual step, or a small one where no phase follows.
    pub(crate) fn step_to_phase(&mut self, small: StepBy) -> Result<(), CommandError> {
        match self.drive(Playback::step_to_phase) {
            Some(end) => self.end_step(end),
            None => self.step(small),
        }
    }

    /// Takes the usual step back, or a small one where no phase comes before.
    pub(crate) fn step_back_to_phase(&mut self, small: StepBy) -> Result<(), CommandError> {
        match self.drive(Playback::step_back_to_phase) {
            Some(end) => self.end_step(end),
            None => self.step_back(small),
        }
    }

    /// Shows the next outcome that follows the first `acted` events.
    pub(crate) fn skip_to_outcome(&mut self, acted: u64) {
        self.finish_step();
        self.drive(|playback, source| playback.skip_to_outcome(source, acted));
    }

    pub(crate) fn step(&mut self, by: StepBy) -> Result<(), CommandError> {
        if let Some(node) = self.seen_by {
            return self.step_as(node);
        }
        let end = self.drive(|playback, source| playback.step(source, by))?;
        self.end_step(end)
    }

    pub(crate) fn step_back(&mut self, by: StepBy) -> Result<(), CommandError> {
        if let Some(observer) = self.observer() {
            let shown = self.playback.shown();
            let last = observer
                .observations()
                .iter()
                .rfind(|it| (it.events, it.at) < (shown.events, shown.at));
            return self.go_to(last.map_or(0, |it| it.events));
        }
        self.take_step(|playback, source| playback.step_back(source, by))
    }

    /// Sends a write, and shows its first step.
    pub(crate) fn step_into_write(&mut self, write: &ClientWrite) -> Result<(), CommandError> {
        let end = self.drive(|playback, source| playback.step_into_write(source, write))?;
        self.end_step(end)
    }

    /// Steps to the next thing that a node notices. Time passes even if there is none, since silence is what it sees then.
    pub(crate) fn step_as(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.playback.begin_stepping();
        let shown = self.playback.shown();
        let branch = self.branch();
        let may_run = !self.follows() && self.script().is_none();
        let timer = self.playback.frame().nodes[node.index()].election_timer;
        let limit = timer.map_or(0, |it| it.expires_at).max(shown.at) + SEARCH_LIMIT_US;
        let next = |run: &Run| {
            let observer = self.caches.observer(branch, run, node);
            let all = observer.observations();
            all.get(all.partition_point(|it| it.events <= shown.events))
                .map(|it| EventId(it.events - 1))
        };
        let mut found = next(self.branches.run());
        if found.is_none() && may_run {
            self.playback.drop_copy();
            found = self
                .console
                .advance_until_found(self.branches.run_mut(), limit, next);
        }
        match found {
            Some(id) => self.take_step(|playback, source| {
                playback.glide_to(source, StepKind::Change.into(), id)
            }),
            None => self.seek(limit),
        }
    }

    /// Lets playback take a step, and does what remains of it.
    pub(crate) fn take_step(
        &mut self,
        step: impl FnOnce(&mut Playback, &mut Source<'_>) -> StepEnd,
    ) -> Result<(), CommandError> {
        let end = self.drive(step);
        self.end_step(end)
    }

    pub(super) fn end_step(&mut self, end: StepEnd) -> Result<(), CommandError> {
        match end {
            StepEnd::Nothing => Ok(()),
            StepEnd::Search(search) => self.start_work(Work::Step(search)),
            StepEnd::GoTo(events) => self.go_to(events),
            StepEnd::GoBackTo(events, by) => {
                self.go_to(events)?;
                self.playback.describe_step(self.branches.run(), by);
                Ok(())
            }
        }
    }

    /// Lets playback move the run, and checks the events that this has added.
    pub(super) fn drive<T>(
        &mut self,
        command: impl FnOnce(&mut Playback, &mut Source<'_>) -> T,
    ) -> T {
        let mut source = Source {
            directions: &self.directions(),
            branches: &mut self.branches,
            console: &mut self.console,
        };
        let result = command(&mut self.playback, &mut source);
        self.run_checks();
        result
    }

    /// What the rest of the app asks of playback at the shown moment.
    pub(crate) fn directions(&self) -> Directions {
        let now = self.playback.now();
        let task_start = self.guidance.task_start.map(|start| start.events);
        let first_action = self
            .run()
            .action(self.origin.prepared())
            .filter(|_| self.script().is_none());
        let noticed_at = self.observer().map(|observer| {
            let last = observer.observations().iter().rfind(|it| it.at <= now);
            last.map_or(0, |it| it.at)
        });
        Directions {
            voice: self.voice,
            first_own_event: first_action
                .map(|(_, receipt)| task_start.unwrap_or(receipt.events.start)),
            script: self.script().cloned(),
            is_followed: self.follows(),
            noticed_at,
            is_waited_for: now < self.guidance.waits_until,
            // A learner who has tried something out in a lesson has its outcome to read, too.
            holds_at_outcomes: self.is_presented || self.guidance.lesson.is_some(),
        }
    }

    /// Brings the caption up to date.
    pub(crate) fn tell(&mut self, speed: Speed, is_moving: bool) {
        self.playback
            .tell(&self.branches, &self.directions(), speed, is_moving);
    }

    /// Whether time passes though the run is paused.
    pub(crate) fn needs_time(&self) -> bool {
        self.playback.is_gliding() || self.playback.serves_console(&self.console)
    }

    /// Tells the user which property has been violated first, if playing has stopped for that.
    fn report(&mut self, halt: Option<Halt>) {
        let observer = self.console.observer();
        if halt == Some(Halt::AtViolation)
            && let Some((promise, at)) = observer.first_violation()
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
