//! What a sequence diagram consists of.

use std::rc::Rc;

use glassraft_core::base::{Micros, NodeId};
use glassraft_core::trace::{Frame, NodeState};
use glassraft_core::world::{Action, LinkChange, Packet, Service};

use super::payload::Payload;

/// Who has a lane, in the order from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Party {
    /// The commands that are typed into the console, and programs outside of the simulation.
    User,
    Node(NodeId),
    Service(Service),
    /// The client of the workload with this number.
    Worker(u32),
}

impl Party {
    pub(crate) fn is_client(self) -> bool {
        matches!(self, Self::User | Self::Worker(_))
    }
}

/// A message. A client's request or response takes no time, so it ends with the event that sends it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Arrow {
    pub(crate) from: Party,
    pub(crate) to: Party,
    pub(crate) content: Content,
    /// The name that its system or program gives it; `None` for the messages of the raft crate, and for clients.
    pub(crate) name: Option<Rc<str>>,
    /// The event in which it arrives or is lost; `None` while it is under way.
    pub(crate) end: Option<u64>,
    pub(crate) is_lost: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Content {
    Packet(Packet),
    /// Between a student's program and a service.
    Call {
        sent_at: Micros,
        arrives_at: Micros,
    },
    /// Between a client and a node.
    Client,
}

/// The state and the term of a node, from an event until its next span.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Span {
    pub(crate) since: u64,
    pub(crate) state: NodeState,
    pub(crate) term: u64,
    /// Whether the node runs in another term than when it ran last.
    pub(crate) enters_term: bool,
    /// Whether it ran until now, and no longer does.
    pub(crate) stops: bool,
}

/// A few words at a lane.
#[derive(Clone, Debug)]
pub(crate) struct Note {
    pub(crate) party: Party,
    pub(crate) remark: Remark,
    /// The event of a later note that replaces this one.
    pub(crate) until: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Remark {
    TimesOut,
    LosesQuorum,
    VotesFor(NodeId),
    Votes {
        count: usize,
        of: usize,
    },
    Leads(u64),
    Commits(Payload),
    Crashes,
    Stops,
    Restarts,
    Pauses,
    Resumes,
    /// The name of a message, the last entry that it carries, and the number of its other entries.
    Sends(Option<Rc<str>>, Option<Payload>, u16),
    /// A message with this entry arrives after a fault has held it up.
    ArrivesLate(Payload),
    Asks(Payload),
    /// A client program sends this command.
    Types(Rc<[String]>),
    Watches,
    Hears(Answer),
    Network(Fault),
}

/// How a client's request ends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Answer {
    Ok,
    /// The value that was read; `None` if there is no such key.
    Value(Option<Rc<[u8]>>),
    /// Whether the comparison of a transaction held.
    Compared(bool),
    /// What a client program prints, and whether that is a refusal.
    Printed(Rc<str>, bool),
    TimedOut,
    Unknown,
    Failed,
}

/// A change of the network.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fault {
    /// The smaller of two sides; empty if there are more.
    Partition(Vec<NodeId>),
    Cut,
    Repaired,
    Healed,
}

impl Fault {
    pub(super) fn of(action: &Action, frame: &Frame) -> Option<Self> {
        Some(match action {
            Action::Partition { groups } => {
                let is_whole = |one: &[NodeId], other: &[NodeId]| {
                    let mut nodes = frame.nodes.iter().map(|node| &node.node);
                    nodes.all(|node| one.contains(node) != other.contains(node))
                };
                Self::Partition(match &groups[..] {
                    [one, other] if !is_whole(one, other) => Vec::new(),
                    [one, other] if one.len() <= other.len() => one.clone(),
                    [_, other] => other.clone(),
                    _ => Vec::new(),
                })
            }
            Action::Heal => Self::Healed,
            Action::Link { change, .. } => match change {
                LinkChange::Cut(true) => Self::Cut,
                LinkChange::Cut(false) => Self::Repaired,
                _ => return None,
            },
            _ => return None,
        })
    }
}
