//! What is said about a step in which a node has come to a changed rule.

use std::sync::LazyLock;

use glassraft_base::Role;
use glassraft_raft::RuleChange;
use glassraft_world::MessageKind as Kind;

use crate::claims::claim::Args;
use crate::words::paper::configuration;
use crate::words::rules::{Note, Reasoning, Rule};

use super::facts::Facts;
use super::pattern::Pattern;
use super::sentences::{names, with_parts};
use super::{notes, values};

/// The words, with `X` for the node and `Y` for the sender, and what must hold.
type Claim = (&'static str, fn(&Facts<'_>, &Args<'_>) -> bool);

const CLAIMS: &[Claim] = &[
    ("X gives Y its vote in term {number}.", |f, args| {
        f.is(Kind::VoteRequest)
            && f.accepts().is_some()
            && (f.is.vote, f.is.term) == (f.from(), args.number(0))
    }),
    ("X ignores the message from Y.", |f, _| {
        f.is_unmoved() && f.produced().next().is_none()
    }),
    ("X refuses Y its vote.", |f, _| {
        f.is(Kind::VoteRequest) && f.refuses()
    }),
    ("X accepts Y's AppendEntries.", |f, _| {
        f.is(Kind::Append) && f.accepts().is_some()
    }),
    ("X rejects Y's AppendEntries.", |f, _| {
        f.is(Kind::Append) && f.refuses()
    }),
    (
        "X halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.",
        |f, _| {
            (f.is(Kind::Append)
                || f.is(Kind::VoteResponse) && f.settings().breaks(RuleChange::KeepNextIndex))
                && f.is.role().is_none()
        },
    ),
    ("X leads term {number}.", |f, args| {
        f.has_role(Role::Leader) && f.is.term == args.number(0)
    }),
    ("X is a candidate in term {number}.", |f, args| {
        f.has_role(Role::Candidate) && f.is.term == args.number(0)
    }),
    ("X commits {text}.", |f, args| {
        names(args.text(0), (f.was.commit + 1, f.is.commit), f.is)
    }),
    ("X applies {text} to its state machine.", |f, args| {
        names(args.text(0), (f.was.applied + 1, f.is.applied), f.is)
    }),
    ("X loses {text}.", |f, args| {
        names(
            args.text(0),
            (f.is.last_index() + 1, f.was.last_index()),
            f.was,
        )
    }),
    ("X writes {text}.", |f, args| {
        // A node can write an entry again that it has already.
        f.written().is_some_and(|(first, last)| {
            (first..=last).any(|from| names(args.text(0), (from, last), f.is))
        })
    }),
    ("X saves a snapshot through index {number}.", |f, args| {
        f.is.snapshot_index == args.number(0) && f.was.snapshot_index != f.is.snapshot_index
    }),
    ("X crashes between the two writes of a snapshot.", |f, _| {
        f.is.role().is_none() && f.is.snapshot_index > f.was.snapshot_index
    }),
    ("X steps down.", |f, _| {
        f.was.role() != Some(Role::Follower) && f.has_role(Role::Follower)
    }),
    ("X answers a read-only query.", |f, _| {
        f.was.role() == Some(Role::Leader)
    }),
    ("X forgets its vote.", |f, _| {
        f.was.vote.is_some() && f.is.vote.is_none()
    }),
    ("X restarts its election timer.", |f, _| {
        f.is.election_timer.is_some() && f.is.election_timer != f.was.election_timer
    }),
];

static PATTERNS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
    CLAIMS
        .iter()
        .map(|(words, _)| Pattern::new(words))
        .collect()
});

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
        let is_told =
            matches!(&reasoning.note, Some(Note::Broken(note)) if note.text().contains(&does));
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
            .filter(|value| !values::holds(value, check.rule, facts));
        errors.extend(false_ones.map(|value| format!("a changed rule shows {value}")));
    }
    let whole = reasoning.sentence.text();
    if whole != format!("{}.", reasoning.title.text()) {
        let uses = configuration(facts.is.node, &facts.is.configuration).text();
        let text = with_parts(whole.replace(&uses, "").replace("  ", " ").trim(), facts);
        let untrue = text.split_inclusive(". ").filter(|sentence| {
            !PATTERNS.iter().zip(CLAIMS).any(|(pattern, (_, holds))| {
                pattern
                    .arguments(sentence)
                    .is_some_and(|it| holds(facts, &it))
            })
        });
        errors.extend(untrue.map(|sentence| format!("untrue under a change: {sentence}")));
    }
    errors
}
