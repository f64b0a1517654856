//! When a finite run tells the whole future.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeFrame};

use super::question::Timing;

/// What follows the observed part of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The leader of the highest term leads for ever.
    Stable,
    /// The cluster has returned to an earlier state, except for its terms.
    Repeats {
        /// The time since that state.
        period_us: Micros,
    },
    /// No node can exchange messages with a majority.
    NoMajority,
    /// Each candidate times out before a majority can answer.
    TooSlow,
    /// The run has reached a limit, so nothing is known of the rest.
    Open,
}

/// Whether a majority can answer a node within this time.
fn reaches_majority(timing: &Timing, own: &NodeFrame, within_us: Micros) -> bool {
    let answers = |peer: NodeId| {
        let both = timing
            .delay(own.node, peer)
            .zip(timing.delay(peer, own.node));
        peer == own.node
            || !timing.is_down(peer) && both.is_some_and(|(there, back)| there + back <= within_us)
    };
    let is_won = |voters: &[NodeId]| {
        voters.is_empty() || 2 * voters.iter().filter(|peer| answers(**peer)).count() > voters.len()
    };
    own.role().is_some() && is_won(&own.configuration.voters) && is_won(&own.configuration.outgoing)
}

fn may_win(timing: &Timing, own: &NodeFrame) -> bool {
    let longest = timing.timeouts(own.node).iter().max();
    longest.is_some_and(|us| reaches_majority(timing, own, *us))
}

/// Why a cluster that has had no leader will never have one, if its numbers alone show that.
pub(super) fn obstacle(timing: &Timing, frame: &Frame) -> Option<End> {
    if frame.nodes.iter().any(|own| may_win(timing, own)) {
        None
    } else if frame
        .nodes
        .iter()
        .any(|own| reaches_majority(timing, own, Micros::MAX))
    {
        Some(End::TooSlow)
    } else {
        Some(End::NoMajority)
    }
}

/// Whether heartbeats keep the leader's followers from timing out, while no other node can reach them or win.
pub(super) fn is_stable(timing: &Timing, frame: &Frame) -> bool {
    frame.leader().is_some_and(|leader| {
        let is_content = |own: &NodeFrame| match own.election_timer {
            Some(timer) => {
                (own.term, own.leader) == (leader.term, Some(leader.node))
                    && leader.configuration.is_voter(own.node)
                    && timing.delay(leader.node, own.node).is_some()
                    && timer.duration() > timing.heartbeat_us()
            }
            None => {
                own.node == leader.node || own.term <= leader.term && own.leader != Some(own.node)
            }
        };
        let running = frame.nodes.iter().filter(|own| own.role().is_some());
        let (content, others): (Vec<_>, Vec<_>) = running.partition(|own| is_content(own));
        others.iter().all(|other| {
            !may_win(timing, other)
                && content
                    .iter()
                    .all(|own| timing.delay(other.node, own.node).is_none())
        })
    })
}
