//! The rows of a table from which the nodes start.

use glassraft_logs::{Table, TableError};
use glassraft_world::orders::{LoadedNode, Order};

use crate::configuration::encode;
use crate::store::Proposal;

/// The order to start from a table, with its unknown logs filled in and its defaults resolved.
///
/// # Errors
/// Real nodes cannot start from the table.
pub fn load_order(table: &Table) -> Result<Order, TableError> {
    rows_of(table).map(Order::Load)
}

pub(crate) fn rows_of(table: &Table) -> Result<Vec<LoadedNode>, TableError> {
    let starts = table.to_start()?;
    let rows = starts.iter().map(|start| LoadedNode {
        log: start.log().to_vec(),
        term: start.term(),
        vote: start.vote(),
        commit: start.commit(),
        next_index: start
            .leads()
            .then(|| table.nodes().map(|peer| start.next_index(peer)).collect()),
        is_down: start.is_down(),
        members: start.members().map(<[_]>::to_vec),
        configurations: start.configurations().to_vec(),
        snapshot: start.snapshot(),
        applied: Some(start.applied()).filter(|index| *index != start.commit()),
        match_index: table
            .nodes()
            .any(|peer| start.match_index(peer) > 0)
            .then(|| table.nodes().map(|peer| start.match_index(peer)).collect()),
        votes: start.is_candidate().then(Vec::new),
    });
    Ok(rows.collect())
}

/// What one of a row's entries holds.
pub(crate) fn command_of(row: &LoadedNode, index: u64, term: u64) -> Vec<u8> {
    match row.configurations.iter().find(|(at, _)| *at == index) {
        Some((_, configuration)) => encode(configuration),
        None => Proposal::made_up(index, term).encode(),
    }
}
