//! Playing at the pace of the story: each phase is stretched until its caption has been read.
//!
//! A leader replicates an entry in a few milliseconds, but the caption that says so takes seconds to read. So the run slows down
//! until the phase lasts as long as its caption. The *pace* is the virtual time that passes per unit of real time, and [`pace`] says
//! what it is when no caption has to be waited for.
//!
//! An animation frame is played in *legs*. A leg has a constant pace, and ends at the next event or phase at the latest, so the
//! captions do not depend on how many frames the computer draws.

use glassraft_base::Micros;
use glassraft_explanation::outcome::is_at_rest;
use glassraft_explanation::story::{Phase, Rank, Stage};
use glassraft_run::Frame;
use glassraft_world::EventId;

use crate::model::{CommandError, Speed};
use crate::session::state::Session;

use super::pace::{self, US_PER_MS, whole_us};

/// How much faster Redis, ZooKeeper and Consul play once a caption has been read, because their stories have many more messages.
const ALTERNATIVE_SPEEDUP: f64 = 8.0;

impl Session {
    /// Plays for `left_ms` of real time, leg by leg. At the chosen `speed`, a message flies for `flight_ms`.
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
            // Playing ends at a pause, or when a step or a command has had the time that it needed.
            let must_stop =
                self.playback.wait().is_pause_requested() || needed_time && !self.needs_time();
            if must_stop {
                self.playback.told_mut().moment = None;
            }
            if left_ms <= 0.0 || must_stop || over_budget() || !self.waits_for_captions(speed) {
                return Ok(());
            }
        }
    }

    /// Plays one leg at a constant pace for at most `left_ms`, and returns the real time that this has taken.
    fn play_leg(
        &mut self,
        left_ms: f64,
        speed: Speed,
        flight_ms: f64,
        over_budget: impl Fn() -> bool + Copy,
    ) -> Result<f64, CommandError> {
        let (now, unread_ms) = (self.playback.now(), self.playback.picture().told.unread_ms);
        let next_phase = self.next_phase_at(speed, 0);
        let us_per_ms = US_PER_MS * self.stretched_pace(flight_ms, next_phase);

        // The leg ends when its real time is over, the caption has been read, or the next event or phase is due.
        let span_ms = if unread_ms > 0.0 {
            left_ms.min(unread_ms)
        } else {
            left_ms
        };
        let furthest = now + whole_us(span_ms * us_per_ms).max(1);
        let mut end = [self.next_event_at(), next_phase]
            .into_iter()
            .flatten()
            .fold(furthest, Micros::min)
            .max(now);

        let is_recorded = self.plays_recording();
        if !is_recorded && end >= self.end() && self.run_ahead(end, over_budget) {
            return Ok(left_ms);
        }
        // Only now is it known whether the leg's last event begins a phase. If so, it stays unseen until the caption has been read.
        let known_events = self.run().trace().count_until(end);
        let phase_change = self
            .next_phase_at(speed, known_events)
            .filter(|at| *at <= end);
        let is_held = unread_ms > 0.0 && phase_change.is_some_and(|at| at > now);
        end = phase_change.map_or(end, |at| (at - Micros::from(is_held)).max(now));
        if is_recorded {
            self.play_recorded(end, over_budget)?;
        } else {
            self.playback.catch_up_until(self.branches.run(), end);
        }
        Ok(if is_held || end == furthest {
            span_ms
        } else {
            span_ms.min((end - now) as f64 / us_per_ms)
        })
    }

    /// The pace at which the current phase ends just as its caption has been read, or the usual pace if the phase lasts long enough.
    fn stretched_pace(&mut self, flight_ms: f64, next_phase: Option<Micros>) -> f64 {
        let usual = self.usual_pace(flight_ms);
        let (frame, now, told) = (
            self.playback.frame(),
            self.playback.now(),
            &self.playback.picture().told,
        );
        let phase: Option<&Phase> = told.phase.as_ref().map(|known| &known.phase);
        let Some(end) =
            expected_phase_end(frame, phase, next_phase, now).filter(|_| told.unread_ms > 0.0)
        else {
            return usual;
        };
        let stretched = (end - now) as f64 / (told.unread_ms * US_PER_MS);
        stretched.min(self.pace_limit(phase, usual, flight_ms))
    }

    /// The fastest pace at which a phase may play while its caption is being read.
    ///
    /// On the way to an election, nothing moves but the timers. They need no more time than the caption, so they may exceed the
    /// `usual` pace. Those of Redis, ZooKeeper and Consul can run for minutes, and have no limit.
    fn pace_limit(&self, phase: Option<&Phase>, usual: f64, flight_ms: f64) -> f64 {
        let Some(phase) = phase else {
            return usual;
        };
        if phase.stage == Stage::Timers && self.setup().system_kind().is_alternative() {
            return f64::INFINITY;
        }
        let (frame, now) = (self.playback.frame(), self.playback.now());
        let awaits_election = phase.stage == Stage::Timers
            || phase.rank == Rank::Action && frame.followed_leader().is_none();
        if awaits_election && pace::while_news_flies(frame, self.setup(), now, flight_ms).is_none()
        {
            usual.max(pace::PACE_WHILE_WAITING)
        } else {
            usual
        }
    }

    /// The time of the first event that is not shown yet, whether it is recorded or only scheduled.
    fn next_event_at(&self) -> Option<Micros> {
        let recorded = self
            .run()
            .trace()
            .get(EventId(self.playback.frame().events));
        recorded
            .map(|event| event.at)
            .or_else(|| self.run().next_at())
    }

    /// The time at which the next phase begins, if that is known after reading at least the first `events` events.
    fn next_phase_at(&mut self, speed: Speed, events: u64) -> Option<Micros> {
        let [_, next] = self.phases_around(speed, events);
        next.map(|phase| phase.at)
    }

    /// The pace of Redis, ZooKeeper or Consul while a story is under way, and `None` in all other cases.
    pub(crate) fn pace_of_alternative(&mut self, flight_ms: f64) -> Option<f64> {
        self.setup().system_kind().is_alternative().then_some(())?;
        let (shown, frame) = (self.playback.shown(), self.playback.frame());
        let has_workload = frame.workload.clients > 0;
        let is_starting =
            self.run().action_count() == 0 && !is_at_rest(self.setup().system_kind(), frame);
        (is_starting || self.awaits_outcome()).then_some(())?;
        let phases = self
            .caches
            .read_stories(self.branches.active(), self.branches.run(), shown.events)
            .phases();
        let phase_began_at = phases
            .until(shown.events, shown.at)
            .find(|phase| !matches!(phase.stage, Stage::Rest) && phase.rank > Rank::Traffic)?
            .at;
        let pace = pace::towards_next_phase(self.setup(), shown.at - phase_began_at, flight_ms);
        let is_read = self.playback.picture().told.unread_ms <= 0.0;
        Some(match (has_workload, is_read) {
            (true, _) => pace.max(1.0),
            (_, true) => pace * ALTERNATIVE_SPEEDUP,
            _ => pace,
        })
    }
}

/// The earliest time after `now` at which the current phase may end: a timer expires, the next phase begins, or the phase reaches its
/// expected end. If it has none, it ends when the first message with news arrives.
fn expected_phase_end(
    frame: &Frame,
    phase: Option<&Phase>,
    next_phase: Option<Micros>,
    now: Micros,
) -> Option<Micros> {
    let timeouts = frame
        .nodes
        .iter()
        .filter_map(|node| Some(frame.timer(node)?.expires_at));
    let arrivals = frame
        .in_flight
        .iter()
        .filter(|flight| frame.news(&flight.packet).is_some())
        .filter_map(|flight| flight.arrives_at);
    let own_end = phase.and_then(|current| current.expected_end.or_else(|| arrivals.min()));
    timeouts
        .chain(next_phase)
        .chain(own_end)
        .filter(|at| *at > now)
        .min()
}
