//! The caption and the rule of a stop in a write or an election.

use glassraft_core::trace::{NodeFrame, RaftStep};
use glassraft_explanation::story::{Count, Highlight, Verdict};

use crate::model::Voice;
use crate::shared;
use crate::texts::{Phrase, list, phrase, raft_rules, stops};

use super::reasoning::{Check, Reasoning, set};
use super::rule::Rule;

pub fn highlighted(voice: Voice, highlight: &Highlight) -> Phrase {
    let named = |subject| shared::entry(voice, subject);
    match *highlight {
        Highlight::Stored {
            node,
            leader,
            ref subject,
            ..
        } => phrase!(stops::Stored, voice, node, leader, entry = named(subject)),
        Highlight::Counted(ref count) if count.from == count.leader => {
            stops::own_disk(voice, count.leader).then(verdict(voice, count))
        }
        Highlight::Counted(ref count) => {
            stops::arrives(voice, count.from).then(verdict(voice, count))
        }
        Highlight::Applied {
            node,
            ref subject,
            learns,
            responds,
            ..
        } => match named(subject) {
            entry if responds => phrase!(stops::Responds, voice, node, entry),
            entry if learns => phrase!(stops::Learns, voice, node, entry),
            entry => phrase!(stops::Applies, voice, node, entry),
        },
        Highlight::Vote {
            candidate: node,
            from,
            term,
            votes,
        } => {
            let tally = votes.map(|votes| (votes.count, votes.of, votes.majority()));
            stops::vote(voice, from).then(match tally {
                None => stops::has_won(voice, node),
                Some((count, of, needed)) if count < needed => {
                    phrase!(stops::FewVotes, voice, count, of, node, needed)
                }
                Some((count, of, _)) => phrase!(stops::Wins, voice, count, of, node, term),
            })
        }
    }
}

fn verdict(voice: Voice, tally: &Count) -> Phrase {
    let (node, entry) = (tally.leader, shared::entry(voice, &tally.subject));
    let count = tally.counted.len();
    let (of, others) = (
        count + tally.missing.len(),
        list(tally.missing.iter().copied()),
    );
    let needed = of / 2 + 1;
    let told = match tally.verdict {
        Verdict::Late => phrase!(stops::Late, voice, node, entry),
        Verdict::Learner => stops::learner(voice, tally.from),
        Verdict::EarlierTerm => phrase!(stops::EarlierTerm, voice, node, entry),
        Verdict::TooFew if tally.is_joint => phrase!(stops::NeedsBoth, voice, node, entry),
        Verdict::TooFew => phrase!(stops::Needs, voice, count, of, node, needed, entry),
        Verdict::Commits(_) if tally.is_joint => phrase!(stops::HasBoth, voice, node, entry),
        Verdict::Commits(_) if count == of => phrase!(stops::Majority, voice, node, entry),
        Verdict::Commits(_) if tally.missing.contains(&node) => {
            phrase!(stops::BeforeDisk, voice, count, of, node, entry)
        }
        Verdict::Commits(_) => phrase!(stops::Commits, voice, count, of, node, entry, others),
    };
    match &tally.verdict {
        Verdict::Commits(Some(earlier)) if *earlier != tally.subject => {
            told.then(stops::also(voice, shared::entry(voice, earlier)))
        }
        _ => told,
    }
}

/// One step of Raft can have several stops, each with a rule of its own. `reached` is the node at the shown one.
pub fn narrow(
    reasoning: &mut Reasoning,
    step: &RaftStep,
    highlight: Option<&Highlight>,
    reached: &NodeFrame,
) {
    let is_applying = reached.applied > step.before.applied;
    let Some(Highlight::Counted(count)) = highlight else {
        let later = match reasoning.deciding {
            Some(Rule::OwnTerm | Rule::Majority | Rule::Propose) if is_applying => Rule::Apply,
            Some(Rule::CountVotes) if reached.last_index() > step.before.last_index() => {
                Rule::TakeOffice
            }
            _ => return,
        };
        if reasoning.check(later).is_some() {
            reasoning.deciding = Some(later);
        }
        return;
    };
    let known = format!("matchIndex ≥ {}: {}", count.index, set(&count.counted));
    if count.from == count.leader && step.after.synced < count.index {
        // The step is the one that began this disk write.
        let (rule, values) = (Rule::Majority, vec![known]);
        reasoning.title = raft_rules::title_synced(count.leader);
        (reasoning.checks, reasoning.deciding, reasoning.note) =
            (vec![Check { rule, values }], Some(rule), None);
        return;
    }
    reasoning
        .checks
        .retain(|check| is_applying || check.rule != Rule::Apply);
    let commits = reasoning
        .checks
        .iter_mut()
        .find(|check| check.rule == Rule::OwnTerm);
    if let Some(check) = commits {
        check.values.insert(0, known);
        if reached.has_paper_raft() && !is_applying {
            // A new configuration, or the answer to a query, has to wait for the next stop.
            reasoning.deciding = Some(Rule::OwnTerm);
        }
    }
}
