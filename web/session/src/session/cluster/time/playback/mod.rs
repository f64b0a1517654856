//! The one owner of the shown moment, the schedule of what comes next, the pace and the caption.
//!
//! [`Playback`] knows a run and a console, but no session. Whatever a lesson, a task or a live cluster asks of it comes as plain
//! [`Directions`], and what is left to do in turn is returned as a [`Halt`] or a [`StepEnd`].
//!
//! - this file: jumps to another moment;
//! - `phase_steps.rs`: the usual step, which goes to the still of the next phase, and which `step_animation.rs` animates;
//! - `stepping.rs` and `outcomes.rs`: smaller steps to the next or the previous event, and skipping to an outcome;
//! - `advancing.rs`: running on to a step that has yet to happen, along with the console's commands;
//! - `schedule.rs`: the phases and outcomes of the run, including those that a copy has found ahead of it;
//! - `telling.rs`: which of them is the caption, which `told.rs` holds;
//! - `playing.rs`: moving on in real time, so that each phase lasts until its caption has been read;
//! - `holding.rs`: stopping at each outcome, as a lecturer does.

mod advancing;
mod directions;
mod first_step_of_write;
mod hold;
mod holding;
mod outcomes;
mod phase_steps;
mod playing;
mod schedule;
mod step_animation;
mod stepping;
mod telling;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;
mod told;

pub(crate) use directions::{Directions, Script};
pub(crate) use playing::{Halt, Source};
pub(crate) use stepping::{StepEnd, StepSearch};
pub(crate) use told::Told;

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_console::ConditionWait;
use glassraft_explanation::narration::{Caption, describe, describe_message_step};
use glassraft_explanation::stop::arrival;
use glassraft_run::{Frame, RaftStepTracker, Replay, ReplayTarget, Run, StepBy, StepKind};
use glassraft_share::Position;
use glassraft_world::promises::Promise;
use glassraft_world::{Event, EventId};

use crate::model::CommandError;
use crate::session::cluster::captions::latest_sentence::TimedCaption;
use crate::session::cluster::captions::narration::{caption_at, narrate};
use crate::session::cluster::replies::REPLY_SHOWN_US;

use hold::Hold;
use schedule::Schedule;
use step_animation::Glide;

use super::shown_moment::ViewKind;
use super::wait::Wait;

/// The shown moment with its caption. Others can read both, but only the methods of this type change them. Each `run` that they take
/// is that of the active branch.
pub(crate) struct Playback {
    picture: ViewKind,
    told: Told,
    schedule: Schedule,
    /// Whether the newest moment is shown. Events of the last step may still follow.
    live: bool,
    wait: Wait,
    /// A copy of the active branch, for events that are no longer recorded or have not happened yet.
    copy: Option<Box<Replay>>,
    /// Whether the moments are the pictures of a video.
    is_filmed: bool,
    /// The step that is being animated.
    glide: Option<Glide>,
    hold: Hold,
    has_stepped: bool,
}

impl Playback {
    /// The start of a run with `nodes` nodes.
    pub(crate) fn new(nodes: u8) -> Self {
        Self {
            picture: ViewKind::new(nodes),
            told: Told::default(),
            schedule: Schedule::default(),
            live: true,
            wait: Wait::default(),
            copy: None,
            is_filmed: false,
            glide: None,
            hold: Hold::default(),
            has_stepped: false,
        }
    }

    /// Drops all that belongs to a run that was replaced. The picture stays until another moment is shown.
    pub(crate) fn forget_run(&mut self) {
        self.wait = Wait::default();
        self.schedule = Schedule::default();
        self.copy = None;
        self.glide = None;
    }

    pub(crate) fn picture(&self) -> &ViewKind {
        &self.picture
    }

    /// The state of the cluster at the shown moment.
    pub(crate) fn frame(&self) -> &Frame {
        &self.picture.frame
    }

    pub(crate) fn now(&self) -> Micros {
        self.picture.now
    }

    /// The moment that is shown.
    pub(crate) fn shown(&self) -> Position {
        Position {
            events: self.frame().events,
            at: self.now(),
        }
    }

    pub(crate) fn parse_condition(&self, line: &str) -> Result<ConditionWait, String> {
        ConditionWait::parse(line, self.frame(), self.now())
    }

    /// Whether the newest moment is shown. Events of the last step may still follow.
    pub(crate) fn is_live(&self) -> bool {
        self.live
    }

    /// The last event, if no time has passed since. `None` in a video or a played phase, which pass such moments without stopping at them.
    pub(crate) fn present_event(&self) -> Option<EventId> {
        let last = self.frame().events.checked_sub(1).map(EventId);
        let is_in_phase = self
            .told
            .phase
            .as_ref()
            .is_some_and(|told| !told.is_about_stop_at(self.frame().events));
        if self.now() != self.frame().at || self.is_filmed || is_in_phase || self.told.was_played {
            return None;
        }
        last
    }

    pub(crate) fn wait(&self) -> &Wait {
        &self.wait
    }

    pub(crate) fn wait_mut(&mut self) -> &mut Wait {
        &mut self.wait
    }

    pub(crate) fn told(&self) -> &Told {
        &self.told
    }

    /// Shows another moment, about which nothing has been told yet.
    fn replace(&mut self, frame: Frame, now: Micros, caption: Option<TimedCaption>) {
        self.picture.replace(frame, now, caption);
        self.told = Told::default();
        self.hold = Hold::default();
    }

    /// Jumps to a frame, at its own time if `at` is `None`. This ends any wait.
    pub(crate) fn show_frame(&mut self, run: &Run, frame: Frame, at: Option<Micros>) {
        self.wait.cancel();
        let now = at.unwrap_or(frame.at);
        let caption = caption_at(run, &frame, now);
        self.picture.steps = RaftStepTracker::at(run, frame.events);
        self.replace(frame, now, caption);
        self.picture.recall_replies(run.trace());
        self.live = self.is_at_end(run);
    }

    /// Jumps to the newest moment.
    pub(crate) fn show_newest(&mut self, run: &Run) {
        self.show_frame(run, run.frame().clone(), Some(run.now()));
        self.live = true;
    }

    /// Shows a moment with what clients have heard shortly before, as a picture of a video.
    pub(crate) fn show_with_replies(&mut self, run: &Run, Position { events, at }: Position) {
        self.is_filmed = true;
        let earlier = run.event_count_at(at.saturating_sub(REPLY_SHOWN_US));
        let Ok(frame) = run.frame_after(earlier.unwrap_or(events).min(events)) else {
            return;
        };
        let later = run.trace().since(EventId(frame.events));
        self.picture.steps = RaftStepTracker::at(run, frame.events);
        self.replace(frame, at, None);
        for (_, event) in later.take_while(|(id, _)| id.0 < events) {
            self.picture.apply(run.trace(), event, false);
        }
        self.picture.set_time(at);
        let caption = caption_at(run, &self.picture.frame, at);
        self.picture.caption = caption.map(Rc::new);
    }

    /// Shows what the members of a real cluster report. The caption changes only with the leader.
    pub(crate) fn show_reported(&mut self, reported: Frame, saw_election: bool) {
        let leader = |frame: &Frame| frame.leader().map(|leader| (leader.node, leader.term));
        let elected = if saw_election {
            leader(&reported)
        } else {
            None
        };
        let caption = elected.map(|(node, term)| TimedCaption {
            sentence: Caption::Elected { node, term },
            at: 0,
            events: 0,
        });
        if leader(&reported) == leader(&self.picture.frame) {
            self.picture.frame = reported;
        } else {
            self.replace(reported, 0, caption);
        }
    }

    /// Shows all events that follow the shown moment.
    pub(crate) fn catch_up(&mut self, run: &Run) {
        self.catch_up_until(run, run.now());
    }

    /// Shows the newest events up to a time. The moment stays live, although a step may have taken the world further.
    fn catch_up_until(&mut self, run: &Run, until: Micros) {
        let later = run.trace().since(EventId(self.picture.frame.events));
        for (_, event) in later.take_while(|(_, event)| event.at <= until) {
            self.picture.apply(run.trace(), event, false);
        }
        self.picture.set_time(until.min(run.now()));
        self.live = true;
    }

    /// Stays at the shown moment, though the run has gone on. With a new event, that moment becomes a past one.
    pub(crate) fn stay_behind(&mut self, run: &Run) {
        self.live &= self.picture.frame.events == run.trace().len();
    }

    /// Shows the next events of the past, and then the time `until`, unless the condition ends the wait earlier.
    /// `violation` is the first one of the run.
    fn show_recorded(
        &mut self,
        run: &Run,
        events: &[Event],
        until: Micros,
        violation: Option<(Promise, EventId)>,
    ) {
        let mut now = until.min(run.now());
        for event in events {
            self.picture.apply(run.trace(), event, false);
            if self.check_condition(event.at, violation) {
                now = event.at;
                break;
            }
        }
        self.picture.set_time(now);
        self.live = self.is_at_end(run);
        self.check_condition(now, violation);
    }

    /// Ends the wait if its condition holds in the shown frame or has timed out at `now`. Returns whether it did.
    pub(crate) fn check_condition(
        &mut self,
        now: Micros,
        violation: Option<(Promise, EventId)>,
    ) -> bool {
        let Some(condition) = self.wait.condition() else {
            return false;
        };
        let frame = &self.picture.frame;
        let is_shown = |(_, id): &(Promise, EventId)| id.0 < frame.events;
        let Some(result) = condition.check(frame, now, violation.filter(is_shown)) else {
            return false;
        };
        self.wait.finish(result, frame.events, now);
        self.picture.now = now;
        true
    }

    fn is_at_end(&self, run: &Run) -> bool {
        self.picture.frame.events == run.trace().len() && self.picture.now >= run.now()
    }

    /// Shows all events up to and including this one, with which a step ends.
    fn show_step(&mut self, run: &Run, by: StepBy, id: EventId) {
        let events = run.trace().since(EventId(self.picture.frame.events));
        for (_, event) in events.take_while(|(each, _)| *each <= id) {
            self.picture.apply(run.trace(), event, true);
        }
        self.picture.set_time(self.picture.frame.at);
        self.describe_step(run, by);
        self.live |= self.picture.frame.events == run.trace().len();
    }

    /// Names the last step in the caption, by the narrator's last sentence about it if there is one.
    pub(crate) fn describe_step(&mut self, run: &Run, by: StepBy) {
        let events = self.picture.frame.events;
        let Some(last) = events.checked_sub(1).map(EventId) else {
            return;
        };
        let trace = run.trace();
        let kind = by.kind().unwrap_or(StepKind::Change);
        let first = match kind {
            StepKind::Message | StepKind::Change => trace.trigger(last),
            _ => last,
        };
        let newest = self.picture.caption.as_ref();
        let told = newest.map_or(0, |caption| caption.events);
        // After a step back, an earlier sentence of the same instant may have outranked it.
        let mut later = None;
        narrate(run, first.0, events, |id, sentence| {
            later = Some((sentence, id.0 + 1));
        });
        let described = match kind {
            _ if told > first.0 => None,
            StepKind::Message => describe_message_step(trace, last),
            StepKind::Change if arrival(trace, last).is_some() && trace.system().has_raft_log() => {
                trace.get(first).map(describe)
            }
            _ => trace.get(last).map(describe),
        };
        let untold = later.filter(|(_, end)| *end > told);
        if let Some((sentence, end)) = untold.or(described.zip(Some(events))) {
            let at = self.picture.frame.at;
            let caption = TimedCaption {
                sentence,
                at,
                events: end,
            };
            self.picture.caption = Some(Rc::new(caption));
        }
    }

    /// Shows a moment that the animation of a step passes through. The narrator does not see it, and the moment is as live
    /// as the one at which the step began.
    fn show_in_passing(&mut self, frame: Frame, at: Micros) {
        self.picture.frame = frame;
        self.picture.now = at;
    }

    /// The events after the shown moment up to a time. If they are no longer recorded, the run is
    /// repeated; `None` if that takes more time.
    fn past_events(
        &mut self,
        run: &Run,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Result<Option<Vec<Event>>, CommandError> {
        let next = EventId(self.picture.frame.events);
        let due = |recorded: &Run| {
            let events = recorded.trace().since(next).map(|(_, event)| event);
            events.take_while(|event| event.at <= at).cloned().collect()
        };
        if next.0 >= run.trace().dropped() {
            self.copy = None;
            return Ok(Some(due(run)));
        }
        let mut copy = self.take_copy(run, at)?;
        let progress = copy.advance(over_budget).map_err(CommandError::Run)?;
        let events = progress.done.then(|| due(copy.run()));
        self.copy = Some(copy);
        Ok(events)
    }

    /// A copy of the active branch that is repeated up to `at`. It continues the kept copy if that
    /// still has the events after the shown moment.
    fn take_copy(&mut self, run: &Run, at: Micros) -> Result<Box<Replay>, CommandError> {
        let shown = self.picture.frame.events;
        let actions = &run.recording().actions;
        let last = self.copy.take().filter(|copy| {
            // While the app shows the past, the cluster of a process has new actions.
            let next = actions.get(copy.recording().actions.len());
            copy.run().trace().dropped() <= shown && next.is_none_or(|next| next.at > at)
        });
        let mut copy = match last {
            Some(copy) => copy,
            None => repeat(run, ReplayTarget::Time(at))?,
        };
        copy.extend_to(at);
        Ok(copy)
    }

    /// Drops the kept copy, because the run goes on by itself or another branch is active.
    pub(crate) fn drop_copy(&mut self) {
        self.copy = None;
    }
}

/// A copy of a run that is repeated from its beginning.
pub(crate) fn repeat(run: &Run, target: ReplayTarget) -> Result<Box<Replay>, CommandError> {
    let replay = Replay::new(Rc::new(run.recording().clone()), target);
    replay.map(Box::new).map_err(CommandError::Run)
}

/// The moment after this many events, for a replay.
pub(crate) fn replay_target(events: u64) -> ReplayTarget {
    match events.checked_sub(1) {
        Some(last) => ReplayTarget::Event(EventId(last)),
        None => ReplayTarget::End { step: 0, at: 0 },
    }
}
