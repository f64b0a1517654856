//! Goals, which ask whether something can happen.

mod condition;
mod read;

use std::collections::BTreeSet;
use std::fmt;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_raft::NodeState;

use crate::error::ExploreError;
use crate::properties::Past;
use condition::{Condition, Entry, Field, highest, term_at};

/// The most characters in a goal, and in the part of it that an error quotes.
const MAX_LENGTH: usize = 1_000;
const MAX_QUOTED: usize = 60;

/// Conditions that are to hold in one state. It is displayed as it was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    text: String,
    /// Each condition, and whether it is to hold or not to hold.
    conditions: Vec<(bool, Condition)>,
}

impl Goal {
    /// One goal of each main kind.
    pub const EXAMPLES: &[&str] = &[
        "leader n2",
        "leaders = 2",
        "entry 2 of term 2 is lost",
        "entry 1 is committed",
        "commit >= 2 on n1",
        "log n2 = 12",
        "a committed entry is lost",
    ];

    /// Reads conditions that are joined by `and`.
    ///
    /// # Errors
    /// The first condition that cannot be read.
    pub fn read(text: &str) -> Result<Self, ExploreError> {
        if text.chars().count() > MAX_LENGTH {
            return Err(ExploreError(wording!(
                "A goal can have at most {most} characters.",
                most = MAX_LENGTH
            )));
        }
        let mut conditions = Vec::new();
        for clause in read::words(text).split(|word| word.eq_ignore_ascii_case("and")) {
            conditions.extend(read::clause(clause).ok_or_else(|| unreadable(clause))?);
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        Ok(Self {
            text: words.join(" "),
            conditions,
        })
    }

    /// The goal for nodes that start like this, with the terms of the entries that it names.
    pub(crate) fn for_start(&self, start: &[&NodeState]) -> Result<Self, ExploreError> {
        let mut goal = self.clone();
        for (_, condition) in &mut goal.conditions {
            resolve(condition, start).map_err(ExploreError)?;
        }
        Ok(goal)
    }

    /// A highest term and a longest log below which the goal cannot hold.
    pub(crate) fn needs(&self) -> (u64, u64) {
        let wanted = self.conditions.iter().filter(|(is_wanted, _)| *is_wanted);
        highest(wanted.map(|(_, condition)| condition.needs()))
    }

    /// Whether the goal asks about configurations.
    pub(crate) fn names_members(&self) -> bool {
        self.conditions
            .iter()
            .any(|(_, condition)| matches!(condition, Condition::Members(..)))
    }

    pub(crate) fn names_snapshots(&self) -> bool {
        self.conditions
            .iter()
            .any(|(_, condition)| matches!(condition, Condition::Number(Field::Snapshot, ..)))
    }

    /// The nodes that the goal tells apart from the others.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.conditions
            .iter()
            .flat_map(|(_, condition)| condition.nodes())
    }

    /// Whether the goal needs to know that an entry has existed.
    pub(crate) fn watches(&self, index: u64, term: u64) -> bool {
        let mut all = self.conditions.iter();
        all.any(
            |(_, condition)| matches!(condition, Condition::Lost(entry) if entry.is(index, term)),
        )
    }

    pub(crate) fn holds(&self, nodes: &[&NodeState], past: &Past) -> bool {
        let mut all = self.conditions.iter();
        all.all(|(is_wanted, condition)| condition.holds(nodes, past) == *is_wanted)
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

fn unreadable(clause: &[String]) -> ExploreError {
    let examples = Goal::EXAMPLES.join("; ");
    let quoted: String = clause.join(" ").chars().take(MAX_QUOTED).collect();
    ExploreError(if clause.is_empty() {
        wording!(
            "The goal lacks a condition. Here are some examples: {examples}.",
            examples = examples
        )
    } else {
        wording!(
            "The search does not know the condition “{condition}”. Here are some examples: {examples}.",
            condition = quoted,
            examples = examples
        )
    })
}

fn resolve(condition: &mut Condition, start: &[&NodeState]) -> Result<(), Wording> {
    if matches!(condition, Condition::Logs(logs) if logs.len() != start.len()) {
        return Err(wording!(
            "The goal needs one log for each node, so {count} in all. Write ? for any log.",
            count = start.len()
        ));
    }
    if let Some(node) = condition
        .nodes()
        .into_iter()
        .find(|node| node.index() >= start.len())
    {
        return Err(wording!(
            "The goal names {node}, but the cluster has no such node.",
            node = node
        ));
    }
    if let Condition::Committed(entry) | Condition::Lost(entry) = condition
        && entry.term.is_none()
    {
        entry.term = term_of(*entry, start)?;
        entry.holder = None;
    }
    Ok(())
}

/// The term that an entry has at the start; `None` if no log reaches its index yet.
fn term_of(
    Entry { index, holder, .. }: Entry,
    start: &[&NodeState],
) -> Result<Option<u64>, Wording> {
    let holders = start
        .iter()
        .filter(|node| holder.is_none_or(|named| named == node.node));
    let terms: BTreeSet<u64> = holders.filter_map(|node| term_at(node, index)).collect();
    match (terms.first(), holder) {
        (None, Some(node)) => Err(wording!(
            "The goal names entry {index} of {node}, which has no such entry at the start.",
            index = index,
            node = node
        )),
        (Some(term), _) if terms.len() > 1 => Err(wording!(
            "The logs have different entries at index {index}, so say which one you mean, as in “{example}”.",
            index = index,
            example = format!("entry {index} of term {term}")
        )),
        (term, _) => Ok(term.copied()),
    }
}
