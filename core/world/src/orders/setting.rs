//! The variants of the algorithm that courses use, and the switches with which a user takes over from the nodes.

use std::fmt;

use super::rule_changes::RuleChange;

/// A change of one setting of the paper's Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    SnapshotEntries(Option<u32>),
    /// Whether leaders answer reads without a log entry (§8).
    ReadIndex(bool),
    /// The exact time between two heartbeats, in µs; `None` for the ticks of the setup.
    Heartbeat(Option<u32>),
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
