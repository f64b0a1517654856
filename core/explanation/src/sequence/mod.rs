//! The run as a sequence diagram: who takes part, what they send each other, and where each moment lies on the axis.
//!
//! A [`Chart`] is folded from the trace one event at a time, and is searched by event or by place. So drawing a part of
//! it costs as much in a long run as in a short one.

mod axis;
mod chart;
mod clients;
mod entries;
mod heartbeat;
mod items;
mod payload;
mod recorder;
mod routine;

pub use axis::{Axis, Extent, Point, SLANT_EM, Scale, WAIT_EM};
pub use chart::Chart;
pub use heartbeat::as_shown;
pub use items::{Answer, Arrow, Content, Fault, Note, Party, Remark, Span};
pub use payload::Payload;
pub use recorder::Recorder;
