//! The settings of the paper's Figure 16, and the figures that §9.3 gives for it.

use glassraft_base::Micros;

use crate::settings::{Kind, Settings, Start};
use crate::span::Span;

/// The times of the network and the disk are fitted to the median of 150–155 ms, because the paper does not say how the two
/// divide its broadcast time. The crate's `README.md` compares other assumptions.
const DELAY: Span = Span::new(500, 0);
const DISK: Span = Span::new(2_500, 0);

/// A half of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preset {
    /// The upper half, whose timeouts have more and more randomness.
    Figure16Top,
    /// The lower half, whose timeouts are longer and longer.
    Figure16Bottom,
}

/// A time without a leader that the paper reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Published {
    /// Half of the trials were faster.
    Median(Micros),
    /// The mean of all trials.
    Mean(Micros),
    /// The slowest of 1,000 trials.
    Slowest(Micros),
    /// Elections consistently took longer than this.
    Over(Micros),
}

impl Preset {
    /// Both presets, in the order in which they are shown.
    pub const ALL: [Self; 2] = [Self::Figure16Top, Self::Figure16Bottom];

    /// The name, which can stand wherever that of a [`Kind`] can.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Figure16Top => "figure-16-top",
            Self::Figure16Bottom => "figure-16-bottom",
        }
    }

    pub(crate) fn lines(self) -> Vec<Settings> {
        match self {
            Self::Figure16Top => [150, 151, 155, 175, 200, 300]
                .map(|max| line(Span::of_ms(150, max)))
                .to_vec(),
            Self::Figure16Bottom => [12, 25, 50, 100, 150]
                .map(|min| line(Span::of_ms(min, 2 * min)))
                .to_vec(),
        }
    }
}

fn line(timeout: Span) -> Settings {
    Settings {
        timeout,
        delay: DELAY,
        disk: DISK,
        start: Start::Paper,
        ..Settings::usual(Kind::Failover)
    }
}

pub(crate) fn published(settings: &Settings) -> &'static [Published] {
    match (settings.timeout.min_us, settings.timeout.max_us) {
        _ if *settings != line(settings.timeout) => &[],
        (150_000, 150_000) => &[Published::Over(10_000_000)],
        (150_000, 155_000) => &[Published::Median(287_000)],
        (150_000, 200_000) => &[Published::Slowest(513_000)],
        (12_000, 24_000) => &[Published::Mean(35_000), Published::Slowest(152_000)],
        _ => &[],
    }
}
