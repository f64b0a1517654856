//! Tables of logs: how they are read, and what the answers say about them.

mod brute_force;
mod exact;
mod examples;
mod meaning;
mod notations;
mod oracle;
mod reading;
mod report;
mod settings;
mod whole_paper;
mod whole_runs;

use glassraft_logs::{Cell, Table};

type Logs = Vec<Vec<u64>>;

fn table(text: &str) -> Table {
    text.parse()
        .unwrap_or_else(|error| panic!("{text:?}: {error}"))
}

/// The logs of a table without unknown ones, from index 1.
fn logs_of(table: &Table) -> Logs {
    let hidden = (1..table.first_index()).map(|_| 1);
    let logs = table
        .rows()
        .iter()
        .map(|row| row.log().expect("a known log"));
    logs.map(|log| hidden.clone().chain(log.iter().copied()).collect())
        .collect()
}

/// Each entry of a table, with its term.
fn entries(table: &Table) -> Vec<(Cell, u64)> {
    let rows = table.nodes().zip(table.rows());
    let cells = rows.flat_map(|(node, row)| {
        let indexed = (table.first_index()..).zip(row.log().unwrap_or_default());
        indexed.map(move |(index, &term)| (Cell { node, index }, term))
    });
    cells.collect()
}

fn holds(log: &[u64], cell: Cell, term: u64) -> bool {
    (1..).zip(log).any(|entry| entry == (cell.index, &term))
}

/// The election restriction of §5.4.1.
fn would_vote(voter: &[u64], candidate: &[u64]) -> bool {
    candidate.last() > voter.last()
        || candidate.last() == voter.last() && candidate.len() >= voter.len()
}

/// What a follower does with the leader's entries: it cuts its log at the first conflict, and adds what is missing.
fn receive(log: &mut Vec<u64>, entries: &[u64]) {
    for (at, &term) in entries.iter().enumerate() {
        if log.get(at) != Some(&term) {
            log.truncate(at);
            log.push(term);
        }
    }
}
