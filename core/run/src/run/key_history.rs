//! The versions of a key over time.

use std::sync::Arc;

use glassraft_base::etcd_api::Version;
use glassraft_base::{Micros, NodeId};
use glassraft_world::{Action, EventId, EventKind, NodeEvent};

use super::Run;

/// The maximum number of versions in a [`KeyHistory`].
pub const MAX_KEY_VERSIONS: usize = 200;

/// A version of a key.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyVersion {
    /// The event in which the node applied the entry or restored the snapshot with this version.
    pub event: EventId,
    /// The time of the event.
    pub at: Micros,
    pub version: Arc<Version>,
}

/// The versions of a key at one node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KeyHistory {
    /// The versions, newest first.
    pub versions: Vec<KeyVersion>,
    /// Whether older versions are missing: their events were dropped, or there are more than
    /// [`MAX_KEY_VERSIONS`].
    pub is_truncated: bool,
}

impl KeyHistory {
    fn add(&mut self, event: EventId, at: Micros, version: &Arc<Version>) {
        if self.versions.len() == MAX_KEY_VERSIONS {
            self.is_truncated = true;
            return;
        }
        self.versions.push(KeyVersion {
            event,
            at,
            version: Arc::clone(version),
        });
    }
}

impl Run {
    /// The versions of a key that a node has applied and still has, as of the first `events` events. Scans the trace backwards.
    #[must_use]
    pub fn key_history(&self, node: NodeId, key: &[u8], events: u64) -> KeyHistory {
        let mut history = KeyHistory::default();
        let oldest = EventId(self.trace.dropped());
        let all = self.trace.since(oldest).rev();
        // The last index that the present catalog has from before the newest start.
        let mut kept = u64::MAX;
        let mut is_before_start = false;
        for (id, event) in all.skip_while(|(id, _)| id.0 >= events) {
            let inner = match &event.kind {
                EventKind::Node { node: at, event } if *at == node => event,
                EventKind::Acted { action, .. }
                    if is_before_start && **action == (Action::Wipe { node }) =>
                {
                    return history;
                }
                _ => continue,
            };
            match inner {
                NodeEvent::Applied { index, changes } if *index <= kept => {
                    let newest_first = changes.iter().rev();
                    for version in newest_first.filter(|version| version.kv.key == key) {
                        history.add(id, event.at, version);
                    }
                }
                // The snapshot has all older versions that are not compacted.
                NodeEvent::Restored(restored) => {
                    let newest_first = restored.versions.iter().rev();
                    for version in newest_first.filter(|version| version.kv.key == key) {
                        history.add(id, event.at, version);
                    }
                    return history;
                }
                NodeEvent::Started { .. } => is_before_start = true,
                NodeEvent::Crashed(durable) => match &durable.database {
                    Some(database) => kept = kept.min(database.index),
                    None => return history,
                },
                _ => {}
            }
            if history.is_truncated {
                return history;
            }
        }
        history.is_truncated = oldest.0 > 0;
        history
    }
}
