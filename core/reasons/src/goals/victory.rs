//! Why a node leads.

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use super::election::step_down_before;
use crate::analysis::Analysis;
use crate::answer::{Aside, NodeReason, Part, Status};
use crate::obstacle::{of_timer, on_link, round_trip};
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
        .with_aside(aside(moment, leader, victory))
        .with_nodes(nodes)
        .caused_by(victory)
}

/// How a node stands to the working leader.
fn beside_leader(moment: Moment<'_>, leader: &NodeFrame, own: &NodeFrame) -> NodeReason {
    let vote = if own.term == leader.term && moment.system() != SystemKind::ZooKeeper {
        own.vote
    } else {
        None
    };
    let mut obstacles = round_trip(moment, leader.node, own.node);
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
fn aside(moment: Moment<'_>, leader: &NodeFrame, victory: Option<EventId>) -> Option<Aside> {
    if let Some(old) = moment.leaders().find(|own| own.term < leader.term) {
        return Some(Aside::OldLeader(old.node));
    }
    if let Some((_, Reason::Deposed(former, node))) =
        victory.and_then(|won| step_down_before(moment, won))
        && node != leader.node
    {
        return Some(Aside::Deposed(former, node));
    }
    if let Some(rival) = victory.and_then(|won| beaten_rival(moment, leader, won)) {
        return Some(rival);
    }
    let is_heard = moment.running().all(|own| {
        on_link(moment, leader.node, own.node).is_empty()
            && of_timer(moment, own).is_empty()
            && own.leader == Some(leader.node)
    });
    let sends_heartbeats = moment.system().has_raft_log() && moment.frame.raft_settings().sending();
    let has_others = moment.running().count() > 1;
    (victory.is_some() && is_heard && sends_heartbeats && has_others).then_some(Aside::Heartbeats)
}

/// Why a voter has refused another node that stood in the leader's term. One that was only ignored has lost for another reason.
fn beaten_rival(moment: Moment<'_>, leader: &NodeFrame, victory: EventId) -> Option<Aside> {
    let earlier = moment.recent().take_while(|(id, _)| *id < victory);
    let requests = Vec::from_iter(earlier.filter_map(|(_, event)| match event.kind {
        EventKind::Sent { packet, .. }
            if packet.kind == MessageKind::VoteRequest && u64::from(packet.term) == leader.term =>
        {
            Some(packet)
        }
        _ => None,
    }));
    let end_of_log = |request: &Packet| (request.log_term.into(), request.index.into());
    let own = requests
        .iter()
        .find(|request| request.from == leader.node)?;
    let refused = Vec::from_iter(moment.recent().filter_map(|(_, event)| match event.kind {
        EventKind::Sent { packet, .. }
            if packet.kind == MessageKind::VoteResponse
                && packet.reject
                && packet.term == own.term =>
        {
            Some(packet.to)
        }
        _ => None,
    }));
    let rivals = || {
        requests
            .iter()
            .filter(|request| request.from != leader.node && refused.contains(&request.from))
    };
    let outdated = rivals().find(|rival| log_ahead(end_of_log(own), end_of_log(rival)).is_some());
    outdated
        .map(|rival| Aside::OutdatedRival(rival.from))
        .or(rivals()
            .next()
            .map(|rival| Aside::OutvotedRival(rival.from)))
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
    let mut roles = earlier.filter_map(|(_, node, report)| match *report {
        NodeEvent::Became { role, term, .. } if role != Role::Follower => Some((node, role, term)),
        _ => None,
    });
    let previous = roles.find(|(node, role, _)| *node != leader.node || *role == Role::Leader);
    if has_timed_out
        && previous.is_some_and(|(_, role, term)| role == Role::Candidate && term < leader.term)
        && was_first_in_term(moment, leader, stood)
    {
        return Candidacy::FirstAfterFailure;
    }
    let was_first = previous.is_none_or(|(_, role, _)| role == Role::Leader);
    match (has_timed_out && was_first, leader.machine.clock_ppm > 0) {
        (true, true) => Candidacy::FastClock,
        (true, false) => Candidacy::TimedOutFirst,
        (false, _) => Candidacy::Other,
    }
}

/// Whether the term before a leader's had no winner, and no other node stood in the leader's term before the event `stood`.
fn was_first_in_term(moment: Moment<'_>, leader: &NodeFrame, stood: EventId) -> bool {
    !moment.reports().any(|(id, _, report)| match *report {
        NodeEvent::Became {
            role: Role::Leader,
            term,
            ..
        } => term + 1 == leader.term,
        NodeEvent::Became {
            role: Role::Candidate,
            term,
            ..
        } => term == leader.term && id < stood,
        _ => false,
    })
}
