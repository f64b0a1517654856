//! The options for the nodes of a new cluster. Many have the names of etcd's own options.

use anyhow::{Context as _, anyhow, bail};
use glassraft_core::console::parse_duration_us;
use glassraft_core::world::{DurationRange, Latency, LatencyShape, Setup};
use lexopt::{Parser, ValueExt as _};

use crate::input;

/// The latency of messages within a data centre, and the duration of a sync on its disks.
const FAST_NETWORK: DurationRange = DurationRange {
    min_us: 100,
    max_us: 300,
};
const FAST_DISK: DurationRange = DurationRange {
    min_us: 200,
    max_us: 1_000,
};

/// The options that every system has.
const SHARED: [&str; 4] = ["nodes", "node-count", "seed", "network"];

/// The options of etcd that need a value.
const ETCD_VALUES: [&str; 3] = [
    "quota-backend-bytes",
    "snapshot-count",
    "watch-progress-notify-interval",
];

/// The options of etcd that are true without a value.
const ETCD_SWITCHES: [&str; 2] = ["pre-vote", "strict-reconfig-check"];

/// An option with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Setting {
    /// Without `--`.
    pub(super) name: &'static str,
    value: String,
}

impl Setting {
    /// Takes the value of an option; `None` if it is not one of these.
    ///
    /// # Errors
    /// There is no value.
    pub(super) fn take(name: &str, arguments: &mut Parser) -> anyhow::Result<Option<Self>> {
        let find = |names: &[&'static str]| names.iter().find(|known| **known == name).copied();
        if let Some(known) = find(&ETCD_SWITCHES) {
            let value = input::switch_value(arguments)?;
            return Ok(Some(Self { name: known, value }));
        }
        let Some(known) = find(&SHARED).or(find(&ETCD_VALUES)) else {
            return Ok(None);
        };
        let value = arguments.value()?.string()?;
        Ok(Some(Self { name: known, value }))
    }

    /// Whether only nodes of etcd know the option.
    pub(super) fn is_of_etcd(&self) -> bool {
        !SHARED.contains(&self.name)
    }

    /// Sets what the option stands for.
    ///
    /// # Errors
    /// The value is invalid.
    pub(super) fn apply(&self, setup: &mut Setup, seed: &mut u64) -> anyhow::Result<()> {
        self.try_apply(setup, seed)
            .with_context(|| format!("--{}: `{}'", self.name, self.value))
    }

    fn try_apply(&self, setup: &mut Setup, seed: &mut u64) -> anyhow::Result<()> {
        let value = &*self.value;
        let options = &mut setup.options;
        match self.name {
            "nodes" | "node-count" => setup.nodes = value.parse()?,
            "seed" => *seed = value.parse()?,
            "network" => set_network(setup, value)?,
            "quota-backend-bytes" => match value.parse()? {
                // As in etcd, this stands for the default.
                0 => {}
                bytes => options.quota_bytes = bytes,
            },
            "snapshot-count" => options.snapshot_entries = value.parse()?,
            "pre-vote" => options.pre_vote = value.parse()?,
            "strict-reconfig-check" => options.strict_reconfig_check = value.parse()?,
            "watch-progress-notify-interval" => {
                let us = parse_duration_us(value);
                options.progress_notify_us = us.map_err(|error| anyhow!(error))?;
            }
            _ => bail!("there is no such option"),
        }
        Ok(())
    }
}

fn set_network(setup: &mut Setup, speed: &str) -> anyhow::Result<()> {
    match speed {
        "visible" => {
            let default = Setup::default();
            setup.network = default.network;
            setup.disk = default.disk;
        }
        "fast" => {
            setup.network.latency = Latency {
                min_us: FAST_NETWORK.min_us,
                max_us: FAST_NETWORK.max_us,
                shape: LatencyShape::Even,
            };
            setup.disk.sync = FAST_DISK;
        }
        _ => bail!("this is neither visible nor fast"),
    }
    Ok(())
}
