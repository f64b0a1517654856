//! What a table states besides the terms in its logs, in sentences that a lecturer can read aloud.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_logs::{Cell, Row, Table};

use crate::model::Answered;
use crate::texts::{Phrase, given, list, phrase, whole_paper};

/// What a table states besides the logs; `None` if it has nothing else.
pub(super) fn given_facts(answered: &Answered) -> Option<Phrase> {
    let table = &answered.table;
    let snapshots = grouped(table, |row| Some(row.snapshot()).filter(|index| *index > 0))
        .map(|(index, nodes)| phrase!(given::Snapshot, nodes = list(nodes), index));
    let vote = |row: &Row| {
        Some(
            row.vote()?
                .map_or("null".to_owned(), |node| node.to_string()),
        )
    };
    membership(answered)
        .chain(snapshots)
        .chain(roles(table))
        .chain(variable(table, "currentTerm", Row::term))
        .chain(variable(table, "votedFor", vote))
        .chain(variable(table, "commitIndex", Row::commit))
        .chain(variable(table, "lastApplied", Row::applied))
        .chain(variable(table, "nextIndex", |row| {
            by_peer(table, |peer| row.next_index(peer))
        }))
        .chain(variable(table, "matchIndex", |row| {
            by_peer(table, |peer| row.match_index(peer))
        }))
        .reduce(Phrase::then)
}

fn membership(answered: &Answered) -> impl Iterator<Item = Phrase> {
    let table = &answered.table;
    let indexes = (table.first_index()..).take(answered.longest());
    let entries: BTreeMap<_, _> = indexes
        .flat_map(|index| table.nodes().map(move |node| Cell { node, index }))
        .filter_map(|cell| {
            Some((
                (cell.index, table.term_at(cell)?),
                table.configuration_at(cell)?,
            ))
        })
        .collect();
    let changes = entries.into_iter().map(|((index, term), configuration)| {
        let members = list(configuration.voters.iter().copied());
        if configuration.outgoing.is_empty() {
            phrase!(given::Configuration, index, term, members)
        } else {
            phrase!(given::Joint, index, term, members)
        }
    });
    let first = table
        .members()
        .map(|nodes| whole_paper::first_members(list(nodes.iter().copied())));
    first.into_iter().chain(changes)
}

fn roles(table: &Table) -> Vec<Phrase> {
    let those = |is: fn(&Row) -> bool| {
        table
            .nodes()
            .filter(move |node| table.row(*node).is_some_and(is))
    };
    let count = those(Row::is_down).count();
    let down =
        (count > 0).then(|| phrase!(given::NodesDown, count, nodes = list(those(Row::is_down))));
    those(Row::leads)
        .map(given::leader)
        .chain(those(Row::is_candidate).map(given::candidate))
        .chain(down)
        .collect()
}

fn variable<T: Ord + ToString>(
    table: &Table,
    name: &'static str,
    read: impl Fn(&Row) -> Option<T>,
) -> impl Iterator<Item = Phrase> {
    grouped(table, read).map(move |(value, nodes)| {
        phrase!(
            given::Variable,
            nodes = list(nodes),
            name,
            value = value.to_string()
        )
    })
}

fn by_peer(table: &Table, read: impl Fn(NodeId) -> Option<u64>) -> Option<String> {
    let stated = table
        .nodes()
        .filter_map(|peer| read(peer).map(|index| phrase!(given::ForPeer, index, peer)));
    Some(list(stated).text()).filter(|text| !text.is_empty())
}

/// Each stated value once, with the nodes that have it.
fn grouped<T: Ord>(
    table: &Table,
    read: impl Fn(&Row) -> Option<T>,
) -> impl Iterator<Item = (T, Vec<NodeId>)> {
    let mut groups = BTreeMap::<T, Vec<NodeId>>::new();
    for (node, row) in table.nodes().zip(table.rows()) {
        if let Some(value) = read(row) {
            groups.entry(value).or_default().push(node);
        }
    }
    groups.into_iter()
}
