//! The messages of the raft crate on the simulated network. etcd and Consul both send them.

use prost::Message as _;
use raft::eraftpb::{Message, MessageType};

use glassraft_base::NodeId;

use super::{Message as _, MessageKind, Note, Packet, RaftMessage};

/// The type of a message that forwards a call about a lease to the leader.
pub const LEASE_REQUEST: MessageType = MessageType::MsgUnreachable;

/// The type of a message with the leader's response to a forwarded call about a lease.
pub const LEASE_RESPONSE: MessageType = MessageType::MsgSnapStatus;

/// The numbers of a packet are narrower than those of the raft crate; no run grows beyond them.
impl super::Message for Message {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        let kind = kind_of(self.get_msg_type());
        let (index, log_term) = match kind {
            MessageKind::Snapshot => {
                let metadata = self.get_snapshot().get_metadata();
                (metadata.index, metadata.term)
            }
            _ => (self.index, self.log_term),
        };
        Packet {
            kind,
            from,
            to,
            reject: self.reject,
            term: narrow(self.term),
            index: narrow(index),
            log_term: narrow(log_term),
            commit: narrow(self.commit),
            entries: u16::try_from(self.entries.len()).unwrap_or(u16::MAX),
            label: 0,
        }
    }

    #[inline]
    fn in_full(&self, packet: Packet) -> Option<RaftMessage> {
        let is_rejection = packet.kind == MessageKind::AppendResponse && packet.reject;
        let is_transfer =
            packet.kind == MessageKind::VoteRequest && self.context == raft::CAMPAIGN_TRANSFER;
        (is_rejection || is_transfer).then(|| RaftMessage {
            packet,
            reject_hint: is_rejection.then(|| narrow(self.reject_hint)),
            is_transfer,
        })
    }

    /// Forwarded requests are delivered only once, because a duplicate would take effect twice. Raft's own messages may be duplicated,
    /// so that a class can watch Raft cope with that.
    fn is_delivered_once(&self) -> bool {
        matches!(self.get_msg_type(), MessageType::MsgPropose | LEASE_REQUEST)
    }

    fn size(&self) -> u64 {
        self.encoded_len() as u64
    }
}

fn narrow(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// What to note about a message that the raft crate has just produced at a node, and that `waits` for the disk or not.
/// Responses to heartbeats are left out, so that they cost nothing.
pub fn notes_of_outgoing(
    from: NodeId,
    message: &Message,
    waits: bool,
) -> impl Iterator<Item = Note> {
    let kind = message.get_msg_type();
    let is_rejection = kind == MessageType::MsgAppendResponse && message.reject;
    let is_noted = waits && kind != MessageType::MsgHeartbeatResponse;
    // A node that is the only voter sends its own vote through its disk.
    let to = NodeId::from_raft(message.to).filter(|to| is_noted && *to != from);
    let waiting = to.map(|to| {
        let packet = message.packet(from, to);
        Note::Waiting(message.in_full(packet).unwrap_or(packet.into()))
    });
    let rejected = is_rejection.then_some(Note::Rejected(from));
    waiting.into_iter().chain(rejected)
}

fn kind_of(message: MessageType) -> MessageKind {
    match message {
        MessageType::MsgPropose => MessageKind::Proposal,
        MessageType::MsgAppend => MessageKind::Append,
        MessageType::MsgAppendResponse => MessageKind::AppendResponse,
        MessageType::MsgRequestVote => MessageKind::VoteRequest,
        MessageType::MsgRequestVoteResponse => MessageKind::VoteResponse,
        MessageType::MsgRequestPreVote => MessageKind::PreVoteRequest,
        MessageType::MsgRequestPreVoteResponse => MessageKind::PreVoteResponse,
        MessageType::MsgHeartbeat => MessageKind::Heartbeat,
        MessageType::MsgHeartbeatResponse => MessageKind::HeartbeatResponse,
        MessageType::MsgSnapshot => MessageKind::Snapshot,
        MessageType::MsgReadIndex => MessageKind::ReadIndex,
        MessageType::MsgReadIndexResp => MessageKind::ReadIndexResponse,
        MessageType::MsgTimeoutNow => MessageKind::TimeoutNow,
        MessageType::MsgTransferLeader => MessageKind::TransferLeader,
        LEASE_REQUEST => MessageKind::LeaseRequest,
        LEASE_RESPONSE => MessageKind::LeaseResponse,
        MessageType::MsgHup | MessageType::MsgBeat | MessageType::MsgCheckQuorum => {
            unreachable!("the raft crate keeps its local messages to itself")
        }
    }
}
