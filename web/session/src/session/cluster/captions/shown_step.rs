//! What the view says about the step at which the run is paused.

use glassraft_base::NodeId;
use glassraft_explanation::stop::{Stop, acknowledged};
use glassraft_run::Frame;
use glassraft_world::RaftMessage;

use crate::session::view::View;

impl View {
    /// The members that a leader knows to have an entry, in the order in which it has learned so.
    pub fn acknowledged(&self, leader: NodeId, index: u64) -> Vec<NodeId> {
        self.acknowledged_in(&self.frame, leader, index)
    }

    /// The members that a leader knows to have an entry, in a frame that may be later than that of the view.
    pub fn acknowledged_in(&self, frame: &Frame, leader: NodeId, index: u64) -> Vec<NodeId> {
        acknowledged(
            &self.throttled.insight.acknowledgements,
            frame,
            leader,
            index,
        )
    }

    /// The message that has arrived at the instant at which the run is paused.
    pub fn arrived(&self) -> Option<RaftMessage> {
        let subject = self.throttled.insight.subject.as_ref()?;
        let (message, id) = subject.message?;
        (!self.playing
            && subject.at == self.now
            && id.0 == subject.events.start
            && !subject.is_loss())
        .then_some(message)
    }

    /// Whether captions name a write by its key as well as its value.
    pub fn names_keys(&self) -> bool {
        let subject = self.throttled.insight.subject.as_ref();
        subject.is_some_and(|stop| stop.names_keys)
    }

    /// The stop at which the run is paused.
    pub fn stop(&self) -> Option<&Stop> {
        if self.playing {
            return None;
        }
        self.throttled.insight.stop.as_deref()
    }
}
