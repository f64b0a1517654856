//! Whether a copy of the world loses writes that their clients take for granted.
//!
//! A leader is no success if it has got there by forgetting data: a primary of Redis that restarts with an empty disk makes its replicas
//! delete theirs, and so does a Raft leader that is elected by nodes whose disks have lied.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;
use glassraft_world::raft_log::{LogEntry, Subject};

use crate::leadership::working;
use crate::question::Moment;
use crate::quorum::reaches;

/// The newest write in a node's data that a client can rely on. A leader that has it also has the earlier ones.
struct LastWrite<'a> {
    index: u64,
    /// `None` if a server of Redis has got the write as a part of a full copy.
    entry: Option<&'a LogEntry>,
}

impl<'a> LastWrite<'a> {
    fn of(moment: Moment<'_>, node: &'a NodeFrame) -> Option<Self> {
        let index = if moment.system() == SystemKind::Redis {
            // A primary acknowledges every write at once.
            node.last_index()
        } else {
            let is_committed_write = |entry: &&LogEntry| {
                moment.frame.committed_term(entry.index()) == Some(entry.term())
                    && Subject::of_entry(entry).written_key().is_some()
            };
            node.newest_entries().find(is_committed_write)?.index()
        };
        Some(Self {
            index,
            entry: node.entry(index),
        })
    }

    fn is_missing_at(&self, leader: &NodeFrame) -> bool {
        let entries = self.entry.zip(leader.entry(self.index));
        leader.last_index() < self.index
            || entries.is_some_and(|(own, other)| own.data() != other.data())
    }
}

/// The leader at the `end` of a copy, if it lacks a write that some node had at the `start`. A write that the leader lacked from the
/// start counts only if the copy has brought the two nodes together, because that is what erases it.
pub(crate) fn forgetful_leader(start: Moment<'_>, end: Moment<'_>) -> Option<NodeId> {
    let leader = working(end)?;
    let loses_write = |holder: &NodeFrame| {
        let Some(write) = LastWrite::of(start, holder) else {
            return false;
        };
        if !write.is_missing_at(leader) {
            return false;
        }
        match working(start).filter(|former| write.is_missing_at(former)) {
            Some(former) => {
                !reaches(start.frame, former.node, holder.node)
                    && reaches(end.frame, leader.node, holder.node)
            }
            None => true,
        }
    };
    start.nodes().any(loses_write).then_some(leader.node)
}
