//! Times as people write them: milliseconds, alone or as a range.

use std::fmt;

use glassraft_base::Micros;
use glassraft_world::{DurationRange, Latency, LatencyShape};

/// Microseconds as milliseconds without a unit: `190` or `7.5`.
#[must_use]
pub fn ms(us: Micros) -> String {
    let exact = format!("{}.{:03}", us / 1_000, us % 1_000);
    exact.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Reads milliseconds with up to three decimals, with or without their unit.
fn read_ms(text: &str) -> Option<Micros> {
    let number = text.trim().strip_suffix("ms").unwrap_or(text).trim();
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let decimals = fraction.trim_end_matches('0');
    if !is_digits(whole) || !is_digits(fraction) || decimals.len() > 3 {
        return None;
    }
    format!("{whole}{decimals:0<3}").parse().ok()
}

/// A duration that is drawn uniformly between two ends, which may be equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub min_us: Micros,
    /// The upper end, which is at least `min_us`.
    pub max_us: Micros,
}

impl Span {
    pub(crate) const fn new(min_us: Micros, width_us: Micros) -> Self {
        Self {
            min_us,
            max_us: min_us + width_us,
        }
    }

    pub(crate) const fn of_ms(min: u64, max: u64) -> Self {
        Self {
            min_us: min * 1_000,
            max_us: max * 1_000,
        }
    }

    /// Reads `10`, `150..300` or `150–300 ms`.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let ends = text
            .split_once("..")
            .or_else(|| text.split_once(['-', '–']));
        let (min, max) = ends.unwrap_or((text, text));
        let min_us = read_ms(min)?;
        let max_us = read_ms(max)?;
        (min_us <= max_us).then_some(Self { min_us, max_us })
    }

    /// By how much two draws can differ.
    #[must_use]
    pub fn width_us(self) -> Micros {
        self.max_us - self.min_us
    }

    /// An equally wide span with another lower end.
    pub(crate) fn starting_at(self, min_us: Micros) -> Self {
        Self::new(min_us, self.width_us())
    }

    pub(crate) fn range(self) -> DurationRange {
        DurationRange {
            min_us: self.min_us,
            max_us: self.max_us,
        }
    }

    pub(crate) fn latency(self) -> Latency {
        Latency {
            min_us: self.min_us,
            max_us: self.max_us,
            shape: LatencyShape::Even,
        }
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.width_us() {
            0 => f.write_str(&ms(self.min_us)),
            _ => write!(f, "{}..{}", ms(self.min_us), ms(self.max_us)),
        }
    }
}
