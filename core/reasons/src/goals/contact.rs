//! What keeps one node from working with the leader, and so from learning what is committed.

use glassraft_base::{NodeId, Role};
use glassraft_run::{InFlightMessage, NodeFrame};
use glassraft_world::{EventKind, MessageKind, SystemKind};

use super::acknowledgements::{Acknowledgements, copy_at};
use super::commit;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Outlook, Part, Status};
use crate::electability::{best_candidate, has_settled_members, is_reconfiguring, may_have_won};
use crate::entry_id::EntryId;
use crate::leadership;
use crate::obstacle::{Faults, Obstacle, absence, held_between};
use crate::question::Moment;
use crate::quorum::{has_quorum, is_up, shortfall};
use crate::reason::Reason;

/// The working leader, if a node can exchange messages with it, or else why it cannot.
pub(super) fn leader_of<'a>(
    moment: Moment<'a>,
    node: &NodeFrame,
) -> Result<&'a NodeFrame, Box<Analysis>> {
    let faults = Faults::of(moment);
    if let Some(removed @ Obstacle::Removed(_)) = absence(node) {
        return Err(Box::new(Analysis::new(
            Status::Impossible,
            Reason::Obstacle(removed),
        )));
    }
    let working = leadership::working(moment);
    let hub = working
        .or_else(|| {
            leadership::stranded(moment).filter(|own| !leadership::will_be_replaced(moment, own))
        })
        .or_else(|| best_candidate(moment))
        .unwrap_or(node);
    let is_member =
        hub.configuration.is_voter(node.node) || hub.configuration.learners.contains(&node.node);
    if !is_member && hub.node != node.node && moment.system().has_raft_log() {
        return Err(Box::new(outside(moment, node, hub)));
    }
    let mut obstacles = faults.round_trip(hub.node, node.node);
    let lasting = obstacles.first().copied().filter(|it| it.is_lasting());
    // If cuts keep a node from the whole majority, its link to one leader or candidate is only a part of the reason.
    let in_minority = match lasting {
        Some(Obstacle::Cut { both_ways, .. }) if !both_ways || working.is_none() => {
            shortfall(&hub.configuration, |voter| {
                !is_cut_between(moment, node.node, voter)
            })
        }
        _ => None,
    };
    if in_minority.is_some() {
        let others = moment.nodes().filter(|other| other.node != hub.node);
        let to_others = others.flat_map(|other| faults.round_trip(other.node, node.node));
        obstacles.extend(to_others.filter(|it| matches!(it, Obstacle::Cut { .. })));
    }
    let of_side = in_minority.map(|tally| Reason::WithoutQuorum(node.node, tally));
    let own = NodeReason::unless(obstacles, node.node, Part::Running);
    let status = if absence(node).is_some() || is_isolated(moment, node) {
        Status::Blocked
    } else {
        Status::Hindered
    };
    let found = match (working, lasting) {
        (Some(leader), None) => return Ok(leader),
        (Some(leader), Some(obstacle)) => {
            Analysis::new(status, of_side.unwrap_or(apart(node, leader, obstacle)))
                .with_nodes([own])
                .with_others([NodeReason::new(leader.node, Part::Leads)])
                .with_repairs(moment, |_| true)
        }
        (None, None) => commit::without_leader(moment),
        (None, Some(obstacle)) => {
            let others = commit::without_leader(moment);
            let is_own = absence(node).is_some() || others.status >= Status::UnderWay;
            let reason = if is_own {
                of_side.unwrap_or(Reason::Obstacle(obstacle))
            } else {
                others.reason
            };
            let needed = others
                .nodes
                .into_iter()
                .filter(|it| others.repairs.iter().any(|repair| repair.node == it.node) || !is_own);
            Analysis::new(status, reason)
                .with_nodes([own])
                .with_others(needed)
                .with_repairs(moment, |_| false)
        }
    };
    Err(Box::new(found))
}

fn is_cut_between(moment: Moment<'_>, one: NodeId, other: NodeId) -> bool {
    let links = &moment.frame.links;
    links.get(one, other).cut || links.get(other, one).cut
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

/// A node that is not in the configuration of `hub`, which is the leader or the best candidate.
fn outside(moment: Moment<'_>, node: &NodeFrame, hub: &NodeFrame) -> Analysis {
    let own = [NodeReason::new(node.node, Part::NoMember)];
    let reason = Reason::NoMember(node.node);
    let found = match leadership::working(moment) {
        None => commit::without_leader(moment),
        Some(_) if is_reconfiguring(hub) || may_be_asked(moment) => {
            commit::of_last_entry(moment, hub)
        }
        Some(_) => Analysis::new(Status::Impossible, reason.clone()),
    };
    Analysis {
        status: found.status.max(Status::Hindered),
        reason,
        outlook: None,
        ..found
    }
    .with_others(own)
}

/// Whether a change of the members may be on its way to the leader.
fn may_be_asked(moment: Moment<'_>) -> bool {
    let frame = moment.frame;
    let is_forwarded = |it: &InFlightMessage| {
        it.packet.kind == MessageKind::Proposal
            && it.arrives_at.is_some()
            && is_up(frame, it.packet.to)
    };
    frame.in_flight.iter().any(is_forwarded)
        || moment.recent().any(|(_, event)| {
            matches!(&event.kind, EventKind::Requested { id, request, .. }
                if frame.requests.contains_key(id) && request.is_about_members())
        })
}

/// Whether it is certain that no leader, present or future, gets a message through to a node.
fn is_isolated(moment: Moment<'_>, node: &NodeFrame) -> bool {
    let faults = Faults::of(moment);
    let may_lead = |own: &NodeFrame| {
        own.role() == Some(Role::Leader)
            || may_have_won(moment, own)
            || has_quorum(moment.frame, own.node)
    };
    let is_awaited = moment.frame.in_flight.iter().any(|flight| {
        let packet = flight.packet;
        packet.to == node.node
            && packet.kind.is_from_leader()
            && faults.is_open(packet.from, packet.to)
    });
    let mut senders = moment
        .running()
        .filter(|own| faults.is_open(own.node, node.node));
    moment.system() != SystemKind::Redis
        && has_settled_members(moment)
        && node.applied_index() >= node.commit
        && !is_awaited
        && !senders.any(may_lead)
}

/// Why a node has not applied a committed entry yet.
pub(super) fn unapplied(moment: Moment<'_>, node: &NodeFrame, index: u64) -> Analysis {
    let is_known = node.commit >= index && moment.system() != SystemKind::Redis;
    if is_known && absence(node).is_none() {
        let reason = Reason::NotApplied(node.node, index);
        return slowed(moment, node.node, node, reason, Part::KnowsCommit);
    }
    let leader = match leader_of(moment, node) {
        Ok(leader) => leader,
        Err(found) => return found.unless_messages_arrive(moment, node),
    };
    if moment.system() == SystemKind::Redis {
        return slowed(
            moment,
            leader.node,
            node,
            Reason::Asynchronous,
            Part::AwaitsEntry,
        );
    }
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
        None => commit::awaits_own_entry(moment, leader, reason, Outlook::OneRepair),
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
    obstacles.extend(Faults::of(moment).round_trip(leader, node.node));
    Analysis::under_way(moment, reason)
        .with_nodes([NodeReason::unless(obstacles, node.node, part)])
        .with_optional_repairs(moment, Outlook::RepairOrWait)
}

impl Analysis {
    /// Weakens the certainty that a running node is blocked for lack of a working leader. A leader without a quorum can still tell it
    /// what was committed earlier.
    pub(super) fn unless_messages_arrive(mut self, moment: Moment<'_>, node: &NodeFrame) -> Self {
        if self.status == Status::Blocked && absence(node).is_none() && !is_isolated(moment, node) {
            self.status = Status::Hindered;
        }
        self
    }
}
