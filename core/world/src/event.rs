//! The events of a world.

use std::rc::Rc;

use crate::NodeEvent;
use glassraft_base::etcd_api::{Error, Request, Response, StreamRequest, StreamResponse};
use glassraft_base::{Micros, NodeId, RequestId};

use super::{Action, EventId, ProgramEvent, Slot};

/// An event with its time and cause.
///
/// A trace holds hundreds of thousands of events, and each fits a cache line.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// The time, in µs since the run began.
    pub at: Micros,
    /// The number of the event that caused this one, or [`NO_CAUSE`]. An `Option` would take
    /// 8 bytes more.
    cause: u64,
    /// The kind, with its data.
    pub kind: EventKind,
}

const NO_CAUSE: u64 = u64::MAX;

/// The kinds of events.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// A member reported an event.
    Node { node: NodeId, event: NodeEvent },
    /// The user took an action. Requests and streams have events of their own instead.
    Acted {
        /// The first node that the action affects.
        node: NodeId,
        action: Rc<Action>,
    },
    /// A fault changed the time at which a message arrives.
    Rerouted {
        /// The event that sent the message.
        sent: EventId,
        /// The message's slot.
        slot: Slot,
        /// The receiver.
        to: NodeId,
        /// The new time of arrival; `None` while the message is held.
        arrives_at: Option<Micros>,
    },
    /// A member sent a message. The number of this event identifies the message.
    Sent {
        /// The message.
        packet: Packet,
        /// The time of arrival, unless a fault changes it.
        arrives_at: Micros,
        /// The slot that the message occupies until it arrives or is lost.
        slot: Slot,
    },
    /// A message was delivered.
    Delivered {
        /// The event that sent the message.
        sent: EventId,
        /// The message.
        packet: Packet,
        /// The message's slot, which is free now.
        slot: Slot,
    },
    /// A message was lost.
    Lost {
        /// The event that sent the message.
        sent: EventId,
        /// The message.
        packet: Packet,
        /// The message's slot, which is free now.
        slot: Slot,
        reason: LossReason,
    },
    /// A client started a request.
    Requested {
        /// The request's number.
        id: RequestId,
        node: NodeId,
        request: Rc<Request>,
        /// The number of the workload client ([`super::Workload`]), from 1; `None` for a request
        /// of the user.
        client: Option<u32>,
        /// Whether a program outside of the simulation sends it ([`Action::External`]).
        is_external: bool,
    },
    /// A request ended.
    Responded {
        /// The request's number.
        id: RequestId,
        node: NodeId,
        /// The response, or the error that the client returns.
        result: Rc<Result<Response, Error>>,
        /// Whether the request failed, but may have been executed or may still be.
        unknown: bool,
    },
    /// An event of a stream between a client and a node.
    Stream {
        /// The stream's number. Streams and requests are numbered together.
        id: RequestId,
        node: NodeId,
        event: StreamEvent,
        /// Whether a program outside of the simulation has opened it ([`Action::External`]).
        is_external: bool,
    },
    /// An event of a client program.
    Program {
        /// The program's number. Programs, streams and requests are numbered together.
        id: RequestId,
        /// The node beside which it runs.
        node: NodeId,
        event: ProgramEvent,
    },
}

/// An event of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamEvent {
    /// The client opened the stream with this request.
    Opened(Rc<StreamRequest>),
    /// The client sent this request: for the user, to keep a lease alive, or to create its
    /// watchers again on a new connection.
    Sent(Rc<StreamRequest>),
    /// The client received this response.
    Received(Rc<StreamResponse>),
    /// The connection broke with this error. The client will connect again.
    Broke(Error),
    /// The stream ended: with this error, or because the client closed it.
    Closed(Option<Error>),
}

impl Event {
    /// An event at a time in µs since the run began. Only tests create events outside of a
    /// world.
    #[must_use]
    pub fn new(at: Micros, cause: Option<EventId>, kind: EventKind) -> Self {
        Self {
            at,
            cause: cause.map_or(NO_CAUSE, |id| id.0),
            kind,
        }
    }

    /// The event that caused this one; `None` for the first events of the run and for actions.
    #[must_use]
    pub fn cause(&self) -> Option<EventId> {
        (self.cause != NO_CAUSE).then_some(EventId(self.cause))
    }

    /// The node at which the event happened.
    #[must_use]
    pub fn node(&self) -> NodeId {
        match &self.kind {
            EventKind::Node { node, .. }
            | EventKind::Acted { node, .. }
            | EventKind::Requested { node, .. }
            | EventKind::Responded { node, .. }
            | EventKind::Stream { node, .. }
            | EventKind::Program { node, .. } => *node,
            EventKind::Rerouted { to, .. } => *to,
            EventKind::Sent { packet, .. } => packet.from,
            EventKind::Delivered { packet, .. } | EventKind::Lost { packet, .. } => packet.to,
        }
    }
}

/// The reason for which a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// The receiver was down when the message arrived, or crashed before its paused process
    /// handled the message.
    ReceiverDown,
    /// The limit of messages in flight, or of bytes that wait for the link's bandwidth, was
    /// reached.
    NetworkFull,
    /// The link was cut.
    Cut,
    /// The link lost the message at random, half-way.
    Chance,
    /// The user dropped the message.
    Dropped,
    /// The receiver is not a member of the cluster.
    NoReceiver,
    /// Sender and receiver belong to different clusters.
    OtherCluster,
    /// The message was meant for a removed member, whose machine the receiver has replaced.
    OtherMember,
}

impl LossReason {
    /// The name in the trace.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ReceiverDown => "receiver-down",
            Self::NetworkFull => "network-full",
            Self::Cut => "cut",
            Self::Chance => "chance",
            Self::Dropped => "dropped",
            Self::NoReceiver => "no-receiver",
            Self::OtherCluster => "other-cluster",
            Self::OtherMember => "other-member",
        }
    }
}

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
    /// Whether it is a heartbeat or the response to one.
    #[must_use]
    pub fn is_heartbeat(self) -> bool {
        matches!(self, Self::Heartbeat | Self::HeartbeatResponse)
    }

    /// Whether it is a vote or a pre-vote, also one that refuses.
    #[must_use]
    pub fn is_vote(self) -> bool {
        matches!(self, Self::VoteResponse | Self::PreVoteResponse)
    }

    /// Whether only a leader sends it, so that it restarts the receiver's election timer.
    #[must_use]
    pub fn is_from_leader(self) -> bool {
        matches!(self, Self::Append | Self::Heartbeat | Self::Snapshot)
    }

    /// Whether it responds to another message.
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

#[cfg(test)]
mod tests {
    use super::Event;

    #[test]
    fn an_event_fits_a_cache_line() {
        assert!(size_of::<Event>() <= 64, "{} bytes", size_of::<Event>());
    }
}
