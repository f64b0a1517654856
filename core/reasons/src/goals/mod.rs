//! The goals behind the questions, and what each still needs.

mod ballot;
mod commit;
mod contact;
mod entry;
mod failed_elections;
pub(crate) mod request;
mod vacancy;
mod value;
mod victory;
mod vote;

pub(crate) use entry::recently_deleted;

use glassraft_base::NodeId;
use glassraft_world::{EventId, SystemKind};

use crate::answer::{Answer, Claim, NodeReason, Outlook, Status};
use crate::leadership;
use crate::obstacle::Faults;
use crate::question::{Moment, Question, UnknownSubject};
use crate::reason::{Reason, Unknown};
use crate::repair::{self, Repair};

/// Answers a question about a moment.
///
/// # Errors
/// The node, entry, request or key of the question does not exist, or is no longer remembered.
pub fn why(moment: Moment<'_>, question: &Question) -> Result<Answer, UnknownSubject> {
    let node = |id: NodeId| moment.node(id).ok_or(UnknownSubject::Node(id));
    let (claim, found) = match question {
        Question::Leader => of_leadership(moment),
        Question::Vote(voter) => vote::answer(moment, node(*voter)?),
        Question::Entry { index, term } => entry::answer(moment, *index, *term)?,
        Question::Request(id) => request::answer(moment, *id)?,
        Question::Value { key, node: id } => value::answer(moment, key, node(*id)?)?,
    };
    let mut found = outside_rules(moment).map_or(found, Analysis::unknown);
    found.nodes.sort_by_key(|own| own.node);
    Ok(Answer {
        question: question.clone(),
        status: found.status,
        claim,
        reason: found.reason,
        outlook: found.outlook,
        nodes: found.nodes,
        repairs: found.repairs,
        entries: found.entries,
        cause: found.cause,
    })
}

/// Why a node leads, or why none does.
fn of_leadership(moment: Moment<'_>) -> (Claim, Analysis) {
    let is_redis = moment.system() == SystemKind::Redis;
    match leadership::working(moment) {
        Some(primary) if is_redis => (
            Claim::IsPrimary(primary.node),
            victory::of_primary(moment, primary),
        ),
        Some(leader) => (Claim::Leads(leader.node), victory::elected(moment, leader)),
        None if is_redis => (Claim::NoPrimary, vacancy::missing(moment)),
        None if moment.leaders().next().is_some() => {
            (Claim::NoWorkingLeader, vacancy::missing(moment))
        }
        None => (Claim::NoLeader, vacancy::missing(moment)),
    }
}

/// Why the usual reasons do not hold at all.
fn outside_rules(moment: Moment<'_>) -> Option<Unknown> {
    if moment.system() == SystemKind::Maelstrom {
        return Some(Unknown::Program);
    }
    let changed = moment.frame.broken_rule_names(&moment.setup.options);
    (!changed.is_empty()).then_some(Unknown::ChangedRules)
}

/// How far a goal is, and why. A goal that waits for another passes on that one's analysis.
#[derive(Clone, Debug)]
struct Analysis {
    status: Status,
    reason: Reason,
    outlook: Option<Outlook>,
    nodes: Vec<NodeReason>,
    repairs: Vec<Repair>,
    entries: Vec<(NodeId, u64)>,
    cause: Option<EventId>,
}

impl Analysis {
    fn new(status: Status, reason: Reason) -> Self {
        Self {
            status,
            reason,
            outlook: None,
            nodes: Vec::new(),
            repairs: Vec::new(),
            entries: Vec::new(),
            cause: None,
        }
    }

    fn unknown(why_not: Unknown) -> Self {
        Self::new(Status::Unknown, Reason::Unknown(why_not))
    }

    /// A goal that needs only time. In manual mode, it needs the user instead.
    fn under_way(moment: Moment<'_>, reason: Reason) -> Self {
        if moment.frame.raft_settings().sending() {
            Self::new(Status::UnderWay, reason).then(Outlook::Time)
        } else {
            Self::new(Status::Hindered, reason).then(Outlook::Manual)
        }
    }

    fn then(mut self, outlook: impl Into<Option<Outlook>>) -> Self {
        self.outlook = outlook.into();
        self
    }

    fn with_nodes(mut self, nodes: impl IntoIterator<Item = NodeReason>) -> Self {
        self.nodes = nodes.into_iter().collect();
        self
    }

    /// Adds those of these nodes that the analysis does not mention yet.
    fn with_others(mut self, nodes: impl IntoIterator<Item = NodeReason>) -> Self {
        for other in nodes {
            if self.nodes.iter().all(|own| own.node != other.node) {
                self.nodes.push(other);
            }
        }
        self
    }

    fn caused_by(mut self, cause: Option<EventId>) -> Self {
        self.cause = cause;
        self
    }

    /// Offers to remove the obstacles of the nodes, and says how many repairs it takes until the faults leave `enough` for the goal.
    fn with_repairs(mut self, moment: Moment<'_>, enough: impl Fn(Faults<'_>) -> bool) -> Self {
        self.repairs = repair::repairs(moment, &self.nodes);
        self.outlook = repair::needed(moment, &self.repairs, enough).or(self.outlook);
        self
    }

    /// Offers to remove the obstacles of the nodes, although the goal may be reached without that.
    fn with_optional_repairs(mut self, moment: Moment<'_>, outlook: Outlook) -> Self {
        self.repairs = repair::repairs(moment, &self.nodes);
        if !self.repairs.is_empty() {
            self.status = Status::Hindered;
            self.outlook = Some(outlook);
        }
        self
    }
}
