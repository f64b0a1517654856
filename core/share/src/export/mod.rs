//! The events of a run in the formats of other tools.
//!
//! Each export takes events in their order, as [`glassraft_run::Trace::since`] returns them, and
//! writes them one by one. If the trace has dropped its oldest events, the export starts with the
//! first event that is left.
//!
//! - [`text()`]: one line for each event, see [`glassraft_run::text`];
//! - [`json_lines()`]: one JSON object for each event;
//! - [`shiviz()`]: a log with vector clocks for <https://bestchai.bitbucket.io/shiviz/>;
//! - [`perfetto()`]: Chrome's trace-event JSON, for <https://ui.perfetto.dev>;
//! - [`Summary`]: leaders, commit index, results of requests.

mod json_lines;
mod perfetto;
mod shiviz;
mod summary;
mod text;

pub use json_lines::json_lines;
pub use perfetto::perfetto;
pub use shiviz::{SHIVIZ_PARSER, shiviz};
pub use summary::{Led, Messages, Requests, Summary, Verdict};
pub use text::text;
