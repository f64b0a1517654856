//! Conditions: `until` waits for them, `expect` checks them, and the goals of tasks consist of them.
//!
//! A [`Condition`] is about one moment: a frame, and what has happened before it ([`ConditionContext`]). A
//! [`Objective`] follows conditions over time. A new kind needs a variant of [`Condition`], a case in `parse.rs`,
//! `display.rs` and `observation.rs`, and a line in the help.

mod cluster;
mod count;
mod display;
mod figure;
mod limits;
mod logs;
mod members;
mod metric;
mod objective;
mod observation;
mod parse;
mod progress;

pub use count::Past;
pub use figure::NOT_CERTAIN;
pub use limits::{limited_figures, rate_failure};
pub use objective::{Objective, Progress};

use glassraft_base::{Micros, NodeId, RequestId, Role};
use glassraft_maelstrom::figures::{Figure, Figures};
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::EventId;
use glassraft_world::promises::Promise;

use cluster::{has_caught_up, has_logged, is_quiet, reach};
use count::Counted;
use logs::ExpectedLogs;
use members::ExpectedMembers;
use metric::{Comparison, NodeMetric};
use progress::PeerIndex;

/// The state of a run that a condition is evaluated on.
#[derive(Clone, Copy, Debug)]
pub struct ConditionContext<'a> {
    /// The frame at the start of the wait. `leader changes` compares with it.
    pub before: &'a Frame,
    pub frame: &'a Frame,
    /// The time since the start of the run. It can be later than the last event of `frame`.
    pub at: Micros,
    pub first_violation: Option<(Promise, EventId)>,
    /// The checks, if they are known as they stood at this moment.
    pub checks: Option<&'a RunObserver>,
    /// Whether the condition is evaluated once rather than after every event, so that the checks may take their time.
    pub is_final: bool,
    pub past: Past<'a>,
    /// The figures of the present test, if the nodes run students' programs.
    pub figures: Option<&'a Figures>,
}

impl<'a> ConditionContext<'a> {
    /// The present moment of a run, with all of its past.
    pub(crate) fn of(
        before: &'a Frame,
        frame: &'a Frame,
        at: Micros,
        observer: &'a RunObserver,
    ) -> Self {
        Self {
            before,
            frame,
            at,
            first_violation: observer.first_violation(),
            checks: Some(observer),
            is_final: false,
            figures: observer.programs().map(|programs| &programs.figures),
            past: Past {
                chronicle: &observer.chronicle,
                since: EventId(0),
            },
        }
    }

    /// What has to be said instead of "no property is violated", if not everything was checked.
    pub(crate) fn warning(self) -> Option<String> {
        if self.first_violation.is_some() {
            return None;
        }
        let checks = self.checks?;
        let promise = checks
            .inconclusive(self.is_final)
            .or_else(|| checks.undecided_so_far().pop())?;
        Some(format!(
            "no violation was found, but {} is undecided because not everything could be checked",
            promise.name()
        ))
    }

    /// A copy of this context whose past begins at a later event.
    fn since(mut self, event: Option<EventId>) -> Self {
        self.past.since = event.unwrap_or(self.past.since);
        self
    }
}

/// A statement about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    /// There is a leader, or this node is the leader.
    Leader(Option<NodeId>),
    NoLeader,
    /// There is a leader that a majority follows and can hear.
    FollowedLeader,
    /// There is a leader, but another one or in another term than at the start of the wait.
    LeaderChanged,
    /// A metric of the selected nodes, or else the highest value of all nodes.
    Metric {
        metric: NodeMetric,
        comparison: Comparison,
        value: u64,
        on: Option<NodeSelector>,
    },
    /// A leader's nextIndex or matchIndex for a peer.
    Index(PeerIndex, Comparison, u64),
    /// The terms of the entries in one log, or in all.
    Logs(ExpectedLogs),
    /// The configuration of the selected nodes.
    Members(ExpectedMembers, NodeSelector),
    /// The number of the last event.
    Event(Comparison, u64),
    /// The time since the start of the run.
    Time(Comparison, Micros),
    Role(NodeId, Role),
    State(NodeId, ExpectedState),
    /// A key has this value, or does not exist, on the selected nodes, or else on any node.
    Value {
        key: String,
        value: Option<String>,
        on: Option<NodeSelector>,
    },
    /// The log on the disk has a write of this value, on the selected nodes, or else on any node, running or not.
    Logged {
        key: String,
        value: String,
        on: Option<NodeSelector>,
    },
    /// This node, or any, exchanges messages with a majority of the voters, counting itself.
    Majority(Option<NodeId>),
    /// This node has applied all committed entries.
    CaughtUp(NodeId),
    Count(Counted, Comparison, u64),
    RequestEnded(RequestId),
    /// No request is open, and all running nodes have applied the same log.
    Quiet,
    /// A property is or was violated.
    PropertyViolated,
    /// The last request of a test of programs has ended.
    Finished,
    /// A figure of a test of programs is below a limit.
    Below(Figure, u64),
    Not(Box<Condition>),
    All(Vec<Condition>),
}

/// The nodes that a condition is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeSelector {
    Node(NodeId),
    /// The leader at the time of the evaluation.
    Leader,
    /// All running nodes, and at least one.
    All,
    /// Exactly this number of the running nodes.
    Exactly(usize),
}

/// A state of a node, as it is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExpectedState {
    /// The node is running, although it may be paused.
    Up,
    /// The node has crashed, halted or been removed.
    Down,
    Paused,
    Removed,
}

const STATES: [(&str, ExpectedState); 4] = [
    ("up", ExpectedState::Up),
    ("down", ExpectedState::Down),
    ("paused", ExpectedState::Paused),
    ("removed", ExpectedState::Removed),
];

impl Condition {
    pub(crate) fn holds(&self, context: ConditionContext<'_>) -> bool {
        let frame = context.frame;
        let check = |node: NodeId, is_met: &dyn Fn(&NodeFrame) -> bool| {
            frame.node(node).is_some_and(|node| is_met(node))
        };
        match self {
            Self::Leader(None) => frame.leader().is_some(),
            Self::Leader(Some(node)) => frame.leader().is_some_and(|leader| leader.node == *node),
            Self::NoLeader => frame.leader().is_none(),
            Self::FollowedLeader => frame.followed_leader().is_some(),
            Self::LeaderChanged => {
                let leader = |at: &Frame| at.leader().map(|node| (node.node, node.term));
                leader(frame).is_some() && leader(frame) != leader(context.before)
            }
            Self::Metric {
                metric,
                comparison,
                value,
                on: None,
            } => {
                let highest = frame.nodes.iter().filter_map(|node| metric.of(node)).max();
                highest.is_some_and(|highest| comparison.holds(highest, *value))
            }
            Self::Metric {
                metric,
                comparison,
                value,
                on: Some(nodes),
            } => nodes.all(frame, |node| {
                let found = metric.of(node);
                found.is_some_and(|found| comparison.holds(found, *value))
            }),
            Self::Index(index, comparison, value) => {
                let found = index.value(frame);
                found.is_some_and(|found| comparison.holds(found, *value))
            }
            Self::Logs(logs) => logs.holds(frame),
            Self::Members(members, on) => on.all(frame, |node| members.holds(&node.configuration)),
            Self::Event(comparison, number) => {
                let last = frame.events.checked_sub(1);
                last.is_some_and(|last| comparison.holds(last, *number))
            }
            Self::Time(comparison, time) => comparison.holds(context.at, *time),
            Self::Role(id, role) => check(*id, &|node| node.role() == Some(*role)),
            Self::State(id, state) => check(*id, &|node| match state {
                ExpectedState::Up => node.role().is_some(),
                ExpectedState::Down => node.role().is_none(),
                ExpectedState::Paused => matches!(node.state, NodeState::Paused(_)),
                ExpectedState::Removed => node.state == NodeState::Removed,
            }),
            Self::Value { key, value, on } => {
                let has_value = |node: &NodeFrame| {
                    let found = node.value(key);
                    node.role().is_some()
                        && found.as_deref() == value.as_ref().map(String::as_bytes)
                };
                holds_on(*on, frame, has_value)
            }
            Self::Logged { key, value, on } => {
                holds_on(*on, frame, |node| has_logged(node, key, value))
            }
            Self::Majority(id) => holds_on(id.map(NodeSelector::Node), frame, |node| {
                reach(frame, node).1
            }),
            Self::CaughtUp(id) => check(*id, &|node| has_caught_up(frame, node)),
            Self::Count(counted, comparison, number) => {
                comparison.holds(counted.count(frame, context.past) as u64, *number)
            }
            Self::RequestEnded(id) => {
                (1..=frame.requests_started).contains(&id.0)
                    && !frame.requests.contains_key(id)
                    && !frame.streams.contains_key(id)
            }
            Self::Quiet => is_quiet(frame),
            Self::PropertyViolated => context.first_violation.is_some(),
            Self::Finished => context.figures.is_some_and(|all| all.is_finished),
            Self::Below(figure, limit) => context
                .figures
                .and_then(|all| all.get(*figure))
                .is_some_and(|value| value < *limit),
            Self::Not(condition) => !condition.holds(context) && !condition.is_undecided(context),
            Self::All(all) => all.iter().all(|condition| condition.holds(context)),
        }
    }

    /// Whether the condition limits a count that can only grow, and that count is beyond the limit.
    fn is_exceeded(&self, context: ConditionContext<'_>) -> bool {
        match self {
            Self::Count(
                counted @ (Counted::Crashes(_) | Counted::Elections | Counted::Rejections(_)),
                comparison,
                limit,
            ) => {
                let count = counted.count(context.frame, context.past) as u64;
                match comparison {
                    Comparison::Equal | Comparison::LessOrEqual => count > *limit,
                    Comparison::Less => count >= *limit,
                    Comparison::NotEqual | Comparison::Greater | Comparison::GreaterOrEqual => {
                        false
                    }
                }
            }
            Self::All(all) => all.iter().any(|condition| condition.is_exceeded(context)),
            _ => false,
        }
    }

    /// Whether the condition asks if a property is violated.
    pub(crate) fn is_about_promises(&self) -> bool {
        self.contains(&|one| *one == Self::PropertyViolated)
    }

    /// Whether the condition depends on a check that has reached no verdict, so that neither it nor its opposite holds.
    fn is_undecided(&self, context: ConditionContext<'_>) -> bool {
        self.is_about_promises()
            && context.first_violation.is_none()
            && context
                .checks
                .and_then(|checks| checks.inconclusive(context.is_final))
                .is_some()
    }

    /// The next time after `at` at which the condition can start to hold even if no event
    /// happens.
    pub(crate) fn next_check_at(&self, at: Micros) -> Option<Micros> {
        match self {
            // A comparison with a time changes at that time, or 1 µs later.
            Self::Time(_, time) => [*time, time.saturating_add(1)]
                .into_iter()
                .find(|next| *next > at),
            Self::Not(condition) => condition.next_check_at(at),
            Self::All(all) => {
                let next = all
                    .iter()
                    .filter_map(|condition| condition.next_check_at(at));
                next.min()
            }
            _ => None,
        }
    }

    /// Whether the condition compares with the start of a wait.
    pub(crate) fn needs_earlier_frame(&self) -> bool {
        self.contains(&|one| *one == Self::LeaderChanged)
    }

    /// Whether the condition counts what has happened, which no frame tells.
    pub(crate) fn needs_past(&self) -> bool {
        self.contains(&|one| match one {
            Self::Count(counted, ..) => counted.is_about_past(),
            _ => matches!(one, Self::Finished | Self::Below(..)),
        })
    }

    fn contains(&self, is_wanted: &dyn Fn(&Self) -> bool) -> bool {
        match self {
            Self::Not(condition) => condition.contains(is_wanted),
            Self::All(all) => all.iter().any(|one| one.contains(is_wanted)),
            _ => is_wanted(self),
        }
    }
}

/// Whether something is true of the selected nodes, or else of any node.
fn holds_on(on: Option<NodeSelector>, frame: &Frame, is_met: impl Fn(&NodeFrame) -> bool) -> bool {
    match on {
        None => frame.nodes.iter().any(|node| is_met(node)),
        Some(nodes) => nodes.all(frame, is_met),
    }
}

impl NodeSelector {
    fn all(self, frame: &Frame, is_met: impl Fn(&NodeFrame) -> bool) -> bool {
        match self {
            Self::Node(node) => frame.node(node).is_some_and(|node| is_met(node)),
            Self::Leader => frame.leader().is_some_and(|node| is_met(node)),
            Self::All => {
                let mut running = frame.nodes.iter().filter(|node| node.role().is_some());
                running.clone().next().is_some() && running.all(|node| is_met(node))
            }
            Self::Exactly(count) => {
                let running = frame.nodes.iter().filter(|node| node.role().is_some());
                running.filter(|node| is_met(node)).count() == count
            }
        }
    }
}
