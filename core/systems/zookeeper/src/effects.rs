//! What a server does while it handles something: messages, responses, disk writes and lines of its log.

use glassraft_base::NodeId;
use glassraft_world::{Milestone, NodeEvent};

use super::message::{Body, Message};
use super::request::{Socket, ToClient};

/// A side effect that the node carries out after the call.
#[derive(Debug)]
pub(super) enum Effect {
    /// A message to another server.
    Send(NodeId, Message),
    /// Something for a client.
    Tell(Socket, ToClient),
    /// An event of the node.
    Event(NodeEvent),
    /// A point in the node's story.
    Milestone(Milestone),
    /// A disk write.
    Write,
}

/// The side effects of one call, in order.
#[derive(Debug, Default)]
pub(super) struct Effects {
    pub(super) list: Vec<Effect>,
}

impl Effects {
    /// Sends a message on the connection with this number.
    pub(super) fn send(&mut self, to: NodeId, connection: u32, body: Body) {
        self.list
            .push(Effect::Send(to, Message { connection, body }));
    }

    pub(super) fn tell(&mut self, client: Socket, what: ToClient) {
        self.list.push(Effect::Tell(client, what));
    }

    pub(super) fn event(&mut self, event: NodeEvent) {
        self.list.push(Effect::Event(event));
    }

    pub(super) fn write(&mut self) {
        self.list.push(Effect::Write);
    }

    pub(super) fn reach(&mut self, milestone: Milestone) {
        self.list.push(Effect::Milestone(milestone));
    }

    /// Writes a line to the server's log.
    pub(super) fn log(&mut self, line: impl AsRef<str>) {
        self.event(NodeEvent::Logged(line.as_ref().into()));
    }
}
