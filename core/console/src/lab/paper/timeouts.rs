//! `election-timeout` with durations.

use glassraft_base::Micros;
use glassraft_world::orders::Order;

use crate::lab::arguments::Arguments;
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::is_member;
use crate::notation;

/// `election-timeout NODES TIME[,TIME…]|random [NODES TIME …]`.
pub(crate) fn election_timeouts(args: &mut Arguments<'_>) -> LabResult {
    let mut actions = Vec::new();
    while actions.is_empty() || !args.is_empty() {
        let nodes = args.nodes(is_member)?;
        let expected = "a timeout with a unit, such as 160ms or 160ms,300ms, or `random'";
        let order = Order::Timeouts(args.parse(expected, timeouts)?);
        actions.extend(nodes.into_iter().map(|node| order.at(node)));
    }
    Ok(LabCommand::act(actions))
}

/// The timeouts in a word, which are none for `random`.
pub(crate) fn timeouts(word: &str) -> Option<Vec<Micros>> {
    match word.trim_end_matches(',') {
        "random" => Some(Vec::new()),
        list => list.split(',').map(notation::parse_time_us).collect(),
    }
}
