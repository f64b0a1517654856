//! Which leader works, and which one would after some repairs.

use glassraft_base::NodeId;
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;

use crate::electability::is_electable;
use crate::obstacle::{Faults, Obstacle, absence};
use crate::question::Moment;
use crate::quorum::{is_up, working_leader};
use crate::redis;

/// The leader that a quorum can follow, or the primary of Redis.
pub(crate) fn working(moment: Moment<'_>) -> Option<&NodeFrame> {
    if moment.system() == SystemKind::Redis {
        return redis::working_primary(moment.frame);
    }
    working_leader(moment.frame).filter(|leader| is_followed(Faults::of(moment), leader))
}

/// Whether a leader runs, and gets replies from a quorum that has not moved on to a later term.
pub(crate) fn is_followed(faults: Faults<'_>, leader: &NodeFrame) -> bool {
    faults.can_reply(leader.node, leader.node)
        && has_majority(&leader.configuration, |voter| {
            faults.can_reply(leader.node, voter) && may_follow(faults.moment, voter, leader)
        })
}

/// Whether a voter would accept a leader's messages if they arrived.
pub(crate) fn may_follow(moment: Moment<'_>, voter: NodeId, leader: &NodeFrame) -> bool {
    moment.node(voter).is_some_and(|own| {
        own.term <= leader.term && absence(own) != Some(Obstacle::Removed(voter))
    })
}

/// The newest leader that does not work now, but would after enough repairs.
pub(crate) fn stranded(moment: Moment<'_>) -> Option<&NodeFrame> {
    let repairable = moment.leaders().filter(|leader| {
        has_majority(&leader.configuration, |voter| {
            may_follow(moment, voter, leader)
        })
    });
    repairable.max_by_key(|leader| leader.term)
}

/// Whether another node will be elected in place of a leader that has no quorum.
pub(crate) fn will_be_replaced(moment: Moment<'_>, leader: &NodeFrame) -> bool {
    let faults = Faults::of(moment);
    let steps_down = match moment.system() {
        SystemKind::Etcd => {
            let changed = leader.next_options.as_ref();
            moment.setup.options.check_quorum && changed.is_none_or(|own| own.check_quorum)
        }
        other => other != SystemKind::Raft,
    };
    let hears_leader = |own: &NodeFrame| {
        is_up(moment.frame, leader.node)
            && faults.is_open(leader.node, own.node)
            && own.term <= leader.term
    };
    let mut electable = moment.nodes().filter(|own| is_electable(faults, own));
    moment.frame.raft_settings().timers() && electable.any(|own| steps_down || !hears_leader(own))
}
