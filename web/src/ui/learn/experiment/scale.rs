//! An axis of times.

use glassraft_base::Micros;

/// Times that differ by more than this factor get a logarithmic axis, so that the slowest trial leaves room for the others.
const MAX_LINEAR_RATIO: u64 = 50;

pub(super) struct Scale {
    first_us: Micros,
    pub(super) last_us: Micros,
    pub(super) ticks_us: Vec<Micros>,
}

/// 1, 2, 5, 10, 20 and so on, far beyond the limit of any trial.
fn round_numbers() -> impl DoubleEndedIterator<Item = u64> {
    (0..15).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)))
}

impl Scale {
    /// From 0 to a round time, in at most so many steps.
    pub(super) fn linear(longest_us: Micros, steps: f64) -> Self {
        let needed_us = longest_us.max(1_000);
        let fits = |step: &u64| needed_us.div_ceil(*step) as f64 <= steps.clamp(2.0, 8.0);
        let step_us = round_numbers().find(fits).unwrap_or(needed_us);
        let count = needed_us.div_ceil(step_us);
        Self {
            first_us: 0,
            last_us: count * step_us,
            ticks_us: (0..=count).map(|tick| tick * step_us).collect(),
        }
    }

    /// The linear or logarithmic axis that suits these times.
    pub(super) fn spanning(shortest_us: Micros, longest_us: Micros, steps: f64) -> Self {
        if shortest_us == 0 || longest_us <= MAX_LINEAR_RATIO * shortest_us {
            return Self::linear(longest_us, steps);
        }
        let first_us = round_numbers()
            .rfind(|round| *round <= shortest_us)
            .unwrap_or(1);
        let last_us = round_numbers()
            .find(|round| *round >= longest_us)
            .unwrap_or(longest_us);
        let every = |nth| {
            round_numbers()
                .step_by(nth)
                .filter(|round| (first_us..=last_us).contains(round))
        };
        // Neighbouring ticks differ at least by these factors.
        let least_factor = (last_us as f64 / first_us as f64).powf(1.0 / steps);
        let nth = [(1, 2.0), (3, 10.0)]
            .into_iter()
            .find(|(_, factor)| *factor >= least_factor)
            .map_or(6, |(nth, _)| nth);
        Self {
            first_us,
            last_us,
            ticks_us: every(nth).collect(),
        }
    }

    pub(super) fn is_logarithmic(&self) -> bool {
        self.first_us > 0
    }

    /// Where a time lies, from 0 to 1.
    pub(super) fn share(&self, time_us: Micros) -> f64 {
        let [first, time, last] = [
            self.first_us,
            time_us.clamp(self.first_us, self.last_us),
            self.last_us,
        ]
        .map(|us| us as f64);
        if self.is_logarithmic() {
            (time / first).ln() / (last / first).ln()
        } else {
            time / last
        }
    }
}
