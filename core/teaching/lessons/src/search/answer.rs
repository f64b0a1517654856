//! The outcome of a search in words, with everything that qualifies it.

use glassraft_base::{Wording, wording};
use glassraft_explore::{Ending, Outcome, SearchProblem, needs_reconfiguration, needs_snapshot};
use glassraft_logs::{Answers, Possibility, Table};
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

use super::finding::Finding;
use super::starts::{around_known_run, head_start};
use crate::harm::ChangeVerdict;

/// How the reader's language writes what a [`Wording`] cannot translate.
#[derive(Clone, Copy, Debug)]
pub struct Spelling {
    /// Returns the name of a property.
    pub property: fn(Promise) -> &'static str,
    /// Writes a large number.
    pub number: fn(u64) -> String,
}

/// What a user is told when a search has ended.
pub struct Answer {
    /// The result in one sentence.
    pub headline: Wording,
    /// What the headline does not cover.
    pub caveats: Vec<Wording>,
    /// The run to the violation or the goal.
    pub finding: Option<Finding>,
}

impl Answer {
    /// Replays what the search has found, and puts the outcome into words.
    ///
    /// # Errors
    /// The replay does not confirm the finding, which is a bug.
    pub fn new(
        question: &SearchProblem,
        outcome: &Outcome,
        spelling: Spelling,
    ) -> Result<Self, Wording> {
        let replayed = outcome.way().map(|way| {
            Finding::replay(way, question.changes, outcome.violation()).ok_or_else(|| {
                wording!("The search found a run that the nodes do not confirm, so there is no answer. This is a bug in Glassraft.")
            })
        });
        let finding = replayed.transpose()?;
        let impossible = question.table.as_ref().and_then(impossibility);
        let others = match &finding {
            Some(found) => about_finding(question, found, spelling),
            None => about_absence(question, outcome, spelling),
        };
        Ok(Self {
            headline: headline(question, outcome, spelling),
            caveats: impossible.into_iter().chain(others).collect(),
            finding,
        })
    }
}

fn headline(question: &SearchProblem, outcome: &Outcome, spelling: Spelling) -> Wording {
    let states = (spelling.number)(outcome.states);
    match &outcome.ending {
        Ending::Violation(promise, _) => wording!(
            "{property} can be violated.",
            property = (spelling.property)(*promise)
        ),
        Ending::Reached(way) if way.steps.is_empty() => {
            wording!("The goal already holds at the start.")
        }
        Ending::Reached(_) => wording!("The goal can be reached."),
        Ending::Exhausted if question.goal.is_some() && awaits_replies(question) => wording!(
            "Unless earlier replies bring it about, the goal holds in none of the {states} states within these bounds.",
            states = states
        ),
        Ending::Exhausted if question.goal.is_some() => {
            wording!(
                "The goal holds in none of the {states} states within these bounds.",
                states = states
            )
        }
        Ending::Exhausted => wording!(
            "There is no violation in {states} states, which are all that these bounds allow.",
            states = states
        ),
        Ending::OutOfStates => wording!(
            "The search reached its limit on states after {states} of them, so there is no answer.",
            states = states
        ),
        Ending::OutOfMemory => wording!(
            "The search reached its memory limit after {states} states, so there is no answer.",
            states = states
        ),
    }
}

/// Whether the table has a node to which a reply could still matter.
fn awaits_replies(question: &SearchProblem) -> bool {
    let mut rows = question.table.iter().flat_map(Table::rows);
    rows.any(|row| !row.is_down() && (row.leads() || row.is_candidate()))
}

fn about_finding(question: &SearchProblem, finding: &Finding, spelling: Spelling) -> Vec<Wording> {
    let shortest = (finding.moments.len() > 1).then(|| {
        wording!("Within these bounds, this is the shortest of the runs that delay the fewest messages at a time.")
    });
    let besides = if question.goal.is_some() {
        finding.violation.map(|promise| {
            wording!(
                "This run violates {property}.",
                property = (spelling.property)(promise)
            )
        })
    } else {
        None
    };
    besides.into_iter().chain(shortest).collect()
}

fn about_absence(question: &SearchProblem, outcome: &Outcome, spelling: Spelling) -> Vec<Wording> {
    let changes = question.changes.iter();
    let mut caveats: Vec<Wording> = changes
        .flat_map(|change| about_change(change, question, outcome, spelling))
        .collect();
    if question.table.is_none()
        && let Some(table) = head_start(question.changes, question.bounds)
    {
        caveats.push(wording!("These nodes refuse a candidate with an equal log, so a search from the table “{table}” says more.", table = table.to_string()));
    }
    if outcome.is_complete() {
        if awaits_replies(question) {
            caveats.insert(0, wording!("Whatever its bounds, the search does not try replies that may still be under way at the start: a candidate has only its own vote, and matchIndex starts at 0 unless the table gives it. If earlier replies may let a leader commit more, add that to the table, as in “; n1 commit 2”."));
        }
        if question.bounds.reconfigurations == 0
            && question.changes.iter().any(needs_reconfiguration)
        {
            caveats.push(wording!(
                "No leader begins a membership change within these bounds."
            ));
        }
        if question.bounds.snapshots == 0 && question.changes.iter().any(needs_snapshot) {
            caveats.push(wording!("No node takes a snapshot within these bounds."));
        }
        caveats.push(wording!("Larger bounds may give another answer."));
        if let Some(table) = &question.table {
            if question.bounds.terms == table.highest_term() + 1 {
                caveats.push(wording!("These bounds allow only one more term, but some things take two elections or more."));
            }
            caveats.push(wording!("The search starts from one state that fits the table. Other terms, votes, unknown logs or earlier messages may give another answer."));
            caveats.push(wording!(
                "A node leads at the start only if the table says so, as in “; n1 leads term 1”."
            ));
        }
        if question.goal.is_none() {
            caveats.push(wording!("The search checks Raft's five safety properties, but not whether the cluster makes progress."));
        }
    } else {
        caveats.push(match outcome.searched_messages {
            Some(messages) => wording!(
                "With the bound on delayed messages at {messages}, the search was complete and found nothing.",
                messages = u64::from(messages)
            ),
            None => wording!("Try smaller bounds."),
        });
    }
    caveats
}

/// Why correct Raft cannot reach a table, if it cannot. Nodes can start from some tables that no history leads to.
fn impossibility(table: &Table) -> Option<Wording> {
    match Answers::of(table).possible() {
        Possibility::No(violation) => Some(wording!(
            "Correct Raft cannot reach this table. {reason}",
            reason = violation.wording().clone()
        )),
        _ => None,
    }
}

/// Why a change may be harmful although the search has found nothing.
fn about_change(
    change: RuleChange,
    question: &SearchProblem,
    outcome: &Outcome,
    spelling: Spelling,
) -> Vec<Wording> {
    let mut sentences = Vec::new();
    let is_unseen = outcome.unseen.contains(change);
    if is_unseen {
        sentences.push(wording!(
            "The change “{change}” was not checked, because it affects only what clients see, and the search has no clients.",
            change = change.label()
        ));
    }
    if ChangeVerdict::of(change) == ChangeVerdict::Safety(Promise::PersistentVote) {
        sentences.push(wording!(
            "The change “{change}” violates {property}, which the search does not check.",
            change = change.label(),
            property = (spelling.property)(Promise::PersistentVote)
        ));
    } else if let (ChangeVerdict::Safety(promise), None) =
        (ChangeVerdict::of(change), &question.goal)
    {
        sentences.push(wording!(
            "On its own, the change “{change}” is known to violate {property}, in a run that this search did not cover.",
            change = change.label(),
            property = (spelling.property)(promise)
        ));
        if !is_unseen
            && let Some(SearchProblem {
                table: Some(table),
                bounds,
                ..
            }) = around_known_run(change)
        {
            sentences.push(wording!(
                "That run starts from the table “{table}”, and goes up to term {term} and index {index}.",
                table = table.to_string(),
                term = bounds.terms,
                index = bounds.entries
            ));
        }
    }
    sentences
}
