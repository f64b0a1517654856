//! What a sequence diagram consists of.

use std::rc::Rc;

use glassraft_base::{Configuration, Micros, NodeId};
use glassraft_run::{Frame, Gist, NodeState};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, LinkChange, Packet, Service};

use super::payload::Payload;
use crate::narration::Tally;

/// Who has a lane, in the order from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Party {
    /// The commands that are typed into the console, and programs outside of the simulation.
    User,
    /// A node of the cluster.
    Node(NodeId),
    /// A service that a student's program calls.
    Service(Service),
    /// The client of the workload with this number.
    Worker(u32),
}

impl Party {
    /// Whether the party is the user or a client of the workload.
    pub fn is_client(self) -> bool {
        matches!(self, Self::User | Self::Worker(_))
    }
}

/// A message. A client's request or response takes no time, so it ends with the event that sends it.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// The sender.
    pub from: Party,
    /// The receiver.
    pub to: Party,
    /// The kind of the message.
    pub content: Content,
    /// The type that a student's program has given its call of a service.
    pub name: Option<Rc<str>>,
    /// What was known about a message between two nodes as it left.
    pub gist: Gist,
    /// Whether the message has turned out not to matter.
    pub is_moot: bool,
    /// The event in which the message arrives or is lost; `None` while it is under way.
    pub end: Option<u64>,
    /// Whether the message ends without arriving.
    pub is_lost: bool,
}

/// What an arrow stands for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Content {
    /// A message between two nodes.
    Packet(Packet),
    /// A message between a student's program and a service.
    Call {
        /// When the message leaves.
        sent_at: Micros,
        /// When the message arrives.
        arrives_at: Micros,
    },
    /// A request or a response between a client and a node.
    Client,
}

/// The state and the term of a node, from an event until its next span.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    /// The event with which the span begins.
    pub since: u64,
    /// Whether the node runs, and in which role.
    pub state: NodeState,
    /// The node's current term.
    pub term: u64,
    /// Whether the node runs in another term than when it ran last.
    pub enters_term: bool,
    /// Whether the node ran until now, and no longer does.
    pub stops: bool,
}

/// A few words at a lane.
#[derive(Clone, Debug)]
pub struct Note {
    /// The party at whose lane the note stands.
    pub party: Party,
    /// What the note says.
    pub remark: Remark,
    /// The event of a later note that replaces this one.
    pub until: Option<u64>,
}

/// What a note says. The app chooses the words.
#[derive(Clone, Debug, PartialEq)]
pub enum Remark {
    /// A node's election timer expires.
    TimesOut,
    /// A leader has not heard from a majority.
    LosesQuorum,
    /// A candidate receives another vote.
    Votes {
        /// The votes so far.
        count: usize,
        /// The number of voters.
        of: usize,
    },
    /// A node becomes the leader of this term.
    Leads(u64),
    /// A node appends entries to its log.
    Appends {
        /// The last of the new entries.
        entry: LogEntry,
        /// The number of the new entries that are worth showing.
        count: usize,
        /// An entry that they have pushed out.
        deleted: Option<LogEntry>,
    },
    /// The leader commits this entry with a majority, which is `None` for a single voter and for a joint configuration.
    Commits(LogEntry, Option<Tally>),
    /// A node applies this entry to its catalog, as the last of one step.
    Applies(LogEntry),
    /// A leader of the paper's Raft appends this configuration.
    Configures(Rc<Configuration>),
    /// A node of the paper's Raft replaces its log up to this index by a snapshot.
    Snapshot(u64),
    /// A running node crashes.
    Crashes,
    /// A node halts by itself.
    Stops,
    /// A node that had stopped starts again.
    Restarts,
    /// A node's process is paused.
    Pauses,
    /// A paused process continues.
    Resumes,
    /// A client sends this request.
    Asks(Payload),
    /// A client program sends this command.
    Types(Rc<[String]>),
    /// A client program repeats its command at this node, to which it has been redirected.
    TurnsTo(NodeId),
    /// A client begins a watch.
    Watches,
    /// A client learns the outcome of a request, or a watched value.
    Hears(Answer),
    /// The network changes.
    Network(Fault),
}

/// How a client's request ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// The request has succeeded, and there is no value to show.
    Ok,
    /// The value that was read; `None` if there is no such key.
    Value(Option<Rc<[u8]>>),
    /// Whether the comparison of a transaction held.
    Compared(bool),
    /// What a client program prints, and whether that is a refusal.
    Printed(Rc<str>, bool),
    /// The client or its node has stopped waiting.
    TimedOut,
    /// A client program cannot tell whether the request took effect.
    Unknown,
    /// The request ends with any other error.
    Failed,
}

/// A change of the network.
#[derive(Clone, Debug, PartialEq)]
pub enum Fault {
    /// The smaller of two sides; empty if there are more.
    Partition(Vec<NodeId>),
    /// A link is cut.
    Cut,
    /// A link works again.
    Repaired,
    /// The whole network works again.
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
