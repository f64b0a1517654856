//! When the events of a test happen. An event is named by its position, and the one after the last is the end of the test.

use glassraft_diagnosis::Test;

/// A later time counts as this one, about 36 years, so that it can be multiplied by the number of slices.
const MAX_TIME_US: u64 = 1 << 50;

pub(super) struct Clock {
    /// The time of each event. These times never fall, even if those in the trace do.
    times_us: Vec<u64>,
    slices: usize,
}

impl Clock {
    pub(super) fn new(test: &Test, slices: usize) -> Self {
        let stated = test.events.iter().map(|event| event.at_us);
        let mut latest = 0;
        let times = stated
            .chain([test.end.map_or(0, |end| end.at_us)])
            .map(|at_us| {
                latest = at_us.clamp(latest, MAX_TIME_US);
                latest
            });
        Self {
            times_us: times.collect(),
            slices,
        }
    }

    pub(super) fn end(&self) -> usize {
        self.times_us.len() - 1
    }

    pub(super) fn duration_us(&self) -> u64 {
        self.times_us[self.end()]
    }

    pub(super) fn between_us(&self, one: usize, other: usize) -> u64 {
        self.times_us[one].abs_diff(self.times_us[other])
    }

    pub(super) fn slice(&self, event: usize) -> usize {
        let (part, whole) = match self.duration_us() {
            0 => (event as u64, self.end() as u64),
            duration => (self.times_us[event], duration),
        };
        usize::try_from(part * self.slices as u64 / (whole + 1)).unwrap_or(0)
    }
}
