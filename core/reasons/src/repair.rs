//! The repairs that an answer offers, and how many of them it takes.

use glassraft_base::NodeId;
use glassraft_run::Frame;
use glassraft_world::Action;

use crate::answer::{NodeReason, Outlook, Repair};
use crate::obstacle::{Faults, Obstacle};
use crate::question::Moment;

/// The repairs for the obstacles of these nodes. A partition is healed as a whole, and only one node offers that.
pub(crate) fn repairs(moment: Moment<'_>, nodes: &[NodeReason]) -> Vec<Repair> {
    let mut all: Vec<Repair> = Vec::new();
    for own in nodes {
        let repair = repair(moment, own);
        let is_repeated = all.iter().any(|other| other.actions == repair.actions);
        let is_removed = matches!(own.obstacles.first(), Some(Obstacle::Removed(_)));
        if !repair.actions.is_empty() && !is_repeated && !is_removed {
            all.push(repair);
        }
    }
    all
}

fn repair(moment: Moment<'_>, own: &NodeReason) -> Repair {
    let is_partition = |obstacle: &Obstacle| match *obstacle {
        Obstacle::Cut { from, to, .. } => are_partitioned(moment.frame, from, to),
        _ => false,
    };
    let mut removes = own.obstacles.clone();
    let mut actions = Vec::new();
    if own.obstacles.iter().any(is_partition) {
        actions.push(Action::Heal);
        removes.extend(all_cuts(moment.frame));
    }
    let others = own.obstacles.iter().filter(|it| !is_partition(it));
    actions.extend(others.flat_map(|obstacle| obstacle.remedy(moment)));
    // A node restarts last, so that it finds its disk and its links in order.
    actions.sort_by_key(|action| matches!(action, Action::Restart { .. } | Action::Resume { .. }));
    Repair {
        node: own.node,
        actions,
        removes,
    }
}

/// Whether two nodes are cut off from each other in both directions, and no third node is connected to both.
fn are_partitioned(frame: &Frame, one: NodeId, other: NodeId) -> bool {
    let are_apart = |a, b| frame.links.get(a, b).cut && frame.links.get(b, a).cut;
    let mut nodes = frame.nodes.iter();
    nodes.all(|third| are_apart(one, third.node) || are_apart(third.node, other))
}

fn all_cuts(frame: &Frame) -> impl Iterator<Item = Obstacle> {
    let cut = frame.links.iter().filter(|(.., link)| link.cut);
    cut.map(|(from, to, _)| Obstacle::Cut {
        from,
        to,
        both_ways: frame.links.get(to, from).cut,
    })
}

/// How many of the repairs it takes until the remaining faults leave `enough` for the goal.
pub(crate) fn needed(
    moment: Moment<'_>,
    repairs: &[Repair],
    enough: impl Fn(Faults<'_>) -> bool,
) -> Option<Outlook> {
    let suffice = |chosen: &[&Repair]| {
        let removed = chosen.iter().flat_map(|repair| &repair.removes);
        let repaired = Vec::from_iter(removed.copied());
        enough(Faults {
            moment,
            repaired: &repaired,
        })
    };
    let each_pair_suffices = || {
        let mut places = repairs.iter().enumerate();
        places.all(|(place, one)| repairs[..place].iter().all(|other| suffice(&[one, other])))
    };
    Some(match repairs.len() {
        0 => return None,
        1 => Outlook::OneRepair,
        _ if repairs.iter().all(|one| suffice(&[one])) => Outlook::AnyRepair,
        3.. if each_pair_suffices() => Outlook::AnyTwoRepairs,
        _ => Outlook::AllRepairs,
    })
}
