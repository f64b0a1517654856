//! The election timeouts that the user has given.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::orders::Order;
use glassraft_world::{Action, DurationRange, TimeoutRange};

use super::Frame;

impl Frame {
    /// The range of a node's election timeouts, if the user has replaced that of its options.
    #[must_use]
    pub fn given_timeouts(&self, node: NodeId) -> Option<DurationRange> {
        self.given_timeouts.get(&node).copied()
    }

    pub(super) fn apply_timeouts(&mut self, action: &Action) {
        let node = Some(action.node());
        let order = match action {
            Action::Join { .. } => TimeoutRange { node, range: None },
            Action::Order {
                order: Order::Timeouts(spans),
                ..
            } => {
                let ends = spans.iter().min().zip(spans.iter().max());
                let range = ends.map(|(&min_us, &max_us)| DurationRange { min_us, max_us });
                TimeoutRange { node, range }
            }
            Action::TimeoutRange(order) => *order,
            _ => return,
        };
        let given = Rc::make_mut(&mut self.given_timeouts);
        for each in order.nodes(self.nodes.len()) {
            match order.range {
                Some(range) => given.insert(each, range),
                None => given.remove(&each),
            };
        }
    }
}
