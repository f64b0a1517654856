//! A node's clock.

/// A point or a span of virtual time, in microseconds.
pub type Micros = u64;

/// The longest duration that can be typed: a day.
pub const MAX_TIME_US: Micros = 86_400_000_000;

/// The ticks of a node's clock.
///
/// Each tick is computed from the last change of the rate, in integers, so rounding errors never
/// add up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The time between two ticks as the clock shows it.
    tick_us: Micros,
    rate_ppm: i32,
    /// The virtual time of the first tick at this rate.
    first_at: Micros,
    /// The number of ticks so far at this rate.
    ticks: u64,
}

impl Clock {
    /// A clock that shows `tick_us` between two ticks, runs `rate_ppm` millionths faster than
    /// virtual time, and ticks first at `first_at`. The rate has to be above −1 000 000.
    #[must_use]
    pub fn new(tick_us: Micros, rate_ppm: i32, first_at: Micros) -> Self {
        Self {
            tick_us,
            rate_ppm,
            first_at,
            ticks: 0,
        }
    }

    /// The time between two ticks as the clock shows it, in µs.
    #[must_use]
    pub fn tick_us(&self) -> Micros {
        self.tick_us
    }

    /// How many millionths faster than virtual time the clock runs.
    #[must_use]
    pub fn rate_ppm(&self) -> i32 {
        self.rate_ppm
    }

    /// The virtual time of the tick that follows `later` ticks after the next one.
    #[must_use]
    pub fn tick_at(&self, later: u64) -> Micros {
        let ticks = self.ticks + later;
        if self.rate_ppm == 0 {
            return self.first_at + ticks * self.tick_us;
        }
        self.first_at + virtual_us(ticks * self.tick_us, self.rate_ppm).min(Micros::MAX / 2)
    }

    /// Advances the clock by one tick. Returns the virtual time of the next one.
    pub fn tick(&mut self) -> Micros {
        self.ticks += 1;
        self.tick_at(0)
    }

    /// Skips the ticks up to `now`. Returns the virtual time of the next tick.
    pub fn skip_to(&mut self, now: Micros) -> Micros {
        if now >= self.first_at {
            let skipped = shown_us(now - self.first_at, self.rate_ppm) / self.tick_us.max(1);
            self.ticks = self.ticks.max(skipped.saturating_add(1));
        }
        self.tick_at(0)
    }

    /// Changes the rate from the next tick on.
    pub fn set_rate(&mut self, rate_ppm: i32) {
        *self = Self::new(self.tick_us, rate_ppm, self.tick_at(0));
    }
}

/// The time that a node's clock shows between its ticks, for programs that read it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LocalTime {
    /// What the clock showed at `since`.
    shown_us: Micros,
    since: Micros,
    rate_ppm: i32,
}

impl LocalTime {
    /// What the clock shows at a virtual time.
    #[must_use]
    pub fn at(&self, now: Micros) -> Micros {
        self.shown_us + shown_us(now.saturating_sub(self.since), self.rate_ppm)
    }

    /// The virtual time at which the clock will show a time.
    #[must_use]
    pub fn when(&self, shown_us: Micros) -> Micros {
        self.since + virtual_us(shown_us.saturating_sub(self.shown_us), self.rate_ppm)
    }

    /// Changes the rate of the clock.
    pub fn set_rate(&mut self, now: Micros, rate_ppm: i32) {
        *self = Self {
            shown_us: self.at(now),
            since: now,
            rate_ppm,
        };
    }

    /// Lets the clock jump ahead.
    pub fn jump(&mut self, span_us: Micros) {
        self.shown_us += span_us;
    }
}

/// The time that a clock of this rate shows to pass in a span of virtual time.
pub fn shown_us(virtual_us: Micros, rate_ppm: i32) -> Micros {
    let shown = u128::from(virtual_us) * shown_us_per_second(rate_ppm) / MILLION;
    Micros::try_from(shown).unwrap_or(Micros::MAX)
}

/// The virtual time that passes until a clock of this rate shows a span to have passed.
pub fn virtual_us(shown_us: Micros, rate_ppm: i32) -> Micros {
    let passed = (u128::from(shown_us) * MILLION).div_ceil(shown_us_per_second(rate_ppm));
    Micros::try_from(passed).unwrap_or(Micros::MAX)
}

const MILLION: u128 = 1_000_000;

fn shown_us_per_second(rate_ppm: i32) -> u128 {
    u128::from((1_000_000 + i64::from(rate_ppm)).unsigned_abs()).max(1)
}

#[cfg(test)]
mod tests {
    use super::Clock;

    #[test]
    fn a_rate_never_drifts() {
        let mut clock = Clock::new(100_000, 0, 7);
        assert_eq!((clock.tick_at(0), clock.tick_at(3)), (7, 300_007));
        assert_eq!(clock.tick(), 100_007);
        clock.set_rate(7);
        for _ in 0..1_000_007 {
            clock.tick();
        }
        assert_eq!(clock.tick_at(0), 100_007 + 100_000 * 1_000_000);
        clock.set_rate(-900_000);
        let began = clock.tick_at(0);
        assert_eq!(clock.tick() - began, 1_000_000);
    }

    #[test]
    fn skipped_ticks_are_past() {
        for rate_ppm in [-900_000, -7, 0, 7, 333_333, 9_000_000] {
            let mut clock = Clock::new(1_000, rate_ppm, 50);
            assert_eq!(clock.skip_to(49), 50);
            for now in (50..40_000).step_by(37) {
                let mut counted = clock;
                while counted.tick_at(0) <= now {
                    counted.tick();
                }
                assert_eq!(clock.skip_to(now), counted.tick_at(0), "{rate_ppm} {now}");
            }
        }
    }
}
