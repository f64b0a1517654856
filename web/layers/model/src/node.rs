//! The states of nodes, links and messages in the view.

use glassraft_base::Role;
use glassraft_lessons::paper::configuration_entries;
use glassraft_run::{Frame, InFlightMessage, NodeFrame, NodeState};

/// A mark on a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFlag {
    /// The user holds the message back.
    Held,
    /// The message will be lost on arrival, because its link is cut or its receiver is down.
    Doomed,
    /// The user has delayed the message.
    Delayed,
    /// The message is a duplicate.
    Copy,
}

impl MessageFlag {
    /// All flags, in the order of the legend.
    pub const ALL: [Self; 4] = [Self::Held, Self::Doomed, Self::Delayed, Self::Copy];

    /// The name for tests.
    pub fn name(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::Doomed => "doomed",
            Self::Delayed => "delayed",
            Self::Copy => "copy",
        }
    }

    /// The most important mark of a message.
    pub fn of(frame: &Frame, flight: &InFlightMessage) -> Option<Self> {
        let from = flight.packet.from;
        let to = flight.packet.to;
        let is_receiver_up = frame.node(to).is_some_and(|node| node.role().is_some());
        match flight.arrives_at {
            None => Some(Self::Held),
            Some(_) if !is_receiver_up || frame.links.get(from, to).cut => Some(Self::Doomed),
            Some(_) if flight.is_delayed => Some(Self::Delayed),
            Some(_) => flight.is_copy.then_some(Self::Copy),
        }
    }
}

/// What is wrong with one direction of a link, from the least to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkFault {
    /// The link has its own rate of duplicated or reordered messages, or its own bandwidth.
    Changed,
    Slow,
    Lossy,
    Cut,
}

/// The state of a node as the app shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisplayState {
    /// Running in this role.
    Up(Role),
    /// Running as a learner, without a vote.
    Learner,
    /// Running, but not yet contacted by a leader of the cluster that it joins.
    Waiting,
    /// A follower of the paper's Raft that is not in the configuration.
    Outside,
    /// The process is paused.
    Paused(Role),
    /// Down; it can be restarted.
    Crashed,
    /// Removed from the cluster.
    Removed,
}

impl DisplayState {
    /// The state of a node in a frame.
    pub fn of(frame: &NodeFrame) -> Self {
        let configuration = &frame.configuration;
        match frame.state {
            NodeState::Up(Role::Follower) if configuration.learners.contains(&frame.node) => {
                Self::Learner
            }
            NodeState::Up(Role::Follower) if configuration.voters.is_empty() => Self::Waiting,
            NodeState::Up(role) => Self::Up(role),
            NodeState::Paused(role) => Self::Paused(role),
            NodeState::Down => Self::Crashed,
            NodeState::Removed => Self::Removed,
        }
    }

    /// The state of a node within its cluster, which is [`Self::Outside`] if no leader or candidate counts it as a member. A removed node
    /// may never hear of its removal, so its own configuration no longer matters once the leader's is committed.
    pub fn among(frame: &Frame, node: &NodeFrame) -> Self {
        let counts = |other: &NodeFrame| other.configuration.is_voter(node.node);
        let mut counting = frame
            .nodes
            .iter()
            .filter(|other| other.role().is_some_and(|role| role != Role::Follower));
        let is_settled = |leader: &NodeFrame| {
            configuration_entries(leader).all(|(index, _)| index <= leader.commit)
        };
        let is_outside = node.state == NodeState::Up(Role::Follower)
            && node.has_paper_raft()
            && !counting.any(|other| counts(other))
            && (!counts(node) || frame.leader().is_some_and(|leader| is_settled(leader)));
        if is_outside {
            Self::Outside
        } else {
            Self::of(node)
        }
    }

    /// Whether the node is crashed or removed.
    pub fn is_down(self) -> bool {
        matches!(self, Self::Crashed | Self::Removed)
    }

    /// The name for tests and styles.
    pub fn name(self) -> &'static str {
        match self {
            Self::Up(role) => role.name(),
            Self::Learner => "learner",
            Self::Waiting => "waiting",
            Self::Outside => "outside",
            Self::Paused(_) => "paused",
            Self::Crashed => "crashed",
            Self::Removed => "removed",
        }
    }
}
