//! A write, a read, an election, a recovery or a membership change, from stop to stop.
//!
//! [`Stories`] records the course of each from the events, so a later event never changes what was told of an earlier one.

mod ahead;
mod course;
mod deed;
mod election;
mod focus;
mod read;
mod recovery;
mod stories;
mod write;

pub use ahead::Ahead;
pub use course::Story;
pub use deed::{Deed, Line, Topic};
pub use stories::Stories;
