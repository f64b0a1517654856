//! A setup as a list of settings that differ from their frozen defaults.
//!
//! Old links depend on the numbers and the defaults in this file, so they never change. A new
//! setting gets a new number. Its default is the behaviour of runs before there was the setting.

use glassraft_base::{Behaviour, BrokenRules, NodeOptions, ReadMode};
use glassraft_run::systems;
use glassraft_world::{
    DiskSetup, DurationRange, Latency, LatencyShape, NetworkSetup, Setup, SystemKind,
};

use super::error::DecodeError;

/// The number of a setting, and its value.
pub(super) type Setting = (u8, u64);

const COUNT: usize = 25;

/// The first setting of a node's options.
const FIRST_OPTION: u8 = 21;

/// The default of every setting.
const FROZEN: [Setting; COUNT] = [
    (1, 5),                  // nodes
    (2, 40_000),             // network.latency.min_us
    (3, 120_000),            // network.latency.max_us
    (4, 0),                  // network.latency.shape: even, bell, long tail
    (5, 0),                  // network.loss_ppm
    (6, 0),                  // network.duplicate_ppm
    (7, 0),                  // network.reorder_ppm
    (8, 0),                  // network.bandwidth_bytes_per_s
    (9, 10_000),             // disk.sync.min_us
    (10, 30_000),            // disk.sync.max_us
    (11, 0),                 // system: etcd, Redis, ZooKeeper, Consul
    (FIRST_OPTION, 100_000), // options.tick_us
    (22, 10),                // options.election_ticks
    (23, 1),                 // options.heartbeat_ticks
    (24, 0),                 // options.pre_vote
    (25, 1),                 // options.check_quorum
    (26, 1_048_576),         // options.max_size_per_message_bytes
    (27, 512),               // options.max_inflight_messages
    (28, 67_108_864),        // options.quota_bytes
    (29, 0),                 // options.read_mode: read index, lease
    (30, 100_000),           // options.snapshot_entries
    (31, 5_000),             // options.catch_up_entries
    (32, 0),                 // options.broken_rules: one bit for each
    (33, 1),                 // options.strict_reconfig_check
    (34, 600_000_000),       // options.progress_notify_us
];

/// The settings of a setup that differ from their defaults.
pub(super) fn of_setup(setup: &Setup) -> Vec<Setting> {
    let Setup {
        system: _,
        nodes,
        network,
        disk: DiskSetup { sync },
        options,
        behaviour: _,
    } = setup;
    let NetworkSetup {
        latency,
        loss_ppm,
        duplicate_ppm,
        reorder_ppm,
        bandwidth_bytes_per_s,
    } = network;
    let values = [
        u64::from(*nodes),
        latency.min_us,
        latency.max_us,
        shape_number(latency.shape),
        u64::from(*loss_ppm),
        u64::from(*duplicate_ppm),
        u64::from(*reorder_ppm),
        u64::from(*bandwidth_bytes_per_s),
        sync.min_us,
        sync.max_us,
        system_number(setup.system),
    ];
    let mut settings = differences(&values, 1);
    settings.extend(of_options(options));
    settings
}

/// The settings of a node's options that differ from their defaults.
pub(super) fn of_options(options: &NodeOptions) -> Vec<Setting> {
    let NodeOptions {
        tick_us,
        election_ticks,
        heartbeat_ticks,
        pre_vote,
        check_quorum,
        max_size_per_message_bytes,
        max_inflight_messages,
        quota_bytes,
        read_mode,
        snapshot_entries,
        catch_up_entries,
        strict_reconfig_check,
        progress_notify_us,
        broken_rules,
    } = options;
    let values = [
        *tick_us,
        u64::from(*election_ticks),
        u64::from(*heartbeat_ticks),
        u64::from(*pre_vote),
        u64::from(*check_quorum),
        *max_size_per_message_bytes,
        u64::from(*max_inflight_messages),
        *quota_bytes,
        match read_mode {
            ReadMode::ReadIndex => 0,
            ReadMode::Lease => 1,
        },
        u64::from(*snapshot_entries),
        u64::from(*catch_up_entries),
        u64::from(broken_rules.bits()),
        u64::from(*strict_reconfig_check),
        *progress_notify_us,
    ];
    differences(&values, FIRST_OPTION)
}

/// Of the settings from `first` on, those whose values differ from their defaults.
fn differences(values: &[u64], first: u8) -> Vec<Setting> {
    FROZEN
        .iter()
        .filter(|(number, _)| *number >= first)
        .zip(values)
        .filter(|((_, default), value)| default != *value)
        .map(|((number, _), value)| (*number, *value))
        .collect()
}

/// The setup with these settings, for a run with this behaviour.
pub(super) fn to_setup(settings: &[Setting], behaviour: Behaviour) -> Result<Setup, DecodeError> {
    let values = Values::new(settings)?;
    let system = to_system(values.get(11)).ok_or(DecodeError::Setting { number: 11 })?;
    Ok(Setup {
        system,
        nodes: values.narrow(1)?,
        network: NetworkSetup {
            latency: Latency {
                min_us: values.get(2),
                max_us: values.get(3),
                shape: to_shape(values.get(4)).ok_or(DecodeError::Setting { number: 4 })?,
            },
            loss_ppm: values.narrow(5)?,
            duplicate_ppm: values.narrow(6)?,
            reorder_ppm: values.narrow(7)?,
            bandwidth_bytes_per_s: values.narrow(8)?,
        },
        disk: DiskSetup {
            sync: DurationRange {
                min_us: values.get(9),
                max_us: values.get(10),
            },
        },
        options: values.options()?,
        behaviour,
    })
}

/// The options with these settings.
pub(super) fn to_options(settings: &[Setting]) -> Result<NodeOptions, DecodeError> {
    if let Some((number, _)) = settings.iter().find(|(number, _)| *number < FIRST_OPTION) {
        return Err(DecodeError::Setting { number: *number });
    }
    Values::new(settings)?.options()
}

fn system_number(system: SystemKind) -> u64 {
    match system {
        SystemKind::Etcd => 0,
        SystemKind::Redis => 1,
        SystemKind::ZooKeeper => 2,
        SystemKind::Consul => 3,
        SystemKind::Maelstrom => 4,
        SystemKind::Raft => 5,
    }
}

fn to_system(number: u64) -> Option<SystemKind> {
    systems::with_programs().find(|system| system_number(*system) == number)
}

fn shape_number(shape: LatencyShape) -> u64 {
    match shape {
        LatencyShape::Even => 0,
        LatencyShape::Bell => 1,
        LatencyShape::LongTail => 2,
    }
}

fn to_shape(number: u64) -> Option<LatencyShape> {
    match number {
        0 => Some(LatencyShape::Even),
        1 => Some(LatencyShape::Bell),
        2 => Some(LatencyShape::LongTail),
        _ => None,
    }
}

/// The value of every setting.
#[derive(Debug)]
struct Values([Setting; COUNT]);

impl Values {
    fn new(settings: &[Setting]) -> Result<Self, DecodeError> {
        let mut values = FROZEN;
        for (number, value) in settings {
            let mut known = values.iter_mut();
            let setting = known
                .find(|setting| setting.0 == *number)
                .ok_or(DecodeError::Setting { number: *number })?;
            setting.1 = *value;
        }
        Ok(Self(values))
    }

    fn get(&self, number: u8) -> u64 {
        let setting = self.0.iter().find(|setting| setting.0 == number);
        setting
            .expect("every number that is asked for is in FROZEN")
            .1
    }

    fn narrow<T: TryFrom<u64>>(&self, number: u8) -> Result<T, DecodeError> {
        T::try_from(self.get(number)).map_err(|_| DecodeError::Setting { number })
    }

    fn flag(&self, number: u8) -> Result<bool, DecodeError> {
        match self.get(number) {
            0 => Ok(false),
            1 => Ok(true),
            _ => Err(DecodeError::Setting { number }),
        }
    }

    fn options(&self) -> Result<NodeOptions, DecodeError> {
        Ok(NodeOptions {
            tick_us: self.get(FIRST_OPTION),
            election_ticks: self.narrow(22)?,
            heartbeat_ticks: self.narrow(23)?,
            pre_vote: self.flag(24)?,
            check_quorum: self.flag(25)?,
            max_size_per_message_bytes: self.get(26),
            max_inflight_messages: self.narrow(27)?,
            quota_bytes: self.get(28),
            read_mode: if self.flag(29)? {
                ReadMode::Lease
            } else {
                ReadMode::ReadIndex
            },
            snapshot_entries: self.narrow(30)?,
            catch_up_entries: self.narrow(31)?,
            broken_rules: BrokenRules::from_bits(self.narrow(32)?)
                .ok_or(DecodeError::Setting { number: 32 })?,
            strict_reconfig_check: self.flag(33)?,
            progress_notify_us: self.get(34),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use glassraft_base::BrokenRule;

    #[test]
    fn a_setup_is_read_back() {
        let mut setup = Setup {
            nodes: 9,
            ..Setup::default()
        };
        setup.network.latency.shape = LatencyShape::LongTail;
        setup.network.bandwidth_bytes_per_s = u32::MAX;
        setup.disk.sync.max_us = 1 << 31;
        setup.options.check_quorum = false;
        setup.options.read_mode = ReadMode::Lease;
        setup.options.catch_up_entries = 1;
        setup.options.strict_reconfig_check = false;
        setup.options.progress_notify_us = 1_000_000;
        setup.options.broken_rules = BrokenRule::ALL.into_iter().collect();
        let settings = of_setup(&setup);
        assert_eq!(settings.len(), 10);
        assert_eq!(to_setup(&settings, Behaviour::PRESENT), Ok(setup));
    }

    #[test]
    fn no_setting_is_the_frozen_default() {
        assert_eq!(to_setup(&[], Behaviour::PRESENT), Ok(Setup::default()));
        assert_eq!(to_options(&[]), Ok(NodeOptions::default()));
    }

    #[test]
    fn an_unknown_setting_is_an_error() {
        for setting in [
            (0, 0),
            (99, 1),
            (1, 256),
            (4, 3),
            (24, 2),
            (22, 1 << 32),
            (32, 1 << 10),
        ] {
            let problem = DecodeError::Setting { number: setting.0 };
            assert_eq!(to_setup(&[setting], Behaviour::PRESENT), Err(problem));
        }
        assert!(to_options(&[(1, 5)]).is_err());
    }
}
