//! Checks that terms never fall, and that terms and votes are saved in time and stay saved.

use super::node::{Handler, Vote, VoteDoubt};
use super::state::Judge;
use crate::entries::Term;
use crate::rule::Rule;
use crate::saved_state::VotePlace;
use crate::trace::{Reply, Request, What};
use crate::verdict::Departure;

/// Outside a handler, a save that follows within this time may belong to the same step.
const SAME_STEP_US: u64 = 100_000;

impl Judge<'_> {
    /// Whether the lab certainly has not saved this term.
    fn is_unsaved(&self, node: usize, term: Term) -> bool {
        let own = &self.nodes[node];
        self.reading.term.is_some() && !own.is_save_unreadable && own.saved_term < Some(term)
    }

    /// Whether the latest save may contain this vote, or is already of a later term. A saved vote for the leader of the term
    /// counts too, because it is harmless.
    pub(super) fn may_have_saved_vote(&self, node: usize, term: Term, candidate: usize) -> bool {
        let own = &self.nodes[node];
        let is_for = |other: usize| own.saved_vote == Some(other as i64);
        match self.reading.vote {
            _ if own.is_save_unreadable || own.saved_term > Some(term) => true,
            VotePlace::Unknown => true,
            VotePlace::Nowhere => false,
            VotePlace::At { .. } => {
                own.saved_term == Some(term)
                    && (is_for(candidate)
                        || (0..self.test.nodes)
                            .any(|other| is_for(other) && self.has_led(other, term)))
            }
        }
    }

    pub(super) fn check_saved_term(
        &mut self,
        node: usize,
        term: Term,
        did: impl FnOnce() -> String,
    ) {
        if self.is_unsaved(node, term) {
            let saved = match self.nodes[node].saved_term {
                Some(old) => format!("its last save was in term {old}"),
                None => "it had not saved anything yet".to_owned(),
            };
            self.blame(
                node,
                Rule::PersistTerm,
                Some("forget-term"),
                format!("Node {node} {}, although {saved}.", did()),
            );
        }
    }

    pub(super) fn check_terms_of_reply(&mut self, call: usize, handler: &Handler, reply: Reply) {
        let of = &self.test.calls[call];
        let node = of.to;
        let from = of.from;
        let name = of.request.name();
        let accepted = if reply.is_accepted == Some(true) {
            of.request.term()
        } else {
            None
        };
        if let Some(term) = accepted
            && let Some(before) = handler.term_before.filter(|before| before.term > term)
        {
            let text = format!(
                "Node {node} accepted node {from}'s {name} of term {term}, although it had already reached term {} in trace line {}.",
                before.term, before.line
            );
            match of.request {
                _ if self.nodes[node].before_crash == Some(before)
                    && self.nodes[node].saved_term < Some(before.term) =>
                {
                    self.blame(
                        node,
                        Rule::PersistTerm,
                        Some("forget-term"),
                        text + " It has restarted since.",
                    );
                }
                Request::Vote { .. } => {
                    self.blame(node, Rule::RejectStaleTerm, Some("vote-in-old-term"), text);
                }
                _ => self.blame(node, Rule::RejectStaleTerm, Some("accept-old-leader"), text),
            }
        }
        // An empty reply has term 0.
        if let Some(term) = accepted.max(reply.term.filter(|stated| *stated > 0)) {
            // For a granted vote, the check of votedFor has the better explanation.
            let is_explained = accepted.is_some()
                && matches!(of.request, Request::Vote { .. })
                && !handler.had_vote;
            if !is_explained {
                self.check_saved_term(node, term, || match accepted {
                    Some(own) if own == term => {
                        format!("accepted node {from}'s {name} of term {term}")
                    }
                    _ => format!("answered node {from}'s {name} in term {term}"),
                });
            }
            self.nodes[node].state(term, self.line, true);
        }
    }

    /// Checks the term in which a node stands after a restart. A RequestVote may be sent late, with an old term, but it cannot
    /// stem from before the crash.
    pub(super) fn check_term_after_restart(&mut self, node: usize, term: Term) {
        let own = &self.nodes[node];
        let Some(before) = own.before_crash else {
            return;
        };
        let is_again = own
            .votes
            .get(&term)
            .is_some_and(|vote| vote.life < own.life)
            && self.leader_of(term) == Some(node);
        if term < before.term || is_again {
            let text = format!(
                "After a restart, node {node} stood for election in term {term}, although it had already reached term {} in trace line {}.",
                before.term, before.line
            );
            self.blame(node, Rule::PersistTerm, Some("forget-term"), text);
        }
    }

    pub(super) fn save_term_and_vote(&mut self, node: usize, number: usize) {
        let save = &self.test.saves[number];
        let reading = self.reading;
        let Some(place) = reading.term else {
            return;
        };
        self.settle_old_vote_doubt(node);
        let own = &mut self.nodes[node];
        let old = std::mem::replace(&mut own.saved_term, save.number(place));
        own.saved_vote = match reading.vote {
            VotePlace::At {
                place: of_vote,
                offset,
            } => save.number(of_vote).map(|vote| vote - offset),
            _ => None,
        };
        own.is_save_unreadable = own.saved_term.is_none();
        let Some(term) = own.saved_term else {
            own.vote_doubt = None;
            return;
        };
        own.state(term, self.line, true);
        let is_restart = own.life > 0 && !own.has_saved_in_this_life;
        if let Some(higher) = old.filter(|before| *before > term) {
            if is_restart {
                let text = format!(
                    "After a restart, node {node} saved term {term}, although it had saved term {higher} before its crash."
                );
                self.blame(node, Rule::PersistTerm, Some("forget-term"), text);
            } else {
                let text = format!(
                    "Node {node} went back from term {higher} to term {term}{}.",
                    self.source_of_term(node, term)
                );
                self.blame(node, Rule::TermNeverFalls, Some("lower-term"), text);
            }
        }
        self.doubt_vote(node, term, true);
    }

    /// Names the node's latest message if that had this term.
    fn source_of_term(&self, node: usize, term: Term) -> String {
        let events = &self.test.events;
        let earlier = &events[..events.partition_point(|event| event.line < self.line)];
        let latest = earlier
            .iter()
            .rev()
            .filter(|event| event.node == node)
            .find_map(|event| match event.what {
                What::Receive { call } => Some((call?, event.line, false)),
                What::Return {
                    call,
                    has_reply: true,
                } => Some((call?, event.line, true)),
                _ => None,
            });
        let Some((call, line, is_reply)) = latest else {
            return String::new();
        };
        let of = &self.test.calls[call];
        let replied = || {
            earlier.iter().rev().find_map(|event| match event.what {
                What::Reply {
                    call: answered,
                    reply,
                } if answered == Some(call) => reply.term,
                _ => None,
            })
        };
        if is_reply && replied() == Some(term) {
            format!(
                ", after a late reply with that term had arrived from node {} in trace line {line}",
                of.to
            )
        } else if !is_reply && of.request.term() == Some(term) {
            format!(
                ", after it had received node {}'s {} of that term in trace line {line}",
                of.from,
                of.request.name()
            )
        } else {
            String::new()
        }
    }

    /// Raises or ends the doubt whether the node's latest save has its vote of a term.
    pub(super) fn doubt_vote(&mut self, node: usize, term: Term, is_save: bool) {
        let vote = self.nodes[node].votes.get(&term).copied();
        let is_missing = vote.is_some_and(|of| !self.may_have_saved_vote(node, term, of.candidate));
        let own = &mut self.nodes[node];
        own.votes
            .entry(term)
            .and_modify(|of| of.is_unsaved &= is_missing);
        // A vote that was never saved cannot be dropped.
        let is_news = is_missing && vote.is_some_and(|of| !of.is_unsaved);
        let pending = own
            .vote_doubt
            .filter(|doubt| doubt.term > term || (doubt.term == term && is_missing));
        let new = VoteDoubt {
            line: self.line,
            at_us: self.at_us,
            term,
            was_dropped: is_save,
            is_first_save: own.life > 0 && !own.has_saved_in_this_life,
        };
        own.vote_doubt = pending.or(is_news.then_some(new));
    }

    /// Confirms the doubt about a saved vote if the handler that has ended began after the doubt arose, because the node has
    /// then released its lock without correcting the save.
    pub(super) fn settle_vote_doubt(&mut self, node: usize, ended: &Handler) {
        if self.nodes[node]
            .vote_doubt
            .is_some_and(|doubt| doubt.line < ended.line)
        {
            self.confirm_vote_doubt(node);
        }
    }

    pub(super) fn settle_old_vote_doubt(&mut self, node: usize) {
        let own = &self.nodes[node];
        let is_old = |doubt: VoteDoubt| {
            doubt.was_dropped
                && !own.is_busy_since(doubt.line)
                && self.at_us.saturating_sub(doubt.at_us) > SAME_STEP_US
        };
        if own.vote_doubt.is_some_and(is_old) {
            self.confirm_vote_doubt(node);
        }
    }

    pub(super) fn confirm_vote_doubt(&mut self, node: usize) {
        let own = &mut self.nodes[node];
        let Some((doubt, vote)) = own
            .vote_doubt
            .take()
            .and_then(|doubt| Some((doubt, *own.votes.get(&doubt.term)?)))
        else {
            return;
        };
        let term = doubt.term;
        let whom = if vote.candidate == node {
            "itself".to_owned()
        } else {
            format!("node {}", vote.candidate)
        };
        if !doubt.was_dropped {
            own.votes.insert(
                term,
                Vote {
                    is_unsaved: true,
                    ..vote
                },
            );
            let has_place = self.reading.vote != VotePlace::Nowhere;
            let change = if has_place && own.saved_term == Some(term) {
                "skip-own-voted-for"
            } else {
                "forget-vote"
            };
            let text = format!(
                "Node {node} stood for election in term {term}, but had still not saved its vote for itself in trace line {}.",
                self.line
            );
            self.blame_at(doubt.line, node, (Rule::PersistVote, Some(change)), text);
            return;
        }
        // Later saves only repeat the loss.
        let is_known =
            |of: &Departure| of.node == node && of.rule == Rule::PersistVote && of.line > vote.line;
        if self.verdict.departures.iter().any(is_known) {
            return;
        }
        let is_restart = doubt.is_first_save && vote.life < own.life;
        let other = own
            .saved_vote
            .filter(|saved| (0..self.test.nodes as i64).contains(saved));
        let text = format!(
            "Node {node} voted for {whom} in term {term} (trace line {}), but then {}saved the same term {}.",
            vote.line,
            if is_restart { "restarted and " } else { "" },
            other.map_or("without that vote".to_owned(), |saved| format!(
                "with a vote for node {saved}"
            ))
        );
        let kind = match vote.candidate {
            _ if is_restart || self.reading.vote == VotePlace::Nowhere => {
                (Rule::PersistVote, Some("forget-vote"))
            }
            _ if other.is_some() => (Rule::OneVote, Some("vote-twice")),
            _ if self.leader_of(term) == Some(node) => {
                (Rule::OneVote, Some("clear-vote-as-leader"))
            }
            candidate if candidate == node => (Rule::OneVote, Some("clear-vote-as-candidate")),
            _ => (Rule::OneVote, Some("clear-vote-on-heartbeat")),
        };
        self.blame_at(doubt.line, node, kind, text);
    }
}
