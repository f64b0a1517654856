//! What the meter of a leader counts.

use std::rc::Rc;

use glassraft_core::base::{NodeId, Role};
use glassraft_core::narration::{Sentence, Subject};
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::NodeFrame;
use glassraft_core::world::SystemKind;
use glassraft_lessons::paper::configuration_entries;
use glassraft_raft::has_majority;

use crate::session::View;

/// The meter of one entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Replicas {
    pub(crate) index: u64,
    /// In Raft, the nodes that the leader knows to have the entry. The other systems do not report what a leader knows, so
    /// there these are the nodes that have it.
    pub(crate) nodes: Vec<NodeId>,
    /// Whether the leader has committed the entry.
    pub(crate) is_green: bool,
}

/// The meter of the entry that the caption is about, or else of the newest one. It stays until all running nodes have
/// applied the entry, and while the run is paused at a step of its story.
pub(crate) fn meter_of(view: &View, node: NodeId) -> Option<Replicas> {
    let (frame, system) = (&view.frame, view.setup.system_kind());
    let leader = frame
        .node(node)
        .filter(|own| own.role() == Some(Role::Leader))?;
    let followed = view.followed_entry().filter(|_| !view.playing);
    let told = view
        .throttled
        .caption
        .as_ref()
        .and_then(|caption| match &caption.sentence {
            Sentence::Persisted { node, .. } => Some(frame.node(*node)?.synced),
            Sentence::Committed { node, .. } => Some(frame.node(*node)?.commit),
            _ => None,
        });
    let mut indexes = followed
        .into_iter()
        .chain(told)
        .chain([leader.last_index()]);
    let entry = indexes.find_map(|index| leader.entry(index))?;
    let index = entry.index();
    let has_entry = |other: &&Rc<NodeFrame>| has_entry(system, leader, other, entry);
    let (configuration, is_paper) = (&leader.configuration, system == SystemKind::Raft);
    let mut running = frame.nodes.iter().filter(|other| {
        other.role().is_some() && (!is_paper || configuration.is_voter(other.node))
    });
    let is_done = followed.is_none()
        && running.all(|other| has_entry(&other) && other.applied_index() >= index);
    let mut voters = configuration.voters.iter().chain(&configuration.outgoing);
    if is_done
        || voters.all(|voter| *voter == node)
        || frame.is_background(&Subject::of_entry(entry))
    {
        return None;
    }
    let nodes: Vec<NodeId> = if system.has_raft_log() {
        view.acknowledged(node, index)
    } else {
        frame
            .nodes
            .iter()
            .filter(has_entry)
            .map(|other| other.node)
            .collect()
    };
    // A primary of Redis commits nothing.
    let is_green = system != SystemKind::Redis && index <= leader.commit;
    // A new leader has no acknowledgements yet for what its predecessor committed, and neither has a new
    // configuration for what the old one committed.
    let is_earlier =
        entry.term() < leader.term || configuration_entries(leader).any(|(at, _)| at > index);
    let is_inherited =
        is_green && is_earlier && !has_majority(configuration, |voter| nodes.contains(&voter));
    (!is_inherited).then_some(Replicas {
        index,
        nodes,
        is_green,
    })
}

fn has_entry(system: SystemKind, leader: &NodeFrame, node: &NodeFrame, entry: &LogEntry) -> bool {
    let index = entry.index();
    match node.entry(index) {
        _ if system != SystemKind::Redis => node.has_on_disk(index, entry.term()),
        // Replicas number copied commands with their own epoch.
        Some(own) => node.synced >= index && own.data() == entry.data(),
        // A full resynchronisation brings the data without the commands.
        None => {
            let has_value = |key| node.held(key) == leader.held(key);
            index < node.first_index && Subject::of_entry(entry).written_key().is_none_or(has_value)
        }
    }
}

/// Whether a follower has stored an entry of its leader, which has yet to receive the acknowledgement.
pub(super) fn is_unacknowledged(view: &View, node: &NodeFrame, index: u64) -> bool {
    let leader = node
        .leader
        .filter(|leader| *leader != node.node)
        .and_then(|leader| view.frame.node(leader));
    view.setup.system_kind().has_raft_log()
        && index > node.commit
        && leader.is_some_and(|leader| {
            (leader.role(), leader.term) == (Some(Role::Leader), node.term)
                && leader
                    .entry(index)
                    .is_some_and(|entry| node.has_on_disk(index, entry.term()))
                && !view.acknowledged(leader.node, index).contains(&node.node)
        })
}
