//! What a frame knows of the paper's Raft, apart from its nodes.

use std::rc::Rc;

use glassraft_base::Contents;
use glassraft_raft::{Order, RaftContents, Settings};
use glassraft_world::{Action, EventId, Packet, SystemKind};

use super::{Frame, NodeFrame};

impl NodeFrame {
    /// Whether the node runs the paper's Raft, or did before it crashed.
    #[must_use]
    pub fn has_paper_raft(&self) -> bool {
        let contents = self.contents.as_ref();
        contents.and_then(Contents::get::<RaftContents>).is_some()
    }
}

impl Frame {
    /// The settings of the paper's Raft; the default in any other system.
    #[must_use]
    pub fn raft_settings(&self) -> Settings {
        self.raft_settings
    }

    /// The event in which the nodes were given a table to start from. It is the cause of the events that report the
    /// table.
    #[must_use]
    pub fn loaded_at(&self) -> Option<EventId> {
        self.loaded_at
    }

    /// [`SystemKind::is_heartbeat`] for the system of this cluster.
    #[must_use]
    pub fn is_heartbeat(&self, packet: &Packet) -> bool {
        let is_paper = || self.nodes.iter().any(|node| node.has_paper_raft());
        packet.kind.is_heartbeat() || SystemKind::Raft.is_heartbeat(packet) && is_paper()
    }

    pub(super) fn apply_order(&mut self, id: EventId, action: &Action) {
        match Order::of(action) {
            Some(Order::Load(_)) => self.loaded_at = Some(id),
            Some(Order::Set(setting)) => self.raft_settings = self.raft_settings.with(setting),
            _ => {}
        }
        if !self.raft_settings.timers() {
            for node in &mut self.nodes {
                Rc::make_mut(node).election_timer = None;
            }
        }
    }
}
