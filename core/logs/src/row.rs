//! What a table says about one node.

use std::collections::BTreeMap;

use glassraft_base::NodeId;

use crate::rank::{rank, shared};

/// One node of a table: its log, and as much of its state as the table names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    pub(crate) log: Option<Vec<u64>>,
    pub(crate) term: Option<u64>,
    pub(crate) vote: Option<Option<NodeId>>,
    pub(crate) commit: Option<u64>,
    pub(crate) leads: bool,
    pub(crate) is_down: bool,
    pub(crate) next_indexes: BTreeMap<NodeId, u64>,
    pub(crate) match_indexes: BTreeMap<NodeId, u64>,
    pub(crate) applied: Option<u64>,
    pub(crate) is_candidate: bool,
    pub(crate) snapshot: u64,
    /// Whether the table leaves out the terms before the last entry of the snapshot, so that they are filled in.
    pub(crate) is_folded: bool,
}

impl Row {
    /// A node with entries of these terms, or with an unknown log.
    #[must_use]
    pub fn new(log: Option<Vec<u64>>) -> Self {
        Self::default().with_log(log)
    }

    /// The terms of the node's entries from the table's first index on; `None` if the log is unknown.
    #[must_use]
    pub fn log(&self) -> Option<&[u64]> {
        self.log.as_deref()
    }

    /// The node's current term, if the table names it.
    #[must_use]
    pub fn term(&self) -> Option<u64> {
        self.term
    }

    /// The node's vote, if the table names it. `Some(None)` says that it has not voted.
    #[must_use]
    pub fn vote(&self) -> Option<Option<NodeId>> {
        self.vote
    }

    /// The node's commit index, if the table names it.
    #[must_use]
    pub fn commit(&self) -> Option<u64> {
        self.commit
    }

    /// Whether the node is the leader of its term.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// Whether the node has crashed.
    #[must_use]
    pub fn is_down(&self) -> bool {
        self.is_down
    }

    /// The node's nextIndex for a peer, if the table names it.
    #[must_use]
    pub fn next_index(&self, peer: NodeId) -> Option<u64> {
        self.next_indexes.get(&peer).copied()
    }

    /// This row with another log.
    #[must_use]
    pub fn with_log(self, log: Option<Vec<u64>>) -> Self {
        Self {
            is_folded: self.is_folded && log.is_some(),
            log,
            ..self
        }
    }

    /// This row with another current term.
    #[must_use]
    pub fn with_term(self, term: Option<u64>) -> Self {
        Self { term, ..self }
    }

    /// This row with another vote.
    #[must_use]
    pub fn with_vote(self, vote: Option<Option<NodeId>>) -> Self {
        Self { vote, ..self }
    }

    /// This row with another commit index.
    #[must_use]
    pub fn with_commit(self, commit: Option<u64>) -> Self {
        Self { commit, ..self }
    }

    /// This row as a leader, or as a follower, which has no nextIndex.
    #[must_use]
    pub fn with_leading(mut self, leads: bool) -> Self {
        self.next_indexes.retain(|_, _| leads);
        self.match_indexes.retain(|_, _| leads);
        self.is_candidate &= !leads;
        Self { leads, ..self }
    }

    /// This row with its node down or up.
    #[must_use]
    pub fn with_down(self, is_down: bool) -> Self {
        Self { is_down, ..self }
    }

    /// This row with another nextIndex for a peer.
    #[must_use]
    pub fn with_next_index(mut self, peer: NodeId, index: Option<u64>) -> Self {
        match index {
            Some(index) => self.next_indexes.insert(peer, index),
            None => self.next_indexes.remove(&peer),
        };
        self
    }

    /// The last index that the node's snapshot covers, or 0. [`Row::log`] includes the covered entries.
    #[must_use]
    pub fn snapshot(&self) -> u64 {
        self.snapshot
    }

    /// The node's lastApplied, if the table names it.
    #[must_use]
    pub fn applied(&self) -> Option<u64> {
        self.applied
    }

    /// The node's matchIndex for a peer, if the table names it.
    #[must_use]
    pub fn match_index(&self, peer: NodeId) -> Option<u64> {
        self.match_indexes.get(&peer).copied()
    }

    /// Whether the node is a candidate in its term.
    #[must_use]
    pub fn is_candidate(&self) -> bool {
        self.is_candidate
    }

    /// This row with a snapshot up to another index. Before that index, its log may have 0 for unknown terms.
    #[must_use]
    pub fn with_snapshot(self, snapshot: u64) -> Self {
        Self {
            is_folded: self.is_folded && snapshot >= self.snapshot,
            snapshot,
            ..self
        }
    }

    /// This row with another lastApplied.
    #[must_use]
    pub fn with_applied(self, applied: Option<u64>) -> Self {
        Self { applied, ..self }
    }

    /// This row with another matchIndex for a peer.
    #[must_use]
    pub fn with_match_index(mut self, peer: NodeId, index: Option<u64>) -> Self {
        match index {
            Some(index) => self.match_indexes.insert(peer, index),
            None => self.match_indexes.remove(&peer),
        };
        self
    }

    /// This row as a candidate, which does not lead, or no longer as one.
    #[must_use]
    pub fn with_candidacy(self, is_candidate: bool) -> Self {
        let leads = self.leads && !is_candidate;
        Self {
            is_candidate,
            ..self.with_leading(leads)
        }
    }

    /// A row with only this one's log and snapshot.
    pub(crate) fn bare(&self) -> Self {
        Self {
            snapshot: self.snapshot,
            is_folded: self.is_folded,
            ..Self::new(self.log.clone())
        }
    }

    /// The index up to which the row shows that the node has committed.
    pub(crate) fn least_commit(&self) -> u64 {
        self.commit
            .max(self.applied)
            .unwrap_or(0)
            .max(self.snapshot)
    }
}

/// Commits up to an index on each node, as far as it agrees with the most up-to-date log.
pub(crate) fn commit_everywhere(rows: &mut [Row], first_index: u64, index: u64) {
    let logs = rows.iter().filter_map(Row::log);
    let best = logs
        .max_by_key(|log| rank(log))
        .unwrap_or_default()
        .to_vec();
    for row in rows {
        row.commit = row.log().map(|log| {
            let held = first_index - 1 + shared(log, &best) as u64;
            // An index beyond every log stays, so that it is reported.
            if log == best { index } else { index.min(held) }
        });
    }
}
