//! Why no leader works.

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;

use super::election;
use super::failed_elections::with_failures;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::electability::{
    accepts, best_candidate, has_electable_node, is_electable, is_outdated, stays_leaderless,
};
use crate::leadership::{is_followed, may_follow, stranded, will_be_replaced};
use crate::obstacle::{Faults, Obstacle, absence};
use crate::question::Moment;
use crate::quorum::{is_up, minority_around, no_quorum, shortfall};
use crate::reason::{Reason, Unknown};
use crate::redis;

/// Why no leader works.
pub(super) fn missing(moment: Moment<'_>) -> Analysis {
    if moment.system() == SystemKind::Redis {
        return missing_primary(moment);
    }
    if let Some(leader) = stranded(moment) {
        if !will_be_replaced(moment, leader) {
            return without_quorum(moment, leader);
        }
        // Until the election of a successor begins, what matters is why this leader does not work.
        let is_standing =
            |own: &NodeFrame| matches!(own.role(), Some(Role::Candidate | Role::PreCandidate));
        if !moment.running().any(is_standing) {
            return without_quorum(moment, leader).or_successor();
        }
    }
    let Some(candidate) = best_candidate(moment) else {
        return Analysis::unknown(Unknown::Membership);
    };
    if !is_electable(Faults::of(moment), candidate) {
        return unelectable(moment, candidate);
    }
    if moment.system() == SystemKind::ZooKeeper {
        let nodes = around(moment, candidate);
        return Analysis::under_way(moment, Reason::SuccessorPending).with_nodes(nodes);
    }
    with_failures(moment, candidate, election::ongoing(moment, candidate))
}

fn missing_primary(moment: Moment<'_>) -> Analysis {
    let nodes = moment
        .nodes()
        .map(|own| NodeReason::unless(Vec::from_iter(absence(own)), own.node, Part::Running));
    if redis::can_fail_over(moment.frame) {
        return Analysis::new(Status::UnderWay, Reason::SuccessorPending).with_nodes(nodes);
    }
    Analysis::new(Status::Hindered, Reason::TooFewSentinels)
        .with_nodes(nodes)
        .with_repairs(moment, |_| false)
}

/// A leader that is paused or has no quorum.
fn without_quorum(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let faults = Faults::of(moment);
    let reached = shortfall(&leader.configuration, |voter| {
        faults.can_reply(leader.node, voter) && may_follow(moment, voter, leader)
    });
    let reason = match (absence(leader), reached) {
        (_, Some(tally)) if is_up(moment.frame, leader.node) => {
            Reason::WithoutQuorum(leader.node, tally)
        }
        (Some(paused), _) => Reason::Obstacle(paused),
        _ => return Analysis::unknown(Unknown::NotRecorded),
    };
    let nodes = around(moment, leader).map(|own| match moment.node(own.node) {
        Some(voter) if voter.term > leader.term => later_term(own, voter.term),
        _ => own,
    });
    Analysis::new(status_without_leader(moment), reason)
        .with_nodes(nodes)
        .with_repairs(moment, |left| is_followed(left, leader))
}

/// A node whose obstacles no longer matter much, because it has moved on to a later term.
fn later_term(node: NodeReason, term: u64) -> NodeReason {
    match node.part {
        Part::Obstructed(_) => node,
        _ => NodeReason::new(node.node, Part::LaterTerm(term)),
    }
}

/// Whether it is certain that no leader will work before something is repaired.
pub(super) fn status_without_leader(moment: Moment<'_>) -> Status {
    if !has_electable_node(Faults::of(moment)) && stays_leaderless(moment) {
        Status::Blocked
    } else {
        Status::Hindered
    }
}

/// No node can be elected, and `candidate` is the one that needs the fewest repairs.
fn unelectable(moment: Moment<'_>, candidate: &NodeFrame) -> Analysis {
    let frame = moment.frame;
    let outdated = moment.nodes().filter(|own| is_outdated(frame, own));
    let outdated = Vec::from_iter(outdated.map(|own| own.node));
    let nodes = Vec::from_iter(around(moment, candidate).map(|own| {
        if outdated.contains(&own.node) && own.part == Part::Running {
            NodeReason::new(own.node, Part::LogBehind)
        } else {
            own
        }
    }));
    let lasting = || {
        let obstacles = nodes.iter().flat_map(|own| &own.obstacles).copied();
        // A full disk or a lossy link is what the count of voters does not show.
        obstacles
            .filter(|obstacle| obstacle.is_lasting())
            .min_by_key(|it| !matches!(it, Obstacle::FullDisk(_) | Obstacle::Lossy { .. }))
    };
    let reason = if let Some(missing) = no_quorum(frame) {
        Reason::NoQuorum(missing)
    } else if !outdated.is_empty() && minority_around(frame, candidate).is_some() {
        Reason::OutdatedLogs(outdated)
    } else if let Some(obstacle) = lasting() {
        Reason::Obstacle(obstacle)
    } else {
        return Analysis::unknown(Unknown::Membership);
    };
    Analysis::new(status_without_leader(moment), reason)
        .with_nodes(nodes)
        .with_repairs(moment, has_electable_node)
}

/// The members of a node's configuration, each with what keeps it from working with that node.
fn around<'a>(moment: Moment<'a>, hub: &'a NodeFrame) -> impl Iterator<Item = NodeReason> {
    moment.nodes().filter_map(move |own| {
        let node = own.node;
        if hub.configuration.learners.contains(&node) {
            return Some(NodeReason::new(node, Part::Learner));
        }
        if !hub.configuration.is_voter(node) && node != hub.node {
            return None;
        }
        let obstacles = Faults::of(moment).round_trip(hub.node, node);
        let part = if own.role() == Some(Role::Leader) && node == hub.node {
            Part::Leads
        } else if accepts(moment.frame, node, hub) || hub.role() == Some(Role::Leader) {
            Part::Running
        } else {
            Part::LogAhead
        };
        Some(NodeReason::unless(obstacles, node, part))
    })
}
