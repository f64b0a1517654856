//! The variants of the algorithm that courses use, and the switches with which a user takes over from the nodes.

use std::fmt;

use crate::changes::{RuleChange, RuleChanges};

/// A change of the [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Setting {
    /// Whether a new leader appends a no-op entry (§8).
    NoOp(bool),
    /// Whether a rejection lets the leader back up by a whole term, as in MIT's course 6.824.
    FastBackUp(bool),
    /// The maximum number of entries in one AppendEntries, 1 to 1000; `None` for as many as fit 64 KiB.
    MaxEntries(Option<u32>),
    /// Whether the election timers run. Without them, a node stands only when it is told to.
    Timers(bool),
    /// Whether leaders send AppendEntries by themselves, and not only when they are told to.
    Sending(bool),
    /// From now on, all nodes get a rule wrong in this way.
    Break(RuleChange),
    /// From now on, the nodes no longer get a rule wrong in this way.
    Keep(RuleChange),
    /// After how many applied entries a node takes a snapshot by itself (§7); `None` for never.
    SnapshotEntries(#[doc(hidden)] Option<u32>),
    /// Whether leaders answer reads without a log entry (§8).
    ReadIndex(#[doc(hidden)] bool),
    /// The exact time between two heartbeats, in µs; `None` for the ticks of the setup.
    Heartbeat(#[doc(hidden)] Option<u32>),
}

impl Setting {
    /// Reads what [`Display`](fmt::Display) has written.
    pub(crate) fn read(name: &str, value: &str) -> Option<Self> {
        Some(match (name, value) {
            ("no-op", "on" | "off") => Self::NoOp(value == "on"),
            ("fast-back-up", "on" | "off") => Self::FastBackUp(value == "on"),
            ("timers", "on" | "off") => Self::Timers(value == "on"),
            ("sending", "on" | "off") => Self::Sending(value == "on"),
            ("max-entries", "off") => Self::MaxEntries(None),
            ("max-entries", _) => Self::MaxEntries(Some(value.parse().ok()?)),
            ("snapshot-entries", "off") => Self::SnapshotEntries(None),
            ("snapshot-entries", _) => Self::SnapshotEntries(Some(value.parse().ok()?)),
            ("read-index", "on" | "off") => Self::ReadIndex(value == "on"),
            ("heartbeat-us", "off") => Self::Heartbeat(None),
            ("heartbeat-us", _) => Self::Heartbeat(Some(value.parse().ok()?)),
            ("break", _) => Self::Break(RuleChange::from_name(value)?),
            ("keep", _) => Self::Keep(RuleChange::from_name(value)?),
            _ => return None,
        })
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, is_on) = match *self {
            Self::NoOp(is_on) => ("no-op", is_on),
            Self::FastBackUp(is_on) => ("fast-back-up", is_on),
            Self::Timers(is_on) => ("timers", is_on),
            Self::Sending(is_on) => ("sending", is_on),
            Self::MaxEntries(None) => ("max-entries", false),
            Self::MaxEntries(Some(count)) => return write!(f, "max-entries {count}"),
            Self::SnapshotEntries(None) => ("snapshot-entries", false),
            Self::SnapshotEntries(Some(count)) => return write!(f, "snapshot-entries {count}"),
            Self::ReadIndex(is_on) => ("read-index", is_on),
            Self::Heartbeat(None) => ("heartbeat-us", false),
            Self::Heartbeat(Some(span_us)) => return write!(f, "heartbeat-us {span_us}"),
            Self::Break(change) => return write!(f, "break {change}"),
            Self::Keep(change) => return write!(f, "keep {change}"),
        };
        write!(f, "{name} {}", if is_on { "on" } else { "off" })
    }
}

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
    #[doc(hidden)]
    #[must_use]
    pub fn snapshot_entries(self) -> Option<u32> {
        self.snapshot_entries
    }

    /// Whether leaders answer reads without a log entry ([`Setting::ReadIndex`]).
    #[doc(hidden)]
    #[must_use]
    pub fn read_index(self) -> bool {
        self.read_index
    }

    /// The exact time between two heartbeats in µs, if the user has given one ([`Setting::Heartbeat`]).
    #[doc(hidden)]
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
