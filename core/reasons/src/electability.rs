//! Which nodes could win an election, as the logs and the faults are now.

use std::cmp::Reverse;

use glassraft_base::{NodeId, Role};
use glassraft_raft::{configuration_of, has_majority};
use glassraft_run::{Frame, NodeFrame};

use crate::obstacle::{Obstacle, can_store, round_trip};
use crate::question::{Moment, end_of_log};
use crate::quorum::{has_quorum, is_up, reaches};
use crate::refusal::log_ahead;

/// Whether a voter's log and configuration allow it to vote for a candidate.
pub(crate) fn accepts(frame: &Frame, voter: NodeId, candidate: &NodeFrame) -> bool {
    frame.node(voter).is_none_or(|own| {
        log_ahead(end_of_log(frame, own), end_of_log(frame, candidate)).is_none()
            && !frame.excludes(voter, candidate)
    })
}

/// Whether a node reaches a quorum, but too many of the logs in it are more up-to-date than its own.
pub(crate) fn is_outdated(frame: &Frame, candidate: &NodeFrame) -> bool {
    has_quorum(frame, candidate.node)
        && !has_majority(&candidate.configuration, |voter| {
            reaches(frame, candidate.node, voter) && accepts(frame, voter, candidate)
        })
}

/// Whether a node starts elections. In the paper's Raft, a node that is being removed does so until its removal is committed.
fn stands(node: &NodeFrame) -> bool {
    node.configuration.is_voter(node.node)
        || node.has_paper_raft() && (node.election_timer.is_some() || is_reconfiguring(node))
}

/// Whether a node would win if it were the only candidate of a new term.
pub(crate) fn is_electable(moment: Moment<'_>, candidate: &NodeFrame) -> bool {
    let node = candidate.node;
    stands(candidate)
        && can_store(moment, node, node)
        && has_majority(&candidate.configuration, |voter| {
            can_store(moment, node, voter) && accepts(moment.frame, voter, candidate)
        })
}

/// Whether any node would win an election.
#[must_use]
pub fn has_electable_node(moment: Moment<'_>) -> bool {
    moment.nodes().any(|own| is_electable(moment, own))
}

/// The node with the fewest obstacles to its election, or `None` if the logs and the configurations allow none to win.
pub(crate) fn best_candidate(moment: Moment<'_>) -> Option<&NodeFrame> {
    let costs = moment.nodes().filter(|own| stands(own)).filter_map(|own| {
        let obstacles = |voter| round_trip(moment, own.node, voter);
        let may_vote = |voter| {
            accepts(moment.frame, voter, own)
                && !obstacles(voter).contains(&Obstacle::Removed(voter))
        };
        if !may_vote(own.node) || !has_majority(&own.configuration, may_vote) {
            return None;
        }
        let voters = &own.configuration.voters;
        let ready = |is_ready: &dyn Fn(NodeId) -> bool| {
            let counted = voters.iter().filter(|it| may_vote(**it) && is_ready(**it));
            (voters.len() / 2 + 1).saturating_sub(counted.count())
        };
        let cost = (
            !is_electable(moment, own),
            ready(&|voter| can_store(moment, own.node, voter)),
            !is_up(moment.frame, own.node),
            ready(&|voter| obstacles(voter).is_empty()),
            own.role() != Some(Role::Candidate),
            Reverse(moment.end_of_log(own)),
        );
        Some((cost, own))
    });
    costs.min_by_key(|(cost, _)| *cost).map(|(_, own)| own)
}

/// Whether a node's log has a configuration that it has not applied.
pub(crate) fn is_reconfiguring(node: &NodeFrame) -> bool {
    let entries = node.newest_entries();
    let mut pending = entries.take_while(|entry| entry.index() > node.applied_index());
    pending.any(|entry| entry.is_conf_change() || configuration_of(entry).is_some())
}
