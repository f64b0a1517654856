//! The table of logs at a line. Of long logs, it keeps the columns that matter most.

use std::collections::BTreeSet;

use glassraft_diagnosis::{EntryId, Event, Index, NodeState, Request, Test, What};

use crate::moment::{Cell, Role, Row};
use crate::steps::{call_of, event_at};

/// Stands for a value that the trace does not reveal.
const UNKNOWN: &str = "?";

/// The indexes and the rows of a table with at most so many columns.
pub(crate) fn logs(test: &Test, line: u32, room: usize) -> (Vec<Option<Index>>, Vec<Row>) {
    let nodes = test.moment(line);
    let event = event_at(test, line);
    let (previous, named) = event.map_or((None, None), |it| entries_of(test, it));
    let applied = event.and_then(|it| match it.what {
        What::Apply { index, .. } | What::Snapshot { index } => Some(index),
        _ => None,
    });
    let mut ends: Vec<Index> = nodes.iter().map(last_index).collect();
    ends.sort_by(|one, other| other.cmp(one));
    let of_event = named
        .into_iter()
        .chain(previous)
        .map(|id| id.index)
        .chain(applied);
    let wanted: Vec<Index> = of_event.chain(first_conflict(&nodes)).chain(ends).collect();
    let indexes = chosen(
        &wanted,
        nodes.iter().map(last_shown).max().unwrap_or(0),
        room,
    );
    let rows = nodes
        .iter()
        .map(|node| row(node, &indexes, named))
        .collect();
    (indexes, rows)
}

/// The previous and the last entry of the request to which an event belongs.
fn entries_of(test: &Test, event: &Event) -> (Option<EntryId>, Option<EntryId>) {
    match call_of(event).map(|call| &test.calls[call].request) {
        Some(Request::Append { previous, last, .. }) => (*previous, *last),
        Some(Request::Vote { last, .. } | Request::Snapshot { last, .. }) => (None, *last),
        _ => (None, None),
    }
}

fn last_index(node: &NodeState) -> Index {
    node.first_index + node.log.len() as Index - 1
}

/// The last index shown of a node's log. A log that only messages reveal may be longer, so it ends with an unknown entry.
fn last_shown(node: &NodeState) -> Index {
    last_index(node) + Index::from(!node.is_log_saved)
}

fn term_at(node: &NodeState, index: Index) -> Option<i64> {
    *node
        .log
        .get(usize::try_from(index - node.first_index).ok()?)?
}

/// The lowest index at which two logs have different terms.
fn first_conflict(nodes: &[NodeState]) -> Option<Index> {
    let differs = |index: &Index| {
        let mut terms = nodes.iter().filter_map(|node| term_at(node, *index));
        terms
            .next()
            .is_some_and(|first| terms.any(|other| other != first))
    };
    let of_node = |node: &NodeState| (node.first_index..=last_index(node)).find(differs);
    nodes.iter().filter_map(of_node).min()
}

/// The columns for the indexes up to `last`: the wanted ones in their order, and then their neighbours while there is room.
fn chosen(wanted: &[Index], last: Index, room: usize) -> Vec<Option<Index>> {
    let mut kept = BTreeSet::new();
    for distance in 0..=room as Index {
        let near = wanted
            .iter()
            .flat_map(|index| [index - distance, index + distance]);
        for index in near.filter(|it| (1..=last).contains(it)) {
            if kept.insert(index) && folded(&kept, last).len() > room {
                kept.remove(&index);
            }
        }
    }
    folded(&kept, last)
}

/// One column for each stretch between the kept indexes. A stretch of one index needs no folding.
fn folded(kept: &BTreeSet<Index>, last: Index) -> Vec<Option<Index>> {
    let mut columns = Vec::new();
    let mut next = 1;
    for index in kept.iter().copied().chain([last + 1]) {
        if index > next {
            columns.push((index == next + 1).then_some(next));
        }
        if index <= last {
            columns.push(Some(index));
        }
        next = index + 1;
    }
    columns
}

fn row(node: &NodeState, indexes: &[Option<Index>], named: Option<EntryId>) -> Row {
    let entry = |index: Index| {
        let term = term_at(node, index)?;
        Some(Cell::Entry {
            term: term.try_into().ok()?,
            is_applied: node.applied >= Some(index),
            is_named: named == Some(EntryId { term, index }),
        })
    };
    // A folded column begins after the one before it.
    let mut first = 0;
    let cells = indexes.iter().map_while(|column| {
        first = column.unwrap_or(first + 1);
        (first <= last_shown(node)).then(|| match *column {
            None => Cell::Folded,
            Some(index) if index <= node.snapshot_index => Cell::Snapshot,
            Some(index) => entry(index).unwrap_or(Cell::Unknown),
        })
    });
    let no_vote = if node.is_vote_saved { "null" } else { UNKNOWN };
    Row {
        role: Role::of(node.role, node.is_down),
        term: node
            .term
            .map_or(UNKNOWN.to_owned(), |term| term.to_string()),
        vote: node
            .vote
            .map_or(no_vote.to_owned(), |other| format!("n{other}")),
        cells: cells.collect(),
    }
}
