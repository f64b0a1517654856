//! Which votes a candidate has, and which it can still get.

use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent, Packet, SystemKind};

use crate::analysis::unstarted;
use crate::answer::{Mark, NodeReason, Part};
use crate::electability::accepts;
use crate::obstacle::{absence, held_between, round_trip};
use crate::question::Moment;
use crate::quorum::{is_open, shortfall, working_leader};
use crate::reason::{Reason, Unknown};
use crate::split_vote::split_vote;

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

/// A candidate, and what each of its voters has done.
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
            voters: voters.chain(unstarted(moment, candidate)).collect(),
        }
    }

    /// Whether a majority has voted for the candidate, or is still free to.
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

    /// What has cost the candidate the votes of a majority.
    pub(super) fn defeat(&self, moment: Moment<'_>) -> Reason {
        let candidate = self.candidate;
        let having = |wanted: fn(Part) -> bool| {
            let voters = self.voters.iter().filter(|own| wanted(own.part));
            Vec::from_iter(voters.map(|own| own.node))
        };
        let is_poll = candidate.role() == Some(Role::PreCandidate);
        let winner = moment
            .nodes()
            .find_map(|own| own.leader.filter(|_| own.term == candidate.term));
        if let Some(leader) = winner.filter(|_| !is_poll) {
            return Reason::TermWon(leader, candidate.term);
        }
        let ahead = having(|part| part == Part::LogAhead);
        let trusting = having(|part| part == Part::Ignored);
        let hearing = having(|part| matches!(part, Part::TrustsLeader(_)));
        let has_check_quorum = moment.system() == SystemKind::Etcd;
        let taken = having(|part| matches!(part, Part::VotedForRival(_) | Part::StandsItself));
        let spent = spent_on_absentee(moment, moment.running(), candidate.term);
        let split = split_vote(moment.frame, candidate.term)
            .map(|rivals| Reason::SplitVote(candidate.term, rivals));
        let by_rivals = if is_poll { None } else { spent.or(split) };
        // The reason is whatever costs the candidate the most votes.
        let lost = having(|part| part == Part::MessageLost);
        let causes = [
            (lost.len(), Some(Reason::VotesLost(candidate.node, lost))),
            (taken.len(), by_rivals),
            (
                hearing.len(),
                Some(Reason::LeaderStillHeard(candidate.node, hearing)),
            ),
            (
                trusting.len(),
                has_check_quorum.then_some(Reason::LeaderStillTrusted(candidate.node, trusting)),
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
            _ => self.progress(),
        }
    }
}

/// What a voter has done about a candidate's request.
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
    let held = held_between(moment, candidate.node, node, |packet| {
        is_about_votes(packet) && !packet.reject && u64::from(packet.term) >= candidate.term
    });
    if !held.is_empty() {
        return NodeReason::unless(held, node, Part::VoteUnderWay);
    }
    if moment.frame.votes(candidate.node).under_way.contains(&node) {
        return NodeReason::new(node, Part::VoteUnderWay);
    }
    let mut obstacles = round_trip(moment, candidate.node, node);
    obstacles.retain(|obstacle| obstacle.is_lasting());
    let term = candidate.term + u64::from(is_poll);
    let setback = setback(moment, candidate, voter);
    let part = match voter.vote {
        _ if voter.term > term => Part::LaterTerm(voter.term),
        Some(vote)
            if voter.term == term
                && vote == candidate.node
                && setback == Some(Part::MessageLost) =>
        {
            Part::MessageLost
        }
        Some(vote) if voter.term == term && vote == candidate.node => Part::VoteUnderWay,
        Some(vote) if voter.term == term && vote == node => Part::StandsItself,
        Some(vote) if voter.term == term => Part::VotedForRival(vote),
        _ if setback == Some(Part::Ignored) => Part::Ignored,
        _ if !accepts(moment.frame, node, candidate) => {
            // A voter looks at its leader before it compares the logs.
            let heard = if setback.is_none() {
                heard_leader(moment, voter)
            } else {
                None
            };
            heard.map_or(Part::LogAhead, Part::TrustsLeader)
        }
        _ => setback.unwrap_or(Part::NotAskedYet),
    };
    NodeReason::unless(obstacles, node, part)
}

/// The leader whose heartbeats keep reaching a voter of etcd, which therefore ignores requests for its vote (CheckQuorum).
fn heard_leader(moment: Moment<'_>, voter: &NodeFrame) -> Option<NodeId> {
    let options = voter
        .next_options
        .as_deref()
        .unwrap_or(&moment.setup.options);
    let leader = working_leader(moment.frame)?.node;
    let is_heard = voter.leader == Some(leader) && is_open(moment.frame, leader, voter.node);
    (moment.system() == SystemKind::Etcd && options.check_quorum && is_heard).then_some(leader)
}

/// What has become of a candidate's latest request to a voter, if it or the reply was lost, or the voter has refused or ignored it.
fn setback(moment: Moment<'_>, candidate: &NodeFrame, voter: &NodeFrame) -> Option<Part> {
    let is_between = |packet: &Packet| {
        let ends = (packet.from, packet.to);
        let expected = if packet.kind.is_vote() {
            (voter.node, candidate.node)
        } else {
            (candidate.node, voter.node)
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
    let (id, event) = latest?;
    let packet = event.message()?.packet;
    match event.kind {
        _ if packet.reject => Some(Part::Refused),
        EventKind::Lost { .. } => Some(Part::MessageLost),
        EventKind::Delivered { .. }
            if !packet.kind.is_vote() && was_ignored_for_leader(moment, voter, id) =>
        {
            Some(Part::Ignored)
        }
        _ => None,
    }
}

fn is_about_votes(packet: &Packet) -> bool {
    packet.kind.is_vote()
        || matches!(
            packet.kind,
            MessageKind::VoteRequest | MessageKind::PreVoteRequest
        )
}

/// Whether a voter has not replied to the request that arrived in an event, and knew a leader at that time.
pub(super) fn was_ignored_for_leader(
    moment: Moment<'_>,
    voter: &NodeFrame,
    arrival: EventId,
) -> bool {
    let leader_after = |event: &Event| match event.kind {
        EventKind::Node {
            event: NodeEvent::Became { leader, .. },
            ..
        } => Some(leader),
        EventKind::Node {
            event: NodeEvent::Started { .. },
            ..
        } => Some(None),
        _ => None,
    };
    let earlier = moment.recent().rev().skip_while(|(id, _)| *id >= arrival);
    let mut own = earlier.filter(|(_, event)| event.node() == voter.node);
    // A leader that the recent events do not mention has been known all along.
    moment
        .replies_to(arrival)
        .all(|reply| !reply.kind.is_vote())
        && own
            .find_map(|(_, event)| leader_after(event))
            .is_none_or(|leader| leader.is_some())
}
