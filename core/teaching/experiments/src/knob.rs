//! The sliders of an experiment. No position of one makes the settings invalid.

use crate::settings::{Kind, MAX_DELAY_US, MAX_NODES, MIN_NODES, Settings, TIMEOUTS_US};
use crate::span::Span;

/// The stops of the two timeout sliders. Times matter by their ratios, so the stops are spaced about logarithmically.
const TIMEOUT_STOPS_MS: [u64; 23] = [
    0, 1, 2, 3, 5, 8, 10, 12, 15, 20, 25, 30, 40, 50, 75, 100, 150, 200, 250, 300, 500, 750, 1_000,
];
const DELAY_STOPS_US: [u64; 19] = [
    0, 250, 500, 1_000, 2_000, 2_500, 5_000, 7_500, 10_000, 15_000, 20_000, 25_000, 30_000, 40_000,
    50_000, 75_000, 100_000, 150_000, 200_000,
];

/// One number of the [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Knob {
    /// The shortest election timeout.
    Timeout,
    /// The most that is added to the election timeout at random.
    TimeoutExtra,
    /// The shortest delay of a message.
    Delay,
    /// The most that is added to the delay of a message at random.
    DelayExtra,
    /// The mean time of a sync. Moving the slider makes that time fixed.
    Disk,
    /// The size of the cluster.
    Nodes,
    /// The number of crashed nodes, including the leader.
    Down,
    /// The extra delay of a slow node.
    Slow,
    /// The delay between two sites.
    Distance,
}

impl Kind {
    /// The sliders, in the order in which they are shown.
    #[must_use]
    pub fn knobs(self) -> &'static [Knob] {
        use Knob::{Delay, DelayExtra, Disk, Distance, Down, Nodes, Slow, Timeout, TimeoutExtra};
        match self {
            Self::Failover => &[Timeout, TimeoutExtra, Delay, DelayExtra, Disk, Nodes, Down],
            Self::WriteCost => &[Delay, DelayExtra, Disk, Slow],
            Self::DataCentres => &[Nodes, Distance, Delay, Disk],
        }
    }
}

impl Knob {
    /// A name for identifiers.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::TimeoutExtra => "timeout-extra",
            Self::Delay => "delay",
            Self::DelayExtra => "delay-extra",
            Self::Disk => "disk",
            Self::Nodes => "nodes",
            Self::Down => "down",
            Self::Slow => "slow",
            Self::Distance => "distance",
        }
    }

    /// Whether the slider's values are microseconds rather than nodes.
    #[must_use]
    pub fn is_time(self) -> bool {
        !matches!(self, Self::Nodes | Self::Down)
    }

    /// The slider's value in these settings.
    #[must_use]
    pub fn value(self, settings: &Settings) -> u64 {
        match self {
            Self::Timeout => settings.timeout.min_us,
            Self::TimeoutExtra => settings.timeout.width_us(),
            Self::Delay => settings.delay.min_us,
            Self::DelayExtra => settings.delay.width_us(),
            Self::Disk => settings.disk.min_us.midpoint(settings.disk.max_us),
            Self::Nodes => settings.nodes.into(),
            Self::Down => settings.down.into(),
            Self::Slow => settings.slow_us,
            Self::Distance => settings.distance_us,
        }
    }

    /// The values that the slider offers, in ascending order. The current value replaces the nearest stop, so that the
    /// slider keeps its length while it is dragged.
    #[must_use]
    pub fn stops(self, settings: &Settings) -> Vec<u64> {
        let (least, most) = self.bounds(settings);
        let mut stops = match self {
            Self::Nodes | Self::Down => (least..=most).collect(),
            Self::Timeout | Self::TimeoutExtra => TIMEOUT_STOPS_MS.map(|ms| ms * 1_000).to_vec(),
            _ => DELAY_STOPS_US.to_vec(),
        };
        stops.retain(|stop| (least..=most).contains(stop));
        let present = self.value(settings);
        if let Some(nearest) = stops.iter_mut().min_by_key(|stop| stop.abs_diff(present)) {
            *nearest = present;
        }
        stops
    }

    fn bounds(self, settings: &Settings) -> (u64, u64) {
        let Settings { timeout, delay, .. } = settings;
        match self {
            Self::Timeout => (*TIMEOUTS_US.start(), TIMEOUTS_US.end() - timeout.width_us()),
            Self::TimeoutExtra => (0, TIMEOUTS_US.end() - timeout.min_us),
            Self::Delay => (0, MAX_DELAY_US - delay.width_us()),
            Self::DelayExtra => (0, MAX_DELAY_US - delay.min_us),
            Self::Disk | Self::Slow | Self::Distance => (0, MAX_DELAY_US),
            Self::Nodes => (MIN_NODES.into(), MAX_NODES.into()),
            Self::Down => (1, settings.tolerated_crashes().into()),
        }
    }

    /// Moves the slider as near to a value as the other settings allow.
    pub(crate) fn set(self, settings: &mut Settings, wanted: u64) {
        let (least, most) = self.bounds(settings);
        let value = wanted.clamp(least, most);
        let count = u8::try_from(value).unwrap_or(MAX_NODES);
        match self {
            Self::Timeout => settings.timeout = settings.timeout.starting_at(value),
            Self::TimeoutExtra => settings.timeout = Span::new(settings.timeout.min_us, value),
            Self::Delay => settings.delay = settings.delay.starting_at(value),
            Self::DelayExtra => settings.delay = Span::new(settings.delay.min_us, value),
            Self::Disk => settings.disk = Span::new(value, 0),
            Self::Nodes => settings.nodes = count,
            Self::Down => settings.down = count,
            Self::Slow => settings.slow_us = value,
            Self::Distance => settings.distance_us = value,
        }
        settings.down = settings.down.min(settings.tolerated_crashes());
    }
}
