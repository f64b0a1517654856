//! Whether a cluster is at rest: it has either done all that it can, or it is stuck.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, InFlightMessage, NodeFrame};
use glassraft_world::{MessageKind, PeerProgress, SystemKind};

use super::finding::{Fate, Finding};
use crate::narration::Tally;
use crate::quorum::{has_quorum, is_open, is_up, no_quorum, reaches, working_leader};
use crate::redis;

/// Whether only heartbeats and hopeless elections are left. Phases, outcomes and the narrator all use this definition.
#[must_use]
pub fn is_at_rest(system: SystemKind, frame: &Frame) -> bool {
    if frame.workload.clients > 0 {
        return false;
    }
    if system == SystemKind::Redis {
        return redis::working_primary(frame).map_or_else(
            || !redis::can_fail_over(frame),
            |own| redis::has_settled(frame, own),
        ) && !frame.in_flight.iter().any(|flight| {
            flight.packet.kind == MessageKind::Append && matters(frame, flight, None)
        });
    }
    let is_writing = |own: &Rc<NodeFrame>| is_up(frame, own.node) && own.synced < own.last_index();
    if frame.nodes.iter().any(is_writing) {
        return false;
    }
    let settings = frame.raft_settings();
    if !settings.timers() || !settings.sending() || system == SystemKind::Maelstrom {
        // These nodes act only when they are told to, or by rules that we do not know, so nothing is due but the messages in flight.
        let brings_news =
            |it: &InFlightMessage| arrives(frame, it) && frame.news(&it.packet).is_some();
        return !frame.in_flight.iter().any(brings_news);
    }
    let leader = working_leader(frame);
    leader.map_or_else(|| obstacle(frame).is_some(), |own| has_finished(frame, own))
        && leaderless(frame, leader).all(|own| has_noticed(system, own))
        && !frame
            .in_flight
            .iter()
            .any(|flight| matters(frame, flight, leader))
}

/// Whether a node without a working leader has stopped answering the reads that it used to answer by itself.
fn has_noticed(system: SystemKind, node: &NodeFrame) -> bool {
    match system {
        SystemKind::ZooKeeper => node.role() == Some(Role::Candidate),
        SystemKind::Consul => node.role() != Some(Role::Leader),
        _ => true,
    }
}

/// The running nodes that do not reach the working leader.
pub(super) fn leaderless<'a>(
    frame: &'a Frame,
    leader: Option<&'a NodeFrame>,
) -> impl Iterator<Item = &'a NodeFrame> {
    frame.nodes.iter().map(|own| &**own).filter(move |own| {
        is_up(frame, own.node) && leader.is_none_or(|it| !reaches(frame, it.node, own.node))
    })
}

fn arrives(frame: &Frame, flight: &InFlightMessage) -> bool {
    let packet = &flight.packet;
    flight.arrives_at.is_some() && is_up(frame, packet.to) && is_open(frame, packet.from, packet.to)
}

fn matters(frame: &Frame, flight: &InFlightMessage, leader: Option<&NodeFrame>) -> bool {
    let packet = &flight.packet;
    arrives(frame, flight)
        && (flight.is_delayed && packet.label == 0
            || match packet.kind {
                MessageKind::Proposal | MessageKind::TimeoutNow | MessageKind::TransferLeader => {
                    true
                }
                // Without a path for its acknowledgements, a leader sends the same entries for ever.
                MessageKind::Append => {
                    frame.news(packet).is_some() && is_open(frame, packet.to, packet.from)
                }
                MessageKind::AppendResponse => {
                    !packet.reject
                        && frame
                            .progress(packet.to, packet.from)
                            .is_some_and(|known| known.match_index() < packet.index.into())
                }
                MessageKind::VoteRequest => leader.is_some_and(|own| {
                    u64::from(packet.term) > own.term && reaches(frame, own.node, packet.to)
                }),
                _ => false,
            })
}

/// The members of a leader's configuration. ZooKeeper reports no progress, and never changes them.
fn members(frame: &Frame, leader: &NodeFrame) -> Vec<NodeId> {
    match frame.progress_of(leader.node) {
        [] => leader.configuration.voters.clone(),
        known => known.iter().map(PeerProgress::peer).collect(),
    }
}

/// Whether a leader has committed all that it can, and has told every member that it reaches.
fn has_finished(frame: &Frame, leader: &NodeFrame) -> bool {
    let last = leader.last_index();
    let configuration = &leader.configuration;
    // Entries of earlier terms wait for the next write.
    let has_committed = leader.commit == last || leader.term_at(last) != Some(leader.term);
    has_committed
        && leader.applied_index() == leader.commit
        && !leader.is_starting
        && members(frame, leader)
            .into_iter()
            .filter(|peer| *peer != leader.node)
            .all(|peer| !reaches(frame, leader.node, peer) || is_level(frame, leader, peer))
        && (leader.commit < last
            || configuration.outgoing.is_empty()
                && (configuration.is_voter(leader.node)
                    || configuration.learners.contains(&leader.node)))
}

/// Whether a node follows a leader, and is known to have all that the leader has.
pub(super) fn is_level(frame: &Frame, leader: &NodeFrame, node: NodeId) -> bool {
    let is_known = frame
        .progress(leader.node, node)
        .map_or(frame.progress_of(leader.node).is_empty(), |known| {
            known.match_index() >= leader.last_index()
        });
    is_known
        && frame.node(node).is_some_and(|own| {
            (own.role(), own.term, own.leader)
                == (Some(Role::Follower), leader.term, Some(leader.node))
                && own.applied_index() >= leader.commit
                && !own.is_starting
        })
}

/// Why no leader can work, however long the cluster runs.
pub(super) fn obstacle(frame: &Frame) -> Option<Finding> {
    no_quorum(frame).map(Finding::NoQuorum)
}

/// Which running members a leader cannot reach.
pub(super) fn sides(frame: &Frame, leader: &NodeFrame) -> Vec<Finding> {
    // A server that Autopilot has removed is still on the other side.
    let nodes = if leader.has_consul() {
        frame.nodes.iter().map(|own| own.node).collect()
    } else {
        members(frame, leader)
    };
    let (near, far): (Vec<_>, Vec<_>) = nodes
        .into_iter()
        .filter(|peer| is_up(frame, *peer))
        .partition(|peer| reaches(frame, leader.node, *peer));
    if far.is_empty() {
        Vec::new()
    } else if far.iter().any(|node| has_quorum(frame, *node)) {
        vec![Finding::Unreached(leader.node, far)]
    } else {
        // Without CheckQuorum, a leader in the minority never finds out.
        let unaware = far.iter().copied().find(|node| {
            frame.nodes[node.index()].role() == Some(Role::Leader) && leader.has_paper_raft()
        });
        vec![
            Finding::Majority(near),
            unaware.map_or(Finding::Minority(far), Finding::Unaware),
        ]
    }
}

/// What else a class sees in a cluster at rest, of which the `findings` say nothing: a node that keeps campaigning or, after a plain
/// write, catalogs that agree.
pub(super) fn still_in_sight(
    findings: &[Finding],
    frame: &Frame,
    leader: &NodeFrame,
) -> Option<Finding> {
    let names_sides = findings
        .iter()
        .any(|found| matches!(found, Finding::Majority(_) | Finding::Unreached(..)));
    let campaigns = |own: &&NodeFrame| {
        own.role() == Some(Role::Candidate) && !reaches(frame, leader.node, own.node)
    };
    if let Some(candidate) = leaderless(frame, Some(leader)).find(campaigns) {
        return (!names_sides && !findings.is_empty())
            .then_some(Finding::Campaigns(candidate.node));
    }
    let [
        Finding::Writes {
            fate: Fate::Committed,
            is_untold: false,
            ..
        },
    ] = findings
    else {
        return None;
    };
    let running = Vec::from_iter(frame.nodes.iter().filter(|own| own.role().is_some()));
    let are_same = running
        .iter()
        .all(|own| own.node == leader.node || is_level(frame, leader, own.node));
    (are_same && running.len() > 1).then_some(Finding::SameCatalogs(Tally {
        count: running.len(),
        of: frame.nodes.len(),
    }))
}
