//! What the changes do to the raft crate. Like `adjusted/`, this file needs checking when that crate is updated.

use raft::INVALID_ID;
use raft::eraftpb::Entry;

use glassraft_base::NodeId;

use crate::adjusted::Adjusted;

impl Adjusted {
    /// Becomes a follower in a term. That clears votedFor, unless the term is the current one.
    pub(super) fn follow_in(&mut self, term: u64) {
        self.raft.become_follower(term, INVALID_ID);
    }

    /// Changes currentTerm, and nothing else.
    pub(super) fn set_term(&mut self, term: u64) {
        self.raft.term = term;
    }

    pub(super) fn set_vote(&mut self, vote: Option<NodeId>) {
        self.raft.vote = vote.map_or(INVALID_ID, NodeId::raft_id);
    }

    /// Sets commitIndex. The node must halt if the index is beyond its log, because the crate would panic later.
    pub(super) fn set_commit_index(&mut self, index: u64) {
        self.raft.raft_log.committed = index;
    }

    /// Replaces the end of the log, from an index that is at most one beyond it, by at least one entry.
    pub(super) fn replace_from(&mut self, index: u64, mut entries: Vec<Entry>) {
        renumber(&mut entries, index);
        let log = &mut self.raft.raft_log;
        log.unstable.truncate_and_append(&entries);
        log.persisted = log.persisted.min(index - 1);
    }

    /// Gives a candidate the vote of one more voter.
    pub(super) fn count_vote(&mut self, voter: NodeId) {
        self.raft.mut_prs().record_vote(voter.raft_id(), true);
    }

    /// The nodes whose votes a candidate has counted, in no particular order.
    pub(super) fn counted_votes(&self) -> Vec<NodeId> {
        self.raft
            .prs()
            .votes()
            .keys()
            .copied()
            .filter_map(NodeId::from_raft)
            .collect()
    }

    pub(super) fn forget_votes(&mut self) {
        self.raft.mut_prs().reset_votes();
    }

    /// Sets a leader's nextIndex and matchIndex. The node must halt if nextIndex is more than one beyond its log.
    pub(super) fn set_progress(&mut self, follower: NodeId, next_index: u64, match_index: u64) {
        if let Some(progress) = self.raft.mut_prs().get_mut(follower.raft_id()) {
            progress.next_idx = next_index;
            progress.matched = match_index;
        }
    }
}

/// Gives entries consecutive indexes.
pub(super) fn renumber(entries: &mut [Entry], first: u64) {
    for (index, entry) in (first..).zip(entries) {
        entry.index = index;
    }
}
