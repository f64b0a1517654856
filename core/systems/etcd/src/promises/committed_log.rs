//! The committed entries of a cluster, for Leader Completeness.

use glassraft_base::NodeId;
use glassraft_world::EventId;
use glassraft_world::promises::Evidence;

use super::entry::EntryText;
use super::log::ObservedLog;
use super::window::RecentItems;

/// The first node that learned that an entry is committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Commit {
    /// The term of the node. The entry was committed in this term or earlier.
    pub(super) term: u64,
    pub(super) node: NodeId,
    pub(super) at: EventId,
}

/// The committed entries, as in the log of the first node that learned of each. They stay here
/// even if every disk loses them.
#[derive(Clone, Debug, Default)]
pub(super) struct CommittedLog {
    log: ObservedLog,
    commits: RecentItems<Commit>,
}

impl CommittedLog {
    /// The index of the last committed entry.
    pub(super) fn last(&self) -> u64 {
        self.log.last()
    }

    pub(super) fn log(&self) -> &ObservedLog {
        &self.log
    }

    /// Adds the entries of a node's log up to its commit index.
    pub(super) fn extend(&mut self, log: &ObservedLog, commit_index: u64, commit: Commit) {
        if log.base() > self.last() {
            // The entries in between are unknown: the node got them in a snapshot.
            self.log.reset(log.base(), log.digest(log.base()));
            self.commits.reset(log.base());
        }
        for index in self.last() + 1..=commit_index.min(log.last()) {
            if let Some(entry) = log.entry(index) {
                // A log that a crash has taken back to before a snapshot has no digests.
                let digest = log.digest(index).or_else(|| self.log.digest_with(entry));
                self.log.push(entry.clone(), digest, commit.at);
                self.commits.push(commit);
            }
        }
    }

    /// The index of the last entry committed before a term.
    pub(super) fn last_before(&self, term: u64) -> u64 {
        self.commits.last_where(|commit| commit.term < term)
    }

    /// Checks that a leader's log has all committed entries up to `index`. Returns the first one
    /// that is missing. Entries covered by a snapshot count as present: the snapshot itself is
    /// checked when a node restores it.
    pub(super) fn find_missing(
        &self,
        leader: NodeId,
        term: u64,
        log: &ObservedLog,
        index: u64,
    ) -> Option<Evidence> {
        // Entries up to here are not remembered in one of the logs, and count as equal.
        let base = log.base().max(self.log.base());
        let common = index.min(log.last());
        let is_same = common <= base || log.is_same_through(&self.log, common);
        let missing = if index <= base || is_same && common == index {
            return None;
        } else if is_same {
            log.last().max(base) + 1
        } else {
            log.first_difference(&self.log, common)
        };
        let commit = self.commits.get(missing)?;
        let instead = match log.entry(missing) {
            Some(instead) => EntryText(Some(instead)).to_string(),
            None => "nothing".to_owned(),
        };
        let start = format!(
            "{leader} is the leader of term {term} but lacks {} at index {missing}, which was committed in term {} ({}",
            EntryText(self.log.entry(missing)),
            commit.term,
            commit.node
        );
        let cited =
            Evidence::from(start).with_citation(&format!(", event {}", commit.at.0), commit.at);
        Some(cited.then(format!("); it has {instead} there")))
    }
}
