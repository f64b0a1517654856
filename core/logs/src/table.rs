//! A table of logs, its limits, and the ways to edit it.

use glassraft_base::{Configuration, NodeId, Wording, wording};

use crate::error::TableError;
use crate::membership::{Changes, Membership, plain, sides};
use crate::rank::length;
use crate::row::Row;
use crate::snapshot_terms::{self, Guess};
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
    /// The first configuration; `None` for all nodes.
    pub(crate) members: Option<Vec<NodeId>>,
    pub(crate) changes: Changes,
    pub(crate) guess: Guess,
}

/// The node in a row, counted from 0.
pub(crate) fn node(row: usize) -> NodeId {
    let number = u8::try_from(row + 1).ok().and_then(NodeId::new);
    number.expect("a table has few rows")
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

pub(crate) fn snapshot_out_of_range() -> Wording {
    wording!(
        "A snapshot must end at an entry of its node's log, and at index {most} at the latest.",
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
        Self::unchecked(rows, first_index).checked()
    }

    pub(crate) fn unchecked(rows: Vec<Row>, first_index: u64) -> Self {
        Self {
            rows,
            first_index,
            members: None,
            changes: Changes::new(),
            guess: Guess::default(),
        }
    }

    /// Checks the limits, fills in the terms that snapshots cover, and forgets the configurations of entries that are gone.
    pub(crate) fn checked(mut self) -> Result<Self, TableError> {
        if !self.changes.is_empty() && self.members.is_none() {
            self.members = Some(self.nodes().collect());
        }
        for row in &mut self.rows {
            row.is_folded = row.snapshot > self.first_index
                && (row.is_folded || row.log().is_some_and(|log| log.contains(&0)));
        }
        let lists = self
            .changes
            .values_mut()
            .flat_map(|own| [&mut own.voters, &mut own.outgoing]);
        for list in lists.chain(&mut self.members) {
            list.sort();
            list.dedup();
        }
        if let Some(problem) = self.exceeded_limit().or_else(|| self.unfit_members()) {
            return Err(TableError::new(problem));
        }
        let hidden = self.hidden();
        loop {
            self.guess = snapshot_terms::fill(&mut self.rows, hidden, &self.changes);
            let is_gone = |&(term, index): &(u64, usize)| {
                self.nodes().all(|node| {
                    self.term_at(Cell {
                        node,
                        index: index as u64,
                    }) != Some(term)
                })
            };
            let Some(gone) = self.changes.keys().copied().find(is_gone) else {
                return Ok(self);
            };
            self.changes.remove(&gone);
        }
    }

    fn unfit_members(&self) -> Option<Wording> {
        let membership = self.membership();
        if membership.all().any(|own| own.voters.is_empty()) {
            return Some(wording!("A configuration needs at least one member."));
        }
        let mut named = membership.all().flat_map(sides).flatten().copied();
        named
            .find(|&member| self.row(member).is_none())
            .map(no_such_node)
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
            let whole = row.log().unwrap_or_default();
            let last = length(row.snapshot.saturating_sub(self.first_index));
            let log = whole
                .get(if row.is_folded { last } else { 0 }..)
                .unwrap_or_default();
            let is_beyond = row.log.is_some() && length(row.snapshot) > self.hidden() + whole.len();
            let peers = row.next_indexes.keys().chain(row.match_indexes.keys());
            let mut named = peers.copied().chain(row.vote.flatten());
            let problem = if is_beyond || row.snapshot > MAX_FIRST_INDEX {
                snapshot_out_of_range()
            } else if log.len() > MAX_ENTRIES {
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
        self.rows.iter().any(|row| *row != row.bare())
    }

    /// A table with only this one's logs, first index, configurations and snapshots.
    #[must_use]
    pub fn logs_only(&self) -> Self {
        let mut bare = Self {
            rows: self.rows.iter().map(Row::bare).collect(),
            ..self.clone()
        };
        bare.guess = snapshot_terms::fill(&mut bare.rows, self.hidden(), &self.changes);
        bare
    }

    /// The table with another row for a node.
    pub fn with_row(&self, node: NodeId, row: Row) -> Result<Self, TableError> {
        self.existing(node)?;
        let mut rows = self.rows.clone();
        rows[node.index()] = row;
        Self {
            rows,
            ..self.clone()
        }
        .checked()
    }

    /// The table with another log for a node; `None` makes it unknown.
    pub fn with_log(&self, node: NodeId, log: Option<Vec<u64>>) -> Result<Self, TableError> {
        self.with_row(node, self.existing(node)?.clone().with_log(log))
    }

    /// The table with one more node, whose log is empty.
    pub fn with_node_added(&self) -> Result<Self, TableError> {
        let mut rows = self.rows.clone();
        rows.push(Row::new(Some(Vec::new())));
        Self {
            rows,
            ..self.clone()
        }
        .checked()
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
            for indexes in [&mut row.next_indexes, &mut row.match_indexes] {
                *indexes = indexes
                    .iter()
                    .filter_map(|(&peer, &index)| Some((renamed(peer)?, index)))
                    .collect();
            }
        }
        let mut table = Self {
            rows,
            ..self.clone()
        };
        let lists = table
            .changes
            .values_mut()
            .flat_map(|own| [&mut own.voters, &mut own.outgoing]);
        for list in lists.chain(&mut table.members) {
            *list = list.iter().copied().filter_map(renamed).collect();
        }
        table.checked()
    }

    /// The table with another index for its first column.
    pub fn with_first_index(&self, first_index: u64) -> Result<Self, TableError> {
        let moved = |index: u64| {
            index
                .saturating_add(first_index)
                .saturating_sub(self.first_index)
        };
        let changes = self
            .changes
            .iter()
            .map(|(&(term, index), own)| ((term, length(moved(index as u64))), own.clone()));
        let mut table = Self {
            first_index,
            changes: changes.collect(),
            ..self.clone()
        };
        for row in table.rows.iter_mut().filter(|row| row.snapshot > 0) {
            row.snapshot = moved(row.snapshot);
        }
        table.checked()
    }

    /// The members before any configuration entry, if the table names them. Otherwise all nodes are members.
    #[must_use]
    pub fn members(&self) -> Option<&[NodeId]> {
        self.members.as_deref()
    }

    /// Whether the table names the first members, as each with a configuration entry does.
    #[must_use]
    pub fn has_membership(&self) -> bool {
        self.members.is_some()
    }

    /// Whether a row begins with a snapshot.
    #[must_use]
    pub fn has_snapshots(&self) -> bool {
        self.last_snapshot() > 0
    }

    /// The configuration that an entry holds.
    #[must_use]
    pub fn configuration_at(&self, cell: Cell) -> Option<&Configuration> {
        self.changes.get(&(self.term_at(cell)?, length(cell.index)))
    }

    /// The latest configuration of a node; `None` if that depends on its unknown log.
    #[must_use]
    pub fn configuration_of(&self, node: NodeId) -> Option<Configuration> {
        let log = self
            .row(node)?
            .log()
            .or(self.changes.is_empty().then_some(&[]))?;
        Some(
            self.membership()
                .of(&[&self.hidden_entries(), log].concat())
                .clone(),
        )
    }

    /// Whether the term of an entry was filled in, because the row shows only the snapshot that covers it.
    #[must_use]
    pub fn is_guessed(&self, cell: Cell) -> bool {
        self.row(cell.node)
            .is_some_and(|row| row.is_folded && cell.index < row.snapshot)
    }

    /// The table with other first members.
    pub fn with_members(&self, members: Option<Vec<NodeId>>) -> Result<Self, TableError> {
        Self {
            members,
            ..self.clone()
        }
        .checked()
    }

    /// The table with a configuration in an entry, or with an ordinary command, in all logs that have the entry.
    pub fn with_configuration(
        &self,
        index: u64,
        term: u64,
        configuration: Option<Configuration>,
    ) -> Result<Self, TableError> {
        let mut table = self.clone();
        let entry = (term, length(index));
        table.changes.remove(&entry);
        if term > 0 {
            table.changes.extend(configuration.map(|own| (entry, own)));
        }
        table.checked()
    }

    /// The configurations of the table. An entry that only repeats the members in force changes no majority, so it counts as
    /// an ordinary entry.
    pub(crate) fn membership(&self) -> Membership {
        let mut membership = Membership {
            first: plain(
                self.members
                    .clone()
                    .unwrap_or_else(|| self.nodes().collect()),
            ),
            changes: Changes::new(),
        };
        if self.changes.is_empty() {
            return membership;
        }
        let logs = self.whole_logs();
        for (&(term, index), new) in self.changes.iter().filter(|(entry, _)| entry.1 > 0) {
            let holder = logs
                .iter()
                .flatten()
                .find(|log| log.get(index - 1) == Some(&term));
            let is_repeated = holder.is_some_and(|log| {
                let old = membership.of(&log[..index - 1]);
                old.voters == new.voters
                    && sides(old).chain(sides(new)).all(|side| *side == old.voters)
            });
            if !is_repeated {
                membership.changes.insert((term, index), new.clone());
            }
        }
        membership
    }

    /// The highest index that a snapshot covers.
    pub(crate) fn last_snapshot(&self) -> usize {
        length(self.rows.iter().map(Row::snapshot).max().unwrap_or(0))
    }

    /// Whether the table has configurations, snapshots, a matchIndex, a lastApplied or a candidate.
    pub(crate) fn is_detailed(&self) -> bool {
        let has_details = |row: &Row| {
            row.snapshot > 0
                || row.is_candidate
                || row.applied.is_some()
                || !row.match_indexes.is_empty()
        };
        self.has_membership() || self.rows.iter().any(has_details)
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
