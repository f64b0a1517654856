//! Which wires are drawn: those of a leader, those with a message, and those with a fault. A candidate's other wires only keep their
//! lanes free, so that no wire jumps when a message arrives.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, LinkOverride};
use glassraft_world::{Latency, Setup};

use crate::model::LinkFault;

use super::super::layout::Layout;

/// The two ends of a wire, the one with the lower number first.
pub(super) type Pair = (NodeId, NodeId);

pub(super) fn pair(one: NodeId, other: NodeId) -> Pair {
    (one.min(other), one.max(other))
}

/// Both directions of the link between two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wire {
    /// The end that has more wires, which is usually the leader or a candidate.
    pub(super) hub: NodeId,
    pub(super) peer: NodeId,
    /// The worst fault on the way from the hub to the peer.
    pub(super) outward: Option<LinkFault>,
    /// The worst fault on the way back.
    pub(super) inward: Option<LinkFault>,
    /// Whether nothing can come from one end, for example because that node is down.
    pub(super) is_silent: bool,
    /// Whether the wire has no news, and is not drawn.
    pub(super) is_idle: bool,
}

impl Wire {
    pub(super) fn pair(&self) -> Pair {
        pair(self.hub, self.peer)
    }

    pub(super) fn fault(&self, is_outward: bool) -> Option<LinkFault> {
        if is_outward {
            self.outward
        } else {
            self.inward
        }
    }

    pub(super) fn is_cut_both_ways(&self) -> bool {
        [self.outward, self.inward] == [Some(LinkFault::Cut); 2]
    }
}

/// The wires that matter. `busy` are the pairs with a message, and `talkers` the nodes whose wires have a lane even without one.
pub(super) fn wires(
    frame: &Frame,
    setup: &Setup,
    layout: &Layout,
    busy: &BTreeSet<Pair>,
    talkers: &[NodeId],
) -> Vec<Wire> {
    let nodes = Vec::from_iter(frame.nodes.iter().map(|node| node.node));
    let pairs = Vec::from_iter(nodes.iter().flat_map(|high| {
        let lower = nodes.iter().take_while(move |low| *low < high);
        lower.map(move |low| (*low, *high))
    }));
    let usual = usual_latency(frame, setup, &pairs);
    let fault = |from, to| worst_fault(frame.links.get(from, to), setup, usual);
    let faults = |(a, b): Pair| [fault(a, b), fault(b, a)];
    let is_changed = |ends: Pair| {
        faults(ends)
            .iter()
            .flatten()
            .any(|it| *it != LinkFault::Cut)
    };
    // A setting that most links share would fill the band with idle wires.
    let are_changes_rare = pairs.iter().filter(|ends| is_changed(**ends)).count() < nodes.len();
    let matters = |&(a, b): &Pair| {
        if busy.contains(&(a, b)) {
            return true;
        }
        // The sides of a partition show that the links between them are cut.
        let is_across = layout.cut_between(a.index(), b.index()).is_some();
        if is_across && faults((a, b)) == [Some(LinkFault::Cut); 2] {
            return false;
        }
        talkers.contains(&a)
            || talkers.contains(&b)
            || faults((a, b)).contains(&Some(LinkFault::Cut))
            || are_changes_rare && is_changed((a, b))
    };
    let drawn = Vec::from_iter(pairs.iter().copied().filter(matters));
    let rank = |node: NodeId| {
        let wires = drawn.iter().filter(|(a, b)| *a == node || *b == node);
        (wires.count(), talkers.contains(&node))
    };
    let is_down = |node| frame.node(node).is_none_or(|own| own.role().is_none());
    let wire = |&(a, b): &Pair| {
        let (hub, peer) = if rank(b) > rank(a) { (b, a) } else { (a, b) };
        let outward = fault(hub, peer);
        let inward = fault(peer, hub);
        let has_news = busy.contains(&(a, b)) || outward.or(inward).is_some();
        Wire {
            hub,
            peer,
            outward,
            inward,
            is_idle: !has_news && !leads(frame, a) && !leads(frame, b),
            is_silent: is_down(hub) || is_down(peer),
        }
    };
    drawn.iter().map(wire).collect()
}

pub(super) fn leads(frame: &Frame, node: NodeId) -> bool {
    frame.node(node).and_then(|own| own.role()) == Some(Role::Leader)
}

/// The nodes that lead or ask for votes.
pub(super) fn talkers(frame: &Frame) -> Vec<NodeId> {
    let nodes = frame.nodes.iter();
    let talking = nodes.filter(|node| node.role().is_some_and(|role| role != Role::Follower));
    talking.map(|node| node.node).collect()
}

/// The latency of the setup. If no link has that any more, the fastest counts as usual, so that the others still stand out.
fn usual_latency(frame: &Frame, setup: &Setup, pairs: &[Pair]) -> Latency {
    let default = setup.network.latency;
    let latency = |(a, b): &Pair| frame.links.get(*a, *b).latency.unwrap_or(default);
    let latencies = pairs.iter().map(latency);
    let usual = latencies.min_by_key(|own| (*own != default, own.max_us));
    usual.unwrap_or(default)
}

fn worst_fault(link: LinkOverride, setup: &Setup, usual: Latency) -> Option<LinkFault> {
    let network = &setup.network;
    let latency = link.latency.unwrap_or(network.latency);
    let loss_ppm = link.loss_ppm.unwrap_or(network.loss_ppm);
    let differs = |own: Option<u32>, default: u32| own.is_some_and(|value| value != default);
    let is_changed = differs(link.duplicate_ppm, network.duplicate_ppm)
        || differs(link.reorder_ppm, network.reorder_ppm)
        || differs(link.bandwidth_bytes_per_s, network.bandwidth_bytes_per_s);
    if link.cut {
        Some(LinkFault::Cut)
    } else if loss_ppm > network.loss_ppm {
        Some(LinkFault::Lossy)
    } else if latency.max_us > usual.max_us {
        Some(LinkFault::Slow)
    } else {
        is_changed.then_some(LinkFault::Changed)
    }
}
