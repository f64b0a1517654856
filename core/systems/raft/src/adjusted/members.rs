//! Makes the raft crate count votes and replicas by the latest configuration in the log (§6).

use std::rc::Rc;

use raft::eraftpb::{ConfChangeSingle, ConfChangeType};
use raft::{Changer, INVALID_ID, ProgressTracker};

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_world::raft_log::LogEntry;

use super::Adjusted;
use crate::configuration::{has_majority, is_joint};
use crate::log::indexed_configuration;

impl Adjusted {
    /// The latest configuration in the log, whether or not it is committed.
    pub(crate) fn configuration(&self) -> &Rc<Configuration> {
        self.configuration_at(self.last_in_effect())
    }

    /// The latest configuration up to an index, as far as the node still knows it.
    pub(crate) fn configuration_at(&self, index: u64) -> &Rc<Configuration> {
        let count = self.configurations.partition_point(|(at, _)| *at <= index);
        &self.configurations[count.saturating_sub(1)].1
    }

    pub(crate) fn configuration_index(&self) -> u64 {
        self.configurations.last().map_or(0, |(index, _)| *index)
    }

    pub(crate) fn is_configuration_committed(&self) -> bool {
        self.configuration_index() <= self.commit_index()
    }

    /// Whether the node's own vote is a majority.
    pub(crate) fn is_alone(&self) -> bool {
        has_majority(&self.counted, |node| node.raft_id() == self.raft.id)
    }

    pub(crate) fn has_committed_in_term(&self) -> bool {
        self.log().term_at(self.commit_index()) == Some(self.term())
    }

    /// 13\. Takes the configurations from entries that were just written, and forgets those that they have replaced.
    pub(super) fn follow_configurations(&mut self, written: &[LogEntry]) {
        let Some(first) = written.first() else {
            return;
        };
        self.before_overwriting(first.index(), written);
        let kept = self
            .configurations
            .partition_point(|(index, _)| *index < first.index());
        self.configurations.truncate(kept.max(1));
        let known = self.configuration_index();
        let later = written.iter().filter(|entry| entry.index() > known);
        self.configurations
            .extend(later.filter_map(indexed_configuration));
    }

    /// Makes the crate count by the configuration that is now in effect. Returns whether the majorities have changed.
    pub(crate) fn use_latest_configuration(&mut self) -> bool {
        let latest = self.deciding_members();
        let is_new = latest != self.counted;
        if is_new {
            self.count_by(&latest);
        }
        self.counted = latest;
        is_new
    }

    /// Lets a leader raise its commitIndex as far as its matchIndex allows.
    pub(crate) fn count_replicas(&mut self) {
        if self.role() == Role::Leader {
            self.raft.maybe_commit();
        }
    }

    /// Takes back a rise of commitIndex before anything has seen it.
    pub(crate) fn defer_commit(&mut self, known: u64) {
        self.raft.raft_log.committed = known.max(self.log().first() - 1);
    }

    /// Replaces the crate's majorities. It can reach a configuration only by valid changes, so these are made on a blank
    /// tracker.
    fn count_by(&mut self, configuration: &Configuration) {
        const VALID: &str = "a configuration has a member";
        let change = |kind: ConfChangeType| {
            move |node: &NodeId| ConfChangeSingle {
                change_type: kind as i32,
                node_id: node.raft_id(),
            }
        };
        let add = change(ConfChangeType::AddNode);
        let remove = change(ConfChangeType::RemoveNode);
        let Configuration {
            voters, outgoing, ..
        } = configuration;
        let first = if is_joint(configuration) {
            outgoing
        } else {
            voters
        };
        let mut blank = ProgressTracker::new(1);
        for member in first {
            let (next, added) = Changer::new(&blank).simple(&[add(member)]).expect(VALID);
            blank.apply_conf(next, added, 1);
        }
        let majorities = if is_joint(configuration) {
            let changes: Vec<_> = outgoing
                .iter()
                .map(remove)
                .chain(voters.iter().map(add))
                .collect();
            Changer::new(&blank)
                .enter_joint(false, &changes)
                .expect(VALID)
                .0
        } else {
            blank.conf().clone()
        };
        // 14. No progress is removed. The crate would panic in a leader that has none for itself.
        self.raft.mut_prs().apply_conf(majorities, Vec::new(), 1);
    }

    /// Becomes a follower, with the same term and vote.
    pub(crate) fn resign(&mut self) {
        self.raft.become_follower(self.term(), INVALID_ID);
    }
}
