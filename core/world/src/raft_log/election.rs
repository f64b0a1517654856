//! The election of a node that needs no vote but its own.

use raft::eraftpb::{Message, MessageType};
use raft::{Raft, Storage};

/// Starts an election that the node wins with its own vote. The raft crate would let it lead at once, and in a crash it
/// could forget the vote, and lead the same term again. So the vote is a message to itself that waits for the disk. etcd's
/// raft does the same (`raft.go`, `campaign`), and `hashicorp/raft` counts the vote after `persistVote` (`raft.go`,
/// `electSelf`).
pub fn campaign_as_only_voter<S: Storage>(raft: &mut Raft<S>) {
    raft.become_candidate();
    let mut vote = Message {
        from: raft.id,
        to: raft.id,
        term: raft.term,
        ..Message::default()
    };
    vote.set_msg_type(MessageType::MsgRequestVoteResponse);
    raft.msgs.push(vote);
}
