//! One JSON object for each event, each on a line of its own.
//!
//! Every object has `id`, `at_us`, `node`, `event` (the name of the event) and, if it has a cause,
//! `cause` (the `id` of another event). The other fields depend on `event`, and are those of
//! [`glassraft_world::EventKind`] and [`glassraft_world::NodeEvent`]. Numbers are below 2^53 in any run
//! shorter than years, because the larger identifiers of clusters and members are left out. Keys,
//! values and actions have the form of [`crate::scenario`] files.
//!
//! The text of the trace lists the events, too, but cannot serve here: it has other names (`timed-out`, `for`, `why`),
//! other fields, and a text wherever this format has a number, `null` or an object. Neither can change: programs read
//! this one, and recorded traces have the other.

use std::fmt::{self, Write};

use serde::Serialize;
use serde_json::{Value, json};

use crate::scenario::{CLIENT_TIMEOUT_US, FileAction, Text, raw, to_json};
use glassraft_base::etcd_api::gateway::{stream_request_json, stream_response_json};
use glassraft_base::etcd_api::{Error, KeyValue, Operation, Response, StreamRequest, Version};
use glassraft_base::{Micros, NodeId};
use glassraft_run::systems::message_name;
use glassraft_run::text::stored_words;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, LeaseDeadline, NodeEvent, Outcome, Packet, ProgramEvent,
    StreamEvent,
};

/// Writes one object for each event.
///
/// # Errors
/// Writing to `out` fails.
pub fn json_lines<'a>(
    out: &mut impl Write,
    events: impl IntoIterator<Item = (EventId, &'a Event)>,
) -> fmt::Result {
    for (id, event) in events {
        let (name, fields) = describe(&event.kind);
        let line = Line {
            id: id.0,
            at_us: event.at,
            cause: event.cause().map(|cause| cause.0),
            node: event.node(),
            event: name,
            fields,
        };
        writeln!(out, "{}", to_json(&line))?;
    }
    Ok(())
}

#[derive(Debug, Serialize)]
struct Line {
    id: u64,
    at_us: Micros,
    #[serde(skip_serializing_if = "Option::is_none")]
    cause: Option<u64>,
    node: NodeId,
    event: &'static str,
    #[serde(flatten)]
    fields: Value,
}

/// The name of an event, and the fields that depend on it.
fn describe(kind: &EventKind) -> (&'static str, Value) {
    match kind {
        EventKind::Node { event, .. } => describe_node_event(event),
        EventKind::Acted { action, .. } => {
            let action = FileAction::from((**action).clone());
            ("acted", json!({"action": action}))
        }
        EventKind::Rerouted {
            sent, arrives_at, ..
        } => (
            "rerouted",
            json!({"sent": sent.0, "arrives_at_us": arrives_at}),
        ),
        EventKind::Sent {
            packet, arrives_at, ..
        } => (
            "sent",
            json!({"message": message(packet), "arrives_at_us": arrives_at}),
        ),
        EventKind::Delivered { sent, packet, .. } => (
            "delivered",
            json!({"sent": sent.0, "message": message(packet)}),
        ),
        EventKind::Lost {
            sent,
            packet,
            reason,
            ..
        } => (
            "lost",
            json!({"sent": sent.0, "reason": reason.name(), "message": message(packet)}),
        ),
        EventKind::Stream { id, event, .. } => describe_stream_event(id.0, event),
        EventKind::Program { id, event, .. } => describe_program_event(id.0, event),
        EventKind::Requested {
            id, node, request, ..
        } => {
            let asked = FileAction::from(Action::Request {
                node: *node,
                request: (**request).clone(),
                timeout_us: CLIENT_TIMEOUT_US,
            });
            ("requested", json!({"request": id.0, "asked": asked}))
        }
        EventKind::Responded {
            id,
            result,
            unknown,
            ..
        } => ("answered", outcome(id.0, result, *unknown)),
    }
}

fn describe_stream_event(stream: u64, event: &StreamEvent) -> (&'static str, Value) {
    match event {
        StreamEvent::Opened(request) => ("opened", said(stream, request)),
        StreamEvent::Sent(request) => ("said", said(stream, request)),
        StreamEvent::Received(response) => {
            let heard = raw(stream_response_json(response));
            ("heard", json!({"stream": stream, "heard": heard}))
        }
        StreamEvent::Broke(error) => ("broke", failed(stream, error)),
        StreamEvent::Closed(Some(error)) => ("closed", failed(stream, error)),
        StreamEvent::Closed(None) => ("closed", json!({"stream": stream})),
    }
}

fn describe_program_event(program: u64, event: &ProgramEvent) -> (&'static str, Value) {
    match event {
        ProgramEvent::Started(words) => (
            "program_started",
            json!({"program": program, "words": **words}),
        ),
        ProgramEvent::Prompted(prompt) => {
            ("prompted", json!({"program": program, "prompt": **prompt}))
        }
        ProgramEvent::Typed(words) => ("typed", json!({"program": program, "words": **words})),
        ProgramEvent::Printed(output) => (
            "printed",
            json!({
                "program": program,
                "text": output.text,
                "outcome": output.outcome.map(Outcome::name),
            }),
        ),
        ProgramEvent::Moved(moved) => (
            "printed",
            json!({"program": program, "text": stored_words::write_move(*moved), "outcome": null}),
        ),
        ProgramEvent::Paused => ("program_paused", json!({"program": program})),
        ProgramEvent::Resumed => ("program_resumed", json!({"program": program})),
        ProgramEvent::Ended(exit) => ("program_ended", json!({"program": program, "exit": exit})),
    }
}

fn said(stream: u64, request: &StreamRequest) -> Value {
    let message = raw(stream_request_json(request));
    json!({"stream": stream, request.label(): message})
}

fn failed(stream: u64, error: &Error) -> Value {
    json!({"stream": stream, "error": error.to_string()})
}

fn describe_node_event(event: &NodeEvent) -> (&'static str, Value) {
    match event {
        NodeEvent::Started { term, vote, commit } => (
            "started",
            json!({"term": term, "vote": vote, "commit": commit}),
        ),
        NodeEvent::Crashed(durable) => (
            "crashed",
            json!({
                "term": durable.term,
                "vote": durable.vote,
                "commit": durable.commit,
                "from": durable.from,
                "restored": list(&durable.restored, entry),
                "applied": durable.database.as_ref().map_or(0, |database| database.index),
            }),
        ),
        NodeEvent::TimedOut(timeout) => ("timed_out", json!({"timer": timeout.name()})),
        NodeEvent::TimerReset { expires_at } => {
            ("timer_reset", json!({"expires_at_us": expires_at}))
        }
        NodeEvent::Became { role, term, leader } => (
            "became",
            json!({"role": role.name(), "term": term, "leader": leader}),
        ),
        NodeEvent::Voted { term, candidate } => {
            ("voted", json!({"term": term, "candidate": candidate}))
        }
        NodeEvent::Appended { entries } => ("appended", json!({"entries": list(entries, entry)})),
        NodeEvent::Synced { through } => ("synced", json!({"through": through})),
        NodeEvent::Committed { index } => ("committed", json!({"index": index})),
        NodeEvent::Applied { index, changes } => (
            "applied",
            json!({"index": index, "changes": list(changes, |version| json!(Change::from(&**version)))}),
        ),
        NodeEvent::LeasesTimed { deadlines } => (
            "leases-timed",
            json!({"deadlines": list(deadlines, deadline)}),
        ),
        NodeEvent::Configured { configuration } => {
            ("configured", json!({"configuration": **configuration}))
        }
        NodeEvent::Compacted { snapshot, first } => {
            ("compacted", json!({"snapshot": snapshot, "first": first}))
        }
        NodeEvent::Restored(restored) => (
            "restored",
            json!({
                "index": restored.index,
                "term": restored.term,
                "revision": restored.revision,
                "configuration": restored.configuration,
            }),
        ),
        NodeEvent::LogReset { before } => ("log_reset", json!({"before": before})),
        NodeEvent::ServesClients(serves) => ("serves_clients", json!({"serves": serves})),
        NodeEvent::Logged(line) => ("logged", json!({"line": **line})),
        NodeEvent::Heard(line) => ("heard", json!({"line": **line})),
        NodeEvent::Service(message) => (
            if message.is_reply { "served" } else { "asked" },
            json!({"service": message.service.name(), "line": *message.line, "arrives_at_us": message.arrives_at}),
        ),
        NodeEvent::Updated(contents) => ("updated", json!({"contents": contents.summary()})),
        NodeEvent::Halted { reason } => ("halted", json!({"reason": reason.name()})),
    }
}

fn list<T>(items: &[T], json: impl Fn(&T) -> Value) -> Value {
    items.iter().map(json).collect()
}

fn deadline(deadline: &LeaseDeadline) -> Value {
    let lease = format!("{:x}", deadline.lease);
    match deadline.expires_at {
        Some(at) => json!({"lease": lease, "ttl_s": deadline.ttl_s, "expires_at": at}),
        None => json!({"lease": lease, "ttl_s": deadline.ttl_s}),
    }
}

fn entry(entry: &LogEntry) -> Value {
    let index = entry.index();
    let term = entry.term();
    let request = entry.request();
    match request.and_then(|request| request.operation.as_ref()) {
        Some(Operation::Put(put)) => {
            json!({"index": index, "term": term, "put": Text(put.key.clone())})
        }
        Some(Operation::DeleteRange(delete)) => {
            json!({"index": index, "term": term, "delete": Text(delete.key.clone())})
        }
        _ => json!({"index": index, "term": term}),
    }
}

#[derive(Debug, Serialize)]
struct Change {
    key: Text,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<Text>,
    deleted: bool,
    mod_revision: i64,
    create_revision: i64,
    version: i64,
}

impl From<&Version> for Change {
    fn from(change: &Version) -> Self {
        let kv = &change.kv;
        Self {
            key: Text(kv.key.clone()),
            value: (!change.deleted).then(|| Text(kv.value.clone())),
            deleted: change.deleted,
            mod_revision: kv.mod_revision,
            create_revision: kv.create_revision,
            version: kv.version,
        }
    }
}

fn message(packet: &Packet) -> Value {
    json!({
        "kind": message_name(packet),
        "from": packet.from,
        "to": packet.to,
        "term": packet.term,
        "index": packet.index,
        "log_term": packet.log_term,
        "commit": packet.commit,
        "entries": packet.entries,
        "reject": packet.reject,
    })
}

fn outcome(request: u64, result: &Result<Response, Error>, unknown: bool) -> Value {
    let response = match result {
        Ok(response) => response,
        Err(error) => {
            let outcome = if unknown { "unknown" } else { "failed" };
            return json!({"request": request, "outcome": outcome, "error": error.to_string()});
        }
    };
    let revision = response.header().map_or(0, |header| header.revision);
    let keys = match response {
        Response::Range(range) => range.count,
        Response::Put(_) => 1,
        Response::DeleteRange(delete) => delete.deleted,
        _ => 0,
    };
    let mut outcome =
        json!({"request": request, "outcome": "ok", "revision": revision, "keys": keys});
    if !response.kvs().is_empty() {
        outcome["kvs"] = list(response.kvs(), pair);
    }
    outcome
}

fn pair(kv: &KeyValue) -> Value {
    json!({"key": Text(kv.key.clone()), "value": Text(kv.value.clone())})
}
