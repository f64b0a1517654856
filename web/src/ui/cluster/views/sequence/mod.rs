//! The Sequence view: a lane for each node and client, time running to the right, and an arrow for each message.
//!
//! The session keeps a [`Chart`](glassraft_explanation::sequence::Chart) of the whole run. The [`camera`] chooses a part of it, which
//! [`drawing`] lays out whenever something has happened or the diagram has moved, and [`labelling`] fills with messages' labels, entries
//! and values. In the animation frames between, only the arrows under way and the ends of the lanes are drawn again.

mod arrows;
mod camera;
mod controls;
mod drawing;
mod excerpt;
mod figures;
mod heads;
mod in_flight;
mod lab_trace;
mod label_placement;
mod labelling;
mod labels;
mod layers;
mod layout;
mod legend_samples;
mod named_values;
mod overview;
mod phases;
mod picture;
mod viewport;
mod wording;

pub(crate) use lab_trace::{trace_columns, trace_diagram};
pub(crate) use legend_samples::marks_of_sequence;
pub(crate) use overview::OverviewLayout;
pub(crate) use picture::SequencePicture;
