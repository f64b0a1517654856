//! What an episode of Consul waits for beyond Raft, and what Autopilot has changed in it.

use glassraft_base::{Configuration, NodeId};
use glassraft_consul::{ConsulContents, Liveness};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::LazyContents;

use super::finding::Finding;
use crate::quorum::{is_up, reaches};

/// Whether a leader has found out which members have failed, and which are back.
pub(super) fn is_gossip_settled(frame: &Frame, leader: &NodeFrame) -> bool {
    gossip(leader).iter().all(|&(member, liveness)| {
        if reaches(frame, leader.node, member) {
            liveness == Liveness::Alive
        } else {
            // A third node can vouch for a member.
            liveness == Liveness::Failed
                || frame.nodes.iter().any(|third| {
                    reaches(frame, leader.node, third.node) && reaches(frame, third.node, member)
                })
        }
    })
}

/// Whether a leader has removed the servers that have failed, and has made voters of all that it reaches.
pub(super) fn is_autopilot_settled(frame: &Frame, leader: &NodeFrame) -> bool {
    let used = &leader.configuration;
    gossip(leader).iter().all(|&(member, liveness)| {
        if reaches(frame, leader.node, member) {
            used.is_voter(member)
        } else {
            liveness != Liveness::Failed
                || !used.is_voter(member) && !used.learners.contains(&member)
        }
    })
}

/// Which servers have lost their votes, and which have got them back.
pub(super) fn changed_voters(before: &Configuration, now: &Configuration) -> Vec<Finding> {
    let only_in = |one: &Configuration, other: &Configuration| {
        Vec::from_iter(
            one.voters
                .iter()
                .copied()
                .filter(|node| !other.is_voter(*node)),
        )
    };
    let removed = only_in(before, now);
    let promoted = only_in(now, before);
    let mut findings = Vec::new();
    if !removed.is_empty() {
        findings.push(Finding::VotersRemoved(removed, now.voters.len()));
    }
    if !promoted.is_empty() {
        findings.push(Finding::VotersRestored(promoted, now.voters.len()));
    }
    findings
}

/// The running servers that cannot help a cluster without a leader, because they have been removed. They look like any other follower.
pub(super) fn running_without_vote(frame: &Frame) -> Option<Finding> {
    let newest = frame.nodes.iter().max_by_key(|own| own.end_of_log())?;
    let used = &newest.configuration;
    let nodes = frame.nodes.iter().map(|own| own.node);
    let removed = Vec::from_iter(nodes.filter(|node| is_up(frame, *node) && !used.is_voter(*node)));
    if !newest.has_consul() || removed.is_empty() {
        return None;
    }
    Some(Finding::VotersRemoved(removed, used.voters.len()))
}

/// What a node thinks of each member. Other systems have no gossip.
fn gossip(node: &NodeFrame) -> &[(NodeId, Liveness)] {
    let contents = node
        .contents
        .as_ref()
        .and_then(LazyContents::<ConsulContents>::unlisted);
    contents.map_or(&[], |own| &own.members)
}
