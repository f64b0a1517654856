//! The messages that a leader holds back while its disk stalls, each with the moment at which it was made.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_run::Frame;
use glassraft_world::{Event, EventKind, NodeEvent, RaftMessage};

pub(super) struct HeldMessage {
    pub(super) message: RaftMessage,
    /// The frames before and after the step that made it, and the message that arrived in that step.
    pub(super) frames: [Frame; 2],
    pub(super) got: Option<RaftMessage>,
}

/// Follows all steps, including those that are too minor to be explained.
#[derive(Default)]
pub(super) struct HeldMessages {
    /// The frame before the current step, and what has arrived and been made since.
    start: Option<Frame>,
    got: Option<RaftMessage>,
    made: Vec<RaftMessage>,
    held: Vec<HeldMessage>,
    /// The held messages that the latest sync has released.
    pub(super) released: Vec<HeldMessage>,
    /// For each node, the frames before those of its steps since its last sync in which it was waiting for the next.
    writing: BTreeMap<NodeId, Vec<Frame>>,
    /// The frames in `writing` of the node that has synced last.
    pub(super) during_sync: Vec<Frame>,
}

impl HeldMessages {
    pub(super) fn observe(&mut self, event: &Event, before: &Frame, after: &Frame) {
        if let Some(node) = event.begins_raft_step() {
            self.start = Some(before.clone());
            if before
                .node(node)
                .is_some_and(|own| own.synced < own.last_index())
            {
                self.writing.entry(node).or_default().push(before.clone());
            }
        }
        match &event.kind {
            EventKind::Delivered { .. } => self.got = event.message(),
            EventKind::Node {
                node,
                event: NodeEvent::Synced { .. },
            } => {
                self.during_sync = self.writing.remove(node).unwrap_or_default();
                self.released = self
                    .held
                    .extract_if(.., |held| held.message.packet.from == *node)
                    .collect();
            }
            _ => {}
        }
        let waiting = event.waiting_messages();
        self.made
            .extend(waiting.filter(|message| message.packet.kind.is_from_leader()));
        if self.start.is_none() || event.ends_raft_step() {
            let start = self.start.take();
            let got = self.got.take();
            self.held
                .extend(self.made.drain(..).map(|message| HeldMessage {
                    message,
                    frames: [start.as_ref().unwrap_or(before).clone(), after.clone()],
                    got,
                }));
        }
    }
}
