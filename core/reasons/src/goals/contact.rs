//! What keeps one node from working with the leader, and so from learning what is committed.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;

use super::acknowledgements::{Acknowledgements, copy_at};
use super::commit;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::electability::{best_candidate, has_electable_node};
use crate::entry_id::EntryId;
use crate::leadership;
use crate::obstacle::{Obstacle, absence, held_between, round_trip};
use crate::question::Moment;
use crate::quorum::{is_open, shortfall};
use crate::reason::Reason;

/// The working leader, if a node can exchange messages with it, or else why it cannot.
pub(super) fn leader_of<'a>(
    moment: Moment<'a>,
    node: &NodeFrame,
) -> Result<&'a NodeFrame, Box<Analysis>> {
    if let Some(removed @ Obstacle::Removed(_)) = absence(node) {
        return Err(Box::new(Analysis::new(
            Status::Failed,
            Reason::Obstacle(removed),
        )));
    }
    let working = leadership::working(moment);
    let hub = working
        .or_else(|| leadership::stranded(moment).filter(|_| !has_electable_node(moment)))
        .or_else(|| best_candidate(moment))
        .unwrap_or(node);
    let is_member =
        hub.configuration.is_voter(node.node) || hub.configuration.learners.contains(&node.node);
    if working.is_some() && !is_member && hub.node != node.node && moment.system().has_raft_log() {
        let found = Analysis::new(Status::Obstructed, Reason::NoMember(node.node));
        return Err(Box::new(
            found.with_nodes([NodeReason::new(node.node, Part::NoMember)]),
        ));
    }
    let obstacles = round_trip(moment, hub.node, node.node);
    let lasting = obstacles.first().copied().filter(|it| it.is_lasting());
    // If cuts keep a node from the whole majority, its link to one leader or candidate is only a part of the reason.
    let is_linked =
        |voter| is_open(moment.frame, node.node, voter) && is_open(moment.frame, voter, node.node);
    let in_minority = match lasting {
        Some(Obstacle::Cut { both_ways, .. }) if !both_ways || working.is_none() => {
            shortfall(&hub.configuration, is_linked)
        }
        _ => None,
    };
    let of_side = in_minority.map(|tally| Reason::WithoutQuorum(node.node, tally));
    let own = [NodeReason::unless(obstacles, node.node, Part::Running)];
    let found = match (working, lasting) {
        (Some(leader), None) => return Ok(leader),
        (Some(leader), Some(obstacle)) => {
            Analysis::open(of_side.unwrap_or(apart(node, leader, obstacle)), own)
                .with_others([NodeReason::new(leader.node, Part::Leads)])
        }
        (None, None) => commit::without_leader(moment),
        (None, Some(obstacle)) => match commit::without_leader(moment) {
            others if absence(node).is_none() && others.status == Status::Obstructed => {
                Analysis::open(others.reason, own).with_others(others.nodes)
            }
            _ => Analysis::open(of_side.unwrap_or(Reason::Obstacle(obstacle)), own),
        },
    };
    Err(Box::new(found))
}

/// The reason for an obstacle between a node and the working leader.
pub(super) fn apart(node: &NodeFrame, leader: &NodeFrame, obstacle: Obstacle) -> Reason {
    match obstacle {
        Obstacle::Cut {
            both_ways: true, ..
        } => Reason::CutOff(node.node, leader.node),
        _ => Reason::Obstacle(obstacle),
    }
}

/// Why a node has not applied a committed entry yet.
pub(super) fn unapplied(moment: Moment<'_>, node: &NodeFrame, index: u64) -> Analysis {
    if node.commit >= index && absence(node).is_none() {
        let reason = Reason::NotApplied(node.node, index);
        return slowed(moment, node.node, node, reason, Part::KnowsCommit);
    }
    let leader = match leader_of(moment, node) {
        Ok(leader) => leader,
        Err(found) => return *found,
    };
    if leader.commit < index {
        return awaits_own_commit(moment, leader);
    }
    let term = moment.frame.committed_term(index).unwrap_or(0);
    let (reason, part) = match copy_at(moment, leader, node, EntryId { index, term }) {
        Part::HasEntry | Part::Writing => (
            Reason::CommitUnknown(node.node, index),
            Part::AwaitsCommitIndex,
        ),
        Part::AwaitsSnapshot => (Reason::NeedsSnapshot(leader.node), Part::AwaitsSnapshot),
        part => (Reason::EntryUnderWay(node.node, index), part),
    };
    slowed(moment, leader.node, node, reason, part)
}

/// A new leader that does not know yet what is committed, because it has not committed an entry of its own term.
pub(super) fn awaits_own_commit(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let reason = Reason::AwaitsOwnCommit(leader.node);
    match commit::first_own_entry(leader) {
        Some(own) => Analysis {
            reason,
            ..Acknowledgements::new(moment, leader, own).analyse()
        },
        None => Analysis::open(reason, commit::without_own_entry(moment, leader)),
    }
}

/// A goal that needs only messages between a leader and a node, and the node's disk, which may be slow.
pub(super) fn slowed(
    moment: Moment<'_>,
    leader: NodeId,
    node: &NodeFrame,
    reason: Reason,
    part: Part,
) -> Analysis {
    let mut obstacles = held_between(moment, leader, node.node, |packet| {
        !moment.frame.is_heartbeat(packet)
    });
    obstacles.extend(round_trip(moment, leader, node.node));
    Analysis::open(reason, [NodeReason::unless(obstacles, node.node, part)])
}
