//! How a member sends a message to another.

use raft::eraftpb::Message;

use glassraft_base::{Change, MAX_NODES, NodeId};
use glassraft_world::notes_of_outgoing;

use super::Host;

/// Sends a message of the raft crate, and moves its content out. A message for a member whose number exceeds `MAX_NODES` is dropped,
/// because no node is at its address.
pub(super) fn send_message(host: &mut Host<'_>, message: &mut Message) {
    make_vote_plain(host, message);
    let to = NodeId::from_raft(message.to).filter(|to| to.number() <= MAX_NODES);
    if let Some(to) = to {
        host.send(to, message);
    }
}

/// Notes what the raft crate has decided to send, and whether it `waits` for the disk.
#[inline]
pub(super) fn note_messages(host: &mut Host<'_>, messages: &mut [Message], waits: bool) {
    let node = host.node();
    for message in messages
        .iter_mut()
        .filter(|message| waits || message.reject)
    {
        if message.to != node.raft_id() {
            make_vote_plain(host, message);
        }
        notes_of_outgoing(node, message, waits).for_each(|note| host.note(note));
    }
}

fn make_vote_plain(host: &Host<'_>, message: &mut Message) {
    // The raft crate lets a candidate commit by the index in votes, which neither the paper nor etcd does.
    if message.commit_term > 0 && host.environment.behaviour.has(Change::PlainVotes) {
        message.commit = 0;
        message.commit_term = 0;
    }
}
