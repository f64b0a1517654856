//! Why a client has no response yet.

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use super::confirmation::confirmation;
use super::paper_raft;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::call::{Call, Kind};
use crate::entry_id::EntryId;
use crate::goals::contact;
use crate::goals::entry;
use crate::handover::handover_at;
use crate::obstacle::{Obstacle, absence};
use crate::question::Moment;
use crate::reason::{Reason, Unknown};

pub(super) fn analyse(moment: Moment<'_>, call: &Call) -> Analysis {
    let Some(node) = moment.node(call.node) else {
        return Analysis::unknown(Unknown::NotRecorded);
    };
    let program = moment.frame.programs.get(&call.id);
    if program.is_some_and(|own| own.is_paused) {
        return stopped_by(node, Obstacle::PausedClient(call.id));
    }
    if moment.system() == SystemKind::Raft && call.kind != Kind::Local {
        return paper_raft::analyse(moment, call, node);
    }
    at_node(moment, call, node)
}

/// A request that an obstacle keeps from being handled at all.
fn stopped_by(node: &NodeFrame, obstacle: Obstacle) -> Analysis {
    let own = NodeReason::unless(vec![obstacle], node.node, Part::HasRequest);
    Analysis::open(Reason::Obstacle(obstacle), [own])
}

/// A request that its node has to answer, once the leader has done its part.
fn at_node(moment: Moment<'_>, call: &Call, node: &NodeFrame) -> Analysis {
    if let Some(absent) = absence(node) {
        return match call.kind {
            _ if moment.system() == SystemKind::Redis => stopped_by(node, absent),
            Kind::Local | Kind::Other => stopped_by(node, absent),
            _ => contact::leader_of(moment, node)
                .map_or_else(|found| *found, |_| stopped_by(node, absent)),
        };
    }
    if moment.system() == SystemKind::Redis {
        return Analysis::unknown(Unknown::NotRecorded);
    }
    if let Some(own) = call.entry(moment) {
        return with_entry(moment, node, own);
    }
    if let Some(lost) = call
        .lost_forward(moment)
        .filter(|_| moment.system() == SystemKind::Etcd)
    {
        return Analysis::new(Status::Obstructed, Reason::ForwardLost)
            .with_nodes([NodeReason::new(node.node, Part::HasRequest)])
            .caused_by(Some(lost));
    }
    if let Some(found) = dropped_for_handover(moment, call) {
        return found;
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
        Err(found) => return *found,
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

/// Finds that a forwarded write, which has no entry, has reached a leader of etcd while that was handing over.
fn dropped_for_handover(moment: Moment<'_>, call: &Call) -> Option<Analysis> {
    if moment.system() != SystemKind::Etcd || !call.is_write() {
        return None;
    }
    let (arrival, leader) = call
        .events(moment)
        .find_map(|(id, event)| match event.kind {
            EventKind::Delivered { sent, packet, .. }
                if packet.kind == MessageKind::Proposal && call.has_sent(moment, sent) =>
            {
                Some((id, packet.to))
            }
            _ => None,
        })?;
    let reason = Reason::Handover(leader, handover_at(moment, leader, arrival)?);
    let found = Analysis::new(Status::Obstructed, reason)
        .with_nodes([NodeReason::new(call.node, Part::HasRequest)]);
    Some(found.caused_by(Some(arrival)))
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
        Status::Reached if node.applied_index() >= own.index => {
            Analysis::open(Reason::ResponseUnderWay, [])
        }
        Status::Reached => contact::unapplied(moment, node, own.index),
        _ => found.of_dependent(own.index),
    };
    Analysis { entries, ..found }
}

/// A write at a member of etcd that reaches the leader, which has not appended it.
fn forwarding(moment: Moment<'_>, call: &Call, node: &NodeFrame, leader: &NodeFrame) -> Analysis {
    let is_proposal = |packet: &Packet| packet.kind == MessageKind::Proposal;
    let mut flights = moment.frame.in_flight.iter();
    let flight = flights.find(|it| is_proposal(&it.packet) && it.sent >= call.start());
    match flight.and_then(|it| moment.node(it.packet.to)) {
        Some(receiver) if let Some(paused @ Obstacle::Paused(_)) = absence(receiver) => {
            stopped_by(receiver, paused)
        }
        Some(receiver) => {
            let reason = Reason::Forwarding(receiver.node);
            contact::slowed(moment, receiver.node, node, reason, Part::HasRequest)
        }
        None if node.leader != Some(leader.node) => {
            let reason = Reason::LeaderUnknown(node.node);
            contact::slowed(moment, leader.node, node, reason, Part::NoLeader)
        }
        // A node takes up new proposals only between two writes to its disk, and a leader drops some.
        None => {
            let reason = Reason::NotAppended(leader.node);
            contact::slowed(moment, leader.node, leader, reason, Part::Leads)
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
