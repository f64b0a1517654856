//! Numbers of a node, and how conditions compare them.

use glassraft_run::NodeFrame;

/// A number that every node has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeMetric {
    Term,
    Commit,
    /// The index of the last applied entry.
    Applied,
    /// The first index that is not compacted.
    First,
    /// The index of the last entry in the log.
    Last,
    /// The index up to which the log is synced to disk.
    Synced,
    /// The last index that the snapshot includes.
    Snapshot,
    /// The revision of the catalog.
    Revision,
}

/// The metrics as they are typed.
pub(crate) const METRICS: [(&str, NodeMetric); 8] = [
    ("term", NodeMetric::Term),
    ("commit", NodeMetric::Commit),
    ("applied", NodeMetric::Applied),
    ("first", NodeMetric::First),
    ("last", NodeMetric::Last),
    ("synced", NodeMetric::Synced),
    ("snapshot", NodeMetric::Snapshot),
    ("revision", NodeMetric::Revision),
];

impl NodeMetric {
    pub(crate) fn name(self) -> &'static str {
        let known = METRICS.iter().find(|(_, metric)| *metric == self);
        known.map_or("", |(name, _)| name)
    }

    pub(crate) fn is_log_index(self) -> bool {
        !matches!(self, Self::Term | Self::Revision)
    }

    /// The value on a node. A node that is down has no catalog.
    pub(crate) fn of(self, node: &NodeFrame) -> Option<u64> {
        let in_memory = |value| node.role().map(|_| value);
        match self {
            Self::Term => Some(node.term),
            Self::Commit => Some(node.commit),
            Self::Applied => in_memory(node.applied),
            Self::First => Some(node.first_index),
            Self::Last => Some(node.last_index()),
            Self::Synced => Some(node.synced),
            Self::Snapshot => Some(node.snapshot_index),
            Self::Revision => in_memory(u64::try_from(node.revision).unwrap_or(0)),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Equal,
    NotEqual,
    Greater,
    GreaterOrEqual,
    Less,
    LessOrEqual,
}

impl Comparison {
    pub(crate) fn parse(word: &str) -> Option<Self> {
        Some(match word {
            "=" | "==" => Self::Equal,
            "!=" => Self::NotEqual,
            ">" => Self::Greater,
            ">=" | "≥" => Self::GreaterOrEqual,
            "<" => Self::Less,
            "<=" | "≤" => Self::LessOrEqual,
            _ => return None,
        })
    }

    pub(crate) fn holds(self, left: u64, right: u64) -> bool {
        match self {
            Self::Equal => left == right,
            Self::NotEqual => left != right,
            Self::Greater => left > right,
            Self::GreaterOrEqual => left >= right,
            Self::Less => left < right,
            Self::LessOrEqual => left <= right,
        }
    }

    pub(crate) fn symbol(self) -> &'static str {
        match self {
            Self::Equal => "=",
            Self::NotEqual => "!=",
            Self::Greater => ">",
            Self::GreaterOrEqual => ">=",
            Self::Less => "<",
            Self::LessOrEqual => "<=",
        }
    }
}
