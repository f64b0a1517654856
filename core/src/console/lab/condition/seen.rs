//! Says in a few plain words what a condition looks at. The words are true whether it holds or not.

use crate::base::text::shorten;
use crate::base::{NodeId, Role};
use crate::check::Access;
use crate::console::notation::short_seconds;
use crate::trace::{Frame, NodeFrame, NodeState};

use super::cluster::{are_in_touch, has_logged, is_quiet, reach};
use super::count::{AccessFilter, Counted, Fate, Group};
use super::metric::NodeMetric;
use super::{Condition, ConditionContext, NodeSelector};

/// The longest key or value in a sentence.
const MAX_WORD_CHARS: usize = 16;

impl Condition {
    /// What there is to see. Of several conditions, it describes the first that does not hold. `period` ends a
    /// sentence about what has not happened: `yet`, or `since then`.
    pub(super) fn seen(&self, context: ConditionContext<'_>, period: &str) -> String {
        let frame = context.frame;
        match self {
            Self::Leader(_) | Self::NoLeader | Self::LeaderChanged => leader(frame),
            Self::FollowedLeader => match (frame.leader(), frame.followed_leader()) {
                (Some(node), None) => format!("no majority follows {}", node.node),
                _ => leader(frame),
            },
            Self::Metric { metric, on, .. } => numbers(frame, *metric, *on),
            Self::Event(_, number) if frame.events > *number => {
                format!("event {number} has happened")
            }
            Self::Event(_, number) => format!("event {number} is still to come"),
            Self::Time(_, time) if context.at >= *time => {
                format!("{} have passed", short_seconds(*time))
            }
            Self::Time(_, time) => format!("less than {} have passed", short_seconds(*time)),
            Self::Role(node, _) | Self::State(node, _) => state(frame, *node),
            Self::Value { key, value, .. } => holders(frame, key, value.as_deref()),
            Self::Logged { key, value, .. } => {
                match &nodes_where(frame, |node| has_logged(node, key, value))[..] {
                    [] => format!("{} is in no log on a disk", word(value)),
                    [node] => format!("{} is in the log of {node}", word(value)),
                    nodes => format!("{} is in the logs of {}", word(value), list(nodes)),
                }
            }
            Self::Majority(node) => majority(frame, *node),
            Self::Count(counted, ..) => count(counted, context, period),
            Self::Quiet if is_quiet(frame) => "all running nodes have the same log".to_owned(),
            Self::Quiet if frame.leader().is_none() => leader(frame),
            Self::Quiet if frame.requests.is_empty() => "the nodes do not agree yet".to_owned(),
            Self::Quiet => "a request is open".to_owned(),
            Self::RequestEnded(_) | Self::PropertyViolated | Self::Finished | Self::Below(..) => {
                self.describe_actual(context)
            }
            Self::Not(condition) => condition.seen(context, period),
            Self::All(all) => {
                let unmet = all.iter().find(|condition| !condition.holds(context));
                let shown = unmet.or(all.first());
                shown.map_or_else(String::new, |condition| condition.seen(context, period))
            }
        }
    }
}

fn word(text: &str) -> String {
    shorten(text, MAX_WORD_CHARS)
}

/// `n1, n2 and n3`.
fn list(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    match &names[..] {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    }
}

fn nodes_where(frame: &Frame, is_wanted: impl Fn(&NodeFrame) -> bool) -> Vec<NodeId> {
    let wanted = frame.nodes.iter().filter(|node| is_wanted(node));
    wanted.map(|node| node.node).collect()
}

/// A sentence about nodes, with its end for one node and for several.
fn sentence(frame: &Frame, nodes: &[NodeId], one: &str, several: &str) -> String {
    match nodes {
        [] => format!("no node {one}"),
        [node] => format!("{node} {one}"),
        _ if nodes.len() == frame.nodes.len() => format!("all {} nodes {several}", nodes.len()),
        _ => format!("{} {several}", list(nodes)),
    }
}

fn leader(frame: &Frame) -> String {
    match frame.leader() {
        None => "no node leads".to_owned(),
        Some(node) if node.state == NodeState::Paused(Role::Leader) => {
            format!("{} leads, but is paused", node.node)
        }
        Some(node) => format!("{} leads", node.node),
    }
}

fn state(frame: &Frame, id: NodeId) -> String {
    match frame.node(id).map(|node| node.state) {
        None => format!("there is no {id}"),
        Some(NodeState::Up(role)) => format!("{id} runs as a {}", role.name()),
        Some(other) => format!("{id} is {}", other.name()),
    }
}

fn numbers(frame: &Frame, metric: NodeMetric, on: Option<NodeSelector>) -> String {
    let is_meant = |node: &NodeFrame| match on {
        None => true,
        Some(NodeSelector::Node(id)) => node.node == id,
        Some(NodeSelector::Leader) => frame.leader().is_some_and(|it| it.node == node.node),
        Some(NodeSelector::All | NodeSelector::Exactly(_)) => node.role().is_some(),
    };
    let meant = frame.nodes.iter().filter(|node| is_meant(node));
    let values = meant.filter_map(|node| metric.of(node));
    let name = metric.name();
    match (on, values.clone().min().zip(values.max())) {
        (Some(NodeSelector::Node(id)), None) => state(frame, id),
        (Some(NodeSelector::Leader), None) => leader(frame),
        (_, None) => "no node runs".to_owned(),
        (None, Some((_, most))) => format!("the highest {name} is {most}"),
        (Some(NodeSelector::Node(id)), Some((value, _))) => format!("{id} is at {name} {value}"),
        (Some(NodeSelector::Leader), Some((value, _))) => {
            format!("the leader is at {name} {value}")
        }
        (_, Some((least, most))) if least == most => {
            format!("all running nodes are at {name} {most}")
        }
        (_, Some((least, most))) => format!("the nodes are at {name} {least} to {most}"),
    }
}

/// The running nodes that have a value, or that have the key at all.
fn holders(frame: &Frame, key: &str, value: Option<&str>) -> String {
    let nodes = nodes_where(frame, |node| {
        let found = node.value(key);
        found.is_some_and(|found| value.is_none_or(|wanted| *found == *wanted.as_bytes()))
    });
    let what = word(value.unwrap_or(key));
    if nodes.is_empty() {
        return format!("no running node has {what}");
    }
    sentence(
        frame,
        &nodes,
        &format!("has {what}"),
        &format!("have {what}"),
    )
}

/// Whom a node reaches; without one, the node that reaches most.
fn majority(frame: &Frame, wanted: Option<NodeId>) -> String {
    let nodes = frame.nodes.iter().rev();
    let meant = nodes.filter(|node| wanted.is_none_or(|id| id == node.node));
    let best = meant
        .map(|node| (node.node, reach(frame, node)))
        .max_by_key(|(_, (reached, is_majority))| (*is_majority, reached.len()));
    let Some((id, (mut reached, is_majority))) = best.filter(|(_, (all, _))| !all.is_empty())
    else {
        return wanted.map_or("no voter is at work".to_owned(), |id| state(frame, id));
    };
    let reaches_all = |one: &NodeId| {
        reached
            .iter()
            .all(|other| are_in_touch(frame, *one, *other))
    };
    if wanted.is_none() && reached.len() > 1 && reached.iter().all(reaches_all) {
        return if is_majority {
            sentence(frame, &reached, "", "reach each other")
        } else {
            format!("the largest side is {}", list(&reached))
        };
    }
    reached.retain(|other| *other != id);
    match (wanted, &reached[..]) {
        (None, []) => "no node reaches another".to_owned(),
        (Some(_), []) => format!("{id} reaches no other node"),
        _ => format!("{id} reaches {}", list(&reached)),
    }
}

fn count(counted: &Counted, context: ConditionContext<'_>, period: &str) -> String {
    let (frame, past) = (context.frame, context.past);
    match counted {
        Counted::Nodes(group) => {
            let nodes = group.nodes(frame);
            let (one, several) = match group {
                Group::Running => ("runs", "run"),
                Group::Leaders if nodes.is_empty() => return leader(frame),
                Group::Leaders => ("leads", "lead"),
                Group::Candidates => ("asks for votes", "ask for votes"),
                Group::Voters => ("is a voter", "are voters"),
                Group::Learners => ("is a learner", "are learners"),
            };
            sentence(frame, &nodes, one, several)
        }
        Counted::Crashes(Some(node)) if !past.crashes().contains(node) => {
            format!("{node} has not crashed {period}")
        }
        Counted::Crashes(_) => crashes(frame, past.crashes(), period),
        Counted::Elections => match &past.winners()[..] {
            [] => format!("no new leader {period}"),
            [node] => format!("{node} has won an election"),
            winners => format!("{} elections had a winner", winners.len()),
        },
        Counted::Accesses(filter) => accesses(filter, context, period),
    }
}

fn crashes(frame: &Frame, mut nodes: Vec<NodeId>, period: &str) -> String {
    let total = nodes.len();
    nodes.sort_unstable();
    nodes.dedup();
    match nodes.len() {
        0 => format!("no crash {period}"),
        each_once if each_once == total => sentence(frame, &nodes, "has crashed", "have crashed"),
        _ => format!("{total} crashes, of {}", list(&nodes)),
    }
}

fn accesses(filter: &AccessFilter, context: ConditionContext<'_>, period: &str) -> String {
    let noun = if filter.is_write { "write" } else { "read" };
    let of = filter.value.as_deref();
    let of_value = of.map_or_else(String::new, |value| format!(" of {}", word(value)));
    let at_node = filter
        .node
        .map_or_else(String::new, |id| format!(" at {id}"));
    let Some(last) = filter.attempts(context.past).last() else {
        // Reads of many keys or of an earlier revision are not counted.
        let kind = if filter.is_write { "" } else { "plain " };
        return format!("no {kind}{noun}{of_value}{at_node} {period}");
    };
    let matching = filter.matching(context.frame, context.past);
    let several = format!("{} {noun}s{of_value}{at_node}", matching.len());
    match (filter.fate, &matching[..]) {
        (_, []) => access(last, "the last"),
        (Some(Fate::Lost), [write]) => format!("{}, and is gone", access(write, "a")),
        (Some(Fate::Old), [read]) => format!("{}, which is old", access(read, "a")),
        (None, [_]) => format!("one {noun}{of_value}{at_node}"),
        (_, [only]) => access(only, "a"),
        (None, _) => several,
        (Some(Fate::Ok), _) => format!("{several} were OK"),
        (Some(Fate::Failed), _) => format!("{several} failed"),
        (Some(Fate::Lost), _) => format!("{several} were OK, and are gone"),
        (Some(Fate::Old), _) => format!("{several} gave old values"),
    }
}

/// `a write of emma was OK`, `the last read at n5 gave dune`.
fn access(access: &Access, article: &str) -> String {
    let value = access.value.as_deref().map(word);
    let subject = match &value {
        _ if !access.is_write => format!("{article} read at {}", access.node),
        Some(written) => format!("{article} write of {written}"),
        None => format!("{article} write"),
    };
    match value {
        _ if access.end.is_none() => format!("{subject} has no answer yet"),
        _ if access.has_failed() => format!("{subject} failed"),
        Some(read) if !access.is_write => format!("{subject} gave {read}"),
        _ => format!("{subject} was OK"),
    }
}
