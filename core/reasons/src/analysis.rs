//! What is found out about a goal, before it becomes an answer.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::EventId;

use crate::answer::{Aside, NodeReason, Part, Status};
use crate::forecast::Goal;
use crate::obstacle::{Obstacle, never_started};
use crate::question::Moment;
use crate::reason::{Reason, Unknown};

/// How far a goal is, and why. A goal that waits for another passes on that one's analysis.
#[derive(Clone, Debug)]
pub(crate) struct Analysis {
    pub(crate) status: Status,
    pub(crate) reason: Reason,
    pub(crate) aside: Option<Aside>,
    pub(crate) nodes: Vec<NodeReason>,
    pub(crate) entries: Vec<(NodeId, u64)>,
    pub(crate) cause: Option<EventId>,
    pub(crate) goal: Option<Goal>,
}

impl Analysis {
    pub(crate) fn new(status: Status, reason: Reason) -> Self {
        let is_unknown = matches!(reason, Reason::Unknown(_));
        Self {
            status: if is_unknown { Status::Unknown } else { status },
            reason,
            aside: None,
            nodes: Vec::new(),
            entries: Vec::new(),
            cause: None,
            goal: None,
        }
    }

    pub(crate) fn unknown(why_not: Unknown) -> Self {
        Self::new(Status::Unknown, Reason::Unknown(why_not))
    }

    /// A goal that has not been reached, and for which it needs these nodes. It is obstructed if any of them is.
    pub(crate) fn open(reason: Reason, nodes: impl IntoIterator<Item = NodeReason>) -> Self {
        let nodes = Vec::from_iter(nodes);
        let is_free = nodes.iter().all(|own| own.obstacles.is_empty());
        let status = if is_free {
            Status::UnderWay
        } else {
            Status::Obstructed
        };
        Self::new(status, reason).with_nodes(nodes)
    }

    pub(crate) fn with_aside(mut self, aside: impl Into<Option<Aside>>) -> Self {
        self.aside = aside.into();
        self
    }

    pub(crate) fn with_nodes(mut self, nodes: impl IntoIterator<Item = NodeReason>) -> Self {
        self.nodes = nodes.into_iter().collect();
        self
    }

    /// Adds those of these nodes that the analysis does not mention yet.
    pub(crate) fn with_others(mut self, nodes: impl IntoIterator<Item = NodeReason>) -> Self {
        for other in nodes {
            if self.nodes.iter().all(|own| own.node != other.node) {
                self.nodes.push(other);
            }
        }
        self
    }

    pub(crate) fn caused_by(mut self, cause: Option<EventId>) -> Self {
        self.cause = cause;
        self
    }

    /// Names what a forecast watches for, unless the goal is settled.
    pub(crate) fn towards(mut self, goal: Goal) -> Self {
        self.goal = self.is_open().then_some(goal);
        self
    }

    /// The analysis of an entry as that of a goal which waits for the entry's commit.
    pub(crate) fn of_dependent(self, index: u64) -> Self {
        let reason = match self.status {
            Status::Unknown => return self,
            Status::Failed => Reason::OldEntry(index, Box::new(self.reason)),
            _ => Reason::Uncommitted(index, Box::new(self.reason)),
        };
        Self {
            reason,
            aside: None,
            goal: None,
            ..self
        }
    }

    /// Whether the goal has neither been reached nor failed.
    pub(crate) fn is_open(&self) -> bool {
        matches!(self.status, Status::Obstructed | Status::UnderWay)
    }
}

/// The voters of a node that have never been started.
pub(crate) fn unstarted<'a>(
    moment: Moment<'a>,
    hub: &'a NodeFrame,
) -> impl Iterator<Item = NodeReason> {
    never_started(moment, hub)
        .map(|node| NodeReason::unless(vec![Obstacle::NeverStarted(node)], node, Part::Running))
}
