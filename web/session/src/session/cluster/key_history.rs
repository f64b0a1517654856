//! The earlier values of a key.

use glassraft_base::{Micros, NodeId};
use glassraft_run::KeyHistory;
use glassraft_world::{EventId, EventKind, NodeEvent};

use super::player::Player;

/// The histories of the keys in a run, up to its shown moment.
pub struct Keys<'a>(pub(crate) &'a Player);

impl Keys<'_> {
    /// The versions of a key up to the shown moment, at the node with the newest catalog.
    /// Running nodes have priority over crashed ones.
    pub fn versions(&self, key: &[u8]) -> Option<(NodeId, KeyHistory)> {
        let frame = self.0.playback.frame();
        // `max_by_key` returns the last maximum, so this is the first such node.
        let nodes = frame.nodes.iter().rev();
        let newest = nodes.max_by_key(|node| (node.role().is_some(), node.revision))?;
        let history = self.0.run().key_history(newest.node, key, frame.events);
        Some((newest.node, history))
    }

    /// The values that a key has had in a system without revisions, newest first, as far as the trace has them.
    pub fn values(&self, key: &str) -> Option<(NodeId, Vec<FormerValue>)> {
        let frame = self.0.playback.frame();
        let trace = self.0.run().trace();
        let newest = frame.newest_catalog()?.node;
        let mut values: Vec<FormerValue> = Vec::new();
        for (id, event) in trace
            .since(EventId(trace.dropped()))
            .take_while(|(id, _)| id.0 < frame.events)
        {
            let contents = match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Updated(contents),
                } if *node == newest => contents,
                // A restarted node builds its catalog again.
                EventKind::Node {
                    node,
                    event: NodeEvent::Started { .. },
                } if *node == newest => {
                    values.clear();
                    continue;
                }
                _ => continue,
            };
            if let Some(index) = contents.key_store().map(|store| store.written_at(key))
                && index != values.last().and_then(|last| last.index)
            {
                values.push(FormerValue {
                    value: contents.value(key),
                    index,
                    event: id,
                    at: event.at,
                });
            }
        }
        values.reverse();
        Some((newest, values))
    }
}

/// A value that a key has had, or its deletion.
pub struct FormerValue {
    pub value: Option<String>,
    /// The index of the entry that has written the value.
    pub index: Option<u64>,
    pub event: EventId,
    pub at: Micros,
}
