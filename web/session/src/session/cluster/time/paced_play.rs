//! Playing at the pace of the story: the movement of a phase is stretched until its caption has been read.
//!
//! An animation frame is played in legs, each of which ends at the next event or phase at the latest. So the captions do not
//! depend on how many frames the computer draws.

use glassraft_base::Micros;
use glassraft_explanation::outcome::is_at_rest;
use glassraft_explanation::story::{Phase, Rank, Stage};
use glassraft_world::EventId;

use crate::model::{CommandError, Speed};
use crate::session::state::Session;

use super::pace::{self, whole_us};

/// How much faster Redis, ZooKeeper and Consul play once a caption has been read, because their stories have many more messages.
const HURRY: f64 = 8.0;

impl Session {
    /// Plays for this much real time, at a speed at which a message flies for `flight_ms`.
    pub(crate) fn play_paced(
        &mut self,
        mut left_ms: f64,
        speed: Speed,
        flight_ms: f64,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Result<(), CommandError> {
        let needed_time = self.needs_time();
        loop {
            self.tell(Some(speed));
            let spent_ms = self.play_leg(left_ms, speed, flight_ms, over_budget)?;
            self.playback.pass(spent_ms);
            left_ms -= spent_ms;
            let has_arrived =
                self.playback.wait().is_pause_requested() || needed_time && !self.needs_time();
            if has_arrived {
                self.playback.told_mut().moment = None;
            }
            if left_ms <= 0.0 || has_arrived || over_budget() || !self.waits_for_captions(speed) {
                return Ok(());
            }
        }
    }

    /// Plays at a constant pace for at most `left_ms`, and returns the real time that this has taken.
    fn play_leg(
        &mut self,
        left_ms: f64,
        speed: Speed,
        flight_ms: f64,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Result<f64, CommandError> {
        let (now, unread_ms) = (self.playback.now(), self.playback.picture().told.unread_ms);
        let next_phase = self.next_phase_at(speed, 0);
        let us_per_ms = 1_000.0 * self.stretched_pace(flight_ms, next_phase);
        let span_ms = if unread_ms > 0.0 {
            left_ms.min(unread_ms)
        } else {
            left_ms
        };
        let reach = now + whole_us(span_ms * us_per_ms).max(1);
        let mut end = [self.next_event_at(), next_phase]
            .into_iter()
            .flatten()
            .fold(reach, Micros::min)
            .max(now);

        let is_recorded = self.plays_recording();
        if !is_recorded && end >= self.end() && self.run_ahead(end, over_budget) {
            return Ok(left_ms);
        }
        // Only now is it known whether the leg's last event begins a phase. If so, it stays unseen until the caption has been read.
        let known = self.run().trace().count_until(end);
        let turn = self.next_phase_at(speed, known).filter(|at| *at <= end);
        let is_held = unread_ms > 0.0 && turn.is_some_and(|at| at > now);
        end = turn.map_or(end, |at| (at - Micros::from(is_held)).max(now));
        if is_recorded {
            self.play_recorded(end, over_budget)?;
        } else {
            self.playback.catch_up_until(self.branches.run(), end);
        }
        Ok(if is_held || end == reach {
            span_ms
        } else {
            span_ms.min((end - now) as f64 / us_per_ms)
        })
    }

    /// The pace of Redis, ZooKeeper and Consul while a story is under way.
    pub(crate) fn pace_of_alternative(&mut self, flight_ms: f64) -> Option<f64> {
        self.setup().system_kind().is_alternative().then_some(())?;
        let (shown, frame) = (self.playback.shown(), self.playback.frame());
        let is_busy = frame.workload.clients > 0;
        let is_starting =
            self.run().action_count() == 0 && !is_at_rest(self.setup().system_kind(), frame);
        (is_starting || self.awaits_outcome()).then_some(())?;
        let phases = self
            .caches
            .read_stories(self.branches.active(), self.branches.run(), shown.events)
            .phases();
        let last = phases
            .until(shown.events, shown.at)
            .find(|phase| !matches!(phase.stage, Stage::Rest) && phase.rank > Rank::Traffic)?
            .at;
        let pace = pace::towards_next_phase(self.setup(), shown.at - last, flight_ms);
        let is_read = self.playback.picture().told.unread_ms <= 0.0;
        Some(match (is_busy, is_read) {
            (true, _) => pace.max(1.0),
            (_, true) => pace * HURRY,
            _ => pace,
        })
    }

    fn next_event_at(&self) -> Option<Micros> {
        let recorded = self
            .run()
            .trace()
            .get(EventId(self.playback.frame().events));
        recorded
            .map(|event| event.at)
            .or_else(|| self.run().next_at())
    }

    fn next_phase_at(&mut self, speed: Speed, events: u64) -> Option<Micros> {
        let [_, next] = self.phases_around(speed, events);
        next.map(|phase| phase.at)
    }

    /// The virtual time per real time with which the present phase ends just as its caption has been read.
    fn stretched_pace(&mut self, flight_ms: f64, next_phase: Option<Micros>) -> f64 {
        let usual = self.usual_pace(flight_ms);
        let (frame, now, told) = (
            self.playback.frame(),
            self.playback.now(),
            &self.playback.picture().told,
        );
        let phase: Option<&Phase> = told.phase.as_ref().map(|known| &known.phase);
        let timeouts = frame
            .nodes
            .iter()
            .filter_map(|node| Some(frame.timer(node)?.expires_at));
        let news = frame
            .in_flight
            .iter()
            .filter(|flight| frame.news(&flight.packet).is_some());
        let expected = phase.and_then(|own| {
            own.expected_end
                .or_else(|| news.filter_map(|flight| flight.arrives_at).min())
        });
        let ends = timeouts.chain(next_phase).chain(expected);
        let Some(end) = ends.filter(|at| *at > now && told.unread_ms > 0.0).min() else {
            return usual;
        };
        let stretched = (end - now) as f64 / (told.unread_ms * 1_000.0);
        if self.setup().system_kind().is_alternative()
            && phase.is_some_and(|own| own.stage == Stage::Timers)
        {
            return stretched;
        }
        // On the way to an election, nothing moves but the timers, so they need no more time than the caption.
        let only_waits = phase.is_some_and(|own| {
            own.stage == Stage::Timers
                || own.rank == Rank::Action && frame.followed_leader().is_none()
        }) && pace::while_news_flies(frame, self.setup(), now, flight_ms)
            .is_none();
        stretched.min(if only_waits {
            usual.max(pace::WAITING)
        } else {
            usual
        })
    }
}
