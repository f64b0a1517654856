//! The sides of a partition: groups of nodes that cannot reach each other.

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_explanation::narration::Tally;
use glassraft_run::{Frame, NodeState};
use glassraft_world::{Action, LinkChange, share_group};

/// The sides, or none if the network is whole.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sides {
    /// The nodes of each side. The side of the first node comes first.
    pub groups: Vec<Vec<NodeId>>,
    /// The node that reaches several sides.
    pub bridge: Option<NodeId>,
}

impl Sides {
    /// The sides at a moment.
    #[must_use]
    pub fn of(frame: &Frame) -> Self {
        let cut_links = frame.links.iter().filter(|(_, _, link)| link.cut).count();
        if cut_links == 0 {
            return Self::default();
        }
        // Messages still cross a link of which only one direction is cut, so it separates no sides.
        let works = |a: NodeId, b: NodeId| !frame.links.get(a, b).cut || !frame.links.get(b, a).cut;
        let nodes: Vec<NodeId> = frame.nodes.iter().map(|node| node.node).collect();
        let (mut groups, bridge) = groups(&nodes, works);
        groups.sort();
        Self { groups, bridge }
    }
}

/// The actions after which a node reaches `companions` and no other node. The links between the other nodes stay as they
/// are, so this is a single partition only if they form clean sides. There is no action if nothing would change.
#[must_use]
pub fn move_node(frame: &Frame, node: NodeId, companions: &[NodeId]) -> Vec<Action> {
    let nodes: Vec<NodeId> = frame.nodes.iter().map(|other| other.node).collect();
    let links = || {
        let pairs = nodes
            .iter()
            .flat_map(|from| nodes.iter().map(move |to| (*from, *to)));
        pairs.filter(|(from, to)| from != to)
    };
    let will_be_cut = |from: NodeId, to: NodeId| match (from == node, to == node) {
        (true, _) => !companions.contains(&to),
        (_, true) => !companions.contains(&from),
        _ => frame.links.get(from, to).cut,
    };
    let changes: Vec<Action> = links()
        .filter(|(from, to)| frame.links.get(*from, *to).cut != will_be_cut(*from, *to))
        .map(|(from, to)| Action::Link {
            from,
            to,
            change: LinkChange::Cut(will_be_cut(from, to)),
        })
        .collect();
    let mut groups = connected(&nodes, &|from, to| !will_be_cut(from, to));
    groups.sort_by_key(|group| (group.len(), group[0]));
    let is_clean =
        links().all(|(from, to)| will_be_cut(from, to) != share_group(&groups, from, to));
    match groups.len() {
        _ if changes.is_empty() || !is_clean => changes,
        1 => vec![Action::Heal],
        _ => vec![Action::Partition { groups }],
    }
}

/// The groups of nodes that are connected by working links. If one node connects two groups, it is
/// the bridge, and belongs to neither. Without a partition there is no group.
fn groups(
    nodes: &[NodeId],
    works: impl Fn(NodeId, NodeId) -> bool,
) -> (Vec<Vec<NodeId>>, Option<NodeId>) {
    let whole = connected(nodes, &works);
    if whole.len() > 1 {
        return (whole, None);
    }
    let mut pairs = nodes
        .iter()
        .enumerate()
        .flat_map(|(index, a)| nodes[..index].iter().map(move |b| (*a, *b)));
    // A single cut link is drawn as a broken link and not as a partition, even among three nodes, where the third would count as a bridge.
    if pairs.by_ref().filter(|(a, b)| !works(*a, *b)).count() < 2 {
        return (Vec::new(), None);
    }
    let without = |bridge: NodeId| {
        let others: Vec<NodeId> = nodes
            .iter()
            .copied()
            .filter(|node| *node != bridge)
            .collect();
        let groups = connected(&others, &works);
        (groups.len() == 2).then_some((groups, Some(bridge)))
    };
    nodes.iter().copied().find_map(without).unwrap_or_default()
}

/// The connected components of the network.
fn connected(nodes: &[NodeId], works: &impl Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    let mut groups = Vec::new();
    let mut left = nodes.to_vec();
    while let Some(first) = left.pop() {
        let mut group = vec![first];
        let mut next = 0;
        while let Some(node) = group.get(next).copied() {
            let (reached, rest) = left.into_iter().partition(|other| works(node, *other));
            group.extend::<Vec<NodeId>>(reached);
            left = rest;
            next += 1;
        }
        group.sort();
        groups.push(group);
    }
    groups
}

/// The running voters of a side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideVoters {
    /// The side's running voters. In a joint configuration they are the new ones, unless only the old ones lack a majority.
    pub up: Tally,
    /// Whether `up` counts the voters of the old configuration.
    pub is_old: bool,
    /// Whether the side can elect a leader and commit entries.
    pub is_majority: bool,
}

impl SideVoters {
    /// Counts the voters of a side, including the bridge.
    #[must_use]
    pub fn of(frame: &Frame, side: &[NodeId], bridge: Option<NodeId>) -> Self {
        // What a leader counts is its own configuration.
        let members = side.iter().filter_map(|node| frame.node(*node));
        let leader = members.max_by_key(|node| match node.role() {
            Some(Role::Leader) => (true, node.term, 0),
            // The most up-to-date log has the latest configuration.
            _ if node.configures_on_append() => (
                false,
                node.term_at(node.last_index()).unwrap_or(0),
                node.last_index(),
            ),
            _ => (false, node.term, 0),
        });
        let configuration =
            leader.map_or_else(Rc::default, |leader| Rc::clone(&leader.configuration));
        let Configuration {
            voters, outgoing, ..
        } = &*configuration;
        let is_up = |node: NodeId| {
            let state = frame.node(node).map(|node| node.state);
            (side.contains(&node) || bridge == Some(node))
                && matches!(state, Some(NodeState::Up(_)))
        };
        let new = Tally::of(voters, is_up);
        let old = Tally::of(outgoing, is_up);
        let has_majority = |tally: Tally| tally.count >= tally.majority();
        let is_old = has_majority(new) && !outgoing.is_empty() && !has_majority(old);
        Self {
            up: if is_old { old } else { new },
            is_old,
            is_majority: has_majority(new) && !is_old,
        }
    }
}
