//! An entry, whichever logs have it.

use glassraft_base::{NodeId, Role};
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;
use glassraft_world::raft_log::LogEntry;

use crate::question::Moment;

/// The index and the term that identify an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EntryId {
    pub(crate) index: u64,
    pub(crate) term: u64,
}

impl EntryId {
    pub(crate) fn of(entry: &LogEntry) -> Self {
        Self {
            index: entry.index(),
            term: entry.term(),
        }
    }

    /// Whether a node has the entry in its log.
    pub(crate) fn is_in(self, node: &NodeFrame) -> bool {
        node.entry(self.index).map(LogEntry::term) == Some(self.term)
    }

    pub(crate) fn is_committed(self, moment: Moment<'_>) -> bool {
        let mut nodes = moment.nodes();
        nodes.any(|own| own.commit >= self.index && self.is_in(own))
            || !moment.frame.has_broken_assumptions()
                && moment.frame.committed_term(self.index) == Some(self.term)
    }

    /// The term of a committed entry that rules this one out: either it has the same index, or it is of a later term and so all
    /// entries of this one's term that are ever committed come before it.
    pub(crate) fn overruled_by(self, moment: Moment<'_>) -> Option<u64> {
        let (last_term, _) = moment.frame.last_committed()?;
        let rival = moment.frame.committed_term(self.index);
        rival
            .or((last_term > self.term).then_some(last_term))
            .or_else(|| {
                let mut serving = moment
                    .running()
                    .filter(|own| moment.system() == SystemKind::ZooKeeper && !own.is_starting);
                let later = serving.find(|own| {
                    own.role() == Some(Role::Leader) && is_left_behind(own, self.index, self.term)
                });
                later.map(|own| own.term)
            })
    }

    /// Whether the entry is not committed, and never can be. Once data has been wiped or restored, a log that has it may still win.
    pub(crate) fn is_lost(self, moment: Moment<'_>) -> bool {
        let is_held = || moment.nodes().any(|own| self.is_in(own));
        self.overruled_by(moment).is_some()
            && moment.frame.committed_term(self.index) != Some(self.term)
            && !(moment.frame.has_broken_assumptions() && is_held())
    }

    /// The nodes that have the entry, each with its index.
    pub(crate) fn copies(self, moment: Moment<'_>) -> Vec<(NodeId, u64)> {
        let holders = moment.nodes().filter(|own| self.is_in(own));
        holders.map(|own| (own.node, self.index)).collect()
    }
}

/// Whether a server of ZooKeeper that commits does so in a later epoch, and without the entry of this index and epoch. Unlike in Raft,
/// that rules the entry out, because a majority has adopted the new leader's whole history.
#[must_use]
pub fn is_left_behind(node: &NodeFrame, index: u64, epoch: u64) -> bool {
    node.leader.is_some()
        && node.term > epoch
        && index >= node.first_index
        && node.entry(index).map(LogEntry::term) != Some(epoch)
}
