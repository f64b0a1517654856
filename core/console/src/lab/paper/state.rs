//! What a node holds, as the commands of a story report it.

use glassraft_raft::RaftContents;
use glassraft_run::NodeFrame;

use crate::logs::described_log;
use crate::notation;

/// The node's log, after its snapshot if it has one, and with its configuration if the log has one.
pub(super) fn holdings(node: &NodeFrame) -> String {
    let contents = node.raft_contents();
    let mut text = described_log(node);
    if let Some(snapshot) = contents.and_then(RaftContents::snapshot) {
        let rest = if node.log.is_empty() {
            "no entry after it"
        } else {
            &text
        };
        text = format!(
            "a snapshot through index {} (term {}) and {rest}",
            snapshot.index, snapshot.term
        );
    }
    if contents.is_some_and(|held| held.configuration_index() > node.snapshot_index) {
        text += &format!(
            " with the configuration {}",
            notation::members(&node.configuration)
        );
    }
    text
}
