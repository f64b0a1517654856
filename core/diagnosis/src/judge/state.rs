//! What is known of the whole cluster, and the findings so far.

use std::collections::{BTreeMap, BTreeSet};

use super::node::Node;
use crate::entries::{CommandId, EntryId, Index, Term, Tree};
use crate::rule::Rule;
use crate::saved_state::Interpretation;
use crate::trace::{Test, What};
use crate::verdict::{Departure, Property, Verdict, Violation};

/// Which checks the lab's habits allow.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scope {
    /// Every RequestVote is a real one.
    pub(super) votes: bool,
    /// Every vote and every entry travels in an RPC that is understood.
    pub(super) majorities: bool,
    /// The entries and their indexes are understood, as are the RPCs that carry votes and entries.
    pub(super) logs: bool,
    /// The trace says when replies arrive.
    pub(super) returns: bool,
    /// The applied indexes are not those of the log, because no-op entries are left out.
    pub(super) skips_entries: bool,
}

/// How far a follower has acknowledged a leader's log.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Acknowledged {
    pub(super) any: Index,
    /// The highest acknowledged index whose entry is of the leader's own term, or 0 if there is none.
    pub(super) own_term: Index,
}

/// What has happened in one term.
#[derive(Debug, Default)]
pub(crate) struct Reign {
    /// The first node to act as the term's leader, and the line.
    pub(crate) leader: Option<(usize, u32)>,
    /// The log with which each candidate stood.
    pub(super) logs: BTreeMap<usize, EntryId>,
    /// The candidates and the voters whose votes have reached them.
    pub(super) votes: BTreeSet<(usize, usize)>,
}

/// What one node has done as the leader of a term. A faulty lab can have several in the same term.
#[derive(Debug, Default)]
pub(super) struct Leadership {
    /// The longest log that the leader has sent.
    pub(super) log: Option<EntryId>,
    /// The last index of the leader's first request.
    pub(super) opened_with: Option<Index>,
    /// The highest index that the leader has been entitled to commit, and the highest that it has called committed.
    pub(super) entitled: Index,
    pub(super) announced: Index,
    /// What each follower has acknowledged in the replies that it has sent, and in those that have reached the leader.
    pub(super) sent_back: BTreeMap<usize, Acknowledged>,
    pub(super) arrived: BTreeMap<usize, Acknowledged>,
}

/// An entry that a leader has declared committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    pub(super) entry: EntryId,
    pub(super) term: Term,
    pub(super) line: u32,
}

/// What a reply tells the caller, once it arrives.
#[derive(Clone, Copy, Debug)]
pub(super) enum Answer {
    Vote(bool),
    Entries(Acknowledged),
}

#[derive(Debug)]
pub(crate) struct Judge<'a> {
    pub(super) test: &'a Test,
    pub(super) scope: Scope,
    pub(super) reading: Interpretation,
    /// The line and the time of the present event.
    pub(super) line: u32,
    pub(super) at_us: u64,
    pub(crate) nodes: Vec<Node>,
    pub(crate) reigns: BTreeMap<Term, Reign>,
    pub(super) leaderships: BTreeMap<(Term, usize), Leadership>,
    pub(super) answers: BTreeMap<usize, Answer>,
    /// The highest index that any leader has been entitled to commit.
    pub(super) committable: Index,
    /// The latest term whose leader has been entitled to commit, and how far.
    pub(super) entitled: (Term, Index),
    /// The known entries up to the index in `entitled`, and the highest index of each command among them.
    pub(super) committed: BTreeMap<Index, (Term, CommandId)>,
    pub(super) committed_commands: BTreeMap<CommandId, Index>,
    /// The highest index at which any request has carried each command.
    pub(super) sent_commands: BTreeMap<CommandId, Index>,
    /// The commands that any node applies at any time in the test.
    pub(super) applied_commands: BTreeSet<CommandId>,
    /// Whether a node has applied a command in the form in which it was sent.
    pub(super) has_plain_apply: bool,
    /// The first line in which a node has left out an index that may be that of a no-op entry.
    pub(super) skipped_no_op: Option<u32>,
    /// Whether a running node has disregarded a vote that is also missing from its saves.
    pub(super) leaves_vote_unset: bool,
    /// The claim with the highest index.
    pub(super) claim: Option<Claim>,
    /// The first command applied at each index, with the node and the line.
    pub(super) applied: BTreeMap<Index, (CommandId, usize, u32)>,
    pub(super) verdict: Verdict,
}

impl<'a> Judge<'a> {
    pub(super) fn new(test: &'a Test, reading: Interpretation) -> Self {
        let habits = &test.habits;
        let mut sent_commands = BTreeMap::new();
        let mut places = BTreeSet::new();
        for (id, known) in test.entries.all() {
            let highest: &mut Index = sent_commands.entry(known.command).or_default();
            *highest = id.index.max(*highest);
            places.insert((id.index, known.command));
        }
        let happens =
            |wanted: &dyn Fn(What) -> bool| test.events.iter().any(|event| wanted(event.what));
        let votes = habits.unclear_votes.is_none();
        let majorities = habits.other_rpcs.is_empty();
        let lacks_logs = habits
            .missing_fields
            .iter()
            .any(|name| ["PrevLogIndex", "PrevLogTerm", "Entries", "EntryTerm"].contains(name));
        let scope = Scope {
            votes,
            majorities,
            logs: majorities
                && habits.odd_first_index.is_none()
                && !habits.has_unreadable_entries
                && !lacks_logs,
            returns: happens(&|what| matches!(what, What::Return { .. })),
            skips_entries: happens(&|what| {
                matches!(what, What::Apply { index, command }
                if !places.contains(&(index, command)) && sent_commands.get(&command) > Some(&index))
            }),
        };
        Self {
            test,
            scope,
            reading,
            line: test.line,
            at_us: 0,
            nodes: vec![Node::default(); test.nodes],
            reigns: BTreeMap::new(),
            leaderships: BTreeMap::new(),
            answers: BTreeMap::new(),
            committable: 0,
            entitled: (Term::MIN, 0),
            committed: BTreeMap::new(),
            committed_commands: BTreeMap::new(),
            sent_commands,
            applied_commands: test
                .events
                .iter()
                .filter_map(|event| match event.what {
                    What::Apply { command, .. } => Some(command),
                    _ => None,
                })
                .collect(),
            has_plain_apply: false,
            skipped_no_op: None,
            leaves_vote_unset: false,
            claim: None,
            applied: BTreeMap::new(),
            verdict: Verdict::default(),
        }
    }

    pub(super) fn majority(&self) -> usize {
        self.test.nodes / 2 + 1
    }

    pub(super) fn reign(&mut self, term: Term) -> &mut Reign {
        self.reigns.entry(term).or_default()
    }

    pub(crate) fn leader_of(&self, term: Term) -> Option<usize> {
        Some(self.reigns.get(&term)?.leader?.0)
    }

    pub(super) fn leadership(&mut self, term: Term, node: usize) -> &mut Leadership {
        self.leaderships.entry((term, node)).or_default()
    }

    pub(super) fn has_led(&self, node: usize, term: Term) -> bool {
        self.leaderships.contains_key(&(term, node))
    }

    /// Whether several nodes have led a term.
    pub(super) fn is_contested(&self, term: Term) -> bool {
        self.leaderships
            .range((term, 0)..=(term, usize::MAX))
            .nth(1)
            .is_some()
    }

    /// The entries that have been sent so far.
    pub(super) fn entries(&self) -> Tree<'a> {
        self.test.entries.at(self.line)
    }

    /// The term at an index of a leader's log, if its requests have revealed that.
    pub(super) fn sent_term(&self, (term, leader): (Term, usize), index: Index) -> Option<Term> {
        self.entries()
            .term_at(self.leaderships.get(&(term, leader))?.log?, index)
    }

    /// Records a departure at the present line.
    pub(super) fn blame(
        &mut self,
        node: usize,
        rule: Rule,
        change: Option<&'static str>,
        text: String,
    ) {
        self.blame_at(self.line, node, (rule, change), text);
    }

    pub(super) fn blame_at(
        &mut self,
        line: u32,
        node: usize,
        (rule, change): (Rule, Option<&'static str>),
        text: String,
    ) {
        let departures = &mut self.verdict.departures;
        departures.retain(|old| (old.node, old.rule) != (node, rule) || old.line <= line);
        if !departures
            .iter()
            .any(|old| (old.node, old.rule) == (node, rule))
        {
            let place = departures.partition_point(|old| old.line <= line);
            departures.insert(
                place,
                Departure {
                    line,
                    node,
                    rule,
                    text,
                    change,
                },
            );
        }
    }

    pub(super) fn violate(&mut self, line: u32, property: Property, text: String) {
        if self
            .verdict
            .violation
            .as_ref()
            .is_none_or(|first| line < first.line)
        {
            self.verdict.violation = Some(Violation {
                line,
                property,
                text,
            });
        }
    }
}

/// Names the nodes that are too few: "only node 0", or "only nodes 0, 2 and 3".
pub(super) fn nodes_text(nodes: &BTreeSet<usize>) -> String {
    let names: Vec<_> = nodes.iter().map(ToString::to_string).collect();
    match names.as_slice() {
        [] => "no other node".to_owned(),
        [only] => format!("only node {only}"),
        [others @ .., last] => format!("only nodes {} and {last}", others.join(", ")),
    }
}
