//! What a program does while it handles something: messages, replies and lines of its log.

use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Milestone, NodeEvent};

use super::address::Process;
use super::message::{Body, Message};
use super::reply::Reply;

/// A side effect that the node carries out after the call.
#[derive(Debug)]
pub(super) enum Effect {
    /// A message to a program on any node.
    Send(NodeId, Message),
    /// The reply to the last command of a client.
    Reply(RequestId, Reply),
    /// A message that a client has subscribed to.
    Push(RequestId, Reply),
    /// An event of the node.
    Event(NodeEvent),
    /// A point in the node's story.
    Milestone(Milestone),
}

/// The side effects of one call, in order.
#[derive(Debug)]
pub(super) struct Effects {
    process: Process,
    pub(super) list: Vec<Effect>,
}

impl Effects {
    /// The effects of a program, none so far.
    pub(super) fn of(process: Process) -> Self {
        Self {
            process,
            list: Vec::new(),
        }
    }

    pub(super) fn send(&mut self, node: NodeId, to: Process, body: Body) {
        let from = self.process;
        self.list
            .push(Effect::Send(node, Message { from, to, body }));
    }

    pub(super) fn reply(&mut self, session: RequestId, reply: Reply) {
        self.list.push(Effect::Reply(session, reply));
    }

    pub(super) fn push(&mut self, session: RequestId, reply: Reply) {
        self.list.push(Effect::Push(session, reply));
    }

    /// Moves the output for clients behind all other effects.
    pub(super) fn answer_last(&mut self) {
        self.list
            .sort_by_key(|effect| matches!(effect, Effect::Reply(..) | Effect::Push(..)));
    }

    pub(super) fn event(&mut self, event: NodeEvent) {
        self.list.push(Effect::Event(event));
    }

    pub(super) fn reach(&mut self, milestone: Milestone) {
        self.list.push(Effect::Milestone(milestone));
    }

    /// Writes a line to the program's log.
    pub(super) fn log(&mut self, line: impl AsRef<str>) {
        let name = match self.process {
            Process::Server => "redis",
            Process::Sentinel => "sentinel",
        };
        let line = format!("{name}: {}", line.as_ref());
        self.event(NodeEvent::Logged(line.into()));
    }
}
