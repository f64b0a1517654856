//! What makes elections slow, or makes them fail again and again, although some node could win one.

use glassraft_base::Role;
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, NodeEvent};

use crate::analysis::Analysis;
use crate::answer::{NodeReason, Outlook, Part, Status};
use crate::electability::{accepts, is_electable};
use crate::history::changes_faults;
use crate::obstacle::{Faults, Obstacle, of_timer};
use crate::question::Moment;
use crate::reason::Reason;

/// Elections count as failing once one node has stood this often since the last victory and the user's last action.
const FAILED_CANDIDACIES: usize = 3;

/// Adds what makes elections slow, or has made them fail again and again, to the state of the present one.
pub(super) fn with_failures(
    moment: Moment<'_>,
    candidate: &NodeFrame,
    mut found: Analysis,
) -> Analysis {
    let faults = Faults::of(moment);
    let is_smooth = |voter| faults.round_trip(candidate.node, voter).is_empty();
    let has_smooth_quorum = is_smooth(candidate.node)
        && has_majority(&candidate.configuration, |voter| {
            is_smooth(voter) && accepts(moment.frame, voter, candidate)
        });
    let persistent = most_persistent(moment, candidate);
    if has_smooth_quorum && persistent.is_none() {
        return found;
    }
    for own in moment.nodes() {
        let mut obstacles = faults.round_trip(candidate.node, own.node);
        if persistent.is_some() {
            let lasting = obstacles.partition_point(|obstacle| obstacle.is_lasting());
            obstacles.splice(lasting..lasting, of_timer(moment, own));
        } else {
            obstacles.retain(|obstacle| !obstacle.is_lasting());
        }
        if !obstacles.is_empty()
            && (own.election_timer.is_some() || candidate.configuration.is_voter(own.node))
        {
            found.nodes.retain(|shown| shown.node != own.node);
            found
                .nodes
                .push(NodeReason::unless(obstacles, own.node, Part::Running));
        }
    }
    if let Some(node) = persistent {
        if have_same_timeouts(moment) {
            found.reason = Reason::SameTimeouts;
        } else if !is_electable(faults, node) {
            found.reason = Reason::Disruptor(node.node);
            found.status = Status::Hindered;
            found.outlook = None;
        } else if is_too_slow(moment, node, &found.nodes) {
            found.reason = Reason::VotesTooLate;
        }
    }
    found.with_optional_repairs(moment, Outlook::RepairOrWait)
}

/// Whether a candidate's timeout can expire before a vote returns, because links or disks are slow, or the timeout is short.
fn is_too_slow(moment: Moment<'_>, candidate: &NodeFrame, nodes: &[NodeReason]) -> bool {
    let is_slow =
        |obstacle: &Obstacle| matches!(obstacle, Obstacle::SlowLink { .. } | Obstacle::SlowDisk(_));
    let has_fast_quorum = has_majority(&candidate.configuration, |voter| {
        nodes.iter().any(|own| {
            own.node == voter
                && !own
                    .obstacles
                    .iter()
                    .any(|it| is_slow(it) || it.is_lasting())
        })
    });
    let setup = moment.setup;
    let round_trip_us = 2 * (setup.network.latency.max_us + setup.disk.sync.max_us);
    let given = moment.frame.given_timeouts(candidate.node);
    let has_slow_part = nodes.iter().flat_map(|own| &own.obstacles).any(is_slow);
    has_slow_part && !has_fast_quorum || given.is_some_and(|range| range.min_us < round_trip_us)
}

/// The node within earshot of a candidate that has stood most often, if elections keep failing.
fn most_persistent<'a>(moment: Moment<'a>, candidate: &NodeFrame) -> Option<&'a NodeFrame> {
    let mut candidacies = vec![0; moment.frame.nodes.len()];
    for (_, event) in moment.recent().rev() {
        match &event.kind {
            EventKind::Acted { action, .. } if changes_faults(action) => break,
            EventKind::Node {
                node,
                event: NodeEvent::Became { role, .. },
            } => match role {
                Role::Leader => break,
                Role::Candidate | Role::PreCandidate => candidacies[node.index()] += 1,
                Role::Follower => {}
            },
            _ => {}
        }
    }
    let faults = Faults::of(moment);
    let is_heard = |own: &&NodeFrame| {
        let mut listeners = moment.running();
        listeners.any(|it| {
            faults.is_open(own.node, it.node) && faults.can_reply(candidate.node, it.node)
        })
    };
    let count = |own: &&NodeFrame| candidacies[own.node.index()];
    let most = moment.running().filter(is_heard).max_by_key(count);
    most.filter(|own| count(own) >= FAILED_CANDIDACIES)
}

/// Whether the user has given all running nodes the same timeout, without any spread.
fn have_same_timeouts(moment: Moment<'_>) -> bool {
    let given = |own: &NodeFrame| moment.frame.given_timeouts(own.node);
    let first = moment.running().next().and_then(given);
    first.is_some_and(|range| range.min_us == range.max_us)
        && moment.running().count() > 1
        && moment.running().all(|own| given(own) == first)
}
