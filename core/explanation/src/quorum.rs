//! Which nodes can work together.

use glassraft_base::{NodeId, NodeOptions, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame, NodeState};

/// Whether a node can get a reply from another.
#[must_use]
pub fn reaches(frame: &Frame, from: NodeId, to: NodeId) -> bool {
    is_up(frame, to)
        && (from == to || !frame.links.get(from, to).cut && !frame.links.get(to, from).cut)
}

/// Whether a node is neither down nor paused.
pub(crate) fn is_up(frame: &Frame, node: NodeId) -> bool {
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

/// The leader that reaches a majority which has not moved on to a later term. Its followers need not have heard of it yet.
pub(crate) fn working_leader(frame: &Frame) -> Option<&NodeFrame> {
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
