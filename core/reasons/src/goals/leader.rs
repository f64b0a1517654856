//! Why this node leads, or why none does.

use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, SystemKind};

use super::{Analysis, ballot};
use crate::answer::{Claim, NodeReason, Outlook, Part, Status};
use crate::electability::{
    accepts, best_candidate, has_electable_node, is_electable, is_outdated, stays_leaderless,
};
use crate::obstacle::{Faults, Obstacle, absence, of_timer};
use crate::question::Moment;
use crate::quorum::{is_up, minority_around, no_quorum, working_leader};
use crate::reason::{Candidacy, Reason, Unknown};
use crate::redis;

/// Elections count as failing once one node has stood this often since the last victory and the user's last action.
const FAILED_CANDIDACIES: usize = 3;

pub(super) fn answer(moment: Moment<'_>) -> (Claim, Analysis) {
    let is_redis = moment.system() == SystemKind::Redis;
    match working(moment) {
        Some(primary) if is_redis => (Claim::IsPrimary(primary.node), of_primary(moment, primary)),
        Some(leader) => (Claim::Leads(leader.node), elected(moment, leader)),
        None if is_redis => (Claim::NoPrimary, missing(moment)),
        None if moment.leaders().next().is_some() => (Claim::NoWorkingLeader, missing(moment)),
        None => (Claim::NoLeader, missing(moment)),
    }
}

/// The leader that a quorum can follow, or the primary of Redis.
pub(super) fn working(moment: Moment<'_>) -> Option<&NodeFrame> {
    if moment.system() == SystemKind::Redis {
        return redis::working_primary(moment.frame);
    }
    working_leader(moment.frame).filter(|leader| is_followed(Faults::of(moment), leader))
}

/// Whether a leader runs, and gets replies from a quorum that has not moved on to a later term.
pub(super) fn is_followed(faults: Faults<'_>, leader: &NodeFrame) -> bool {
    faults.can_reply(leader.node, leader.node)
        && has_majority(&leader.configuration, |voter| {
            faults.can_reply(leader.node, voter) && may_follow(faults.moment, voter, leader)
        })
}

/// Whether a voter would accept a leader's messages if they arrived.
pub(super) fn may_follow(moment: Moment<'_>, voter: NodeId, leader: &NodeFrame) -> bool {
    moment.node(voter).is_some_and(|own| {
        own.term <= leader.term && absence(own) != Some(Obstacle::Removed(voter))
    })
}

/// The newest leader that does not work now, but would after enough repairs.
pub(super) fn stranded(moment: Moment<'_>) -> Option<&NodeFrame> {
    let repairable = moment.leaders().filter(|leader| {
        has_majority(&leader.configuration, |voter| {
            may_follow(moment, voter, leader)
        })
    });
    repairable.max_by_key(|leader| leader.term)
}

/// Whether another node will be elected in place of a leader that has no quorum.
pub(super) fn will_be_replaced(moment: Moment<'_>, leader: &NodeFrame) -> bool {
    let faults = Faults::of(moment);
    let steps_down = match moment.system() {
        SystemKind::Etcd => {
            let changed = leader.next_options.as_ref();
            moment.setup.options.check_quorum && changed.is_none_or(|own| own.check_quorum)
        }
        other => other != SystemKind::Raft,
    };
    let hears_leader = |own: &NodeFrame| {
        is_up(moment.frame, leader.node)
            && faults.is_open(leader.node, own.node)
            && own.term <= leader.term
    };
    let mut electable = moment.nodes().filter(|own| is_electable(faults, own));
    moment.frame.raft_settings().timers() && electable.any(|own| steps_down || !hears_leader(own))
}

/// Why a working leader leads.
fn elected(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let victory = became(moment, leader, Role::Leader);
    let voters = Vec::from_iter(leader.votes.iter().copied().filter(|it| *it != leader.node));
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
    let vote = own.vote.filter(|_| own.term == leader.term);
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
fn of_primary(moment: Moment<'_>, primary: &NodeFrame) -> Analysis {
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

/// Why no leader works.
pub(super) fn missing(moment: Moment<'_>) -> Analysis {
    if moment.system() == SystemKind::Redis {
        return missing_primary(moment);
    }
    if let Some(leader) = stranded(moment)
        && !will_be_replaced(moment, leader)
    {
        return without_quorum(moment, leader);
    }
    let Some(candidate) = best_candidate(moment) else {
        return Analysis::unknown(Unknown::Membership);
    };
    if !is_electable(Faults::of(moment), candidate) {
        return unelectable(moment, candidate);
    }
    if moment.system() == SystemKind::ZooKeeper {
        let nodes = around(moment, candidate);
        return Analysis::under_way(moment, Reason::SuccessorPending).with_nodes(nodes);
    }
    with_failures(moment, candidate, ballot::ongoing(moment, candidate))
}

fn missing_primary(moment: Moment<'_>) -> Analysis {
    let nodes = moment
        .nodes()
        .map(|own| NodeReason::unless(Vec::from_iter(absence(own)), own.node, Part::Running));
    if redis::can_fail_over(moment.frame) {
        return Analysis::new(Status::UnderWay, Reason::SuccessorPending).with_nodes(nodes);
    }
    Analysis::new(Status::Hindered, Reason::TooFewSentinels)
        .with_nodes(nodes)
        .with_repairs(moment, |_| false)
}

/// A leader that is paused or has no quorum, and that no other node is going to replace.
fn without_quorum(moment: Moment<'_>, leader: &NodeFrame) -> Analysis {
    let faults = Faults::of(moment);
    let reached = crate::quorum::shortfall(&leader.configuration, |voter| {
        faults.can_reply(leader.node, voter) && may_follow(moment, voter, leader)
    });
    let reason = match (absence(leader), reached) {
        (_, Some(tally)) if is_up(moment.frame, leader.node) => {
            Reason::LeaderWithoutQuorum(leader.node, tally)
        }
        (Some(paused), _) => Reason::Obstacle(paused),
        _ => return Analysis::unknown(Unknown::NotRecorded),
    };
    let nodes = around(moment, leader).map(|own| match moment.node(own.node) {
        Some(voter) if voter.term > leader.term => later_term(own, voter.term),
        _ => own,
    });
    Analysis::new(status_without_leader(moment), reason)
        .with_nodes(nodes)
        .with_repairs(moment, |left| is_followed(left, leader))
}

/// A node whose obstacles no longer matter much, because it has moved on to a later term.
pub(super) fn later_term(node: NodeReason, term: u64) -> NodeReason {
    match node.part {
        Part::Obstructed(_) => node,
        _ => NodeReason::new(node.node, Part::LaterTerm(term)),
    }
}

/// Whether it is certain that no leader will work before something is repaired.
pub(super) fn status_without_leader(moment: Moment<'_>) -> Status {
    if !has_electable_node(Faults::of(moment)) && stays_leaderless(moment) {
        Status::Blocked
    } else {
        Status::Hindered
    }
}

/// No node can be elected, and `candidate` is the one that needs the fewest repairs.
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
    let reason = if let Some(missing) = no_quorum(frame) {
        Reason::NoQuorum(missing)
    } else if !outdated.is_empty() && minority_around(frame, candidate).is_some() {
        Reason::OutdatedLogs(outdated)
    } else if let Some(obstacle) = lasting() {
        Reason::Obstacle(obstacle)
    } else {
        return Analysis::unknown(Unknown::Membership);
    };
    Analysis::new(status_without_leader(moment), reason)
        .with_nodes(nodes)
        .with_repairs(moment, has_electable_node)
}

/// The members of a node's configuration, each with what keeps it from working with that node.
fn around<'a>(moment: Moment<'a>, hub: &'a NodeFrame) -> impl Iterator<Item = NodeReason> {
    moment.nodes().filter_map(move |own| {
        let node = own.node;
        if hub.configuration.learners.contains(&node) {
            return Some(NodeReason::new(node, Part::Learner));
        }
        if !hub.configuration.is_voter(node) && node != hub.node {
            return None;
        }
        let obstacles = Faults::of(moment).round_trip(hub.node, node);
        let part = if own.role() == Some(Role::Leader) && node == hub.node {
            Part::Leads
        } else if accepts(moment.frame, node, hub) || hub.role() == Some(Role::Leader) {
            Part::Running
        } else {
            Part::LogAhead
        };
        Some(NodeReason::unless(obstacles, node, part))
    })
}

/// Adds what makes elections slow, or has made them fail again and again, to the state of the present one.
fn with_failures(moment: Moment<'_>, candidate: &NodeFrame, mut found: Analysis) -> Analysis {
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
            obstacles.extend(of_timer(moment, own));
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
        }
    }
    found.with_optional_repairs(moment, Outlook::RepairOrWait)
}

/// The node within earshot of a candidate that has stood most often, if elections keep failing.
fn most_persistent<'a>(moment: Moment<'a>, candidate: &NodeFrame) -> Option<&'a NodeFrame> {
    let mut candidacies = vec![0; moment.frame.nodes.len()];
    for (_, event) in moment.recent().rev() {
        match &event.kind {
            EventKind::Acted { action, .. } if !action.is_by_client() => break,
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
