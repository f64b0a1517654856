//! The loop over animation frames. It stops while nothing moves, and rests between frames while only heartbeats do.

use std::rc::Rc;

use gloo::render::request_animation_frame;
use gloo::timers::callback::Timeout;

use crate::browser;
use crate::model::{Notice, Speed};

use super::{Store, THROTTLE_MS};

/// The maximum real time that the run advances for one frame, in ms, however late the frame is.
const MAX_PASSED_MS: f64 = 250.0;

/// How long the core may work in a frame, in ms. The rest of the 16 ms is for drawing.
const BUDGET_MS: f64 = 6.0;

/// While only heartbeats and timers move, the next frame is requested this long after the start of the last, in ms. On a usual
/// display, that leaves out every second frame.
const REST_MS: u32 = 30;

/// If frames are already further apart than this, in ms, the browser is slow, and the loop does not rest between them.
const SLOW_FRAME_MS: f64 = 55.0;

impl Store {
    /// Requests the next frame if anything moves, and cancels it if not.
    pub(super) fn schedule_frame(&self) {
        let view = self.view();
        let session = self.0.session.borrow();
        let needs_frames = session.player.needs_time()
            || session.player.follows()
            || view.why.awaits_forecast()
            || session
                .player
                .playback
                .needs_to_look_ahead(&session.player.branches);
        // The run waits behind whatever covers it, unless it is that of a process.
        let waits = view.is_covered() && session.remote.is_none();
        drop(session);
        let is_hidden = browser::is_hidden()
            || browser::is_out_of_sight()
            || browser::has_failed()
            || view.side_by_side().is_some()
            || waits;
        let is_moving = (view.playing || view.busy || needs_frames) && !is_hidden;
        let mut next_frame = self.0.next_frame.borrow_mut();
        if !is_moving {
            self.0.last_frame_ms.set(None);
            *next_frame = None;
        } else if next_frame.is_none() {
            let store = self.clone();
            *next_frame = Some(request_animation_frame(move |_| store.on_frame()));
        }
    }

    fn on_frame(&self) {
        let now = browser::now_ms();
        let last = self.0.last_frame_ms.replace(Some(now));
        let passed_ms = last.map_or(0.0, |last| (now - last).clamp(0.0, MAX_PASSED_MS));
        let rests = last.is_some() && passed_ms < SLOW_FRAME_MS && self.is_idle();
        self.0
            .rest
            .replace(rests.then(|| Timeout::new(REST_MS, self.weakly(Self::schedule_frame))));
        let mut view = (*self.view()).clone();
        let was_busy = view.busy;
        let (needed_time, result) = {
            let mut session = self.0.session.borrow_mut();
            let needs_time = session.player.needs_time();
            let speed = (view.playing || needs_time).then_some(view.speed);
            let result = session.advance(passed_ms, speed, now + BUDGET_MS);
            (needs_time, result)
        };
        view.continue_forecast();
        if let Err(error) = result {
            view.notice = Some(Rc::new(Notice::CommandFailed(error)));
        }
        // If no frame follows, this one has to update the throttled part, too.
        let has_ended = needed_time && !self.0.session.borrow().player.needs_time();
        let is_throttle_over = now - self.0.throttled_at_ms.get() >= THROTTLE_MS;
        self.conclude(view, is_throttle_over || was_busy || has_ended);
        *self.0.next_frame.borrow_mut() = None;
        if !rests {
            self.schedule_frame();
        }
    }

    /// Whether no message carries news, and no work waits for the next frame.
    fn is_idle(&self) -> bool {
        let view = self.view();
        let session = self.0.session.borrow();
        let has_work = view.busy
            || view.why.awaits_forecast()
            || view.speed == Speed::Max
            || session.player.needs_time()
            || session
                .player
                .script()
                .is_some_and(|script| script.stop.is_some())
            || session
                .player
                .playback
                .needs_to_look_ahead(&session.player.branches)
            || session.player.playback.wait().is_at_full_speed();
        let frame = &view.frame;
        let has_clients = frame.workload.clients > 0 || !frame.requests.is_empty();
        !has_work
            && !has_clients
            && frame
                .in_flight
                .iter()
                .all(|message| frame.news(&message.packet).is_none())
    }
}
