//! The settings by the names that addresses, lectures and the command line share.

use std::ops::RangeInclusive;
use std::str::FromStr;

use glassraft_base::{Micros, Wording, wording};

use crate::settings::{Kind, MAX_DELAY_US, MAX_NODES, MIN_NODES, Settings, Start, TIMEOUTS_US};
use crate::span::{Span, ms};

/// The most characters of a wrong value that a message repeats.
const MAX_QUOTED_CHARS: usize = 40;

/// A field of the [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parameter {
    /// The size of the cluster.
    Nodes,
    /// The number of crashed nodes, including the leader.
    Down,
    /// The range of the election timeout.
    Timeout,
    /// How long a message takes within a site.
    Delay,
    /// How long a sync takes.
    Disk,
    /// The state of the logs and timers at the crash.
    Start,
    /// The extra delay of a slow node.
    Slow,
    /// The delay between two sites.
    Distance,
}

impl Kind {
    /// The settings that a user can give. They are read in this order, because the nodes limit the crashes.
    #[must_use]
    pub fn parameters(self) -> &'static [Parameter] {
        use Parameter::{Delay, Disk, Distance, Down, Nodes, Slow, Start, Timeout};
        match self {
            Self::Failover => &[Nodes, Down, Timeout, Delay, Disk, Start],
            Self::WriteCost => &[Delay, Disk, Slow],
            Self::DataCentres => &[Nodes, Delay, Distance, Disk],
        }
    }
}

impl Parameter {
    /// The word before `=`, or after `--`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Nodes => "nodes",
            Self::Down => "down",
            Self::Timeout => "timeout",
            Self::Delay => "delay",
            Self::Disk => "disk",
            Self::Start => "start",
            Self::Slow => "slow",
            Self::Distance => "distance",
        }
    }

    /// The parameter's value as a user writes it.
    #[must_use]
    pub fn text(self, settings: &Settings) -> String {
        match self {
            Self::Nodes => settings.nodes.to_string(),
            Self::Down => settings.down.to_string(),
            Self::Timeout => settings.timeout.to_string(),
            Self::Delay => settings.delay.to_string(),
            Self::Disk => settings.disk.to_string(),
            Self::Start => settings.start.name().to_owned(),
            Self::Slow => ms(settings.slow_us),
            Self::Distance => ms(settings.distance_us),
        }
    }

    pub(crate) fn read(self, text: &str, settings: &mut Settings) -> Result<(), Wording> {
        let name = self.name();
        match self {
            Self::Nodes => settings.nodes = whole_number(name, text, &(MIN_NODES..=MAX_NODES))?,
            Self::Down => settings.down = minority(name, text, settings)?,
            Self::Timeout => settings.timeout = span(name, text, &TIMEOUTS_US)?,
            Self::Delay => settings.delay = span(name, text, &(0..=MAX_DELAY_US))?,
            Self::Disk => settings.disk = span(name, text, &(0..=MAX_DELAY_US))?,
            Self::Slow => settings.slow_us = fixed_delay(name, text)?,
            Self::Distance => settings.distance_us = fixed_delay(name, text)?,
            Self::Start => {
                let all = [Start::Together, Start::Paper];
                let found = all.into_iter().find(|start| start.name() == text);
                settings.start =
                    found.ok_or_else(|| not_one_of(name, text, &all.map(Start::name)))?;
            }
        }
        Ok(())
    }
}

pub(crate) fn quoted(text: &str) -> String {
    glassraft_base::shorten(text, MAX_QUOTED_CHARS)
}

pub(crate) fn not_one_of(name: &str, text: &str, allowed: &[&str]) -> Wording {
    wording!(
        "“{name}” is “{value}”, but must be one of these: {allowed}.",
        name = name,
        value = quoted(text),
        allowed = allowed.join(", ")
    )
}

pub(crate) fn whole_number<T: FromStr + PartialOrd + ToString>(
    name: &str,
    text: &str,
    allowed: &RangeInclusive<T>,
) -> Result<T, Wording> {
    let number = text.parse().ok().filter(|it| allowed.contains(it));
    number.ok_or_else(|| {
        wording!(
            "“{name}” is “{value}”, but must be a whole number from {least} to {most}.",
            name = name,
            value = quoted(text),
            least = allowed.start().to_string(),
            most = allowed.end().to_string()
        )
    })
}

fn minority(name: &str, text: &str, settings: &Settings) -> Result<u8, Wording> {
    let most = settings.tolerated_crashes();
    match text.parse::<u64>() {
        Ok(down) if down > most.into() => Err(wording!(
            "With {down} of {nodes} nodes down, no majority is left to elect a leader. At most {most} can be down, including the leader.",
            down = down,
            nodes = u64::from(settings.nodes),
            most = u64::from(most)
        )),
        _ => whole_number(name, text, &(1..=most)),
    }
}

fn span(name: &str, text: &str, allowed: &RangeInclusive<Micros>) -> Result<Span, Wording> {
    let fits = |it: &Span| allowed.contains(&it.min_us) && allowed.contains(&it.max_us);
    Span::read(text).filter(fits).ok_or_else(|| {
        wording!(
            "“{name}” is “{value}”, but must be from {least} to {most} milliseconds: a number such as 7.5, or a range such as 150..300 with its lower end first.",
            name = name,
            value = quoted(text),
            least = ms(*allowed.start()),
            most = ms(*allowed.end())
        )
    })
}

fn fixed_delay(name: &str, text: &str) -> Result<Micros, Wording> {
    let fixed = Span::read(text).filter(|it| it.width_us() == 0 && it.max_us <= MAX_DELAY_US);
    fixed.map(|it| it.min_us).ok_or_else(|| {
        wording!(
            "“{name}” is “{value}”, but must be one number from 0 to {most} milliseconds.",
            name = name,
            value = quoted(text),
            most = ms(MAX_DELAY_US)
        )
    })
}
