//! A table of logs, its limits, and the ways to edit it.

use glassraft_base::{NodeId, Wording, wording};

use crate::error::TableError;
use crate::row::Row;
use crate::violation::Cell;

/// The most nodes in a table.
pub const MAX_ROWS: usize = 9;

/// The most entries that a table shows of one log.
pub const MAX_ENTRIES: usize = 32;

/// The highest term in a table. Real nodes reach a term by timing out that often.
pub const MAX_TERM: u64 = 999;

/// The highest first index. Real nodes hold all entries before it.
pub const MAX_FIRST_INDEX: u64 = 200;

/// The term of the entries before the first index. The lowest term rules out no table.
const HIDDEN_TERM: u64 = 1;

/// The logs of a cluster, and optionally more of its state.
///
/// A table is always within the limits, but Raft may be unable to reach it. It is displayed as one line, which
/// [`Table::read`] reads back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub(crate) rows: Vec<Row>,
    pub(crate) first_index: u64,
}

/// The node in a row, counted from 0.
pub(crate) fn node(row: usize) -> NodeId {
    let number = u8::try_from(row + 1).ok().and_then(NodeId::new);
    number.expect("a table has few rows")
}

/// An index as the length of the log that ends there.
pub(crate) fn length(index: u64) -> usize {
    usize::try_from(index).unwrap_or(usize::MAX)
}

pub(crate) fn too_many_rows() -> Wording {
    wording!("A table can have at most {most} nodes.", most = MAX_ROWS)
}

pub(crate) fn too_many_entries() -> Wording {
    wording!("A log can have at most {most} entries.", most = MAX_ENTRIES)
}

pub(crate) fn term_out_of_range() -> Wording {
    wording!("A term must be between 1 and {most}.", most = MAX_TERM)
}

pub(crate) fn first_index_out_of_range() -> Wording {
    wording!(
        "The first index must be between 1 and {most}.",
        most = MAX_FIRST_INDEX
    )
}

fn no_such_node(node: NodeId) -> Wording {
    wording!("The table has no node {node}.", node = node)
}

impl Table {
    /// A table of logs that begin at index 1.
    pub fn of_logs(logs: Vec<Vec<u64>>) -> Result<Self, TableError> {
        Self::of_rows(logs.into_iter().map(Some).map(Row::new).collect(), 1)
    }

    /// A table of rows whose logs begin at `first_index`.
    pub fn of_rows(rows: Vec<Row>, first_index: u64) -> Result<Self, TableError> {
        let table = Self { rows, first_index };
        match table.exceeded_limit() {
            Some(problem) => Err(TableError::new(problem)),
            None => Ok(table),
        }
    }

    fn exceeded_limit(&self) -> Option<Wording> {
        if self.rows.is_empty() {
            return Some(wording!(
                "A table needs at least one log, such as 112 for entries of the terms 1, 1 and 2."
            ));
        }
        if self.rows.len() > MAX_ROWS {
            return Some(too_many_rows());
        }
        if !(1..=MAX_FIRST_INDEX).contains(&self.first_index) {
            return Some(first_index_out_of_range());
        }
        self.nodes().zip(&self.rows).find_map(|(node, row)| {
            let log = row.log().unwrap_or_default();
            let mut named = row.next_indexes.keys().copied().chain(row.vote.flatten());
            let problem = if log.len() > MAX_ENTRIES {
                too_many_entries()
            } else if log.contains(&0) || log.iter().chain(&row.term).any(|&it| it > MAX_TERM) {
                term_out_of_range()
            } else {
                no_such_node(named.find(|&other| self.row(other).is_none())?)
            };
            Some(wording!(
                "Row of {node}: {problem}",
                node = node,
                problem = problem
            ))
        })
    }

    /// The rows, beginning with that of n1.
    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The row of a node.
    #[must_use]
    pub fn row(&self, node: NodeId) -> Option<&Row> {
        self.rows.get(node.index())
    }

    /// The nodes, one for each row.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.rows.len()).map(node)
    }

    /// The index of the first column. All nodes have the entries before it, which are committed and of term 1.
    #[must_use]
    pub fn first_index(&self) -> u64 {
        self.first_index
    }

    /// The highest term of an entry or a node, or 0.
    #[must_use]
    pub fn highest_term(&self) -> u64 {
        let terms = self.rows.iter().flat_map(|row| {
            let entries = row.log.iter().flatten().copied();
            entries.chain(row.term)
        });
        let hidden = (self.first_index > 1).then_some(HIDDEN_TERM);
        terms.chain(hidden).max().unwrap_or(0)
    }

    /// The term of an entry that the table shows.
    #[must_use]
    pub fn term_at(&self, cell: Cell) -> Option<u64> {
        let column = length(cell.index.checked_sub(self.first_index)?);
        self.row(cell.node)?.log()?.get(column).copied()
    }

    /// Whether the table says more about any node than its log.
    #[must_use]
    pub fn has_settings(&self) -> bool {
        *self != self.logs_only()
    }

    /// The same logs, with the same first index, and nothing else.
    #[must_use]
    pub fn logs_only(&self) -> Self {
        let rows = self.rows.iter().map(|row| Row::new(row.log.clone()));
        Self {
            rows: rows.collect(),
            first_index: self.first_index,
        }
    }

    /// The table with another row for a node.
    pub fn with_row(&self, node: NodeId, row: Row) -> Result<Self, TableError> {
        self.existing(node)?;
        let mut rows = self.rows.clone();
        rows[node.index()] = row;
        Self::of_rows(rows, self.first_index)
    }

    /// The table with another log for a node; `None` makes it unknown.
    pub fn with_log(&self, node: NodeId, log: Option<Vec<u64>>) -> Result<Self, TableError> {
        self.with_row(node, self.existing(node)?.clone().with_log(log))
    }

    /// The table with one more node, whose log is empty.
    pub fn with_node_added(&self) -> Result<Self, TableError> {
        let mut rows = self.rows.clone();
        rows.push(Row::new(Some(Vec::new())));
        Self::of_rows(rows, self.first_index)
    }

    /// The table without a node. The later nodes move up, and settings that name the removed one are dropped.
    pub fn without_node(&self, removed: NodeId) -> Result<Self, TableError> {
        self.existing(removed)?;
        let renamed =
            |old: NodeId| (old != removed).then(|| node(old.index() - usize::from(old > removed)));
        let mut rows = self.rows.clone();
        rows.remove(removed.index());
        for row in &mut rows {
            if let Some(Some(candidate)) = row.vote {
                row.vote = renamed(candidate).map(Some);
            }
            row.next_indexes = (row.next_indexes.iter())
                .filter_map(|(&peer, &index)| Some((renamed(peer)?, index)))
                .collect();
        }
        Self::of_rows(rows, self.first_index)
    }

    /// The table with another index for its first column.
    pub fn with_first_index(&self, first_index: u64) -> Result<Self, TableError> {
        Self::of_rows(self.rows.clone(), first_index)
    }

    fn existing(&self, node: NodeId) -> Result<&Row, TableError> {
        self.row(node)
            .ok_or_else(|| TableError::new(no_such_node(node)))
    }

    /// How many entries precede the first column.
    pub(crate) fn hidden(&self) -> usize {
        length(self.first_index - 1)
    }

    /// The entries that precede the first column.
    pub(crate) fn hidden_entries(&self) -> Vec<u64> {
        vec![HIDDEN_TERM; self.hidden()]
    }

    /// The logs from index 1.
    pub(crate) fn whole_logs(&self) -> Vec<Option<Vec<u64>>> {
        let hidden = self.hidden_entries();
        let whole = |row: &Row| Some([&hidden, row.log()?].concat());
        self.rows.iter().map(whole).collect()
    }
}
