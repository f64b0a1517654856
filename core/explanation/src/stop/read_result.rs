//! What a client has read, and whether it is stale.

use bytes::Bytes;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::Response;
use glassraft_run::{Asked, Frame, NodeFrame, Told, Trace, told_by_program};
use glassraft_world::{EventId, EventKind, NodeEvent, ProgramEvent, SystemKind};

use super::instant::{earlier, node_event};
use crate::fact::Fact;

/// The result of reading one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadResult {
    /// The node beside which the client runs.
    pub node: NodeId,
    pub key: Bytes,
    /// The value that was read; `None` if there is no such key.
    pub value: Option<Bytes>,
    /// If the result is stale, a node that had applied a later write before the read began, and what it holds.
    pub newer: Option<(NodeId, Option<Bytes>)>,
}

impl ReadResult {
    /// The result that a client receives in an event. `frame` includes that event.
    #[must_use]
    pub fn of(trace: &Trace, id: EventId, frame: &Frame) -> Option<Self> {
        let response = trace.get(id)?;
        let system = trace.system();
        let (client, value) = match &response.kind {
            EventKind::Responded {
                id: client, result, ..
            } => match &**result {
                Ok(Response::Range(range)) if range.count == 0 => (client, None),
                Ok(Response::Range(range)) => (client, Some(range.kvs.first()?.value.clone())),
                _ => return None,
            },
            EventKind::Program {
                id: client,
                event: ProgramEvent::Printed(output),
                ..
            } if system != SystemKind::Maelstrom => match told_by_program(&Asked::Read, output) {
                Told::Value { value, .. } => (client, value),
                _ => return None,
            },
            _ => return None,
        };
        let (asked_at, read) =
            earlier(trace, id).find_map(|(at, event)| match Fact::of_client(system, event) {
                Fact::Asked {
                    client: of, reads, ..
                } if of == *client => Some((at, reads)),
                // This ends an earlier command, so the present one is no plain read.
                Fact::Answered { client: of, .. } if of == *client => Some((at, None)),
                _ => None,
            })?;
        let key = read?;
        let is_reliable = |node: &NodeFrame| match system {
            SystemKind::Redis => {
                frame
                    .leader()
                    .is_some_and(|primary| primary.node == node.node)
                    && node.last_index() > frame.nodes[response.node().index()].last_index()
            }
            // During an election, a server's tree also has what is not committed.
            SystemKind::ZooKeeper => {
                node.leader.is_some() && node.commit > frame.nodes[response.node().index()].commit
            }
            _ => node.role().is_some(),
        };
        let running = frame.nodes.iter().filter(|node| is_reliable(node));
        let newest =
            running.max_by_key(|node| (node.applied_index(), node.leader == Some(node.node)));
        // A write that overlaps the read does not make it stale.
        let is_unchanged = |node: NodeId| {
            let mut since = trace
                .since(asked_at)
                .take_while(|(each, _)| each.0 < frame.events);
            !since.any(|(_, event)| match node_event(event) {
                Some(NodeEvent::Applied { .. } | NodeEvent::Restored(_)) => event.node() == node,
                Some(NodeEvent::Committed { .. }) if !system.has_raft_log() => event.node() == node,
                Some(NodeEvent::Crashed(_)) => true,
                _ => false,
            })
        };
        let newer = newest.filter(|node| {
            node.held(&key).as_deref() != value.as_deref() && is_unchanged(node.node)
        });
        Some(Self {
            node: response.node(),
            newer: newer.map(|node| {
                (
                    node.node,
                    node.held(&key).map(|held| Bytes::copy_from_slice(&held)),
                )
            }),
            key,
            value,
        })
    }
}
