//! A message, which looks the same in every view: what its label says, the arrow that bears the label, and its button.

mod button;
mod label;
mod label_cache;
mod legend_samples;
mod shape;

pub(super) use button::{MessageButton, on_activation};
pub(super) use label::{Label, Look, request};
pub(super) use label_cache::{label_of_sent, use_labels};
pub(crate) use legend_samples::marks_of_messages;
pub(super) use shape::{HEIGHT_EM, PADDING_EM, Shape, UNSCALED_FONT_PX, arrowhead, width_em};
