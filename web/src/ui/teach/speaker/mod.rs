//! The speaker's window: what to say, the right answer, the votes, what comes next, the time, and the projector.
//!
//! It has no state of its own. The app draws it from the same `View` as the main window, and takes its keys.
//! As a portal, it loads no program, so it needs no server and cannot disagree with the main window.

mod answers;
mod notes;
mod plan;
mod systems;
mod window;
mod window_contents;

pub(crate) use window::Speaker;
