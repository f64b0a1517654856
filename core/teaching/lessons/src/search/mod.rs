//! What the command line and the app say about an exhaustive search.
//!
//! Both offer the same [`BOUNDS`] and show the same [`Answer`]. A run that the search has found becomes a [`Finding`]
//! only after a simulated cluster has replayed it, and its captions are read from the events of that replay.

mod answer;
mod bounds;
mod captions;
mod finding;
mod starts;

pub use answer::{Answer, Spelling};
pub use bounds::{BOUNDS, Bound};
pub use finding::{Finding, Moment};
pub use starts::{around_known_run, question_about};
