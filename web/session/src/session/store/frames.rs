//! The loop that lets time pass. It stops while nothing moves, and does without animation frames while only heartbeats do.
//!
//! Each turn advances the run, and then publishes as little as it can. Usually that is only the [`Clock`](crate::session::Clock).

use std::rc::Rc;

use gloo::render::request_animation_frame;
use gloo::timers::callback::Timeout;

use crate::browser;
use crate::model::{Notice, Speed};
use crate::session::state::Session;
use crate::session::view::View;

use super::Store;
use super::change::{Change, Part};
use super::renewal::Renewal;

/// The maximum real time that the run advances for one frame, in ms, however late the frame is.
const MAX_PASSED_MS: f64 = 250.0;

/// How long the core may work in a frame, in ms. The rest of the 16 ms is for drawing.
const BUDGET_MS: f64 = 6.0;

/// How long the core may work in a frame while a long run is replayed, in ms. Only a progress bar is drawn meanwhile.
const REPLAY_BUDGET_MS: f64 = 100.0;

/// The time between two turns while only heartbeats and timers move, in ms.
const REST_MS: f64 = 1_000.0 / 30.0;

/// How often [`Clock::coarse_now`](crate::session::Clock::coarse_now) changes, in ms. At a steady pace, it waits up to twice as long
/// for an event, so that one frame draws both.
const COARSE_MS: f64 = 100.0;

/// Drawing the result of a command takes about ten times as long as the command. If that takes longer than this, in ms, drawing all of
/// it in one frame would stall the page.
const SLOW_COMMAND_MS: f64 = 4.0;

impl Store {
    /// Requests the next frame if anything moves, and stops the loop if not.
    pub(super) fn schedule_frame(&self) {
        if !self.is_moving() {
            return self.stop_frames();
        }
        let mut frames = self.0.frames.borrow_mut();
        frames.timer = None;
        if frames.frame.is_none() {
            let store = self.clone();
            frames.frame = Some(request_animation_frame(move |_| store.on_frame()));
        }
    }

    /// Tells the components of a command that began at this time. After a slow action in a run that plays, the picture and then the
    /// panel draw in frames of their own. Other commands may move the focus to what they show, which therefore has to be drawn at once.
    pub(super) fn notify_of_command(&self, is_action: bool, started_ms: f64) {
        let view = self.view();
        let is_slow = browser::now_ms() - started_ms > SLOW_COMMAND_MS;
        // A notice or a lesson answers the action itself, so it must not lag behind the picture.
        let may_panel_wait = view.notice.is_none() && view.throttled.lesson.is_none();
        if is_action && is_slow && view.playing && may_panel_wait {
            self.0.frames.borrow_mut().untold = vec![Part::Aside, Part::Main];
        }
        if self.0.frames.borrow().untold.is_empty() {
            self.notify(Change::State);
        }
        self.schedule_frame();
    }

    /// Stops the loop, and with it whatever the browser moves by itself.
    fn stop_frames(&self) {
        let stopped = self.0.frames.take();
        if !stopped.untold.is_empty() || self.clock().steady.is_some() {
            self.set_clock(None, true);
            self.notify(Change::State);
        }
    }

    fn is_moving(&self) -> bool {
        let view = self.view();
        let session = self.0.session.borrow();
        let player = &session.player;
        let needs_frames = view.playing
            || view.busy
            || player.needs_time()
            || player.follows()
            || view.why.awaits_forecast()
            || player.playback.needs_to_look_ahead(&player.branches);
        // The run waits behind whatever covers it, unless it is that of a process.
        let waits = view.is_covered() && session.remote.is_none();
        let is_hidden = browser::is_hidden()
            || browser::is_out_of_sight()
            || browser::has_failed()
            || view.side_by_side().is_some()
            || waits;
        needs_frames && !is_hidden
    }

    fn on_frame(&self) {
        let now_ms = browser::now_ms();
        let last_ms = self.0.frames.borrow_mut().last_ms.replace(now_ms);
        let untold = self.0.frames.borrow_mut().untold.pop();
        if let Some(part) = untold {
            self.notify_where(|listener| listener.part == part);
            return self.schedule_next_turn(false, now_ms);
        }
        let passed_ms = last_ms.map_or(0.0, |last| (now_ms - last).clamp(0.0, MAX_PASSED_MS));
        let mut view = (*self.view()).clone();
        let mut renewal = self.advance(passed_ms, now_ms, &mut view);
        // During a replay, only its progress is shown, so no event needs to be explained.
        if let Some(status) = self.query(Session::replay_status) {
            view.replay = Some(status);
            self.0.view.replace(Rc::new(view));
            self.notify(Change::State);
            return self.schedule_next_turn(false, now_ms);
        }
        if view.why.awaits_forecast() {
            view.continue_forecast();
            renewal = renewal.max(Renewal::State);
        }
        if self.settle(&mut view) {
            renewal = Renewal::All;
        }
        let is_idle = self.is_idle(&view);
        renewal = renewal.max(self.due_renewal(&view, is_idle, now_ms));

        let has_events = self.advance_clock(&view, is_idle, now_ms);
        self.count_turn(renewal);
        match renewal {
            Renewal::Nothing if has_events => self.notify(Change::Traffic),
            Renewal::Nothing => self.notify(Change::Time),
            Renewal::State | Renewal::All => {
                self.renew(view, renewal == Renewal::All);
                self.notify(Change::State);
            }
        }
        self.schedule_next_turn(is_idle, now_ms);
    }

    fn count_turn(&self, renewal: Renewal) {
        let mut frames = self.0.frames.borrow_mut();
        frames.since_renewal = match renewal {
            Renewal::All => 0,
            Renewal::State | Renewal::Nothing => frames.since_renewal.saturating_add(1),
        };
    }

    pub(super) fn frames_since_renewal(&self) -> u32 {
        self.0.frames.borrow().since_renewal
    }

    /// Sets the clock to the moment that playing has reached. Returns whether there were events on the way.
    fn advance_clock(&self, view: &View, is_idle: bool, now_ms: f64) -> bool {
        let shown = self.0.session.borrow().player.playback.shown();
        let has_events = shown.events != self.clock().frame.events;
        let mut frames = self.0.frames.borrow_mut();
        let measured = frames.meter.read(now_ms, shown.at);
        let steady = if is_idle { measured } else { None };
        let wait_ms = if steady.is_some() && !has_events {
            2.0 * COARSE_MS
        } else {
            COARSE_MS
        };
        let is_coarse_due = !view.playing || now_ms - frames.coarse_ms >= wait_ms;
        if is_coarse_due {
            frames.coarse_ms = now_ms;
        }
        self.set_clock(steady, is_coarse_due);
        has_events
    }

    /// Lets the session play or work for one frame. Returns what has to be renewed because of that work, whatever events it has brought.
    fn advance(&self, passed_ms: f64, now_ms: f64, view: &mut View) -> Renewal {
        let mut session = self.0.session.borrow_mut();
        let needed_time = session.player.needs_time();
        let speed = (view.playing || needed_time).then_some(view.speed);
        let budget_ms = if view.replay.is_some() {
            REPLAY_BUDGET_MS
        } else {
            BUDGET_MS
        };
        if let Err(error) = session.advance(passed_ms, speed, now_ms + budget_ms) {
            view.notice = Some(Rc::new(Notice::CommandFailed(error)));
            return Renewal::All;
        }
        // If no frame follows, this one has to renew everything.
        let has_ended = needed_time && !session.player.needs_time();
        if view.busy || view.replay.is_some() || has_ended {
            Renewal::All
        } else {
            Renewal::Nothing
        }
    }

    fn schedule_next_turn(&self, is_idle: bool, started_ms: f64) {
        self.0.frames.borrow_mut().frame = None;
        if is_idle && self.is_moving() {
            let delay_ms = browser::ms_until(started_ms + REST_MS);
            self.0.frames.borrow_mut().timer =
                Some(Timeout::new(delay_ms, self.weakly(Self::on_frame)));
        } else {
            self.schedule_frame();
        }
    }

    /// Whether no message carries news, and no work waits for the next frame.
    fn is_idle(&self, view: &View) -> bool {
        let session = self.0.session.borrow();
        let player = &session.player;
        let has_work = session.is_busy()
            || view.why.awaits_forecast()
            || view.speed == Speed::Max
            || player.needs_time()
            || player.script().is_some_and(|script| script.stop.is_some())
            || player.playback.needs_to_look_ahead(&player.branches)
            || player.playback.wait().is_at_full_speed();
        let frame = player.playback.frame();
        let has_clients = frame.workload.clients > 0 || !frame.requests.is_empty();
        !has_work
            && !has_clients
            && frame
                .in_flight
                .iter()
                .all(|message| frame.news(&message.packet).is_none())
    }
}
