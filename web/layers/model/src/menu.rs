//! The menus of nodes, links and messages.

use glassraft_base::NodeId;
use glassraft_world::{EventId, Packet, SystemKind};

use super::form::FormSubject;

/// An entry of a menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuAction {
    // Nodes.
    Crash,
    Restart,
    /// Erase the disk.
    Wipe,
    Pause,
    Resume,
    /// Pause the client programs at the node, or let them continue.
    PauseClients(bool),
    /// Start an election now.
    Campaign,
    /// Have the current leader transfer its leadership to this node.
    TakeLeadership,
    /// Cut all links of the node.
    Isolate,
    /// Cut the directions that lead away from a node.
    CutOutgoing,
    /// Move the node to the side of a partition that this node is on.
    Join(NodeId),
    /// Heal all links of the node.
    Reconnect,
    /// Open the list of the node's links.
    Links,
    /// Cut (`true`) or heal both directions of the link to this node.
    CutLinkTo(NodeId, bool),
    /// Open the menu of the link to this node.
    LinkTo(NodeId),
    /// Open the list of nodes that can take over from this leader.
    TransferLeadership,
    TransferTo(NodeId),
    ElectionTimeout,
    /// Open what a click on the node's catalog opens.
    Ask,
    /// Show only what this node knows.
    SeeAs(NodeId),
    /// Open the form for a hand-made message.
    HandMessage,
    TakeSnapshot,
    /// Crash between saving the next snapshot and shortening the log.
    CrashInSnapshot,
    /// Have the leader add the node (`true`) or remove it, in a single-server change.
    Member(bool),
    /// Open the form for a change by joint consensus.
    ChangeMembers,
    DiskSlow,
    /// Reset the disk's speed to that of the run's setup.
    DiskDefault,
    DiskFull(bool),
    DiskSettings,
    ClockFast,
    ClockDefault,
    ClockSettings,
    NodeSettings,
    // Links.
    /// Cut (`true`) or heal both directions.
    Cut(bool),
    /// Cut (`true`) or heal the direction from the first node to the second.
    CutOneWay(NodeId, NodeId, bool),
    LinkSlow,
    /// Reset the latency to that of the run's setup.
    LinkDefault,
    LinkLossy(bool),
    LinkSettings,
    /// The settings of the direction from the first node to the second.
    DirectionSettings(NodeId, NodeId),
    // Messages.
    /// Open the menu of the message that this event has sent.
    Message(EventId, Packet),
    /// Deliver the message now.
    Deliver,
    Drop,
    Duplicate,
    Delay,
    /// Keep the message in flight until it is released.
    Hold,
    Release,
}

impl MenuAction {
    /// Whether a system supports this action.
    pub fn works_in(self, system: SystemKind) -> bool {
        match self {
            Self::TakeLeadership | Self::TransferLeadership | Self::NodeSettings => {
                system == SystemKind::Etcd
            }
            Self::HandMessage
            | Self::TakeSnapshot
            | Self::CrashInSnapshot
            | Self::ChangeMembers => system == SystemKind::Raft,
            // The messages of the other systems are parts of TCP connections, which keep their order.
            Self::SeeAs(_)
            | Self::Member(_)
            | Self::Campaign
            | Self::ElectionTimeout
            | Self::Deliver
            | Self::Duplicate
            | Self::Delay
            | Self::Hold => matches!(system, SystemKind::Etcd | SystemKind::Raft),
            _ => true,
        }
    }

    /// The name for tests: `CutOneWay(NodeId(1), NodeId(2), true)` is `cut-one-way-1-2-true`.
    pub fn test_id(self) -> String {
        if let Self::Message(sent, _) = self {
            return format!("message-{}", sent.0);
        }
        let debug = format!("{self:?}").replace("NodeId", "");
        let mut name = String::new();
        for char in debug.chars() {
            let starts_word = !char.is_alphanumeric() || char.is_uppercase();
            if starts_word && !name.is_empty() && !name.ends_with('-') {
                name.push('-');
            }
            if char.is_alphanumeric() {
                name.push(char.to_ascii_lowercase());
            }
        }
        name.trim_end_matches('-').to_owned()
    }
}

/// The node, link or message of a menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuTarget {
    /// A node.
    Node(NodeId),
    /// The list of a node's links.
    LinksOf(NodeId),
    /// The link between two nodes, both directions.
    Link(NodeId, NodeId),
    /// The message that was sent by this event.
    Message(EventId),
    /// The list of the messages from the first node to the second.
    Messages(NodeId, NodeId),
    /// The nodes that can take over from this leader.
    TransferLeadership(NodeId),
    /// A form in place of entries.
    Form(FormSubject),
}

impl MenuTarget {
    /// The name for tests of the element that the menu belongs to.
    pub fn test_id(self) -> String {
        match self {
            Self::Node(node) | Self::LinksOf(node) | Self::TransferLeadership(node) => {
                format!("node-{}", node.number())
            }
            Self::Form(subject) => subject.test_id().to_owned(),
            Self::Link(a, b) | Self::Messages(a, b) => {
                format!("link-{}-{}", a.min(b).number(), a.max(b).number())
            }
            Self::Message(sent) => format!("message-{}", sent.0),
        }
    }
}
