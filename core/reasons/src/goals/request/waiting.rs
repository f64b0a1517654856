//! Why a client has no response yet.

use glassraft_base::Role;
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use super::call::{Call, Kind};
use crate::answer::{NodeReason, Outlook, Part, Status};
use crate::goals::entry::{self, EntryId};
use crate::goals::{Analysis, commit, contact};
use crate::leadership;
use crate::obstacle::{Faults, Obstacle, absence};
use crate::question::Moment;
use crate::quorum::shortfall;
use crate::reason::{Reason, Unknown};

pub(super) fn analyse(moment: Moment<'_>, call: &Call) -> Analysis {
    let Some(node) = moment.node(call.node) else {
        return Analysis::unknown(Unknown::NotRecorded);
    };
    let program = moment.frame.programs.get(&call.id);
    if program.is_some_and(|own| own.is_paused) {
        return stopped_by(moment, node, vec![Obstacle::PausedClient(call.id)]);
    }
    if moment.system() == SystemKind::Raft && call.kind != Kind::Local {
        return in_paper_raft(moment, call, node);
    }
    let mut found = at_node(moment, call, node);
    // The clients of the other systems, too, may turn to another node.
    let is_certain = found.status == Status::Blocked
        || matches!(found.reason, Reason::Obstacle(Obstacle::Removed(_)));
    if is_certain && (call.can_move || moment.system().is_alternative()) {
        found.status = Status::Hindered;
    }
    found
}

/// A request that these obstacles keep from being handled at all.
fn stopped_by(moment: Moment<'_>, node: &NodeFrame, obstacles: Vec<Obstacle>) -> Analysis {
    Analysis::new(Status::Blocked, Reason::Obstacle(obstacles[0]))
        .then(Outlook::ClientGivesUp)
        .with_nodes([NodeReason::unless(obstacles, node.node, Part::HasRequest)])
        .with_repairs(moment, |_| true)
}

/// A request that its node has to answer, once the leader has done its part.
fn at_node(moment: Moment<'_>, call: &Call, node: &NodeFrame) -> Analysis {
    if let Some(absent) = absence(node) {
        return match call.kind {
            Kind::Local | Kind::Other => stopped_by(moment, node, vec![absent]),
            _ => contact::leader_of(moment, node)
                .map_or_else(|found| *found, |_| stopped_by(moment, node, vec![absent])),
        };
    }
    if let Some(own) = call.entry(moment) {
        return with_entry(moment, node, own);
    }
    if let Some(reason) = unheard(moment, call, node) {
        let found = Analysis::new(Status::UnderWay, reason);
        return found.with_nodes([NodeReason::new(node.node, Part::Running)]);
    }
    let leader = match contact::leader_of(moment, node) {
        Ok(leader) => leader,
        Err(_) if call.kind == Kind::Other => return Analysis::unknown(Unknown::NotRecorded),
        Err(_) if call.kind == Kind::ConfirmedRead && node.role() == Some(Role::Leader) => {
            return confirmation(moment, node, node);
        }
        Err(found) => return found.unless_messages_arrive(moment, node),
    };
    let slowed = |reason, part| contact::slowed(moment, leader.node, node, reason, part);
    match &call.kind {
        _ if node.is_starting => slowed(Reason::Starting(node.node), Part::HasRequest),
        _ if moment.system().is_alternative() => Analysis::unknown(Unknown::NotRecorded),
        Kind::Logged(_) => forwarding(moment, call, node, leader),
        Kind::ConfirmedRead if node.leader != Some(leader.node) => {
            slowed(Reason::LeaderUnknown(node.node), Part::NoLeader)
        }
        Kind::ConfirmedRead
            if has_read_index(moment, call) && node.applied_index() < leader.commit =>
        {
            contact::unapplied(moment, node, leader.commit)
        }
        Kind::ConfirmedRead => confirmation(moment, node, leader),
        Kind::Local | Kind::Other => Analysis::unknown(Unknown::NotRecorded),
    }
}

/// Why a running member of etcd has not taken up a request, which its client will send again.
fn unheard(moment: Moment<'_>, call: &Call, node: &NodeFrame) -> Option<Reason> {
    if moment.system() != SystemKind::Etcd {
        return None;
    }
    if node.configuration.learners.contains(&node.node) && call.kind != Kind::Local {
        return Some(Reason::LearnerRefuses(node.node));
    }
    let has_restarted = call.events(moment).any(|(_, event)| {
        matches!(event.kind, EventKind::Node { node: own, event: NodeEvent::Started { .. } } if own == node.node)
    });
    let needs_no_leader = matches!(call.kind, Kind::Local | Kind::Other);
    (has_restarted && needs_no_leader).then_some(Reason::Reconnecting(node.node))
}

/// A request whose entry a leader has appended. `node` answers when it applies the entry.
fn with_entry(moment: Moment<'_>, node: &NodeFrame, own: EntryId) -> Analysis {
    let found = entry::analyse(moment, own);
    let entries = found.entries.clone();
    let found = match found.status {
        Status::Unknown => found,
        Status::Reached if node.applied_index() >= own.index => {
            Analysis::under_way(moment, Reason::ResponseUnderWay)
        }
        Status::Reached => contact::unapplied(moment, node, own.index),
        Status::Impossible => Analysis {
            reason: Reason::Uncommitted(own.index, Box::new(found.reason.clone())),
            ..found.then(Outlook::ClientGivesUp)
        },
        _ => Analysis {
            reason: Reason::Uncommitted(own.index, Box::new(found.reason.clone())),
            ..found
        },
    };
    Analysis { entries, ..found }
}

/// A write at a member of etcd that reaches the leader, which has not appended it.
fn forwarding(moment: Moment<'_>, call: &Call, node: &NodeFrame, leader: &NodeFrame) -> Analysis {
    let is_proposal = |packet: &Packet| packet.kind == MessageKind::Proposal;
    let mut flights = moment.frame.in_flight.iter();
    let flight = flights.find(|it| is_proposal(&it.packet) && it.sent >= call.start());
    match flight.and_then(|it| moment.node(it.packet.to)) {
        Some(receiver) if let Some(paused @ Obstacle::Paused(_)) = absence(receiver) => Analysis {
            status: Status::Hindered,
            ..stopped_by(moment, receiver, vec![paused])
        },
        Some(receiver) => {
            let reason = Reason::Forwarding(receiver.node);
            contact::slowed(moment, receiver.node, node, reason, Part::HasRequest)
        }
        None if let Some(lost) = call.lost_forward(moment) => {
            Analysis::new(Status::Impossible, Reason::ForwardLost)
                .then(Outlook::ClientGivesUp)
                .with_nodes([NodeReason::new(node.node, Part::HasRequest)])
                .caused_by(Some(lost))
        }
        None if node.leader != Some(leader.node) => {
            let reason = Reason::LeaderUnknown(node.node);
            contact::slowed(moment, leader.node, node, reason, Part::NoLeader)
        }
        // A node takes up new proposals only between two writes to its disk, and a leader drops some.
        None => {
            let reason = Reason::NotAppended(leader.node);
            let found = contact::slowed(moment, leader.node, leader, reason, Part::Leads);
            if found.repairs.is_empty() {
                found.then(None)
            } else {
                found
            }
        }
    }
}

/// Whether the leader has sent the node a read index since the request began.
fn has_read_index(moment: Moment<'_>, call: &Call) -> bool {
    call.events(moment).any(|(_, event)| {
        matches!(event.kind, EventKind::Delivered { packet, .. }
            if packet.kind == MessageKind::ReadIndexResponse && packet.to == call.node)
    })
}

/// A read at `node` for which a leader has to confirm with a quorum that it still leads.
fn confirmation(moment: Moment<'_>, node: &NodeFrame, leader: &NodeFrame) -> Analysis {
    let faults = Faults::of(moment);
    let obstacles = |voter| {
        let mut all = faults.round_trip(leader.node, voter);
        all.retain(|it| !matches!(it, Obstacle::FullDisk(_)));
        all
    };
    let voters = moment
        .nodes()
        .filter(|own| leader.configuration.is_voter(own.node));
    let voters = Vec::from_iter(voters.map(|own| {
        let part = match own.node {
            _ if own.term > leader.term => Part::LaterTerm(own.term),
            id if id == leader.node => Part::Leads,
            _ => Part::Running,
        };
        NodeReason::unless(obstacles(own.node), own.node, part)
    }));
    let reached = shortfall(&leader.configuration, |voter| {
        faults.can_reply(leader.node, voter) && leadership::may_follow(moment, voter, leader)
    });
    if let Some(tally) = reached {
        // Replies that have arrived, or are on their way, may still be enough.
        return Analysis::new(Status::Hindered, Reason::Unconfirmable(leader.node, tally))
            .with_nodes(voters)
            .with_repairs(moment, |left| leadership::is_followed(left, leader));
    }
    if moment.frame.committed_term(leader.commit) != Some(leader.term) {
        let found = contact::awaits_own_commit(moment, leader);
        // A leader of the paper's Raft appends an entry by itself when a read arrives.
        if commit::first_own_entry(leader).is_some() {
            return found;
        }
    }
    let reason = Reason::Confirming(leader.node);
    let is_unhindered = has_majority(&leader.configuration, |voter| obstacles(voter).is_empty());
    let found =
        contact::slowed(moment, leader.node, node, reason, Part::HasRequest).with_others(voters);
    if is_unhindered {
        found
    } else {
        found.with_optional_repairs(moment, Outlook::RepairOrWait)
    }
}

/// A client of the paper's Raft, which tries all nodes that its own node can reach, even if that one is down.
fn in_paper_raft(moment: Moment<'_>, call: &Call, beside: &NodeFrame) -> Analysis {
    let faults = Faults::of(moment);
    let cuts = |leader: &NodeFrame| {
        let mut all = faults.on_link(leader.node, beside.node);
        all.extend(faults.on_link(beside.node, leader.node));
        all.retain(|obstacle| matches!(obstacle, Obstacle::Cut { .. }));
        all
    };
    let own = call
        .entry(moment)
        .map(|it| (it, entry::analyse(moment, it)));
    let is_open =
        |found: &Analysis| found.status < Status::Reached && found.status != Status::Impossible;
    let working = leadership::working(moment);
    if let Some(leader) = working.filter(|it| !cuts(it).is_empty()) {
        let mut found = stopped_by(moment, beside, cuts(leader));
        found.status = Status::Hindered;
        return found.with_others([NodeReason::new(leader.node, Part::Leads)]);
    }
    match (own, working.or_else(|| leadership::stranded(moment))) {
        (Some((logged, found)), _)
            if is_open(&found)
                && !matches!(
                    found.reason,
                    Reason::LeaderLacksEntry(_) | Reason::EarlierTerm(_, None)
                ) =>
        {
            Analysis {
                reason: Reason::Uncommitted(logged.index, Box::new(found.reason.clone())),
                ..found
            }
        }
        (_, Some(leader))
            if call.kind == Kind::ConfirmedRead
                && absence(leader).is_none()
                && has_query(leader) =>
        {
            confirmation(moment, leader, leader)
        }
        _ => match working {
            Some(leader) => Analysis::under_way(moment, Reason::Forwarding(leader.node))
                .with_nodes([NodeReason::new(leader.node, Part::Leads)]),
            None => {
                let mut found = commit::without_leader(moment);
                // A leader without a quorum may still hear from enough voters, or repeat an earlier response.
                if moment.leaders().next().is_some() {
                    found.status = found.status.max(Status::Hindered);
                }
                found
            }
        },
    }
}

/// Whether a leader of the paper's Raft has a read-only query that it has yet to answer.
fn has_query(leader: &NodeFrame) -> bool {
    leader
        .raft_contents()
        .is_some_and(|own| !own.queries().is_empty())
}
