//! Why no leader works.

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;

use super::election;
use super::timing::with_delays;
use crate::analysis::{Analysis, unstarted};
use crate::answer::{NodeReason, Part, Status};
use crate::electability::{accepts, best_candidate, has_electable_node, is_electable, is_outdated};
use crate::leadership::{may_follow, stranded};
use crate::obstacle::{Obstacle, absence, never_started, round_trip};
use crate::question::Moment;
use crate::quorum::{is_up, minority_around, no_quorum, reaches, shortfall};
use crate::reason::{Reason, Unknown};

/// Why no leader works.
pub(super) fn missing(moment: Moment<'_>) -> Analysis {
    // Until the election of a successor begins, what matters is why the last leader does not work.
    let is_standing =
        |own: &NodeFrame| matches!(own.role(), Some(Role::Candidate | Role::PreCandidate));
    let is_electing = moment.running().any(is_standing) && has_electable_node(moment);
    if let Some(leader) = stranded(moment).filter(|_| !is_electing) {
        return without_quorum(moment, leader);
    }
    let Some(candidate) = best_candidate(moment) else {
        return match no_quorum(moment.frame) {
            Some(missing) => {
                let nodes = moment.nodes().map(|own| {
                    NodeReason::unless(Vec::from_iter(absence(own)), own.node, Part::Running)
                });
                Analysis::new(Status::Obstructed, Reason::NoQuorum(missing)).with_nodes(nodes)
            }
            None => Analysis::unknown(Unknown::Membership),
        };
    };
    if !is_electable(moment, candidate) {
        return unelectable(moment, candidate);
    }
    if moment.system() == SystemKind::ZooKeeper {
        return Analysis::new(Status::UnderWay, Reason::SuccessorPending)
            .with_nodes(around(moment, candidate));
    }
    with_delays(moment, candidate, election::ongoing(moment, candidate))
}

/// A leader that is paused or has no quorum.
fn without_quorum(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let reached = shortfall(&leader.configuration, |voter| {
        reaches(moment.frame, leader.node, voter) && may_follow(moment, voter, leader)
    });
    let reason = match (absence(leader), reached) {
        (_, Some(tally)) if is_up(moment.frame, leader.node) => {
            Reason::WithoutQuorum(leader.node, tally)
        }
        (Some(paused), _) => Reason::Obstacle(paused),
        _ => return Analysis::unknown(Unknown::NotRecorded),
    };
    let nodes = around(moment, leader).map(|own| match (own.part, moment.node(own.node)) {
        (Part::Running, Some(voter)) if voter.term > leader.term => {
            NodeReason::new(own.node, Part::LaterTerm(voter.term))
        }
        _ => own,
    });
    Analysis::new(Status::Obstructed, reason).with_nodes(nodes)
}

/// No node can be elected, and `candidate` is the one with the fewest obstacles.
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
    let unstarted = never_started(moment, candidate).next();
    let reason = if let Some(added) =
        unstarted.filter(|_| moment.nodes().all(|own| absence(own).is_none()))
    {
        Reason::Obstacle(Obstacle::NeverStarted(added))
    } else if let Some(missing) = no_quorum(frame) {
        Reason::NoQuorum(missing)
    } else if !outdated.is_empty() && minority_around(frame, candidate).is_some() {
        Reason::OutdatedLogs(outdated)
    } else if let Some(obstacle) = lasting() {
        Reason::Obstacle(obstacle)
    } else {
        return Analysis::unknown(Unknown::Membership);
    };
    Analysis::new(Status::Obstructed, reason).with_nodes(nodes)
}

/// The members of a node's configuration, each with what keeps it from working with that node.
fn around<'a>(moment: Moment<'a>, hub: &'a NodeFrame) -> impl Iterator<Item = NodeReason> {
    let existing = moment.nodes().filter_map(move |own| {
        let node = own.node;
        if hub.configuration.learners.contains(&node) {
            return Some(NodeReason::new(node, Part::Learner));
        }
        if !hub.configuration.is_voter(node) && node != hub.node {
            return None;
        }
        let obstacles = round_trip(moment, hub.node, node);
        let part = if own.role() == Some(Role::Leader) && node == hub.node {
            Part::Leads
        } else if accepts(moment.frame, node, hub) || hub.role() == Some(Role::Leader) {
            Part::Running
        } else {
            Part::LogAhead
        };
        Some(NodeReason::unless(obstacles, node, part))
    });
    existing.chain(unstarted(moment, hub))
}
