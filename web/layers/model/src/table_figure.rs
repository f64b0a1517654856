//! The figure of a table, with the marks of its answers.

use glassraft_base::{NodeId, Role};
use glassraft_logs::{Cell, Possibility, Row};

use super::figure::{Figure, FigureEntry, FigureRow, Ring, state_of};
use super::node::DisplayState;
use super::table_draft::{Answered, TableTopic};

/// The maximum number of columns that are drawn although all nodes have compacted them.
const MAX_COMPACTED_COLUMNS: u64 = 6;

impl Figure {
    /// A table with the marks of the answers on some topics. All replicas of the entry in `named` stand out.
    pub fn of(
        answered: &Answered,
        shows: impl Fn(TableTopic) -> bool,
        named: Option<Cell>,
    ) -> Self {
        let table = &answered.table;
        let violation = match answered.answers.possible() {
            Possibility::No(violation) if shows(TableTopic::Reach) => Some(violation),
            _ => None,
        };
        let ring = |cell: Cell| match violation {
            Some(violation) if violation.cells().contains(&cell) => Some(Ring::Offending),
            Some(violation) => violation.context().contains(&cell).then_some(Ring::Named),
            None => named
                .filter(|named| {
                    named.index == cell.index && table.term_at(*named) == table.term_at(cell)
                })
                .map(|_| Ring::Named),
        };
        let row = |(node, row): (NodeId, &Row)| {
            let entry = |(index, term): (u64, &u64)| FigureEntry {
                fate: if shows(TableTopic::Survival) {
                    answered.fate(Cell { node, index })
                } else {
                    None
                },
                ring: ring(Cell { node, index }),
                ..FigureEntry::plain(index, *term, row.commit())
            };

            let entries: Option<Vec<_>> = row
                .log()
                .map(|log| (table.first_index()..).zip(log).map(entry).collect());
            let configured =
                entries
                    .iter()
                    .flatten()
                    .filter_map(|&FigureEntry { index, .. }| {
                        Some((index, table.configuration_at(Cell { node, index })?.clone()))
                    });
            let mut drawn = FigureRow {
                can_win: if shows(TableTopic::Leaders) {
                    answered.can_win(node)
                } else {
                    None
                },
                configurations: configured.collect(),
                ..FigureRow::new(node, state_of(row.leads(), row.is_down()), entries)
            };
            drawn.complete(row.snapshot(), row.is_candidate(), table.members());
            drawn
        };
        let rows: Vec<FigureRow> = table.nodes().zip(table.rows()).map(row).collect();
        // Columns that every node has compacted say nothing, but a few of them show where the logs begin.
        let known = table.rows().iter().filter(|own| own.log().is_some());
        let common = known
            .map(Row::snapshot)
            .min()
            .filter(|index| *index > MAX_COMPACTED_COLUMNS);
        Self {
            first_index: table.first_index().max(common.unwrap_or(0)),
            rows,
        }
    }
}

impl FigureRow {
    /// Replaces the entries up to an index by a snapshot, and marks a candidate or a node outside its configuration.
    pub fn complete(&mut self, snapshot: u64, is_candidate: bool, members: Option<&[NodeId]>) {
        let is_member = match self.configurations.last() {
            Some((_, latest)) => latest.is_voter(self.node),
            None => members.is_none_or(|initial| initial.contains(&self.node)),
        };
        if self.state == DisplayState::Up(Role::Follower) {
            if is_candidate {
                self.state = DisplayState::Up(Role::Candidate);
            } else if !is_member && self.entries.is_some() {
                self.state = DisplayState::Outside;
            }
        }
        if let Some(entries) = &mut self.entries {
            let last = entries.iter().find(|entry| entry.index == snapshot);
            self.snapshot = last.map(|entry| (snapshot, entry.term));
            entries.retain(|entry| entry.index > snapshot);
        }
        let covered = self
            .configurations
            .partition_point(|(index, _)| *index <= snapshot);
        if let Some(older) = covered.checked_sub(1) {
            self.configurations.drain(..older);
            self.configurations[0].0 = snapshot;
        }
    }
}
