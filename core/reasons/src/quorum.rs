//! Which nodes can work together, and why a majority is missing.

use glassraft_base::{Configuration, NodeId, NodeOptions, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame, NodeState};

use crate::tally::Tally;

/// A link loses every message at this rate.
pub(crate) const ALL_PPM: u32 = 1_000_000;

/// Whether messages get from one node to another, because that direction of their link is neither cut nor loses all of them. Neither node
/// has to be running.
#[must_use]
pub fn is_open(frame: &Frame, from: NodeId, to: NodeId) -> bool {
    let link = frame.links.get(from, to);
    from == to || !link.cut && link.loss_ppm != Some(ALL_PPM)
}

/// Whether any link lets no message through in one of its directions.
#[must_use]
pub fn has_broken_link(frame: &Frame) -> bool {
    frame
        .links
        .iter()
        .any(|(from, to, _)| !is_open(frame, from, to))
}

/// Whether a node can get a reply from another.
#[must_use]
pub fn reaches(frame: &Frame, from: NodeId, to: NodeId) -> bool {
    is_up(frame, to) && is_open(frame, from, to) && is_open(frame, to, from)
}

/// Whether a node is neither down nor paused.
#[must_use]
pub fn is_up(frame: &Frame, node: NodeId) -> bool {
    frame
        .node(node)
        .is_some_and(|own| matches!(own.state, NodeState::Up(_)))
}

/// Whether a node reaches a majority of its voters, without which it can neither win an election nor commit.
#[must_use]
pub fn has_quorum(frame: &Frame, node: NodeId) -> bool {
    is_up(frame, node)
        && frame.node(node).is_some_and(|own| {
            let counts = |voter| reaches(frame, node, voter) && !frame.excludes(voter, own);
            !own.configuration.voters.is_empty() && has_majority(&own.configuration, counts)
        })
}

/// The nodes that reach a majority of their voters.
#[must_use]
pub fn with_quorum(frame: &Frame) -> Vec<NodeId> {
    frame
        .nodes
        .iter()
        .map(|own| own.node)
        .filter(|node| has_quorum(frame, *node))
        .collect()
}

/// Why no node reaches a majority of its voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoQuorum {
    /// Too few voters are running.
    TooFew(Tally),
    /// Enough voters are running, but links between them are broken.
    Divided,
}

/// Why no node reaches a majority of its voters; `None` if one does, or if the nodes disagree about who the voters are.
#[must_use]
pub fn no_quorum(frame: &Frame) -> Option<NoQuorum> {
    let nodes = || frame.nodes.iter();
    if nodes().any(|own| has_quorum(frame, own.node)) {
        return None;
    }
    let newest =
        nodes().max_by_key(|own| (is_up(frame, own.node), own.applied, own.last_index()))?;
    // The servers of Consul that still run may all have been removed without knowing it.
    let newest = if newest.has_consul() {
        nodes().max_by_key(|own| own.end_of_log())?
    } else {
        newest
    };
    shortfall(&newest.configuration, |voter| is_up(frame, voter))
        .map(NoQuorum::TooFew)
        .or(has_broken_link(frame).then_some(NoQuorum::Divided))
}

/// The voters that a node reaches, if they are no majority.
#[must_use]
pub fn minority_around(frame: &Frame, node: &NodeFrame) -> Option<Tally> {
    shortfall(&node.configuration, |voter| {
        reaches(frame, node.node, voter)
    })
}

/// The voters that count, if they are no majority. During joint consensus, these are the new voters, or else the old ones.
#[must_use]
pub fn shortfall(configuration: &Configuration, counts: impl Fn(NodeId) -> bool) -> Option<Tally> {
    let groups = [&configuration.voters, &configuration.outgoing];
    let mut tallies = groups.into_iter().map(|voters| Tally::of(voters, &counts));
    tallies.find(|tally| tally.of > 0 && tally.count < tally.majority())
}

/// The leader that reaches a majority which has not moved on to a later term. Its followers need not have heard of it yet.
#[must_use]
pub fn working_leader(frame: &Frame) -> Option<&NodeFrame> {
    let mut leaders = frame
        .nodes
        .iter()
        .map(|own| &**own)
        .filter(|own| own.state == NodeState::Up(Role::Leader));
    leaders.find(|leader| {
        has_majority(&leader.configuration, |voter| {
            reaches(frame, leader.node, voter) && frame.nodes[voter.index()].term <= leader.term
        })
    })
}

/// Whether any node asks a quorum for pre-votes, because of the run's `options` or its own.
#[must_use]
pub fn has_pre_vote(frame: &Frame, options: &NodeOptions) -> bool {
    options.pre_vote
        || frame
            .nodes
            .iter()
            .any(|node| node.next_options.as_ref().is_some_and(|own| own.pre_vote))
}
