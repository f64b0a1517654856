//! How a node reports the changed rules that it comes to in a step.
//!
//! Figure 2 cannot explain such a step, even if the correct rule would have had the same result. A change that acts
//! between the steps of Raft, or in the state machine, is not reported.

use glassraft_world::Note;
use glassraft_world::orders::RuleChange;

use crate::adjusted::Adjusted;
use crate::server::{Host, Server};

impl Adjusted {
    /// Records that the node has reached the rule that this change alters, if the change is in force. Returns whether it is.
    pub(crate) fn reaches(&mut self, change: RuleChange) -> bool {
        let is_broken = self.broken.contains(change);
        if is_broken {
            self.reached = self.reached.with(change);
        }
        is_broken
    }

    /// Records that the node has reached the rules that these changes alter, for each change that is in force.
    pub(crate) fn reach(&mut self, changes: &[RuleChange]) {
        for change in changes {
            self.reaches(*change);
        }
    }
}

impl Server {
    /// Notes the changes that the node has reached in the step that is about to end.
    pub(crate) fn note_reached(&mut self, host: &mut Host<'_>) {
        let reached = std::mem::take(&mut self.raft.reached);
        if reached.is_empty() {
            return;
        }
        // While a table is loaded, the settings have no changes, although Raft's copy of them does.
        for change in reached.iter().filter(|change| self.breaks(*change)) {
            host.note(Note::Reached(change as usize));
        }
    }
}
