//! Says in a few plain words what a condition looks at. The words are true whether it holds or not.

use crate::notation::{self, short_seconds};
use glassraft_base::text::shorten;
use glassraft_base::{NodeId, Role, Wording, wording};
use glassraft_run::check::Access;
use glassraft_run::{Frame, NodeFrame, NodeState};

use super::cluster::{are_in_touch, has_logged, has_poor_link, is_quiet, reach};
use super::count::{Absence, AccessFilter, Counted, Fate, Group, absence};
use super::members::ExpectedMembers;
use super::metric::NodeMetric;
use super::{Condition, ConditionContext, NodeSelector};

/// The longest key or value in a sentence.
const MAX_WORD_CHARS: usize = 16;

impl Condition {
    /// What there is to see. Of several conditions, it describes the first that does not hold. `period` ends a
    /// sentence about what has not happened: `yet`, or `since then`.
    pub(super) fn seen(&self, context: ConditionContext<'_>, period: Wording) -> Wording {
        let frame = context.frame;
        match self {
            Self::Leader(_) | Self::NoLeader | Self::LeaderChanged => leader(frame),
            Self::FollowedLeader => match (frame.leader(), frame.followed_leader()) {
                (Some(node), None) => {
                    wording!("{node} is not followed by a majority", node = node.node)
                }
                _ => leader(frame),
            },
            Self::Metric { metric, on, .. } => numbers(frame, *metric, *on),
            Self::Index(index, ..) => index.seen(frame),
            Self::Logs(logs) => logs.seen(frame),
            Self::Members(expected, on) => configuration(frame, expected, *on),
            Self::Event(_, number) if frame.events > *number => {
                wording!("event {number} has happened", number = *number)
            }
            Self::Event(_, number) => {
                wording!("event {number} has not happened yet", number = *number)
            }
            Self::Time(_, time) => {
                let amount = Wording::Amount(short_seconds(*time));
                if context.at >= *time {
                    wording!("{time} has passed", time = amount)
                } else {
                    wording!("less than {time} has passed", time = amount)
                }
            }
            Self::Role(node, _) | Self::State(node, _) => state(frame, *node),
            Self::Value { key, value, .. } => holders(context, key, value.as_deref()),
            Self::Logged { key, value, on } => {
                let logs = nodes_where(frame, |node| has_logged(node, key, value));
                let seen = logged(stored(key, value, context), &logs);
                let down = nodes_where(frame, |node| {
                    node.role().is_none() && logs.contains(&node.node)
                });
                if matches!(on, Some(NodeSelector::Exactly(_))) && !down.is_empty() {
                    wording!("{seen} (only running nodes count)", seen = seen)
                } else {
                    seen
                }
            }
            Self::CaughtUp(node) if self.holds(context) => {
                wording!("{node} has caught up", node = *node)
            }
            Self::CaughtUp(node) => wording!("{node} has not caught up", node = *node),
            Self::Majority(node) => majority(frame, *node),
            Self::Count(counted, ..) => count(counted, context, period),
            Self::Quiet if is_quiet(frame) => wording!("all running nodes have the same log"),
            Self::Quiet if frame.leader().is_none() => leader(frame),
            Self::Quiet if frame.requests.is_empty() => {
                wording!("the nodes have not converged yet")
            }
            Self::Quiet => wording!("a request is pending"),
            Self::RequestEnded(_) | Self::PropertyViolated | Self::Finished | Self::Below(..) => {
                self.describe_actual(context).into()
            }
            Self::Not(condition) => condition.seen(context, period),
            Self::All(all) => {
                let unmet = all.iter().find(|condition| !condition.holds(context));
                let shown = unmet.or(all.first());
                shown.map_or("".into(), |condition| condition.seen(context, period))
            }
        }
    }
}

fn word(text: &str) -> String {
    shorten(text, MAX_WORD_CHARS)
}

fn nodes_where(frame: &Frame, is_wanted: impl Fn(&NodeFrame) -> bool) -> Vec<NodeId> {
    let wanted = frame.nodes.iter().filter(|node| is_wanted(node));
    wanted.map(|node| node.node).collect()
}

/// Nodes as the subject of a sentence.
fn subject(frame: &Frame, nodes: &[NodeId]) -> Wording {
    match nodes.len() {
        all @ 2.. if all == frame.nodes.len() => wording!("all {count} nodes", count = all),
        _ => nodes.into(),
    }
}

fn leader(frame: &Frame) -> Wording {
    match frame.leader() {
        None => wording!("there is no leader"),
        Some(node) if node.state == NodeState::Paused(Role::Leader) => {
            wording!("{node} is the leader, but is paused", node = node.node)
        }
        Some(node) => wording!("{node} is the leader", node = node.node),
    }
}

fn state(frame: &Frame, id: NodeId) -> Wording {
    match frame.node(id).map(|node| node.state) {
        None => wording!("there is no {node}", node = id),
        Some(NodeState::Up(role)) => {
            let name = match role {
                Role::Follower => wording!("follower"),
                Role::PreCandidate => wording!("pre-candidate"),
                Role::Candidate => wording!("candidate"),
                Role::Leader => wording!("leader"),
            };
            wording!("{node} is a {role}", node = id, role = name)
        }
        Some(NodeState::Paused(_)) => wording!("{node} is paused", node = id),
        Some(NodeState::Down) => wording!("{node} is down", node = id),
        Some(NodeState::Removed) => wording!("{node} has been removed", node = id),
    }
}

fn numbers(frame: &Frame, metric: NodeMetric, on: Option<NodeSelector>) -> Wording {
    let is_meant = |node: &NodeFrame| match on {
        None => true,
        Some(NodeSelector::Node(id)) => node.node == id,
        Some(NodeSelector::Leader) => frame.leader().is_some_and(|it| it.node == node.node),
        Some(NodeSelector::All | NodeSelector::Exactly(_)) => node.role().is_some(),
    };
    let meant = frame.nodes.iter().filter(|node| is_meant(node));
    let values = meant.filter_map(|node| metric.of(node));
    // The other metrics keep the names that they have in conditions.
    let name = match metric {
        NodeMetric::Term => wording!("term"),
        _ => metric.name().into(),
    };
    match (on, values.clone().min().zip(values.max())) {
        (Some(NodeSelector::Node(id)), None) => state(frame, id),
        (Some(NodeSelector::Leader), None) => leader(frame),
        (_, None) => wording!("no node is running"),
        (None, Some((_, most))) => wording!(
            "the highest {metric} is {value}",
            metric = name,
            value = most
        ),
        (Some(NodeSelector::Node(id)), Some((value, _))) => wording!(
            "{node} is at {metric} {value}",
            node = id,
            metric = name,
            value = value
        ),
        (Some(NodeSelector::Leader), Some((value, _))) => wording!(
            "the leader is at {metric} {value}",
            metric = name,
            value = value
        ),
        (_, Some((least, most))) if least == most => wording!(
            "all running nodes are at {metric} {value}",
            metric = name,
            value = most
        ),
        (_, Some((least, most))) => wording!(
            "the nodes are at {metric} {least} to {most}",
            metric = name,
            least = least,
            most = most
        ),
    }
}

/// Describes a node's configuration. Among several nodes, it chooses one whose configuration is unexpected, if there is any.
fn configuration(frame: &Frame, expected: &ExpectedMembers, on: NodeSelector) -> Wording {
    let running = frame.nodes.iter().filter(|node| node.role().is_some());
    let shown = match on {
        NodeSelector::Node(id) => frame.node(id),
        NodeSelector::Leader => frame.leader(),
        _ => running.min_by_key(|node| expected.holds(&node.configuration)),
    };
    let Some(own) = shown else {
        return leader(frame);
    };
    wording!(
        "{node} uses the configuration {members}",
        node = own.node,
        members = notation::members(&own.configuration)
    )
}

/// A value, together with its key if it may also have been written to another one.
fn stored(key: &str, value: &str, context: ConditionContext<'_>) -> Wording {
    let writes = context
        .past
        .chronicle
        .accesses
        .iter()
        .filter(|access| access.is_write);
    let is_ambiguous = writes.flat_map(Access::items).any(|item| {
        item.key.as_deref() != Some(key) && item.value.as_ref().is_none_or(|own| own == value)
    });
    if is_ambiguous {
        wording!("{value} at {key}", value = word(value), key = word(key))
    } else {
        word(value).into()
    }
}

fn logged(what: Wording, nodes: &[NodeId]) -> Wording {
    match nodes {
        [] => wording!("no log has {value} on disk", value = what),
        [_] => wording!("{value} is in {node}'s log", value = what, node = nodes),
        _ => wording!(
            "{value} is in the logs of {nodes}",
            value = what,
            nodes = nodes
        ),
    }
}

/// The running nodes that have a value, or that have the key at all.
fn holders(context: ConditionContext<'_>, key: &str, value: Option<&str>) -> Wording {
    let frame = context.frame;
    let nodes = nodes_where(frame, |node| {
        let found = node.value(key);
        found.is_some_and(|found| value.is_none_or(|wanted| *found == *wanted.as_bytes()))
    });
    let who = subject(frame, &nodes);
    let what = value.map_or_else(|| word(key).into(), |text| stored(key, text, context));
    match nodes.len() {
        0 => wording!("no running node has {value}", value = what),
        1 => wording!("{node} has {value}", node = who, value = what),
        _ => wording!("{nodes} have {value}", nodes = who, value = what),
    }
}

/// Describes which voters the `wanted` node reaches. With `None`, it describes the best-connected node.
fn majority(frame: &Frame, wanted: Option<NodeId>) -> Wording {
    let nodes = frame.nodes.iter().rev();
    let meant = nodes.filter(|node| wanted.is_none_or(|id| id == node.node));
    let best = meant
        .map(|node| (node.node, reach(frame, node)))
        .max_by_key(|(_, (reached, is_majority))| (*is_majority, reached.len()));
    let Some((id, (mut reached, is_majority))) = best.filter(|(_, (all, _))| !all.is_empty())
    else {
        return wanted.map_or(wording!("no voter is active"), |id| state(frame, id));
    };
    if is_majority && has_poor_link(frame, &reached) {
        reached.retain(|other| *other != id);
        return wording!(
            "{node} is still linked to {nodes} (slow or lossy links count)",
            node = id,
            nodes = &reached[..]
        );
    }
    let reaches_all = |one: &NodeId| {
        reached
            .iter()
            .all(|other| are_in_touch(frame, *one, *other))
    };
    if wanted.is_none() && reached.len() > 1 && reached.iter().all(reaches_all) {
        return if is_majority {
            wording!(
                "{nodes} can reach each other",
                nodes = subject(frame, &reached)
            )
        } else {
            wording!(
                "the largest connected group is {nodes}",
                nodes = &reached[..]
            )
        };
    }
    reached.retain(|other| *other != id);
    match (wanted, &reached[..]) {
        (None, []) => wording!("no node can reach another"),
        (Some(_), []) => wording!("{node} cannot reach any other node", node = id),
        (_, others) => wording!("{node} can reach {nodes}", node = id, nodes = others),
    }
}

fn count(counted: &Counted, context: ConditionContext<'_>, period: Wording) -> Wording {
    let frame = context.frame;
    let past = context.past;
    match counted {
        Counted::Nodes(group) => members(frame, *group),
        Counted::Crashes(Some(node)) if !past.crashes().contains(node) => {
            wording!(
                "{node} has not crashed {period}",
                node = *node,
                period = period
            )
        }
        Counted::Crashes(_) => crashes(frame, past.crashes(), period),
        Counted::Elections => match &past.winners()[..] {
            [] => wording!("no new leader {period}", period = period),
            [node] => wording!("{node} has won an election", node = *node),
            winners => wording!("{count} elections have been won", count = winners.len()),
        },
        Counted::Rejections(node) => {
            let at = node.map_or("".into(), at_node);
            match past.rejections(*node) {
                0 => wording!("no rejection{at} {period}", at = at, period = period),
                1 => wording!("one rejection{at}", at = at),
                count => wording!("{count} rejections{at}", count = count, at = at),
            }
        }
        Counted::Accesses(filter) => accesses(filter, context, period),
    }
}

fn members(frame: &Frame, group: Group) -> Wording {
    let nodes = group.nodes(frame);
    let who = subject(frame, &nodes);
    let seen = match (group, nodes.len()) {
        (Group::Running, 0) => wording!("no node is running"),
        (Group::Running, 1) => wording!("{node} is running", node = who),
        (Group::Running, _) => wording!("{nodes} are running", nodes = who),
        (Group::Leaders, 0) => leader(frame),
        (Group::Leaders, 1) => wording!("{node} is the leader", node = who),
        (Group::Leaders, _) => wording!("{nodes} are leaders", nodes = who),
        (Group::Candidates, 0) => wording!("there is no candidate"),
        (Group::Candidates, 1) => wording!("{node} is a candidate", node = who),
        (Group::Candidates, _) => wording!("{nodes} are candidates", nodes = who),
        (Group::Voters, 0) => wording!("no node is a voter"),
        (Group::Voters, 1) => wording!("{node} is a voter", node = who),
        (Group::Voters, _) => wording!("{nodes} are voters", nodes = who),
        (Group::Learners, 0) => wording!("no node is a learner"),
        (Group::Learners, 1) => wording!("{node} is a learner", node = who),
        (Group::Learners, _) => wording!("{nodes} are learners", nodes = who),
    };
    let mut paused = frame
        .nodes
        .iter()
        .filter(|node| matches!(node.state, NodeState::Paused(_)));
    match group {
        Group::Running if paused.next().is_some() => {
            wording!("{seen} (paused nodes count)", seen = seen)
        }
        Group::Leaders
            if !nodes.is_empty() && paused.any(|node| node.role() == Some(Role::Leader)) =>
        {
            wording!("{seen} (paused nodes do not count)", seen = seen)
        }
        Group::Candidates if paused.any(|node| node.role() == Some(Role::Candidate)) => {
            wording!("{seen} (paused nodes do not count)", seen = seen)
        }
        _ => seen,
    }
}

fn crashes(frame: &Frame, mut nodes: Vec<NodeId>, period: Wording) -> Wording {
    let total = nodes.len();
    nodes.sort();
    nodes.dedup();
    match total {
        0 => wording!("no crashes {period}", period = period),
        1 => wording!("{node} has crashed", node = &nodes[..]),
        _ if total == nodes.len() => {
            wording!("{nodes} have crashed", nodes = subject(frame, &nodes))
        }
        _ => wording!(
            "{count} crashes, involving {nodes}",
            count = total,
            nodes = &nodes[..]
        ),
    }
}

fn accesses(filter: &AccessFilter, context: ConditionContext<'_>, period: Wording) -> Wording {
    let of = of_value(filter.value.as_deref());
    let at = filter.node.map_or("".into(), at_node);
    let Some(last) = filter.attempts(context.past).last() else {
        return if let Some(early) = filter.overlapping(context.past).last() {
            wording!(
                "{outcome}, but it began too early to count",
                outcome = access(early, true)
            )
        } else if filter.is_write {
            wording!(
                "no write{of}{at} {period}",
                of = of,
                at = at,
                period = period
            )
        } else {
            wording!(
                "no read{of}{at} {period}",
                of = of,
                at = at,
                period = period
            )
        };
    };
    let matching = filter.matching(context.frame, context.past);
    let all = match (filter.is_write, matching.len()) {
        (true, 1) => wording!("one write{of}{at}", of = of, at = at),
        (false, 1) => wording!("one read{of}{at}", of = of, at = at),
        (true, count) => wording!("{count} writes{of}{at}", count = count, of = of, at = at),
        (false, count) => wording!("{count} reads{of}{at}", count = count, of = of, at = at),
    };
    match (filter.fate, &matching[..]) {
        (Some(Fate::Old), []) if last.is_ok() && last.wants_past() => {
            wording!(
                "{outcome}, but it asked for old data",
                outcome = access(last, true)
            )
        }
        (Some(Fate::Lost), []) => not_lost(filter, last, context),
        (_, []) => access(last, true),
        (None, _) => all,
        (Some(Fate::Lost), [write]) => {
            wording!("{outcome}, but was lost", outcome = access(write, false))
        }
        (Some(Fate::Old), [read]) => {
            wording!("{outcome}, which is stale", outcome = access(read, false))
        }
        (_, [only]) => access(only, false),
        (Some(Fate::Ok | Fate::Completed), _) => wording!("{requests} succeeded", requests = all),
        (Some(Fate::Failed), _) => wording!("{requests} failed", requests = all),
        (Some(Fate::Lost), _) => wording!("{requests} succeeded, but were lost", requests = all),
        (Some(Fate::Old), _) => wording!("{requests} returned stale values", requests = all),
    }
}

/// Why none of the writes, of which `last` is the newest, counts as lost.
fn not_lost(filter: &AccessFilter, last: &Access, context: ConditionContext<'_>) -> Wording {
    let sets_value = |write: &&Access| write.is_ok() && write.values().next().is_some();
    let writes: Vec<&Access> = filter.attempts(context.past).filter(sets_value).collect();
    let outcome = |write: &Access| access(write, write.started == last.started);
    let absent = writes.iter().rev().find_map(|write| {
        let why = |item| absence(write, item, context.frame, context.past.chronicle);
        Some((write.items().find_map(why)?, outcome(write)))
    });
    match (absent, writes.last()) {
        (Some((Absence::MaybeExpired, seen)), _) => wording!(
            "{outcome}, but its value may simply have expired",
            outcome = seen
        ),
        (Some((_, seen)), _) => wording!(
            "{outcome}, but another write may have replaced or deleted its value",
            outcome = seen
        ),
        (None, Some(write)) => outcome(write),
        (None, None) if last.is_ok() => wording!(
            "{outcome}, but only a write that sets a whole value counts",
            outcome = outcome(last)
        ),
        (None, None) => outcome(last),
    }
}

fn of_value(value: Option<&str>) -> Wording {
    value.map_or("".into(), |text| {
        wording!(" of {value}", value = word(text))
    })
}

fn at_node(id: NodeId) -> Wording {
    wording!(" at {node}", node = id)
}

/// `a write of emma succeeded`, `the last read at n5 returned dune`.
fn access(access: &Access, is_last: bool) -> Wording {
    let value = access.items().next().and_then(|item| item.value.as_deref());
    let request = match (access.is_write, is_last) {
        (true, true) => wording!("the last write{of}", of = of_value(value)),
        (true, false) => wording!("a write{of}", of = of_value(value)),
        (false, true) => wording!("the last read{at}", at = at_node(access.node)),
        (false, false) => wording!("a read{at}", at = at_node(access.node)),
    };
    match value {
        _ if access.end.is_none() => wording!("{request} is still pending", request = request),
        _ if access.has_failed() => wording!("{request} failed", request = request),
        Some(read) if !access.is_write => wording!(
            "{request} returned {value}",
            request = request,
            value = word(read)
        ),
        _ => wording!("{request} succeeded", request = request),
    }
}
