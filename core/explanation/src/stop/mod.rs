//! Where the app's steps stop, and what each stop is about.
//!
//! A [`Stop`] is everything that the world does at once, so an action there applies to exactly the state that is shown. It has
//! one subject, from which the app draws the caption, the meter, the message and the rule in every view. The console's `step`
//! uses none of this.
//!
//! Lesson files and scripts count the console's steps, so those cannot change. While the run plays, the present
//! phase selects the stop.

mod acknowledgements;
mod change;
mod failure;
mod finder;
mod highlight;
mod instant;
mod other_systems;
mod precedence;
mod read_result;
mod reads;
mod refused_write;
mod replication;
mod rule;
mod subject;
mod tampered_message;
mod votes;

pub(crate) use acknowledgements::beginning_with;
pub use acknowledgements::{Acknowledgement, acknowledged};
pub use finder::{Finder, MAX_WAIT_US, has_own_stops, horizon, next_stop, previous_stop, stop_of};
pub(crate) use finder::{backs_up, is_new_rejection};
pub use highlight::{Count, Highlight, MemberFate, Verdict};
pub use instant::arrival;
pub(crate) use instant::produced;
pub(crate) use other_systems::is_told;
pub(crate) use precedence::catalog_lags;
pub use read_result::ReadResult;
pub use reads::ReadStep;
pub use refused_write::RefusedWrite;
pub use rule::explain_stop;
pub use subject::{Meter, Stop};
pub use tampered_message::{Effect, Tampered};
pub(crate) use votes::answer_to;
