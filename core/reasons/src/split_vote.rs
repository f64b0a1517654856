//! When the votes of a term are split.

use glassraft_base::NodeId;
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame};

use crate::quorum::{has_quorum, reaches};

/// The candidates of a split vote: several in this term reach a majority, but none can get a majority's votes any more.
#[must_use]
pub fn split_vote(frame: &Frame, term: u64) -> Option<Vec<NodeId>> {
    let standing = || {
        frame.nodes.iter().filter(|node| {
            node.term == term && node.vote == Some(node.node) && node.role().is_some()
        })
    };
    let can_win = |candidate: &NodeFrame| {
        let votes = frame.votes(candidate.node);
        has_majority(&candidate.configuration, |id| {
            let may_vote = frame.node(id).is_some_and(|voter| match voter.vote {
                Some(vote) if voter.term == term => vote == candidate.node,
                _ => reaches(frame, candidate.node, id),
            });
            may_vote || votes.arrived.contains(&id) || votes.under_way.contains(&id)
        })
    };
    let rivals = Vec::from_iter(
        standing()
            .map(|own| own.node)
            .filter(|node| has_quorum(frame, *node)),
    );
    let is_decided = frame
        .nodes
        .iter()
        .any(|node| node.term == term && node.leader.is_some());
    (rivals.len() > 1 && !is_decided && !standing().any(|node| can_win(node))).then_some(rivals)
}
