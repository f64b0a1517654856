//! Why a node has voted, refused or kept silent in the latest election.

use glassraft_base::{NodeId, Role};
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, EventKind, LossReason, MessageKind, NodeEvent, Packet, SystemKind};

use super::ballot::{Ballot, was_ignored_for_leader};
use super::election;
use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::forecast::Goal;
use crate::obstacle::{Obstacle, held_between, round_trip};
use crate::question::Moment;
use crate::quorum::is_open;
use crate::reason::{Reason, Unknown};
use crate::refusal::{Refusal, log_ahead};

/// A request for a vote or a pre-vote that has reached a voter or was lost on its way there.
#[derive(Clone, Copy)]
struct Request {
    event: EventId,
    packet: Packet,
    fate: Fate,
}

#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Granted,
    /// The voter has refused, with this term in its reply.
    Refused(u64),
    Ignored,
    Lost(LossReason),
}

pub(super) fn answer(moment: Moment<'_>, voter: &NodeFrame) -> (Claim, Analysis) {
    let silent = Claim::NotVoted(voter.node);
    if matches!(moment.system(), SystemKind::Redis | SystemKind::ZooKeeper) {
        return (silent, Analysis::unknown(Unknown::NoConcept));
    }
    if matches!(voter.role(), Some(Role::Candidate | Role::PreCandidate)) {
        return (
            Claim::NotElected(voter.node),
            election::of_candidate(moment, voter).towards(Goal::Victory(voter.node)),
        );
    }
    let Some(candidate) = latest_candidate(moment, voter) else {
        return (
            silent,
            Analysis::new(Status::UnderWay, Reason::NoElectionYet),
        );
    };
    let term = candidate.term + u64::from(candidate.role() == Some(Role::PreCandidate));
    let requests = requests_to(moment, voter.node, term);
    let vote = if voter.term == term { voter.vote } else { None };
    let (claim, found) = match (vote, requests.first()) {
        (Some(chosen), _) => voted(moment, voter, chosen, &requests),
        (None, Some(request)) => asked(moment, voter, *request),
        (None, None) => (
            silent,
            not_asked(moment, voter, candidate).towards(Goal::Vote(voter.node)),
        ),
    };
    let is_standing = matches!(candidate.role(), Some(Role::Candidate | Role::PreCandidate));
    if is_standing && found.nodes.is_empty() {
        return (
            claim,
            found.with_nodes(Ballot::of(moment, candidate).voters),
        );
    }
    let part = match claim {
        _ if !found.nodes.is_empty() => return (claim, found),
        Claim::Voted { candidate: own, .. } if own == voter.node => Part::VotedForItself,
        Claim::Voted {
            candidate: other, ..
        } => Part::VotedFor(other),
        Claim::Refused { .. } => Part::Refused,
        _ => return (claim, found),
    };
    (claim, found.with_nodes([NodeReason::new(voter.node, part)]))
}

/// The candidate or winner of the latest election that concerns a voter. One that it cannot hear counts only if there is no other.
fn latest_candidate<'a>(moment: Moment<'a>, voter: &NodeFrame) -> Option<&'a NodeFrame> {
    let has_stood = moment.nodes().filter(|own| {
        // A restored cluster begins in term 1, with a vote that is only written to its disks.
        let is_restored = own.term == 1
            && moment
                .last_reset(own.node)
                .is_some_and(|(_, is_founded)| is_founded);
        own.vote == Some(own.node) && own.term >= voter.term && !is_restored
            || own.role() == Some(Role::PreCandidate)
    });
    has_stood.max_by_key(|own| {
        (
            is_open(moment.frame, own.node, voter.node) && own.node != voter.node
                || voter.vote == Some(own.node) && voter.term == own.term && voter.leader.is_none(),
            own.term + u64::from(own.role() == Some(Role::PreCandidate)),
            own.role() == Some(Role::Leader),
            own.role().is_some(),
        )
    })
}

/// The recent requests for a node's vote in a term, the latest first.
fn requests_to(moment: Moment<'_>, voter: NodeId, term: u64) -> Vec<Request> {
    let is_wanted = |packet: &Packet| {
        matches!(
            packet.kind,
            MessageKind::VoteRequest | MessageKind::PreVoteRequest
        ) && packet.to == voter
            && u64::from(packet.term) == term
    };
    let requests = moment.recent().rev().filter_map(|(event, record)| {
        let (packet, fate) = match record.kind {
            EventKind::Delivered { packet, .. } if is_wanted(&packet) => {
                let reply = moment.replies_to(event).find(|it| it.kind.is_vote());
                let fate = match reply {
                    Some(reply) if reply.reject => Fate::Refused(reply.term.into()),
                    Some(_) => Fate::Granted,
                    None => Fate::Ignored,
                };
                (packet, fate)
            }
            EventKind::Lost { packet, reason, .. } if is_wanted(&packet) => {
                (packet, Fate::Lost(reason))
            }
            _ => return None,
        };
        Some(Request {
            event,
            packet,
            fate,
        })
    });
    requests.collect()
}

/// A voter that has given its vote in the term.
fn voted(
    moment: Moment<'_>,
    voter: &NodeFrame,
    candidate: NodeId,
    requests: &[Request],
) -> (Claim, Analysis) {
    let refused = requests.iter().find(|request| {
        request.packet.kind == MessageKind::VoteRequest
            && matches!(request.fate, Fate::Refused(_))
            && request.packet.from != candidate
    });
    let reason = if candidate == voter.node {
        Reason::OwnCandidacy
    } else {
        Reason::AskedFirst(voter.term)
    };
    let cast = moment.reports().rev().find(|(_, node, report)| {
        *node == voter.node
            && matches!(**report, NodeEvent::Voted { term, candidate: chosen } if (term, chosen) == (voter.term, candidate))
    });
    let cast = cast.map(|(id, ..)| id);
    // A loaded table and a restored disk come with votes that no election has brought about.
    if cast.is_none() && (moment.sees_whole_run() || moment.frame.has_broken_assumptions()) {
        return (
            Claim::Voted {
                voter: voter.node,
                candidate,
            },
            Analysis::unknown(Unknown::NotRecorded),
        );
    }
    let refused_later = refused.filter(|request| cast.is_none_or(|id| id < request.event));
    let found = Analysis::new(Status::Reached, reason)
        .with_aside(refused_later.map(|request| Aside::AlsoRefused(request.packet.from)))
        .caused_by(cast);
    let claim = Claim::Voted {
        voter: voter.node,
        candidate,
    };
    (claim, found)
}

/// A voter without a vote in the term, to which a request was sent.
fn asked(moment: Moment<'_>, voter: &NodeFrame, request: Request) -> (Claim, Analysis) {
    let candidate = request.packet.from;
    let term = u64::from(request.packet.term);
    let mut claim = Claim::NotVoted(voter.node);
    let reason = match request.fate {
        Fate::Granted if request.packet.kind == MessageKind::PreVoteRequest => {
            let found = Analysis::new(Status::UnderWay, Reason::OnlyPreVote(candidate));
            return (claim, found.caused_by(Some(request.event)));
        }
        Fate::Refused(own) => {
            claim = Claim::Refused {
                voter: voter.node,
                candidate,
            };
            if own > term {
                Reason::LaterTerm(own)
            } else {
                refusal_of(moment, voter, request)
            }
        }
        Fate::Ignored if voter.term > term => Reason::LaterTerm(voter.term),
        Fate::Ignored if !was_ignored_for_leader(moment, voter, request.event) => {
            Reason::Unknown(Unknown::NotRecorded)
        }
        Fate::Ignored if moment.system() == SystemKind::Etcd => {
            Reason::LeaderStillTrusted(candidate, vec![voter.node])
        }
        Fate::Ignored if moment.system() == SystemKind::Raft => Reason::Disregarded(candidate),
        Fate::Lost(LossReason::ReceiverDown) => Reason::WasDown(candidate),
        Fate::Lost(_) => Reason::RequestLost(candidate),
        Fate::Granted
            if moment
                .last_reset(voter.node)
                .is_some_and(|(id, _)| id > request.event) =>
        {
            Reason::Wiped(vec![voter.node])
        }
        Fate::Granted
            if voter.term <= term && has_crashed_since(moment, voter.node, request.event) =>
        {
            Reason::VoteNotSynced
        }
        Fate::Granted | Fate::Ignored => Reason::Unknown(Unknown::NotRecorded),
    };
    (
        claim,
        Analysis::new(Status::Failed, reason).caused_by(Some(request.event)),
    )
}

fn has_crashed_since(moment: Moment<'_>, voter: NodeId, event: EventId) -> bool {
    let mut later = moment.since(event);
    later.any(|(_, it)| matches!(it.kind, EventKind::Node { node, event: NodeEvent::Crashed(_) } if node == voter))
}

/// Why a voter that had not voted in the term has refused a request of that term.
fn refusal_of(moment: Moment<'_>, voter: &NodeFrame, request: Request) -> Reason {
    let packet = request.packet;
    let own = moment.reports().filter(|(_, node, _)| *node == voter.node);
    let mut has_log_changed = false;
    let mut spent = None;
    for (id, _, report) in own {
        match *report {
            NodeEvent::Appended { .. } | NodeEvent::Restored(_) | NodeEvent::Crashed(_) => {
                has_log_changed |= id > request.event;
            }
            NodeEvent::Voted { term, candidate }
                if id < request.event && term == u64::from(packet.term) =>
            {
                spent = Some(Refusal::Voted(candidate));
            }
            NodeEvent::Became {
                term,
                leader: Some(leader),
                ..
            } if id < request.event
                && term == u64::from(packet.term)
                && !voter.has_paper_raft() =>
            {
                spent = spent.or(Some(Refusal::Follows(leader)));
            }
            _ => {}
        }
    }
    let offered = (packet.log_term.into(), packet.index.into());
    let by_log = log_ahead(moment.end_of_log(voter), offered);
    match (spent, by_log) {
        (Some(refusal), _) => Reason::Refusal(refusal),
        (None, Some(refusal)) if !has_log_changed => Reason::Refusal(refusal),
        // Consul also refuses for reasons that no event reports.
        _ if has_log_changed && moment.system() != SystemKind::Consul => Reason::LogWasAhead,
        _ => Reason::Unknown(Unknown::NotRecorded),
    }
}

/// A voter that no request of the term has recently reached or missed.
fn not_asked(moment: Moment<'_>, voter: &NodeFrame, candidate: &NodeFrame) -> Analysis {
    if !candidate.configuration.is_voter(voter.node) {
        return Analysis::new(Status::Failed, Reason::NotAVoter);
    }
    let is_request = |packet: &Packet| {
        matches!(
            packet.kind,
            MessageKind::VoteRequest | MessageKind::PreVoteRequest
        ) && (packet.from, packet.to) == (candidate.node, voter.node)
    };
    let is_standing = matches!(candidate.role(), Some(Role::Candidate | Role::PreCandidate));
    if !is_standing
        && !moment
            .frame
            .in_flight
            .iter()
            .any(|it| is_request(&it.packet))
    {
        let reason = if moment.sees_whole_run() {
            Reason::NotAsked(candidate.node)
        } else {
            Reason::Unknown(Unknown::NotRecorded)
        };
        return Analysis::new(Status::Failed, reason);
    }
    let mut obstacles = round_trip(moment, candidate.node, voter.node);
    // What stops the reply does not stop the vote.
    obstacles.retain(|it: &Obstacle| {
        it.is_lasting() && it.wire().is_none_or(|(_, to)| to == voter.node)
    });
    obstacles.extend(held_between(moment, candidate.node, voter.node, is_request));
    let Some(first) = obstacles.first().copied() else {
        return Analysis::open(Reason::RequestUnderWay(candidate.node), []);
    };
    Analysis::new(Status::Obstructed, Reason::Obstacle(first)).with_nodes([NodeReason::unless(
        obstacles,
        voter.node,
        Part::NotAskedYet,
    )])
}
