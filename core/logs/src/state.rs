//! A table with its defaults resolved, as the answers need it.

use glassraft_base::NodeId;

use crate::rank::rank;
use crate::row::Row;
use crate::table::{Table, length, node};

#[derive(Clone, Debug)]
pub(crate) struct State<'a> {
    pub table: &'a Table,
    /// From index 1.
    pub logs: Vec<Option<Vec<u64>>>,
    /// The current term of each node.
    pub terms: Vec<u64>,
    pub highest: u64,
    /// Whether the table names a term, a vote or a leader. If it does, no term after the highest has begun.
    pub is_dated: bool,
}

impl<'a> State<'a> {
    /// A leader whose term is not named leads `open_term`, or else the term of its last entry.
    pub(crate) fn new(table: &'a Table, open_term: Option<u64>) -> Self {
        let logs = table.whole_logs();
        let own = |(row, log): (&Row, &Option<Vec<u64>>)| {
            let last = rank(log.as_deref().unwrap_or_default()).0;
            row.term
                .or(row.leads.then_some(open_term.unwrap_or(last).max(1)))
        };
        let named: Vec<Option<u64>> = table.rows.iter().zip(&logs).map(own).collect();
        let has_votes = table.rows.iter().any(|row| row.vote.flatten().is_some());
        let least = table.highest_term().max(u64::from(has_votes));
        let highest = named.iter().flatten().copied().fold(least, u64::max);
        Self {
            table,
            logs,
            terms: named.iter().map(|term| term.unwrap_or(highest)).collect(),
            highest,
            is_dated: has_votes || named.iter().any(Option::is_some),
        }
    }

    pub(crate) fn size(&self) -> usize {
        self.logs.len()
    }

    pub(crate) fn rows(&self) -> impl Iterator<Item = (usize, &'a Row)> + use<'a> {
        self.table.rows.iter().enumerate()
    }

    /// The known logs, with their rows.
    pub(crate) fn known(&self) -> Vec<(usize, &[u64])> {
        let rows = self.logs.iter().enumerate();
        rows.filter_map(|(row, log)| Some((row, log.as_deref()?)))
            .collect()
    }

    /// All logs, unless one is unknown.
    pub(crate) fn complete(&self) -> Option<Vec<Vec<u64>>> {
        self.logs.iter().cloned().collect()
    }

    /// The table with these logs after all nodes have restarted, in its highest term.
    pub(crate) fn restarted(&self, logs: &[Vec<u64>]) -> Table {
        let is_shown = logs.iter().any(|log| rank(log).0 >= self.highest);
        let rows = self.table.rows.iter().zip(logs).map(|(row, log)| {
            Row::new(Some(log[self.table.hidden()..].to_vec()))
                .with_term((!is_shown).then_some(self.highest))
                .with_commit(row.commit)
        });
        Table {
            rows: rows.collect(),
            first_index: self.table.first_index,
        }
    }

    /// The node that the table names as the leader of a term.
    pub(crate) fn leader_of(&self, term: u64) -> Option<usize> {
        let mut rows = self.rows();
        rows.position(|(at, row)| row.leads && self.terms[at] == term)
    }

    /// The log of a term's leader at the end of that term, as far as the table shows it.
    pub(crate) fn tip(&self, term: u64) -> Option<&[u64]> {
        let ends = self
            .logs
            .iter()
            .flatten()
            .map(|log| &log[..log.partition_point(|&it| it <= term)]);
        let written = ends
            .filter(|log| log.last() == Some(&term))
            .max_by_key(|log| log.len());
        written.or_else(|| self.logs[self.leader_of(term)?].as_deref())
    }

    /// Whether a node can have seen a term.
    pub(crate) fn has_reached(&self, row: usize, term: u64) -> bool {
        !self.is_dated || self.terms[row] >= term
    }

    /// Whether the settings allow that a node has voted for a candidate in a term.
    pub(crate) fn may_vote(&self, row: usize, term: u64, candidate: usize) -> bool {
        let is_for_it = |vote: Option<NodeId>| vote.is_some_and(|it| it.index() == candidate);
        self.has_reached(row, term)
            && (!self.is_dated || self.terms[row] > term || self.vote(row).is_none_or(is_for_it))
    }

    /// The vote of a node, if the table names or implies it: a leader or a candidate has voted for itself.
    pub(crate) fn vote(&self, row: usize) -> Option<Option<NodeId>> {
        let itself = node(row);
        let is_chosen = self.rows().any(|(at, other)| {
            other.vote == Some(Some(itself)) && self.terms[at] == self.terms[row]
        });
        let own = &self.table.rows[row];
        own.vote
            .or((own.leads || is_chosen).then_some(Some(itself)))
    }

    /// The longest prefix that a node with a known log has committed, with that node.
    pub(crate) fn committed(&self) -> Option<(usize, &[u64])> {
        let prefixes = self
            .known()
            .into_iter()
            .filter_map(|(row, log)| Some((row, log.get(..length(self.table.rows[row].commit?))?)));
        let shown = prefixes.filter(|(_, prefix)| prefix.len() > self.table.hidden());
        shown.rev().max_by_key(|(_, prefix)| prefix.len())
    }
}
