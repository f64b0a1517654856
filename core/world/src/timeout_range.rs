//! The order that sets the range from which election timeouts are drawn.

use glassraft_base::{Micros, NodeId};

use crate::action::{Action, ORDER_PROGRAM};
use crate::action_error::{ActionError, ensure_valid};
use crate::setup::DurationRange;

const NAME: &str = "timeout-range";

const MIN_TIMEOUT_US: Micros = 1_000;

/// Nodes of etcd or the paper's Raft restart their election timers, and from then on draw the timeout of each term from a
/// range, to the microsecond. It is recorded as the words of an [order](Action::is_order), which never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutRange {
    /// The node whose range is set; `None` for all nodes.
    pub node: Option<NodeId>,
    /// The range of timeouts; `None` returns to the ticks of the node's options.
    pub range: Option<DurationRange>,
}

impl TimeoutRange {
    /// The action that gives the order.
    #[must_use]
    pub fn action(self) -> Action {
        let scope = if self.node.is_some() { "one" } else { "all" };
        let ends = self.range.iter().flat_map(|it| [it.min_us, it.max_us]);
        let mut words = [ORDER_PROGRAM, NAME, scope].map(str::to_owned).to_vec();
        words.extend(ends.map(|us| us.to_string()));
        let first = const { NodeId::new(1).expect("numbers start at 1") };
        let node = self.node.unwrap_or(first);
        Action::StartProgram { node, words }
    }

    /// The order to set a range of timeouts that an action gives, if any.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let Action::StartProgram { node, words } = action else {
            return None;
        };
        let [_, name, scope, ends @ ..] = &words[..] else {
            return None;
        };
        if !action.is_order() || name != NAME || !["one", "all"].contains(&scope.as_str()) {
            return None;
        }
        let range = match ends {
            [] => None,
            [min, max] => Some(DurationRange {
                min_us: min.parse().ok()?,
                max_us: max.parse().ok()?,
            }),
            _ => return None,
        };
        Some(Self {
            node: (scope == "one").then_some(*node),
            range,
        })
    }

    /// The nodes that the order concerns in a cluster of this size.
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
