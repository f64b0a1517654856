//! The captions above the picture, and the lines of the story beside it.

pub(crate) mod actions;
mod clients;
mod elections;
mod events;
pub(crate) mod facts;
pub mod keyed_writes;
mod log;
mod milestones;
pub(crate) mod narrated;
pub mod outcome;
pub mod paper;
pub mod phases;
mod sentences;
pub(crate) mod servers;
pub mod situation;
pub mod stops;
pub mod story_lines;
mod tampering;
