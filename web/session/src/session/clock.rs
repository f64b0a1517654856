//! The shown time, which passes without changing the view.

use glassraft_base::Micros;
use glassraft_run::Frame;

/// How much two measurements of the same pace may differ, as a part of it.
const PACE_TOLERANCE: f64 = 0.02;

/// How far the shown time may be from where a steady pace has led, in ms of real time.
const MAX_DRIFT_MS: f64 = 50.0;

/// What changes too often for the [`View`](super::View): the shown time, and the messages and timers. Only what moves reads it.
#[derive(Clone)]
pub struct Clock {
    /// The shown time.
    pub now: Micros,
    /// The shown time for what moves slowly. While the run plays, it changes ten times a second.
    pub coarse_now: Micros,
    /// The newest time.
    pub end: Micros,
    /// The start of the timeline's window.
    pub window_start: Micros,
    /// The state of the cluster at the shown time. That of the view may lack the latest routine events.
    pub frame: Frame,
    /// The pace, while it is constant and only heartbeats and timers move. The browser can then move them by itself.
    pub steady: Option<SteadyPace>,
}

/// A constant pace, which tells when each virtual time is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SteadyPace {
    /// A reading of the browser's clock, and the virtual time that was shown then.
    origin_ms: f64,
    origin: Micros,
    us_per_ms: f64,
}

impl SteadyPace {
    /// The reading of the browser's clock at which a virtual time is shown.
    pub fn ms_at(self, at: Micros) -> f64 {
        self.origin_ms + (at as f64 - self.origin as f64) / self.us_per_ms
    }
}

/// Finds out from the shown times whether the pace is steady.
///
/// Playback chooses its pace from many things, such as the length of a caption, so it is simpler to measure the result.
#[derive(Default)]
pub(super) struct PaceMeter {
    /// The last reading of the browser's clock, and the time that was shown then.
    last: Option<(f64, Micros)>,
    /// The pace between the last two readings.
    last_pace: f64,
    steady: Option<SteadyPace>,
}

impl PaceMeter {
    /// Notes the time that is shown at a reading of the browser's clock. The result stays the same for as long as it holds.
    pub(super) fn read(&mut self, now_ms: f64, now: Micros) -> Option<SteadyPace> {
        let (before_ms, before) = self.last.replace((now_ms, now))?;
        let pace = now.saturating_sub(before) as f64 / (now_ms - before_ms);
        let is_constant = (pace - self.last_pace).abs() < PACE_TOLERANCE * pace;
        self.last_pace = pace;
        let holds = |known: SteadyPace| (known.ms_at(now) - now_ms).abs() < MAX_DRIFT_MS;
        if !is_constant {
            self.steady = None;
        } else if !self.steady.is_some_and(holds) {
            self.steady = Some(SteadyPace {
                origin_ms: now_ms,
                origin: now,
                us_per_ms: pace,
            });
        }
        self.steady
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pace_is_steady_from_its_second_measurement_until_it_changes() {
        let mut meter = PaceMeter::default();
        assert_eq!(meter.read(0.0, 1_000), None);
        assert_eq!(meter.read(30.0, 4_000), None);
        let steady = meter.read(70.0, 8_000);
        assert_eq!(steady.map(|pace| pace.ms_at(11_000)), Some(100.0));
        assert_eq!(meter.read(100.0, 11_001), steady);
        assert_eq!(meter.read(130.0, 41_001), None);
        let faster = meter.read(160.0, 71_001);
        assert_eq!(faster.map(|pace| pace.ms_at(81_001)), Some(170.0));
    }

    #[test]
    fn a_time_that_stands_still_has_no_pace() {
        let mut meter = PaceMeter::default();
        for now_ms in [0.0, 30.0, 30.0, 60.0, 90.0] {
            assert_eq!(meter.read(now_ms, 5), None);
        }
    }
}
