//! The commands that only the paper's Raft has: its settings, hand-made messages, and the steps of a story.
//!
//! Each becomes one or more [`Order`]s. The nodes decide everything else, and the console reports what they did.

mod exchange;
mod hand;
mod settings;
mod story;

pub(crate) use hand::hand;
pub(crate) use settings::{is_setting, read_rules_of_both, read_setting, set};
pub(crate) use story::{propose, replicate, stand};

use glassraft_base::NodeId;
use glassraft_raft::Order;
use glassraft_run::Run;
use glassraft_world::ActionError;

use crate::context::Started;

use super::arguments::LabError;
use exchange::Exchange;

/// Gives a node orders of one kind, unless one of them is impossible.
pub(crate) fn execute(run: &mut Run, node: NodeId, orders: &[Order]) -> Result<Started, LabError> {
    let refusal = |error: ActionError| match error {
        ActionError::OutOfBounds { .. } => LabError::usage(error.to_string()),
        _ => LabError::failed(error.to_string()),
    };
    for order in orders {
        run.check(&order.at(node)).map_err(refusal)?;
    }
    let exchange = Exchange::new(run, node, orders);
    for order in orders {
        run.act(order.at(node)).map_err(refusal)?;
    }
    Ok(match orders {
        [Order::Hand { from, request }] => Started::Ended(hand::outcome(run, node, *from, request)),
        _ => Started::waiting(exchange),
    })
}
