//! What a node has in its log, for pictures of several logs beside each other.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::orders::Order;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, DiskChange, founded_cluster};

use super::{Frame, NodeFrame, NodeState};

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

    /// The term of the entry that is committed at an index, even if no log has it any more.
    #[must_use]
    pub fn committed_term(&self, index: u64) -> Option<u64> {
        let mut terms = self.committed.iter();
        let found = terms.find(|(_, last)| index > 0 && **last >= index);
        found.map(|(term, _)| *term)
    }

    /// The term and the index of the last entry that any node has committed.
    #[must_use]
    pub fn last_committed(&self) -> Option<(u64, u64)> {
        let last = self.committed.last_key_value();
        last.map(|(term, index)| (*term, *index))
    }

    /// Whether a disk has lost or changed what it had synced, or a message was made up. Raft's guarantees do not hold after that.
    #[must_use]
    pub fn has_broken_assumptions(&self) -> bool {
        self.has_broken_assumptions
    }

    pub(super) fn note_assumptions(&mut self, action: &Action) {
        self.has_broken_assumptions |= match action {
            Action::Wipe { node } => self
                .node(*node)
                .is_some_and(|own| own.state != NodeState::Removed),
            Action::Disk { change, .. } => *change == DiskChange::Lies(true),
            _ => {
                founded_cluster(action).is_some()
                    || matches!(action.order(), Some(Order::Hand { .. }))
            }
        };
    }

    pub(super) fn note_commit_at_crash(&mut self, node: NodeId) {
        let commit = self.node(node).map_or(0, |own| own.commit);
        Rc::make_mut(&mut self.commit_at_crash).insert(node, commit);
    }

    /// The index up to which a node knows its entries to be committed, or knew it when it went down. A picture shows this,
    /// so that a crashed node seems neither to forget nor to learn anything.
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
