//! The messages that a leader holds back while its disk stalls, each with the moment at which it was made.

use glassraft_core::trace::Frame;
use glassraft_core::world::{Event, EventKind, NodeEvent, RaftMessage};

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
    /// Those that the latest sync has released.
    pub(super) released: Vec<HeldMessage>,
}

impl HeldMessages {
    pub(super) fn observe(&mut self, event: &Event, before: &Frame, after: &Frame) {
        if event.begins_raft_step().is_some() {
            self.start = Some(before.clone());
        }
        match &event.kind {
            EventKind::Delivered { .. } => self.got = event.message(),
            EventKind::Node {
                node,
                event: NodeEvent::Synced { .. },
            } => {
                self.released = self
                    .held
                    .extract_if(.., |it| it.message.packet.from == *node)
                    .collect();
            }
            _ => {}
        }
        let waiting = event.waiting_messages();
        self.made
            .extend(waiting.filter(|it| it.packet.kind.is_from_leader()));
        if self.start.is_none() || event.ends_raft_step() {
            let (start, got) = (self.start.take(), self.got.take());
            self.held
                .extend(self.made.drain(..).map(|message| HeldMessage {
                    message,
                    frames: [start.as_ref().unwrap_or(before).clone(), after.clone()],
                    got,
                }));
        }
    }
}
