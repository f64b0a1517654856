//! The snapshots of the paper's Raft.
//!
//! A snapshot from a table or from a hand-made message can stand for entries that no log has ever shown. Only its last
//! index and term are then known, but by Log Matching these two identify all of its entries.

use glassraft_base::NodeId;
use glassraft_world::EventId;
use glassraft_world::promises::{Evidence, FirstSeen};

use super::committed_log::Commit;
use super::log::ObservedLog;
use super::window::MAX_REMEMBERED;

#[derive(Clone, Debug, Default)]
pub(super) struct SnapshotChecker {
    /// The term at each index, as the first node had it that applied this entry or restored a snapshot up to it.
    terms: FirstSeen<u64, u64, MAX_REMEMBERED>,
    /// The last index and term of the longest snapshot that a node has restored.
    longest: Option<(u64, u64, Commit)>,
}

impl SnapshotChecker {
    /// Checks State Machine Safety for a node that has reached an entry, by applying it or by restoring a snapshot.
    pub(super) fn reach(
        &mut self,
        index: u64,
        term: u64,
        node: NodeId,
        at: EventId,
    ) -> Option<Evidence> {
        let (first, first_at) = self.terms.other(&index, &term, node, at)?;
        Some(Evidence::from(format!("at index {index}, the state machine of {node} has an entry from term {term}, but that of {first} had \
             one from another term")).citing(first_at))
    }

    /// Records and checks a snapshot that a node has restored, and whose entries it therefore considers committed.
    pub(super) fn restore(&mut self, index: u64, term: u64, commit: Commit) -> Option<Evidence> {
        if self.longest.is_none_or(|(longest, ..)| index > longest) {
            self.longest = Some((index, term, commit));
        }
        self.reach(index, term, commit.node, commit.at)
    }

    /// Leader Completeness for the entries of the longest snapshot.
    pub(super) fn find_missing(
        &self,
        leader: NodeId,
        term: u64,
        log: &ObservedLog,
    ) -> Option<Evidence> {
        let (index, last_term, commit) = self.longest?;
        let has_entry = index <= log.base()
            || log
                .entry(index)
                .is_some_and(|entry| entry.term() == last_term);
        (commit.term < term && !has_entry).then(|| {
            Evidence::from(format!("{leader} is the leader of term {term} but lacks the entry from term {last_term} at index {index}, \
                 which is in the snapshot of {}",
                commit.node)).citing(commit.at)
        })
    }
}
