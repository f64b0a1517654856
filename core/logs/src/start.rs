//! What real nodes start from.

use std::collections::BTreeMap;

use glassraft_base::NodeId;

use crate::error::TableError;
use crate::invariants;
use crate::table::{HIDDEN_TERM, Table};

/// The complete state of one node at the start of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeStart {
    log: Vec<u64>,
    term: u64,
    vote: Option<NodeId>,
    commit: u64,
    leads: bool,
    is_down: bool,
    next_indexes: BTreeMap<NodeId, u64>,
}

impl NodeStart {
    /// The terms of its entries from index 1, including those before the table's first index.
    #[must_use]
    pub fn log(&self) -> &[u64] {
        &self.log
    }

    /// Its current term, which is at least that of its last entry.
    #[must_use]
    pub fn term(&self) -> u64 {
        self.term
    }

    /// Its vote in that term.
    #[must_use]
    pub fn vote(&self) -> Option<NodeId> {
        self.vote
    }

    /// Its commit index, which is at most its last index.
    #[must_use]
    pub fn commit(&self) -> u64 {
        self.commit
    }

    /// Whether it leads its term. A node that is down does not.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// Whether it has crashed.
    #[must_use]
    pub fn is_down(&self) -> bool {
        self.is_down
    }

    /// A leader's nextIndex for a peer, from 1 to just after its last entry.
    #[must_use]
    pub fn next_index(&self, peer: NodeId) -> u64 {
        let named = self.next_indexes.get(&peer).copied();
        named.unwrap_or(self.log.len() as u64 + 1)
    }
}

impl Table {
    /// The state of each node, with unknown logs and everything that the table leaves open filled in.
    ///
    /// The raft crate checks almost nothing of what it is given, so an impossible table is refused here.
    pub fn to_start(&self) -> Result<Vec<NodeStart>, TableError> {
        let logs = self.whole_logs();
        invariants::check(&invariants::known(&logs), logs.len())?;
        let highest = self.highest_term();
        let starts = self
            .nodes()
            .zip(&self.rows)
            .zip(logs)
            .map(|((node, row), known)| {
                let log = known.unwrap_or_else(|| vec![HIDDEN_TERM; self.hidden()]);
                NodeStart {
                    term: row.term.unwrap_or(highest.max(u64::from(row.leads))),
                    vote: row.vote.unwrap_or(row.leads.then_some(node)),
                    commit: row.commit.unwrap_or(0).max(self.first_index - 1),
                    leads: row.leads && !row.is_down,
                    is_down: row.is_down,
                    next_indexes: row.next_indexes.clone(),
                    log,
                }
            });
        Ok(starts.collect())
    }
}
