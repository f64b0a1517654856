//! The parts of each event, for the line in the trace and for the list of its fields.

use std::fmt::{self, Write as _};

use glassraft_base::{Micros, NodeId};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    DurableState, EventId, EventKind, NodeEvent, Packet, ProgramEvent, RestoredState, StreamEvent,
};

use super::action::{action_text, words_text};
use super::escape::escape_bytes;
use super::stored_words;
use super::stream::{stream_request_text, stream_response_text};
use super::values::{
    configuration_text, deadline_text, entry_with_position, node_or_dash, packet_text,
    request_text, response_text, version_text,
};

/// Receives the parts of an event in the order of the line.
pub(super) trait EventWriter {
    /// The kind of event. Comes first, and once.
    fn kind(&mut self, name: &'static str);

    /// A field: `name=value`.
    fn field(&mut self, name: &'static str, value: impl fmt::Display);

    /// A field whose name is not part of the line.
    fn value(&mut self, name: &'static str, value: impl fmt::Display) {
        self.field(name, value);
    }

    /// A field that is not part of the line at all.
    fn detail(&mut self, name: &'static str, value: impl fmt::Display) {
        self.field(name, value);
    }

    /// A point in time; `None` means never.
    fn time(&mut self, name: &'static str, at: Option<Micros>);

    /// A reference to an earlier event.
    fn event(&mut self, name: &'static str, id: EventId);

    /// A list whose name is not part of the line.
    fn list(&mut self, name: &'static str, items: impl ExactSizeIterator<Item = String>);

    /// A list: `name=[item item …]`.
    fn named_list(&mut self, name: &'static str, items: impl ExactSizeIterator<Item = String>) {
        self.list(name, items);
    }

    fn packet(&mut self, packet: &Packet);
}

/// Writes an event into a line.
#[derive(Debug)]
pub(super) struct Line(pub(super) String);

impl Line {
    fn push(&mut self, text: fmt::Arguments<'_>) {
        let _ = self.0.write_fmt(text);
    }
}

impl EventWriter for Line {
    fn kind(&mut self, name: &'static str) {
        self.0.push_str(name);
    }

    fn field(&mut self, name: &'static str, value: impl fmt::Display) {
        self.push(format_args!(" {name}={value}"));
    }

    fn value(&mut self, _name: &'static str, value: impl fmt::Display) {
        self.push(format_args!(" {value}"));
    }

    fn detail(&mut self, _name: &'static str, _value: impl fmt::Display) {}

    fn time(&mut self, name: &'static str, at: Option<Micros>) {
        match at {
            Some(at) => self.field(name, at),
            None => self.field(name, '-'),
        }
    }

    fn event(&mut self, name: &'static str, id: EventId) {
        self.field(name, id.0);
    }

    fn list(&mut self, _name: &'static str, items: impl ExactSizeIterator<Item = String>) {
        let items: Vec<String> = items.collect();
        self.push(format_args!(" [{}]", items.join(" ")));
    }

    fn named_list(&mut self, name: &'static str, items: impl ExactSizeIterator<Item = String>) {
        let items: Vec<String> = items.collect();
        self.push(format_args!(" {name}=[{}]", items.join(" ")));
    }

    fn packet(&mut self, packet: &Packet) {
        self.value("message", packet_text(packet));
    }
}

/// Writes every part of an event.
pub(super) fn write_event(out: &mut impl EventWriter, kind: &EventKind) {
    match kind {
        EventKind::Node { event, .. } => write_node_event(out, event),
        EventKind::Sent {
            packet, arrives_at, ..
        } => {
            out.kind("sent");
            out.packet(packet);
            out.time("arrives", Some(*arrives_at));
        }
        EventKind::Delivered { sent, packet, .. } => {
            out.kind("delivered");
            out.packet(packet);
            out.event("sent", *sent);
        }
        EventKind::Lost {
            sent,
            packet,
            reason,
            ..
        } => {
            out.kind("lost");
            out.packet(packet);
            out.event("sent", *sent);
            out.field("why", reason.name());
        }
        EventKind::Rerouted {
            sent, arrives_at, ..
        } => {
            out.kind("rerouted");
            out.event("sent", *sent);
            out.time("arrives", *arrives_at);
        }
        EventKind::Acted { action, .. } => {
            out.kind("acted");
            out.value("action", action_text(action));
        }
        EventKind::Stream { id, event, .. } => write_stream_event(out, id.0, event),
        EventKind::Program { id, event, .. } => write_program_event(out, id.0, event),
        EventKind::Requested {
            id,
            request,
            client,
            ..
        } => {
            out.kind("requested");
            out.field("request", id.0);
            if let Some(client) = client {
                out.field("client", client);
            }
            out.value("asks", request_text(request));
        }
        EventKind::Responded {
            id,
            result,
            unknown,
            ..
        } => {
            out.kind(if result.is_ok() { "answered" } else { "failed" });
            out.field("request", id.0);
            match &**result {
                Ok(response) => out.value("answer", response_text(response)),
                Err(error) => {
                    out.field("error", format_args!("{error:?}"));
                    if *unknown {
                        out.field("outcome", "unknown");
                    } else {
                        out.detail("outcome", "not done");
                    }
                }
            }
        }
    }
}

fn write_stream_event(out: &mut impl EventWriter, stream: u64, event: &StreamEvent) {
    out.kind(match event {
        StreamEvent::Opened(_) => "opened",
        StreamEvent::Sent(_) => "said",
        StreamEvent::Received(_) => "heard",
        StreamEvent::Broke(_) => "broke",
        StreamEvent::Closed(_) => "closed",
    });
    out.field("stream", stream);
    match event {
        StreamEvent::Opened(request) | StreamEvent::Sent(request) => {
            out.value("says", stream_request_text(request));
        }
        StreamEvent::Received(response) => out.value("hears", stream_response_text(response)),
        StreamEvent::Broke(error) | StreamEvent::Closed(Some(error)) => {
            out.field("error", format_args!("{error:?}"));
        }
        StreamEvent::Closed(None) => {}
    }
}

fn write_program_event(out: &mut impl EventWriter, program: u64, event: &ProgramEvent) {
    out.kind(match event {
        ProgramEvent::Started(_) => "program-started",
        ProgramEvent::Prompted(_) => "prompted",
        ProgramEvent::Typed(_) => "typed",
        ProgramEvent::Printed(_) | ProgramEvent::Moved(_) => "printed",
        ProgramEvent::Paused => "program-paused",
        ProgramEvent::Resumed => "program-resumed",
        ProgramEvent::Ended(_) => "program-ended",
    });
    out.field("program", program);
    match event {
        ProgramEvent::Started(words) | ProgramEvent::Typed(words) => {
            out.value("words", words_text(words));
        }
        ProgramEvent::Prompted(prompt) => {
            out.value("prompt", escape_bytes(prompt.as_bytes()));
        }
        ProgramEvent::Printed(output) => {
            if let Some(outcome) = output.outcome {
                out.field("outcome", outcome.name());
            }
            out.value("text", escape_bytes(output.text.as_bytes()));
        }
        ProgramEvent::Moved(moved) => {
            out.value(
                "text",
                escape_bytes(stored_words::write_move(*moved).as_bytes()),
            );
        }
        ProgramEvent::Paused | ProgramEvent::Resumed => {}
        ProgramEvent::Ended(exit) => out.field("exit", exit),
    }
}

fn write_node_event(out: &mut impl EventWriter, event: &NodeEvent) {
    match event {
        NodeEvent::Started { term, vote, commit } => {
            out.kind("started");
            write_hard_state(out, *term, *vote, *commit);
        }
        NodeEvent::Crashed(durable) => write_crash(out, durable),
        NodeEvent::TimedOut(timer) => {
            out.kind("timed-out");
            out.value("timer", timer.name());
        }
        NodeEvent::TimerReset { expires_at } => {
            out.kind("timer-reset");
            out.time("expires", Some(*expires_at));
        }
        NodeEvent::Became { role, term, leader } => {
            out.kind("became");
            out.value("role", role.name());
            out.field("term", term);
            out.field("leader", node_or_dash(*leader));
        }
        NodeEvent::Voted { term, candidate } => {
            out.kind("voted");
            out.field("term", term);
            out.field("for", candidate);
        }
        NodeEvent::Appended { entries: new } => {
            out.kind("appended");
            out.list("entry", entries(new));
        }
        NodeEvent::Synced { through } => {
            out.kind("synced");
            out.field("through", through);
        }
        NodeEvent::Committed { index } => {
            out.kind("committed");
            out.field("index", index);
        }
        NodeEvent::Applied { index, changes } => {
            out.kind("applied");
            out.field("index", index);
            out.list(
                "change",
                changes.iter().map(|version| version_text(version)),
            );
        }
        NodeEvent::LeasesTimed { deadlines } => {
            out.kind("leases-timed");
            out.list("lease", deadlines.iter().map(deadline_text));
        }
        NodeEvent::Configured { configuration } => {
            out.kind("configured");
            out.value("members", configuration_text(configuration));
        }
        NodeEvent::Compacted { snapshot, first } => {
            out.kind("compacted");
            out.field("snapshot", snapshot);
            out.field("first", first);
        }
        NodeEvent::Restored(restored) => write_restoration(out, restored),
        NodeEvent::LogReset { before } => {
            out.kind("log-reset");
            out.field("before", before);
        }
        NodeEvent::ServesClients(serves) => {
            out.kind(if *serves { "serves" } else { "starting" });
        }
        NodeEvent::Logged(line) => {
            out.kind("logged");
            out.value("line", line);
        }
        NodeEvent::Heard(line) => {
            out.kind("heard");
            out.value("line", line);
        }
        NodeEvent::Service(message) => {
            out.kind(if message.is_reply { "served" } else { "asked" });
            out.value("service", message.service.name());
            out.field("arrives", message.arrives_at);
            out.value("line", &message.line);
        }
        NodeEvent::Updated(contents) => {
            out.kind("updated");
            out.value("contents", contents.summary());
        }
        NodeEvent::Halted { reason } => {
            out.kind("halted");
            out.value("why", reason.name());
        }
    }
}

fn write_crash(out: &mut impl EventWriter, durable: &DurableState) {
    out.kind("crashed");
    write_hard_state(out, durable.term, durable.vote, durable.commit);
    out.field("from", durable.from);
    out.named_list("restored", entries(&durable.restored));
    out.field("first", durable.first);
    out.field("snapshot", durable.snapshot);
    if let Some(database) = &durable.database {
        out.field("applied", database.index);
        out.field("revision", database.revision);
    }
}

fn write_restoration(out: &mut impl EventWriter, restored: &RestoredState) {
    out.kind("restored");
    out.field("index", restored.index);
    out.field("term", restored.term);
    out.field("revision", restored.revision);
    out.value("members", configuration_text(&restored.configuration));
}

fn write_hard_state(out: &mut impl EventWriter, term: u64, vote: Option<NodeId>, commit: u64) {
    out.field("term", term);
    out.field("vote", node_or_dash(vote));
    out.field("commit", commit);
}

fn entries(entries: &[LogEntry]) -> impl ExactSizeIterator<Item = String> {
    entries.iter().map(entry_with_position)
}
