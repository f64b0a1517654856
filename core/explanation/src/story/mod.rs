//! A write or an election, step by step.
//!
//! The app's default step stops wherever [`next_stop`] says, and a [`Highlight`] tells what has happened there. [`Stories`]
//! records the course of each write and election from the events, so a later event never changes what was told of an
//! earlier one. The console's `step` uses none of this.

mod acknowledgements;
mod course;
mod election;
mod highlight;
mod instant;
mod opening;
mod stops;
mod stories;
mod write;

pub use acknowledgements::{Acknowledgement, acknowledged};
pub use course::{Ahead, Deed, Line, Story, Topic};
pub use highlight::{Count, Highlight, Verdict};
pub use instant::{arrival, step_behind};
pub use opening::begin_write;
pub use stops::{next_stop, previous_stop, stop_of};
pub use stories::Stories;
