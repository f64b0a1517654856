//! What is found out about a goal, before it becomes an answer.

use glassraft_base::NodeId;
use glassraft_world::EventId;

use crate::answer::{NodeReason, Outlook, Repair, Status};
use crate::obstacle::Faults;
use crate::question::Moment;
use crate::reason::{Reason, Unknown};
use crate::repair;

/// How far a goal is, and why. A goal that waits for another passes on that one's analysis.
#[derive(Clone, Debug)]
pub(crate) struct Analysis {
    pub(crate) status: Status,
    pub(crate) reason: Reason,
    pub(crate) outlook: Option<Outlook>,
    pub(crate) nodes: Vec<NodeReason>,
    pub(crate) repairs: Vec<Repair>,
    pub(crate) entries: Vec<(NodeId, u64)>,
    pub(crate) cause: Option<EventId>,
}

impl Analysis {
    pub(crate) fn new(status: Status, reason: Reason) -> Self {
        let is_unknown = matches!(reason, Reason::Unknown(_));
        Self {
            status: if is_unknown { Status::Unknown } else { status },
            reason,
            outlook: None,
            nodes: Vec::new(),
            repairs: Vec::new(),
            entries: Vec::new(),
            cause: None,
        }
    }

    pub(crate) fn unknown(why_not: Unknown) -> Self {
        Self::new(Status::Unknown, Reason::Unknown(why_not))
    }

    /// A goal that needs only time. In manual mode, it needs the user instead.
    pub(crate) fn under_way(moment: Moment<'_>, reason: Reason) -> Self {
        if moment.frame.raft_settings().sending() {
            Self::new(Status::UnderWay, reason).then(Outlook::Time)
        } else {
            Self::new(Status::Hindered, reason).then(Outlook::Manual)
        }
    }

    pub(crate) fn then(mut self, outlook: impl Into<Option<Outlook>>) -> Self {
        self.outlook = outlook.into();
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

    /// The analysis of an entry as that of a goal which waits for the entry's commit.
    pub(crate) fn of_dependent(self, index: u64) -> Self {
        if self.status == Status::Unknown {
            return self;
        }
        Self {
            reason: Reason::Uncommitted(index, Box::new(self.reason)),
            ..self
        }
    }

    /// Whether the goal has not been reached, but still can be.
    pub(crate) fn is_open(&self) -> bool {
        matches!(
            self.status,
            Status::Blocked | Status::Hindered | Status::UnderWay
        )
    }

    /// Offers to remove the obstacles of the nodes, and says how many repairs it takes until the faults leave `enough` for the goal.
    pub(crate) fn with_repairs(
        mut self,
        moment: Moment<'_>,
        enough: impl Fn(Faults<'_>) -> bool,
    ) -> Self {
        self.repairs = repair::repairs(moment, &self.nodes);
        self.outlook = repair::needed(moment, &self.repairs, enough).or(self.outlook);
        self
    }

    /// Adds that a new election follows without a repair, if a single one would do.
    pub(crate) fn or_successor(self) -> Self {
        match self.outlook {
            Some(Outlook::OneRepair | Outlook::AnyRepair) => self.then(Outlook::RepairOrSuccessor),
            _ => self,
        }
    }

    /// Offers to remove the obstacles of the nodes, although the goal may be reached without that.
    pub(crate) fn with_optional_repairs(mut self, moment: Moment<'_>, outlook: Outlook) -> Self {
        self.repairs = repair::repairs(moment, &self.nodes);
        if !self.repairs.is_empty() {
            self.status = Status::Hindered;
            self.outlook = Some(outlook);
        }
        self
    }
}
