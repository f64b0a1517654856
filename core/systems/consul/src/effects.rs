//! What a server does while it handles something: messages, responses, disk writes and events.

use glassraft_base::{LocalTime, Micros, NodeId};
use glassraft_world::raft_log::EntryPool;
use glassraft_world::{DurationRange, Milestone, NodeEvent, Note, RandomStream};

use super::call::CallId;
use super::http::Response;
use super::message::{Body, Gossip};

/// A side effect that the node carries out after the call.
#[derive(Debug)]
pub(super) enum Effect {
    /// A message to another node.
    Send(NodeId, Body),
    /// The response to a call of a client.
    Respond(CallId, Response),
    /// An event of the node.
    Event(NodeEvent),
    /// A point in the node's story.
    Milestone(Milestone),
    /// A fact that is recorded beside the events.
    Note(Note),
    /// The start of a disk write.
    Write,
}

/// The side effects of one call, in order, and what the server needs to produce them.
pub(super) struct Effects<'a> {
    /// What the node's clock shows, in ms.
    pub(super) now_ms: u64,
    time: LocalTime,
    random: &'a mut RandomStream,
    /// The log entries that all nodes share.
    pub(super) pool: &'a mut EntryPool,
    pub(super) list: Vec<Effect>,
}

impl<'a> Effects<'a> {
    /// No effects so far.
    pub(super) fn new(
        now: Micros,
        time: LocalTime,
        random: &'a mut RandomStream,
        pool: &'a mut EntryPool,
    ) -> Self {
        Self {
            now_ms: time.at(now) / 1_000,
            time,
            random,
            pool,
            list: Vec::new(),
        }
    }

    /// Draws a time of at least `min_ms` and at most twice that, from now on.
    pub(super) fn random_timeout(&mut self, min_ms: u64) -> u64 {
        self.now_ms + self.draw_ms(min_ms, 2 * min_ms)
    }

    /// Draws a span in ms.
    pub(super) fn draw_ms(&mut self, min_ms: u64, max_ms: u64) -> u64 {
        let range = DurationRange {
            min_us: min_ms * 1_000,
            max_us: max_ms * 1_000,
        };
        self.random.draw(range) / 1_000
    }

    pub(super) fn new_uuid(&mut self) -> String {
        super::uuid::random(self.random)
    }

    /// The virtual time at which the node's clock will show a time.
    pub(super) fn virtual_time(&self, at_ms: u64) -> Micros {
        self.time.when(at_ms * 1_000)
    }

    pub(super) fn send(&mut self, to: NodeId, body: Body) {
        self.list.push(Effect::Send(to, body));
    }

    pub(super) fn gossip(&mut self, to: NodeId, gossip: Gossip) {
        self.send(to, Body::Gossip(gossip));
    }

    pub(super) fn respond(&mut self, call: CallId, response: Response) {
        self.list.push(Effect::Respond(call, response));
    }

    pub(super) fn event(&mut self, event: NodeEvent) {
        self.list.push(Effect::Event(event));
    }

    pub(super) fn note(&mut self, note: Note) {
        self.list.push(Effect::Note(note));
    }

    pub(super) fn write(&mut self) {
        self.list.push(Effect::Write);
    }

    pub(super) fn reach(&mut self, milestone: Milestone) {
        self.list.push(Effect::Milestone(milestone));
    }

    /// Writes a line to the agent's log.
    pub(super) fn log(&mut self, line: impl AsRef<str>) {
        self.event(NodeEvent::Logged(line.as_ref().into()));
    }
}
