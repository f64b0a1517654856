//! `reconfigure` and `member` for the paper's Raft (§6).

use glassraft_raft::RaftContents;
use glassraft_run::NodeFrame;
use glassraft_world::orders::Order;

use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::is_member;
use crate::notation;

/// `reconfigure NODES [on NODE]`.
pub(crate) fn reconfigure(args: &mut Arguments<'_>) -> LabResult {
    let mut voters = args.nodes(is_member)?;
    voters.sort();
    at_leader(args, Order::Reconfigure(voters))
}

/// `member add NODE | remove NODE | list`, each with `[on NODE]`.
pub(crate) fn member(args: &mut Arguments<'_>) -> LabResult {
    let expected = "a membership command (add, remove or list)";
    let order = match args.word(expected)? {
        "add" => Order::AddMember(args.node()?),
        "remove" => Order::RemoveMember(args.node()?),
        "list" => return list(args),
        other => return Err(LabError::invalid(other, expected)),
    };
    if args.clone().node().is_ok() {
        return Err(LabError::usage(
            "a single-server change names one node; use `reconfigure' to change several at once",
        ));
    }
    at_leader(args, order)
}

fn at_leader(args: &mut Arguments<'_>, order: Order) -> LabResult {
    if matches!(args.peek(), Some("learners" | "--learner")) {
        return Err(LabError::usage(
            "the paper's configurations have no learners; `replicate NODE' lets a node catch up before you add it",
        ));
    }
    let named = args.take("on").then(|| args.node()).transpose()?;
    args.end()?;
    let node = named.map_or_else(|| args.leader(), Ok)?;
    let orders = vec![order];
    Ok(LabCommand::Orders { node, orders })
}

fn list(args: &mut Arguments<'_>) -> LabResult {
    let named = args.take("on").then(|| args.node()).transpose()?;
    args.end()?;
    let meant = args
        .frame()
        .nodes
        .iter()
        .filter(|own| named.is_none_or(|node| node == own.node));
    Ok(LabCommand::Print(
        meant.map(|own| configuration_line(own)).collect(),
    ))
}

/// The configuration that a node uses, and where it comes from.
pub(crate) fn configuration_line(node: &NodeFrame) -> String {
    let origin = match node
        .raft_contents()
        .map_or(0, RaftContents::configuration_index)
    {
        0 => "the initial configuration".to_owned(),
        index if index <= node.snapshot_index => "from its snapshot".to_owned(),
        index if index <= node.commit => format!("entry {index}, committed"),
        index => format!("entry {index}, not known to be committed"),
    };
    format!(
        "{} uses {} ({origin})\n",
        node.node,
        notation::members(&node.configuration)
    )
}
