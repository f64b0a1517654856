//! The run as a sequence diagram: who takes part, what they send each other, and where each moment lies on the axis.
//!
//! A [`Chart`] is folded from the trace one event at a time, and is searched by event or by place. So drawing a part of
//! it costs as much in a long run as in a short one.

mod axis;
mod chart;
mod clients;
mod items;
mod payload;
mod queries;
mod recorder;
mod routine;

pub(crate) use axis::{Extent, SLANT_EM, Scale, WAIT_EM};
pub(crate) use chart::Chart;
pub(crate) use items::{Answer, Arrow, Content, Fault, Note, Party, Remark};
pub(crate) use payload::Payload;
pub(super) use recorder::Recorder;
