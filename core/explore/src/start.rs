//! The messages that may still be in flight at a table.
//!
//! A table does not list them, so the search infers them from its entries. The node that created an entry
//! was the leader of its term, and may have sent it to a node that lacks it and has not moved on to a later term.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_raft::{Envelope, NodeState};

/// The AppendEntries that can arrive although no step has sent them.
pub(crate) fn earlier_messages(nodes: &[&NodeState]) -> BTreeSet<Envelope> {
    let mut messages = BTreeSet::new();
    for holder in nodes {
        for receiver in nodes {
            let pairs = holder.log.iter().zip(&receiver.log);
            let shared = pairs.take_while(|(one, other)| one == other).count();
            let lacking = holder.log.iter().enumerate().skip(shared);
            for (at, entry) in lacking.filter(|(_, entry)| entry.term >= receiver.term) {
                let inherited = holder
                    .log
                    .partition_point(|earlier| earlier.term < entry.term);
                // The leader can have backed up only for a node that has answered it, and so is in its term.
                let skipped = if receiver.term == entry.term {
                    inherited.min(shared)
                } else {
                    inherited
                };
                let from = likely_leader(nodes, entry.term)
                    .filter(|leader| *leader != receiver.node)
                    .unwrap_or(holder.node);
                messages.insert(Envelope::with_entries(
                    from,
                    receiver.node,
                    &holder.log[..=at],
                    skipped,
                ));
            }
        }
    }
    messages
}

/// The leader of a term, if the table tells. The replies to it are lost, so its name changes nothing but the story.
fn likely_leader(nodes: &[&NodeState], term: u64) -> Option<NodeId> {
    let standing = nodes
        .iter()
        .filter(|node| node.term == term && node.vote == Some(node.node));
    let creators = standing.filter(|node| node.log.last().is_some_and(|entry| entry.term == term));
    creators
        .max_by_key(|node| (node.leads(), node.log.len()))
        .map(|node| node.node)
}
