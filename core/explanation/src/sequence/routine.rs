//! Which messages are only signs of life. The diagram hides them, unless they turn out to change something.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_run::systems::is_of_program;
use glassraft_run::{Frame, News, NodeState, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind, Note, Packet};
use serde_json::Value;

use crate::quorum::is_open;

/// What was said last on each link, since saying it again is routine.
#[derive(Default)]
pub(super) struct Routine {
    /// The term and the index of the last acknowledgement.
    acknowledged: BTreeMap<(NodeId, NodeId), (u32, u32)>,
    /// The body of the last request of a student's program, if it had an empty list of entries.
    empty_appends: BTreeMap<(NodeId, NodeId), Value>,
}

impl Routine {
    /// Whether the message that an event sends is routine. `answers_routine` is whether the last message that its sender
    /// got from its receiver was.
    pub(super) fn includes(
        &mut self,
        (trace, frame): (&Trace, &Frame),
        sent: EventId,
        packet: &Packet,
        answers_routine: bool,
    ) -> bool {
        let link = (packet.from, packet.to);
        match packet.kind {
            kind if is_of_program(packet) && kind.is_response() => answers_routine,
            _ if is_of_program(packet) => {
                let before = self.empty_appends.remove(&link);
                let body = trace.message_line(sent).and_then(empty_append);
                let is_repeated = body.is_some() && body == before;
                self.empty_appends.extend(body.map(|body| (link, body)));
                is_repeated
            }
            MessageKind::Heartbeat => packet.label != 0 || !confirms_read(trace, sent),
            MessageKind::HeartbeatResponse => packet.label != 0 || !answers_read_round(trace, sent),
            MessageKind::Append if is_ordered(trace, sent) => false,
            MessageKind::Append if packet.label == 0 && packet.entries == 0 => {
                let receiver = frame.node(packet.to).map(|node| node.state);
                let arrives = matches!(receiver, Some(NodeState::Up(_)))
                    && is_open(frame, packet.from, packet.to);
                !(arrives && frame.news(packet) == Some(News::Commit))
            }
            MessageKind::AppendResponse if !packet.reject => {
                let said = (packet.term, packet.index);
                self.acknowledged.insert(link, said) == Some(said)
            }
            _ => false,
        }
    }
}

/// Whether the user has made a message, or has asked for it.
fn is_ordered(trace: &Trace, sent: EventId) -> bool {
    let trigger = trace.get(trace.trigger(sent)).map(|event| &event.kind);
    matches!(trigger, Some(EventKind::Acted { action, .. }) if action.steers_nodes())
}

/// Whether a leader sends a heartbeat because a read has arrived, and not because its timer has expired.
fn confirms_read(trace: &Trace, sent: EventId) -> bool {
    match trace.get(trace.trigger(sent)).map(|event| &event.kind) {
        Some(EventKind::Requested { .. }) => true,
        Some(EventKind::Delivered { packet, .. }) => packet.kind == MessageKind::ReadIndex,
        _ => false,
    }
}

/// Whether a leader counts a reply towards the majority that a read-only query needs.
pub(super) fn confirms_query(event: &Event) -> bool {
    event
        .notes()
        .iter()
        .any(|note| matches!(note, Note::Confirmed { .. }))
}

fn answers_read_round(trace: &Trace, response: EventId) -> bool {
    let trigger = trace.get(trace.trigger(response)).map(|event| &event.kind);
    matches!(trigger, Some(EventKind::Delivered { sent, packet, .. })
        if packet.kind == MessageKind::Heartbeat && confirms_read(trace, *sent))
}

/// The body of a program's message without its number, if it has an empty list of entries, as a heartbeat of Raft has.
fn empty_append(line: &str) -> Option<Value> {
    // Most messages need not be parsed.
    let mut message: Value = line
        .contains("\"entries\"")
        .then(|| serde_json::from_str(line).ok())??;
    let mut body = message.get_mut("body")?.take();
    body.as_object_mut()?.remove("msg_id");
    body["entries"].as_array()?.is_empty().then_some(body)
}
