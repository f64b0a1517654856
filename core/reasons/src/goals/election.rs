//! How far an election has come, and why a candidate has not won it.

use glassraft_base::{Micros, Role, TimerKind};
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind, NodeEvent, SystemKind};

use super::ballot::{Ballot, spent_on_absentee};
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::obstacle::{Obstacle, absence, round_trip};
use crate::question::Moment;
use crate::quorum::{has_quorum, minority_around, reaches};
use crate::reason::Reason;

/// Why the nodes around `electable`, which could win an election, have no leader yet.
pub(super) fn ongoing(moment: Moment<'_>, electable: &NodeFrame) -> Analysis {
    let side = || {
        moment.running().filter(|own| {
            reaches(moment.frame, electable.node, own.node) || has_quorum(moment.frame, own.node)
        })
    };
    let term = side().map(|own| own.term).max().unwrap_or(0);
    let ballots = side()
        .filter(|own| term_sought(own).is_some_and(|sought| sought >= term))
        .map(|own| Ballot::of(moment, own));
    let best = ballots.max_by_key(|ballot| (ballot.can_win(), ballot.candidate.votes.len()));
    let (reason, nodes) = match best {
        Some(ballot) if ballot.can_win() => return undecided(ballot),
        Some(ballot) => (ballot.defeat(moment), ballot.voters),
        None => (
            no_candidate(moment, side(), term),
            waiting(moment, electable),
        ),
    };
    let nodes = nodes.into_iter().map(|own| with_timer(moment, own));
    let (reason, cause) = match step_down_before(moment, EventId(moment.frame.events))
        .filter(|(event, _)| !has_stood_since(moment, *event))
    {
        // A split vote says more than the loss of the leader that led to it.
        Some((event, why)) if !matches!(reason, Reason::SplitVote(..)) => (why, Some(event)),
        _ => (reason, None),
    };
    Analysis::new(Status::UnderWay, reason)
        .with_nodes(nodes)
        .caused_by(cause)
}

/// A ballot that the candidate can still win.
fn undecided(ballot: Ballot<'_>) -> Analysis {
    let is_held = |own: &NodeReason| matches!(own.part, Part::Obstructed(Obstacle::Held { .. }));
    let status = if ballot.voters.iter().any(is_held) {
        Status::Obstructed
    } else {
        Status::UnderWay
    };
    Analysis::new(status, ballot.progress()).with_nodes(ballot.voters)
}

fn has_stood_since(moment: Moment<'_>, event: EventId) -> bool {
    let mut later = moment.since(event);
    later.any(|(_, it)| {
        matches!(
            it.kind,
            EventKind::Node {
                event: NodeEvent::Became {
                    role: Role::Candidate,
                    ..
                },
                ..
            }
        )
    })
}

/// The event in which the last leader that was elected before `limit` stepped down, and the reason for that.
pub(super) fn step_down_before(moment: Moment<'_>, limit: EventId) -> Option<(EventId, Reason)> {
    let earlier = || moment.reports().filter(|(id, ..)| *id < limit);
    let (won, leader, led_term) = earlier()
        .rev()
        .find_map(|(id, node, report)| match *report {
            NodeEvent::Became {
                role: Role::Leader,
                term,
                ..
            } => Some((id, node, term)),
            _ => None,
        })?;
    let (end, _, report) = earlier().find(|(id, node, report)| {
        *id > won
            && *node == leader
            && matches!(report, NodeEvent::Became { .. } | NodeEvent::Crashed(_))
    })?;
    if matches!(report, NodeEvent::Crashed(_)) {
        return None;
    }
    let reason = match moment.causes(end).next()?.kind {
        EventKind::Delivered { packet, .. } if u64::from(packet.term) > led_term => {
            Reason::Deposed(leader, packet.from)
        }
        EventKind::Node {
            event: NodeEvent::TimedOut(TimerKind::CheckQuorum),
            ..
        } => match moment.system() {
            SystemKind::Consul => Reason::LeaseExpired(leader),
            _ => Reason::Resigned(leader),
        },
        _ => return None,
    };
    Some((end, reason))
}

/// Why one candidate has not won, whether or not there is a leader.
pub(super) fn of_candidate(moment: Moment<'_>, candidate: &NodeFrame) -> Analysis {
    let node = candidate.node;
    let ballot = Ballot::of(moment, candidate);
    if let Some(paused) = absence(candidate) {
        return Analysis::open(
            Reason::Obstacle(paused),
            [NodeReason::unless(vec![paused], node, Part::Running)],
        );
    }
    if ballot.can_win() {
        return undecided(ballot);
    }
    let reason = match minority_around(moment.frame, candidate) {
        Some(reached) => Reason::WithoutQuorum(node, reached),
        None => ballot.defeat(moment),
    };
    Analysis::new(Status::Obstructed, reason).with_nodes(ballot.voters)
}

/// The term for which a node asks for votes or pre-votes.
fn term_sought(node: &NodeFrame) -> Option<u64> {
    match node.role()? {
        Role::Candidate => Some(node.term),
        Role::PreCandidate => Some(node.term + 1),
        Role::Follower | Role::Leader => None,
    }
}

/// Why no election is under way among these nodes, whose latest term is `term`.
fn no_candidate<'a>(
    moment: Moment<'a>,
    side: impl Iterator<Item = &'a NodeFrame>,
    term: u64,
) -> Reason {
    let undecided = side.filter(|own| own.term == term && own.leader.is_none());
    let has_winner = moment
        .frame
        .last_committed()
        .is_some_and(|(last, _)| last >= term)
        || moment
            .nodes()
            .any(|own| own.term == term && own.leader.is_some());
    match spent_on_absentee(moment, undecided, term) {
        Some(spent)
            if !has_winner
                && matches!(
                    spent,
                    Reason::SpentVotes {
                        absence: Obstacle::Down(_),
                        ..
                    }
                ) =>
        {
            spent
        }
        _ => Reason::NoTimeoutYet,
    }
}

/// The voters around a node while none of them is a candidate.
fn waiting(moment: Moment<'_>, hub: &NodeFrame) -> Vec<NodeReason> {
    let voters = moment
        .nodes()
        .filter(|own| hub.configuration.is_voter(own.node));
    Vec::from_iter(voters.map(|own| {
        let mut obstacles = round_trip(moment, hub.node, own.node);
        obstacles.retain(|obstacle| obstacle.is_lasting());
        let part = match (own.leader, own.vote) {
            (Some(leader), _) if leader != own.node => Part::TrustsLeader(leader),
            (None, Some(vote)) if vote != own.node && own.term == hub.term => {
                Part::VotedForRival(vote)
            }
            _ => Part::Running,
        };
        NodeReason::unless(obstacles, own.node, part)
    }))
}

fn time_left(moment: Moment<'_>, node: &NodeFrame) -> Option<Micros> {
    if absence(node).is_some() {
        return None;
    }
    let timer = moment.frame.timer(node)?;
    Some(timer.expires_at.saturating_sub(moment.now))
}

fn with_timer(moment: Moment<'_>, mut node: NodeReason) -> NodeReason {
    node.timeout_in_us = moment
        .node(node.node)
        .and_then(|own| time_left(moment, own));
    node
}
