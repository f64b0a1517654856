//! Checks what leaders commit and what nodes apply.

use std::collections::BTreeSet;

use super::state::{Acknowledged, Answer, Claim, Judge, nodes_text};
use crate::entries::{CommandId, EntryId, Index, NULL_COMMAND, Term};
use crate::rule::Rule;
use crate::trace::Request;
use crate::verdict::Property;

/// How many of the latest leaders are asked whether they have committed an unexpected command.
const MAX_VOUCHING_LEADERS: usize = 32;

impl Judge<'_> {
    /// Counts a reply that has reached a leader, which may now be entitled to commit more.
    pub(super) fn count_acknowledgement(&mut self, call: usize, term: Term) {
        let of = &self.test.calls[call];
        let news = match self.answers.get(&call) {
            Some(Answer::Entries(acknowledged)) => *acknowledged,
            // The reply was not recorded, so it may have been a success.
            _ => {
                let index = of
                    .request
                    .as_replication()
                    .and_then(|(_, last)| last)
                    .map_or(0, |last| last.index);
                Acknowledged {
                    any: index,
                    own_term: index,
                }
            }
        };
        let nodes = self.test.nodes;
        let majority = self.majority();
        let arrived = &mut self.leadership(term, of.from).arrived;
        let known = arrived.entry(of.to).or_default();
        known.any = known.any.max(news.any);
        known.own_term = known.own_term.max(news.own_term);
        let followers = || {
            arrived
                .iter()
                .filter(|(node, _)| **node != of.from)
                .map(|(_, acknowledged)| acknowledged)
        };
        let reached = |mut indexes: Vec<Index>, holders: usize| {
            indexes.sort_by(|a, b| b.cmp(a));
            holders
                .checked_sub(2)
                .and_then(|at| indexes.get(at).copied())
                .unwrap_or(0)
        };
        // An entry that every node has is safe whatever its term, as §5.4.2 remarks.
        let by_all = reached(followers().map(|of_one| of_one.any).collect(), nodes);
        let index = reached(
            followers().map(|of_one| of_one.own_term).collect(),
            majority,
        )
        .max(by_all);
        self.leadership(term, of.from).entitled = index;
        if index > 0 && (term, index) > self.entitled {
            self.commit((term, of.from), index);
        }
        self.committable = self.committable.max(index);
    }

    fn commit(&mut self, (term, leader): (Term, usize), index: Index) {
        let entries = self.entries();
        let (earlier_term, reached) = std::mem::replace(&mut self.entitled, (term, index));
        // A leader that sends entries before saving them may lose its own replica. What it was entitled to commit but
        // has not declared committed can then be replaced.
        let declared = self.claim.map_or(0, |claim| claim.entry.index);
        let first = 1 + if earlier_term == term {
            reached
        } else {
            reached.min(declared)
        };
        let stretches = self
            .leadership(term, leader)
            .log
            .into_iter()
            .flat_map(|log| entries.stretches(log));
        for (_, last) in stretches
            .take_while(|(_, last)| last.index >= first && !entries.is_disputed(last.term))
            .filter(|(start, _)| *start <= index)
        {
            for (entry, known) in entries.between(
                first,
                EntryId {
                    index: last.index.min(index),
                    ..last
                },
            ) {
                self.committed
                    .insert(entry.index, (entry.term, known.command));
                let highest = self.committed_commands.entry(known.command).or_default();
                *highest = entry.index.max(*highest);
            }
        }
    }

    fn checks_commits(&self) -> bool {
        self.scope.logs && self.test.nodes > 1
    }

    pub(super) fn announce_commit(&mut self, call: usize) {
        let of = &self.test.calls[call];
        let (term, index, did) = match of.request {
            Request::Append {
                term,
                leader_commit: Some(index),
                ..
            } => (term, index, "sent leaderCommit"),
            Request::Snapshot {
                term,
                last: Some(last),
            } => (term, last.index, "sent a snapshot through index"),
            _ => return,
        };
        let announced = &mut self.leadership(term, of.from).announced;
        *announced = index.max(*announced);
        if self.checks_commits() {
            self.claim_commit(of.from, term, index, did);
        }
    }

    /// Checks an index that the leader of a term treats as committed.
    fn claim_commit(&mut self, node: usize, term: Term, index: Index, did: &str) {
        let is_new = self.claim.is_none_or(|claim| claim.entry.index < index);
        if index <= self.committable && !is_new {
            return;
        }
        let sent = self.sent_term((term, node), index);
        let log = &self.nodes[node].log;
        let of_entry = sent.or_else(|| {
            if !log.is_known {
                return None;
            }
            log.term_at(index, &self.test.items)
        });
        let arrived = self
            .leaderships
            .get(&(term, node))
            .into_iter()
            .flat_map(|of| &of.arrived);
        let holders: BTreeSet<_> = arrived
            .filter(|(other, of)| **other != node && of.any >= index)
            .map(|(other, _)| *other)
            .collect();
        let is_unsaved =
            log.is_known && index > log.last_index() && self.nodes[node].saved_term == Some(term);
        // A leader inherits the commitIndex that it was told as a follower, even a wrong one.
        if index > self.committable.max(self.nodes[node].told_commit) {
            let (change, reason) = match of_entry {
                Some(older) if older < term && holders.len() + 1 >= self.majority() => (
                    "commit-by-counting",
                    format!(
                        "that entry is from term {older}, and no entry of term {term} had reached a majority"
                    ),
                ),
                _ => (
                    "commit-with-fewer-replicas",
                    format!(
                        "that entry needs {} replicas, and {} had acknowledged it",
                        self.majority(),
                        nodes_text(&holders)
                    ),
                ),
            };
            self.blame(
                node,
                Rule::CommitRule,
                Some(change),
                format!("As leader of term {term}, node {node} {did} {index}, although {reason}."),
            );
        } else if is_unsaved && of_entry == Some(term) && holders.len() < self.majority() {
            let text = format!(
                "As leader of term {term}, node {node} {did} {index}. It counted its own replica towards the majority, although it had not saved that entry."
            );
            self.blame(node, Rule::PersistLog, Some("acknowledge-unsynced"), text);
        }
        if is_new && let Some(own_term) = of_entry {
            self.claim = Some(Claim {
                entry: EntryId {
                    term: own_term,
                    index,
                },
                term,
                line: self.line,
            });
            if let Some((latest, _)) = self
                .reigns
                .iter()
                .rev()
                .find(|(_, reign)| reign.leader.is_some())
            {
                self.check_completeness(*latest);
            }
        }
    }

    /// Compares the log with which the leader of a term was elected with what earlier leaders have committed.
    pub(super) fn check_completeness(&mut self, term: Term) {
        let Some((claim, leader)) = self
            .claim
            .filter(|claim| claim.term < term)
            .zip(self.leader_of(term))
        else {
            return;
        };
        let stated = self.reign(term).logs.get(&leader).copied();
        let elected_with = stated.filter(|log| log.index == 0 || self.can_have(leader, *log));
        // Later requests reveal more of the leader's log. They may show the harm done by a departure from Raft that was already
        // found, but the first finding must rest on what had been sent up to this line.
        let entries = if self.verdict.departures.is_empty() {
            self.entries()
        } else {
            self.test.entries.undisputed_from(self.line)
        };
        if elected_with.is_some_and(|log| entries.lacks(log, claim.entry)) {
            let text = format!(
                "Node {leader} leads term {term} without {}, which was committed by trace line {}.",
                claim.entry, claim.line
            );
            self.violate(self.line, Property::LeaderCompleteness, text);
        }
    }

    pub(super) fn apply(&mut self, node: usize, index: Index, command: CommandId) {
        self.check_order(node, index);
        if index < 1
            && command != NULL_COMMAND
            && self.scope.logs
            && self.sent_commands.contains_key(&command)
        {
            let text = format!(
                "Node {node} applied {} at index {index}, although a log begins at index 1.",
                self.test.command(command)
            );
            self.blame(node, Rule::ApplyInOrder, None, text);
        }
        if self.checks_commits() {
            self.check_committed(node, index, command);
        }
        let (first, other, line) = *self
            .applied
            .entry(index)
            .or_insert((command, node, self.line));
        if first != command {
            let text = format!(
                "At index {index}, node {node} applied {}, but node {other} had applied {} (trace line {line}).",
                self.test.command(command),
                self.test.command(first)
            );
            self.violate(self.line, Property::StateMachineSafety, text);
        }
        let own = &mut self.nodes[node];
        own.applied_command = command;
        own.applied = Some(index);
        own.most_applied = own.most_applied.max(index);
    }

    /// Whether a recent leader may have committed this command, or has told the node so. That can differ from the first
    /// committed entry only after another mistake, for which this node is not to blame.
    fn is_vouched_for(&self, node: usize, index: Index, command: CommandId) -> bool {
        let entries = self.entries();
        let mut recent = self.leaderships.iter().rev().take(MAX_VOUCHING_LEADERS);
        recent.any(|(&(_, leader), of)| {
            let is_covered = index <= of.entitled || leader != node && index <= of.announced;
            let mut stretches = of.log.into_iter().flat_map(|log| entries.stretches(log));
            is_covered
                && stretches
                    .find(|(first, last)| *first <= index || entries.is_disputed(last.term))
                    .is_some_and(|(_, last)| {
                        entries.is_disputed(last.term)
                            || entries
                                .get(EntryId { index, ..last })
                                .is_some_and(|known| known.command == command)
                    })
        })
    }

    fn check_committed(&mut self, node: usize, index: Index, command: CommandId) {
        let own = &self.nodes[node];
        // A leader may apply what it committed before it was deposed.
        let leads = own.active_in.filter(|term| match self.leader_of(*term) {
            Some(_) => self.has_led(node, *term),
            // The node may have won without having sent anything yet.
            None => index > self.committable && self.voters(node, *term).len() >= self.majority(),
        });
        if !self.scope.skips_entries
            && index > own.told_commit
            && let Some(term) = leads
        {
            self.claim_commit(node, term, index, "applied index");
        } else if index > self.committable.max(own.told_commit) {
            let text = format!(
                "Node {node} applied index {index}, although no leader had been entitled to commit beyond index {}.",
                self.committable
            );
            self.blame(node, Rule::ApplyCommitted, Some("apply-uncommitted"), text);
        }
        self.has_plain_apply |= self
            .committed
            .get(&index)
            .is_some_and(|(_, committed)| *committed == command);
        let is_complete = self.committed.len() as Index == self.committable;
        let is_wrong = match self.committed.get(&index) {
            Some(_) if self.scope.skips_entries => {
                is_complete && self.committed_commands.get(&command) < Some(&index)
            }
            Some((_, committed)) => *committed != command,
            None => false,
        };
        let is_entry = self.sent_commands.contains_key(&command)
            || self.nodes[node]
                .log
                .item(index, &self.test.items)
                .is_some_and(|item| item.command == command);
        // A lab may convert commands before it applies them, but that excuses nothing if the committed one is applied unchanged elsewhere.
        let is_plain = |(_, committed): &(Term, CommandId)| {
            !self.scope.skips_entries
                && self.has_plain_apply
                && self.applied_commands.contains(committed)
        };
        if is_wrong
            && (is_entry || self.committed.get(&index).is_some_and(is_plain))
            && !self.is_vouched_for(node, index, command)
        {
            let text = format!(
                "Node {node} applied {} at index {index}, but that is not the entry that a majority has acknowledged.",
                self.test.command(command)
            );
            self.blame(
                node,
                Rule::ApplyCommitted,
                Some("commit-to-end-of-log"),
                text,
            );
        }
    }
}
