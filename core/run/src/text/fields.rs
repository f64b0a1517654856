//! An event as a list of fields.

use std::fmt;

use crate::systems::message_name;
use glassraft_base::Micros;
use glassraft_world::{Event, EventId, Packet};

use super::event::{EventWriter, write_event};

/// The maximum number of items of one list.
const MAX_ITEMS: usize = 32;

/// A named part of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventField {
    /// The name, as in the trace.
    pub name: &'static str,
    pub value: String,
    /// The event that the value refers to, if any.
    pub linked_event: Option<EventId>,
}

/// The kind of an event, as the trace names it, and all its fields.
///
/// They say more than the line in the trace: fields of messages that are 0 are included, and each
/// item of a list is a field of its own. Of a long list, the first 32 items are included.
#[must_use]
pub fn event_fields(event: &Event) -> (&'static str, Vec<EventField>) {
    let mut fields = Fields::default();
    write_event(&mut fields, &event.kind);
    (fields.kind, fields.fields)
}

#[derive(Debug, Default)]
struct Fields {
    kind: &'static str,
    fields: Vec<EventField>,
}

impl EventWriter for Fields {
    fn kind(&mut self, name: &'static str) {
        self.kind = name;
    }

    fn field(&mut self, name: &'static str, value: impl fmt::Display) {
        self.fields.push(EventField {
            name,
            value: value.to_string(),
            linked_event: None,
        });
    }

    fn time(&mut self, name: &'static str, at: Option<Micros>) {
        match at {
            Some(at) => self.field(name, format_args!("{at} µs")),
            None => self.field(name, '-'),
        }
    }

    fn event(&mut self, name: &'static str, id: EventId) {
        self.fields.push(EventField {
            name,
            value: id.0.to_string(),
            linked_event: Some(id),
        });
    }

    fn list(&mut self, name: &'static str, items: impl ExactSizeIterator<Item = String>) {
        let more = items.len().saturating_sub(MAX_ITEMS);
        for item in items.take(MAX_ITEMS) {
            self.field(name, item);
        }
        if more > 0 {
            self.field(name, format_args!("… and {more} more"));
        }
    }

    fn packet(&mut self, packet: &Packet) {
        self.field("type", message_name(packet));
        self.field("from", packet.from);
        self.field("to", packet.to);
        self.field("term", packet.term);
        self.field("index", packet.index);
        self.field("log-term", packet.log_term);
        self.field("commit", packet.commit);
        self.field("entries", packet.entries);
        self.field("reject", if packet.reject { "yes" } else { "no" });
    }
}
