//! The forms for settings and one-time actions.

use glassraft_base::NodeId;
use glassraft_run::{ElectionTimer, Frame};
use glassraft_world::EventId;

/// Why the input of a field is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputError {
    /// The input cannot be parsed.
    Invalid,
    /// The value has to be within these bounds.
    OutOfBounds(&'static str),
}

/// The subject that a form changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormSubject {
    /// One direction of a link.
    Direction(NodeId, NodeId),
    /// Both directions of a link.
    Link(NodeId, NodeId),
    /// All links.
    AllLinks,
    /// The timeouts of all nodes, and the delay and loss of all links.
    Timing,
    /// A node's disk.
    Disk(NodeId),
    /// The disks of all nodes.
    AllDisks,
    /// A node's clock.
    Clock(NodeId),
    /// A node's election timeouts.
    ElectionTimeout(NodeId),
    /// A node's settings from its next start on.
    Options(NodeId),
    /// The settings of all nodes from their next start on.
    AllOptions,
    /// The settings of the paper's Raft.
    Variants,
    /// The delay of a message in flight.
    MessageDelay(EventId),
    /// The workload of simulated clients.
    Clients,
    /// A partition into any groups of nodes.
    Partition,
    /// The voters and learners.
    Membership,
    /// The peer URLs of the first node, changed through the second.
    PeerUrls(NodeId, NodeId),
}

impl FormSubject {
    /// The name for tests.
    pub fn test_id(self) -> &'static str {
        match self {
            Self::Direction(..) | Self::Link(..) => "link",
            Self::AllLinks => "network",
            Self::Timing => "timing",
            Self::Disk(_) => "disk",
            Self::AllDisks => "disks",
            Self::Clock(_) => "clock",
            Self::ElectionTimeout(_) => "timeout",
            Self::Options(_) => "options",
            Self::AllOptions => "all-options",
            Self::Variants => "variants",
            Self::MessageDelay(_) => "delay",
            Self::Clients => "clients",
            Self::Partition => "groups",
            Self::Membership => "voters",
            Self::PeerUrls(..) => "address",
        }
    }

    /// The running timer that the form changes.
    pub fn timer(self, frame: &Frame) -> Option<ElectionTimer> {
        match self {
            Self::ElectionTimeout(node) => frame.node(node)?.election_timer,
            _ => None,
        }
    }

    /// Whether the form's values are in milliseconds and per cent.
    pub fn is_timing(self) -> bool {
        matches!(self, Self::Timing | Self::ElectionTimeout(_))
    }

    /// Whether a new run can start with the values of the form.
    pub fn can_start_run(self) -> bool {
        matches!(self, Self::AllLinks | Self::AllDisks | Self::AllOptions)
    }

    /// Whether the form is for a one-time action, which has no current values.
    pub fn is_one_time(self) -> bool {
        matches!(self, Self::MessageDelay(_) | Self::Partition)
    }
}
