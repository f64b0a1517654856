//! Messages, as events show them.

use glassraft_base::NodeId;

/// The kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageKind {
    /// A follower forwards a proposal to the leader.
    Proposal,
    /// The leader replicates entries, or probes where a follower's log matches (AppendEntries).
    Append,
    /// The response to an append.
    AppendResponse,
    /// A candidate requests a vote (RequestVote).
    VoteRequest,
    /// The response to a vote request.
    VoteResponse,
    /// A node asks whether it could win an election, before it starts one (thesis §9.6).
    PreVoteRequest,
    /// The response to a pre-vote request.
    PreVoteResponse,
    /// The leader's heartbeat.
    Heartbeat,
    /// The response to a heartbeat.
    HeartbeatResponse,
    /// The leader sends a snapshot (InstallSnapshot).
    Snapshot,
    /// A follower requests the index for a linearizable read.
    ReadIndex,
    /// The response to a read-index request.
    ReadIndexResponse,
    /// The leader tells a node to start an election at once.
    TimeoutNow,
    /// A follower asks the leader to transfer its leadership.
    TransferLeader,
    /// A follower forwards a client's request about a lease to the leader.
    LeaseRequest,
    /// The response to a lease request.
    LeaseResponse,
}

impl MessageKind {
    /// Whether the message is a heartbeat or the response to one.
    #[must_use]
    pub fn is_heartbeat(self) -> bool {
        matches!(self, Self::Heartbeat | Self::HeartbeatResponse)
    }

    /// Whether the message grants or refuses a vote or a pre-vote.
    #[must_use]
    pub fn is_vote(self) -> bool {
        matches!(self, Self::VoteResponse | Self::PreVoteResponse)
    }

    /// Whether only a leader sends this kind of message, so that it restarts the receiver's election timer.
    #[must_use]
    pub fn is_from_leader(self) -> bool {
        matches!(self, Self::Append | Self::Heartbeat | Self::Snapshot)
    }

    /// Whether the message responds to another.
    #[must_use]
    pub fn is_response(self) -> bool {
        matches!(
            self,
            Self::AppendResponse
                | Self::VoteResponse
                | Self::PreVoteResponse
                | Self::HeartbeatResponse
                | Self::ReadIndexResponse
                | Self::LeaseResponse
        )
    }

    /// The name in the text trace.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Proposal => "proposal",
            Self::Append => "append",
            Self::AppendResponse => "append-answer",
            Self::VoteRequest => "vote-request",
            Self::VoteResponse => "vote",
            Self::PreVoteRequest => "pre-vote-request",
            Self::PreVoteResponse => "pre-vote",
            Self::Heartbeat => "heartbeat",
            Self::HeartbeatResponse => "heartbeat-answer",
            Self::Snapshot => "snapshot",
            Self::ReadIndex => "read-index",
            Self::ReadIndexResponse => "read-index-answer",
            Self::TimeoutNow => "timeout-now",
            Self::TransferLeader => "transfer-leader",
            Self::LeaseRequest => "lease-question",
            Self::LeaseResponse => "lease-answer",
        }
    }
}

/// The summary of a message, without its entries. The numbers are narrower than those of the
/// raft crate; no run grows beyond them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Packet {
    /// The kind of the message.
    pub kind: MessageKind,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Whether a response rejects the request.
    pub reject: bool,
    /// The sender's term; 0 where the raft crate sends none (proposals, read index).
    pub term: u32,
    /// Of an append, the index of the entry before the new ones (prevLogIndex); of a snapshot,
    /// its last included index; of a response, the index that it acknowledges.
    pub index: u32,
    /// The term of the entry at `index` (prevLogTerm, lastIncludedTerm).
    pub log_term: u32,
    /// The leader's commit index.
    pub commit: u32,
    /// The number of entries, at most 65 535.
    pub entries: u16,
    /// Stands for the system's own name of the message (`systems::message_name`); 0 for that of its kind.
    pub label: u8,
}

/// A message with the fields that its [`Packet`] lacks. Neither the text trace nor the hash contains them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RaftMessage {
    /// The fields that the trace shows.
    pub packet: Packet,
    /// Of a rejected append, the last index at which the two logs may still match. In such a message,
    /// [`Packet::index`] is the rejected prevLogIndex, whereas [`Packet::log_term`] is the term of the follower's
    /// entry at this hint.
    pub reject_hint: Option<u32>,
    /// Whether a vote request follows a leadership transfer, so that voters answer it even if they hear from a leader.
    pub is_transfer: bool,
}

/// A message that has no further fields.
impl From<Packet> for RaftMessage {
    fn from(packet: Packet) -> Self {
        Self {
            packet,
            reject_hint: None,
            is_transfer: false,
        }
    }
}
