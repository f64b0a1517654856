//! Why a node leads.

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use crate::analysis::Analysis;
use crate::answer::{NodeReason, Outlook, Part, Status};
use crate::obstacle::{Faults, absence, of_timer};
use crate::question::Moment;
use crate::reason::{Candidacy, Reason, Unknown};
use crate::refusal::log_ahead;

/// Why a working leader leads.
pub(super) fn elected(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let victory = became(moment, leader, Role::Leader);
    let mut voters = Vec::from_iter(leader.votes.iter().copied().filter(|it| *it != leader.node));
    voters.sort();
    let reason = match moment.system() {
        SystemKind::ZooKeeper => Reason::NewestHistory,
        _ if leader.votes.is_empty() => return Analysis::unknown(Unknown::NotRecorded),
        _ => Reason::Elected {
            candidacy: candidacy(moment, leader),
            voters,
        },
    };
    let nodes = moment.nodes().map(|own| {
        if leader.votes.contains(&own.node) && own.node != leader.node {
            NodeReason::new(own.node, Part::VotedFor(leader.node))
        } else {
            beside_leader(moment, leader, own)
        }
    });
    Analysis::new(Status::Reached, reason)
        .then(aside(moment, leader, victory))
        .with_nodes(nodes)
        .caused_by(victory)
}

/// How a node stands to the working leader.
fn beside_leader(moment: Moment<'_>, leader: &NodeFrame, own: &NodeFrame) -> NodeReason {
    let vote = if own.term == leader.term {
        own.vote
    } else {
        None
    };
    let mut obstacles = Faults::of(moment).round_trip(leader.node, own.node);
    obstacles.retain(|obstacle| obstacle.stops_messages());
    let part = match vote {
        _ if own.node == leader.node => Part::Leads,
        _ if own.role() == Some(Role::Leader) => {
            return NodeReason {
                obstacles,
                ..NodeReason::new(own.node, Part::OldLeader(own.term))
            };
        }
        Some(vote) if vote == leader.node => Part::VotedFor(vote),
        Some(vote) if vote == own.node => Part::StandsItself,
        Some(vote) => Part::VotedForRival(vote),
        None if leader.configuration.learners.contains(&own.node) => Part::Learner,
        None if own.leader == Some(leader.node) => Part::Follows,
        None => Part::NoLeader,
    };
    NodeReason::unless(obstacles, own.node, part)
}

/// What else is most worth knowing about a leader.
fn aside(moment: Moment<'_>, leader: &NodeFrame, victory: Option<EventId>) -> Option<Outlook> {
    if let Some(old) = moment.leaders().find(|own| own.term < leader.term) {
        return Some(Outlook::OldLeader(old.node));
    }
    if let Some(rival) = victory.and_then(|won| beaten_rival(moment, leader, won)) {
        return Some(rival);
    }
    let faults = Faults::of(moment);
    let is_heard = moment.running().all(|own| {
        faults.on_link(leader.node, own.node).is_empty()
            && of_timer(moment, own).is_empty()
            && own.leader == Some(leader.node)
    });
    let sends_heartbeats = moment.system().has_raft_log() && moment.frame.raft_settings().sending();
    let has_others = moment.running().count() > 1;
    (victory.is_some() && is_heard && sends_heartbeats && has_others).then_some(Outlook::Heartbeats)
}

/// Why another node that has stood since the previous leader's victory did not win instead.
fn beaten_rival(moment: Moment<'_>, leader: &NodeFrame, victory: EventId) -> Option<Outlook> {
    let earlier = moment.recent().rev().skip_while(|(id, _)| *id >= victory);
    let since_previous = earlier.take_while(|(_, event)| {
        !matches!(
            event.kind,
            EventKind::Node {
                event: NodeEvent::Became {
                    role: Role::Leader,
                    ..
                },
                ..
            }
        )
    });
    let requests = Vec::from_iter(since_previous.filter_map(|(_, event)| match event.kind {
        EventKind::Delivered { packet, .. } if packet.kind == MessageKind::VoteRequest => {
            Some(packet)
        }
        _ => None,
    }));
    let end_of_log = |request: &Packet| (request.log_term.into(), request.index.into());
    let own = requests
        .iter()
        .find(|request| request.from == leader.node)?;
    let rivals = || {
        requests
            .iter()
            .filter(|request| request.from != leader.node)
    };
    let outdated = rivals().find(|rival| log_ahead(end_of_log(own), end_of_log(rival)).is_some());
    let equal = rivals().find(|rival| rival.term == own.term);
    outdated
        .map(|rival| Outlook::OutdatedRival(rival.from))
        .or(equal.map(|rival| Outlook::OutvotedRival(rival.from)))
}

/// The recent event in which a node took a role in its present term.
fn became(moment: Moment<'_>, node: &NodeFrame, wanted: Role) -> Option<EventId> {
    let mut reports = moment.reports().rev();
    let found = reports.find(|(_, reporter, report)| {
        matches!(report, NodeEvent::Became { role, term, .. }
            if *reporter == node.node && *role == wanted && *term == node.term)
    });
    found.map(|(id, ..)| id)
}

/// Why the leader stood for its term.
fn candidacy(moment: Moment<'_>, leader: &NodeFrame) -> Candidacy {
    let Some(stood) = became(moment, leader, Role::Candidate) else {
        return Candidacy::Other;
    };
    let mut has_timed_out = false;
    for cause in moment.causes(stood) {
        match &cause.kind {
            EventKind::Delivered { packet, .. } if packet.kind == MessageKind::TimeoutNow => {
                return Candidacy::HandedOver(packet.from);
            }
            EventKind::Node {
                node,
                event: NodeEvent::TimedOut(_),
            } if *node == leader.node => {
                has_timed_out = true;
                break;
            }
            _ => {}
        }
    }
    // The leader was first if no node has stood or asked for pre-votes since the previous leader was elected.
    let earlier = moment.reports().rev().skip_while(|(id, ..)| *id >= stood);
    let mut roles = earlier.filter_map(|(_, node, report)| match report {
        NodeEvent::Became { role, .. } if *role != Role::Follower => Some((node, *role)),
        _ => None,
    });
    let previous = roles.find(|(node, role)| *node != leader.node || *role == Role::Leader);
    let was_first = previous.is_none_or(|(_, role)| role == Role::Leader);
    match (has_timed_out && was_first, leader.machine.clock_ppm > 0) {
        (true, true) => Candidacy::FastClock,
        (true, false) => Candidacy::TimedOutFirst,
        (false, _) => Candidacy::Other,
    }
}

/// Why a server of Redis is the primary.
pub(super) fn of_primary(moment: Moment<'_>, primary: &NodeFrame) -> Analysis {
    let reason = if primary.term == 0 {
        Reason::FirstPrimary
    } else {
        Reason::Promoted
    };
    let nodes = moment.nodes().map(|own| {
        let part = match own.role() {
            _ if own.node == primary.node => Part::Leads,
            Some(Role::Leader) => Part::OldLeader(own.term),
            _ if own.leader == Some(primary.node) => Part::Follows,
            _ => Part::NoLeader,
        };
        NodeReason::unless(Vec::from_iter(absence(own)), own.node, part)
    });
    Analysis::new(Status::Reached, reason)
        .with_nodes(nodes)
        .caused_by(became(moment, primary, Role::Leader))
}
