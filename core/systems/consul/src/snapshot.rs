//! Snapshots of a server's state.

use std::rc::Rc;

use raft::eraftpb::ConfState;

use glassraft_base::Configuration;
use glassraft_world::raft_log::LogSnapshot;

use super::state::State;

/// The state after the entry at its index.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    pub(super) state: State,
    /// The term of the last entry that the snapshot covers.
    pub(super) term: u64,
    pub(super) configuration: Rc<Configuration>,
    /// What the raft crate takes for the configuration. It names all servers, because the crate refuses a snapshot that lacks its
    /// receiver, whereas `hashicorp/raft` sends a returning server one that was taken in its absence.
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
