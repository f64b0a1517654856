//! Which nodes could win an election, now or after some repairs.

use std::cmp::Reverse;

use glassraft_base::{NodeId, Role};
use glassraft_raft::{configuration_of, has_majority};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::MessageKind;

use crate::obstacle::{Faults, Obstacle};
use crate::question::{Moment, end_of_log};
use crate::quorum::{has_quorum, is_up, reaches};
use crate::refusal::log_ahead;

/// Whether a voter's log and configuration allow it to vote for a candidate.
pub(crate) fn accepts(frame: &Frame, voter: NodeId, candidate: &NodeFrame) -> bool {
    frame.node(voter).is_some_and(|own| {
        log_ahead(end_of_log(frame, own), end_of_log(frame, candidate)).is_none()
            && !frame.excludes(voter, candidate)
    })
}

/// Whether a node reaches a quorum, but too many of the logs in it are more up-to-date than its own.
#[must_use]
pub fn is_outdated(frame: &Frame, candidate: &NodeFrame) -> bool {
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
pub(crate) fn is_electable(faults: Faults<'_>, candidate: &NodeFrame) -> bool {
    let node = candidate.node;
    stands(candidate)
        && faults.can_store(node, node)
        && has_majority(&candidate.configuration, |voter| {
            faults.can_store(node, voter) && accepts(faults.moment.frame, voter, candidate)
        })
}

pub(crate) fn has_electable_node(faults: Faults<'_>) -> bool {
    faults.moment.nodes().any(|own| is_electable(faults, own))
}

/// The node that needs the fewest repairs to be elected, or `None` if no repairs would be enough.
pub(crate) fn best_candidate(moment: Moment<'_>) -> Option<&NodeFrame> {
    let faults = Faults::of(moment);
    let costs = moment.nodes().filter(|own| stands(own)).filter_map(|own| {
        let obstacles = |voter| faults.round_trip(own.node, voter);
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
            !is_electable(faults, own),
            ready(&|voter| faults.can_store(own.node, voter)),
            !is_up(moment.frame, own.node),
            ready(&|voter| obstacles(voter).is_empty()),
            own.role() != Some(Role::Candidate),
            Reverse(moment.end_of_log(own)),
        );
        Some((cost, own))
    });
    costs.min_by_key(|(cost, _)| *cost).map(|(_, own)| own)
}

/// Whether it is certain that no leader will work until something is repaired, given that no node is electable now. A leader without a
/// quorum can still change logs and configurations, and so can a message that is on its way.
pub(crate) fn stays_leaderless(moment: Moment<'_>) -> bool {
    let faults = Faults::of(moment);
    let reaches_quorum = |own: &NodeFrame| {
        has_majority(&own.configuration, |voter| {
            faults.can_reply(own.node, voter)
        })
    };
    let logs_may_change = moment.running().any(|own| {
        own.role() == Some(Role::Leader)
            || may_have_won(moment, own)
            || own.applied_index() < own.commit
    }) || moment.frame.in_flight.iter().any(|flight| {
        let kind = flight.packet.kind;
        (kind.is_from_leader() || kind == MessageKind::VoteResponse)
            && is_up(moment.frame, flight.packet.to)
    });
    !logs_may_change || has_settled_members(moment) && !moment.running().any(reaches_quorum)
}

/// Whether a quorum may have voted for a candidate, which does not know it yet.
pub(crate) fn may_have_won(moment: Moment<'_>, node: &NodeFrame) -> bool {
    let may_have_voted =
        |voter: &NodeFrame| voter.term > node.term || voter.vote == Some(node.node);
    node.role() == Some(Role::Candidate)
        && has_majority(&node.configuration, |voter| {
            moment.node(voter).is_some_and(may_have_voted)
        })
}

/// Whether all nodes use the same configuration, and no log has another one that is yet to take effect.
pub(crate) fn has_settled_members(moment: Moment<'_>) -> bool {
    let Some(first) = moment.running().next() else {
        return true;
    };
    moment.nodes().all(|own| {
        let is_outsider = own.role().is_none() && !first.configuration.is_voter(own.node);
        is_outsider || own.configuration == first.configuration && !is_reconfiguring(own)
    })
}

/// Whether a node's log has a configuration that it has not applied.
pub(crate) fn is_reconfiguring(node: &NodeFrame) -> bool {
    let entries = node.newest_entries();
    let mut pending = entries.take_while(|entry| entry.index() > node.applied_index());
    pending.any(|entry| entry.is_conf_change() || configuration_of(entry).is_some())
}
