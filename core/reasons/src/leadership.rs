//! Which leader works, and which one merely takes itself for the leader.

use glassraft_base::NodeId;
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;

use crate::question::Moment;
use crate::quorum::working_leader;
use crate::redis::working_primary;

/// The leader that a quorum can follow, or the primary of Redis.
#[must_use]
pub fn working_in(system: SystemKind, frame: &Frame) -> Option<&NodeFrame> {
    match system {
        SystemKind::Redis => working_primary(frame),
        _ => working_leader(frame),
    }
}

pub(crate) fn working(moment: Moment<'_>) -> Option<&NodeFrame> {
    working_in(moment.system(), moment.frame)
}

/// Whether a voter would accept a leader's messages if they arrived.
pub(crate) fn may_follow(moment: Moment<'_>, voter: NodeId, leader: &NodeFrame) -> bool {
    moment
        .node(voter)
        .is_none_or(|own| own.term <= leader.term && own.state != NodeState::Removed)
}

/// The newest leader that is paused or does not reach a majority, but whose term a majority has not left.
pub(crate) fn stranded(moment: Moment<'_>) -> Option<&NodeFrame> {
    let current = moment.leaders().filter(|leader| {
        has_majority(&leader.configuration, |voter| {
            may_follow(moment, voter, leader)
        })
    });
    current.max_by_key(|leader| leader.term)
}
