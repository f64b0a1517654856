//! The phases that begin because nothing happens: the followers miss their heartbeats, or the cluster has come to rest.

use glassraft_base::{Micros, Role};
use glassraft_run::{Frame, NodeState};
use glassraft_world::SystemKind;

use super::phase::{Content, Phase, Rank, Silence, arriving};
use crate::narration::Situation;
use crate::quorum::{has_quorum, is_open, is_up, with_quorum};
use crate::redis;
use crate::story::stage::Stage;

/// The part of the wait for an election that passes under the caption of its cause, in per cent.
const CAUSE_SHARE_PERCENT: u64 = 20;
/// How long after the last phase a cluster is at rest, in µs.
const REST_AFTER_US: Micros = 300_000;

/// The wait for an election, if none of the nodes that could win one hears from a leader. `since` is the time of the last phase.
pub(super) fn timers(frame: &Frame, since: Micros, is_random: bool) -> Option<Phase> {
    let leaders = || {
        frame
            .nodes
            .iter()
            .filter(|node| node.state == NodeState::Up(Role::Leader))
    };
    if leaders().any(|leader| has_quorum(frame, leader.node)) {
        return None;
    }
    let waiting = Vec::from_iter(
        with_quorum(frame)
            .into_iter()
            .map(|node| &frame.nodes[node.index()]),
    );
    let is_silent = waiting.iter().all(|node| {
        node.role() == Some(Role::Follower)
            && leaders().all(|leader| !is_open(frame, leader.node, node.node))
            && !arriving(frame).any(|(_, flight)| {
                flight.packet.to == node.node
                    && flight.packet.kind.is_from_leader()
                    && flight.packet.label == 0
            })
    });
    let expiries = waiting
        .iter()
        .filter_map(|node| Some(node.election_timer?.expires_at));
    let first = expiries.min().filter(|at| is_silent && *at > frame.at)?;
    let content = Content::Timers {
        silence: if leaders().next().is_some() {
            Silence::CutOff
        } else if frame.leader().is_some() || waiting.iter().any(|node| node.leader.is_some()) {
            Silence::Stopped
        } else {
            Silence::NoLeader
        },
        is_random,
    };
    let at = since + (first - since) * CAUSE_SHARE_PERCENT / 100;
    Some(Phase::scheduled(Stage::Timers, content, at, frame))
}

/// The wait of Redis's sentinels or ZooKeeper's followers for a leader that they no longer reach.
pub(super) fn patience(frame: &Frame, since: Micros) -> Option<Phase> {
    let waiting = frame.nodes.iter().filter_map(|own| {
        let timer = frame.timer(own)?;
        let awaited = redis::contents(own).map_or(own.leader, |held| {
            (!held.sentinel.is_primary_down).then_some(held.sentinel.primary)
        })?;
        let is_silent = !is_up(frame, awaited) || !is_open(frame, awaited, own.node);
        (is_silent && has_quorum(frame, own.node) && !has_quorum(frame, awaited)).then_some(timer)
    });
    let first = waiting
        .min_by_key(|timer| timer.expires_at)
        .filter(|timer| timer.expires_at > frame.at)?;
    let at = since + (first.expires_at - since) * CAUSE_SHARE_PERCENT / 100;
    let content = Content::Patience(first.duration());
    Some(Phase::scheduled(Stage::Timers, content, at, frame))
}

/// The state of a cluster that is at rest, unless the `last` phase already says the same.
pub(super) fn rest(frame: &Frame, system: SystemKind, last: &Phase) -> Option<Phase> {
    let content = Content::Rest(Situation::of_system(frame, system));
    (content != last.content).then(|| Phase {
        rank: Rank::Result,
        ..Phase::scheduled(Stage::Rest, content, last.at + REST_AFTER_US, frame)
    })
}
