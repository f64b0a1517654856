//! What a leader needs before it can commit an entry.

use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;

/// The first thing that a leader lacks for the commit of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CommitNeed {
    /// The entry is not in the leader's log.
    TheEntry,
    /// The entry is from an earlier term, and the leader has none of its own (Figure 8).
    OwnEntry,
    /// The leader needs the acknowledgements of a quorum, for the entry or for a later one of its own term.
    Quorum,
}

/// What a leader needs before it can commit the entry with this index and term.
#[must_use]
pub fn commit_need(leader: &NodeFrame, index: u64, term: u64) -> CommitNeed {
    if leader.entry(index).map(LogEntry::term) != Some(term) {
        CommitNeed::TheEntry
    } else if leader.term_at(leader.last_index()) < Some(leader.term) {
        CommitNeed::OwnEntry
    } else {
        CommitNeed::Quorum
    }
}
