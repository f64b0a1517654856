//! The range from which election timeouts are drawn.

use glassraft_base::{Micros, NodeId};

use crate::action_error::{ActionError, ensure_valid};
use crate::setup::DurationRange;

const MIN_TIMEOUT_US: Micros = 1_000;

/// Nodes of etcd or the paper's Raft restart their election timers, and from then on draw the timeout of each term from a
/// range, to the microsecond.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutRange {
    /// The node whose range is set; `None` for all nodes.
    pub node: Option<NodeId>,
    /// The range of timeouts; `None` returns to the ticks of the node's options.
    pub range: Option<DurationRange>,
}

impl TimeoutRange {
    /// The nodes that the range concerns in a cluster of this size.
    pub fn nodes(self, count: usize) -> impl Iterator<Item = NodeId> {
        let all = NodeId::first(u8::try_from(count).unwrap_or(u8::MAX));
        all.filter(move |node| self.node.is_none_or(|only| only == *node))
    }

    /// Checks the range.
    ///
    /// # Errors
    /// It is empty or out of bounds.
    pub fn check(self) -> Result<(), ActionError> {
        let is_valid = self
            .range
            .is_none_or(|range| range.is_valid(MIN_TIMEOUT_US));
        ensure_valid(is_valid, "an election timeout", "1 ms to 1 h")
    }
}
