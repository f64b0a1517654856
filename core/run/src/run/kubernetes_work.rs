//! The background work of Kubernetes. Steps skip it, because it is most of what happens.

use std::collections::BTreeSet;

use crate::Frame;
use glassraft_base::RequestId;
use glassraft_base::etcd_api::Request;
use glassraft_base::kubernetes::DEFAULT_NAMESPACE;
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Event, EventKind, NodeEvent};

use super::changes::KnownNode;

/// Follows the requests and the entries of kube-apiserver. Without Kubernetes, it covers nothing.
#[derive(Clone, Debug, Default)]
pub(super) struct OwnWork {
    has_kubernetes: bool,
    /// The open requests of kube-apiserver.
    requests: BTreeSet<RequestId>,
    /// The indices of kube-apiserver's entries.
    entries: BTreeSet<u64>,
}

impl OwnWork {
    pub(super) fn after(frame: &Frame) -> Self {
        let newest = frame.nodes.iter().max_by_key(|node| node.last_index());
        let entries = newest.iter().flat_map(|node| node.newest_entries());
        let own = entries.filter(|entry| Subject::of_entry(entry).is_routine_of_kubernetes());
        let open = frame.requests.iter().filter(|(_, open)| open.is_background);
        Self {
            has_kubernetes: frame.has_kubernetes(),
            requests: open.map(|(id, _)| *id).collect(),
            entries: own.map(LogEntry::index).collect(),
        }
    }

    /// Whether an event belongs to the background work of Kubernetes. `nodes` is the state before the event.
    pub(super) fn covers(&self, event: &Event, nodes: &[KnownNode]) -> bool {
        let are_own = |first: u64, last: u64| {
            first <= last && (first..=last).all(|index| self.entries.contains(&index))
        };
        self.has_kubernetes
            && match &event.kind {
                EventKind::Requested {
                    request,
                    is_external,
                    ..
                } => *is_external && is_own_request(request),
                EventKind::Responded { id, .. } => self.requests.contains(id),
                // kube-apiserver has hundreds of watches.
                EventKind::Stream { is_external, .. } => *is_external,
                EventKind::Node { node, event } => {
                    let known = nodes.get(node.index()).copied().unwrap_or_default();
                    match event {
                        NodeEvent::Appended { entries } => entries
                            .iter()
                            .all(|entry| Subject::of_entry(entry).is_routine_of_kubernetes()),
                        NodeEvent::Synced { through } => are_own(known.synced + 1, *through),
                        NodeEvent::Committed { index } => are_own(known.commit + 1, *index),
                        NodeEvent::Applied { index, .. } => self.entries.contains(index),
                        _ => false,
                    }
                }
                _ => false,
            }
    }

    /// Remembers what later events are about.
    pub(super) fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Requested {
                id,
                request,
                is_external: true,
                ..
            } if is_own_request(request) => drop(self.requests.insert(*id)),
            EventKind::Responded { id, .. } => drop(self.requests.remove(id)),
            EventKind::Node {
                event: NodeEvent::Appended { entries },
                ..
            } => {
                for entry in entries {
                    if Subject::of_entry(entry).is_routine_of_kubernetes() {
                        self.entries.insert(entry.index())
                    } else {
                        self.entries.remove(&entry.index())
                    };
                }
            }
            EventKind::Node {
                event: NodeEvent::Applied { changes, .. },
                ..
            } => {
                let mut keys = changes.iter().map(|version| &version.kv.key[..]);
                self.has_kubernetes |= keys.any(|key| key == DEFAULT_NAMESPACE);
            }
            _ => {}
        }
    }
}

fn is_own_request(request: &Request) -> bool {
    Subject::of_request(request).is_routine_of_kubernetes()
}
