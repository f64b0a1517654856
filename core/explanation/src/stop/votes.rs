//! The highlights of an election: what the caption says when a node stands, votes, counts a vote or follows a new leader.
//!
//! [`Change::election`] collects them. Each of the other methods looks for one of them in the events of a stop, and returns
//! `None` if it has not happened.

use glassraft_base::Role;
use glassraft_reasons::split_vote;
use glassraft_run::{NodeFrame, Trace};
use glassraft_world::{EventId, MessageKind, Packet, Ruling};

use super::change::{Change, narrated};
use super::highlight::Highlight;
use super::instant::produced;
use crate::fact::Fact;
use crate::narration::{Caption, Tally};
use crate::quorum::{minority_around, reaches};

impl Change<'_> {
    /// What has become of the node's role, its term and its vote.
    pub(super) fn election(&self) -> Vec<Highlight> {
        let role = self.received_vote().or_else(|| self.role_change());
        let answer = self.answer_to_candidate().or_else(|| self.sent_vote());
        // A vote names its term.
        let is_term_named = role.is_some() || matches!(answer, Some(Highlight::Narrated(..)));
        let term = if is_term_named {
            None
        } else {
            self.new_term_or_leader()
        };
        [
            role,
            self.leadership_transfer(),
            term,
            answer,
            self.wasted_vote(),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// The node starts an election, wins it, or steps down.
    fn role_change(&self) -> Option<Highlight> {
        let last = narrated!(
            self,
            Caption::Elected { .. }
                | Caption::StartedElection { .. }
                | Caption::StartedPreVote { .. }
                | Caption::SteppedDown { .. }
        );
        let stands_again =
            self.was.role() == Some(Role::Candidate) && self.is.term == self.was.term + 1;
        match last? {
            Highlight::Narrated(
                Caption::StartedElection {
                    timed_out: true, ..
                },
                _,
            ) if stands_again => Some(Highlight::StoodAgain),
            _ if self
                .step
                .is_some_and(|step| step.rulings.contains(&Ruling::Resigned)) =>
            {
                Some(Highlight::Decision)
            }
            // A candidate gives way to the winner of its term, or has been refused too often.
            Highlight::Narrated(Caption::SteppedDown { led: false, .. }, _)
                if self.is.term == self.was.term && self.step.is_some() =>
            {
                Some(
                    self.is
                        .leader
                        .map_or(Highlight::Decision, Highlight::Follows),
                )
            }
            other if self.is.term == self.was.term => {
                narrated!(self, Caption::LostQuorum { .. }).or(Some(other))
            }
            other => Some(other),
        }
    }

    /// The node grants, refuses or ignores a candidate's request for its vote.
    fn answer_to_candidate(&self) -> Option<Highlight> {
        narrated!(self, Caption::Voted { .. }).or_else(|| {
            let (id, request) = self.arrival()?;
            if !matches!(
                request.kind,
                MessageKind::VoteRequest | MessageKind::PreVoteRequest
            ) {
                return None;
            }
            let is_ignored = request.kind == MessageKind::VoteRequest
                && u64::from(request.term) > self.is.term
                && answer_to(self.trace, id, &request).is_none();
            let known = &self.is.configuration;
            let is_removed = self.is.has_consul()
                && !known.is_voter(request.from)
                && !known.learners.contains(&request.from);
            match self.is.leader {
                Some(leader) if is_ignored && !is_removed => Some(Highlight::Ignored {
                    candidate: request.from,
                    leader,
                }),
                _ => self.decision(),
            }
        })
    }

    /// The node sends a vote that it has granted.
    fn sent_vote(&self) -> Option<Highlight> {
        let vote = self.granted_vote()?;
        (!matches!(self.facts[0], Fact::Acted(_))).then_some(Highlight::SentVote(vote.to))
    }

    /// The first message of the stop that grants a vote.
    pub(super) fn granted_vote(&self) -> Option<Packet> {
        self.sent().find(|packet| {
            packet.kind == MessageKind::VoteResponse && packet.label == 0 && !packet.reject
        })
    }

    /// A vote arrives at a candidate, which counts it, or at a leader, which no longer needs it.
    fn received_vote(&self) -> Option<Highlight> {
        let (_, packet) = self.arrival()?;
        let configuration = &self.is.configuration;
        if packet.kind != MessageKind::VoteResponse
            || packet.reject
            || u64::from(packet.term) != self.is.term
        {
            return None;
        }
        let votes = Tally::of(&configuration.voters, |voter| {
            self.is.votes.contains(&voter)
        });
        let is_late = self.was.role() == Some(Role::Leader) && self.leads();
        let is_counted = self.is.votes.len() > self.was.votes.len()
            && configuration.outgoing.is_empty()
            && self.was.configuration == *configuration
            && self.leads() == (votes.count >= votes.majority());
        (is_late || is_counted).then_some(Highlight::Vote {
            from: packet.from,
            votes: is_counted.then_some(votes),
        })
    }

    /// A follower learns who leads, or a node becomes a follower or enters a later term without knowing that.
    fn new_term_or_leader(&self) -> Option<Highlight> {
        let was = self.was;
        let is = self.is;
        if was.role().is_none() || is.role() != Some(Role::Follower) {
            return None;
        }
        let has_new_term_or_role = (was.term, was.role()) != (is.term, is.role());
        match is.leader {
            Some(leader) => {
                (has_new_term_or_role || was.leader.is_none()).then_some(Highlight::Follows(leader))
            }
            None => has_new_term_or_role.then_some(Highlight::NewTerm),
        }
    }

    /// Why the vote that the node has just cast, perhaps for itself, may not lead to a winner.
    fn wasted_vote(&self) -> Option<Highlight> {
        self.reports().find(|(_, report)| {
            matches!(report, Fact::Voted { .. } | Fact::VotedForItself { .. })
        })?;
        let is = self.is;
        let configuration = &is.configuration;
        if is.role() == Some(Role::Candidate)
            && configuration.outgoing.is_empty()
            && let Some(reached) = minority_around(self.after, is)
        {
            return Some(Highlight::CannotWin(reached));
        }
        let winner = self
            .after
            .leader()
            .filter(|leader| leader.term >= is.term && leader.configuration == *configuration);
        if is.role() == Some(Role::Candidate)
            && let Some(leader) = winner
        {
            return Some(Highlight::TooLate(leader.node, leader.term));
        }
        match split_vote(self.after, is.term) {
            Some(ballots) if split_vote(self.before, is.term).is_none() => {
                Some(Highlight::SplitVote(ballots))
            }
            _ => self.only_rival(),
        }
    }

    /// The other candidate of the node's term, if the node is a candidate and reaches exactly one.
    fn only_rival(&self) -> Option<Highlight> {
        let stands =
            |node: &NodeFrame| node.role() == Some(Role::Candidate) && node.term == self.is.term;
        let mut others = self.after.nodes.iter().filter(|node| {
            node.node != self.is.node
                && stands(node)
                && reaches(self.after, self.is.node, node.node)
        });
        let only = others.next()?;
        if !stands(self.is) || others.next().is_some() {
            return None;
        }
        Some(Highlight::Rival(only.node))
    }

    /// The node stands because its leader has told it to take over.
    fn leadership_transfer(&self) -> Option<Highlight> {
        let (_, packet) = self.arrival()?;
        let is_transfer = packet.kind == MessageKind::TimeoutNow
            && self.is.role() == Some(Role::Candidate)
            && self.is.term > self.was.term;
        is_transfer.then_some(Highlight::HandedOver(packet.from))
    }
}

/// The reply to the request for a vote that arrives in an event; `None` if its receiver ignores it.
pub(crate) fn answer_to(trace: &Trace, id: EventId, request: &Packet) -> Option<Packet> {
    produced(trace, id).find(|reply| reply.kind.is_vote() && reply.to == request.from)
}
