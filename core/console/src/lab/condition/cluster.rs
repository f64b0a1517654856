//! What conditions ask of a whole cluster.

use glassraft_base::etcd_api::{Operation, RequestUnion};
use glassraft_base::{Contents, NodeId};
use glassraft_maelstrom::Report;
use glassraft_raft::RaftContents;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::{LogEntry, Subject};

/// The loss of a link that delivers nothing, in parts per million.
const TOTAL_LOSS_PPM: u32 = 1_000_000;

/// Whether no request is open, and all running nodes have applied the same log.
pub(super) fn is_quiet(frame: &Frame) -> bool {
    let Some(leader) = frame.leader() else {
        return false;
    };
    let last = leader.last_index();
    let term = |node: &NodeFrame| node.entry(last).map(LogEntry::term);
    // A compacted entry is committed, so it is the same on all nodes.
    let has_same_entry = |node: &NodeFrame| match (term(node), term(leader)) {
        (Some(term), Some(of_leader)) => term == of_leader,
        _ => true,
    };
    let is_current = |node: &NodeFrame| {
        // Other systems do not say what they have applied.
        let applied = node.contents.as_ref().map_or(node.applied, |_| last);
        [node.last_index(), node.commit, applied, node.synced] == [last; 4] && has_same_entry(node)
    };
    // In the paper's Raft, a node outside the configuration keeps running, but receives nothing.
    let is_outside = |node: &NodeFrame| {
        node.has_paper_raft()
            && node.node != leader.node
            && !leader.configuration.is_voter(node.node)
    };
    let mut running = frame
        .nodes
        .iter()
        .filter(|node| node.role().is_some() && !is_outside(node));
    let is_ready = |node: &NodeFrame| node.contents.as_ref().is_none_or(Contents::is_ready);
    frame.requests.is_empty() && running.all(|node| is_current(node) && is_ready(node))
}

/// Whether a node is running and has applied every entry that any node knows to be committed.
pub(super) fn has_caught_up(frame: &Frame, node: &NodeFrame) -> bool {
    // Other systems do not say what they have applied.
    let applied = node.contents.as_ref().map_or(node.applied, |_| node.commit);
    node.role().is_some() && applied >= frame.max_commit()
}

/// Whether a link between two of these nodes has been given a latency, a bandwidth or a loss.
pub(super) fn has_poor_link(frame: &Frame, nodes: &[NodeId]) -> bool {
    frame.links.iter().any(|(from, to, link)| {
        let is_poor = link.latency.is_some()
            || link.loss_ppm.is_some_and(|ppm| ppm > 0)
            || link.bandwidth_bytes_per_s.is_some_and(|bytes| bytes > 0);
        is_poor && nodes.contains(&from) && nodes.contains(&to)
    })
}

/// Whether a loss is permanent. The systems that use TCP resend the message, so a loss only delays it.
fn loses_messages(frame: &Frame) -> bool {
    let mut contents = frame.nodes.iter().filter_map(|node| node.contents.as_ref());
    contents.all(|held| held.get::<RaftContents>().is_some() || held.get::<Report>().is_some())
}

/// Whether two nodes run, are not paused, and can get messages to each other in both directions.
pub(super) fn are_in_touch(frame: &Frame, one: NodeId, other: NodeId) -> bool {
    let is_active = |id| {
        let node = frame.node(id);
        node.is_some_and(|node| matches!(node.state, NodeState::Up(_)))
    };
    let links = [frame.links.get(one, other), frame.links.get(other, one)];
    let is_cut = links
        .iter()
        .any(|link| link.cut || link.loss_ppm == Some(TOTAL_LOSS_PPM) && loses_messages(frame));
    is_active(one) && is_active(other) && !is_cut
}

/// The voters that a node is in touch with, itself among them, and whether they are a majority.
pub(super) fn reach(frame: &Frame, node: &NodeFrame) -> (Vec<NodeId>, bool) {
    let configuration = &node.configuration;
    // Only etcd, Consul and the paper's Raft can change their members.
    let mut voters = match node.contents {
        Some(_) if !node.configures_on_append() => {
            frame.nodes.iter().map(|each| each.node).collect()
        }
        _ => configuration.voters.clone(),
    };
    let is_reached =
        |other: &NodeId| are_in_touch(frame, node.node, *other) && !frame.excludes(*other, node);
    let has_most = |all: &[NodeId]| all.iter().copied().filter(is_reached).count() > all.len() / 2;
    let is_majority = has_most(&voters)
        && (configuration.outgoing.is_empty() || has_most(&configuration.outgoing));
    voters.extend(&configuration.outgoing);
    voters.sort();
    voters.dedup();
    voters.retain(is_reached);
    (voters, is_majority)
}

/// Whether one of the newest entries on the disk of a node gives a key this value.
pub(super) fn has_logged(node: &NodeFrame, key: &str, value: &str) -> bool {
    let mut synced = node
        .newest_entries()
        .filter(|entry| entry.index() <= node.synced);
    synced.any(|entry| {
        if let Some(Operation::Txn(txn)) = entry.request().and_then(|request| request.operation.as_ref()) {
            return txn.success.iter().chain(&txn.failure).any(|operation| {
                matches!(&operation.request, Some(RequestUnion::Put(put)) if put.key == key && put.value == value)
            });
        }
        let subject = Subject::of_entry(entry);
        subject.written_key() == Some(key.as_bytes()) && subject.value() == Some(value.as_bytes())
    })
}
