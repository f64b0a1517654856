//! Prints a condition, and the actual state if it does not hold.

use std::fmt;

use crate::notation::{self, run_time};
use glassraft_base::text::{seconds, shorten};
use glassraft_base::wording;
use glassraft_run::{Frame, NodeFrame};

use super::{Condition, ConditionContext, NodeSelector, STATES, figure};

/// The text for a cluster without a known leader. A student's program can lead without saying so.
const NO_REPORTED_LEADER: &str = r#"no running program has reported being leader with a line such as {"role": "leader", "term": 1} on standard error"#;

impl Condition {
    /// Describes the actual state, for the error message of a condition that does not hold.
    pub(crate) fn describe_actual(&self, context: ConditionContext<'_>) -> String {
        let frame = context.frame;
        match self {
            Self::Leader(_) | Self::FollowedLeader | Self::LeaderChanged
                if context.figures.is_some() && frame.leader().is_none() =>
            {
                NO_REPORTED_LEADER.to_owned()
            }
            Self::Finished if self.holds(context) => "the test has ended".to_owned(),
            Self::Finished => "no test has ended; end one with `clients finish'".to_owned(),
            Self::Below(figure, limit) => figure::describe(*figure, *limit, context.figures),
            Self::FollowedLeader if frame.leader().is_some() => {
                "the leader is not followed by a majority".to_owned()
            }
            Self::Leader(_) | Self::NoLeader | Self::FollowedLeader | Self::LeaderChanged => frame
                .leader()
                .map_or("there is no leader".to_owned(), |leader| {
                    format!("{} is the leader of term {}", leader.node, leader.term)
                }),
            Self::Metric { metric, .. } => {
                let values = on_each_node(frame, |node| match metric.of(node) {
                    Some(value) => value.to_string(),
                    None => "down".to_owned(),
                });
                format!("{} is {values}", metric.name())
            }
            Self::Members(_, NodeSelector::Leader) => {
                self.seen(context, wording!("yet")).to_string()
            }
            Self::Members(..) => {
                let values = on_each_node(frame, |node| notation::members(&node.configuration));
                format!("the configuration is {values}")
            }
            Self::Event(..) => match frame.events.checked_sub(1) {
                Some(last) => format!("the latest event is {last}"),
                None => "there are no events yet".to_owned(),
            },
            Self::Time(..) => format!("the time is {}", seconds(context.at)),
            Self::Role(node, _) | Self::State(node, _) => {
                let state = frame.node(*node).map(|node| node.state.name());
                format!("{node} is {}", state.unwrap_or("unknown"))
            }
            Self::Value { key, .. } => {
                let values = on_each_node(frame, |node| match (node.role(), node.value(key)) {
                    (None, _) => "down".to_owned(),
                    (_, None) => "missing".to_owned(),
                    (_, Some(value)) => quote(&value),
                });
                format!("{} is {values}", quote(key.as_bytes()))
            }
            Self::RequestEnded(id) if frame.requests.contains_key(id) => {
                format!("request {} is pending", id.0)
            }
            Self::RequestEnded(id) if id.0 <= frame.requests_started => {
                format!("request {} has ended", id.0)
            }
            Self::RequestEnded(_) => format!("{} requests have been sent", frame.requests_started),
            Self::Quiet => {
                let open = frame.requests.len();
                let logs = on_each_node(frame, |node| {
                    format!("{}/{}/{}", node.last_index(), node.commit, node.applied)
                });
                format!("{open} requests are pending; last/commit/applied is {logs}")
            }
            Self::PropertyViolated => match context.first_violation {
                None => context
                    .warning()
                    .unwrap_or_else(|| "no property is violated".to_owned()),
                Some((property, at)) => format!("event {} violated {}", at.0, property.name()),
            },
            Self::Logged { .. }
            | Self::Majority(_)
            | Self::CaughtUp(_)
            | Self::Count(..)
            | Self::Index(..)
            | Self::Logs(_) => self.seen(context, wording!("yet")).to_string(),
            Self::Not(condition) => condition.describe_actual(context),
            Self::All(all) => {
                let all = all.iter().map(|one| one.describe_actual(context));
                all.collect::<Vec<_>>().join("; ")
            }
        }
    }
}

/// One value for each node: `4 on n1, 5 on n2`.
fn on_each_node(frame: &Frame, value: impl Fn(&NodeFrame) -> String) -> String {
    let nodes = frame
        .nodes
        .iter()
        .map(|node| format!("{} on {}", value(node), node.node));
    nodes.collect::<Vec<_>>().join(", ")
}

/// Quotes a key or a value, shortened to 64 characters.
fn quote(bytes: &[u8]) -> String {
    const MAX_CHARS: usize = 64;
    let text = String::from_utf8_lossy(&bytes[..bytes.len().min(4 * MAX_CHARS)]);
    format!("`{}'", shorten(&text, MAX_CHARS))
}

/// The condition as it is typed.
impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Leader(None) => f.write_str("leader"),
            Self::Leader(Some(node)) => write!(f, "leader {node}"),
            Self::NoLeader => f.write_str("no leader"),
            Self::FollowedLeader => f.write_str("leader with majority"),
            Self::LeaderChanged => f.write_str("leader changes"),
            Self::Metric {
                metric,
                comparison,
                value,
                on,
            } => {
                write!(f, "{} {} {value}", metric.name(), comparison.symbol())?;
                write_selector(f, *on)
            }
            Self::Index(index, comparison, value) => {
                let name = index.kind.name();
                let symbol = comparison.symbol();
                write!(f, "{name} {} {symbol} {value}", index.peer)?;
                write_selector(f, index.leader.map(NodeSelector::Node))
            }
            Self::Logs(logs) => logs.fmt(f),
            Self::Members(members, on) => {
                members.fmt(f)?;
                write_selector(f, Some(*on).filter(|nodes| *nodes != NodeSelector::Leader))
            }
            Self::Event(comparison, number) => write!(f, "event {} {number}", comparison.symbol()),
            Self::Time(comparison, time) => {
                write!(f, "time {} {}", comparison.symbol(), run_time(*time))
            }
            Self::Role(node, role) => write!(f, "role {node} {}", role.name()),
            Self::State(node, state) => {
                let known = STATES.iter().find(|(_, known)| known == state);
                write!(f, "{node} is {}", known.map_or("", |(name, _)| name))
            }
            Self::Value { key, value, on } => {
                match value {
                    Some(value) => write!(f, "value {key} = {value}")?,
                    None => write!(f, "value {key} missing")?,
                }
                write_selector(f, *on)
            }
            Self::Logged { key, value, on } => {
                write!(f, "logged {key} = {value}")?;
                write_selector(f, *on)
            }
            Self::Majority(None) => f.write_str("majority"),
            Self::Majority(Some(node)) => write!(f, "{node} reaches majority"),
            Self::CaughtUp(node) => write!(f, "{node} has caught up"),
            Self::Count(counted, comparison, number) => {
                write!(f, "{counted} {} {number}", comparison.symbol())
            }
            Self::RequestEnded(id) => write!(f, "request {} answered", id.0),
            Self::Finished => f.write_str("finished"),
            Self::Below(figure, limit) => write!(
                f,
                "{} < {}",
                figure.name(),
                figure::limit_text(*figure, *limit)
            ),
            Self::Quiet => f.write_str("quiet"),
            Self::PropertyViolated => f.write_str("a property is violated"),
            Self::Not(condition) if **condition == Self::PropertyViolated => {
                f.write_str("no property is violated")
            }
            Self::Not(condition) if **condition == Self::Majority(None) => {
                f.write_str("no majority")
            }
            Self::Not(condition) => write!(f, "not {condition}"),
            Self::All(all) => {
                for (index, condition) in all.iter().enumerate() {
                    f.write_str(if index == 0 { "" } else { " and " })?;
                    condition.fmt(f)?;
                }
                Ok(())
            }
        }
    }
}

fn write_selector(f: &mut fmt::Formatter<'_>, on: Option<NodeSelector>) -> fmt::Result {
    match on {
        None => Ok(()),
        Some(NodeSelector::Node(node)) => write!(f, " on {node}"),
        Some(NodeSelector::Leader) => f.write_str(" on leader"),
        Some(NodeSelector::All) => f.write_str(" on all"),
        Some(NodeSelector::Exactly(1)) => f.write_str(" on 1 node"),
        Some(NodeSelector::Exactly(count)) => write!(f, " on {count} nodes"),
    }
}
