//! `stand`, `propose`, `replicate` and `defer`, which play a story step by step.

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::{Deferral, Order};

use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::is_member;

/// `stand NODE [term N] [asks NODES]`.
pub(crate) fn stand(args: &mut Arguments<'_>) -> LabResult {
    let frame = args.frame();
    let node = args.node()?;
    let highest = frame.nodes.iter().map(|each| each.term).max();
    let mut term = highest.unwrap_or(0) + 1;
    let mut asks = args.nodes_where(is_member);
    while !args.is_empty() {
        if args.take("term") {
            term = args.number("a term")?;
        } else if !args.take("asks") {
            return Err(args.expected("`term' or `asks', as in `stand n1 term 4 asks n2 n3'"));
        } else if args.take("nobody") {
            asks.clear();
        } else {
            asks = args.nodes(is_member)?;
        }
    }
    asks.retain(|voter| *voter != node);
    if frame.node(node).and_then(|own| own.role()) == Some(Role::Leader) {
        return Err(LabError::failed(format!(
            "{node} is a leader and has no election timer; use `kill {node}' and `restart {node}' first"
        )));
    }
    let orders = vec![Order::Stand { term, asks }];
    Ok(LabCommand::Orders { node, orders })
}

/// `propose [NODE] [COUNT]` or `propose NODE rival`.
pub(crate) fn propose(args: &mut Arguments<'_>) -> LabResult {
    let names_node = args.peek().is_some_and(|word| word.parse::<u64>().is_err());
    let node = if names_node {
        args.node()?
    } else {
        args.leader()?
    };
    let order = if args.is_empty() {
        Order::Propose { count: 1 }
    } else if args.take("rival") {
        Order::ProposeRival
    } else {
        let count = args.number("a number of entries")?;
        Order::Propose { count }
    };
    args.end()?;
    let orders = vec![order];
    Ok(LabCommand::Orders { node, orders })
}

/// `replicate [NODE >] NODES [through INDEX] [once]`.
pub(crate) fn replicate(args: &mut Arguments<'_>) -> LabResult {
    let mut typed = args.clone();
    let words: Vec<&str> = std::iter::from_fn(|| typed.next())
        .flat_map(|word| word.split(','))
        .collect();
    let (node, mut peers) = leader_and_peers(args)?;
    // A node outside the leader's configuration is none of its followers.
    if words.contains(&"followers")
        && let Some(own) = args.frame().node(node)
    {
        peers.retain(|peer| {
            own.configuration.is_voter(*peer) || words.contains(&&*peer.to_string())
        });
        if peers.is_empty() {
            return Err(LabError::failed(format!("{node} has no running follower")));
        }
    }
    peers.retain(|peer| *peer != node);
    if peers.is_empty() {
        return Err(LabError::usage(format!(
            "{node} cannot replicate to itself"
        )));
    }
    let mut through = None;
    let mut once = false;
    while !args.is_empty() {
        if args.take("through") {
            through = Some(args.number("an index")?);
        } else if args.take("once") {
            once = true;
        } else {
            return Err(args.expected("a node, `through' or `once'"));
        }
    }
    let last = args.frame().node(node).map_or(0, |own| own.last_index());
    if let Some(index) = through.filter(|index| *index > last) {
        let message = format!("{node} has no entry {index}, because its last index is {last}");
        return Err(LabError::failed(message));
    }
    let orders = peers
        .into_iter()
        .map(|to| Order::Replicate { to, through, once })
        .collect();
    Ok(LabCommand::Orders { node, orders })
}

fn leader_and_peers(args: &mut Arguments<'_>) -> Result<(NodeId, Vec<NodeId>), LabError> {
    let first = args.nodes(is_member)?;
    if !args.take(">") && !args.take("->") {
        return Ok((args.leader()?, first));
    }
    match first[..] {
        [leader] => Ok((leader, args.nodes(is_member)?)),
        _ => Err(LabError::usage("name only the leader before `>'")),
    }
}

/// `defer NODES applying after INDEX | committing | finishing | nothing`.
pub(crate) fn defer(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(is_member)?;
    let expected = "a duty (applying after INDEX, committing, finishing or nothing)";
    let order = Order::Defer(match args.word(expected)? {
        "applying" => {
            args.take("after");
            Deferral::Applying(args.number("an index")?)
        }
        "committing" => Deferral::Committing,
        "finishing" => Deferral::Finishing,
        "nothing" => Deferral::Nothing,
        other => return Err(LabError::invalid(other, expected)),
    });
    args.end()?;
    Ok(LabCommand::act(
        nodes.into_iter().map(|node| order.at(node)),
    ))
}
