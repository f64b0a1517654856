//! What is said about a step in which a node has come to a changed rule.

use glassraft_base::Role;
use glassraft_world::MessageKind as Kind;
use glassraft_world::orders::RuleChange;

use crate::claims::message::{Message, messages, plain};
use crate::words::rules::{Note, Reasoning, Rule};

use super::facts::Facts;
use super::reading::{Claim, holds_one_of, names};
use super::{notes, values};

pub(super) const CLAIMS: &[Claim] = &[
    (&["rule_changes/votes(term, candidate)"], |f, args| {
        f.is(Kind::VoteRequest)
            && f.accepts().is_some()
            && (f.is.vote, f.is.term) == (f.from(), args.number(0))
            && f.from() == Some(args.node(1))
    }),
    (&["rule_changes/ignores()"], |f, _| {
        f.is_unmoved() && f.produced().next().is_none()
    }),
    (&["raft_rules/refuses() pre=no"], |f, _| {
        f.is(Kind::VoteRequest) && f.refuses()
    }),
    (&["rule_changes/answers() accepts=yes"], |f, _| {
        f.is(Kind::Append) && f.accepts().is_some()
    }),
    (&["rule_changes/answers() accepts=no"], |f, _| {
        f.is(Kind::Append) && f.refuses()
    }),
    (&["rule_changes/halts()"], |f, _| {
        (f.is(Kind::Append)
            || f.is(Kind::VoteResponse) && f.settings().breaks(RuleChange::KeepNextIndex))
            && f.is.role().is_none()
    }),
    (&["rule_changes/leads(term)"], |f, args| {
        f.has_role(Role::Leader) && f.is.term == args.number(0)
    }),
    (&["rule_changes/stands(term)"], |f, args| {
        f.has_role(Role::Candidate) && f.is.term == args.number(0)
    }),
    (&["rule_changes/commits(entries)"], |f, args| {
        names(args.text(0), (f.was.commit + 1, f.is.commit), f.is)
    }),
    (&["raft_rules/applies(entries)"], |f, args| {
        names(args.text(0), (f.was.applied + 1, f.is.applied), f.is)
    }),
    (&["rule_changes/deletes(entries)"], |f, args| {
        names(
            args.text(0),
            (f.is.last_index() + 1, f.was.last_index()),
            f.was,
        )
    }),
    (&["rule_changes/writes(entries)"], |f, args| {
        // A node can write an entry again that it has already.
        f.written().is_some_and(|(first, last)| {
            (first..=last).any(|from| names(args.text(0), (from, last), f.is))
        })
    }),
    (&["rule_changes/saves(index)"], |f, args| {
        f.is.snapshot_index == args.number(0) && f.was.snapshot_index != f.is.snapshot_index
    }),
    (&["rule_changes/interrupted()"], |f, _| {
        f.is.role().is_none() && f.is.snapshot_index > f.was.snapshot_index
    }),
    (&["rule_changes/steps-down()"], |f, _| {
        f.was.role() != Some(Role::Follower) && f.has_role(Role::Follower)
    }),
    (&["rule_changes/answers-query()"], |f, _| {
        f.was.role() == Some(Role::Leader)
    }),
    (&["rule_changes/forgets()"], |f, _| {
        f.was.vote.is_some() && f.is.vote.is_none()
    }),
    (&["rule_changes/resets()"], |f, _| {
        f.is.election_timer.is_some() && f.is.election_timer != f.was.election_timer
    }),
    (&["whole_paper/uses(new)"], |f, args| {
        f.is.configuration.outgoing.is_empty() && args.nodes(0) == f.is.configuration.voters
    }),
    (&["whole_paper/uses-joint(old, new)"], |f, args| {
        args.nodes(0) == f.is.configuration.outgoing && args.nodes(1) == f.is.configuration.voters
    }),
];

/// The changes after which a node never makes the check of their rule.
const WITHOUT_CHECK: [(RuleChange, Rule); 9] = [
    (RuleChange::AcceptOldLeader, Rule::AppendTerm),
    (RuleChange::SkipPrevLogTerm, Rule::LogMatch),
    (RuleChange::SkipLogCheck, Rule::LogMatch),
    (RuleChange::AppendAtEnd, Rule::LogMatch),
    (RuleChange::VoteInOldTerm, Rule::VoteTerm),
    (RuleChange::VoteForAnyLog, Rule::UpToDate),
    (RuleChange::VoteForLongestLog, Rule::UpToDate),
    (RuleChange::VoteByLastTerm, Rule::UpToDate),
    (RuleChange::CommitByCounting, Rule::OwnTerm),
];

/// A step that is explained by Figure 2 shows no such check, even if it would have come out the same.
pub(super) fn judge_unchanged(reasoning: &Reasoning, facts: &Facts<'_>) -> Option<String> {
    let mut all = WITHOUT_CHECK.iter();
    let (change, rule) = all.find(|(change, rule)| {
        facts.settings().breaks(*change) && reasoning.check(*rule).is_some()
    })?;
    Some(format!("{rule:?} is shown in spite of {change}"))
}

pub(super) fn judge(reasoning: &Reasoning, facts: &Facts<'_>) -> Vec<String> {
    let mut errors = Vec::from_iter(notes::judge_title(&reasoning.title.text(), facts));
    for change in reasoning.changed.iter() {
        let does = change.description().to_string();
        let is_told = matches!(&reasoning.note, Some(Note::Broken(note)) if plain(&note.text()).contains(&does));
        if !is_told || !facts.settings().breaks(change) {
            errors.push(format!("{change} is not told, or not in force"));
        }
    }
    for check in &reasoning.checks {
        if !reasoning
            .changed
            .iter()
            .any(|it| Rule::of_change(it) == Some(check.rule))
        {
            errors.push(format!("{:?} is not changed", check.rule));
        }
        let false_ones = check
            .values
            .iter()
            .filter(|value| !values::holds(&plain(value), check.rule, facts));
        errors.extend(false_ones.map(|value| format!("a changed rule shows {value}")));
    }
    if plain(&reasoning.sentence.text()) != plain(&reasoning.title.text()) + "." {
        for sentence in messages(&reasoning.sentence.text()) {
            if !holds_one_of(CLAIMS, without_full_stop(&sentence), facts) {
                errors.push(format!("untrue under a change: {}", sentence.text));
            }
        }
    }
    errors
}

/// The message that a sentence consists of, if the sentence only adds the full stop to it.
fn without_full_stop(sentence: &Message) -> &Message {
    sentence.nested("title").unwrap_or(sentence)
}
