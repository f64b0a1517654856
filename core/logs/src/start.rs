//! What real nodes start from.

use std::collections::BTreeMap;

use glassraft_base::{Configuration, NodeId};

use crate::consistency;
use crate::error::TableError;
use crate::example::Round;
use crate::history::{self, Effort, Possibility};
use crate::rank::{before, rank};
use crate::state::State;
use crate::table::{Table, node};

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
    match_indexes: BTreeMap<NodeId, u64>,
    members: Option<Vec<NodeId>>,
    configurations: Vec<(u64, Configuration)>,
    snapshot: u64,
    applied: Option<u64>,
    is_candidate: bool,
}

impl NodeStart {
    /// The terms of the node's entries from index 1, including those before the table's first index.
    #[must_use]
    pub fn log(&self) -> &[u64] {
        &self.log
    }

    /// The node's current term, which is at least that of its last entry.
    #[must_use]
    pub fn term(&self) -> u64 {
        self.term
    }

    /// The node's vote in its current term.
    #[must_use]
    pub fn vote(&self) -> Option<NodeId> {
        self.vote
    }

    /// The node's commit index, which is at most its last index.
    #[must_use]
    pub fn commit(&self) -> u64 {
        self.commit
    }

    /// Whether the node leads its term. A node that is down does not.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// Whether the node has crashed.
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

    /// A leader's matchIndex for a peer, which is below its nextIndex.
    #[must_use]
    pub fn match_index(&self, peer: NodeId) -> u64 {
        self.match_indexes.get(&peer).copied().unwrap_or(0)
    }

    /// The members before any configuration entry; `None` for all nodes.
    #[must_use]
    pub fn members(&self) -> Option<&[NodeId]> {
        self.members.as_deref()
    }

    /// The node's configuration entries with their indexes, including those that its snapshot covers.
    #[must_use]
    pub fn configurations(&self) -> &[(u64, Configuration)] {
        &self.configurations
    }

    /// The last index that the node's snapshot covers, or 0.
    #[must_use]
    pub fn snapshot(&self) -> u64 {
        self.snapshot
    }

    /// The node's lastApplied, from the end of its snapshot to its commit index.
    #[must_use]
    pub fn applied(&self) -> u64 {
        self.applied.unwrap_or(self.commit)
    }

    /// Whether the node is a candidate, which has counted no vote but its own. A node that is down is not.
    #[must_use]
    pub fn is_candidate(&self) -> bool {
        self.is_candidate
    }
}

impl Table {
    /// The state of each node, with unknown logs and everything that the table leaves open filled in.
    ///
    /// The raft crate checks almost nothing of what it is given, so a table that contradicts itself is refused here. A table
    /// is still accepted if no history is found for it, or if only the origin of a vote or a commit index is impossible.
    pub fn to_start(&self) -> Result<Vec<NodeStart>, TableError> {
        let state = consistency::resolve(self)?;
        // Without settings or unknown logs, a history would not fill in anything.
        let is_plain = !self.has_settings() && state.complete().is_some();
        let found = |possibility| match possibility {
            Possibility::Yes(history) => Some(history),
            _ => None,
        };
        let mut history = (!is_plain)
            .then(|| history::outline(&state, Effort::Quick))
            .and_then(found);
        if history::completion(&state, history.as_ref()).is_err() {
            // The outline does not heed the commit index of an unknown log.
            history = found(history::find(&state, Effort::Quick));
        }
        let logs = history::completion(&state, history.as_ref())?;
        let rounds = history.as_ref().map_or(&[][..], |it| it.example().rounds());
        let starts = state.rows().map(|(at, row)| NodeStart {
            log: logs[at].clone(),
            term: state.terms[at],
            vote: (state.vote(at)).unwrap_or_else(|| likely_vote(&state, &logs, rounds, at)),
            commit: row.least_commit().max(self.first_index - 1),
            leads: row.leads && !row.is_down,
            is_down: row.is_down,
            next_indexes: row.next_indexes.clone(),
            match_indexes: row.match_indexes.clone(),
            members: self.members.clone(),
            configurations: state.membership.held(&logs[at]),
            snapshot: row.snapshot,
            applied: row.applied,
            is_candidate: row.is_candidate && !row.is_down,
        });
        Ok(starts.collect())
    }
}

/// A vote that the table leaves open. It went to the leader of the node's term if it can have, because a node that
/// lags behind could otherwise win that term a second time.
fn likely_vote(
    state: &State<'_>,
    logs: &[Vec<u64>],
    rounds: &[Round],
    row: usize,
) -> Option<NodeId> {
    let term = state.terms[row];
    if let Some(round) = rounds.iter().find(|round| round.term() == term) {
        let earlier = round.logs_before();
        let is_asked = state
            .membership
            .of(&earlier[round.leader().index()])
            .is_voter(node(row));
        return (is_asked && rank(&earlier[row]) <= rank(&earlier[round.leader().index()]))
            .then_some(round.leader());
    }
    let tip = state.tip(term)?;
    let leader =
        (state.leader_of(term)).or_else(|| logs.iter().position(|log| log.starts_with(tip)))?;
    let lags = state.terms.iter().any(|&other| other < term);
    (lags || rank(before(&logs[row], term)) <= rank(before(tip, term))).then_some(node(leader))
}
