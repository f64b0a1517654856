//! A video is a list of moments of a run, each with the time for which it is shown.
//!
//! It stands still at a few *steps*, which are also the pictures of a handout. Between them it moves at the pace of
//! messages, as the app does. Nothing here reads a clock, so the same moment gives the same video.
//! The views' own components render each moment off screen as SVG, so the same tests cover both.

mod lesson;
mod phases;
mod sentences;
mod shots;
mod subjects;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub(crate) use lesson::of_lesson;
pub use shots::{PICTURE_MS, Shot, Video};
pub(crate) use subjects::{AHEAD_US, of_run};
