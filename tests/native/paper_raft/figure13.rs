//! Snapshots, transcribed from §7 and Figure 13 of the paper. A snapshot travels in one chunk, so steps 2 to 4 of the
//! figure, which put the chunks together, have nothing to do.

use std::rc::Rc;

use super::figure2::Server;
use super::section6::Members;
use super::section8::StateMachine;

/// A new server has one with the index 0, which holds the initial configuration.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Snapshot {
    pub(crate) last_included_index: usize,
    pub(crate) last_included_term: u64,
    /// The configuration at that index.
    pub(crate) members: Members,
    pub(crate) machine: StateMachine,
}

impl Server {
    /// Each server decides for itself when to replace applied entries with a snapshot.
    pub(crate) fn take_snapshot(&mut self, index: usize) {
        assert!(index <= self.last_applied, "entry {index} is not applied");
        let mut machine = self.state.snapshot.machine.clone();
        for entry in &self.state.log[..index - self.state.discarded] {
            machine.apply(&entry.command);
        }
        self.save_snapshot(Rc::new(Snapshot {
            last_included_index: index,
            last_included_term: self.term_at(index).expect("it is in the log"),
            members: self.configuration_at(index).1.clone(),
            machine,
        }));
    }

    /// The receiver of InstallSnapshot. A request from an earlier term has already been refused (step 1).
    pub(super) fn on_install_snapshot(&mut self, snapshot: Rc<Snapshot>) {
        self.follow();
        // Step 5. Of two snapshots, the server keeps the one that reaches further.
        if snapshot.last_included_index > self.state.snapshot.last_included_index {
            self.save_snapshot(snapshot);
        }
    }

    /// The snapshot is written first, so that a crash between the two writes loses nothing.
    fn save_snapshot(&mut self, snapshot: Rc<Snapshot>) {
        self.state.snapshot = snapshot;
        self.between_writes = Some(self.state.clone());
        self.adopt_snapshot();
    }

    /// Brings the log and the state machine into line with the saved snapshot. A server also does so when it starts.
    pub(super) fn adopt_snapshot(&mut self) {
        let snapshot = Rc::clone(&self.state.snapshot);
        let index = snapshot.last_included_index;
        if self.term_at(index) == Some(snapshot.last_included_term) {
            // Step 6. The snapshot covers a prefix of the log, so the entries after it stay.
            self.state.log.drain(..index - self.state.discarded);
        } else {
            // Step 7. The log is too short, or conflicts with the snapshot.
            self.state.log.clear();
        }
        self.state.discarded = index;
        // Step 8. Added: this is also needed after step 6, if the server has discarded entries without applying them.
        if self.last_applied < index {
            self.machine = snapshot.machine.clone();
            self.last_applied = index;
        }
        self.commit_index = self.commit_index.max(index);
    }
}
