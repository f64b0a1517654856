//! Snapshots of a server's state.

use raft::eraftpb::ConfState;

use glassraft_world::raft_log::LogSnapshot;

use super::state::State;

/// The state after the entry at its index.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    pub(super) state: State,
    /// The term of the last entry that the snapshot covers.
    pub(super) term: u64,
    pub(super) conf_state: ConfState,
}

impl LogSnapshot for Snapshot {
    fn index(&self) -> u64 {
        self.state.index
    }

    fn term(&self) -> u64 {
        self.term
    }

    fn conf_state(&self) -> &ConfState {
        &self.conf_state
    }
}
