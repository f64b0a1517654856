//! The events of a world.

use std::rc::Rc;

use smallvec::SmallVec;

use crate::NodeEvent;
use glassraft_base::etcd_api::{Error, Request, Response, StreamRequest, StreamResponse};
use glassraft_base::{Micros, NodeId, RequestId};

use super::annotation::{Annotation, Marks};
use super::{Action, EventId, Note, Packet, ProgramEvent, RaftMessage, Slot};

/// An event with its time and cause.
///
/// A trace holds hundreds of thousands of events, and each fits a cache line.
#[derive(Clone, Debug)]
pub struct Event {
    /// The time, in µs since the run began.
    pub at: Micros,
    /// The kind, with its data.
    pub kind: EventKind,
    pub(crate) annotation: Annotation,
}

/// Compares what the trace shows. The notes of an event depend on the rest of its step, so they do not count.
impl PartialEq for Event {
    fn eq(&self, other: &Self) -> bool {
        self.at == other.at && self.cause() == other.cause() && self.kind == other.kind
    }
}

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
        /// Whether a program outside of the simulation sends the request ([`Action::External`]).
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
        /// Whether a program outside of the simulation has opened the stream ([`Action::External`]).
        is_external: bool,
    },
    /// An event of a client program.
    Program {
        /// The program's number. Programs, streams and requests are numbered together.
        id: RequestId,
        /// The node beside which the program runs.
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
        let marks = Marks {
            cause,
            ..Marks::default()
        };
        Self {
            at,
            kind,
            annotation: Annotation::new(marks, SmallVec::new()),
        }
    }

    /// The event that caused this one; `None` for the first events of the run and for actions.
    #[must_use]
    pub fn cause(&self) -> Option<EventId> {
        self.annotation.marks().cause
    }

    /// The message that was sent, delivered or lost, with all its fields.
    #[must_use]
    pub fn message(&self) -> Option<RaftMessage> {
        let (EventKind::Sent { packet, .. }
        | EventKind::Delivered { packet, .. }
        | EventKind::Lost { packet, .. }) = &self.kind
        else {
            return None;
        };
        let noted = self.notes().iter().find_map(|note| match note {
            Note::Message(message) => Some(*message),
            _ => None,
        });
        Some(noted.unwrap_or((*packet).into()))
    }

    /// What was recorded beside the event.
    #[inline]
    #[must_use]
    pub fn notes(&self) -> &[Note] {
        self.annotation.notes()
    }

    /// The messages that were made with this event, and that leave once their sender's disk has synced.
    pub fn waiting_messages(&self) -> impl Iterator<Item = RaftMessage> {
        self.notes().iter().filter_map(|note| match note {
            Note::Waiting(message) => Some(*message),
            _ => None,
        })
    }

    /// Whether this event begins an action or a step of the world. An action can come only before such an event.
    #[must_use]
    pub fn is_first_of_step(&self) -> bool {
        self.annotation.marks().is_first
    }

    /// The node whose Raft step begins with this event.
    #[must_use]
    pub fn begins_raft_step(&self) -> Option<NodeId> {
        self.annotation.marks().begins_step_of
    }

    /// Whether a Raft step ends with this event.
    #[must_use]
    pub fn ends_raft_step(&self) -> bool {
        self.annotation.marks().ends_step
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
    /// The link had reached its limit of messages in flight, or of bytes that wait for its
    /// bandwidth.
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

#[cfg(test)]
mod tests {
    use super::Event;

    #[test]
    fn an_event_fits_a_cache_line() {
        assert!(size_of::<Event>() <= 64, "{} bytes", size_of::<Event>());
    }
}
