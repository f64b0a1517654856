//! The options for the nodes of a new cluster. Many have the names of etcd's own options.

use std::str::FromStr;

use anyhow::{anyhow, bail};
use clap::{Arg, ArgMatches};
use glassraft_console::parse_duration_us;
use glassraft_world::{DurationRange, Latency, LatencyShape, Setup};

use crate::arguments::{bad_number, boolean, in_order, option};

/// The latency of messages within a data centre, and the duration of a sync on its disks.
const FAST_NETWORK: DurationRange = DurationRange {
    min_us: 100,
    max_us: 300,
};
const FAST_DISK: DurationRange = DurationRange {
    min_us: 200,
    max_us: 1_000,
};

const NODE_COUNT: &str = "node-count";

/// The declaration of a setting.
#[derive(Debug)]
struct Known {
    /// The name of the option, without `--`.
    name: &'static str,
    /// The name of the value in the help, or `None` for a Boolean option, which is true without a value.
    value_name: Option<&'static str>,
    help: &'static str,
    /// Whether only nodes of etcd know the option.
    is_of_etcd: bool,
    /// Changes the setup or the seed.
    set: fn(&mut Setup, &mut u64, &str) -> anyhow::Result<()>,
}

static KNOWN: [Known; 9] = [
    Known {
        name: "nodes",
        value_name: Some("N"),
        help: "Start N nodes, from 1 to 15, or up to 25 with --program. The default is 3.",
        is_of_etcd: false,
        set: |setup, _, value| assign(&mut setup.nodes, value),
    },
    Known {
        name: NODE_COUNT,
        value_name: Some("N"),
        help: "Start N nodes, as --nodes does, but tell the programs that they are called n0, n1 and so on, as in \
               Maelstrom.",
        is_of_etcd: false,
        set: |setup, _, value| assign(&mut setup.nodes, value),
    },
    Known {
        name: "seed",
        value_name: Some("S"),
        help: "Use this random seed, a whole number below 2^64. The default is 1.",
        is_of_etcd: false,
        set: |_, seed, value| assign(seed, value),
    },
    Known {
        name: "network",
        value_name: Some("SPEED"),
        help: "Set the speed of the network. With `visible', the default, messages travel slowly enough to watch. \
               With `fast', latencies resemble those in a data centre.",
        is_of_etcd: false,
        set: |setup, _, value| set_network(setup, value),
    },
    Known {
        name: "quota-backend-bytes",
        value_name: Some("N"),
        help: "Reject writes once the database reaches N bytes, as in etcd. The default is 1 GiB.",
        is_of_etcd: true,
        set: |setup, _, value| {
            match value.parse()? {
                // As in etcd, this stands for the default.
                0 => {}
                bytes => setup.options.quota_bytes = bytes,
            }
            Ok(())
        },
    },
    Known {
        name: "snapshot-count",
        value_name: Some("N"),
        help: "Take a snapshot after every N log entries, as in etcd.",
        is_of_etcd: true,
        set: |setup, _, value| assign(&mut setup.options.snapshot_entries, value),
    },
    Known {
        name: "pre-vote",
        value_name: None,
        help: "Enable PreVote, as in etcd: a node checks that it could win an election before it increments its term \
               and starts one.",
        is_of_etcd: true,
        set: |setup, _, value| assign(&mut setup.options.pre_vote, value),
    },
    Known {
        name: "strict-reconfig-check",
        value_name: None,
        help: "Reject membership changes that could cause a loss of quorum, as in etcd. This is on by default; add \
               =false to turn it off.",
        is_of_etcd: true,
        set: |setup, _, value| assign(&mut setup.options.strict_reconfig_check, value),
    },
    Known {
        name: "watch-progress-notify-interval",
        value_name: Some("TIME"),
        help: "Send progress notifications to watchers at this interval, such as 10m, as in etcd.",
        is_of_etcd: true,
        set: |setup, _, value| {
            let us = parse_duration_us(value);
            setup.options.progress_notify_us = us.map_err(|error| anyhow!(error))?;
            Ok(())
        },
    },
];

/// An option with its value.
#[derive(Clone, Debug)]
pub(super) struct Setting {
    known: &'static Known,
    value: String,
}

impl Setting {
    /// The declarations of these options. Their values are parsed when they are applied.
    pub(super) fn arguments() -> impl Iterator<Item = Arg> {
        KNOWN.iter().map(|known| match known.value_name {
            Some(value_name) => option(known.name, value_name).help(known.help),
            None => boolean(known.name).help(known.help),
        })
    }

    /// The last setting of each name, in the order of the command line.
    pub(super) fn given(matches: &ArgMatches) -> Vec<Self> {
        in_order(matches, KNOWN.iter().map(|known| (known.name, known)))
            .into_iter()
            .map(|(known, value)| Self { known, value })
            .collect()
    }

    /// The name of the option, without `--`.
    pub(super) fn name(&self) -> &'static str {
        self.known.name
    }

    /// Whether only nodes of etcd know the option.
    pub(super) fn is_of_etcd(&self) -> bool {
        self.known.is_of_etcd
    }

    /// Whether the setting lets programs know their nodes as n0, n1 ….
    pub(super) fn counts_from_zero(&self) -> bool {
        self.name() == NODE_COUNT
    }

    /// Sets what the option stands for.
    ///
    /// # Errors
    /// The value is invalid.
    pub(super) fn apply(&self, setup: &mut Setup, seed: &mut u64) -> anyhow::Result<()> {
        let name = self.name();
        let value = &self.value;
        (self.known.set)(setup, seed, value).map_err(|error| match error.downcast_ref() {
            Some(error) => anyhow!("--{name}: {}", bad_number(value, error)),
            None => error.context(format!("--{name}: `{value}'")),
        })
    }
}

fn assign<T: FromStr>(field: &mut T, value: &str) -> anyhow::Result<()>
where
    anyhow::Error: From<T::Err>,
{
    *field = value.parse()?;
    Ok(())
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
        _ => bail!("the speed must be `visible' or `fast'"),
    }
    Ok(())
}
