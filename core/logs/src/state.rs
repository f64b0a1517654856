//! A table with its defaults resolved, as the answers need it.

use glassraft_base::NodeId;

use crate::history_step::Held;
use crate::membership::Membership;
use crate::rank::{length, rank};
use crate::row::Row;
use crate::table::{MAX_ENTRIES, Table, node};

/// What nodes may do. Real systems depart from Figure 2 in two safe ways, which let them reach further tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rules {
    Figure2,
    /// A leader sends entries while it writes them, and may lose them in a crash (§10.2.1 of Ongaro's dissertation).
    EarlySending,
    /// A node keeps its commit index when it restarts.
    DurableCommit,
    /// Both departures from Figure 2: early sending, and a durable commit index.
    Lenient,
}

impl Rules {
    pub(crate) fn may_send_early(self) -> bool {
        matches!(self, Self::EarlySending | Self::Lenient)
    }

    pub(crate) fn may_keep_commit(self) -> bool {
        matches!(self, Self::DurableCommit | Self::Lenient)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct State<'a> {
    pub table: &'a Table,
    /// The log of each node from index 1; `None` if it is unknown.
    pub logs: Vec<Option<Vec<u64>>>,
    /// The current term of each node.
    pub terms: Vec<u64>,
    pub highest: u64,
    /// Whether the table names a term, a vote or a leader. If it does, no term after the highest has begun.
    pub is_dated: bool,
    pub membership: Membership,
}

impl<'a> State<'a> {
    /// Resolves the defaults of a table. A leader whose term is not named leads `open_term`, or else the term of its last entry.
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
        let mut state = Self {
            table,
            logs,
            terms: named.iter().map(|term| term.unwrap_or(highest)).collect(),
            highest,
            is_dated: has_votes || named.iter().any(Option::is_some),
            membership: table.membership(),
        };
        if table.rows.iter().any(Row::is_candidate) {
            state.open_election(&named);
        }
        state
    }

    /// Candidates whose term is not named stand in the highest one, or in the next if that had a leader. Where there is a
    /// leader, its followers have not heard of the election, unless they have voted in it.
    fn open_election(&mut self, named: &[Option<u64>]) {
        let rows = &self.table.rows;
        let is_taken = self.highest == 0
            || self.tip(self.highest).is_some()
            || self.leader_of(self.highest).is_some();
        let is_open = rows
            .iter()
            .any(|row| row.is_candidate && row.term.is_none());
        self.highest += u64::from(is_taken && is_open);
        self.is_dated = true;
        let led = self
            .rows()
            .filter(|(_, row)| row.leads)
            .map(|(at, _)| self.terms[at])
            .max();
        for (at, row) in self.rows().filter(|&(at, _)| named[at].is_none()) {
            let chosen = row.vote.flatten().map(|candidate| &rows[candidate.index()]);
            let last = rank(row.log().unwrap_or_default()).0;
            self.terms[at] = match chosen.filter(|other| other.is_candidate) {
                Some(candidate) => candidate.term,
                None => led.filter(|&term| !row.is_candidate && term >= last),
            }
            .unwrap_or(self.highest);
        }
    }

    /// Whether a log is more up-to-date than another, whatever terms the snapshots cover.
    pub(crate) fn outranks(&self, log: &[u64], other: &[u64]) -> bool {
        rank(log) > rank(other) && rank(log) >= self.table.guess.until
    }

    pub(crate) fn snapshot(&self, row: usize) -> usize {
        length(self.table.rows[row].snapshot)
    }

    pub(crate) fn least_commit(&self, row: usize) -> usize {
        length(self.table.rows[row].least_commit())
    }

    /// The matchIndex that the table names for a follower of a term's leader.
    pub(crate) fn matched(&self, term: u64, row: usize) -> Option<usize> {
        self.table.rows[self.leader_of(term)?]
            .match_index(node(row))
            .map(length)
    }

    /// Whether the table shows a node as a candidate in a term, so that it has neither led it nor heard from its leader.
    pub(crate) fn still_stands(&self, row: usize, term: u64) -> bool {
        self.table.rows[row].is_candidate && self.terms[row] == term
    }

    /// Whether a history must bring a node into its term. Where not all are members, some never hear of it.
    pub(crate) fn must_reach_term(&self, row: usize) -> bool {
        self.is_dated
            && (!self.table.has_membership()
                || self.table.rows[row].term.is_some()
                || self.vote(row).is_some())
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
            let shown = &log[self.table.hidden()..];
            let mut own = row.bare().with_log(Some(shown.to_vec()));
            if shown.len() > MAX_ENTRIES && !own.is_folded {
                // Only a snapshot lets a row be so long.
                own.snapshot = self.table.last_snapshot().min(log.len()) as u64;
                own.is_folded = true;
            }
            let commit = row
                .commit
                .max(row.applied)
                .map(|index| index.max(own.snapshot));
            own.with_term((!is_shown).then_some(self.highest))
                .with_commit(commit)
        });
        Table {
            rows: rows.collect(),
            ..self.table.clone()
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

    /// Whether the table shows that a node was a candidate in a term, even if it has left that term since.
    pub(crate) fn has_stood(&self, row: usize, term: u64) -> bool {
        let is_for_it =
            |(at, own): (usize, &Row)| self.terms[at] == term && own.vote == Some(Some(node(row)));
        self.still_stands(row, term) || self.rows().any(is_for_it)
    }

    /// Whether a node may have voted for a candidate, and was not its rival.
    pub(crate) fn may_back(&self, row: usize, term: u64, candidate: usize) -> bool {
        self.may_vote(row, term, candidate) && (row == candidate || !self.has_stood(row, term))
    }

    /// The commit index that the table names. For a node that is down it is the last before the crash, unless it is 0.
    pub(crate) fn commit(&self, row: usize) -> Option<usize> {
        let own = &self.table.rows[row];
        own.commit
            .filter(|&index| index > 0 || !own.is_down)
            .map(length)
    }

    /// The commit index that the table names for the leader that it names.
    pub(crate) fn final_commit_of_leader(&self, term: u64) -> Option<usize> {
        self.commit(self.leader_of(term)?)
    }

    /// Whether nodes hold all that the table states. A table without settings states only logs.
    pub(crate) fn is_met_by(&self, nodes: &[Held]) -> bool {
        let has_settings = self.table.has_settings();
        let meets = |((at, row), own): ((usize, &Row), &Held)| {
            // A real node has forgotten what comes before the last entry of its snapshot.
            let kept = own.snapshot.saturating_sub(1);
            let is_kept = |entry: &&(u64, _)| length(entry.0) > own.snapshot;
            let is_matched = |(peer, &index): (&NodeId, &u64)| {
                own.matched.get(peer.index()).copied().unwrap_or(0) == length(index)
            };
            self.logs[at]
                .as_ref()
                .is_none_or(|log| log.get(kept..) == own.log.get(kept..))
                && (own.snapshot == self.snapshot(at) || row.log.is_none() && row.snapshot == 0)
                && self
                    .membership
                    .held(&own.log)
                    .iter()
                    .filter(is_kept)
                    .eq(own.configurations.iter().filter(is_kept))
                && row.applied.is_none_or(|index| length(index) == own.applied)
                && row.match_indexes.iter().all(is_matched)
                && (own.is_candidate || !row.is_candidate)
                && self.has_reached(at, own.term)
                && (!self.must_reach_term(at) || self.terms[at] == own.term)
                && row.vote.is_none_or(|vote| vote == own.vote)
                && self.commit(at).is_none_or(|index| index == own.commit)
                && row.is_down == own.is_down
                && (row.leads == own.leads || !has_settings || own.is_down && own.leads)
        };
        nodes.len() == self.size() && self.rows().zip(nodes).all(meets)
    }

    /// The vote of a node, if the table names or implies it: a leader or a candidate has voted for itself.
    pub(crate) fn vote(&self, row: usize) -> Option<Option<NodeId>> {
        let itself = node(row);
        let is_chosen = self.rows().any(|(at, other)| {
            other.vote == Some(Some(itself)) && self.terms[at] == self.terms[row]
        });
        let own = &self.table.rows[row];
        own.vote
            .or((own.leads || own.is_candidate || is_chosen).then_some(Some(itself)))
    }

    /// The longest prefix that a node with a known log has committed, with that node.
    pub(crate) fn committed(&self) -> Option<(usize, &[u64])> {
        let prefixes = self
            .known()
            .into_iter()
            .filter_map(|(row, log)| Some((row, log.get(..self.least_commit(row))?)));
        let shown = prefixes.filter(|(_, prefix)| prefix.len() > self.table.hidden());
        shown.rev().max_by_key(|(_, prefix)| prefix.len())
    }
}
