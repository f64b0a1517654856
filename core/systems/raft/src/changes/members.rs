//! The changes of which configuration a node uses, and of whom it counts.

use std::rc::Rc;

use glassraft_base::Configuration;
use glassraft_world::orders::RuleChange::{
    CountNewMembersOnly, CountOldMembersOnly, ForgetConfiguration, KeepOverwrittenConfiguration,
    UseCommittedConfiguration,
};
use glassraft_world::raft_log::LogEntry;

use crate::adjusted::Adjusted;
use crate::configuration::{configuration_of, is_joint, of_members};

impl Adjusted {
    /// The index up to which the configurations in the log take effect.
    pub(crate) fn last_in_effect(&self) -> u64 {
        if self.broken.contains(UseCommittedConfiguration) {
            self.commit_index()
        } else {
            u64::MAX
        }
    }

    /// The configuration whose majorities decide.
    pub(crate) fn deciding_members(&self) -> Rc<Configuration> {
        let present = self.configuration();
        if is_joint(present) && self.broken.contains(CountOldMembersOnly) {
            Rc::new(of_members(present.outgoing.clone()))
        } else if is_joint(present) && self.broken.contains(CountNewMembersOnly) {
            Rc::new(of_members(present.voters.clone()))
        } else {
            Rc::clone(present)
        }
    }

    /// Records the changed rules that apply when the node checks for a majority.
    pub(crate) fn reach_majorities(&mut self) {
        if is_joint(self.configuration()) {
            self.reach(&[CountOldMembersOnly, CountNewMembersOnly]);
        }
    }

    /// Records the changed rule that applies if the node's commitIndex has moved from `before` past a configuration.
    pub(super) fn reach_committed_configuration(&mut self, before: u64) {
        if self.configuration_at(before) != self.configuration_at(self.commit_index()) {
            self.reach(&[UseCommittedConfiguration]);
        }
    }

    /// Lets the changed rules act just before the entries from `first` on are overwritten.
    pub(crate) fn before_overwriting(&mut self, first: u64, written: &[LogEntry]) {
        if self.broken.contains(UseCommittedConfiguration)
            && written
                .iter()
                .any(|entry| configuration_of(entry).is_some())
        {
            self.reach(&[UseCommittedConfiguration]);
        }
        if self.configurations.iter().any(|(index, _)| *index >= first)
            && self.reaches(KeepOverwrittenConfiguration)
        {
            for (index, _) in &mut self.configurations {
                *index = (first - 1).min(*index);
            }
        }
    }

    /// Lets the changed rules act after a starting node has read the configurations on its disk.
    pub(crate) fn after_start(&mut self, initial: &Rc<Configuration>) {
        self.reach(&[UseCommittedConfiguration]);
        if self.reaches(ForgetConfiguration) {
            self.configurations = vec![(0, Rc::clone(initial))];
            self.use_latest_configuration();
        }
    }
}
