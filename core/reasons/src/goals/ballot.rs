//! Which votes a candidate has, and which it can still get.

use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use crate::answer::{Mark, NodeReason, Part};
use crate::electability::accepts;
use crate::obstacle::{Faults, absence, held_between};
use crate::question::Moment;
use crate::quorum::shortfall;
use crate::reason::{Reason, Unknown};

/// Finds that some of these voters have given their votes in a term to a candidate that is down or paused.
pub(super) fn spent_on_absentee<'a>(
    moment: Moment<'a>,
    voters: impl Iterator<Item = &'a NodeFrame>,
    term: u64,
) -> Option<Reason> {
    let votes = voters.filter(|own| own.term == term);
    let spent = Vec::from_iter(votes.filter_map(|own| {
        let candidate = moment.node(own.vote?)?;
        Some((own.node, absence(candidate)?))
    }));
    let (_, first) = *spent.first()?;
    let alike = spent.iter().filter(|(_, absent)| *absent == first);
    Some(Reason::SpentVotes {
        term,
        voters: alike.map(|(voter, _)| *voter).collect(),
        absence: first,
    })
}

/// A candidate, and what each of its voters has done or will do.
pub(super) struct Ballot<'a> {
    pub(super) candidate: &'a NodeFrame,
    pub(super) voters: Vec<NodeReason>,
}

impl<'a> Ballot<'a> {
    pub(super) fn of(moment: Moment<'a>, candidate: &'a NodeFrame) -> Self {
        let voters = moment.nodes().filter_map(|own| {
            if candidate.configuration.learners.contains(&own.node) {
                return Some(NodeReason::new(own.node, Part::Learner));
            }
            let is_voter = candidate.configuration.is_voter(own.node);
            is_voter.then(|| vote_of(moment, candidate, own))
        });
        Self {
            candidate,
            voters: voters.collect(),
        }
    }

    pub(super) fn can_win(&self) -> bool {
        has_majority(&self.candidate.configuration, |voter| {
            let mut voters = self.voters.iter();
            voters.any(|own| own.node == voter && matches!(own.mark(), Mark::For | Mark::Pending))
        })
    }

    /// How many votes the candidate has so far.
    pub(super) fn progress(&self) -> Reason {
        let candidate = self.candidate;
        let has_voted = |voter| candidate.votes.contains(&voter);
        match shortfall(&candidate.configuration, has_voted) {
            Some(_) if !candidate.configuration.outgoing.is_empty() => {
                Reason::JointVotes(candidate.node)
            }
            Some(votes) if candidate.role() == Some(Role::PreCandidate) => {
                Reason::TooFewPreVotes(candidate.node, votes)
            }
            Some(votes) => Reason::TooFewVotes(candidate.node, votes),
            None => Reason::Unknown(Unknown::NotRecorded),
        }
    }

    /// Why the candidate cannot win, given that no other can either.
    pub(super) fn defeat(&self, moment: Moment<'_>) -> Reason {
        let candidate = self.candidate;
        let having = |wanted: fn(Part) -> bool| {
            let voters = self.voters.iter().filter(|own| wanted(own.part));
            Vec::from_iter(voters.map(|own| own.node))
        };
        let is_poll = candidate.role() == Some(Role::PreCandidate);
        let rivals = moment.running().filter(|own| {
            own.term == candidate.term
                && own.vote == Some(own.node)
                && Faults::of(moment).can_reply(candidate.node, own.node)
        });
        let rivals = Vec::from_iter(rivals.map(|own| own.node));
        let ahead = having(|part| part == Part::LogAhead);
        let trusting = having(|part| matches!(part, Part::TrustsLeader(_)));
        let taken = having(|part| matches!(part, Part::VotedForRival(_) | Part::StandsItself));
        let spent = spent_on_absentee(moment, moment.running(), candidate.term);
        let split = (rivals.len() > 1).then_some(Reason::SplitVote(candidate.term, rivals));
        let by_rivals = if is_poll { None } else { spent.or(split) };
        // The reason is whatever costs the candidate the most votes.
        let lost = having(|part| part == Part::MessageLost);
        let causes = [
            (lost.len(), Some(Reason::VotesLost(candidate.node, lost))),
            (taken.len(), by_rivals),
            (
                trusting.len(),
                Some(Reason::LeaderStillTrusted(candidate.node, trusting)),
            ),
            (
                ahead.len(),
                Some(Reason::OutdatedCandidate(candidate.node, ahead)),
            ),
        ];
        let found = causes
            .into_iter()
            .filter(|(votes, reason)| *votes > 0 && reason.is_some());
        match found.max_by_key(|(votes, _)| *votes) {
            Some((_, Some(reason))) => reason,
            _ if is_poll => self.progress(),
            _ => Reason::Unwinnable(candidate.node, candidate.term),
        }
    }
}

/// What a voter has done about a candidate's request, or what it will do.
fn vote_of(moment: Moment<'_>, candidate: &NodeFrame, voter: &NodeFrame) -> NodeReason {
    let node = voter.node;
    let is_poll = candidate.role() == Some(Role::PreCandidate);
    if candidate.votes.contains(&node) {
        let part = match (is_poll, node == candidate.node) {
            (true, _) => Part::GrantedPreVote,
            (false, true) => Part::VotedForItself,
            (false, false) => Part::VotedFor(candidate.node),
        };
        return NodeReason::new(node, part);
    }
    let faults = Faults::of(moment);
    let held = held_between(moment, candidate.node, node, |packet| {
        is_about_votes(packet) && !packet.reject && u64::from(packet.term) >= candidate.term
    });
    if !held.is_empty() {
        return NodeReason::unless(held, node, Part::VoteUnderWay);
    }
    if moment.frame.votes(candidate.node).under_way.contains(&node) {
        return NodeReason::new(node, Part::VoteUnderWay);
    }
    let mut obstacles = faults.round_trip(candidate.node, node);
    obstacles.retain(|obstacle| obstacle.is_lasting());
    let term = candidate.term + u64::from(is_poll);
    let is_lost = || has_lost_message(moment, candidate, node);
    let part = match voter.vote {
        _ if voter.term > term => Part::LaterTerm(voter.term),
        Some(vote) if voter.term == term && vote == candidate.node && is_lost() => {
            Part::MessageLost
        }
        Some(vote) if voter.term == term && vote == candidate.node => Part::VoteUnderWay,
        Some(vote) if voter.term == term && vote == node => Part::StandsItself,
        Some(vote) if voter.term == term => Part::VotedForRival(vote),
        _ if !accepts(moment.frame, node, candidate) => Part::LogAhead,
        _ if let Some(leader) = trusted_leader(moment, voter) => Part::TrustsLeader(leader),
        _ if is_lost() => Part::MessageLost,
        _ => Part::NotAskedYet,
    };
    NodeReason::unless(obstacles, node, part)
}

/// Whether a candidate's latest request to a voter, or the reply, has been lost.
fn has_lost_message(moment: Moment<'_>, candidate: &NodeFrame, voter: NodeId) -> bool {
    let is_between = |packet: &Packet| {
        let ends = (packet.from, packet.to);
        let expected = if packet.kind.is_vote() {
            (voter, candidate.node)
        } else {
            (candidate.node, voter)
        };
        is_about_votes(packet) && ends == expected
    };
    let latest = moment.recent().rev().find(|(_, event)| match &event.kind {
        EventKind::Node {
            node,
            event: NodeEvent::Became { .. },
        } => *node == candidate.node,
        _ => event
            .message()
            .is_some_and(|message| is_between(&message.packet)),
    });
    latest.is_some_and(|(_, event)| matches!(event.kind, EventKind::Lost { .. }))
}

fn is_about_votes(packet: &Packet) -> bool {
    packet.kind.is_vote()
        || matches!(
            packet.kind,
            MessageKind::VoteRequest | MessageKind::PreVoteRequest
        )
}

/// The leader for whose sake a member of etcd has ignored a candidate with CheckQuorum, because it had recently heard from it.
fn trusted_leader(moment: Moment<'_>, voter: &NodeFrame) -> Option<NodeId> {
    let is_awaited = moment
        .frame
        .in_flight
        .iter()
        .any(|flight| flight.packet.to == voter.node && is_about_votes(&flight.packet));
    if moment.system() != SystemKind::Etcd || !moment.setup.options.check_quorum || is_awaited {
        return None;
    }
    let mut arrivals = moment
        .recent()
        .rev()
        .filter_map(|(id, event)| match event.kind {
            EventKind::Delivered { packet, .. } if packet.to == voter.node => Some((id, packet)),
            _ => None,
        });
    let (arrival, request) = arrivals.next()?;
    let was_ignored = is_about_votes(&request) && moment.replies_to(arrival).next().is_none();
    if was_ignored { voter.leader } else { None }
}
