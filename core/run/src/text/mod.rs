//! The trace as text: one line per event.
//!
//! Two runs are the same if their lines are. [`TraceHash`] is a hash of the lines. JSON in them is
//! that of [`glassraft_base::etcd_api::gateway`].
#![cfg_attr(doc, doc = include_str!("README.md"))]

mod action;
mod escape;
mod event;
mod fields;
mod hash;
pub mod stored_words;
mod stream;
mod values;

pub use fields::{EventField, event_fields};
pub use hash::TraceHash;
pub use values::{configuration_text, entry_text, packet_text};

use glassraft_world::{Event, EventId, EventKind};

use event::{Line, write_event};

/// The line of an event, without the line feed.
#[must_use]
pub fn line(id: EventId, event: &Event) -> String {
    let cause = event
        .cause()
        .map_or("-".to_owned(), |cause| cause.0.to_string());
    let start = format!("{} {} {cause} {} ", id.0, event.at, event.node());
    let mut line = Line(start);
    write_event(&mut line, &event.kind);
    line.0
}

/// The part of an event's line after the node: the kind of event and its fields.
#[must_use]
pub fn event_text(kind: &EventKind) -> String {
    let mut line = Line(String::new());
    write_event(&mut line, kind);
    line.0
}
