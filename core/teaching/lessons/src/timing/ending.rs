//! When a finite run tells the whole future.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame};

use super::question::Timing;

/// What follows the observed part of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The leader of the highest term leads for ever.
    Stable,
    /// The leader leads for ever although other nodes keep standing, because their requests are disregarded (§6).
    Shielded,
    /// The cluster has returned to an earlier state, except for its terms.
    Repeats {
        /// The time since the earlier state.
        period_us: Micros,
    },
    /// No node can exchange messages with a majority.
    NoMajority,
    /// Each candidate times out before a majority can answer.
    TooSlow,
    /// The run has reached a limit, so nothing is known of the rest.
    Open,
}

/// Whether a majority can answer a node within this time, after all crashes.
fn reaches_majority(timing: &Timing, own: &NodeFrame, within_us: Micros) -> bool {
    let answers = |peer: NodeId| {
        let both = timing
            .delay(own.node, peer)
            .zip(timing.delay(peer, own.node));
        peer == own.node
            || !timing.is_down(peer)
                && !timing.crashes.contains_key(&peer)
                && both.is_some_and(|(there, back)| there + back <= within_us)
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

/// Why a cluster without a leader will never have one, if its numbers alone show that.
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

/// Whether the leader and the nodes that hear it disregard all candidates for ever, none of which can win without them.
pub(super) fn is_shielded(timing: &Timing, frame: &Frame) -> bool {
    let has_outsiders = frame
        .nodes
        .iter()
        .any(|own| own.configuration.voters.len() < frame.nodes.len());
    let is_in_force = has_outsiders && Some(timing.heartbeat_us()) < timing.minimum_us();
    if !is_in_force {
        return false;
    }
    let Some(leader) = frame.leader() else {
        return false;
    };
    let is_up = |node| frame.node(node).is_some_and(|own| own.role().is_some());
    let hears = |node| {
        node == leader.node
            || leader.configuration.is_voter(node) && timing.delay(leader.node, node).is_some()
    };
    let answers = |node| is_up(node) && hears(node) && timing.delay(node, leader.node).is_some();
    has_majority(&leader.configuration, answers)
        && frame
            .nodes
            .iter()
            .filter(|own| is_up(own.node))
            .all(|own| match own.role() {
                _ if hears(own.node) => (own.term, own.leader) == (leader.term, Some(leader.node)),
                Some(Role::Candidate) => {
                    !has_majority(&own.configuration, |node| is_up(node) && !hears(node))
                }
                role => role == Some(Role::Follower) && own.election_timer.is_none(),
            })
}
