//! Who can reach a majority, for the claims about outcomes.

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame, NodeState};

use crate::claims::moment::{Moment, is_majority};

pub(super) fn talks(frame: &Frame, one: NodeId, other: NodeId) -> bool {
    [(one, other), (other, one)].iter().all(|(from, to)| {
        frame
            .node(*from)
            .is_some_and(|node| matches!(node.state, NodeState::Up(_)))
            && !frame.links.get(*from, *to).cut
    })
}

pub(super) fn can_win(frame: &Frame, node: &NodeFrame) -> bool {
    is_majority(&node.configuration, |voter| {
        talks(frame, node.node, voter) && !frame.excludes(voter, node)
    })
}

pub(super) fn is_stuck(moment: &Moment<'_>) -> bool {
    !moment
        .shown
        .nodes
        .iter()
        .any(|node| can_win(&moment.shown, node))
}

pub(super) fn leader(frame: &Frame) -> Option<&NodeFrame> {
    frame.nodes.iter().map(|node| &**node).find(|own| {
        own.role() == Some(Role::Leader)
            && is_majority(&own.configuration, |voter| {
                talks(frame, own.node, voter) && frame.nodes[voter.index()].term <= own.term
            })
    })
}

pub(super) fn leads(moment: &Moment<'_>, node: NodeId) -> bool {
    leader(&moment.shown).is_some_and(|own| own.node == node)
}

/// How many voters the leader reaches, and how many it has.
pub(super) fn reached(moment: &Moment<'_>) -> (u64, u64) {
    let own = leader(&moment.shown).expect("there is a leader");
    let voters = &own.configuration.voters;
    (
        voters
            .iter()
            .filter(|voter| talks(&moment.shown, own.node, **voter))
            .count() as u64,
        voters.len() as u64,
    )
}
