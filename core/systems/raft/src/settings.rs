//! The settings that are in force in a cluster.

use glassraft_world::orders::{RuleChange, Setting};

use crate::changes::RuleChanges;

/// The settings of a cluster. The default is Figure 2 as it is printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    no_op: bool,
    fast_back_up: bool,
    max_entries: Option<u32>,
    timers: bool,
    sending: bool,
    snapshot_entries: Option<u32>,
    read_index: bool,
    heartbeat_us: Option<u32>,
    broken: RuleChanges,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            no_op: false,
            fast_back_up: false,
            max_entries: None,
            timers: true,
            sending: true,
            snapshot_entries: None,
            read_index: false,
            heartbeat_us: None,
            broken: RuleChanges::default(),
        }
    }
}

impl Settings {
    /// Whether a new leader appends a no-op entry ([`Setting::NoOp`]).
    #[must_use]
    pub fn no_op(self) -> bool {
        self.no_op
    }

    /// Whether a rejection lets the leader back up by a whole term ([`Setting::FastBackUp`]).
    #[must_use]
    pub fn fast_back_up(self) -> bool {
        self.fast_back_up
    }

    /// The maximum number of entries in one AppendEntries ([`Setting::MaxEntries`]).
    #[must_use]
    pub fn max_entries(self) -> Option<u32> {
        self.max_entries
    }

    /// Whether the election timers run ([`Setting::Timers`]).
    #[must_use]
    pub fn timers(self) -> bool {
        self.timers
    }

    /// Whether leaders send AppendEntries by themselves ([`Setting::Sending`]).
    #[must_use]
    pub fn sending(self) -> bool {
        self.sending
    }

    /// After how many applied entries a node takes a snapshot by itself ([`Setting::SnapshotEntries`]).
    #[must_use]
    pub fn snapshot_entries(self) -> Option<u32> {
        self.snapshot_entries
    }

    /// Whether leaders answer reads without a log entry ([`Setting::ReadIndex`]).
    #[must_use]
    pub fn read_index(self) -> bool {
        self.read_index
    }

    /// The exact time between two heartbeats in µs, if the user has given one ([`Setting::Heartbeat`]).
    #[must_use]
    pub fn heartbeat_us(self) -> Option<u32> {
        self.heartbeat_us
    }

    /// The changed rules that are in force.
    #[must_use]
    pub fn broken(self) -> RuleChanges {
        self.broken
    }

    /// Whether this change is in force.
    #[must_use]
    pub fn breaks(self, change: RuleChange) -> bool {
        self.broken.contains(change)
    }

    /// These settings with exactly these changed rules.
    #[must_use]
    pub fn with_broken(self, broken: RuleChanges) -> Self {
        Self { broken, ..self }
    }

    /// These settings with one change.
    #[must_use]
    pub fn with(mut self, setting: Setting) -> Self {
        match setting {
            Setting::NoOp(is_on) => self.no_op = is_on,
            Setting::FastBackUp(is_on) => self.fast_back_up = is_on,
            Setting::MaxEntries(count) => self.max_entries = count,
            Setting::Timers(is_on) => self.timers = is_on,
            Setting::Sending(is_on) => self.sending = is_on,
            Setting::SnapshotEntries(count) => self.snapshot_entries = count,
            Setting::ReadIndex(is_on) => self.read_index = is_on,
            Setting::Heartbeat(span_us) => self.heartbeat_us = span_us,
            Setting::Break(change) => self.broken = self.broken.with(change),
            Setting::Keep(change) => self.broken = self.broken.without(change),
        }
        self
    }

    /// The changes that lead from the default to these settings.
    #[must_use]
    pub fn changes(self) -> Vec<Setting> {
        let all = [
            Setting::NoOp(self.no_op),
            Setting::FastBackUp(self.fast_back_up),
            Setting::MaxEntries(self.max_entries),
            Setting::Timers(self.timers),
            Setting::Sending(self.sending),
            Setting::SnapshotEntries(self.snapshot_entries),
            Setting::ReadIndex(self.read_index),
            Setting::Heartbeat(self.heartbeat_us),
        ];
        let is_change = |setting: &Setting| Self::default().with(*setting) != Self::default();
        let broken = self.broken.iter().map(Setting::Break);
        all.into_iter().filter(is_change).chain(broken).collect()
    }
}
