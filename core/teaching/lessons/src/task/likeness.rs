//! Compares the start of a variant with the start of its task, so that whatever a text says of one is true of the other.

use crate::lesson::Renaming;
use glassraft_base::NodeId;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::{LogEntry, Subject};

/// Whether two clusters are in the same state, apart from the names.
pub(super) fn are_alike(model: &Frame, frame: &Frame, renaming: &Renaming) -> bool {
    let sizes = |of: &Frame| [of.nodes.len(), of.links.iter().count(), of.requests.len()];
    let mut links = model.links.iter();
    sizes(model) == sizes(frame)
        && links.all(|(from, to, link)| {
            frame.links.get(renaming.node(from), renaming.node(to)) == *link
        })
        && model.nodes.iter().all(|role| {
            let actor = frame.node(renaming.node(role.node));
            actor.is_some_and(|node| plays(node, role, renaming))
        })
}

/// Gives each role of the model to the first node of `cast` that is in the same state; `None` if a role is left over.
pub(super) fn recast(model: &Frame, frame: &Frame, cast: &[NodeId]) -> Option<Vec<NodeId>> {
    let mut free = cast.to_vec();
    let chosen = model.nodes.iter().take(cast.len()).map(|role| {
        let fits = |id: &NodeId| frame.node(*id).is_some_and(|node| resembles(node, role));
        let place = free.iter().position(fits)?;
        Some(free.remove(place))
    });
    chosen.collect()
}

/// Compares what does not depend on any name.
fn resembles(node: &NodeFrame, role: &NodeFrame) -> bool {
    let outline = |of: &NodeFrame| {
        let indexes = [
            of.last_index(),
            of.synced,
            of.commit,
            of.applied,
            of.snapshot_index,
        ];
        (of.state, of.term, indexes, of.revision, of.machine)
    };
    outline(node) == outline(role)
}

fn plays(node: &NodeFrame, role: &NodeFrame, renaming: &Renaming) -> bool {
    let supported = |of: &NodeFrame| of.leader.or(of.vote);
    let are_same = |nodes: &[NodeId], roles: &[NodeId]| {
        nodes.len() == roles.len() && roles.iter().all(|id| nodes.contains(&renaming.node(*id)))
    };
    let mut entries = node.newest_entries().zip(role.newest_entries());
    resembles(node, role)
        && supported(node) == supported(role).map(|id| renaming.node(id))
        && are_same(&node.configuration.voters, &role.configuration.voters)
        && are_same(&node.configuration.learners, &role.configuration.learners)
        && entries.all(|(own, other)| {
            own.term() == other.term() && written(own) == renaming.text(&written(other))
        })
}

/// The key and the value of an entry.
fn written(entry: &LogEntry) -> String {
    let subject = Subject::of_entry(entry);
    let parts = [subject.written_key(), subject.value()];
    parts
        .map(|part| String::from_utf8_lossy(part.unwrap_or_default()))
        .join(" ")
}
