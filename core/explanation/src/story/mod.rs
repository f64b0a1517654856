//! A write, a read, an election, a recovery or a membership change, from stop to stop.
//!
//! [`Stories`] records the course of each from the events, so a later event never changes what was told of an earlier one.

mod ahead;
mod election;
mod focus;
mod read;
mod recorded;
mod recovery;
mod stories;
mod story_event;
mod write;

pub use ahead::Ahead;
pub use recorded::Story;
pub use stories::Stories;
pub use story_event::{Line, StoryEvent, Topic};
