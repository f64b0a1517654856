//! What a log knows of snapshots and configurations.

use raft::eraftpb::ConfState;

use glassraft_base::{Configuration, NodeId};

/// A snapshot, as far as a log knows it. Each system has a type of its own.
pub trait LogSnapshot: Clone {
    /// Whether the raft crate decides when to send a snapshot. If not, the storage never offers the snapshot to the crate.
    const IS_SENT_BY_CRATE: bool = true;

    /// The last index that the snapshot includes.
    fn index(&self) -> u64;

    /// The term of the last entry that the snapshot includes.
    fn term(&self) -> u64;

    /// The configuration after the last entry that the snapshot includes.
    fn conf_state(&self) -> &ConfState;
}

/// Sorts the lists of the raft crate's configuration. (The crate lists hash sets, whose order
/// differs between 32 and 64 bits.)
pub fn sorted_conf_state(mut conf_state: ConfState) -> ConfState {
    conf_state.voters.sort();
    conf_state.voters_outgoing.sort();
    conf_state.learners.sort();
    conf_state.learners_next.sort();
    conf_state
}

/// The raft crate's configuration in numbers of nodes.
pub fn configuration(conf_state: &ConfState) -> Configuration {
    let nodes = |ids: &[u64]| {
        let mut nodes: Vec<NodeId> = ids.iter().copied().filter_map(NodeId::from_raft).collect();
        nodes.sort();
        nodes
    };
    Configuration {
        voters: nodes(&conf_state.voters),
        outgoing: nodes(&conf_state.voters_outgoing),
        learners: nodes(&conf_state.learners),
    }
}
