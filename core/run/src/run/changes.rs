//! Which events change what a picture of the cluster shows.

use crate::{NodeFrame, Trace};
use glassraft_base::etcd_api::StreamResponse;
use glassraft_base::{NodeId, Role};
use glassraft_world::{
    Event, EventKind, MessageKind, NodeEvent, ProgramEvent, StreamEvent, SystemKind,
};

/// What has to be known of a node to recognise a change.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct KnownNode {
    /// The node's role; `None` while it is down.
    pub(super) role: Option<Role>,
    pub(super) commit: u64,
    /// The last index of the log.
    pub(super) last: u64,
    /// The last index on the disk.
    pub(super) synced: u64,
}

impl KnownNode {
    pub(super) fn of(node: &NodeFrame) -> Self {
        Self {
            role: node.role(),
            commit: node.commit,
            last: node.last_index(),
            synced: node.synced,
        }
    }

    /// Applies a node's event, like [`Frame::apply`](crate::Frame::apply).
    pub(super) fn apply(&mut self, event: &NodeEvent) {
        match event {
            NodeEvent::Started { commit, .. } => {
                self.role = Some(Role::Follower);
                self.commit = *commit;
            }
            NodeEvent::Crashed(durable) => {
                let last = durable.from.saturating_sub(1) + durable.restored.len() as u64;
                *self = Self {
                    role: None,
                    commit: durable.commit,
                    last,
                    synced: last,
                };
            }
            NodeEvent::Became { role: new, .. } => self.role = Some(*new),
            NodeEvent::Halted { .. } => self.role = None,
            NodeEvent::Committed { index } => self.commit = *index,
            NodeEvent::Restored(restored) => self.commit = restored.index.max(self.commit),
            NodeEvent::Appended { entries } => {
                if let (Some(first), Some(last)) = (entries.first(), entries.last()) {
                    self.last = last.index();
                    self.synced = self.synced.min(first.index() - 1);
                }
            }
            NodeEvent::Synced { through } => self.synced = *through,
            _ => {}
        }
    }
}

/// Whether an event changes a log, a catalog, a role, a vote, a count, or what a client knows. `nodes` is the
/// state before it.
pub(super) fn is_change(trace: &Trace, event: &Event, nodes: &[KnownNode]) -> bool {
    match &event.kind {
        EventKind::Node { node, event: of } => {
            let known = nodes.get(node.index()).copied().unwrap_or_default();
            is_node_change(trace.system(), *node, of, known, nodes)
        }
        // The vote is counted now.
        EventKind::Delivered { packet, .. } => {
            packet.kind == MessageKind::VoteResponse
                && !packet.reject
                && trace.system() != SystemKind::ZooKeeper
        }
        EventKind::Acted { .. } | EventKind::Requested { .. } | EventKind::Responded { .. } => true,
        EventKind::Stream { event, .. } => match event {
            StreamEvent::Opened(_) | StreamEvent::Broke(_) | StreamEvent::Closed(_) => true,
            StreamEvent::Received(response) => {
                matches!(&**response, StreamResponse::Watch(watch) if !watch.events.is_empty())
            }
            StreamEvent::Sent(_) => false,
        },
        EventKind::Program { event, .. } => !matches!(event, ProgramEvent::Prompted(_)),
        EventKind::Sent { .. } | EventKind::Lost { .. } | EventKind::Rerouted { .. } => false,
    }
}

fn is_node_change(
    system: SystemKind,
    node: NodeId,
    event: &NodeEvent,
    known: KnownNode,
    nodes: &[KnownNode],
) -> bool {
    match event {
        NodeEvent::Started { .. }
        | NodeEvent::Crashed(_)
        | NodeEvent::Halted { .. }
        | NodeEvent::Restored(_)
        | NodeEvent::ServesClients(true)
        | NodeEvent::LogReset { .. } => true,
        NodeEvent::Became { role, .. } => known.role != Some(*role),
        NodeEvent::Voted { candidate, .. } => *candidate != node,
        // A follower's new entries count as a change only once they are synced, unless they overwrite entries that it had.
        NodeEvent::Appended { entries } => {
            let replaces = entries
                .first()
                .is_some_and(|first| first.index() <= known.last);
            known.role == Some(Role::Leader) || replaces
        }
        NodeEvent::Synced { through } => *through > known.synced,
        // A follower of etcd applies an entry as soon as it learns of the commit. So that this is one change rather than two, only
        // the first node to commit an index counts here.
        NodeEvent::Committed { index } => {
            system != SystemKind::Etcd || nodes.iter().all(|other| *index > other.commit)
        }
        // A follower that applies an entry has heard that it is committed.
        NodeEvent::Applied { changes, .. } => {
            !changes.is_empty() || known.role != Some(Role::Leader)
        }
        NodeEvent::TimedOut(_)
        | NodeEvent::TimerReset { .. }
        | NodeEvent::LeasesTimed { .. }
        | NodeEvent::Configured { .. }
        | NodeEvent::Compacted { .. }
        | NodeEvent::ServesClients(false)
        | NodeEvent::Logged(_)
        | NodeEvent::Heard(_)
        | NodeEvent::Service(_)
        | NodeEvent::Updated(_) => false,
    }
}
