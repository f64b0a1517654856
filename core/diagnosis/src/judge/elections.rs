//! Checks candidacies, votes and the majorities of leaders.

use std::collections::BTreeSet;

use super::node::{Handler, Vote};
use super::state::{Answer, Judge, nodes_text};
use crate::entries::{EntryId, Term};
use crate::rule::Rule;
use crate::saved_state::VotePlace;
use crate::trace::{Reply, Request};
use crate::verdict::Property;

/// The rule change in which a voter replies before it saves.
const UNSAVED_VOTE: &str = "vote-unsynced";

impl Judge<'_> {
    /// Drops the findings about unsaved votes if the lab fails to set votedFor at all. Such a vote is missing from the saves even
    /// if persistence is correct, so these findings would mislead.
    pub(super) fn excuse_saves_of_unset_votes(&mut self) {
        if self.leaves_vote_unset {
            self.verdict
                .departures
                .retain(|of| of.change != Some(UNSAVED_VOTE));
        }
    }

    /// The log that a RequestVote describes, with the paper's indexes.
    fn described(&self, last: Option<EntryId>) -> Option<EntryId> {
        if !self.scope.logs || !self.scope.votes {
            return None;
        }
        let stated = last?;
        let habits = &self.test.habits;
        let is_empty = stated.index == habits.empty_log_index && stated.term < habits.first_term;
        let index = if is_empty {
            0
        } else {
            stated.index - self.reading.last_index_offset?
        };
        Some(EntryId { index, ..stated })
    }

    pub(super) fn may_have_won(&self, node: usize, term: Term) -> bool {
        self.has_led(node, term) || self.voters(node, term).len() >= self.majority()
    }

    pub(super) fn stand(&mut self, node: usize, term: Term, last: Option<EntryId>) {
        self.nodes[node].stood_in.insert(term);
        if !self.scope.votes {
            return;
        }
        self.check_term_after_restart(node, term);
        if let Some(log) = self.described(last) {
            let known = self.reign(term).logs.entry(node).or_insert(log);
            *known = log.max(*known);
            if log.index > 0 && (!self.can_have(node, log) || self.is_premature(node, term, log)) {
                let text = format!(
                    "Node {node} told the voters of term {term} that its log ends with {log}, but it has never received or created that entry."
                );
                let change = (log.term < self.test.habits.first_term)
                    .then_some("forget-last-included-term")
                    .or((log.term == term).then_some("claim-current-term"));
                self.blame(node, Rule::DescribeOwnLog, change, text);
            }
        }
        let own = &mut self.nodes[node];
        if own.stated.is_none_or(|stated| stated.term <= term) && !own.votes.contains_key(&term) {
            own.active_in = Some(term);
        }
        own.state(term, self.line, false);
        if self.vote(node, term, node) {
            self.doubt_vote(node, term, false);
        }
    }

    /// Whether a candidate's last entry has the term of its own election, although it cannot have won that election yet and
    /// has heard from no leader of that term or a later one.
    fn is_premature(&self, node: usize, term: Term, log: EntryId) -> bool {
        let own = &self.nodes[node];
        let has_heard =
            own.is_obscure || own.latest_request.is_some_and(|(latest, _)| latest >= term);
        log.term == term && !self.may_have_won(node, term) && !has_heard
    }

    /// Records a vote, and returns whether it is the node's first in this term.
    fn vote(&mut self, node: usize, term: Term, candidate: usize) -> bool {
        let own = &mut self.nodes[node];
        if own.last_vote.is_none_or(|(latest, _)| latest <= term) {
            own.last_vote = Some((term, candidate));
        }
        let Some(first) = own.votes.get(&term).copied() else {
            own.votes.insert(
                term,
                Vote {
                    candidate,
                    line: self.line,
                    life: own.life,
                    is_unsaved: false,
                },
            );
            return true;
        };
        if first.candidate != candidate {
            let name = |other: usize| {
                if other == node {
                    "itself".to_owned()
                } else {
                    format!("node {other}")
                }
            };
            let text = format!(
                "Node {node} voted for {} in term {term}, although it had already voted for {} in that term (trace line {}).",
                name(candidate),
                name(first.candidate),
                first.line
            );
            match candidate {
                _ if first.life < own.life => self.blame(
                    node,
                    Rule::PersistVote,
                    Some("forget-vote"),
                    text + " It has restarted since.",
                ),
                _ if candidate == node => {
                    self.blame(node, Rule::OneVote, Some("stand-in-same-term"), text);
                }
                _ if first.candidate == node => {
                    self.blame(node, Rule::OneVote, Some("skip-own-voted-for"), text);
                }
                _ if first.is_unsaved && matches!(self.reading.vote, VotePlace::At { .. }) => {
                    self.leaves_vote_unset = true;
                    self.blame(
                        node,
                        Rule::OneVote,
                        Some("vote-twice"),
                        text + " The first vote is missing from its saves too, so granting a vote probably does not set votedFor.",
                    );
                }
                _ => self.blame(node, Rule::OneVote, Some("vote-twice"), text),
            }
        }
        false
    }

    pub(super) fn observe_vote(&self, node: usize, handler: &mut Handler) {
        if let Some(of) = handler.call.map(|call| &self.test.calls[call])
            && let Request::Vote { term, .. } = of.request
        {
            handler.had_vote |= self.may_have_saved_vote(node, term, of.from);
            handler.least_log = handler.least_log.min(self.certain_log(node));
        }
    }

    pub(super) fn answer_candidate(&mut self, call: usize, handler: &Handler, reply: Reply) {
        let of = &self.test.calls[call];
        let node = of.to;
        let candidate = of.from;
        let was_granted = matches!(self.answers.get(&call), Some(Answer::Vote(true)));
        self.answers.insert(
            call,
            Answer::Vote(was_granted || reply.is_accepted != Some(false)),
        );
        let Request::Vote { term, last } = of.request else {
            return;
        };
        // A vote for the node that has already won changes nothing.
        let is_decided = self
            .reigns
            .get(&term)
            .and_then(|reign| reign.leader)
            .is_some_and(|(leader, _)| leader == candidate);
        let is_second = self.nodes[node].votes.contains_key(&term);
        if reply.is_accepted != Some(true)
            || !self.scope.votes
            || (is_decided && is_second)
            || !self.vote(node, term, candidate)
        {
            return;
        }
        let least = handler
            .least_log
            .filter(|own| !is_decided || own.term < term);
        if let Some((theirs, own)) = self
            .described(last)
            .zip(least)
            .filter(|(theirs, own)| theirs < own)
        {
            let change = match theirs {
                _ if theirs.term == own.term => "vote-by-last-term",
                _ if theirs.index >= own.index => "vote-for-longest-log",
                _ => "vote-for-any-log",
            };
            let log = if theirs.index > 0 {
                format!("whose log ends with {theirs}")
            } else {
                "whose log is empty".to_owned()
            };
            let text = format!(
                "Node {node} granted its vote in term {term} to node {candidate}, {log}, although its own log had {own}."
            );
            self.blame(node, Rule::UpToDate, Some(change), text);
        }
        if handler.had_vote {
            // A save between the handler's end and its reply may already have dropped the vote.
            self.doubt_vote(node, term, true);
        } else {
            let text = format!(
                "Node {node} granted its vote in term {term} to node {candidate} without having saved that vote. It has either not set votedFor or not saved it before replying."
            );
            self.nodes[node]
                .votes
                .entry(term)
                .and_modify(|vote| vote.is_unsaved = true);
            self.blame(node, Rule::PersistVote, Some(UNSAVED_VOTE), text);
        }
    }

    pub(super) fn count_vote(&mut self, call: usize, term: Term) {
        if !matches!(self.answers.get(&call), Some(Answer::Vote(false))) {
            let of = &self.test.calls[call];
            self.reign(term).votes.insert((of.from, of.to));
        }
    }

    /// The candidate, and the nodes whose votes have reached it.
    pub(super) fn voters(&self, node: usize, term: Term) -> BTreeSet<usize> {
        let votes = self
            .reigns
            .get(&term)
            .into_iter()
            .flat_map(|reign| &reign.votes);
        let own = votes.filter(|(to, _)| *to == node);
        own.map(|(_, voter)| *voter).chain([node]).collect()
    }

    /// Checks a node that sends a request as the leader of a term.
    pub(super) fn lead(&mut self, node: usize, term: Term) {
        let line = self.line;
        let leader = self.reign(term).leader;
        if self.has_led(node, term) {
            return;
        }
        self.leadership(term, node);
        let voters = self.voters(node, term);
        let has_stood = !self.nodes[node].stood_in.insert(term);
        if voters.len() < self.majority() && self.scope.majorities {
            let others = voters
                .iter()
                .copied()
                .filter(|voter| *voter != node)
                .collect();
            let (change, reason) = if has_stood {
                (
                    "win-with-fewer-votes",
                    format!(
                        "it needs {} votes, and {} had sent it one",
                        self.majority(),
                        nodes_text(&others)
                    ),
                )
            } else {
                (
                    "lead-in-new-term",
                    "it had not yet asked for any vote in that term".to_owned(),
                )
            };
            self.blame(
                node,
                Rule::MajorityOfVotes,
                Some(change),
                format!("Node {node} acted as leader of term {term}, although {reason}."),
            );
        }
        if let Some((first, since)) = leader {
            let own = &mut self.nodes[node];
            own.active_in = own.active_in.max(Some(term));
            self.violate(
                line,
                Property::ElectionSafety,
                format!("Node {first} (trace line {since}) and node {node} both lead term {term}."),
            );
            return;
        }
        if self.nodes[node]
            .vote_doubt
            .is_some_and(|doubt| doubt.term == term && !doubt.was_dropped)
        {
            self.confirm_vote_doubt(node);
        } else {
            self.check_saved_term(node, term, || format!("acted as leader of term {term}"));
        }
        self.reign(term).leader = Some((node, line));
        let own = &mut self.nodes[node];
        own.state(term, line, true);
        if own.stated.is_some_and(|stated| stated.term == term) {
            own.active_in = Some(term);
        }
        self.check_completeness(term);
    }
}
