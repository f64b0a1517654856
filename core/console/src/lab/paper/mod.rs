//! The commands that only the paper's Raft has: its settings, hand-made messages, and the steps of a story.
//!
//! Each becomes one or more [`Order`]s. The nodes decide everything else, and the console reports what they did.

mod exchange;
mod handmade_rpcs;
mod members;
mod settings;
mod snapshots;
mod state;
mod story;
mod timeouts;

pub(crate) use handmade_rpcs::hand;
pub(crate) use members::{configuration_line, member, reconfigure};
pub(crate) use settings::{is_setting, read_rules_of_both, read_setting, set};
pub(crate) use snapshots::{BETWEEN_WRITES, kill_between_writes, snapshot};
pub(crate) use story::{defer, propose, replicate, stand};
pub(crate) use timeouts::{election_timeouts, timeouts};

use glassraft_base::NodeId;
use glassraft_run::Run;
use glassraft_world::orders::Order;
use glassraft_world::{Action, ActionError};

use crate::context::Started;

use super::arguments::LabError;
use exchange::Exchange;
use snapshots::Saving;

/// Gives a node orders of one kind, unless one of them is impossible.
pub(crate) fn execute(run: &mut Run, node: NodeId, orders: &[Order]) -> Result<Started, LabError> {
    let exchange = Exchange::new(run, node, orders);
    give(run, orders.iter().map(|order| order.at(node)).collect())?;
    Ok(match orders {
        [Order::Hand { from, request }] => {
            Started::Ended(handmade_rpcs::outcome(run, node, *from, request))
        }
        _ => Started::waiting(exchange),
    })
}

/// Lets nodes take snapshots, unless one of them cannot.
pub(crate) fn take_snapshots(run: &mut Run, orders: Vec<Action>) -> Result<Started, LabError> {
    let saving = Saving::new(run, &orders);
    give(run, orders)?;
    Ok(Started::waiting(saving))
}

fn give(run: &mut Run, orders: Vec<Action>) -> Result<(), LabError> {
    let refusal = |error: ActionError| match error {
        ActionError::OutOfBounds { .. } => LabError::usage(error.to_string()),
        _ => LabError::failed(error.to_string()),
    };
    for order in &orders {
        run.check(order).map_err(refusal)?;
    }
    for order in orders {
        run.act(order).map_err(refusal)?;
    }
    Ok(())
}
