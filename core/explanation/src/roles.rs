//! Each change of a node's role, with its reason: the arrows of the paper's Figure 4, and those that real nodes add.

use std::collections::VecDeque;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::orders::PaperRule;
use glassraft_world::{Event, EventId, EventKind, MessageKind};

use crate::fact::Fact;

/// How many transitions are kept. The oldest are dropped.
const MAX_TRANSITIONS: usize = 4_096;

/// A state of the diagram, in the order of a node's rise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DiagramRole {
    /// Crashed, halted or removed.
    Down,
    /// A follower without a vote.
    Learner,
    /// A follower with a vote. Pausing a node does not change its role.
    Follower,
    /// The node asks for pre-votes.
    PreCandidate,
    /// The node asks for votes.
    Candidate,
    /// The node leads, although it may have been replaced without knowing it.
    Leader,
}

impl DiagramRole {
    /// Where a node stands.
    #[must_use]
    pub fn of(node: &NodeFrame) -> Self {
        match node.role() {
            None => Self::Down,
            Some(Role::Follower) if node.configuration.learners.contains(&node.node) => {
                Self::Learner
            }
            Some(Role::Follower) => Self::Follower,
            Some(Role::PreCandidate) => Self::PreCandidate,
            Some(Role::Candidate) => Self::Candidate,
            Some(Role::Leader) => Self::Leader,
        }
    }
}

/// Why a node changes its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// The node starts or restarts.
    Start,
    /// The node crashes or halts.
    Stop,
    /// The node has heard from no leader within its election timeout.
    Timeout,
    /// The node's own election has timed out.
    NoWinner,
    /// The node's leader hands over to it.
    Transfer,
    /// The user tells the node to stand.
    Order,
    /// The node is the only voter, and need not wait.
    Alone,
    /// A majority would vote for the node, as its pre-votes show.
    PreVotes,
    /// A majority has voted for the node.
    Votes,
    /// The node hears from the leader of its term.
    Leader,
    /// A message has a higher term.
    HigherTerm,
    /// A majority refuses to vote for the node.
    Refusals,
    /// As the leader, the node has not heard from a quorum.
    NoQuorum,
    /// A membership change gives the node a vote, or takes that away.
    Membership,
    /// The rule for this arrow has been changed, so its usual reason need not hold.
    ChangedRules,
}

/// An arrow that a node has taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transition {
    pub node: NodeId,
    pub event: EventId,
    pub from: DiagramRole,
    pub to: DiagramRole,
    pub reason: Reason,
}

/// The transitions of one run.
#[derive(Clone, Debug, Default)]
pub struct Transitions {
    all: VecDeque<Transition>,
    /// The reason to record if the present input changes the node's role.
    input: Option<Reason>,
    /// The role and the term that the next event's node has before that event.
    was: Option<(DiagramRole, u64)>,
}

impl Transitions {
    /// The transition by which each node has reached its role in a frame, the latest first. A table of logs needs none.
    #[must_use]
    pub fn latest(&self, frame: &Frame) -> Vec<Transition> {
        let end = self.all.partition_point(|it| it.event.0 < frame.events);
        let mut found: Vec<Transition> = Vec::new();
        for transition in self
            .all
            .range(..end)
            .rev()
            .take_while(|it| Some(it.event) > frame.loaded_at())
        {
            if found.iter().all(|later| later.node != transition.node) {
                found.push(*transition);
            }
        }
        found
    }

    /// Looks at the next event after a frame.
    pub(crate) fn prepare(&mut self, event: &Event, fact: &Fact<'_>, before: &Frame) {
        self.was = before
            .node(event.node())
            .map(|node| (DiagramRole::of(node), node.term));
        self.input = match (fact, &event.kind) {
            (Fact::TimedOut, _) => Some(Reason::Timeout),
            (Fact::LostQuorum, _) => Some(Reason::NoQuorum),
            (Fact::Acted(_), _) => Some(Reason::Order),
            (Fact::Started, _) => None,
            (_, EventKind::Delivered { packet, .. }) => match packet.kind {
                MessageKind::TimeoutNow => Some(Reason::Transfer),
                kind if kind.is_vote() && packet.reject => Some(Reason::Refusals),
                MessageKind::PreVoteResponse => Some(Reason::PreVotes),
                _ => None,
            },
            _ if event.is_first_of_step() => None,
            _ => self.input,
        };
    }

    /// Looks at the last event of a frame, which `prepare` has seen beforehand.
    pub(crate) fn observe(&mut self, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        let (Some((from, term)), Some(is)) = (self.was, frame.node(event.node())) else {
            return;
        };
        let to = DiagramRole::of(is);
        let is_loaded = event.cause().is_some() && event.cause() == frame.loaded_at();
        if is_loaded || from == to && !matches!(fact, Fact::Stood { .. } | Fact::Polled) {
            return;
        }
        let is_changed = |rules: &[PaperRule]| {
            frame
                .changed_rules()
                .iter()
                .any(|change| rules.contains(&change.rule()))
        };
        let reason = match (fact, self.input) {
            _ if to == DiagramRole::Down => Reason::Stop,
            _ if from == DiagramRole::Down => Reason::Start,
            (Fact::Won { .. }, _) if is_changed(&[PaperRule::Campaign, PaperRule::CountVotes]) => {
                Reason::ChangedRules
            }
            (Fact::Stood { .. }, _) if is_changed(&[PaperRule::Timeout]) => Reason::ChangedRules,
            (Fact::Won { .. }, _) => Reason::Votes,
            (Fact::Stood { .. } | Fact::Polled, Some(Reason::Timeout))
                if from != DiagramRole::Follower =>
            {
                Reason::NoWinner
            }
            (Fact::Stood { .. } | Fact::Polled, input) => input.unwrap_or(Reason::Alone),
            (Fact::Followed { .. }, _) if is.term > term => Reason::HigherTerm,
            (
                Fact::Followed {
                    leader: Some(_), ..
                },
                _,
            ) => Reason::Leader,
            (Fact::Followed { .. }, Some(input @ (Reason::NoQuorum | Reason::Refusals))) => input,
            _ if is_changed(PaperRule::ALL) => Reason::ChangedRules,
            _ => Reason::Membership,
        };
        if self.all.len() == MAX_TRANSITIONS {
            self.all.pop_front();
        }
        self.all.push_back(Transition {
            node: is.node,
            event: EventId(frame.events - 1),
            from,
            to,
            reason,
        });
    }
}
