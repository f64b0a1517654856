//! ReadIndex: a leader confirms with a round of heartbeats that it still leads, and then tells the reader its commit index
//! (thesis §6.4).
//!
//! The raft crate marks these heartbeats with the *context* of the request, and takes a quorum of replies with that context as
//! the confirmation of this read and of all that arrived before it. That is safe only if no context is ever queued twice, but
//! a request can be retried or duplicated, and old replies would then confirm newer reads (etcd-io/etcd#20418).
//!
//! A context therefore has two parts. The reader gives the number of its batch, which is the same in every attempt, so that
//! a slow answer to an earlier attempt still counts. The leader appends the number of the round, which it never uses again
//! in its term.

use raft::ReadState;
use raft::eraftpb::{Entry, Message, MessageType};

use glassraft_base::{Change, NodeId};
use glassraft_world::Note;

use super::RaftNode;

/// The maximum number of read index requests that a new leader keeps. It drops others, and their senders repeat them.
const MAX_EARLY_READS: usize = 1_000;

/// The number that was given to [`RaftNode::read_index`] in the request that is now answered.
pub(crate) fn batch_of(answer: &ReadState) -> Option<u64> {
    answer
        .request_ctx
        .first_chunk()
        .copied()
        .map(u64::from_be_bytes)
}

impl RaftNode {
    /// Requests the index for a batch of reads.
    pub(crate) fn read_index(&mut self, batch: u64) {
        let entry = Entry {
            data: batch.to_be_bytes().to_vec().into(),
            ..Entry::default()
        };
        let mut read = Message {
            entries: vec![entry],
            ..Message::default()
        };
        read.set_msg_type(MessageType::MsgReadIndex);
        if !self.keep_early_read(&mut read) {
            self.step_read(read);
        }
    }

    /// Handles a ReadIndex request of this node or of another.
    pub(super) fn step_read(&mut self, mut read: Message) {
        if self.is_leader() && self.behaviour.has(Change::FreshConfirmations) {
            for entry in &mut read.entries {
                entry.data = self.context_for(&entry.data).into();
            }
            let raft = &mut self.raw.raft;
            if raft.prs().is_singleton() && !raft.promotable() {
                // The crate would answer at once, although the only voter is another node, which may have elected itself.
                let commit = raft.raft_log.committed;
                let id = raft.id;
                raft.read_only.add_request(commit, read, id);
                return raft.ping();
            }
        }
        let _dropped = self.raw.step(read);
    }

    /// The context of the round that is still pending for a batch, or else that of a new round.
    fn context_for(&mut self, batch: &[u8]) -> Vec<u8> {
        let mut pending = self.raw.raft.read_only.read_index_queue.iter();
        if let Some(context) = pending.rfind(|context| context.starts_with(batch)) {
            return context.clone();
        }
        self.read_rounds += 1;
        [batch, &self.read_rounds.to_be_bytes()].concat()
    }

    /// The note for a heartbeat reply that is about to count towards the majority for a read.
    pub(crate) fn confirmation(&self, reply: &Message) -> Option<Note> {
        let raft = &self.raw.raft;
        if reply.context.is_empty() || reply.term != raft.term {
            return None;
        }
        raft.prs().get(reply.from)?;
        let read = raft.read_only.pending_read_index.get(&reply.context[..])?;
        if read.acks.contains(&reply.from) {
            return None;
        }
        let mut earlier = Vec::from_iter(read.acks.iter().copied());
        earlier.sort_by_key(|id| (*id != raft.id, *id));
        Some(Note::Confirmed {
            reader: NodeId::from_raft(read.req.from).or(NodeId::from_raft(raft.id))?,
            by: earlier
                .into_iter()
                .chain([reply.from])
                .filter_map(NodeId::from_raft)
                .collect(),
        })
    }

    /// Keeps a request for a read index that came before the leader had committed an entry of its term: until then it
    /// does not know what is committed. The raft crate would drop it; etcd's raft keeps it, too
    /// (`raft.go`, `pendingReadIndexMessages`). Returns whether it was such a request.
    pub(crate) fn keep_early_read(&mut self, message: &mut Message) -> bool {
        let is_early = self.behaviour.has(Change::KeptReads) && self.is_early_leader();
        if is_early && self.early_reads.len() < MAX_EARLY_READS {
            self.early_reads.push(std::mem::take(message));
        }
        is_early
    }

    fn is_early_leader(&self) -> bool {
        self.is_leader() && !self.raw.raft.commit_to_current_term()
    }

    /// Handles the kept requests, once the leader can answer them. A node that no longer leads drops them, and their
    /// senders ask again.
    #[inline]
    pub(crate) fn answer_early_reads(&mut self) {
        if self.early_reads.is_empty() || self.is_early_leader() {
            return;
        }
        for read in std::mem::take(&mut self.early_reads) {
            if self.is_leader() {
                self.step_read(read);
            }
        }
    }
}
