//! What the frames of the paper's Raft say about configurations, snapshots and queries. Other systems have none of it.

use glassraft_base::Configuration;
use glassraft_raft::{PendingQuery, RaftContents};
use glassraft_run::{Frame, NodeFrame};

/// The configuration entries among the newest entries of a log, each with its index. The latest comes first.
pub fn configuration_entries(node: &NodeFrame) -> impl Iterator<Item = (u64, Configuration)> {
    let latest = node
        .raft_contents()
        .map_or(0, RaftContents::configuration_index);
    let entries = node
        .newest_entries()
        .take_while(move |_| latest >= node.first_index);
    entries.filter_map(|entry| Some((entry.index(), glassraft_raft::configuration_of(entry)?)))
}

/// Whether some node uses another configuration than that of all nodes, or has a configuration entry.
#[must_use]
pub fn has_own_members(frame: &Frame) -> bool {
    frame.nodes.iter().any(|node| {
        let Configuration {
            voters, outgoing, ..
        } = &*node.configuration;
        node.raft_contents().is_some_and(|held| {
            held.configuration_index() > node.snapshot_index
                || voters.len() < frame.nodes.len()
                || !outgoing.is_empty()
        })
    })
}

/// The lastIncludedIndex and the lastIncludedTerm of a node's snapshot.
#[must_use]
pub fn snapshot_of(node: &NodeFrame) -> Option<(u64, u64)> {
    let snapshot = node.raft_contents()?.snapshot()?;
    Some((snapshot.index, snapshot.term))
}

/// The last index of a snapshot that a node has saved without shortening its log.
#[must_use]
pub fn undiscarded(node: &NodeFrame) -> Option<u64> {
    Some(node.snapshot_index).filter(|last| *last >= node.first_index && node.has_paper_raft())
}

/// The read-only queries that a leader has yet to answer, the oldest first.
#[must_use]
pub fn queries(node: &NodeFrame) -> &[PendingQuery] {
    node.raft_contents().map_or(&[], RaftContents::queries)
}
