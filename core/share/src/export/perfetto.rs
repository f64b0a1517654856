//! Chrome's trace-event JSON, which Perfetto opens.
//!
//! Each node has a track. Its roles are slices, each message that it sends or receives is a slice of
//! a nanosecond inside them, and a flow (an arrow) connects the two ends of a message. Commits,
//! crashes, lost messages and the user's actions are instants. Requests are asynchronous slices.
//!
//! The format has times in µs. Messages of a node in the same µs differ by thousandths, so that
//! their slices do not overlap and every flow finds its slice.

use std::collections::BTreeMap;
use std::fmt::{self, Write};

use crate::scenario::to_json;
use glassraft_base::{Micros, NodeId, Role};
use glassraft_world::{
    Event, EventId, EventKind, MAX_NODES, NodeEvent, Packet, ProgramEvent, StreamEvent,
};

use super::text::description;

const CLIENTS_TRACK: u8 = MAX_NODES + 1;

/// The track of a node. A cluster of programs can exceed `MAX_NODES`, and the tracks of its extra nodes follow that of the clients.
fn track_of(node: NodeId) -> u8 {
    node.number() + u8::from(node.number() >= CLIENTS_TRACK)
}

/// Writes Chrome's trace-event JSON.
///
/// # Errors
/// Writing to `out` fails.
pub fn perfetto<'a>(
    out: &mut impl Write,
    events: impl IntoIterator<Item = (EventId, &'a Event)>,
) -> fmt::Result {
    out.write_str("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n")?;
    out.write_str(
        "{\"ph\":\"M\",\"pid\":1,\"name\":\"process_name\",\"args\":{\"name\":\"glassraft\"}}",
    )?;
    let mut writer = Writer {
        out,
        first: None,
        until: 0,
        tracks: BTreeMap::default(),
    };
    for (id, event) in events {
        writer.first.get_or_insert(id);
        writer.until = event.at;
        writer.event(id, event)?;
    }
    writer.end()
}

/// The track of a node.
#[derive(Debug, Default)]
struct Track {
    /// The open slice: the term, and the role or `None` while the node is down.
    open: Option<(Option<Role>, u64)>,
    /// The time of the last message, and the number of messages at that time.
    at: Micros,
    used: u32,
}

#[derive(Debug)]
struct Writer<'a, W> {
    out: &'a mut W,
    /// The first event. Messages that were sent before it have no slice.
    first: Option<EventId>,
    until: Micros,
    tracks: BTreeMap<NodeId, Track>,
}

impl<W: Write> Writer<'_, W> {
    fn event(&mut self, id: EventId, event: &Event) -> fmt::Result {
        let at = event.at;
        match &event.kind {
            EventKind::Node {
                node,
                event: node_event,
            } => self.node_event(id, event, *node, node_event),
            EventKind::Sent { packet, .. } => self.message(at, packet.from, "s", id, packet),
            EventKind::Delivered { sent, packet, .. } => {
                self.message(at, packet.to, "f", *sent, packet)
            }
            EventKind::Lost { packet, .. } => self.instant(id, event, packet.to, "lost"),
            EventKind::Acted { node, .. } => self.instant(id, event, *node, "acted"),
            EventKind::Rerouted { to, .. } => self.instant(id, event, *to, "rerouted"),
            EventKind::Requested { id: request, .. } => self.request(id, event, "b", request.0),
            EventKind::Responded { id: request, .. } => self.request(id, event, "e", request.0),
            EventKind::Stream {
                id: stream,
                node,
                event: step,
                ..
            } => match step {
                StreamEvent::Opened(_) => self.request(id, event, "b", stream.0),
                StreamEvent::Closed(_) => self.request(id, event, "e", stream.0),
                StreamEvent::Sent(_) => self.instant(id, event, *node, "said"),
                StreamEvent::Received(_) => self.instant(id, event, *node, "heard"),
                StreamEvent::Broke(_) => self.instant(id, event, *node, "broke"),
            },
            EventKind::Program {
                id: program,
                node,
                event: step,
            } => match step {
                ProgramEvent::Started(_) => self.request(id, event, "b", program.0),
                ProgramEvent::Ended(_) => self.request(id, event, "e", program.0),
                ProgramEvent::Typed(_) => self.instant(id, event, *node, "typed"),
                ProgramEvent::Printed(_) | ProgramEvent::Moved(_) => {
                    self.instant(id, event, *node, "printed")
                }
                ProgramEvent::Prompted(_) | ProgramEvent::Paused | ProgramEvent::Resumed => Ok(()),
            },
        }
    }

    fn node_event(
        &mut self,
        id: EventId,
        event: &Event,
        node: NodeId,
        node_event: &NodeEvent,
    ) -> fmt::Result {
        match node_event {
            NodeEvent::Started { term, .. } => {
                self.phase(event.at, node, Some(Role::Follower), *term)
            }
            NodeEvent::Became { role, term, .. } => self.phase(event.at, node, Some(*role), *term),
            NodeEvent::Crashed(durable) => {
                self.phase(event.at, node, None, durable.term)?;
                self.instant(id, event, node, "crashed")
            }
            NodeEvent::Halted { .. } => {
                let term = self.track(node)?.open.map_or(0, |(_, term)| term);
                self.phase(event.at, node, None, term)?;
                self.instant(id, event, node, "halted")
            }
            NodeEvent::Committed { index } => {
                let name = format!("commit {index}");
                self.instant(id, event, node, &name)
            }
            _ => Ok(()),
        }
    }

    /// The track of a node. A new track gets a name.
    fn track(&mut self, node: NodeId) -> Result<&mut Track, fmt::Error> {
        if !self.tracks.contains_key(&node) {
            let tid = track_of(node);
            write!(
                self.out,
                ",\n{{\"ph\":\"M\",\"pid\":1,\"tid\":{tid},\"name\":\"thread_name\",\
                 \"args\":{{\"name\":\"{node}\"}}}},\n{{\"ph\":\"M\",\"pid\":1,\"tid\":{tid},\
                 \"name\":\"thread_sort_index\",\"args\":{{\"sort_index\":{tid}}}}}"
            )?;
        }
        Ok(self.tracks.entry(node).or_default())
    }

    /// Starts a slice for a role, or for a node that is down.
    fn phase(&mut self, at: Micros, node: NodeId, role: Option<Role>, term: u64) -> fmt::Result {
        let track = self.track(node)?;
        let before = track.open.replace((role, term));
        if before == Some((role, term)) {
            return Ok(());
        }
        let tid = track_of(node);
        if before.is_some() {
            write!(
                self.out,
                ",\n{{\"ph\":\"E\",\"pid\":1,\"tid\":{tid},\"ts\":{at}}}"
            )?;
        }
        let name = role.map_or("down", Role::name);
        write!(
            self.out,
            ",\n{{\"ph\":\"B\",\"pid\":1,\"tid\":{tid},\"ts\":{at},\"cat\":\"role\",\
             \"name\":\"{name}\",\"args\":{{\"term\":{term}}}}}"
        )
    }

    /// One end of a message: a slice, and an end of its flow.
    fn message(
        &mut self,
        at: Micros,
        node: NodeId,
        end: &str,
        sent: EventId,
        packet: &Packet,
    ) -> fmt::Result {
        const MAX_THOUSANDTHS: u32 = 999;
        let first = self.first;
        let track = self.track(node)?;
        if track.at != at {
            track.at = at;
            track.used = 0;
        }
        let thousandths = track.used.min(MAX_THOUSANDTHS);
        track.used += 1;
        let tid = track_of(node);
        let Packet {
            kind,
            from,
            to,
            term,
            index,
            entries,
            reject,
            ..
        } = packet;
        let name = kind.name();
        let ts = format!("{at}.{thousandths:03}");
        write!(
            self.out,
            ",\n{{\"ph\":\"X\",\"pid\":1,\"tid\":{tid},\"ts\":{ts},\"dur\":0.001,\
             \"cat\":\"message\",\"name\":\"{name}\",\"args\":{{\"from\":\"{from}\",\
             \"to\":\"{to}\",\"term\":{term},\"index\":{index},\"entries\":{entries},\
             \"reject\":{reject}}}}}"
        )?;
        if first.is_some_and(|first| sent < first) {
            return Ok(());
        }
        // The end of a flow binds to the enclosing slice, not to the next one.
        let binding = if end == "f" { ",\"bp\":\"e\"" } else { "" };
        write!(
            self.out,
            ",\n{{\"ph\":\"{end}\",\"pid\":1,\"tid\":{tid},\"ts\":{ts},\"cat\":\"message\",\
             \"name\":\"{name}\",\"id\":{}{binding}}}",
            sent.0
        )
    }

    fn instant(&mut self, id: EventId, event: &Event, node: NodeId, name: &str) -> fmt::Result {
        self.track(node)?;
        write!(
            self.out,
            ",\n{{\"ph\":\"i\",\"s\":\"t\",\"pid\":1,\"tid\":{},\"ts\":{},\"name\":{},\
             \"args\":{{\"event\":{},\"what\":{}}}}}",
            track_of(node),
            event.at,
            to_json(name),
            id.0,
            to_json(&description(id, event))
        )
    }

    /// One end of a request.
    fn request(&mut self, id: EventId, event: &Event, end: &str, request: u64) -> fmt::Result {
        write!(
            self.out,
            ",\n{{\"ph\":\"{end}\",\"pid\":1,\"tid\":{CLIENTS_TRACK},\"ts\":{},\
             \"cat\":\"request\",\"name\":\"request {request}\",\"id\":{request},\
             \"args\":{{\"node\":\"{}\",\"what\":{}}}}}",
            event.at,
            event.node(),
            to_json(&description(id, event))
        )
    }

    /// Ends all open slices and the file.
    fn end(self) -> fmt::Result {
        let ends = self.until + 1;
        for (node, _) in self.tracks.iter().filter(|(_, track)| track.open.is_some()) {
            let tid = track_of(*node);
            write!(
                self.out,
                ",\n{{\"ph\":\"E\",\"pid\":1,\"tid\":{tid},\"ts\":{ends}}}"
            )?;
        }
        self.out.write_str("\n]}\n")
    }
}
