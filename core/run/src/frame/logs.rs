//! What a node has in its log, for pictures of several logs beside each other.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::raft_log::LogEntry;

use super::{Frame, NodeFrame};

/// The maximum number of [`NodeFrame::newest_entries()`].
const MAX_NEWEST_ENTRIES: usize = 256;

impl NodeFrame {
    /// The last 256 entries of the log, the newest first.
    pub fn newest_entries(&self) -> impl Iterator<Item = &LogEntry> {
        let first = self.log.len().saturating_sub(MAX_NEWEST_ENTRIES);
        let offsets = (first..self.log.len()).rev();
        offsets.filter_map(|offset| self.log.get(offset))
    }

    /// Whether the node has an entry on its disk: in its log or, if it is compacted, in a snapshot. Index and
    /// term identify an entry.
    #[must_use]
    pub fn has_on_disk(&self, index: u64, term: u64) -> bool {
        let is_compacted = index < self.first_index;
        let is_same = || self.entry(index).map(LogEntry::term) == Some(term);
        self.synced >= index && (is_compacted || is_same())
    }
}

impl Frame {
    /// A node commits its entries up to an index.
    pub(super) fn commit(&mut self, node: NodeId, index: u64) {
        let Some(node) = self.nodes.get(node.index()) else {
            return;
        };
        let new = (node.commit + 1..=index).filter_map(|index| node.entry(index));
        for entry in new {
            let last = self.committed.get(&entry.term()).copied();
            if last < Some(entry.index()) {
                Rc::make_mut(&mut self.committed).insert(entry.term(), entry.index());
            }
        }
    }

    pub(super) fn note_commit_at_crash(&mut self, node: NodeId) {
        let commit = self.node(node).map_or(0, |own| own.commit);
        Rc::make_mut(&mut self.commit_at_crash).insert(node, commit);
    }

    /// The index up to which a node knows its entries to be committed, or knew it when it went down. A picture shows this,
    /// so that a crashed node seems neither to forget nor to learn anything.
    #[doc(hidden)]
    #[must_use]
    pub fn shown_commit(&self, node: &NodeFrame) -> u64 {
        let at_crash = self.commit_at_crash.get(&node.node).copied().unwrap_or(0);
        self.known_commit(node).min(at_crash.max(node.commit))
    }

    /// The index up to which the entries of a node are committed: as it knows itself or, if it is down, as any node has
    /// ever known.
    #[must_use]
    pub fn known_commit(&self, node: &NodeFrame) -> u64 {
        if node.role().is_some() {
            return node.commit;
        }
        // Of two entries of a term, the later one is never committed without the earlier one.
        let is_committed = |entry: &&LogEntry| {
            let last = self.committed.get(&entry.term());
            last.is_some_and(|last| entry.index() <= *last)
        };
        let known = node.newest_entries().find(is_committed);
        known.map_or(node.commit, |entry| entry.index().max(node.commit))
    }
}
